/**
 * The operations and merge rules of {@link dev.thalweg.dds.gcounter.SharedGCounter}. Start with {@code GCounterKernel}.
 */
@NullMarked
package dev.thalweg.dds.gcounter.internal;

import org.jspecify.annotations.NullMarked;
