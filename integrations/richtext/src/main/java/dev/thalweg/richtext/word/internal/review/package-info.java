/**
 * Merges a returned Word file as suggestions and comments.
 *
 * <p>{@code FileSearch} finds the file from which it was made, if necessary by its {@code Phrases}. That becomes a
 * {@code SentFile}, with {@code KnownChanges} if it was imported. In a negotiation, {@code ChangeTracing} finds its
 * changes again, with {@code TrackedAlignment}. {@code Comparison} relates the characters of the two, with
 * {@code DecidedText}, {@code RepeatedInsertions} and {@code Alignment}. {@code Differences} makes each {@code Proposal},
 * with {@code StoredPaths} for its containers, and {@code Rewriting} drops what a word processor has changed by itself.
 * {@code ChangedNumbers}, {@code ChangedPictures}, {@code ReturnedComments} and {@code Decisions} find the rest. The
 * result is a {@code ReturnedFile}. If that becomes the base, {@code LayoutSearch} records what was dropped.
 *
 * <p>{@code FileReview} then merges it: {@code LaterEdits} and {@code ReinsertedText} tell where its characters are
 * now, {@code Repetitions} what the document already has, and {@code Rebase} makes the edits.
 */
@NullMarked
package dev.thalweg.richtext.word.internal.review;

import org.jspecify.annotations.NullMarked;
