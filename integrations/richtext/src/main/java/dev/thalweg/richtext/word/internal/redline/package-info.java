/**
 * Writes our changes into the last received Word file.
 *
 * <p>{@code Redline} opens that file as a {@code PatchedPackage}. {@code RedlineText} turns its text and ours into
 * units, with {@code RedlineRows} for tables and {@code ParagraphBreaks} for struck paragraphs, and the package
 * {@code patch} writes their differences. It gets new content from {@code RedlineContent}, which takes formats from
 * {@code RedlineParagraphs} and {@code RedlineStyles}.
 * {@code RedlineComments} writes the threads. {@code WrittenChanges} records whose each change of the result is.
 * {@code CleanCopy} makes the file for signing from the result.
 */
@NullMarked
package dev.thalweg.richtext.word.internal.redline;

import org.jspecify.annotations.NullMarked;
