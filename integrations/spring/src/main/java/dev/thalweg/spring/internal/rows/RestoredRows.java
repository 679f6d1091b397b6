package dev.thalweg.spring.internal.rows;

import dev.thalweg.restore.internal.LinkedParts;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The rows that a form has after a restore: those of the earlier version, except for what must stay as it is.
 * {@link Difference} and {@link Merge} check the result like any other edit, so they reject it if it lacks a row.
 */
final class RestoredRows {
    static final String READ_ONLY = "no user can change";
    static final String NEW = "the form did not have then";
    static final String OTHER_TYPE = "had a value of another type";
    private static final String REMOVED = "the record no longer has";
    private static final String REQUIRED = "was empty then and is required now";
    private static final String WITH_ROW = "stays with a value of another type in its row";
    private static final String WITH_GROUP = "cannot have its earlier value without a field that is required now";

    /* A field of a row, or with an empty name its place. */
    private record Place(Row row, String field) {}

    final Row root;
    private final Map<String, VersionRow> earlier;
    private final Map<String, VersionRow> present;
    private final Map<String, Row> shown;
    /* The rows that stay as a whole. Their values may depend on each other, like an amount and its unit. */
    private final Set<String> staying;
    private final Map<Place, String> reasons = new LinkedHashMap<>();

    /**
     * @param shownRoot the present rows as the record reads them
     * @throws LinkedParts.Refused if a deleted row cannot return with all its values
     */
    RestoredRows(VersionRow earlierRoot, VersionRow presentRoot, Row shownRoot) {
        earlier = byId(earlierRoot);
        present = byId(presentRoot);
        shown = shownRoot.byId();
        staying = earlier.values().stream().filter(this::hasOtherType).map(row -> row.id).collect(Collectors.toSet());
        root = row(shownRoot.table, "");
    }

    private static Map<String, VersionRow> byId(VersionRow root) {
        Map<String, VersionRow> rows = new HashMap<>();
        root.all().forEach(row -> rows.putIfAbsent(row.id, row));
        return rows;
    }

    /** Describes each field that differs from the earlier version, by its path after the restore. */
    List<String> omitted() {
        return reasons.entrySet().stream().map(each -> "the field " + each.getKey().row.field(each.getKey().field)
                + ", which " + each.getValue()).toList();
    }

    private boolean hasOtherType(VersionRow then) {
        VersionRow now = present.get(then.id);
        return now != null && then.components().anyMatch(column -> column.updatable
                && then.value(column) instanceof VersionRow.OtherType && differs(then, now, column.field));
    }

    private static boolean differs(VersionRow then, @Nullable VersionRow now, String field) {
        return !StoredValues.same(then.json(field), now == null ? null : now.json(field));
    }

    private boolean differs(VersionRow then, VersionRow now, Table list) {
        if (!then.hasList(list)) {
            return differs(then, now, list.field);
        }
        List<String> ids = then.ids(list);
        return (list.ordered ? !ids.equals(now.ids(list)) : !Set.copyOf(ids).equals(Set.copyOf(now.ids(list))))
                || ids.stream().anyMatch(id -> differs(Objects.requireNonNull(earlier.get(id)),
                        Objects.requireNonNull(present.get(id))));
    }

    private boolean differs(VersionRow then, VersionRow now) {
        return Stream.concat(then.components().map(column -> column.field), then.undeclared().stream())
                .anyMatch(field -> differs(then, now, field))
                || then.table.children.stream().anyMatch(list -> differs(then, now, list));
    }

    private Row row(Table table, String id) {
        Row row = new Row(table);
        row.id = id;
        VersionRow then = table.readOnly ? null : earlier.get(id);
        VersionRow now = present.get(id);
        Row today = shown.get(id);
        if (today == null) {
            bringBack(row, Objects.requireNonNull(then));
        } else {
            table.columns.forEach(column -> row.set(column, today.get(column)));
            if (then != null && now != null) {
                restoreValues(row, today, then, now);
            }
        }
        if (then != null) {
            then.undeclared().stream().filter(field -> differs(then, now, field))
                    .forEach(field -> omit(row, field, REMOVED));
        }
        for (Table child : table.children) {
            ids(child, id).forEach(each -> row.add(row(child, each)));
            if (then != null && !isRestored(child, id) && now != null && differs(then, now, child)) {
                omit(row, child.field, child.readOnly ? READ_ONLY : NEW);
            }
        }
        return row;
    }

    private void restoreValues(Row row, Row today, VersionRow then, VersionRow now) {
        boolean stays = staying.contains(row.id);
        for (Table.Column column : then.components().toList()) {
            VersionRow.Value value = then.value(column);
            if (!(value instanceof VersionRow.Decoded(Object old))) {
                if (differs(then, now, column.field)) {
                    omit(row, column.field, !column.updatable ? READ_ONLY
                            : value instanceof VersionRow.NoField ? NEW : OTHER_TYPE);
                }
            } else if (!Row.same(old, today.get(column))) {
                if (!column.updatable || stays) {
                    omit(row, column.field, column.updatable ? WITH_ROW : READ_ONLY);
                } else {
                    row.set(column, old);
                }
            }
        }
        if (stays && !parentOf(then).equals(parentOf(now))) {
            omit(row, "", WITH_ROW);
        }
        keepRequired(row, today);
    }

    /* A required field that is empty today is in a nested record that is empty, which then stays so. */
    private void keepRequired(Row row, Row today) {
        for (Table.Column lacking = row.table.lacking(row); lacking != null; lacking = row.table.lacking(row)) {
            for (String scope = lacking.name; row.table.lacking(row) == lacking; scope = scope.substring(0,
                    Math.max(0, scope.lastIndexOf('.')))) {
                for (Table.Column column : row.table.columns) {
                    if ((scope.isEmpty() || Table.isWithin(column.name, scope))
                            && !Row.same(row.get(column), today.get(column))) {
                        row.set(column, today.get(column));
                        omit(row, column.field, column == lacking ? REQUIRED : WITH_GROUP);
                    }
                }
                if (scope.isEmpty()) {
                    return;
                }
            }
        }
    }

    /* No present value can stand in for one that the version lacks. */
    private void bringBack(Row row, VersionRow then) {
        for (Table.Column column : row.table.columns) {
            if (!(then.value(column) instanceof VersionRow.Decoded(Object old))) {
                throw incomplete(row);
            }
            row.set(column, old);
        }
        if (row.table.lacking(row) != null || row.table.children.stream()
                .anyMatch(child -> !then.hasList(child) || (child.readOnly && !then.ids(child).isEmpty()))) {
            throw incomplete(row);
        }
    }

    private static LinkedParts.Refused incomplete(Row row) {
        return new LinkedParts.Refused("This version cannot be restored, because a deleted row of " + row.table.path
                + " would lack some of its values");
    }

    private boolean isRestored(Table list, String owner) {
        VersionRow then = earlier.get(owner);
        return !list.readOnly && then != null && then.hasList(list);
    }

    /* Only a stored order is restored. The database sorts any other list, and an undo could not reorder it. */
    private List<String> ids(Table list, String owner) {
        List<String> then = idsIn(earlier, list, owner);
        List<String> now = idsIn(present, list, owner);
        boolean takesOrder = list.ordered && !list.readOnly;
        List<String> ids = new ArrayList<>(takesOrder ? then : now);
        List<String> others = takesOrder ? now : then;
        Set<String> placed = Set.copyOf(ids);
        for (int i = 0; i < others.size(); i++) {
            if (!placed.contains(others.get(i))) {
                ids.add(Math.min(i, ids.size()), others.get(i));
            }
        }
        return ids;
    }

    private List<String> idsIn(Map<String, VersionRow> version, Table list, String owner) {
        VersionRow row = version.get(owner);
        return row == null ? List.of()
                : row.ids(list).stream().filter(id -> owner.equals(ownerOf(list, id))).toList();
    }

    /* Returns the parent that a row has after the restore, or null if the restore leaves it out. */
    private @Nullable String ownerOf(Table list, String id) {
        VersionRow then = list.readOnly ? null : earlier.get(id);
        VersionRow now = present.get(id);
        if (then != null && !staying.contains(id)) {
            return parentOf(then);
        }
        return now != null && (then != null || !isRestored(list, parentOf(now))) ? parentOf(now) : null;
    }

    private static String parentOf(VersionRow row) {
        return row.parent == null ? "" : row.parent.id;
    }

    private void omit(Row row, String field, String reason) {
        reasons.putIfAbsent(new Place(row, field), reason);
    }
}
