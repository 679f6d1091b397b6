package dev.thalweg.eventgraph;

import dev.thalweg.json.JsonObject;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.TreeMap;

/**
 * Undo and redo for tables. After an undo, every row is as if the step had not been made, also when concurrent events
 * of other agents arrive later.
 *
 * <p>Edits of other agents have priority: a cell keeps the value that another agent wrote since, and a row stays as
 * long as it has such a cell. If another agent has inserted a deleted row again, undo does not restore its old cells.
 */
/*
 * All events are retained, so an undo marks events as not counting, and the row is computed from the others with their
 * original timestamps. An undo refers to events of its own author by number, so nobody can undo the edits of another
 * agent. Only undo takes time in proportion to the history of a row.
 */
public final class TableUndoManager extends UndoManager<List<RowChange>> {
    private static final int MAX_GAP = 32;

    private final TableDocument document;
    private final Rows rows;

    /** Creates a manager for edits made from now on. */
    public TableUndoManager(TableDocument document) {
        this(document, DEFAULT_STEPS);
    }

    /**
     * Creates a manager for edits made from now on.
     *
     * @param maxSteps the number of steps that can be undone, at least 1
     */
    public TableUndoManager(TableDocument document, int maxSteps) {
        super(document.store(), maxSteps);
        this.document = document;
        rows = document.rows();
    }

    @Override
    List<RowChange> none() {
        return List.of();
    }

    @Override
    List<RowChange> revert(Step step) {
        /* By table, row and event: whether to undo the event. */
        Map<String, Map<String, NavigableMap<Integer, Boolean>>> wanted = new TreeMap<>();
        for (int number = step.from(); number < step.to(); number++) {
            if (isOffStack(number)) {
                continue;
            }
            RowOperation operation = document.operation(event(number));
            NavigableMap<Integer, Boolean> events = wanted.computeIfAbsent(operation.table(), name -> new TreeMap<>())
                    .computeIfAbsent(operation.row(), name -> new TreeMap<>());
            if (operation instanceof RowOperation.Undo undo) {
                for (int each = undo.from(); each < undo.to(); each++) {
                    if (each >= step.from() && !undo.redo()) {
                        // The step has taken its own edit back, because that has failed.
                        events.remove(event(each));
                    } else if (changesRow(each, undo.table(), undo.row())) {
                        events.put(event(each), undo.redo());
                    }
                }
            } else {
                events.put(event(number), true);
            }
        }
        RowChanges changes = new RowChanges(rows);
        wanted.forEach((table, names) -> names.forEach((row, events) -> {
            changes.recordBefore(table, row);
            excludeRemoteEdits(table, row, events);
            write(table, row, events);
        }));
        return changes.toList();
    }

    /* Whether one of this replica's events changed a row, other than by undo. */
    private boolean changesRow(int number, String table, String row) {
        RowOperation operation = document.operation(event(number));
        return operation.row().equals(row) && operation.table().equals(table)
                && !(operation instanceof RowOperation.Undo);
    }

    /* Removes what would revert an edit of another agent. */
    private void excludeRemoteEdits(String table, String row, NavigableMap<Integer, Boolean> events) {
        int inserted = rows.writer(table, row, null);
        if (inserted >= 0 && !events.containsKey(inserted)) {
            events.entrySet().removeIf(each -> each.getValue()
                    && document.operation(each.getKey()) instanceof RowOperation.Delete);
        }
        JsonObject now = rows.get(table, row);
        if (now == null || rows.get(table, row, events) != null) {
            return;
        }
        for (int i = 0; i < now.size(); i++) {
            int wrote = rows.writer(table, row, now.name(i));
            if (isForeign(document.graph().id(wrote)) && !wasSeen(wrote, events)) {
                events.entrySet().removeIf(each -> deletesRow(each.getKey(), each.getValue()));
                return;
            }
        }
    }

    private boolean deletesRow(int event, boolean undone) {
        return undone ? document.operation(event) instanceof RowOperation.Insert
                : document.operation(event) instanceof RowOperation.Delete;
    }

    /* Whether an event was known to the authors of all the operations that would delete the row. */
    private boolean wasSeen(int event, NavigableMap<Integer, Boolean> events) {
        for (Map.Entry<Integer, Boolean> each : events.entrySet()) {
            if (deletesRow(each.getKey(), each.getValue())
                    && !document.graph().contains(new int[] {each.getKey()}, event)) {
                return false;
            }
        }
        return true;
    }

    private void write(String table, String row, NavigableMap<Integer, Boolean> events) {
        int from = 0;
        int to = 0;
        boolean undone = false;
        for (Map.Entry<Integer, Boolean> each : events.entrySet()) {
            int number = document.graph().id(each.getKey()).sequence();
            if (to > 0 && each.getValue() == undone && canInclude(to, number, table, row)) {
                to = number + 1;
                continue;
            }
            if (to > 0) {
                document.add(new RowOperation.Undo(table, row, from, to, !undone));
            }
            from = number;
            to = number + 1;
            undone = each.getValue();
        }
        if (to > 0) {
            document.add(new RowOperation.Undo(table, row, from, to, !undone));
        }
    }

    /* Whether one undo can include the events in between, because none of them changed the row. */
    private boolean canInclude(int from, int to, String table, String row) {
        boolean free = to - from <= MAX_GAP;
        for (int number = from; free && number < to; number++) {
            free = !changesRow(number, table, row);
        }
        return free;
    }
}
