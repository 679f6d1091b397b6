/** The implementation of {@link dev.thalweg.spring.RowLink}. Not API. */
@NullMarked
package dev.thalweg.spring.internal.rows;

import org.jspecify.annotations.NullMarked;
