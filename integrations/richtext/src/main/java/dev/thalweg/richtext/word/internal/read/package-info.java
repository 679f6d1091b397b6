/**
 * Reads a Word file as rich text.
 *
 * <p>{@code BodyReader} walks the paragraphs and tables. It asks {@code Headlines}, {@code Numbering}, {@code Labels}
 * and {@code TableGrid} what they are, and {@code BlockMarkers} writes that as {@code Entries}. {@code InlineReader}
 * reads the runs, with {@code Fields}, {@code ReferenceField}, {@code Notes} and {@code ObjectReader}. Tracked changes
 * become {@code Tags}, or else {@code LostChanges}. Each has a {@code ChangeKind}, and gets an {@code Owner} in a
 * negotiation. At the end, {@code LiveContent} connects references with their clauses.
 *
 * <p>The result is a {@code FileContent}: a {@code FlatText}, and the {@code Places} of its characters in the XML. Each
 * {@code FileComment} is read from it on demand.
 */
@NullMarked
package dev.thalweg.richtext.word.internal.read;

import org.jspecify.annotations.NullMarked;
