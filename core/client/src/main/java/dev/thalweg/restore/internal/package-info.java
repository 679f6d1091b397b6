/**
 * Gives a document the content that it had at an earlier point, with one ordinary edit. Only services use it.
 * Start with {@link dev.thalweg.restore.internal.Restorer}.
 *
 * <p>{@code Lineage} replays the log to learn which characters, rows and nodes of the point still exist. A
 * {@code Revert} uses the same client, and learns from the log what is left of some changes.
 */
/*
 * Without the operations since the point, a restore goes by content, and keeps:
 *
 * - a block of rich text if its text, row and column are unchanged, and no other block has them;
 * - a row of a matrix if its cells are unchanged, and one of their values occurs nowhere else;
 * - a column of a matrix if one of its values occurs nowhere else;
 * - the blocks, rows and columns between kept ones if all of them are unchanged;
 * - a word of a plain text if a comparison of lines and words finds it;
 * - a node of a tree if it has the same identifier, or similar content in the same place.
 */
@NullMarked
package dev.thalweg.restore.internal;

import org.jspecify.annotations.NullMarked;
