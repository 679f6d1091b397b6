package dev.thalweg.web.sheet;

import dev.thalweg.dds.ChannelType;
import dev.thalweg.dds.matrix.SharedMatrix;
import dev.thalweg.json.JsonObject;
import dev.thalweg.json.JsonValue;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * SharedMatrix: a row for each ferry, with its name and its passengers. In a race, one client inserts or removes a row
 * above the one that the other writes to.
 */
final class MatrixPanel implements Panel<SharedMatrix> {
    private static final List<String> FERRIES = List.of("tern", "heron", "otter", "grebe");
    /** The passengers of the ferries that the table has at first. */
    private static final int[] PASSENGERS = {12, 30, 7};
    private static final int MAX_DRAWN = 5;

    @Override
    public String id() {
        return "matrix";
    }

    @Override
    public String title() {
        return "Ferry table";
    }

    @Override
    public String structure() {
        return "SharedMatrix";
    }

    @Override
    public String rule() {
        return "The last write to a cell wins, and stays with its row; a removal that has missed it goes back to its author.";
    }

    @Override
    public ChannelType<SharedMatrix> type() {
        return SharedMatrix.TYPE;
    }

    @Override
    public void seed(SharedMatrix matrix) {
        reset(matrix, "");
    }

    /** Returns the first row of a ferry, or -1. Two clients can insert one concurrently. */
    private static int row(SharedMatrix matrix, String ferry) {
        for (int row = 0; matrix.colCount() >= 2 && row < matrix.rowCount(); row++) {
            if (JsonValue.of(ferry).equals(matrix.getCell(row, 0))) {
                return row;
            }
        }
        return -1;
    }

    private static void insert(SharedMatrix matrix, String ferry, int passengers) {
        matrix.insertCols(matrix.colCount(), Math.max(0, 2 - matrix.colCount()));
        matrix.insertRows(0, 1);
        matrix.setCells(0, 0, 2, List.of(JsonValue.of(ferry), JsonValue.of(passengers)));
    }

    private static void add(SharedMatrix matrix, String ferry, int amount) {
        int row = row(matrix, ferry);
        // The row may have been removed since the button was shown.
        if (row >= 0) {
            matrix.setCell(row, 1, JsonValue.of(Math.max(0, Texts.integer(matrix.getCell(row, 1)) + amount)));
        }
    }

    private static void remove(SharedMatrix matrix, String ferry) {
        int row = row(matrix, ferry);
        if (row >= 0) {
            matrix.removeRows(row, 1);
        }
    }

    @Override
    public List<Row> rows(SharedMatrix matrix, Participants participants) {
        List<Row> rows = new ArrayList<>();
        for (String ferry : FERRIES) {
            int row = row(matrix, ferry);
            boolean pending = participants.edited(ferry);
            if (row < 0) {
                rows.add(new Row(ferry, "no row", "", pending, Row.Look.GONE, "",
                        List.of(new RowButton(Action.ADD, "insert", "Insert a first row for " + ferry, true))));
            } else {
                int value = Texts.integer(matrix.getCell(row, 1));
                rows.add(new Row(ferry, Integer.toString(value), "", pending, Row.Look.NUMBER, "row " + row,
                        List.of(new RowButton(Action.DECREMENT, "\u2212", "One passenger fewer on " + ferry, value > 0),
                                new RowButton(Action.INCREMENT, "+", "One passenger more on " + ferry, true),
                                new RowButton(Action.REMOVE, "remove", "Remove the row of " + ferry, true))));
            }
        }
        return rows;
    }

    @Override
    public void act(SharedMatrix matrix, String key, Action action, String self) {
        switch (action) {
            case INCREMENT -> add(matrix, key, 1);
            case DECREMENT -> add(matrix, key, -1);
            case ADD -> insert(matrix, key, 0);
            case REMOVE -> remove(matrix, key);
            default -> throw Texts.unsupported(this, action);
        }
    }

    @Override
    public String raceLabel() {
        return "Race: shift and write";
    }

    /* The write goes to the last row. */
    @Override
    public @Nullable Race plan(SharedMatrix matrix, double chance) {
        String last = FERRIES.get(0);
        for (String ferry : FERRIES) {
            last = row(matrix, ferry) > row(matrix, last) ? ferry : last;
        }
        return row(matrix, last) < 0 ? null : new Race(last, 5);
    }

    @Override
    public void race(SharedMatrix matrix, Race race, Side side, String self) {
        if (side == Side.SECOND) {
            add(matrix, race.key(), race.base());
            return;
        }
        for (String ferry : FERRIES) {
            if (row(matrix, ferry) < 0) {
                insert(matrix, ferry, 0);
                return;
            }
        }
        matrix.removeRows(0, 1);
    }

    @Override
    public void reset(SharedMatrix matrix, String self) {
        matrix.removeRows(0, matrix.rowCount());
        for (int i = PASSENGERS.length - 1; i >= 0; i--) {
            insert(matrix, FERRIES.get(i), PASSENGERS[i]);
        }
    }

    @Override
    public String overruled(Row own, Row now) {
        return Texts.overwrittenOrRemoved(own, now);
    }

    @Override
    public String describe(JsonObject operation) {
        if (!operation.has("target")) {
            return "set row " + Texts.integer(operation, "row") + ", column " + Texts.integer(operation, "col") + " = "
                    + Texts.format(operation.get("value"));
        }
        String line = Texts.word(operation, "target").equals("rows") ? "row" : "column";
        return !operation.has("pos1") ? "insert or remove " + line + "s"
                : (operation.has("seg") ? "insert at " : "remove from ") + line + " "
                        + Texts.integer(operation, "pos1");
    }

    @Override
    public List<SvgShape> drawing(SharedMatrix matrix, Participants participants) {
        List<SvgShape> shapes = new ArrayList<>();
        for (int row = 0; matrix.colCount() >= 2 && row < Math.min(MAX_DRAWN, matrix.rowCount()); row++) {
            boolean pending = participants.edited(Texts.format(matrix.getCell(row, 0)));
            int top = 5 + 17 * row;
            shapes.add(SvgShape.text("", 14, top + 12, "row " + row));
            for (int column = 0; column < 2; column++) {
                shapes.add(SvgShape.rect(pending ? "draft" : "paper", 56 + 120 * column, top, 120, 17));
                shapes.add(SvgShape.text(pending ? "draft-text" : "", 62 + 120 * column, top + 12,
                        Texts.format(matrix.getCell(row, column))));
            }
        }
        return shapes;
    }
}
