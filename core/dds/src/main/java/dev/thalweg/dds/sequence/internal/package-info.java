/**
 * A sequence with the merge rules of Fluid's merge tree, for strings and other DDSes with positions. Start with {@link dev.thalweg.dds.sequence.internal.Sequence}.
 */
@NullMarked
package dev.thalweg.dds.sequence.internal;

import org.jspecify.annotations.NullMarked;
