/** Finds changes of the tables, and copies them into the documents. Start with {@code Refresher}. */
@NullMarked
package dev.thalweg.spring.internal.rows.refresh;

import org.jspecify.annotations.NullMarked;
