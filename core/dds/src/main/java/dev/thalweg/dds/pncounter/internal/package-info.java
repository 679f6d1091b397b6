/**
 * The operations and merge rules of {@link dev.thalweg.dds.pncounter.SharedPnCounter}. Start with {@code
 * PnCounterKernel}.
 */
@NullMarked
package dev.thalweg.dds.pncounter.internal;

import org.jspecify.annotations.NullMarked;
