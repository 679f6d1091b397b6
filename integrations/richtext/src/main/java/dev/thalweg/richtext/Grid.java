package dev.thalweg.richtext;

import dev.thalweg.richtext.internal.Container;
import dev.thalweg.richtext.internal.InputLimits;
import java.util.HashMap;
import java.util.Map;

/** Finds the columns of the cells of an imported table, whose rows lack the cells that others cover from above. */
final class Grid {
    private final Input input;
    /* For each column, the first row that no cell from above covers. */
    private final Map<Integer, Integer> free = new HashMap<>();
    private int row = -1;
    private int column;

    Grid(Input input) {
        this.input = input;
    }

    void nextRow() {
        row++;
        column = 0;
    }

    void place(Container cell) {
        int first = column;
        while (free.getOrDefault(column, 0) > row) {
            column++;
        }
        cell.column = column;
        for (int end = column + cell.span("colspan"), rows = cell.span("rowspan"); column < end; column++) {
            if (rows > 1) {
                free.put(column, row + rows);
            }
        }
        input.expand((long) InputLimits.ENTRY_LENGTH * (column - first));
    }
}
