package dev.thalweg.eventgraph;

import dev.thalweg.eventgraph.internal.ByteSink;
import dev.thalweg.eventgraph.internal.Surrogates;
import dev.thalweg.json.ProtocolException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * The events of a document: its agent, the graph, the operations, and pending events. Used by all kinds of documents.
 */
final class EventStore {
    private static final int MAX_UPDATE = 256;

    private final String agent;
    private final EventGraph graph = new EventGraph();
    private final OperationLog log;
    private final CausalDelivery delivery;
    private int self = -1;
    /* The events and the saved content of the file that this was loaded from, until the events are needed. */
    private EventFormat.@Nullable Contents unread;
    private Effect onLoad = (version, firstNew) -> {};
    /* A reusable writer for small updates, which are sent with every keystroke. */
    private @Nullable EventWriter updates;
    private final IntList tail = new IntList(2);
    private @Nullable Runnable editCheck;

    /** Applies new events to the content of a document. */
    interface Effect {
        /**
         * Updates the content to all events of the graph.
         *
         * @param version the version of the content
         * @param firstNew the first event that the content lacks; it lacks all later ones, too
         * @throws ProtocolException if an event is invalid; the content must be unchanged then
         */
        void apply(int[] version, int firstNew) throws ProtocolException;
    }

    /**
     * Creates an empty store.
     *
     * @param inserted an empty container for units of the document's kind
     */
    EventStore(String agent, int maxWaiting, Units inserted) {
        if (agent.isEmpty()) {
            throw new IllegalArgumentException("the agent must not be empty");
        }
        Surrogates.requirePaired(agent);
        this.agent = agent;
        log = new OperationLog(inserted);
        delivery = new CausalDelivery(graph, log, maxWaiting);
    }

    String agent() {
        return agent;
    }

    EventGraph graph() {
        readEvents();
        return graph;
    }

    OperationLog log() {
        readEvents();
        return log;
    }

    /** Returns the number of events that this replica has made. */
    int ownEvents() {
        int who = graph().agents().find(agent);
        return who < 0 ? 0 : graph.agents().next(who);
    }

    /** Returns the number of pending runs. */
    int waiting() {
        readEvents();
        return delivery.waiting();
    }

    /** Returns the pending runs, sorted by the id of their first event. */
    List<Batch> waitingRuns() {
        readEvents();
        return delivery.waitingRuns();
    }

    /** Calls a check before each {@link #append}. */
    void checkEdits(Runnable check) {
        editCheck = check;
    }

    /**
     * Appends events of this replica. The caller adds their operations to the log.
     *
     * @return the local version of the first one
     */
    int append(int count) {
        if (editCheck != null) {
            editCheck.run();
        }
        requireRoom(count);
        if (self < 0) {
            self = graph.agents().findOrAdd(agent);
        }
        return graph.append(self, count, graph.sharedFrontier());
    }

    /**
     * Checks that the graph has room for more events.
     *
     * @throws IllegalStateException if it has not
     */
    void requireRoom(int more) {
        readEvents();
        if (graph.size() > EventGraph.MAX_EVENTS - more) {
            throw new IllegalStateException(
                    "too many events, the limit is " + EventGraph.MAX_EVENTS + ": cannot add " + more
                            + " to " + graph.size());
        }
    }

    /**
     * Merges a batch, and pending events that become ready.
     *
     * @return the errors of pending events that were invalid and dropped
     * @throws ProtocolException if the batch is invalid; nothing was merged then
     */
    List<ProtocolException> merge(Batch batch, Effect effect) throws ProtocolException {
        apply(batch, effect);
        Batch ready = delivery.pollReady();
        if (ready == null && batch.waiting.isEmpty()) {
            return new ArrayList<>();
        }
        List<ProtocolException> refused = new ArrayList<>();
        applyReady(ready, effect, refused);
        for (Batch run : batch.waiting) {
            applyReady(run, effect, refused);
        }
        return refused;
    }

    /* Applies or buffers a run, and applies the pending runs that become ready. */
    private void applyReady(@Nullable Batch first, Effect effect, List<ProtocolException> refused) {
        for (Batch run = first; run != null; run = delivery.pollReady()) {
            try {
                apply(run, effect);
            } catch (ProtocolException e) {
                refused.add(e);
            }
        }
    }

    /** Applies all of a batch or nothing. */
    private void apply(Batch batch, Effect effect) throws ProtocolException {
        if (batch.inserted.mark() != log.inserted().mark()) {
            throw new IllegalArgumentException(
                    "cannot merge events of kind " + batch.inserted.mark() + " into a document of kind "
                            + log.inserted().mark());
        }
        readEvents();
        int size = graph.size();
        int agents = graph.agents().count();
        int[] version = graph.frontierSnapshot();
        try {
            delivery.deliver(batch);
            effect.apply(version, size);
        } catch (ProtocolException e) {
            log.truncate(size);
            graph.truncate(size, version, agents);
            throw e;
        }
        delivery.bufferPending(batch);
    }

    /**
     * Loads a file of this replica into an empty store.
     *
     * @throws ProtocolException if dependencies are missing
     */
    void load(EventFormat.Contents contents, Effect effect) throws ProtocolException {
        apply(contents.batch(), effect);
        if (delivery.waiting() > 0) {
            throw new ProtocolException(delivery.waiting() + " runs with missing dependencies");
        }
        for (Batch waiting : contents.waiting()) {
            delivery.restore(waiting);
        }
    }

    /**
     * Loads a file of this replica into an empty store when its events are first needed.
     *
     * @param effect applies them to a document that has only its saved content
     */
    void loadLater(EventFormat.Contents contents, Effect effect) {
        unread = contents;
        onLoad = effect;
    }

    /** Reads the events of the file if that has not happened yet. */
    void readEvents() {
        EventFormat.Contents contents = unread;
        if (contents == null) {
            return;
        }
        unread = null;
        try {
            load(contents, onLoad);
        } catch (ProtocolException e) {
            unread = contents;
            throw new IllegalStateException("the file that this document was loaded from is damaged: " + e.getMessage(),
                    e);
        }
    }

    List<EventId> version() {
        return graph().ids(graph.sharedFrontier());
    }

    Map<String, Integer> versionVector() {
        return graph().versionVector();
    }

    /** Receives consecutive events of one agent, each the only parent of the next. */
    interface RunVisitor {
        void accept(int from, int to);
    }

    /**
     * Returns where events from {@code from} on may end: at {@code to}, or before it to keep an inseparable pair
     * together.
     */
    interface RangeEnd {
        int end(int from, int to);
    }

    /** Visits the events that a replica with the given version vector lacks. */
    void since(Map<String, Integer> vector, RunVisitor visitor) {
        since(vector, Integer.MAX_VALUE, visitor);
    }

    /**
     * Visits the first of the events that a replica with the given version vector lacks.
     *
     * @param limit the largest number of events, at least 1
     */
    void since(Map<String, Integer> vector, int limit, RunVisitor visitor) {
        since(vector, limit, (from, to) -> to, visitor);
    }

    /**
     * Visits the first of the events that a replica with the given version vector lacks.
     *
     * @param limit the largest number of events, at least 1; exceeded by one for an inseparable pair
     */
    void since(Map<String, Integer> vector, int limit, RangeEnd rangeEnd, RunVisitor visitor) {
        if (limit < 1) {
            throw new IllegalArgumentException("limit must be at least 1, was " + limit);
        }
        over(whole(graph().since(vector)), limit, rangeEnd, visitor);
    }

    /** Visits the events after the first {@code localVersion} ones. */
    void from(int localVersion, RunVisitor visitor) {
        if (localVersion < graph().size()) {
            IntList range = new IntList(2);
            range.add(localVersion);
            range.add(graph.size());
            over(whole(range), Integer.MAX_VALUE, (from, to) -> to, visitor);
        }
    }

    private void over(IntList ranges, int limit, RangeEnd rangeEnd, RunVisitor visitor) {
        int left = limit;
        for (int i = 0; i < ranges.size(); i += 2) {
            int event = ranges.get(i);
            while (event < ranges.get(i + 1) && left > 0) {
                int end = Math.min(ranges.get(i + 1), graph.end(graph.runAt(event)));
                if (end - event > left) {
                    end = rangeEnd.end(event, event + left);
                    if (end == event && left < limit) {
                        return;
                    }
                    // An inseparable pair is sent together even if that exceeds the limit.
                    end = end == event ? event + 2 : end;
                    left = end - event;
                }
                visitor.accept(event, end);
                left -= end - event;
                event = end;
            }
        }
    }

    /** Returns the ids of an event's parents. */
    List<EventId> parents(int event) {
        List<EventId> parents = new ArrayList<>();
        for (int parent : graph.parents(event)) {
            parents.add(graph.id(parent));
        }
        return parents;
    }

    /**
     * Encodes all events.
     *
     * @param state the current content, or null to omit it
     */
    byte[] encode(@Nullable ByteSink state) {
        IntList all = new IntList(2);
        if (graph().size() > 0) {
            all.add(0);
            all.add(graph.size());
        }
        return EventFormat.write(graph, log, all, state, delivery.waitingRuns());
    }

    byte[] encodeAt(List<EventId> version) {
        IntList latestFirst = new IntList();
        graph().ancestry().diff(new int[] {}, graph.versionOf(version), new IntList(), latestFirst);
        IntList ranges = new IntList(latestFirst.size());
        for (int i = latestFirst.size() - 2; i >= 0; i -= 2) {
            ranges.add(latestFirst.get(i));
            ranges.add(latestFirst.get(i + 1));
        }
        return EventFormat.write(graph, log, ranges, null);
    }

    /**
     * Checks the agent of a branch.
     *
     * @throws IllegalArgumentException if it is this replica's agent
     */
    void requireOther(String branch) {
        if (branch.equals(agent)) {
            throw new IllegalArgumentException("a branch needs another agent than " + agent);
        }
    }

    byte[] encodeSince(Map<String, Integer> vector) {
        return EventFormat.write(graph, log, whole(graph().since(vector)), null);
    }

    /* Moves the start of ranges before a surrogate pair: no replica accepts half of one. */
    private IntList whole(IntList ranges) {
        for (int i = 0; i < ranges.size(); i += 2) {
            int first = ranges.get(i);
            if (log.isWithin(first)) {
                ranges.set(i, first - 1);
            }
        }
        return ranges;
    }

    byte[] encodeFrom(int localVersion) {
        if (localVersion < 0 || localVersion >= graph().size()) {
            throw new IllegalArgumentException(
                    "localVersion must be from 0 to " + (graph.size() - 1) + ", was " + localVersion);
        }
        tail.clear();
        tail.add(localVersion);
        tail.add(graph.size());
        whole(tail);
        if (graph.size() - localVersion > MAX_UPDATE) {
            return EventFormat.write(graph, log, tail, null);
        }
        EventWriter writer = updates;
        if (writer == null) {
            writer = new EventWriter(graph, log);
            updates = writer;
        }
        return writer.write(tail);
    }

    /** Reads the result of {@link #encode}, {@link #encodeSince} or {@link #encodeFrom}. */
    EventFormat.Contents read(byte[] bytes) throws ProtocolException {
        return EventFormat.read(bytes, log.inserted());
    }
}
