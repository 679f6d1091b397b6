package dev.thalweg.history.internal;

import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * What {@link Periods} needs of some messages in one block, so that it does not read them again. It names no user, and
 * therefore stays true when one is replaced.
 *
 * @param after      the point before the messages
 * @param lastTime   that of the last message. Another history, as after a failover, has another one
 * @param versions   the points of the named versions among them, which divide runs
 * @param runs       the latest first
 * @param characters the size of their contents
 */
public record ScannedRange(int after, int last, double lastTime, List<Integer> versions, List<Run> runs,
        long characters) {
    /**
     * Edits of one connection that no pause, named version or other edit interrupts.
     *
     * @param joinedAt the sequence number of the connection's join, or 0 if that is unknown
     */
    public record Run(int first, double start, int last, double end, String clientId, int joinedAt) {}

    /** Passes the ranges of one document from one request to later ones, by the numbers of their blocks. */
    public interface Cache {
        /** Keeps nothing. */
        Cache NONE = new Cache() {};

        /** Returns a range, which may belong to another history, or null. */
        default @Nullable ScannedRange get(int block) {
            return null;
        }

        /** Replaces the range of a block. */
        default void put(int block, ScannedRange range) {}
    }
}
