/**
 * Writes rich text as a new Word file.
 *
 * <p>{@code BodyWriter} writes the blocks of a {@code Snapshot}, and numbers them with {@code TypedNumbers},
 * {@code ListWriter} and {@code ClauseLists}. {@code RunWriter} writes their content, with {@code ReferenceWriter},
 * {@code PictureWriter} and {@code CommentWriter}.
 */
@NullMarked
package dev.thalweg.richtext.word.internal.write;

import org.jspecify.annotations.NullMarked;
