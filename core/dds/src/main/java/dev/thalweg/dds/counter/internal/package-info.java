/**
 * The operations and merge rules of {@link dev.thalweg.dds.counter.SharedCounter}. Start with {@code CounterKernel}.
 */
@NullMarked
package dev.thalweg.dds.counter.internal;

import org.jspecify.annotations.NullMarked;
