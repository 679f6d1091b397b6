/**
 * A table of rows, columns and cells, compatible with Fluid's SharedMatrix. Start with
 * {@link dev.thalweg.dds.matrix.SharedMatrix}.
 */
@NullMarked
package dev.thalweg.dds.matrix;

import org.jspecify.annotations.NullMarked;
