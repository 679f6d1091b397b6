package dev.thalweg.history.internal;

import dev.thalweg.restore.internal.Lineage;
import dev.thalweg.restore.internal.Restorer;

/**
 * The log of a restore or a revert, as a service has stored it.
 *
 * @param <X> what a read throws
 */
interface FollowedLog<X extends Exception> extends Restorer.Log {
    @Override
    Lineage follow(int sequenceNumber) throws X, HistoryException;

    @Override
    default void require() throws X, HistoryException {}

    @Override
    default boolean isGone(Exception failure) {
        return failure instanceof HistoryException cause && cause.status() == 410;
    }
}
