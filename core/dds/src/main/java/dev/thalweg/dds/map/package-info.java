/**
 * SharedMap, a last-writer-wins key-value map, compatible with Fluid. Start with {@link dev.thalweg.dds.map.SharedMap}.
 */
@NullMarked
package dev.thalweg.dds.map;

import org.jspecify.annotations.NullMarked;
