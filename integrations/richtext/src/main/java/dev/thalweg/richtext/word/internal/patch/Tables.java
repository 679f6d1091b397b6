package dev.thalweg.richtext.word.internal.patch;

import dev.thalweg.json.JsonObject;
import dev.thalweg.richtext.internal.Attributes;
import dev.thalweg.richtext.word.internal.patch.Unit.Change;
import dev.thalweg.richtext.word.internal.patch.Unit.Kind;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.List;
import java.util.Objects;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/** Writes new tables, and the differences of others. Rows whose cells have other widths are replaced. */
record Tables(Edits edits) {
    /* The width of a new table, in twentieths of a point. Word stretches it to that of the page. */
    private static final int WIDTH = 9_000;

    /** Gives a table of the base some rows. */
    void rows(Unit table, List<Unit> present) {
        List<Unit> base = table.children();
        List<Node> removed = new ArrayList<>();
        for (int at = 0, presentAt = 0; at < base.size() || presentAt < present.size(); at++, presentAt++) {
            for (; at < base.size() && !Story.isKept(base.get(at)); at++) {
                delete(base.get(at), removed);
            }
            List<Node> added = new ArrayList<>();
            for (; presentAt < present.size() && !Story.isKept(present.get(presentAt).partner); presentAt++) {
                Unit row = present.get(presentAt);
                // The first row is often a heading.
                Unit model = base.get(Math.min(base.size() - 1, at == 1 ? 1 : Math.max(0, at - 1)));
                if (!row.isDeleted()) {
                    added.add(row(row, model, Edits.node(table), null));
                }
            }
            if (!added.isEmpty()) {
                Node neighbour = Edits.node(base.get(Math.min(at, base.size() - 1)));
                added.add(at < base.size() ? added.size() : 0, neighbour);
                neighbour.replaceWith(added);
            }
            if (at < base.size()) {
                keep(base.get(at), present.get(presentAt));
            }
        }
        removed.forEach(row -> row.replaceWith(List.of()));
    }

    private void delete(Unit row, List<Node> removed) {
        if (edits.settlement.removes(row) && !isPendingElsewhere(row)) {
            removed.add(Edits.node(row));
            Unit.visit(row.children(), edits::removeNote);
        } else if (!row.isDeleted()) {
            strike(row, null);
        }
    }

    /* The suggestion for a change without a date has the time of its arrival. */
    private boolean isPendingElsewhere(Unit row) {
        Change own = row.traits.changes().deletion();
        return own != null && edits.pendingInRows.stream()
                .anyMatch(other -> other != null && (own.time() == 0 || own.time() == other.time()));
    }

    private void strike(Unit row, @Nullable Change change) {
        edits.strikeAll(Edits.node(row), change);
        Unit.visit(row.children(), unit -> {
            Node note = unit.is(Kind.OBJECT) ? edits.content.note(unit) : null;
            if (note != null) {
                edits.strikeAll(note, change);
            }
        });
    }

    private void keep(Unit row, Unit partner) {
        if (edits.settlement.accepts(row)) {
            Edits.node(row).child("trPr").without("ins");
        }
        if (partner.isDeleted() && !row.isDeleted()) {
            strike(row, partner.traits.changes().deletion());
            return;
        }
        for (Unit cell : row.children()) {
            Unit wanted = Objects.requireNonNull(cell.partner);
            if (cell.node != null) {
                keep(cell, wanted, cell.node);
            }
        }
    }

    private void keep(Unit cell, Unit wanted, Node element) {
        if (edits.settlement.accepts(cell)) {
            element.child("tcPr").without("cellIns");
        }
        if (span(wanted, "rowspan") > 1 && !element.child("tcPr").has("vMerge")) {
            edits.tracking.change(element, element.child("tcPr").copy().put(Node.of("vMerge", "val", "restart")), null);
        }
        JsonObject changed = Attributes.difference(cell.traits.values(), wanted.traits.values());
        if (changed.size() > 0) {
            edits.content.omit("change", "the layout of a cell: " + String.join(", ", Attributes.names(changed)));
        }
        new Story(edits, cell.children(), wanted.children(), element, element, null).write();
    }

    private static int span(Unit cell, String name) {
        return Attributes.integer(cell.traits.format(), name, 1);
    }

    private static int columns(Unit row) {
        return row.children().stream().mapToInt(cell -> span(cell, "colspan")).sum();
    }

    /** Adds the grid and the rows to a new table. */
    void fill(Node element, Unit table, @Nullable Unit replaced, @Nullable Change inherited) {
        int columns = table.children().stream().filter(row -> !row.isDeleted()).mapToInt(Tables::columns).max()
                .orElse(0);
        int[] widths = widths(columns, table, replaced);
        long sum = IntStream.of(widths).asLongStream().sum();
        Node grid = Node.of("tblGrid");
        IntStream.of(widths).forEach(width -> grid.add(Node.of("gridCol", "w", (long) WIDTH * width / sum)));
        element.add(grid);
        for (int i = 0; i < table.children().size(); i++) {
            Unit model = replaced == null ? null : replaced.children().get(Math.min(i, replaced.children().size() - 1));
            if (!table.children().get(i).isDeleted()) {
                element.add(row(table.children().get(i), model, element, inherited));
            }
        }
    }

    /* A column keeps the width of the replaced one with the same first cell. Others get the average. */
    private static int[] widths(int columns, Unit table, @Nullable Unit replaced) {
        int[] old = replaced == null ? new int[0] : grid(Edits.node(replaced));
        List<String> known = replaced == null ? List.of() : firstCells(replaced);
        List<String> wanted = firstCells(table);
        int average = (int) IntStream.of(old).average().orElse(1);
        return IntStream.range(0, columns).map(column -> {
            String words = column < wanted.size() ? wanted.get(column) : "";
            int index = words.isEmpty() ? -1 : known.indexOf(words);
            return index >= 0 && index < old.length ? old[index] : average;
        }).toArray();
    }

    /* Returns the words of the first row for each column. Those of merged cells are left out. */
    private static List<String> firstCells(Unit table) {
        return table.children().getFirst().children().stream().flatMap(cell -> Collections.nCopies(
                span(cell, "colspan"), span(cell, "colspan") == 1 ? Unit.words(cell.children()) : "").stream())
                .toList();
    }

    private static int[] grid(Node table) {
        return table.child("tblGrid").children().stream().filter(child -> child.is("gridCol"))
                .mapToInt(column -> column.get("w").matches("[1-9]\\d{0,5}") ? Integer.parseInt(column.get("w")) : 1)
                .toArray();
    }

    private Node row(Unit row, @Nullable Unit model, Node table, @Nullable Change inherited) {
        Change change = row.isInserted() ? row.traits.changes().insertion()
                : edits.replacements.getOrDefault(row, inherited);
        Node element = Node.of("tr").placeIn(table);
        Node given = model == null ? element : Edits.node(model);
        Node properties = given.child("trPr").copy().without("del", "trPrChange", "gridBefore", "gridAfter", "wBefore",
                "wAfter", "tblHeader");
        if (row.children().stream().allMatch(cell -> cell.traits.values().has("header"))) {
            properties.put(Node.of("tblHeader"));
        }
        if (given.has("tblPrEx")) {
            element.put(given.child("tblPrEx").copy().without("tblPrExChange"));
        }
        element.put(properties.put(edits.tracking.element("ins", change)));
        int[] widths = grid(table).length == columns(row) ? grid(table)
                : IntStream.range(0, columns(row)).map(column -> 1).toArray();
        for (int i = 0, column = 0; i < row.children().size(); i++) {
            Unit cell = row.children().get(i);
            int width = Arrays.stream(widths, column, column + span(cell, "colspan")).sum();
            column += span(cell, "colspan");
            Node like = model == null ? null : model.children().get(Math.min(i, model.children().size() - 1)).node;
            Node own = like == null ? Node.of("tcPr") : like.child("tcPr").copy()
                    .without("gridSpan", "hMerge", "vMerge", "cellIns", "cellDel", "cellMerge", "tcPrChange");
            if (like == null || model == null || !model.traits.key().equals(row.traits.key())) {
                own.put(Node.of("tcW", "w", 5_000L * width / IntStream.of(widths).sum(), "type", "pct"));
            }
            if (span(cell, "colspan") > 1) {
                own.put(Node.of("gridSpan", "val", span(cell, "colspan")));
            }
            if (span(cell, "rowspan") > 1 || cell.children().isEmpty()) {
                own.put(Node.of("vMerge", "val", cell.children().isEmpty() ? "continue" : "restart"));
            }
            Node added = Node.of("tc").add(own);
            element.add(added);
            // Word refuses a file with a cell that has no paragraph.
            if (cell.children().stream().allMatch(Unit::isDeleted)) {
                added.add(Node.of("p"));
            } else {
                new Story(edits, List.of(), cell.children(), added, like == null ? added : like.child("p"),
                        edits.replacements.getOrDefault(cell, change)).write();
            }
        }
        return element;
    }
}
