package dev.thalweg.richtext.internal;

import dev.thalweg.json.JsonArray;
import dev.thalweg.json.JsonObject;
import dev.thalweg.json.JsonValue;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** Makes a table rectangular: finds the column of each cell, clips cells that would overlap, and adds empty ones. */
final class Tables {
    /* A few stored cells could otherwise demand the square of their number in empty ones. */
    private static final int MAX_SLOTS = 100_000;

    private static final class Column {
        @Nullable
        String id;
    }

    /* The index of the cells in the paths of the blocks. */
    private final int depth;
    private final List<List<List<Block>>> rows = new ArrayList<>();
    private final List<Column> columns = new ArrayList<>();
    private boolean[][] taken = new boolean[0][];

    private Tables(List<Block> blocks, int depth) {
        this.depth = depth;
        Block.children(blocks, depth - 1).forEach(row -> rows.add(Block.children(row, depth)));
    }

    /** Returns the blocks of a table that is inside {@code depth} containers, with those of the added cells. */
    static List<Block> complete(List<Block> blocks, int depth) {
        Tables table = new Tables(blocks, depth + 2);
        boolean placed = table.cell(blocks).column != Container.NO_COLUMN;
        return (placed ? table.countColumns() : table.mergeColumns()) ? table.fill() : blocks;
    }

    private Container cell(List<Block> content) {
        return content.getFirst().path.get(depth);
    }

    private boolean fits(int width) {
        return (long) width * rows.size() <= MAX_SLOTS;
    }

    /* Imported cells know their columns. */
    private boolean countColumns() {
        int width = rows.stream().flatMap(List::stream).map(this::cell)
                .mapToInt(cell -> cell.column + cell.span("colspan")).max().orElse(0);
        while (fits(width) && columns.size() < width) {
            columns.add(new Column());
        }
        return fits(width);
    }

    private String id(List<List<Block>> row, int index) {
        return Objects.requireNonNullElse(cell(row.get(index)).id(), Integer.toString(index));
    }

    /* Returns the index of each id in the longest row. Concurrent edits can leave rows that have no column in common. */
    private Map<@Nullable String, Integer> ranks() {
        List<List<Block>> longest = rows.stream().reduce(List.of(),
                (most, row) -> row.size() > most.size() ? row : most);
        Map<@Nullable String, Integer> ranks = new HashMap<>();
        for (int i = 0; i < longest.size(); i++) {
            ranks.put(id(longest, i), i);
        }
        return ranks;
    }

    private boolean mergeColumns() {
        Map<@Nullable String, Integer> ranks = ranks();
        Map<Container, Column> found = new HashMap<>();
        Set<String> ids = new HashSet<>();
        for (List<List<Block>> row : rows) {
            int previous = -1;
            int next = 0;
            for (int i = 0; i < row.size(); i++) {
                Container cell = cell(row.get(i));
                // Remains if the table is too large.
                cell.column = i;
                if (!fits(columns.size())) {
                    continue;
                }
                String id = id(row, i);
                int index = ids.add(id) ? columns.size() : previous + 1;
                while (index < columns.size() && !id.equals(columns.get(index).id)) {
                    index++;
                }
                if (index == columns.size()) {
                    index = Math.min(next, columns.size());
                    int rank = ranks.getOrDefault(id, -1);
                    while (index < columns.size() && ranks.getOrDefault(columns.get(index).id, rank) < rank) {
                        index++;
                    }
                    if (index == columns.size() || columns.get(index).id != null) {
                        for (int count = cell.span("colspan"); count > 0; count--) {
                            columns.add(index, new Column());
                        }
                    }
                    columns.get(index).id = id;
                }
                found.put(cell, columns.get(index));
                previous = index;
                next = index + cell.span("colspan");
            }
        }
        if (fits(columns.size())) {
            Map<Column, Integer> indexes = new HashMap<>();
            columns.forEach(column -> indexes.put(column, indexes.size()));
            found.forEach((cell, column) -> cell.column = Objects.requireNonNull(indexes.get(column)));
        }
        return fits(columns.size());
    }

    private List<Block> fill() {
        // If the repairs are stored, each column needs an id of its own.
        Set<String> ids = new HashSet<>();
        for (Column column : columns) {
            column.id = column.id != null && ids.add(column.id) ? column.id : Container.newId();
        }
        taken = new boolean[rows.size()][columns.size()];
        for (int y = 0; y < rows.size(); y++) {
            for (List<Block> content : rows.get(y)) {
                taken[y][cell(content).column] = true;
            }
        }
        List<Block> blocks = new ArrayList<>();
        for (int y = 0; y < rows.size(); y++) {
            List<List<Block>> row = rows.get(y);
            Block sample = row.getFirst().getFirst();
            boolean header = row.stream().allMatch(content -> cell(content).type().equals("tableHeader"));
            for (int x = 0, next = 0; x < columns.size(); x++) {
                if (next < row.size() && cell(row.get(next)).column == x) {
                    clip(cell(row.get(next)), y);
                    blocks.addAll(row.get(next++));
                } else if (!taken[y][x]) {
                    Container cell = Container.of(sample.schema, Container.Kind.CELL,
                            header ? "tableHeader" : "tableCell", JsonObject.EMPTY);
                    cell.column = x;
                    cell.setId(columns.get(x).id);
                    blocks.add(new Block(sample.schema, Block.PARAGRAPH, sample.path.subList(0, depth)));
                    blocks.getLast().path.add(cell);
                }
            }
        }
        return blocks;
    }

    private void clip(Container cell, int y) {
        int x = cell.column;
        int width = 1;
        while (width < cell.span("colspan") && take(y, x + width, 1)) {
            width++;
        }
        int height = 1;
        while (height < cell.span("rowspan") && take(y + height, x, width)) {
            height++;
        }
        JsonObject stored = cell.entry;
        JsonObject shown = cell.attributes();
        JsonObject clipped = shown.with("colspan", JsonValue.of(width)).with("rowspan", JsonValue.of(height));
        if (shown.get("colwidth") instanceof JsonArray widths && widths.size() != width) {
            clipped = Attributes.without(clipped, "colwidth");
        }
        cell.changeAttributes(shown, cell.schema.attributes(cell.type(), clipped, ""));
        cell.setId(columns.get(x).id);
        cell.unrepaired = cell.entry.equals(stored) ? null : stored;
    }

    /* Takes some slots of a row if they all are free. */
    private boolean take(int y, int x, int width) {
        if (y >= rows.size() || x + width > columns.size()) {
            return false;
        }
        for (int i = x; i < x + width; i++) {
            if (taken[y][i]) {
                return false;
            }
        }
        Arrays.fill(taken[y], x, x + width, true);
        return true;
    }
}
