package dev.thalweg.eventgraph;

import dev.thalweg.bytes.Utf8;
import dev.thalweg.eventgraph.internal.ByteSource;
import dev.thalweg.eventgraph.internal.OperationHead;
import dev.thalweg.json.JsonArray;
import dev.thalweg.json.JsonCasts;
import dev.thalweg.json.JsonValue;
import dev.thalweg.json.ProtocolException;

/** Decodes events written by {@link EventWriter}. */
final class EventReader {
    private final ByteSource in;
    private final Batch batch;
    private final boolean marks;
    private int marked;
    /* The number of runs. If there is only one, as in most messages, the next two lists are not needed. */
    private int runs;
    private final IntList next = new IntList(0);
    /* The index of each run's first event in the chunk. */
    private final IntList starts = new IntList(0);

    EventReader(ByteSource in, Units none, boolean marks) {
        this.in = in;
        this.marks = marks;
        batch = new Batch(none);
    }

    Batch read() throws ProtocolException {
        int agents = in.number("the number of agents", in.left());
        for (int i = 0; i < agents; i++) {
            int length = in.number("the length of a name", in.left());
            int from = in.skip(length, "a name");
            String name = Utf8.decodeStrictly(in.bytes(), from, length);
            if (name == null || name.isEmpty()) {
                throw new ProtocolException("the name of agent " + i + " is empty or not UTF-8");
            }
            batch.agents.add(name);
        }
        runs = in.number("the number of runs", in.left());
        for (int i = 0; runs > 1 && i < agents; i++) {
            next.add(0);
        }
        int events = 0;
        for (int i = 0; i < runs; i++) {
            events += readRun(events);
        }
        readOperations(events);
        batch.inserted.read(in);
        int units = 0;
        for (int i = 0; i < batch.operations(); i++) {
            units += batch.kind(i) == OperationHead.INSERT ? batch.units(i) : 0;
        }
        if (units != batch.inserted.length()) {
            throw new ProtocolException(units + " units are inserted, but the file has " + batch.inserted.length());
        }
        if (marks) {
            readMarks();
        }
        return batch;
    }

    private void readMarks() throws ProtocolException {
        JsonArray values = JsonCasts.array(JsonValue.parse(CompressedBlock.readString(in), EventFormat.MARKS),
                "the marks");
        for (JsonValue value : values.values()) {
            batch.inserted.marks.add(TextMark.read(value));
        }
        if (batch.inserted.marks.size() != marked) {
            throw new ProtocolException(marked + " events add marks, but the file has " + batch.inserted.marks.size());
        }
    }

    private int readRun(int events) throws ProtocolException {
        int head = in.number("a run", Integer.MAX_VALUE);
        int who = head >> 2;
        if (who >= batch.agents.size()) {
            throw new ProtocolException("unknown agent " + who + ", there are " + batch.agents.size());
        }
        int count = in.number("the length of a run", EventGraph.MAX_EVENTS - events);
        int first = (head & EventFormat.CONTINUES) != 0 ? (runs > 1 ? next.get(who) : 0)
                : in.number("a sequence number", EventGraph.MAX_EVENTS);
        if (count == 0 || first > EventGraph.MAX_EVENTS - count) {
            throw new ProtocolException("invalid run of " + count + " events from " + first);
        }
        batch.run(who, first, count);
        if ((head & EventFormat.CHAINED) != 0) {
            addParent(events, 1);
        } else {
            int parents = in.number("the number of parents", in.left());
            for (int i = 0; i < parents; i++) {
                readParent(events);
            }
        }
        if (runs > 1) {
            next.set(who, first + count);
            starts.add(events);
        }
        return count;
    }

    private void readParent(int events) throws ProtocolException {
        int head = in.number("a parent", Integer.MAX_VALUE);
        if ((head & 1) == 0) {
            addParent(events, head >> 1);
            return;
        }
        int who = head >> 1;
        if (who >= batch.agents.size()) {
            throw new ProtocolException("unknown agent " + who + ", there are " + batch.agents.size());
        }
        batch.parent(who, in.number("a sequence number", EventGraph.MAX_EVENTS));
    }

    private void addParent(int events, int distance) throws ProtocolException {
        int index = events - distance;
        if (index < 0 || distance < 1) {
            throw new ProtocolException("invalid parent " + distance + " before event " + events);
        }
        int run = starts.lowerBound(index + 1) - 1;
        batch.parent(batch.agent(run), batch.sequence(run) + index - starts.get(run));
    }

    private void readOperations(int events) throws ProtocolException {
        int operations = in.number("the number of operations", in.left());
        batch.reserve(operations);
        int cursor = 0;
        int left = events;
        for (int i = 0; i < operations; i++) {
            int head = in.next("an operation");
            int kind = head >> 6;
            int count = OperationHead.readLength(head, in);
            int move = OperationHead.readMove(head, in);
            if (kind == OperationHead.MARK && !marks || count > left || Math.abs(move) > EventGraph.MAX_EVENTS) {
                throw new ProtocolException("operation " + i + " of kind " + kind + " on " + count + " units, for "
                        + left + " events");
            }
            int position = cursor + move - (kind == OperationHead.DELETE_BACKWARDS ? count : 0);
            if (position < 0 || position > EventGraph.MAX_EVENTS) {
                throw new ProtocolException("operation " + i + " has the invalid position " + position);
            }
            if (kind == OperationHead.MARK) {
                batch.operation(kind, marked, count);
                marked += count;
                left -= count;
                continue;
            }
            batch.operation(kind, position, count);
            cursor = kind == OperationHead.INSERT ? position + count : position;
            left -= count;
        }
        if (left > 0) {
            throw new ProtocolException(left + " events without an operation");
        }
    }
}
