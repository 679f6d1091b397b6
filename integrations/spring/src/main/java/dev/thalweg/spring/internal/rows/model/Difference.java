package dev.thalweg.spring.internal.rows.model;

import dev.thalweg.container.internal.format.RestoreClient;
import dev.thalweg.platform.internal.Reason;
import dev.thalweg.protocol.Client;
import dev.thalweg.spring.internal.rows.Rejected;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** What an edit has changed in the rows of a document. Rows are listed parents first. */
public final class Difference {
    /** One value of a row. */
    public record Cell(Row row, Table.Column column) {
        public @Nullable Object value() {
            return row.get(column);
        }

        public String field() {
            return row.field(column.field);
        }
    }

    /** One list of a row. */
    public record RowList(Row owner, Table table) {
        public List<Row> rows() {
            return owner.list(table);
        }

        List<String> ids() {
            return rows().stream().map(row -> row.id).toList();
        }

        /** Returns whether the rows that are in both lists have the same order. */
        boolean agreesWith(Row otherOwner) {
            List<String> other = new RowList(otherOwner, table).ids();
            return ids().stream().filter(Set.copyOf(other)::contains).toList()
                    .equals(other.stream().filter(Set.copyOf(ids())::contains).toList());
        }
    }

    final List<Cell> changed = new ArrayList<>();
    public final List<Row> added = new ArrayList<>();
    /** The rows that have another parent. */
    final List<Row> moved = new ArrayList<>();
    final List<RowList> reordered = new ArrayList<>();
    /** Unlike the others, these are from the state before the edit. */
    final List<Row> removed = new ArrayList<>();
    /** All rows of the document after the edit, by identifier. */
    public final Map<String, Row> after;
    /** Whether the edit restores an earlier version. */
    final boolean restores;
    private final Map<String, Row> before;

    /** @throws Rejected if the options of the link do not permit the edit */
    public Difference(Row oldRoot, Row newRoot, Client author) {
        restores = RestoreClient.is(author);
        before = oldRoot.byId();
        after = newRoot.byId();
        for (Row row : after.values()) {
            Row old = before.get(row.id);
            if (old == null) {
                permit(!row.table.readOnly, row::listField, "Rows cannot be added here", "linkNoAdding");
                added.add(row);
            } else {
                compare(old, row);
            }
        }
        for (Row row : before.values()) {
            if (!after.containsKey(row.id)) {
                permit(row.table.deletable && !row.table.readOnly, row::listField,
                        "Rows of " + row.table.path + " cannot be deleted here", "linkNoDeleting");
                removed.add(row);
            }
        }
    }

    private Difference(Difference whole) {
        restores = whole.restores;
        before = whole.before;
        after = whole.after;
        whole.changed.stream().filter(cell -> cell.column.text == null).forEach(changed::add);
        added.addAll(whole.added);
        moved.addAll(whole.moved);
        reordered.addAll(whole.reordered);
        removed.addAll(whole.removed);
    }

    public Difference withoutTexts() {
        return new Difference(this);
    }

    public boolean changesTexts() {
        return changed.stream().anyMatch(cell -> cell.column.text != null);
    }

    private void compare(Row old, Row row) {
        if (!row.isRoot() && (old.table != row.table || !old.parent().id.equals(row.parent().id))) {
            permit(old.table == row.table && !row.table.readOnly, row::listField, "This row cannot be moved there",
                    "linkNoMoving");
            moved.add(row);
        }
        for (Table.Column column : row.table.columns) {
            if (!Row.same(old.get(column), row.get(column))) {
                Cell cell = new Cell(row, column);
                permit(column.updatable, cell::field, row.table.pathOf(column) + " cannot be changed here",
                        "linkReadOnly");
                changed.add(cell);
            }
        }
        for (Table child : row.table.children) {
            RowList list = new RowList(row, child);
            // A list that is sorted by a column gets its earlier order with the earlier values.
            if ((child.ordered || !restores) && !list.agreesWith(old)) {
                permit(child.ordered && !child.readOnly, () -> row.field(child.field),
                        "The order of these rows cannot be changed", "linkNoMoving");
                reordered.add(list);
            }
        }
    }

    private static void permit(boolean permitted, Supplier<String> field, String sentence, String key) {
        if (!permitted) {
            throw new Rejected(field.get(), Rejected.READ_ONLY, Reason.of(sentence, key));
        }
    }

    /** Returns the earlier state of a row that is not new. */
    Row before(Row row) {
        return Objects.requireNonNull(before.get(row.id));
    }

    public boolean changesLists() {
        return !(added.isEmpty() && moved.isEmpty() && reordered.isEmpty() && removed.isEmpty());
    }

    public boolean isEmpty() {
        return changed.isEmpty() && !changesLists();
    }

    /** Returns the values that the author has entered, including those of new rows. */
    public List<Cell> entered() {
        return Stream.concat(changed.stream(), added.stream().flatMap(row -> row.table.columns.stream()
                .filter(column -> column.insertable).map(column -> new Cell(row, column)))).toList();
    }

    /** Returns the field or row at which a failure of the whole edit is shown; empty for the form. */
    public String field() {
        if (!changesLists()) {
            return changed.size() == 1 ? changed.getFirst().field() : "";
        }
        // The author of a restore has not chosen a row.
        return restores ? "" : Stream.of(added, moved, removed).flatMap(List::stream).findFirst()
                .map(row -> row.field("")).orElse("");
    }
}
