package dev.thalweg.testkit;

import dev.thalweg.dds.ChannelEvent;
import dev.thalweg.dds.ChannelType;
import dev.thalweg.dds.matrix.MatrixEvent;
import dev.thalweg.dds.matrix.SharedMatrix;
import dev.thalweg.json.JsonArray;
import dev.thalweg.json.JsonBoolean;
import dev.thalweg.json.JsonObject;
import dev.thalweg.json.JsonValue;
import dev.thalweg.json.ProtocolException;
import java.util.ArrayList;
import java.util.List;
import java.util.function.BiFunction;
import org.jspecify.annotations.Nullable;

/**
 * Model of {@link SharedMatrix}. The calls are those of {@link MatrixCalls}. State:
 * {@code {"rows":1,"cols":2,"cells":[[{"$undef":1},7]]}}, and for {@code matrixPolicies} {@code "set":[[0,1,7]]} in
 * place of the cells.
 */
final class MatrixModel implements StructureModel<SharedMatrix> {
    /** The model of the corpus with both policies, undo and large matrices. */
    static final MatrixModel POLICIES = new MatrixModel(true);

    private final boolean sparse;

    MatrixModel() {
        this(false);
    }

    private MatrixModel(boolean sparse) {
        this.sparse = sparse;
    }

    @Override
    public String name() {
        return sparse ? "matrixPolicies" : "matrix";
    }

    @Override
    public ChannelType<SharedMatrix> type() {
        return SharedMatrix.TYPE;
    }

    @Override
    public JsonValue generate(Rng rng, SharedMatrix channel) {
        return MatrixCalls.generate(rng, channel);
    }

    @Override
    public @Nullable JsonValue perform(SharedMatrix channel, JsonValue call) {
        MatrixCalls.perform(channel, call);
        return null;
    }

    @Override
    public JsonValue state(SharedMatrix channel) {
        return state(channel.rowCount(), channel.colCount(), channel::getCell);
    }

    private JsonValue state(int rows, int columns, BiFunction<Integer, Integer, @Nullable JsonValue> cells) {
        List<JsonValue> all = new ArrayList<>();
        for (int row = 0; row < rows; row++) {
            List<JsonValue> values = new ArrayList<>();
            for (int column = 0; column < columns; column++) {
                JsonValue value = cells.apply(row, column);
                if (!sparse) {
                    values.add(orEmpty(value));
                } else if (value != null) {
                    all.add(JsonArray.of(JsonValue.of(row), JsonValue.of(column), value));
                }
            }
            if (!sparse) {
                all.add(new JsonArray(values));
            }
        }
        return JsonObject.builder().put("rows", rows).put("cols", columns)
                .put(sparse ? "set" : "cells", new JsonArray(all)).build();
    }

    private static JsonValue orEmpty(@Nullable JsonValue value) {
        return value == null ? MatrixCalls.EMPTY : value;
    }

    @Override
    public JsonValue event(ChannelEvent event) {
        return switch ((MatrixEvent) event) {
            case MatrixEvent.RowsChanged rows -> event("rowsChanged", rows.start(), rows.removed(), rows.inserted());
            case MatrixEvent.ColsChanged cols -> event("colsChanged", cols.start(), cols.removed(), cols.inserted());
            case MatrixEvent.CellChanged cell -> event("cellsChanged", cell.row(), cell.col(), 1, 1);
            case MatrixEvent.Conflict conflict -> JsonArray.of(JsonValue.of("conflict"), JsonValue.of(conflict.row()),
                    JsonValue.of(conflict.col()), orEmpty(conflict.currentValue()),
                    orEmpty(conflict.conflictingValue()));
        };
    }

    private static JsonValue event(String name, int... numbers) {
        List<JsonValue> event = new ArrayList<>(List.of(JsonValue.of(name)));
        for (int number : numbers) {
            event.add(JsonValue.of(number));
        }
        return new JsonArray(event);
    }

    @Override
    public EventProjection projection(SharedMatrix channel) {
        List<List<@Nullable JsonValue>> copy = new ArrayList<>();
        int[] columns = {channel.colCount()};
        insertRows(copy, 0, channel.rowCount(), columns[0]);
        for (int row = 0; row < copy.size(); row++) {
            for (int column = 0; column < columns[0]; column++) {
                copy.get(row).set(column, channel.getCell(row, column));
            }
        }
        channel.subscribe(event -> {
            switch (event) {
                case MatrixEvent.RowsChanged rows -> {
                    remove(copy, rows.start(), rows.removed());
                    insertRows(copy, rows.start(), rows.inserted(), columns[0]);
                }
                case MatrixEvent.ColsChanged cols -> {
                    columns[0] += cols.inserted() - cols.removed();
                    for (List<@Nullable JsonValue> row : copy) {
                        remove(row, cols.start(), cols.removed());
                        row.addAll(cols.start(), empty(cols.inserted()));
                    }
                }
                case MatrixEvent.CellChanged cell -> copy.get(cell.row()).set(cell.col(), cell.value());
                case MatrixEvent.Conflict conflict -> {}
            }
        });
        return () -> {
            JsonValue projected = state(copy.size(), columns[0], (row, column) -> copy.get(row).get(column));
            if (!projected.equals(state(channel))) {
                throw new IllegalStateException(
                        "the events yield " + projected + ", but the matrix is " + state(channel));
            }
        };
    }

    private static void insertRows(List<List<@Nullable JsonValue>> rows, int start, int count, int columns) {
        for (int i = 0; i < count; i++) {
            rows.add(start, empty(columns));
        }
    }

    private static List<@Nullable JsonValue> empty(int count) {
        List<@Nullable JsonValue> cells = new ArrayList<>();
        for (int i = 0; i < count; i++) {
            cells.add(null);
        }
        return cells;
    }

    private static void remove(List<?> list, int start, int count) {
        for (int i = 0; i < count; i++) {
            list.remove(start);
        }
    }

    @Override
    public JsonValue expected(List<LogOperation> log) {
        MatrixOracle oracle = new MatrixOracle(log);
        return state(oracle.rowCount(), oracle.colCount(), oracle::cell);
    }

    /** {@inheritDoc} An undo or redo is replaced by the operations that Fluid has made of it. */
    @Override
    public JsonObject recorded(JsonObject record) throws ProtocolException {
        List<JsonValue> steps = new ArrayList<>();
        for (JsonValue step : record.array("steps").values()) {
            String verb = Fields.string(Fields.value(step, "op"), "m");
            steps.add(verb.equals("undo") || verb.equals("redo")
                    ? ((JsonObject) step).with("op", JsonObject.of("m", JsonValue.of("ops"), "ops",
                            Fields.array(Fields.value(step, "ret"), "ops")))
                    : step);
        }
        return record.with("steps", new JsonArray(steps));
    }

    /** {@inheritDoc} While the first writer wins, Fluid takes a client's own earlier write for that of another one. */
    @Override
    public boolean droppedByFluid(JsonValue contents, @Nullable JsonValue recorded) {
        return Fields.value(contents, "fwwMode") == JsonBoolean.TRUE && !contents.equals(recorded);
    }

    @Override
    public boolean canonicalSummary() {
        return false;
    }

    @Override
    public boolean canonicalOperations() {
        return false;
    }

    @Override
    public @Nullable JsonValue comparable(JsonObject step, String name, @Nullable JsonValue outcome) {
        if (name.equals("ret") || name.equals("events") && Fields.string(Fields.value(step, "op"), "m").equals("ops")) {
            return null;
        }
        if (!(outcome instanceof JsonArray values)) {
            return outcome;
        }
        List<JsonValue> reduced = new ArrayList<>();
        for (JsonValue value : values.values()) {
            if (name.equals("events")) {
                addSingleLines((JsonArray) value, reduced);
            } else {
                List<JsonValue> contents = new ArrayList<>();
                Fields.array(value, "contents").values().forEach(operation -> contents.add(effect(operation)));
                reduced.add(((JsonObject) value).with("contents", new JsonArray(contents)));
            }
        }
        return new JsonArray(reduced);
    }

    /* Fluid divides events wherever its tree divides the lines, and gives a conflict the positions of the sender. */
    private static void addSingleLines(JsonArray event, List<JsonValue> events) {
        JsonValue name = event.get(0);
        if (name.equals(JsonValue.of("conflict"))) {
            events.add(JsonArray.of(name, event.get(3), event.get(4)));
        } else if (name.equals(JsonValue.of("cellsChanged"))) {
            events.add(event);
        } else {
            for (int i = 0; i < Fields.number(event.get(2)); i++) {
                events.add(JsonArray.of(name, event.get(1), JsonValue.of(-1)));
            }
            for (int i = 0; i < Fields.number(event.get(3)); i++) {
                events.add(JsonArray.of(name, JsonValue.of(Fields.number(event.get(1)) + i), JsonValue.of(1)));
            }
        }
    }

    /* Returns a write as it is. Of other operations, it returns the positions of the lines that come and go. */
    private static JsonValue effect(JsonValue operation) {
        if (Fields.string(operation, "target").isEmpty()) {
            return operation;
        }
        List<Integer> inserted = new ArrayList<>();
        List<Integer> removed = new ArrayList<>();
        boolean group = Fields.number(operation, "type") == 3;
        for (JsonValue edit : group ? Fields.array(operation, "ops").values() : List.of(operation)) {
            int start = (int) Fields.number(edit, "pos1");
            for (int i = start; i < Fields.number(edit, "pos2"); i++) {
                int position = start;
                int index = 0;
                for (; index < removed.size() && removed.get(index) <= position; index++) {
                    position++;
                }
                removed.add(index, position);
            }
            JsonArray segment = Fields.array(edit, "seg");
            for (int i = 0; segment.size() > 0 && i < Fields.number(segment.get(0)); i++) {
                inserted.add(start + i);
            }
        }
        return JsonValue.of(Fields.string(operation, "target") + " +" + inserted + " -" + removed);
    }
}
