package dev.thalweg.richtext.word.internal.patch;

import dev.thalweg.richtext.word.internal.patch.Unit.Change;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * What tells the author of the replacement of a table. A file tracks only rows, so a new or deleted column replaces all.
 *
 * @param suggestion a pending insertion or deletion of a column
 * @param cells      those that remain if all pending changes are declined
 */
public record Columns(@Nullable Change suggestion, List<Cell> cells) {
    /**
     * @param unit  null in a struck column
     * @param words without the pending insertions
     */
    public record Cell(@Nullable Unit unit, String words) {}

    /** Gives the replacement of a table to the author of its suggested column, except for cells that we have edited. */
    static void attribute(Unit old, Unit table, Edits edits) {
        Columns before = ((Unit.Parent) old).columns;
        Columns after = ((Unit.Parent) table).columns;
        if (before == null || after == null || after.suggestion == null || before.cells.size() != after.cells.size()) {
            return;
        }
        edits.replacements.put(table, after.suggestion);
        table.children().forEach(row -> edits.replacements.put(row, after.suggestion));
        old.children().forEach(row -> replace(row, after.suggestion, edits));
        for (int i = 0; i < after.cells.size(); i++) {
            Cell was = before.cells.get(i);
            Cell is = after.cells.get(i);
            if (was.unit != null && !was.words.equals(is.words)) {
                replace(was.unit, null, edits);
                edits.replacements.put(is.unit, null);
            }
        }
    }

    private static void replace(Unit old, @Nullable Change change, Edits edits) {
        edits.replacedElements.put(old.node, change);
        Unit.visit(old.children(), unit -> {
            if (unit.is(Unit.Kind.OBJECT)) {
                edits.replacedElements.put(edits.content.note(unit), change);
            }
        });
    }
}
