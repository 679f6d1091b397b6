package dev.thalweg.eventgraph;

import dev.thalweg.eventgraph.internal.OperationHead;
import dev.thalweg.eventgraph.internal.Surrogates;
import dev.thalweg.json.ProtocolException;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * Delivers events of other replicas to the graph and the log in causal order: ignores known events and buffers events
 * whose dependencies are missing.
 */
final class CausalDelivery {
    /*
     * An event depends on its parents and on the agent's previous event, so the events of an agent are always complete
     * up to some sequence number. The buffer is limited; a batch that would exceed the limit is rejected as a whole.
     */
    private final EventGraph graph;
    private final OperationLog log;
    private final int maxWaiting;
    private final Map<EventId, Waiting> waiting = new HashMap<>();
    /* By agent and sequence number of a missing event. */
    private final Map<String, TreeMap<Integer, List<Waiting>>> byCause = new HashMap<>();
    /* Agents with new events since the buffer was last searched for ready runs. */
    private final ArrayDeque<String> progressed = new ArrayDeque<>();
    private int waitingSize;
    private final List<Waiting> unready = new ArrayList<>();
    private final IntList parents = new IntList();

    /* A run that depends on the missing event `cause` and possibly others. Compared by identity. */
    private static final class Waiting {
        private final Batch batch;
        private final EventId first;
        private final EventId cause;
        private final int size;

        Waiting(Batch batch, EventId first, EventId cause, int size) {
            this.batch = batch;
            this.first = first;
            this.cause = cause;
            this.size = size;
        }
    }

    CausalDelivery(EventGraph graph, OperationLog log, int maxWaiting) {
        this.graph = graph;
        this.log = log;
        this.maxWaiting = maxWaiting;
    }

    /** Returns the number of pending runs. */
    int waiting() {
        return waiting.size();
    }

    /**
     * Adds the events that are new and ready. Those with missing dependencies are buffered only by
     * {@link #bufferPending}.
     *
     * @throws ProtocolException if an agent has two histories or too much would be pending; the caller must then roll
     *                           back the graph and the log
     */
    void deliver(Batch batch) throws ProtocolException {
        int[] numbers = new int[batch.agents.size()];
        for (int i = 0; i < numbers.length; i++) {
            String name = batch.agents.get(i);
            if (name.isEmpty() || !Surrogates.arePaired(name)) {
                throw new ProtocolException("agent " + i + " is empty or has an unpaired surrogate");
            }
            numbers[i] = graph.agents().find(name);
        }
        unready.clear();
        log.reserve(batch.operations());
        int size = waitingSize;
        Batch.Cursor cursor = new Batch.Cursor();
        for (int run = 0; run < batch.runs(); run++) {
            EventId cause = resolve(batch, run, numbers);
            if (cause == null) {
                append(batch, run, graph.agents().findOrAdd(batch.agents.get(batch.agent(run))), cursor);
                continue;
            }
            Waiting entry = entry(batch, run, cursor, cause);
            Waiting old = waiting.get(entry.first);
            // Only one of the two is kept, so that repeated events take no more space.
            size += Math.max(0, entry.size - (old == null ? 0 : old.size));
            if (size > maxWaiting) {
                throw new ProtocolException("too many pending events: those that depend on event " + cause.sequence()
                        + " of " + cause.agent()
                        + " and others take " + size + ", the limit is " + maxWaiting);
            }
            unready.add(entry);
        }
    }

    /** Buffers the events of the last batch that were not ready, once the others have been applied successfully. */
    void bufferPending(Batch batch) {
        for (Waiting entry : unready) {
            buffer(entry);
        }
        unready.clear();
        if (!waiting.isEmpty()) {
            progressed.addAll(batch.agents);
        }
    }

    /** Returns the pending runs, sorted by the id of their first event. */
    List<Batch> waitingRuns() {
        Map<String, TreeMap<Integer, Batch>> byName = new TreeMap<>();
        waiting.forEach((first, entry) -> byName.computeIfAbsent(first.agent(), name -> new TreeMap<>())
                .put(first.sequence(), entry.batch));
        List<Batch> runs = new ArrayList<>(waiting.size());
        byName.values().forEach(each -> runs.addAll(each.values()));
        return runs;
    }

    /**
     * Restores a run returned by {@link #waitingRuns}.
     *
     * @throws ProtocolException if its dependencies are not missing
     */
    void restore(Batch run) throws ProtocolException {
        int size = graph.size();
        deliver(run);
        if (graph.size() > size) {
            throw new ProtocolException("pending events whose dependencies are not missing");
        }
        bufferPending(run);
    }

    /** Removes and returns a pending run whose dependencies have arrived, or returns null. */
    @Nullable
    Batch pollReady() {
        if (waiting.isEmpty()) {
            return null;
        }
        Waiting ready = findReady();
        if (ready == null) {
            return null;
        }
        forget(ready);
        return ready.batch;
    }

    private @Nullable Waiting findReady() {
        for (String name = progressed.peek(); name != null; name = progressed.peek()) {
            TreeMap<Integer, List<Waiting>> entries = byCause.get(name);
            int who = graph.agents().find(name);
            if (entries != null && who >= 0 && entries.firstKey() < graph.agents().next(who)) {
                List<Waiting> first = entries.firstEntry().getValue();
                return first.get(first.size() - 1);
            }
            progressed.poll();
        }
        return null;
    }

    private void forget(Waiting entry) {
        TreeMap<Integer, List<Waiting>> entries = byCause.get(entry.cause.agent());
        List<Waiting> same = entries == null ? null : entries.get(entry.cause.sequence());
        if (entries != null && same != null) {
            same.remove(same.lastIndexOf(entry));
            if (same.isEmpty()) {
                entries.remove(entry.cause.sequence());
            }
            if (entries.isEmpty()) {
                byCause.remove(entry.cause.agent());
            }
        }
        waiting.remove(entry.first);
        waitingSize -= entry.size;
    }

    private void buffer(Waiting entry) {
        Waiting old = waiting.get(entry.first);
        if (old != null) {
            if (old.batch.length(0) >= entry.batch.length(0)) {
                return;
            }
            forget(old);
        }
        waiting.put(entry.first, entry);
        byCause.computeIfAbsent(entry.cause.agent(), name -> new TreeMap<>())
                .computeIfAbsent(entry.cause.sequence(), number -> new ArrayList<>()).add(entry);
        waitingSize += entry.size;
    }

    private static Waiting entry(Batch batch, int run, Batch.Cursor cursor, EventId cause) {
        Batch single = batch.single(run, cursor);
        EventId first = new EventId(single.agents.get(single.agent(0)), single.sequence(0));
        return new Waiting(single, first, cause, 1 + single.size());
    }

    /* Looks up the parents of a run. Returns a missing dependency, or null if there is none. */
    private @Nullable EventId resolve(Batch batch, int run, int[] numbers) {
        int who = batch.agent(run);
        int first = batch.sequence(run);
        int mine = number(batch, who, numbers);
        if (first > (mine < 0 ? 0 : graph.agents().next(mine))) {
            return new EventId(batch.agents.get(who), first - 1);
        }
        parents.clear();
        for (int i = batch.parentsFrom(run); i < batch.parentsEnd(run); i++) {
            int parent = batch.parentAgent(i);
            int lv = graph.find(number(batch, parent, numbers), batch.parentSequence(i));
            if (lv < 0) {
                return new EventId(batch.agents.get(parent), batch.parentSequence(i));
            }
            parents.add(lv);
        }
        return null;
    }

    /* Agents get a number with their first event, so that names alone take no space. Returns -1 before that. */
    private int number(Batch batch, int agent, int[] numbers) {
        if (numbers[agent] < 0) {
            numbers[agent] = graph.agents().find(batch.agents.get(agent));
        }
        return numbers[agent];
    }

    private void append(Batch batch, int run, int who, Batch.Cursor cursor) throws ProtocolException {
        int first = batch.sequence(run);
        int count = batch.length(run);
        int next = graph.agents().next(who);
        int[] named = parents.toArray();
        int[] version = named.length > 1 ? graph.ancestry().dominators(named) : named;
        int known = Math.min(count, next - first);
        if (known > 0) {
            compare(batch, who, first, known, version, cursor);
        }
        if (known == count) {
            return;
        }
        if (graph.size() > EventGraph.MAX_EVENTS - (count - known)) {
            throw new ProtocolException("too many events, the limit is " + EventGraph.MAX_EVENTS + ": "
                    + graph.size() + " and " + (count - known));
        }
        int lv = graph.append(who, count - known, known > 0 ? new int[] {graph.find(who, next - 1)} : version);
        addOperations(batch, lv, count - known, cursor);
    }

    private void addOperations(Batch batch, int from, int count, Batch.Cursor cursor) throws ProtocolException {
        // The inserted units of a run are contiguous in the batch and copied together.
        int first = cursor.text;
        Operations operations = new Operations(batch, from, log.inserted().length() - first);
        batch.visit(cursor, count, operations);
        if (cursor.text > first) {
            log.inserted().append(batch.inserted, first, cursor.text - first);
        }
        if (!operations.flaw.isEmpty()) {
            EventId id = graph.id(from);
            throw new ProtocolException("an operation of " + id.agent() + " from " + id.sequence() + " on inserts "
                    + operations.flaw);
        }
    }

    /** Adds operations to the log. */
    private final class Operations implements Batch.OperationVisitor {
        private final Batch batch;
        private int lv;
        /* The offset from an index in the batch's inserted units to the one in the log. */
        private final int moved;
        private String flaw = "";

        Operations(Batch batch, int from, int moved) {
            this.batch = batch;
            lv = from;
            this.moved = moved;
        }

        @Override
        public void accept(int operation, int done, int units, int insertedFrom) {
            int kind = batch.kind(operation);
            int position = batch.position(operation, done, units);
            if (kind == OperationHead.MARK) {
                log.inserted().marks.addAll(batch.inserted.marks.subList(position, position + units));
                log.mark(lv, units);
            } else if (kind == OperationHead.INSERT) {
                log.insert(lv, position, units, insertedFrom + moved);
                if (flaw.isEmpty()) {
                    flaw = batch.inserted.flaw(insertedFrom, insertedFrom + units);
                }
            } else {
                log.delete(lv, position, units, kind == OperationHead.DELETE);
            }
            lv += units;
        }
    }

    /* Checks that events with known ids are the same events. */
    private void compare(Batch batch, int who, int first, int count, int[] version, Batch.Cursor cursor)
            throws ProtocolException {
        int lv = graph.find(who, first);
        boolean same = Arrays.equals(graph.parents(lv), version);
        int number = first;
        while (same && number < first + count) {
            lv = graph.find(who, number);
            int run = graph.runOf(who, number);
            int length = Math.min(first + count - number, graph.end(run) - lv);
            same = (number == first || isOnlyParent(lv, graph.find(who, number - 1)))
                    && log.matches(lv, length, batch, cursor);
            number += length;
        }
        if (!same) {
            throw new ProtocolException("agent " + graph.agents().name(who) + " has two histories: its events "
                    + first + " to " + (first + count - 1) + " are others here");
        }
    }

    private boolean isOnlyParent(int lv, int parent) {
        int[] found = graph.parents(lv);
        return found.length == 1 && found[0] == parent;
    }
}
