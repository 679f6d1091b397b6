/** The rows of a link, whichever side has them, and how an edit merges with them. Start with {@code Table}. */
@NullMarked
package dev.thalweg.spring.internal.rows.model;

import org.jspecify.annotations.NullMarked;
