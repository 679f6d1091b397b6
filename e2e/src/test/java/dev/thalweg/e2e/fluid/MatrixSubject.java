package dev.thalweg.e2e.fluid;

import dev.thalweg.container.Container;
import dev.thalweg.dds.ChannelType;
import dev.thalweg.dds.matrix.SharedMatrix;
import dev.thalweg.json.JsonArray;
import dev.thalweg.json.JsonObject;
import dev.thalweg.json.JsonValue;
import dev.thalweg.undo.UndoRedoStackManager;
import java.util.Collections;
import java.util.List;
import java.util.function.Consumer;
import java.util.random.RandomGenerator;
import java.util.stream.Stream;

/**
 * A SharedMatrix in a {@link MixedRun}. {@code e2e/stock/matrices.mjs} has the same edits.
 *
 * @param seed with an even one, the clients switch to the policy that the first writer wins
 */
record MatrixSubject(int seed, RandomGenerator random) implements RunSubject<RandomEdit> {
    private static final List<String> KINDS = List.of("insertRows", "insertRows", "insertCols", "removeRows",
            "removeCols", "insertCols", "set", "set", "set", "set", "set", "set", "clear", "block", "undo", "undo",
            "redo");

    @Override
    public ChannelType<?> type() {
        return SharedMatrix.TYPE;
    }

    @Override
    public JsonObject settings() {
        return JsonObject.builder().put("subject", "matrix").put("firstWriterWins", seed % 2 == 0).build();
    }

    @Override
    public List<RandomEdit> next(JsonValue state) {
        return RandomEdit.turn(random,
                seed % 2 == 0 ? Stream.concat(KINDS.stream(), Stream.of("switch")).toList() : KINDS, List.of());
    }

    @Override
    public JsonArray toJson(List<RandomEdit> turn) {
        return RandomEdit.toJson(turn);
    }

    @Override
    public boolean repeatable() {
        return true;
    }

    @Override
    public void initialize(Container container) {
        SharedMatrix matrix = container.object(KEY, SharedMatrix.TYPE);
        matrix.insertRows(0, 3);
        matrix.insertCols(0, 2);
        matrix.setCell(1, 1, JsonValue.of("a"));
    }

    @Override
    public Consumer<RandomEdit> editor(Container container) {
        SharedMatrix matrix = container.object(KEY, SharedMatrix.TYPE);
        UndoRedoStackManager undo = new UndoRedoStackManager(container);
        undo.track(matrix);
        return edit -> {
            switch (edit.kind()) {
                case "undo" -> undo.undoOperation();
                case "redo" -> undo.redoOperation();
                default -> container.runTransaction(() -> apply(matrix, edit));
            }
        };
    }

    private static void apply(SharedMatrix matrix, RandomEdit edit) {
        int rows = matrix.rowCount();
        int cols = matrix.colCount();
        int count = 1 + edit.pick(2, 2);
        if (edit.kind().equals("insertRows")) {
            matrix.insertRows(edit.pick(0, rows + 1), count);
        } else if (edit.kind().equals("insertCols")) {
            matrix.insertCols(edit.pick(1, cols + 1), count);
        } else if (rows > 0 && cols > 0) {
            int row = edit.pick(0, rows);
            int col = edit.pick(1, cols);
            int height = Math.min(count, rows - row);
            int width = Math.min(count, cols - col);
            switch (edit.kind()) {
                case "removeRows" -> matrix.removeRows(row, height);
                case "removeCols" -> matrix.removeCols(col, width);
                case "set" -> matrix.setCell(row, col, JsonValue.of(edit.text()));
                case "clear" -> matrix.setCell(row, col, null);
                case "block" -> matrix.setCells(row, col, width,
                        Collections.nCopies(width * height, JsonObject.of("n", JsonValue.of(edit.pick(4, 840)))));
                case "switch" -> matrix.switchSetCellPolicy();
                default -> throw new IllegalArgumentException("unknown edit " + edit.kind());
            }
        }
    }
}
