/**
 * SharedString, collaborative text with properties, markers and intervals, compatible with Fluid. Start with
 * {@link dev.thalweg.dds.string.SharedString}.
 */
@NullMarked
package dev.thalweg.dds.string;

import org.jspecify.annotations.NullMarked;
