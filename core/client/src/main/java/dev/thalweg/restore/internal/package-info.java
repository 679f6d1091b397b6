/**
 * Gives a document the content that it had at an earlier point, with one ordinary edit. Only services use it.
 * Start with {@link dev.thalweg.restore.internal.Restorer}.
 *
 * <p>{@code Lineage} replays the log to learn which characters, rows and nodes of the point still exist. A
 * {@code Revert} uses the same client, and learns from the log what is left of some changes.
 */
@NullMarked
package dev.thalweg.restore.internal;

import org.jspecify.annotations.NullMarked;
