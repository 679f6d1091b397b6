package dev.thalweg.container.internal.work;

import dev.thalweg.container.internal.edits.Outbox;
import dev.thalweg.container.internal.edits.RejectedTyping;
import dev.thalweg.container.internal.format.OutboundMessage;
import java.util.List;

/** Decides which consecutive batches are sent as one when they are resubmitted. */
/*
 * A joined batch has the `batchId` of its first part, which is the first that the old connection could repeat. Joining
 * fewer than MAX_SEPARATE_BATCHES would also save time, but rules see only the combined effect of a joined batch, and
 * the history has no point between its parts.
 */
final class BatchJoining {
    /** The number of batches above which all may be joined, because services limit the rate of messages. */
    static final int MAX_SEPARATE_BATCHES = 1_000;

    /** The maximum size of joined batches, as estimated by {@link Outbox#bytes}: about 16,000 characters. */
    static final int MAX_JOINED_BYTES = 48_000;

    /** What the decision needs to know about a batch. */
    static final class Candidate {
        final int bytes;
        final boolean joinable;
        final boolean typing;

        /**
         * @param joinable whether a store would recognize it as the next part after the previous batch, or there is no store
         * @param typing   whether it and the previous batch edit the same text, and the client has a typing interval
         */
        Candidate(int bytes, boolean joinable, boolean typing) {
            this.bytes = bytes;
            this.joinable = joinable;
            this.typing = typing;
        }
    }

    private BatchJoining() {}

    /**
     * Returns the index after the last batch that is sent with the one at {@code first}.
     *
     * @param together the number of the oldest batches that are to be decided together, see {@link RejectedTyping}
     * @param separate the number of the oldest batches that are otherwise sent alone, because one of them was rejected
     */
    static int end(List<Candidate> batches, int first, int together, int separate) {
        if (first == 0 && together > 1) {
            return extend(batches, first, together, OutboundMessage.MAX_BATCH_BYTES, false);
        }
        boolean many = batches.size() > MAX_SEPARATE_BATCHES;
        // The oldest stays alone, so that its deferral is reported, and a table that has it already can recognize it.
        if (first < separate || first == 0 && !many) {
            return first + 1;
        }
        return extend(batches, first, batches.size(), MAX_JOINED_BYTES, !many);
    }

    private static int extend(List<Candidate> batches, int first, int limit, int maxBytes, boolean onlyTyping) {
        int bytes = batches.get(first).bytes;
        for (int end = first + 1; end < limit; end++) {
            Candidate next = batches.get(end);
            bytes += next.bytes;
            if (bytes > maxBytes || !next.joinable || onlyTyping && !next.typing) {
                return end;
            }
        }
        return limit;
    }
}
