package dev.thalweg.richtext.word.internal.read;

import dev.thalweg.json.JsonObject;
import dev.thalweg.json.JsonValue;
import dev.thalweg.richtext.internal.Container;
import dev.thalweg.richtext.internal.InputLimits;
import dev.thalweg.richtext.word.internal.ooxml.Element;
import dev.thalweg.richtext.word.internal.ooxml.StyleSheet;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;

/** Finds the columns and spans of the cells of a table in a file. */
final class TableGrid {
    private static final int MAX_SPAN = 1_000;

    private static final class Cell {
        final JsonObject row;
        final int column;
        final int width;
        final boolean header;
        int height = 1;

        Cell(JsonObject row, int column, int width, boolean header) {
            this.row = row;
            this.column = column;
            this.width = width;
            this.header = header;
        }
    }

    private final JsonObject table = withNewId("table");
    private final Map<Integer, String> columnIds = new HashMap<>();
    private final IdentityHashMap<Element, Cell> cells = new IdentityHashMap<>();

    TableGrid(Element element, StyleSheet styles) {
        Map<Integer, Cell> above = Map.of();
        for (Element row : element.all("tr")) {
            JsonObject entry = withNewId("tableRow");
            Map<Integer, Cell> own = new HashMap<>();
            List<Cell> continued = new ArrayList<>();
            boolean repeated = row.child("trPr").child("tblHeader").isOn();
            int column = Math.clamp(row.child("trPr").value("gridBefore", 0), 0, MAX_SPAN);
            for (Element each : row.all("tc")) {
                Element merge = each.child("tcPr").child("vMerge");
                int width = Math.clamp(each.child("tcPr").value("gridSpan", 1), 1, MAX_SPAN);
                Cell cell = above.get(column);
                if (cell != null && merge.exists() && !merge.get("val").equals("restart") && cell.width == width) {
                    continued.add(cell);
                } else {
                    StyleSheet.Role role = styles.paragraph(each.child("p").child("pPr").value("pStyle")).role();
                    cell = new Cell(entry, column, width, repeated || role == StyleSheet.Role.TABLE_HEADING);
                    cells.put(each, cell);
                    InputLimits.STANDARD.checkBlocks(cells.size());
                }
                own.put(column, cell);
                column += width;
            }
            // A row without a cell of its own cannot be stored.
            if (continued.size() < own.size()) {
                continued.forEach(cell -> cell.height++);
            }
            above = own;
        }
    }

    private static JsonObject withNewId(String type) {
        return Entries.entry(type, JsonObject.EMPTY).with("id", JsonValue.of(Container.newId()));
    }

    /** Returns the entries for the table, the row and a cell, or none if a cell from above covers it. */
    List<JsonObject> entries(Element element) {
        Cell cell = cells.get(element);
        if (cell == null) {
            return List.of();
        }
        JsonObject spans = JsonObject.builder().put("colspan", cell.width).put("rowspan", cell.height).build();
        return List.of(table, cell.row, Entries.entry(cell.header ? "tableHeader" : "tableCell", spans).with("id",
                JsonValue.of(columnIds.computeIfAbsent(cell.column, column -> Container.newId()))));
    }
}
