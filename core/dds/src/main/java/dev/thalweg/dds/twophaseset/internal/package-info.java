/**
 * The operations and merge rules of {@link dev.thalweg.dds.twophaseset.SharedTwoPhaseSet}. Start with {@code
 * TwoPhaseSetKernel}.
 */
@NullMarked
package dev.thalweg.dds.twophaseset.internal;

import org.jspecify.annotations.NullMarked;
