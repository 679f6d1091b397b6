package dev.thalweg.server.storage.internal;

import dev.thalweg.server.storage.LoggedMessage;
import dev.thalweg.server.storage.StoreException;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * A request for messages of a log, whose older part is in {@linkplain Segment segments}.
 *
 * @param quorum whether only messages that shape the quorum are wanted
 * @param after exclusive
 * @param before exclusive
 * @param limit the most messages
 * @param characters the most UTF-16 code units, unless the first message has more
 */
public record LogRange(boolean quorum, int after, int before, int limit, long characters) {
    /** The segments of a document. */
    @FunctionalInterface
    public interface Segments {
        /**
         * Returns the messages of the first segment that ends after a sequence number, or null if there is none. Those that
         * are not requested may be missing, except for the last one.
         */
        @Nullable
        List<LoggedMessage> after(int sequenceNumber) throws StoreException;
    }

    /** Returns whether a message is requested, unless the limits are reached before it. */
    boolean includes(int sequenceNumber, boolean shapesQuorum) {
        return after < sequenceNumber && sequenceNumber < before && (shapesQuorum || !quorum);
    }

    /** Returns the end of a query for {@link Segments#after}, with that sequence number as its parameter. */
    public String segmentCondition() {
        return " AND last_seq > ?" + (quorum ? " AND quorum" : "") + " ORDER BY last_seq LIMIT 1";
    }

    /**
     * Returns the requested messages.
     *
     * @param rows the result of this request in the table {@code op}. Because they were read first, messages that are
     *            compressed at the same time are found once or twice, but never missed
     */
    public List<LoggedMessage> complete(List<LoggedMessage> rows, Segments segments) throws StoreException {
        if (!rows.isEmpty() && rows.getFirst().sequenceNumber() == after + 1L) {
            return rows;
        }
        Page page = new Page();
        List<LoggedMessage> segment = segments.after(after);
        while (segment != null) {
            if (!page.add(segment)) {
                return page.messages;
            }
            segment = segments.after(segment.getLast().sequenceNumber());
        }
        var _ = page.add(rows);
        return page.messages;
    }

    /** Collects the requested messages. */
    public final class Page {
        private final List<LoggedMessage> messages = new ArrayList<>();
        private int position = after;
        private long total;

        /** Adds a message if it is requested and follows the others. Returns whether more are wanted. */
        public boolean add(LoggedMessage message) {
            if (message.sequenceNumber() >= before || messages.size() >= limit) {
                return false;
            }
            if (message.sequenceNumber() > position && (!quorum || message.shapesQuorum())) {
                total += message.json().length();
                if (total > characters && !messages.isEmpty()) {
                    return false;
                }
                messages.add(message);
                position = message.sequenceNumber();
            }
            return true;
        }

        /** Does the same with several messages. */
        public boolean add(List<LoggedMessage> more) {
            return more.stream().allMatch(this::add);
        }

        /** Returns what was added. */
        public List<LoggedMessage> messages() {
            return messages;
        }
    }
}
