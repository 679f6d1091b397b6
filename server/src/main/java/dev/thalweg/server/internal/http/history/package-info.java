/**
 * The history of documents: versions, restores and erasure. Start with {@code History}.
 *
 * <p>Only named versions and the creator are stored. {@code Periods} and {@code HistoryReplicas} compute the rest from the log
 * and the summaries. For {@code openAt}, the service only names the latest summary at or before the point, and the
 * client loads the state itself. To list changes, the service applies the operations to a temporary replica, on threads
 * that no other request needs. An erasure stores a new chain of summaries, and deletes the old one.
 */
@NullMarked
package dev.thalweg.server.internal.http.history;

import org.jspecify.annotations.NullMarked;
