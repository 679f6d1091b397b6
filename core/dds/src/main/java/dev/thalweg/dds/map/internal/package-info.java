/** The operations and merge rules of {@link dev.thalweg.dds.map.SharedMap}. Start with {@code MapKernel}. */
@NullMarked
package dev.thalweg.dds.map.internal;

import org.jspecify.annotations.NullMarked;
