package dev.thalweg.spring.internal.rows.restore;

import dev.thalweg.restore.internal.RestoreRefused;
import dev.thalweg.restore.internal.Selection;
import dev.thalweg.spring.internal.rows.model.Table;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * What a restore covers in a form: a row with all below it, or one of its fields, nested records or lists.
 *
 * @param rowId empty for the root
 * @param field the stored keys in that row; empty for all of it
 */
record RestoreScope(String rowId, String field) {
    static final RestoreScope FORM = new RestoreScope("", "");

    /** @throws RestoreRefused if a selection names a row by an index that the earlier version lacks */
    static RestoreScope of(@Nullable Selection only, VersionRow earlier) {
        if (only == null) {
            return FORM;
        }
        Table table = earlier.table;
        VersionRow row = earlier;
        List<String> rest = only.path();
        for (Table list = listAt(table, rest); list != null; list = listAt(table, rest)) {
            row = row == null ? null : row.rowAt(list, rest.get(1));
            table = list;
            rest = rest.subList(2, rest.size());
        }
        String field = String.join(".", rest);
        if (table.parent == null) {
            return new RestoreScope("", field);
        } else if (!only.identifiers().isEmpty()) {
            return new RestoreScope(VersionRow.idIn(table, only.identifiers().getLast()), field);
        } else if (row == null) {
            throw new RestoreRefused(400, "This version has no row at " + only.path());
        }
        return new RestoreScope(row.id, field);
    }

    /* Returns the list into one of whose rows a path leads. */
    private static @Nullable Table listAt(Table table, List<String> path) {
        return table.children.stream().filter(list -> path.size() > 1 && list.field.equals(path.getFirst()))
                .findFirst().orElse(null);
    }

    /** Returns whether it covers the place of a row, and all that is in it. */
    boolean covers(@Nullable VersionRow row) {
        if (row == null) {
            return false;
        }
        return (row.id.equals(rowId) && field.isEmpty()) || (row.parent != null && covers(row.parent, row.table.field));
    }

    /** Returns whether it covers a field or a list of a row. The path of a set's element stands for that set. */
    boolean covers(VersionRow row, String path) {
        return covers(row) || (row.id.equals(rowId) && (Table.isWithin(path, field) || Table.isWithin(field, path)));
    }
}
