package dev.thalweg.history.internal;

import dev.thalweg.history.internal.HistorySource.Base;
import dev.thalweg.json.JsonObject;
import dev.thalweg.json.JsonValue;
import dev.thalweg.json.ProtocolException;
import dev.thalweg.protocol.SequencedMessage;
import java.util.List;

/** Finds out whether and from what a point can be loaded. */
public final class Points {
    private static final int GONE = 410;

    private Points() {}

    /** Answers the request for a point and its summary, by sequence number or by time. */
    public static <X extends Exception> JsonObject answer(HistorySource<X> source, JsonObject arguments)
            throws X, ProtocolException, HistoryException {
        int point = arguments.has("time") ? at(source, arguments.number("time"))
                : read(source, arguments, "sequenceNumber");
        return JsonObject.builder().put("summary", base(source, point).commit()).put("sequenceNumber", point).build();
    }

    /* Returns the last point that the document had reached at a time, in milliseconds since 1970. */
    private static <X extends Exception> int at(HistorySource<X> source, double time)
            throws X, ProtocolException, HistoryException {
        int oldest = source.oldest();
        int low = oldest;
        for (int high = source.head(); low < high;) {
            int middle = (low + high + 1) >>> 1;
            // Clients show whole milliseconds, and may ask for the time of an edit.
            if (Math.floor(messages(source, middle - 1, middle).get(0).timestamp()) <= time) {
                low = middle;
            } else {
                high = middle - 1;
            }
        }
        if (low == oldest && time < time(source, oldest)) {
            String times = " at the time " + JsonValue.of(time).toJson() + ". The oldest available point is " + oldest
                    + ", at " + JsonValue.of(time(source, oldest)).toJson();
            throw oldest == 0 ? new HistoryException(400, "The document did not exist" + times)
                    : new HistoryException(GONE, "The history has been deleted" + times);
        }
        return low;
    }

    /** Returns the time of a named version or of the oldest point, in milliseconds since 1970. */
    static <X extends Exception> double time(HistorySource<X> source, int point)
            throws X, ProtocolException, HistoryException {
        for (JsonObject version : source.versions()) {
            if (of(version) == point) {
                return version.number("time");
            }
        }
        return source.commit(source.base(point).commit()).seconds() * 1000;
    }

    /**
     * Returns an argument that is a point.
     *
     * @throws HistoryException if the document has not reached it
     */
    public static int read(HistorySource<?> source, JsonObject arguments, String name)
            throws ProtocolException, HistoryException {
        int point = arguments.integer(name, 0, Integer.MAX_VALUE);
        requireReached(source, point);
        return point;
    }

    /**
     * Returns the summary from which a point is loaded. The summary of a named version needs no messages.
     *
     * @throws HistoryException if the point is not kept
     */
    public static <X extends Exception> Base base(HistorySource<X> source, int point)
            throws X, ProtocolException, HistoryException {
        requireReached(source, point);
        if (point >= source.oldest()) {
            return source.base(point);
        }
        for (JsonObject version : source.versions()) {
            if (of(version) == point) {
                return new Base(version.string("id"), point);
            }
        }
        throw gone(source, point);
    }

    /** Returns the point of a named version. */
    public static int of(JsonObject version) throws ProtocolException {
        return version.integer("sequenceNumber", 0, Integer.MAX_VALUE);
    }

    /** Returns the first messages of a range that is not empty: at least one, and without a gap. */
    static <X extends Exception> List<SequencedMessage> messages(HistorySource<X> source, int after, int last)
            throws X, ProtocolException, HistoryException {
        List<SequencedMessage> page = source.messages(after, last);
        if (page.isEmpty() || page.get(page.size() - 1).sequenceNumber() != after + page.size()) {
            throw new HistoryException(GONE, "Operations after the point " + after + " have been deleted");
        }
        return page;
    }

    static <X extends Exception> HistoryException gone(HistorySource<X> source, int point)
            throws X, ProtocolException, HistoryException {
        return new HistoryException(GONE, "The history at the point " + point
                + " has been deleted. The oldest available point is " + source.oldest());
    }

    private static void requireReached(HistorySource<?> source, int point) throws HistoryException {
        if (point > source.head()) {
            throw new HistoryException(400, "There is no point " + point + ". The latest one is " + source.head());
        }
    }
}
