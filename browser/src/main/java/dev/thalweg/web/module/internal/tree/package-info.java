/** The JavaScript classes of trees, their schemas and their nodes. Start with {@code JsTreeView}. */
@NullMarked
package dev.thalweg.web.module.internal.tree;

import org.jspecify.annotations.NullMarked;
