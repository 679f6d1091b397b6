/** The operations and merge rules of {@link dev.thalweg.dds.ormap.SharedOrMap}. Start with {@code OrMapKernel}. */
@NullMarked
package dev.thalweg.dds.ormap.internal;

import org.jspecify.annotations.NullMarked;
