package dev.thalweg.eventgraph;

import dev.thalweg.eventgraph.internal.ByteSink;
import dev.thalweg.eventgraph.internal.ByteSource;
import dev.thalweg.eventgraph.internal.Nesting;
import dev.thalweg.eventgraph.internal.OperationHead;
import dev.thalweg.json.JsonValue;
import dev.thalweg.json.ProtocolException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Objects;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * A local-first list of JSON values: each replica can be edited without a server and exchanges events with the others.
 * Replicas that have received the same events have the same list, whatever the order in which the events arrived.
 *
 * <p>Insertions are ordered like those of a {@link TextDocument}. If several replicas move or set an element
 * concurrently, the last writer wins: the later event by {@link EventGraph#time}, then by agent and sequence number. A
 * deletion wins over a concurrent set, but a concurrent move keeps the element.
 *
 * <p><b>Every replica needs an agent of its own</b>, as described for {@link TextDocument}.
 *
 * <p>Not thread-safe.
 */
/*
 * The list is derived from a sequence of slots that is edited like a text: slots are inserted and deleted by position,
 * and the walker orders concurrent edits. A slot is an element, or another place or value for one. A move inserts a
 * place and deletes the existing ones; a set does the same with values. Which slots are shown depends only on which are
 * live (ListElements), and so only on the events.
 *
 * Positions in events refer to the slots, indexes to the list. SlotOrder converts between them.
 *
 * So lists converge for the same reason as texts, and need no other data structure. A deletion does not affect the slot
 * of a concurrent move, which is why the element stays.
 */
public final class ListDocument extends AbstractEventDocument<List<ListChange>> {
    private final Items<ListSlot> slots;
    private final IntList events = new IntList();
    private final Walker walker;
    private final SlotOrder order;
    private final ListElements elements;
    /* For this replica's own values, by event: the slot with the previous value. Recorded only for undo. */
    private final NavigableMap<Integer, Integer> replaced = new TreeMap<>();
    private boolean recordReplaced;
    /* The saved content of the file, until its events are read. */
    private @Nullable SavedSnapshot saved;

    /**
     * Creates an empty list.
     *
     * @param agent the id of this replica, which no other replica may use
     */
    public ListDocument(String agent) {
        this(agent, TextDocument.DEFAULT_WAITING);
    }

    /**
     * Creates an empty list.
     *
     * @param agent the id of this replica, which no other replica may use
     * @param maxWaiting the limit for events pending because dependencies are missing: the number of values that they
     *                   insert, with about one for each run and operation
     */
    public ListDocument(String agent, int maxWaiting) {
        this(agent, maxWaiting, 32, 16);
    }

    /** Creates an empty list with other node sizes. For tests. */
    ListDocument(String agent, int maxWaiting, int leafCapacity, int fan) {
        this(agent, maxWaiting, new Items<>(ListSlot.Form.FORM), leafCapacity, fan);
    }

    private ListDocument(String agent, int maxWaiting, Items<ListSlot> slots, int leafCapacity, int fan) {
        super(new EventStore(agent, maxWaiting, slots));
        this.slots = slots;
        walker = new Walker(store.graph(), store.log(), leafCapacity, fan);
        order = new SlotOrder(leafCapacity, fan);
        elements = elementsIn(order);
    }

    /** Returns a view of another, initially empty sequence of the same slots. */
    ListElements elementsIn(SlotOrder row) {
        return new ListElements(store.graph(), slots, events, row);
    }

    @Override
    public DocumentKind kind() {
        return DocumentKind.LIST;
    }

    /** Returns the number of elements. */
    public int size() {
        return saved != null ? saved.size() : order.total(SlotOrder.SHOWN);
    }

    /**
     * Returns an element.
     *
     * @throws IllegalArgumentException if the index is outside the list
     */
    public JsonValue get(int index) {
        if (saved != null) {
            requireIndex(index, saved.size() - 1);
            return saved.value(index);
        }
        return elements.value(slotAt(index));
    }

    /** Returns a copy of all elements. */
    public List<JsonValue> toList() {
        return saved != null ? saved.values() : elements.toList();
    }

    /**
     * Returns the values that the {@linkplain #waiting pending} events insert or set. This is all that can be recovered
     * from them if the events that they depend on are lost.
     */
    public List<JsonValue> waitingValues() {
        List<JsonValue> values = new ArrayList<>();
        for (ListSlot slot : slots.insertedBy(store.waitingRuns())) {
            if (!(slot instanceof ListSlot.Place)) {
                values.add(slot.value());
            }
        }
        return values;
    }

    /**
     * Returns the event that inserted an element.
     *
     * @throws IllegalArgumentException if the index is outside the list
     */
    public EventId insertedBy(int index) {
        return eventOf(elements.element(slotAt(index)));
    }

    /**
     * Returns the event that put an element in its place. If an undo restored the place, this is the original event.
     *
     * @throws IllegalArgumentException if the index is outside the list
     */
    public EventId placedBy(int index) {
        return eventOf(slotAt(index), true);
    }

    /**
     * Returns the event that set the value of an element. If an undo restored the value, this is the original event.
     *
     * @throws IllegalArgumentException if the index is outside the list
     */
    public EventId setBy(int index) {
        return eventOf(elements.valueSlot(elements.element(slotAt(index))), true);
    }

    private int slotAt(int index) {
        requireIndex(index, size() - 1);
        store.readEvents();
        return order.find(SlotOrder.SHOWN, index);
    }

    private void requireIndex(int index, int last) {
        if (index < 0 || index > last) {
            throw new IllegalArgumentException("index " + index + " is outside the list of size " + size());
        }
    }

    /**
     * Inserts elements, the first at an index.
     *
     * @throws IllegalArgumentException if the index is outside the list or a value is nested too deep
     */
    public void insert(int index, List<JsonValue> values) {
        requireIndex(index, size());
        List<JsonValue> inserted = List.copyOf(values);
        if (inserted.isEmpty()) {
            return;
        }
        inserted.forEach(Nesting::require);
        int position = after(index - 1);
        int event = store.append(inserted.size());
        for (JsonValue value : inserted) {
            slots.append(new ListSlot.Element(value));
        }
        store.log().insert(event, position, inserted.size());
        for (int i = 0; i < inserted.size(); i++) {
            events.add(event + i);
            elements.insert(position + i, events.size() - 1);
        }
        elements.settle(null);
    }

    /**
     * Inserts an element.
     *
     * @throws IllegalArgumentException if the index is outside the list or the value is nested too deep
     */
    public void insert(int index, JsonValue value) {
        requireIndex(index, size());
        Nesting.require(Objects.requireNonNull(value));
        add(after(index - 1), new ListSlot.Element(value));
        elements.settle(null);
    }

    /**
     * Deletes elements.
     *
     * @throws IllegalArgumentException if the range is outside the list
     */
    public void delete(int index, int count) {
        if (count < 0 || index < 0 || index > size() - count) {
            throw new IllegalArgumentException(
                    "cannot delete " + count + " elements at " + index + " from a list of size " + size());
        }
        for (int i = 0; i < count; i++) {
            int element = elements.element(slotAt(index));
            int[] places = elements.live(element, true);
            int[] values = elements.live(element, false);
            store.requireRoom(places.length + values.length);
            remove(places);
            remove(values);
            elements.settle(null);
        }
    }

    /**
     * Moves an element.
     *
     * @param to its new index after the move
     * @throws IllegalArgumentException if an index is outside the list
     */
    public void move(int from, int to) {
        int slot = slotAt(from);
        requireIndex(to, size() - 1);
        if (from == to) {
            return;
        }
        int element = elements.element(slot);
        int[] places = elements.live(element, true);
        store.requireRoom(places.length + 1);
        JsonValue value = elements.value(slot);
        add(after(to < from ? to - 1 : to), new ListSlot.Place(eventOf(element), value, null));
        remove(places);
        elements.settle(null);
    }

    /**
     * Replaces the value of an element.
     *
     * @throws IllegalArgumentException if the index is outside the list or the value is nested too deep
     */
    public void set(int index, JsonValue value) {
        Nesting.require(Objects.requireNonNull(value));
        int element = elements.element(slotAt(index));
        int[] values = elements.live(element, false);
        store.requireRoom(values.length + 1);
        addReplaced(element);
        addValue(element, value, null);
        remove(values);
        elements.settle(null);
    }

    /** Adds a value for an existing element. The caller removes the previous values and updates the shown elements. */
    void addValue(int element, JsonValue value, @Nullable EventId as) {
        add(order.position(elements.placeSlot(element), SlotOrder.LIVE) + 1,
                new ListSlot.Value(eventOf(element), value, as));
    }

    /** Records the current value of an element, which the next event replaces. */
    void addReplaced(int element) {
        if (recordReplaced) {
            replaced.put(store.graph().size(), elements.valueSlot(element));
        }
    }

    /** Starts to record replaced values, for undo. */
    void recordReplaced() {
        recordReplaced = true;
    }

    /** Discards the values that were replaced by events before this one. */
    void forgetReplaced(int event) {
        IntKeys.remove(replaced, 0, event);
    }

    /** Returns the slot with the value that this replica's own value replaced, or -1 if it was not recorded. */
    int replacedBy(int slot) {
        return replaced.getOrDefault(events.get(slot), -1);
    }

    ListElements elements() {
        return elements;
    }

    /** Returns the content of a slot. */
    ListSlot slot(int number) {
        return slots.get(number);
    }

    /** Returns the local version of the event that inserted a slot. */
    int eventAt(int slot) {
        return events.get(slot);
    }

    /** Returns the id of the event that inserted a slot. */
    EventId eventOf(int slot) {
        return eventOf(slot, false);
    }

    /**
     * Returns the id of the event that inserted a slot or, if {@code first}, of the original event that the slot
     * restores.
     */
    EventId eventOf(int slot, boolean first) {
        return store.graph().id(first ? elements.origin(slot) : events.get(slot));
    }

    /* Returns the position of the slot after an element; 0 for index -1. */
    private int after(int index) {
        return index < 0 ? 0 : order.position(slotAt(index), SlotOrder.LIVE) + 1;
    }

    /** Inserts a slot. The caller updates the shown elements. */
    void add(int position, ListSlot slot) {
        int event = store.append(1);
        slots.append(slot);
        events.add(event);
        store.log().insert(event, position, 1);
        elements.insert(position, slots.length() - 1);
    }

    /** Deletes live slots. The caller updates the shown elements. */
    void remove(int... live) {
        for (int slot : live) {
            int position = order.position(slot, SlotOrder.LIVE);
            store.log().delete(store.append(1), position, 1, true);
            elements.delete(position);
        }
    }

    /**
     * Merges the result of {@link #encode}, {@link #encodeSince} or {@link #encodeFrom}. Tolerates reordering and
     * duplicates: known events are ignored, and events with missing dependencies stay pending until these arrive.
     *
     * @return how the list changed
     * @throws ProtocolException if an agent has two histories, a position or element did not exist for its author, or
     *                           too many events would be pending; the document is unchanged then
     */
    public ListMergeResult merge(byte[] bytes) throws ProtocolException {
        return merge(read(bytes));
    }

    @Override
    public Batch read(List<EventRun> runs) throws ProtocolException {
        return ListJson.batch(runs);
    }

    @Override
    public ListMergeResult merge(Batch batch) throws ProtocolException {
        List<ProtocolException> refused = store.merge(batch, this::apply);
        List<ListChange> changes = new ArrayList<>();
        elements.settle(changes);
        return new ListMergeResult(changes, refused);
    }

    private void apply(int[] version, int firstNew) throws ProtocolException {
        int oldSize = events.size();
        try {
            addEvents(firstNew);
            Splices splices = new Splices(false);
            walker.merge(version, firstNew, order.total(SlotOrder.LIVE), splices);
            for (int i = 0; i < splices.size(); i++) {
                for (int k = 0; k < splices.length(i); k++) {
                    if (splices.content(i) < 0) {
                        elements.delete(splices.position(i));
                    } else {
                        elements.insert(splices.position(i) + k, splices.content(i) + k);
                    }
                }
            }
            oldSize = events.size();
        } finally {
            events.truncate(oldSize);
        }
    }

    /* Records which events inserted the new slots, and checks that their authors had the elements they refer to. */
    private void addEvents(int firstNew) throws ProtocolException {
        EventGraph graph = store.graph();
        OperationLog log = store.log();
        for (int event = firstNew; event < graph.size(); event++) {
            int run = log.find(event);
            if (log.kind(run) != OperationHead.INSERT) {
                continue;
            }
            events.add(event);
            if (slots.get(log.content(run) + event - log.lv(run)) instanceof ListSlot.Further further) {
                requireSeen(event, further);
            }
        }
    }

    private void requireSeen(int event, ListSlot.Further slot) throws ProtocolException {
        EventGraph graph = store.graph();
        int[] seen = graph.parents(event);
        EventId as = slot.as();
        int element = elements.slotOf(graph.find(slot.element()));
        int origin = as == null ? element : elements.slotOf(graph.find(as));
        if (element < 0 || slots.get(element) instanceof ListSlot.Further || !graph.contains(seen, events.get(element))
                || origin < 0 || elements.element(origin) != element || !graph.contains(seen, events.get(origin))) {
            EventId id = graph.id(event);
            throw new ProtocolException("event " + id.sequence() + " of " + id.agent() + " refers to element "
                    + slot.element().sequence() + " of " + slot.element().agent() + (as == null ? ""
                            : ", as " + as.sequence() + " of " + as.agent() + " did,")
                    + " that its author cannot have seen");
        }
    }

    /**
     * Returns the list at a version. Replays the history from the start; {@link ListHistory} is faster for several
     * similar versions.
     *
     * @throws IllegalArgumentException if the version has unknown events
     */
    public List<JsonValue> listAt(List<EventId> version) {
        return copy(agent(), version).toList();
    }

    /**
     * Creates a branch: an independent document that starts from a version of this one. Merge the edits of either into
     * the other with {@link #merge(ListDocument)}.
     *
     * @param agent the id of the new replica, which no other replica may use
     * @param version the {@link #version()} to start from
     * @throws IllegalArgumentException if the agent is this document's or the version has unknown events
     */
    public ListDocument fork(String agent, List<EventId> version) {
        store.requireOther(agent);
        return copy(agent, version);
    }

    private ListDocument copy(String agent, List<EventId> version) {
        try {
            return load(agent, store.encodeAt(version));
        } catch (ProtocolException e) {
            throw new IllegalStateException("encoded events cannot be decoded", e);
        }
    }

    /** Merges the events that another document, such as a branch, has and this one lacks. */
    public ListMergeResult merge(ListDocument other) throws ProtocolException {
        return merge(other.encodeSince(versionVector()));
    }

    @Override
    public List<EventRun> eventsSince(Map<String, Integer> vector, int limit) {
        List<EventRun> runs = new ArrayList<>();
        store.since(vector, limit, (from, to) -> runs.add(ListJson.event(this, from, to)));
        return runs;
    }

    @Override
    public List<EventRun> eventsFrom(int localVersion) {
        List<EventRun> runs = new ArrayList<>();
        store.from(localVersion, (from, to) -> runs.add(ListJson.event(this, from, to)));
        return runs;
    }

    /**
     * Encodes all events, including pending ones.
     *
     * @param withList whether to include the list, so that {@link #load} need not replay the events
     */
    @Override
    public byte[] encode(boolean withList) {
        if (!withList) {
            return store.encode(null);
        }
        ByteSink values = new ByteSink(16 * size() + 16);
        SavedSnapshot.write(toList(), values);
        ByteSink state = new ByteSink(values.size() + 16);
        CompressedBlock.writeBlock(state, values);
        return store.encode(state);
    }

    /**
     * Loads a document from a file of this replica. If the file has the list, {@code load} trusts it and verifies only
     * the checksums of the events, which are read when they are first needed. Use {@link #merge(byte[])} for files from
     * others.
     *
     * @throws ProtocolException if the file is damaged or lacks dependencies of its events. If only the events behind
     *                           an intact checksum are invalid, the first call that needs them throws an
     *                           {@link IllegalStateException}.
     */
    public static ListDocument load(String agent, byte[] bytes) throws ProtocolException {
        ListDocument document = new ListDocument(agent);
        EventFormat.Contents contents = document.store.read(bytes);
        ByteSource state = contents.state();
        if (state == null) {
            document.store.load(contents, document::replay);
        } else {
            ByteSource values = CompressedBlock.readBlock(state);
            document.saved = new SavedSnapshot(values);
            values.requireEnd("the list");
            state.requireEnd("the list");
            document.store.loadLater(contents, document::replay);
        }
        return document;
    }

    private void replay(int[] version, int firstNew) throws ProtocolException {
        apply(version, firstNew);
        elements.settle(null);
        saved = null;
    }

    /** Checks internal consistency. For tests. */
    void check() {
        order.check();
        walker.check();
    }

    /**
     * Returns the operations on the slots as those of a text, in which each slot is the unit with its number. For
     * tests.
     */
    List<TextRun> row() {
        List<TextRun> runs = new ArrayList<>();
        OperationLog log = store.log();
        for (int event = 0; event < store.graph().size(); event++) {
            int run = log.find(event);
            int at = event - log.lv(run);
            int position = log.position(run, at, at + 1);
            TextOperation operation = log.kind(run) == OperationHead.INSERT
                    ? new TextOperation.Insert(position, String.valueOf((char) (log.content(run) + at)))
                    : new TextOperation.Delete(position, 1);
            runs.add(new TextRun(store.graph().id(event), store.parents(event), List.of(operation)));
        }
        return runs;
    }
}
