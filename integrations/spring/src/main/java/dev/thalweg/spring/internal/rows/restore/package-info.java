/** Restores an earlier version of a form, as far as the tables permit. Start with {@code LinkRestore}. */
@NullMarked
package dev.thalweg.spring.internal.rows.restore;

import org.jspecify.annotations.NullMarked;
