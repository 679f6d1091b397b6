/** Schemas of trees that are derived from records and sealed interfaces. Start with {@link dev.thalweg.jvm.tree.TreeTypes}. */
@NullMarked
package dev.thalweg.jvm.tree;

import org.jspecify.annotations.NullMarked;
