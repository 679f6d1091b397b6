/**
 * LZ4 compression: {@link dev.thalweg.lz4.internal.Lz4Frame} for Fluid's large batches, and {@link dev.thalweg.lz4.internal.Lz4Block} for
 * stored files and {@link dev.thalweg.lz4.internal.PackedJson}. Plain Java, identical output on all targets.
 */
@NullMarked
package dev.thalweg.lz4.internal;

import org.jspecify.annotations.NullMarked;
