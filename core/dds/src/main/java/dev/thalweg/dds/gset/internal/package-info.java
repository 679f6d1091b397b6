/** The operations and merge rules of {@link dev.thalweg.dds.gset.SharedGSet}. Start with {@code GSetKernel}. */
@NullMarked
package dev.thalweg.dds.gset.internal;

import org.jspecify.annotations.NullMarked;
