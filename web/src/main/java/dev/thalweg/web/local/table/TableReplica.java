package dev.thalweg.web.local.table;

import dev.thalweg.eventgraph.EventId;
import dev.thalweg.eventgraph.RowChange;
import dev.thalweg.eventgraph.TableDocument;
import dev.thalweg.eventgraph.TableRun;
import dev.thalweg.eventgraph.TableUndoManager;
import dev.thalweg.json.JsonObject;
import dev.thalweg.json.JsonValue;
import dev.thalweg.json.ProtocolException;
import dev.thalweg.json.internal.CanonicalJson;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** A replica of the table. It has no clock, DOM or network: the caller delivers its messages. */
final class TableReplica {
    static final String TABLE = "stations";
    /** The columns that are shown even if no row has them. */
    static final List<String> COLUMNS = List.of("keeper", "level", "gate");

    private final TableDocument tables;
    private final TableSync sync;
    private final ConflictReporter reporter;
    private final TableUndoManager undo;

    /**
     * The result of an edit or a message.
     *
     * @param changes the changes to apply to the displayed table
     * @param message the message to broadcast, or null
     */
    record Step(List<RowChange> changes, List<Conflict> conflicts, @Nullable String message) {}

    /**
     * @param tables the stored document
     * @param acknowledged the version vector that other replicas are known to have
     */
    TableReplica(TableDocument tables, Map<String, Integer> acknowledged) {
        this.tables = tables;
        try {
            tables.merge(survey());
        } catch (ProtocolException e) {
            throw new IllegalStateException("the initial rows cannot be merged: " + e.getMessage(), e);
        }
        sync = new TableSync(tables);
        sync.acknowledge(acknowledged);
        sync.acknowledge(Map.of(SURVEY, survey().get(0).operations().size()));
        reporter = new ConflictReporter(tables);
        reporter.report();
        undo = new TableUndoManager(tables);
    }

    private static final String SURVEY = "survey";

    /*
     * The initial rows. All replicas create them as the same events of the same agent, so that they are not local edits
     * and merge without messages.
     */
    private static List<TableRun> survey() {
        TableDocument survey = new TableDocument(SURVEY);
        station(survey, "mill-race", "Ada", "24", "open");
        station(survey, "north-levee", "Bo", "61", "shut");
        station(survey, "spillway", "Cleo", "42", "shut");
        return survey.runs();
    }

    private static void station(TableDocument survey, String row, String keeper, String level, String gate) {
        survey.insert(TABLE, row, JsonObject.builder().put("keeper", keeper).put("level", level).put("gate", gate)
                .build());
    }

    TableDocument tables() {
        return tables;
    }

    /** Returns all rows by name. */
    Map<String, JsonObject> rows() {
        return tables.rows(TABLE);
    }

    /** Inserts a row, or adds columns to an existing one. */
    Step insert(String row, JsonObject values) {
        JsonObject before = tables.row(TABLE, row);
        TableRun run = tables.insert(TABLE, row, values);
        List<RowChange> changes = new ArrayList<>();
        if (before == null) {
            changes.add(new RowChange.InsertRow(TABLE, row, values));
        } else {
            for (int i = 0; i < values.size(); i++) {
                changes.add(new RowChange.SetCell(TABLE, row, values.name(i), values.value(i)));
            }
        }
        return edited(List.of(run), changes);
    }

    /**
     * Writes a cell.
     *
     * @throws IllegalArgumentException if the row does not exist
     */
    Step update(String row, String column, JsonValue value) {
        return edited(List.of(tables.update(TABLE, row, column, value)),
                List.of(new RowChange.SetCell(TABLE, row, column, value)));
    }

    /**
     * Deletes a row.
     *
     * @throws IllegalArgumentException if it does not exist
     */
    Step delete(String row) {
        return edited(List.of(tables.delete(TABLE, row)), List.of(new RowChange.DeleteRow(TABLE, row)));
    }

    private Step edited(List<TableRun> runs, List<RowChange> changes) {
        undo.stopCapturing();
        return new Step(changes, reporter.report(), sync.have(runs));
    }

    /** Undoes or redoes the latest edit since the page was loaded. */
    Step undo(boolean again) {
        Map<String, Integer> before = tables.versionVector();
        List<RowChange> changes = again ? undo.redo() : undo.undo();
        List<TableRun> runs = tables.runsSince(before);
        return runs.isEmpty() ? new Step(changes, List.of(), null) : edited(runs, changes);
    }

    boolean canUndo() {
        return undo.canUndo();
    }

    boolean canRedo() {
        return undo.canRedo();
    }

    /**
     * Processes a message of another replica.
     *
     * @throws ProtocolException if the message cannot be decoded; then nothing has changed
     */
    Step receive(String text) throws ProtocolException {
        TableSync.Received received = sync.receive(text);
        return new Step(received.merged().changes(), reporter.report(), received.response());
    }

    /**
     * Processes events that were merged into the tables in another way.
     *
     * @param changes the resulting changes
     */
    Step merged(List<RowChange> changes) {
        return new Step(List.copyOf(changes), reporter.report(), sync.have(List.of()));
    }

    /** Records that another replica has all events of this one. */
    void shared() {
        sync.acknowledge(tables.versionVector());
    }

    /** Returns the message that starts synchronizing with other replicas. */
    String hello() {
        return sync.hello();
    }

    /** Returns the version vector that other replicas are known to have. */
    Map<String, Integer> acknowledged() {
        return sync.acknowledged();
    }

    /** Returns the number of events that no other replica is known to have. */
    int pending() {
        return sync.countUnacknowledged();
    }

    /**
     * Whether no other replica is known to have the value of a cell.
     *
     * @param column the column, or an empty text for the row itself
     */
    boolean isPending(String row, String column) {
        EventId author = reporter.author(row, column);
        return author != null && !sync.isAcknowledged(author);
    }

    /** Returns a digest that is equal for replicas with equal rows. */
    String digest() {
        return CanonicalJson.digest(JsonObject.of(rows()));
    }
}
