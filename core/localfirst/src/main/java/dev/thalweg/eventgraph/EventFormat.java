package dev.thalweg.eventgraph;

import dev.thalweg.eventgraph.internal.ByteSink;
import dev.thalweg.eventgraph.internal.ByteSource;
import dev.thalweg.eventgraph.internal.Nesting;
import dev.thalweg.json.JsonLimits;
import dev.thalweg.json.ProtocolException;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The binary format of events and documents, used in messages and files. {@link EventWriter} and {@link EventReader}
 * encode and decode the events themselves.
 */
final class EventFormat {
    /*
     * "TG", a version byte, the number of chunks. A chunk consists of its kind, the length of the payload, the payload,
     * and the CRC-32 of all of these. Numbers are LEB128.
     *
     * Chunks of events (EVENTS, LIST_EVENTS, TABLE_EVENTS) have the names of agents, the runs, the operations and the
     * inserted units, and in version 2 also the marks of a text. A run has an agent, a sequence number, the number of
     * events and the parents: by distance if they are in the chunk, otherwise by id. The usual case takes no space: the
     * agent continues its sequence, and the parent is the previous event. An operation is a byte with two bits for the
     * kind, three for the length, and three for the position relative to the end of the previous operation. A length of
     * 0 or a position of 7 means that a number follows.
     *
     * STATE has the current content, so that the events need not be replayed on load. Its format depends on the kind of
     * document.
     */
    static final int VERSION = 1;
    /** Used for files with marks, so that readers without support for marks reject them. */
    static final int VERSION_WITH_MARKS = 2;
    /** The kinds of chunks: events of texts, of lists, and of tables. */
    static final int EVENTS = 1;
    static final int LIST_EVENTS = 3;
    static final int TABLE_EVENTS = 4;
    static final int STATE = 2;
    /** Pending runs. Only in files of a whole history, and only if there are any. */
    static final int WAITING = 5;
    static final int CHAINED = 1;
    static final int CONTINUES = 2;
    /** The limits for the marks, which are one JSON array of objects, of any length. */
    static final JsonLimits MARKS = new JsonLimits(Nesting.MAX + 2, Integer.MAX_VALUE);
    /**
     * The chunks of a file.
     *
     * @param like a container for units of the document's kind
     * @param marks whether the file has marks
     * @param state the saved content, or null if there is none
     * @param later the pending runs, or null if there are none
     */
    record Contents(ByteSource events, Units like, boolean marks, @Nullable ByteSource state,
            @Nullable ByteSource later) {
        /** Decodes the events. */
        Batch batch() throws ProtocolException {
            return readEvents(events.part(events.at(), events.left()), like, marks);
        }

        /** Decodes the pending runs. */
        List<Batch> waiting() throws ProtocolException {
            return later == null ? List.of() : WaitingEvents.read(later.part(later.at(), later.left()), like, marks);
        }
    }

    /** Decodes events and checks that nothing follows them. */
    static Batch readEvents(ByteSource in, Units like, boolean marks) throws ProtocolException {
        Batch batch = new EventReader(in, like.none(), marks).read();
        in.requireEnd("the events");
        return batch;
    }

    private EventFormat() {}

    static byte[] write(EventGraph graph, OperationLog log, IntList ranges, @Nullable ByteSink state) {
        return new EventWriter(graph, log).write(ranges, state, List.of());
    }

    /** Encodes all events, including pending ones. */
    static byte[] write(EventGraph graph, OperationLog log, IntList ranges, @Nullable ByteSink state,
            List<Batch> waiting) {
        return new EventWriter(graph, log).write(ranges, state, waiting);
    }

    /** Returns the number that identifies the kind of the events in some bytes. */
    static int kindOfEvents(byte[] bytes) throws ProtocolException {
        ByteSource in = new ByteSource(bytes);
        in.skip(4, "the head");
        int kind = in.next("a chunk");
        if (kind == STATE) {
            in.skip(in.number("the length of a chunk", in.left()) + 4, "a chunk");
            kind = in.next("a chunk");
        }
        return kind;
    }

    /**
     * Splits a file into its chunks and verifies their checksums.
     *
     * @param like a container for units of the document's kind
     * @throws ProtocolException if the file is damaged or of another kind
     */
    static Contents read(byte[] bytes, Units like) throws ProtocolException {
        ByteSource in = new ByteSource(bytes);
        if (in.next("the mark") != 'T' || in.next("the mark") != 'G') {
            throw new ProtocolException("not an event file: it must start with TG");
        }
        int version = in.next("the version");
        boolean marks = version == VERSION_WITH_MARKS && like.mark() == EVENTS;
        if (version != VERSION && !marks) {
            throw new ProtocolException("unsupported version " + version + ", supported are " + VERSION
                    + " and for texts " + VERSION_WITH_MARKS);
        }
        int chunks = in.next("the number of chunks");
        ByteSource events = null;
        ByteSource state = null;
        ByteSource later = null;
        for (int i = 0; i < chunks; i++) {
            int from = in.at();
            int kind = in.next("a chunk");
            int length = in.number("the length of a chunk", in.left());
            ByteSource payload = in.part(in.skip(length, "a chunk"), length);
            in.checksum(from, "a chunk");
            if (kind == like.mark() && events == null) {
                events = payload;
            } else if (kind == STATE && state == null) {
                state = payload;
            } else if (kind == WAITING && later == null) {
                later = payload;
            } else {
                throw new ProtocolException("chunk " + i + " is of the unknown or duplicate kind " + kind);
            }
        }
        if (in.left() > 0 || events == null) {
            throw new ProtocolException(
                    events == null ? "the file has no events" : in.left() + " unexpected bytes at the end");
        }
        return new Contents(events, like, marks, state, later);
    }

}
