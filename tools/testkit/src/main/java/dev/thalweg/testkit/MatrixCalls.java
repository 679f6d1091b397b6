package dev.thalweg.testkit;

import dev.thalweg.dds.matrix.MatrixOperation;
import dev.thalweg.dds.matrix.SharedMatrix;
import dev.thalweg.json.JsonArray;
import dev.thalweg.json.JsonObject;
import dev.thalweg.json.JsonValue;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Generates and performs the calls on a matrix: {@code insRows}, {@code rmRows}, {@code insCols} and {@code rmCols} of
 * {@code n} lines at {@code s}; {@code set} and {@code cells} with {@code r}, {@code c}, the width {@code w} and values
 * {@code v}; {@code fww}, which switches the policy; and {@code ops}, which repeats encoded operations.
 */
final class MatrixCalls {
    /** Stands for an empty cell. */
    static final JsonValue EMPTY = JsonObject.of("$undef", JsonValue.of(1));

    private MatrixCalls() {}

    static JsonValue generate(Rng rng, SharedMatrix matrix) {
        int rows = matrix.rowCount();
        int columns = matrix.colCount();
        int kind = rows == 0 ? 0 : columns == 0 ? 1 : rng.weighted(24, 16, 16, 10, 110, 12, 1);
        JsonObject.Builder call = JsonObject.builder().put("m",
                List.of("insRows", "insCols", "rmRows", "rmCols", "set", "cells", "fww").get(kind));
        int length = kind % 2 == 0 ? rows : columns;
        if (kind < 2) {
            return call.put("s", rng.below(length + 1)).put("n", rng.between(1, 3)).build();
        }
        if (kind < 4) {
            int start = rng.below(length);
            return call.put("s", start).put("n", Math.min(length - start, rng.between(1, 3))).build();
        }
        // Mostly in one corner, so that writes conflict.
        call.put("r", rng.below(rng.chance(60) ? Math.min(2, rows) : rows))
                .put("c", rng.below(rng.chance(60) ? Math.min(2, columns) : columns));
        return (kind == 5 ? call.put("w", 2).put("v", JsonArray.of(value(rng), value(rng), value(rng)))
                : call.put("v", value(rng))).build();
    }

    private static JsonValue value(Rng rng) {
        return rng.chance(12) ? EMPTY : rng.chance(50) ? JsonValue.of(rng.below(1000))
                : JsonArray.of(JsonValue.of("é" + rng.below(1000)));
    }

    static void perform(SharedMatrix matrix, JsonValue call) {
        String verb = Calls.verb(call);
        int row = (int) Fields.number(call, "r");
        int column = (int) Fields.number(call, "c");
        switch (verb) {
            case "fww" -> matrix.switchSetCellPolicy();
            case "ops" -> Fields.array(call, "ops").values().forEach(operation -> repeat(matrix, operation));
            case "set" -> {
                if (row < matrix.rowCount() && column < matrix.colCount()) {
                    matrix.setCell(row, column, cell(Fields.value(call, "v")));
                }
            }
            case "cells" -> {
                int width = (int) Fields.number(call, "w");
                List<@Nullable JsonValue> values = new ArrayList<>();
                Fields.array(call, "v").values().forEach(value -> values.add(cell(value)));
                if (row + (values.size() - 1) / width < matrix.rowCount() && column + width <= matrix.colCount()) {
                    matrix.setCells(row, column, width, values);
                }
            }
            case "insRows", "insCols", "rmRows", "rmCols" -> edit(matrix, verb.endsWith("Rows"), verb.startsWith("ins"),
                    (int) Fields.number(call, "s"), (int) Fields.number(call, "n"));
            default -> throw new IllegalArgumentException("a matrix has no call " + verb);
        }
    }

    private static @Nullable JsonValue cell(JsonValue value) {
        return value.equals(EMPTY) ? null : value;
    }

    private static void edit(SharedMatrix matrix, boolean rows, boolean inserts, int start, int count) {
        if (start + (inserts ? 0 : count) > (rows ? matrix.rowCount() : matrix.colCount())) {
            return;
        }
        if (rows && inserts) {
            matrix.insertRows(start, count);
        } else if (rows) {
            matrix.removeRows(start, count);
        } else if (inserts) {
            matrix.insertCols(start, count);
        } else {
            matrix.removeCols(start, count);
        }
    }

    /** Makes the edit of an encoded {@link MatrixOperation} that is not a group. */
    private static void repeat(SharedMatrix matrix, JsonValue operation) {
        String target = Fields.string(operation, "target");
        int start = (int) Fields.number(operation, "pos1");
        if (target.isEmpty()) {
            matrix.setCell((int) Fields.number(operation, "row"), (int) Fields.number(operation, "col"),
                    ((JsonObject) operation).get("value"));
        } else if (Fields.number(operation, "type") == 0) {
            edit(matrix, target.equals("rows"), true, start,
                    (int) Fields.number(Fields.array(operation, "seg").get(0)));
        } else {
            edit(matrix, target.equals("rows"), false, start, (int) Fields.number(operation, "pos2") - start);
        }
    }
}
