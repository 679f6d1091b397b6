/**
 * Writes the differences between two texts into the XML of a Word file, as tracked changes.
 *
 * <p>{@code NodeParser} reads each element as a {@code Node}, whose children follow the {@code ElementOrder}.
 * {@code Patcher} gets both texts as lists of {@code Unit}, and explains the phases: {@code Fields}, {@code Matching}
 * with {@code CheapestEdits}, {@code Settlement}, and then {@code Story} with {@code Tables}, {@code Insertion} and
 * {@code Formats}. These ask {@code Content} for new XML and {@code Tracking} for its changes, and make their
 * {@code Edits} in the {@code Line} of each paragraph.
 */
@NullMarked
package dev.thalweg.richtext.word.internal.patch;

import org.jspecify.annotations.NullMarked;
