package dev.thalweg.eventgraph;

import dev.thalweg.eventgraph.internal.ByteSink;
import dev.thalweg.eventgraph.internal.ByteSource;
import dev.thalweg.eventgraph.internal.JsonBytes;
import dev.thalweg.eventgraph.internal.OperationHead;
import dev.thalweg.eventgraph.internal.TableJson;
import dev.thalweg.json.JsonObject;
import dev.thalweg.json.JsonValue;
import dev.thalweg.json.ProtocolException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.IntPredicate;
import org.jspecify.annotations.Nullable;

/**
 * Local-first tables of JSON values: each replica can be edited without a server and exchanges events with the others.
 * Replicas that have received the same events have the same tables, whatever the order in which the events arrived.
 *
 * <p>Conflicts are resolved by the later event: by {@link EventGraph#time}, then by agent and sequence number.
 * <ul>
 * <li>A cell has the latest of its values.
 * <li>Concurrent insertions of a row result in one row with the columns of both.
 * <li>A row exists if its latest insertion is later than its latest deletion. An update does not restore a deleted
 *     row.
 * <li>A row that is inserted again after a deletion has only the columns of the new insertion.
 * <li>Events that their author has undone ({@link TableUndoManager}) do not count.
 * </ul>
 *
 * <p><b>Every replica needs an agent of its own</b>, as described for {@link TextDocument}.
 *
 * <p>Not thread-safe.
 */
public final class TableDocument extends AbstractEventDocument<List<RowChange>> {
    private final Items<RowOperation> operations;
    private final Rows rows;
    /* The saved tables of the file by name, until its events are read. */
    private @Nullable Map<String, SavedSnapshot> saved;

    /**
     * Creates empty tables.
     *
     * @param agent the id of this replica, which no other replica may use
     */
    public TableDocument(String agent) {
        this(agent, TextDocument.DEFAULT_WAITING);
    }

    /**
     * Creates empty tables.
     *
     * @param agent the id of this replica, which no other replica may use
     * @param maxWaiting the limit for events pending because dependencies are missing, in operations, with about one
     *                   for each run
     */
    public TableDocument(String agent, int maxWaiting) {
        this(agent, maxWaiting, new Items<>(RowForm.FORM));
    }

    private TableDocument(String agent, int maxWaiting, Items<RowOperation> operations) {
        super(new EventStore(agent, maxWaiting, operations));
        this.operations = operations;
        rows = new Rows(store.graph(), operations);
    }

    @Override
    public DocumentKind kind() {
        return DocumentKind.TABLES;
    }

    /** Returns the columns of a row, sorted by name, or null if the row does not exist. */
    public @Nullable JsonObject row(String table, String row) {
        if (saved != null) {
            SavedSnapshot found = saved.get(table);
            return found == null ? null : found.row(row);
        }
        return rows.get(table, row);
    }

    /** Returns a copy of the rows of a table, sorted by id. Empty if the table does not exist. */
    public Map<String, JsonObject> rows(String table) {
        if (saved != null) {
            SavedSnapshot found = saved.get(table);
            return found == null ? new TreeMap<>() : found.rows();
        }
        return rows.rows(table);
    }

    /** Returns a copy of the names of all tables that were ever written to, sorted. */
    public List<String> tables() {
        return new ArrayList<>(saved != null ? saved.keySet() : rows.tables());
    }

    /**
     * Returns the values that the {@linkplain #waiting pending} events write, by table, row and column. This is all that
     * can be recovered from them if the events that they depend on are lost.
     */
    public JsonObject waitingCells() {
        Map<String, Map<String, JsonObject>> written = new TreeMap<>();
        for (RowOperation operation : operations.insertedBy(store.waitingRuns())) {
            JsonObject values = operation instanceof RowOperation.Insert insert ? insert.values()
                    : operation instanceof RowOperation.Update update ? JsonObject.of(update.column(), update.value())
                            : JsonObject.EMPTY;
            for (int i = 0; i < values.size(); i++) {
                Map<String, JsonObject> table = written.computeIfAbsent(operation.table(), name -> new TreeMap<>());
                table.put(operation.row(),
                        table.getOrDefault(operation.row(), JsonObject.EMPTY).with(values.name(i), values.value(i)));
            }
        }
        JsonObject.Builder tables = JsonObject.builder();
        written.forEach((name, table) -> tables.put(name, JsonObject.of(table)));
        return tables.build();
    }

    /**
     * Inserts a row, or adds columns to an existing one.
     *
     * @param values the values by column; may be empty
     * @return the new events: the insertion, preceded by a deletion if a deleted row has cells that would reappear
     * @throws IllegalArgumentException if a value is nested too deep
     */
    public TableRun insert(String table, String row, JsonObject values) {
        RowOperation insert = new RowOperation.Insert(table, row, values);
        store.requireRoom(2);
        boolean stale = rows.hasStaleCells(table, row);
        int first = store.graph().size();
        if (stale) {
            add(new RowOperation.Delete(table, row));
        }
        add(insert);
        return run(first, store.graph().size());
    }

    /**
     * Sets a cell.
     *
     * @return the new event
     * @throws IllegalArgumentException if the row does not exist or the value is nested too deep
     */
    public TableRun update(String table, String row, String column, JsonValue value) {
        return edit(new RowOperation.Update(table, row, column, value));
    }

    /**
     * Deletes a row.
     *
     * @return the new event
     * @throws IllegalArgumentException if the row does not exist
     */
    public TableRun delete(String table, String row) {
        return edit(new RowOperation.Delete(table, row));
    }

    private TableRun edit(RowOperation operation) {
        if (row(operation.table(), operation.row()) == null) {
            throw new IllegalArgumentException("table " + operation.table() + " has no row " + operation.row());
        }
        int event = add(operation);
        return run(event, event + 1);
    }

    /**
     * Applies a valid operation.
     *
     * @return the local version of the new event
     */
    int add(RowOperation operation) {
        int event = store.append(1);
        operations.append(operation);
        store.log().insert(event, store.graph().id(event).sequence(), 1);
        rows.apply(event);
        return event;
    }

    /**
     * Merges events of other replicas. Tolerates reordering and duplicates: known events are ignored, and events with
     * missing dependencies stay pending until these arrive.
     *
     * @return how the tables changed
     * @throws ProtocolException if an agent has two histories or too many events would be pending; the document is
     *                           unchanged then
     */
    public TableMergeResult merge(List<TableRun> runs) throws ProtocolException {
        return merge(batch(runs));
    }

    private static Batch batch(List<TableRun> runs) {
        Items<RowOperation> inserted = new Items<>(RowForm.FORM);
        Batch batch = new Batch(inserted);
        Map<String, Integer> numbers = new HashMap<>();
        for (TableRun run : runs) {
            batch.run(run.first(), run.operations().size(), run.parents(), numbers);
            // Rows have no positions. With the sequence number in their place, consecutive runs of one agent are stored
            // as one.
            batch.operation(OperationHead.INSERT, run.first().sequence(), run.operations().size());
            run.operations().forEach(inserted::append);
        }
        return batch;
    }

    @Override
    public Batch read(List<EventRun> runs) throws ProtocolException {
        return batch(TableJson.readRuns(runs));
    }

    /** Merges the result of {@link #encode} or {@link #encodeSince}, like {@link #merge(List)}. */
    public TableMergeResult merge(byte[] bytes) throws ProtocolException {
        return merge(read(bytes));
    }

    @Override
    public TableMergeResult merge(Batch batch) throws ProtocolException {
        RowChanges changes = new RowChanges(rows);
        List<ProtocolException> refused = store.merge(batch, (version, firstNew) -> apply(firstNew, changes));
        return new TableMergeResult(changes.toList(), refused);
    }

    private void apply(int firstNew, RowChanges changes) throws ProtocolException {
        requireRows(firstNew);
        for (int event = firstNew; event < store.graph().size(); event++) {
            RowOperation operation = operations.get(event);
            changes.recordBefore(operation.table(), operation.row());
            rows.apply(event);
        }
    }

    private void requireRows(int firstNew) throws ProtocolException {
        OperationLog log = store.log();
        for (int event = firstNew; event < store.graph().size(); event++) {
            if (log.kind(log.find(event)) != OperationHead.INSERT) {
                throw new ProtocolException("an operation of " + store.graph().id(event).agent()
                        + " deletes by position, in a table");
            }
        }
    }

    /** Returns the operation of an event. */
    RowOperation operation(int event) {
        return operations.get(event);
    }

    Rows rows() {
        store.readEvents();
        return rows;
    }

    private TableRun run(int from, int to) {
        List<RowOperation> done = new ArrayList<>(to - from);
        for (int event = from; event < to; event++) {
            done.add(operation(event));
        }
        return new TableRun(store.graph().id(from), store.parents(from), store.graph().time(from), done);
    }

    /** Returns all events. */
    public List<TableRun> runs() {
        return runsSince(Map.of());
    }

    /** Returns the events that a replica with the given version vector lacks. */
    public List<TableRun> runsSince(Map<String, Integer> vector) {
        return runsSince(vector, Integer.MAX_VALUE);
    }

    /**
     * Returns events that a replica with the given version vector lacks, dependencies first. To get the rest, merge
     * these and call this method again with the new version vector.
     *
     * @param limit the largest number of events, at least 1
     */
    public List<TableRun> runsSince(Map<String, Integer> vector, int limit) {
        List<TableRun> runs = new ArrayList<>();
        store.since(vector, limit, (from, to) -> runs.add(run(from, to)));
        return runs;
    }

    @Override
    public List<EventRun> eventsSince(Map<String, Integer> vector, int limit) {
        return TableJson.events(runsSince(vector, limit));
    }

    @Override
    public List<EventRun> eventsFrom(int localVersion) {
        List<TableRun> runs = new ArrayList<>();
        store.from(localVersion, (from, to) -> runs.add(run(from, to)));
        return TableJson.events(runs);
    }

    /**
     * Encodes all events, including pending ones.
     *
     * @param withRows whether to include the tables, so that {@link #load} need not replay the events
     */
    @Override
    public byte[] encode(boolean withRows) {
        if (!withRows) {
            return store.encode(null);
        }
        ByteSink all = new ByteSink(64);
        for (String table : tables()) {
            JsonBytes.write(table, all);
            SavedSnapshot.write(rows(table), all);
        }
        ByteSink state = new ByteSink(all.size() + 16);
        CompressedBlock.writeBlock(state, all);
        return store.encode(state);
    }

    /**
     * Returns the event that set a cell.
     *
     * @throws IllegalArgumentException if the row or the column does not exist
     */
    public EventId writtenBy(String table, String row, String column) {
        return writer(table, row, column);
    }

    /**
     * Returns the event that inserted a row.
     *
     * @throws IllegalArgumentException if the row does not exist
     */
    public EventId insertedBy(String table, String row) {
        return writer(table, row, null);
    }

    private EventId writer(String table, String row, @Nullable String column) {
        store.readEvents();
        int event = rows.writer(table, row, column);
        if (event < 0) {
            throw new IllegalArgumentException("table " + table + " has no row " + row
                    + (column == null ? "" : " with a column " + column));
        }
        return store.graph().id(event);
    }

    /**
     * Returns the rows of a table at a version, sorted by id.
     *
     * @throws IllegalArgumentException if the version has unknown events
     */
    public Map<String, JsonObject> rowsAt(String table, List<EventId> version) {
        return rowsAt(table, store.graph().versionOf(version));
    }

    Map<String, JsonObject> rowsAt(String table, int[] version) {
        return rows.rows(table, seenBy(version));
    }

    private IntPredicate seenBy(int[] version) {
        EventGraph graph = store.graph();
        return event -> graph.contains(version, event);
    }

    /**
     * Returns the difference between two versions. Takes time in proportion to the events that only one of them has and
     * the histories of the rows that these changed.
     *
     * @return the changes that turn the tables at {@code from} into the tables at {@code to}
     * @throws IllegalArgumentException if a version has unknown events
     */
    public List<RowChange> change(List<EventId> from, List<EventId> to) {
        EventGraph graph = store.graph();
        return change(graph.versionOf(from), graph.versionOf(to));
    }

    List<RowChange> change(int[] before, int[] after) {
        IntList ranges = new IntList();
        IntList more = new IntList();
        store.graph().ancestry().diff(before, after, ranges, more);
        ranges.addAll(more.toArray());
        Map<String, Set<String>> touched = new TreeMap<>();
        for (int i = 0; i < ranges.size(); i += 2) {
            for (int event = ranges.get(i); event < ranges.get(i + 1); event++) {
                RowOperation operation = operations.get(event);
                touched.computeIfAbsent(operation.table(), name -> new TreeSet<>()).add(operation.row());
            }
        }
        List<RowChange> changes = new ArrayList<>();
        touched.forEach((table, names) -> {
            for (String row : names) {
                RowChanges.compare(table, row, rows.get(table, row, seenBy(before)),
                        rows.get(table, row, seenBy(after)), changes);
            }
        });
        return changes;
    }

    /**
     * Creates a branch: an independent document that starts from a version of this one. Merge the edits of either into
     * the other with {@link #merge(TableDocument)}.
     *
     * @param agent the id of the new replica, which no other replica may use
     * @param version the {@link #version()} to start from
     * @throws IllegalArgumentException if the agent is this document's or the version has unknown events
     */
    public TableDocument fork(String agent, List<EventId> version) {
        store.requireOther(agent);
        try {
            return load(agent, store.encodeAt(version));
        } catch (ProtocolException e) {
            throw new IllegalStateException("encoded events cannot be decoded", e);
        }
    }

    /** Merges the events that another document, such as a branch, has and this one lacks. */
    public TableMergeResult merge(TableDocument other) throws ProtocolException {
        return merge(other.encodeSince(versionVector()));
    }

    /**
     * Loads a document from a file of this replica. If the file has the tables, {@code load} trusts them and verifies
     * only the checksums of the events, which are read when they are first needed. Use {@link #merge(byte[])} for files
     * from others.
     *
     * @throws ProtocolException if the file is damaged or lacks dependencies of its events. If only the events behind
     *                           an intact checksum are invalid, the first call that needs them throws an
     *                           {@link IllegalStateException}.
     */
    public static TableDocument load(String agent, byte[] bytes) throws ProtocolException {
        TableDocument document = new TableDocument(agent);
        EventFormat.Contents contents = document.store.read(bytes);
        ByteSource state = contents.state();
        if (state == null) {
            document.store.load(contents, document::replay);
        } else {
            ByteSource all = CompressedBlock.readBlock(state);
            state.requireEnd("the tables");
            Map<String, SavedSnapshot> tables = new LinkedHashMap<>();
            while (all.left() > 0) {
                tables.put(JsonBytes.readText(all), new SavedSnapshot(all));
            }
            document.saved = tables;
            document.store.loadLater(contents, document::replay);
        }
        return document;
    }

    private void replay(int[] version, int firstNew) throws ProtocolException {
        requireRows(firstNew);
        for (int event = firstNew; event < store.graph().size(); event++) {
            rows.apply(event);
        }
        saved = null;
    }
}
