package dev.thalweg.eventgraph;

import dev.thalweg.bytes.Utf8;
import dev.thalweg.eventgraph.internal.ByteSink;
import dev.thalweg.eventgraph.internal.OperationHead;
import dev.thalweg.json.JsonArray;
import dev.thalweg.json.JsonValue;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Encodes events of a graph. An instance can be reused and retains its buffers: in JavaScript, allocating them takes
 * far longer than writing the update of one keystroke.
 */
final class EventWriter {
    private final EventGraph graph;
    private final OperationLog log;
    private IntList ranges = new IntList(0);
    /* The start of each range, and the number of events in the file before it. */
    private final IntList firsts = new IntList(2);
    private final IntList offsets = new IntList(2);
    private final ByteSink runs = new ByteSink(16);
    private final ByteSink operations = new ByteSink(16);
    private final Units inserted;
    private final IntList agents = new IntList(2);
    /* By agent of the graph: its index in `agents` plus 1, or 0 if it is not there. */
    private int[] numbers = new int[2];
    /* By agent of the file: the sequence number with which it would continue. */
    private final IntList next = new IntList(2);
    private int runCount;
    private int operationCount;
    private int cursor;
    private boolean hasPendingMarks;
    private final ByteSink file = new ByteSink(64);
    private final ByteSink payload = new ByteSink(32);
    /* The last written agent and its UTF-8 encoding. */
    private String named = "";
    private byte[] name = {};

    EventWriter(EventGraph graph, OperationLog log) {
        this.graph = graph;
        this.log = log;
        inserted = log.inserted().none();
    }

    /**
     * Encodes events.
     *
     * @param from the start and end of each range, in order
     */
    byte[] write(IntList from) {
        return write(from, null, List.of());
    }

    /**
     * Encodes events.
     *
     * @param from the start and end of each range, in order
     * @param state the current content, or null to omit it
     * @param waiting the pending runs
     */
    byte[] write(IntList from, @Nullable ByteSink state, List<Batch> waiting) {
        clear();
        ranges = from;
        hasPendingMarks = WaitingEvents.containMarks(waiting);
        ByteSink written = writeEvents();
        file.add('T');
        file.add('G');
        file.add(hasMarks() ? EventFormat.VERSION_WITH_MARKS : EventFormat.VERSION);
        file.add((state == null ? 1 : 2) + (waiting.isEmpty() ? 0 : 1));
        if (state != null) {
            chunk(file, EventFormat.STATE, state);
        }
        chunk(file, log.inserted().mark(), written);
        if (!waiting.isEmpty()) {
            chunk(file, EventFormat.WAITING, WaitingEvents.write(waiting, hasMarks()));
        }
        return file.toArray();
    }

    private void clear() {
        firsts.clear();
        offsets.clear();
        runs.clear();
        operations.clear();
        inserted.truncate(0);
        inserted.truncateMarks(0);
        for (int i = 0; i < agents.size(); i++) {
            numbers[agents.get(i)] = 0;
        }
        agents.clear();
        next.clear();
        runCount = 0;
        operationCount = 0;
        cursor = 0;
        file.clear();
        payload.clear();
    }

    private ByteSink writeEvents() {
        int written = 0;
        for (int i = 0; i < ranges.size(); i += 2) {
            int end = ranges.get(i + 1);
            int event = ranges.get(i);
            firsts.add(event);
            offsets.add(written);
            writeOperations(event, end);
            while (event < end) {
                int run = graph.runAt(event);
                int to = Math.min(end, graph.end(run));
                writeRun(run, event, to - event, written);
                written += to - event;
                event = to;
            }
        }
        ByteSink out = payload;
        out.reserve(runs.size() + operations.size() + inserted.length() + 32);
        out.number(agents.size());
        for (int i = 0; i < agents.size(); i++) {
            String agent = graph.agents().name(agents.get(i));
            if (!agent.equals(named)) {
                name = Utf8.encode(agent);
                named = agent;
            }
            out.number(name.length);
            out.addAll(name, 0, name.length);
        }
        out.number(runCount);
        out.addAll(runs);
        out.number(operationCount);
        out.addAll(operations);
        inserted.write(out);
        if (hasMarks()) {
            writeMarks(out, inserted.marks);
        }
        return out;
    }

    boolean hasMarks() {
        return hasPendingMarks || !inserted.marks.isEmpty();
    }

    private int agent(int who) {
        if (who >= numbers.length) {
            numbers = Arrays.copyOf(numbers, Math.max(2 * numbers.length, graph.agents().count()));
        }
        if (numbers[who] == 0) {
            agents.add(who);
            next.add(0);
            numbers[who] = agents.size();
        }
        return numbers[who] - 1;
    }

    private void writeRun(int run, int event, int count, int written) {
        int who = agent(graph.agentOfRun(run));
        int first = graph.sequenceOfRun(run) + event - graph.start(run);
        boolean inside = event > graph.start(run);
        int[] parents = graph.parentsOfRun(run);
        boolean single = inside || parents.length == 1;
        boolean chained = single && written > 0 && indexOf(inside ? event - 1 : parents[0]) == written - 1;
        boolean continues = first == next.get(who);
        runs.number(who << 2 | (chained ? EventFormat.CHAINED : 0) | (continues ? EventFormat.CONTINUES : 0));
        runs.number(count);
        if (!continues) {
            runs.number(first);
        }
        next.set(who, first + count);
        if (!chained && inside) {
            runs.number(1);
            writeParent(event - 1, written);
        } else if (!chained) {
            runs.number(parents.length);
            for (int parent : parents) {
                writeParent(parent, written);
            }
        }
        runCount++;
    }

    private void writeParent(int parent, int written) {
        int index = indexOf(parent);
        if (index >= 0) {
            runs.number(written - index << 1);
        } else {
            int run = graph.runAt(parent);
            runs.number(agent(graph.agentOfRun(run)) << 1 | 1);
            runs.number(graph.sequenceOfRun(run) + parent - graph.start(run));
        }
    }

    /* Returns the index of an event in the file, or -1. */
    private int indexOf(int event) {
        int range = firsts.lowerBound(event + 1) - 1;
        return range < 0 || event >= ranges.get(2 * range + 1) ? -1
                : offsets.get(range) + event - firsts.get(range);
    }

    private void writeOperations(int from, int to) {
        int run = log.find(from);
        int event = from;
        while (event < to) {
            int start = log.lv(run);
            int end = Math.min(to, start + log.length(run));
            int count = end - event;
            if (log.kind(run) == OperationHead.MARK) {
                int first = log.position(run, event - start, end - start);
                inserted.marks.addAll(log.inserted().marks.subList(first, first + count));
                writeOperation(OperationHead.MARK, cursor, count);
                event = end;
                run++;
                continue;
            }
            writeOperation(log.kind(run), log.position(run, event - start, end - start), count);
            if (log.kind(run) == OperationHead.INSERT) {
                inserted.append(log.inserted(), log.content(run) + event - start, count);
            }
            event = end;
            run++;
        }
    }

    private void writeOperation(int kind, int position, int count) {
        cursor = OperationHead.write(operations, kind, position, count, cursor);
        operationCount++;
    }

    static void writeAgents(ByteSink out, List<String> agents) {
        out.number(agents.size());
        for (String agent : agents) {
            byte[] name = Utf8.encode(agent);
            out.number(name.length);
            out.addAll(name, 0, name.length);
        }
    }

    static void writeMarks(ByteSink out, List<TextMark> all) {
        List<JsonValue> marks = new ArrayList<>(all.size());
        for (TextMark mark : all) {
            marks.add(mark.toJson());
        }
        CompressedBlock.writeText(out, new JsonArray(marks).toJson());
    }

    private static void chunk(ByteSink out, int kind, ByteSink payload) {
        int from = out.size();
        out.add(kind);
        out.number(payload.size());
        out.addAll(payload);
        out.checksum(from);
    }
}
