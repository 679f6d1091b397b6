package dev.thalweg.eventgraph.internal;

import dev.thalweg.eventgraph.EventGraph;
import dev.thalweg.json.ProtocolException;

/** The kind, length and position with which an operation begins, in stored events and in binary messages. */
public final class OperationHead {
    /** Inserts units. Event k of a run acts on {@code position + k}. */
    public static final byte INSERT = 0;
    /** Deletes units. All events act on {@code position}. */
    public static final byte DELETE = 1;
    /** Deletes units. Event k acts on {@code position + length - 1 - k}. */
    public static final byte DELETE_BACKWARDS = 2;
    /** Adds marks to the text. Event k adds mark {@code position + k}. */
    public static final byte MARK = 3;

    private static final int SHORT_LENGTH = 7;
    private static final int NEAR = 3;
    private static final int FAR = 7;

    private OperationHead() {}

    /**
     * Writes an operation.
     *
     * @param cursor the position at which the previous operation ended
     * @return the position at which this one ends
     */
    public static int write(ByteSink operations, int kind, int position, int count, int cursor) {
        int move = (kind == DELETE_BACKWARDS ? position + count : position) - cursor;
        boolean near = move >= -NEAR && move <= NEAR;
        operations.add(kind << 6 | (count <= SHORT_LENGTH ? count : 0) << 3
                | (near ? move + NEAR : FAR));
        if (count > SHORT_LENGTH) {
            operations.number(count - SHORT_LENGTH - 1);
        }
        if (!near) {
            operations.signed(move);
        }
        return kind == INSERT ? position + count : position;
    }

    /** Returns the length of the operation that begins with a byte. */
    public static int readLength(int head, ByteSource in) throws ProtocolException {
        int count = head >> 3 & 7;
        return count > 0 ? count : in.number("a length", EventGraph.MAX_EVENTS) + SHORT_LENGTH + 1;
    }

    /** Returns its distance from the end of the previous operation. Call {@link #readLength} first. */
    public static int readMove(int head, ByteSource in) throws ProtocolException {
        return (head & 7) == FAR ? in.signed("a position") : (head & 7) - NEAR;
    }
}
