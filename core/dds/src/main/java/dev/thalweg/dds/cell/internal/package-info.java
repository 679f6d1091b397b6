/** The operations and merge rules of {@link dev.thalweg.dds.cell.SharedCell}. Start with {@code CellKernel}. */
@NullMarked
package dev.thalweg.dds.cell.internal;

import org.jspecify.annotations.NullMarked;
