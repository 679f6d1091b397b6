/**
 * The formats and merge rules of SharedTree. Start with {@link dev.thalweg.dds.tree.internal.TreeKernel}.
 */
@NullMarked
package dev.thalweg.dds.tree.internal;

import org.jspecify.annotations.NullMarked;
