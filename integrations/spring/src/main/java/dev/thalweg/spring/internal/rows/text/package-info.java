/** The texts of a link, and the columns that they stand for. Start with {@code TextColumns}. */
@NullMarked
package dev.thalweg.spring.internal.rows.text;

import org.jspecify.annotations.NullMarked;
