/**
 * SharedTree, nested data with a schema and with arrays whose elements can move, compatible with Fluid. Start with
 * {@link dev.thalweg.dds.tree.SharedTree}.
 */
@NullMarked
package dev.thalweg.dds.tree;

import org.jspecify.annotations.NullMarked;
