/**
 * SharedMap, a last-writer-wins key-value map, compatible with Fluid. Start with {@link dev.thalweg.dds.map.SharedMap};
 * its rules are in {@link dev.thalweg.dds.internal.KeyedValues}.
 */
@NullMarked
package dev.thalweg.dds.map;

import org.jspecify.annotations.NullMarked;
