/** The operations and merge rules of {@link dev.thalweg.dds.orset.SharedOrSet}. Start with {@code OrSetKernel}. */
@NullMarked
package dev.thalweg.dds.orset.internal;

import org.jspecify.annotations.NullMarked;
