package dev.thalweg.spring.internal.rows.restore;

import dev.thalweg.spring.internal.rows.RowStore;
import dev.thalweg.spring.internal.rows.model.Difference;
import dev.thalweg.spring.internal.rows.model.Merge;
import dev.thalweg.spring.internal.rows.model.Row;
import dev.thalweg.spring.internal.rows.model.Table;
import dev.thalweg.spring.internal.rows.restore.Omission.Cause;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The rows that a form has after a restore: those of the earlier version, except for what must stay as it is. No obstacle
 * stops the rest. {@link Difference} and {@link Merge} check the result like any other edit.
 */
/*
 * The earlier version cannot simply be written back. The record may have had other fields then, a column may be
 * read-only, and a row may be one that must not be deleted or inserted again. One such value would get the whole edit
 * rejected. So the constructor first decides on the values of each earlier row, and on whether a deleted one returns.
 * It then builds the result from the root downwards. What stays for which reason is in
 * docs/reference/linked-restores.md.
 *
 * The invariant is that what is selected but cannot be restored keeps its present state, and is listed in `omitted`.
 * Only `ownerOf` decides on the parent of a row, so a row that has moved since is in exactly one list.
 *
 * In the earlier version, a product has the name "Pump" and no note. A later release requires the note, and a migration
 * has set it to "none". Bob renames the product to "Slip", and Ada restores the version. `root` has the name "Pump" and
 * the note "none". `omitted` has the field note, which was empty then and is required now.
 */
final class RestoredRows {
    final Row root;
    final List<Omission> omitted = new ArrayList<>();
    private final Map<String, VersionRow> earlier;
    private final Map<String, VersionRow> present;
    private final Map<String, Row> shown;
    private final RestoreScope scope;
    private final RowStore store;
    private final DeletedRows deleted;
    /* For the rows that both versions have, and for the deleted ones that return. */
    private final Map<String, RestoredValues> values = new HashMap<>();
    /* Why the other deleted rows do not return. */
    private final Map<String, Cause> obstacles = new HashMap<>();

    /** @param shownRoot the present rows as the record reads them */
    RestoredRows(VersionRow earlierRoot, VersionRow presentRoot, Row shownRoot, RestoreScope scope, RowStore store,
            DeletedRows deleted) {
        this.scope = scope;
        this.store = store;
        this.deleted = deleted;
        earlier = earlierRoot.byId();
        present = presentRoot.byId();
        shown = shownRoot.byId();
        earlier.values().stream().filter(then -> then.parent == null || !then.table.readOnly).forEach(this::restore);
        root = row(shownRoot.table, "");
    }

    /* Parents come first. */
    private void restore(VersionRow then) {
        VersionRow now = present.get(then.id);
        if (now != null) {
            values.put(then.id, new RestoredValues(then, now, Objects.requireNonNull(shown.get(then.id)),
                    field -> scope.covers(then, field) || scope.covers(now, field)));
        } else if (!scope.covers(then) || !exists(parentOf(then))) {
            obstacles.put(then.id, Cause.NOT_SELECTED);
        } else if (!deleted.mayReturn(then.id)) {
            obstacles.put(then.id, Cause.DELETED);
        } else {
            bringBack(then);
        }
    }

    /* The values that it had when it was deleted take the place of the present ones. */
    private void bringBack(VersionRow then) {
        VersionRow last = lastState(then);
        Row today = new Row(then.table);
        today.id = then.id;
        then.components().forEach(column -> {
            if (last.value(column) instanceof VersionRow.Decoded(Object value)) {
                today.set(column, value);
            }
        });
        DeletedRows.fillReadOnly(today);
        RestoredValues returning = new RestoredValues(then, last, today, field -> true);
        if (then.table.lacking(returning.row) != null || !store.canInsert(returning.row, deleted.type(then.id))) {
            obstacles.put(then.id, Cause.INCOMPLETE);
            return;
        }
        then.components()
                .filter(column -> last.value(column) instanceof VersionRow.OtherType
                        && Row.same(returning.row.get(column), today.get(column)))
                .forEach(column -> returning.omitted.put(column.field, Cause.LOST));
        store.unlinkedData(then.table).forEach(name -> returning.omitted.put(name, Cause.LOST));
        values.put(then.id, returning);
    }

    /* It takes a load of the document, which is needless if the version decides on all that the row has. */
    private VersionRow lastState(VersionRow then) {
        boolean isDecided = then.undeclared().isEmpty()
                && then.table.children.stream().allMatch(list -> isRestored(list, then.id))
                && then.components().allMatch(column -> column.updatable
                        && then.value(column) instanceof VersionRow.Decoded(Object value)
                        && (value != null || (column.component != null && column.component.optional())));
        return isDecided ? then : Objects.requireNonNullElse(deleted.lastState(then.id), then);
    }

    private boolean exists(String id) {
        return present.containsKey(id) || values.containsKey(id);
    }

    private Row row(Table table, String id) {
        RestoredValues restored = values.get(id);
        Row row = restored != null ? restored.row : RestoredValues.copy(Objects.requireNonNull(shown.get(id)));
        VersionRow then = earlier.get(id);
        VersionRow now = present.get(id);
        if (restored != null && then != null) {
            restored.omitted.forEach(
                    (field, cause) -> omitted.add(new Omission(row, field, cause, cause == Cause.LOST ? then : null)));
            if (now != null && isSelected(id) && !parentOf(then).equals(ownerOf(id))) {
                omitted.add(new Omission(row, "", restored.stays ? Cause.WITH_ROW : Cause.WITH_PARENT));
            }
        } else if (then == null && now != null && (isToBeRemoved(now) || id.equals(scope.rowId()))) {
            omitted.add(whyAddedRowStays(row, now));
        }
        for (Table list : table.children) {
            ids(list, id).forEach(each -> row.add(row(list, each)));
            if (restored != null && then != null) {
                omitFrom(list, row, then, now);
            }
        }
        return row;
    }

    private Omission whyAddedRowStays(Row row, VersionRow now) {
        if (!isToBeRemoved(now)) {
            return new Omission(row, scope.field(), Cause.NEW);
        }
        return new Omission(row, "", store.isIrreversible(row.table) ? Cause.IRREVERSIBLE : Cause.UNDELETABLE, now);
    }

    private void omitFrom(Table list, Row row, VersionRow then, @Nullable VersionRow now) {
        if (isRestored(list, then.id)) {
            for (VersionRow child : then.rows(list)) {
                Cause cause = obstacles.get(child.id);
                if (cause != null && (cause != Cause.NOT_SELECTED || isNeededBySelection(child))) {
                    omitted.add(new Omission(row, list.field, cause, child));
                }
            }
        } else if (now == null) {
            if (!lastState(then).rows(list).isEmpty()) {
                omitted.add(new Omission(row, list.field, Cause.LOST, then));
            }
        } else if ((scope.covers(then, list.field) || hasSelection(then.rows(list)) || hasSelection(now.rows(list)))
                && differs(then, now, list)) {
            omitted.add(new Omission(row, list.field, list.readOnly ? Cause.READ_ONLY : Cause.NEW));
        }
    }

    private boolean isNeededBySelection(VersionRow deletedRow) {
        return !present.containsKey(scope.rowId()) && hasSelection(List.of(deletedRow));
    }

    private boolean hasSelection(List<VersionRow> rows) {
        return rows.stream().flatMap(VersionRow::all).anyMatch(row -> row.id.equals(scope.rowId()));
    }

    private boolean differs(VersionRow then, VersionRow now, Table list) {
        if (!then.hasList(list)) {
            return then.differs(now, list.field);
        }
        List<String> ids = then.ids(list);
        return (list.ordered ? !ids.equals(now.ids(list)) : !Set.copyOf(ids).equals(Set.copyOf(now.ids(list))))
                || then.rows(list).stream().anyMatch(row -> differs(row, Objects.requireNonNull(present.get(row.id))));
    }

    private boolean differs(VersionRow then, VersionRow now) {
        return Stream.concat(then.components().map(column -> column.field), then.undeclared().stream())
                .anyMatch(field -> then.differs(now, field))
                || then.table.children.stream().anyMatch(list -> differs(then, now, list));
    }

    private boolean isRestored(Table list, String owner) {
        VersionRow then = earlier.get(owner);
        return !list.readOnly && then != null && then.hasList(list);
    }

    private boolean isSelected(String id) {
        return scope.covers(earlier.get(id)) || scope.covers(present.get(id));
    }

    /* Only a stored order is restored. The database sorts any other list, and an undo could not reorder it. */
    private List<String> ids(Table list, String owner) {
        List<String> then = idsIn(earlier, list, owner);
        List<String> now = idsIn(present, list, owner);
        VersionRow earlierOwner = earlier.get(owner);
        boolean isOrdered = list.ordered && !list.readOnly;
        if (isOrdered && earlierOwner != null && scope.covers(earlierOwner, list.field)) {
            return merge(then, now);
        }
        boolean movesOne = isOrdered && scope.field().isEmpty() && then.contains(scope.rowId());
        return merge(movesOne ? now.stream().filter(id -> !id.equals(scope.rowId())).toList() : now, then);
    }

    /* Inserts each row that only the second list has after its predecessor there. */
    private static List<String> merge(List<String> order, List<String> others) {
        Set<String> placed = Set.copyOf(order);
        Map<@Nullable String, List<String>> followers = new HashMap<>();
        String predecessor = null;
        for (String id : others) {
            if (placed.contains(id)) {
                predecessor = id;
            } else {
                followers.computeIfAbsent(predecessor, first -> new ArrayList<>()).add(id);
            }
        }
        List<String> ids = new ArrayList<>(followers.getOrDefault(null, List.of()));
        for (String id : order) {
            ids.add(id);
            ids.addAll(followers.getOrDefault(id, List.of()));
        }
        return ids;
    }

    private List<String> idsIn(Map<String, VersionRow> version, Table list, String owner) {
        VersionRow row = version.get(owner);
        return row == null ? List.of() : row.ids(list).stream().filter(id -> owner.equals(ownerOf(id))).toList();
    }

    /* Returns the parent that a row has after the restore, or null if the restore leaves it out. */
    private @Nullable String ownerOf(String id) {
        VersionRow then = earlier.get(id);
        VersionRow now = present.get(id);
        RestoredValues restored = values.get(id);
        if (then != null && restored != null
                && (now == null || (isSelected(id) && !restored.stays && exists(parentOf(then))))) {
            return parentOf(then);
        }
        return now == null || (then == null && isToBeRemoved(now) && canBeRemoved(now)) ? null : parentOf(now);
    }

    /* A row below an added one is removed only together with that, or if it is selected itself. */
    private boolean isToBeRemoved(VersionRow added) {
        return scope.covers(added) && !added.table.readOnly && (isRestored(added.table, parentOf(added))
                || (added.id.equals(scope.rowId()) && !earlier.containsKey(parentOf(added))));
    }

    /* Another restore must be able to take this one back. */
    private boolean canBeRemoved(VersionRow added) {
        Table table = added.table;
        return table.deletable && !table.readOnly && !store.isIrreversible(table)
                && table.children.stream().flatMap(list -> added.rows(list).stream())
                        .allMatch(child -> earlier.containsKey(child.id) ? !added.id.equals(ownerOf(child.id))
                                : canBeRemoved(child));
    }

    private static String parentOf(VersionRow row) {
        return row.parent == null ? "" : row.parent.id;
    }
}
