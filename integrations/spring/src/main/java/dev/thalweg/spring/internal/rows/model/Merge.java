package dev.thalweg.spring.internal.rows.model;

import dev.thalweg.platform.internal.Reason;
import dev.thalweg.spring.internal.rows.Author;
import dev.thalweg.spring.internal.rows.Rejected;
import dev.thalweg.spring.internal.rows.restore.DeletedRows;
import dev.thalweg.spring.internal.rows.restore.Deletion;
import dev.thalweg.spring.internal.rows.text.TextColumns;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Applies an edit to the rows that the database has now, and lists what must be written for that. */
/*
 * This is a three-way merge of the document before the edit, the document after it, and the stored rows. Other code can
 * have changed the rows since the document got them. What the rows already have is skipped, because a client repeats an
 * edit that was written but not stored in the document. The steps of a write are in
 * docs/specifications/linked-documents.md.
 *
 * The invariant is that an edit overwrites or deletes only what the document had before it. Otherwise the constructor
 * rejects the whole edit, of which nothing has been written by then. Sets are merged by their elements instead, and
 * TextColumns decides on texts.
 *
 * The document has the city "Oldtown", and Ada changes it to "Newtown". The result depends on the column:
 *
 *     "Oldtown"  the cell is added to `updates`
 *     "Newtown"  nothing is written, and the edit is accepted
 *     "Jobtown"  a job has changed it, so the edit is rejected with the code row-changed
 */
public final class Merge {
    /** A row with the parent that it has left. */
    public record Move(Row row, Row from) {}

    /**
     * A row that is inserted with the identifier of one that an edit has deleted, as by an undo.
     *
     * @param type     see {@link Deletion#type}
     * @param readOnly the read-only columns that have the values which the service has stored; null if these are unknown
     */
    public record Return(@Nullable String type, @Nullable Set<Table.Column> readOnly) {}

    /** The stored rows with the edit. All lists refer to these. */
    public final Row root;
    /** The record of the stored rows without the edit, with keys as identifiers. */
    public final Object original;
    public final List<Difference.Cell> updates = new ArrayList<>();
    /** The changed sets of existing rows, which are not among the updates. */
    public final Map<Difference.Cell, ValueSets.Change> sets = new LinkedHashMap<>();
    public final List<Row> inserts = new ArrayList<>();
    /** The inserted rows that have been deleted before. */
    public final Map<Row, Return> returning = new HashMap<>();
    public final List<Move> moves = new ArrayList<>();
    public final List<Row> deletes = new ArrayList<>();
    /** The {@link Deletion#type} of the deleted rows that have one. The store adds them in the write. */
    public final Map<Row, String> deletedTypes = new HashMap<>();
    /** The lists with a stored order in which rows have other positions. */
    public final Set<Difference.RowList> orders = new LinkedHashSet<>();
    /** The values that the store has written for other code than the edit, such as a hook. It adds them in the write. */
    public final Set<Difference.Cell> sideEffects = new HashSet<>();
    final Author author;
    private final Difference edit;
    private final RowKeys keys;
    private final DeletedRows deleted;
    private final NormalizedValues normalized;
    private final TextColumns texts;
    private final Map<String, Row> stored;

    /**
     * @param root the stored rows, which are changed
     * @throws Rejected if other code has changed what the edit changes
     */
    public Merge(Difference edit, Author author, Row root, RowKeys keys, DeletedRows deleted,
            NormalizedValues normalized,
            TextColumns texts) {
        this.edit = edit;
        this.author = author;
        this.root = root;
        this.keys = keys;
        this.deleted = deleted;
        this.normalized = normalized;
        this.texts = texts;
        original = root.table.record(root, Row::key);
        stored = root.byId();
        edit.changed.forEach(this::update);
        edit.reordered.forEach(this::reorder);
        edit.added.forEach(this::insert);
        edit.moved.forEach(this::move);
        edit.removed.reversed().forEach(this::delete);
    }

    public boolean isEmpty() {
        return updates.isEmpty() && sets.isEmpty() && inserts.isEmpty() && moves.isEmpty() && deletes.isEmpty()
                && orders.isEmpty();
    }

    public boolean changesOnlyTexts() {
        return sets.isEmpty() && !edit.changesLists() && updates.stream().allMatch(cell -> cell.column().text != null);
    }

    /** Returns the existing rows that a write may change. */
    public Set<Row> touched() {
        Set<Row> rows = new HashSet<>(deletes);
        Stream.concat(updates.stream(), sets.keySet().stream()).forEach(cell -> rows.add(cell.row()));
        Stream.concat(inserts.stream(), deletes.stream()).forEach(row -> rows.add(row.parent()));
        moves.forEach(move -> rows.addAll(List.of(move.row, move.from, move.row.parent())));
        for (Difference.RowList list : orders) {
            rows.add(list.owner());
            rows.addAll(list.rows());
        }
        rows.removeIf(row -> row.key == null);
        return rows;
    }

    /** Returns the lists of existing rows that gain or lose a row. */
    public Set<Difference.RowList> resized() {
        return Stream.concat(
                Stream.of(inserts.stream(), deletes.stream(), moves.stream().map(Move::row)).flatMap(rows -> rows)
                        .map(row -> new Difference.RowList(row.parent(), row.table)),
                moves.stream().map(move -> new Difference.RowList(move.from, move.row.table)))
                .filter(list -> list.owner().key != null).collect(Collectors.toSet());
    }

    /** Returns the rows that no other transaction can change until the write is committed. */
    public Set<Row> locked() {
        Set<Row> rows = touched();
        rows.add(root);
        rows.addAll(inserts);
        return rows;
    }

    private void update(Difference.Cell cell) {
        Row row = existing(cell.row());
        Row before = edit.before(cell.row());
        Table.Column column = cell.column();
        if (column.isSet) {
            ValueSets.Change change = ValueSets.change(before.elements(column), cell.row().elements(column),
                    row.elements(column));
            if (!change.isEmpty()) {
                row.set(column, change.applyTo(row.elements(column)));
                sets.put(new Difference.Cell(row, column), change);
            }
        } else if (column.text != null) {
            Table.Text text = column.text;
            String value = texts.edited(text, before.text(text), cell.row().text(text), row.text(text),
                    author.id(), edit.restores);
            if (value != null) {
                row.set(column, value);
                updates.add(new Difference.Cell(row, column));
            }
        } else if (!Row.same(row.get(column), cell.value())) {
            if (!normalized.agree(before, row, column)) {
                throw new Rejected(cell.field(), Rejected.CONFLICT,
                        Reason.of("This value has just been changed elsewhere", "linkChanged"));
            }
            row.set(column, cell.value());
            updates.add(new Difference.Cell(row, column));
        }
    }

    private void reorder(Difference.RowList wanted) {
        Difference.RowList list = new Difference.RowList(existing(wanted.owner()), wanted.table());
        if (list.agreesWith(wanted.owner())) {
            return;
        }
        if (!list.agreesWith(edit.before(wanted.owner()))) {
            throw new Rejected(wanted.owner().field(wanted.table().field), Rejected.CONFLICT,
                    Reason.of("These rows have just been reordered elsewhere", "linkChanged"));
        }
        Set<String> known = Set.copyOf(wanted.ids());
        Set<String> present = Set.copyOf(list.ids());
        Iterator<Row> next = wanted.rows().stream().filter(row -> present.contains(row.id)).map(this::existing)
                .iterator();
        list.rows().replaceAll(row -> known.contains(row.id) ? next.next() : row);
        orders.add(list);
    }

    private void insert(Row added) {
        if (!keys.isFree(added.id)) {
            // Unless the insertion is repeated, it would bring back a row that other code has deleted or moved away.
            if (!existing(added).parent().id.equals(added.parent().id)) {
                throw conflict(added);
            }
            return;
        }
        Row row = new Row(added.table);
        row.id = added.id;
        added.table.columns.forEach(column -> row.set(column,
                column.isSet ? added.elements(column).stream().distinct().toList() : added.get(column)));
        if (keys.isDeleted(row.id)) {
            bringBack(row);
        }
        stored.put(row.id, row);
        place(row, added);
        inserts.add(row);
    }

    private void bringBack(Row row) {
        Map<Table.Column, Object> readOnly = deleted.readOnlyValues(row, edit.restores);
        returning.put(row, new Return(deleted.type(row.id), readOnly == null ? null : readOnly.keySet()));
        if (readOnly != null) {
            row.table.columns.stream().filter(column -> !column.insertable)
                    .forEach(column -> row.set(column, readOnly.getOrDefault(column, column.isSet ? List.of() : null)));
            DeletedRows.fillReadOnly(row);
        }
    }

    /** Returns the read-only columns of an inserted row that have the values from before its deletion, or null. */
    public @Nullable Set<Table.Column> returningValues(Row inserted) {
        Return found = returning.get(inserted);
        return found == null ? null : found.readOnly;
    }

    /** Returns what lets one of the deleted rows return. */
    Deletion deletion(Row row) {
        Row shown = edit.before(row);
        return new Deletion(author.point(), row.table.columns.stream()
                .allMatch(column -> column.insertable || Row.same(shown.get(column), row.get(column))),
                deletedTypes.get(row));
    }

    private void move(Row moved) {
        Row row = existing(moved);
        if (!row.parent().id.equals(moved.parent().id)) {
            if (!row.parent().id.equals(edit.before(moved).parent().id)) {
                throw conflict(moved);
            }
            moves.add(new Move(row, row.parent()));
            detach(row);
            place(row, moved);
        }
    }

    /* Children are deleted first, so any that is left is unknown to the author. */
    private void delete(Row removed) {
        if (keys.isDeleted(removed.id)) {
            return;
        }
        Row row = existing(removed);
        if (row.all().count() > 1 || !row.parent().id.equals(removed.parent().id)
                || !row.table.columns.stream().allMatch(column -> normalized.agree(removed, row, column))) {
            throw conflict(removed);
        }
        detach(row);
        orders.removeIf(list -> list.owner() == row);
        deletes.add(row);
    }

    private void detach(Row row) {
        row.siblings().remove(row);
        if (row.table.ordered) {
            orders.add(new Difference.RowList(row.parent(), row.table));
        }
    }

    private void place(Row row, Row shown) {
        Difference.RowList list = new Difference.RowList(existing(shown.parent()), row.table);
        int index = list.rows().size();
        if (row.table.ordered) {
            orders.add(list);
            index = 0;
            for (int i = shown.siblings().indexOf(shown) - 1; i >= 0 && index == 0; i--) {
                index = list.rows().indexOf(stored.get(shown.siblings().get(i).id)) + 1;
            }
        }
        list.owner().add(index, row);
    }

    private Row existing(Row shown) {
        Row row = stored.get(shown.id);
        if (row == null || row.table != shown.table) {
            throw new Rejected(null, Rejected.MISSING,
                    Reason.of("This row has been deleted or moved elsewhere", "linkRowMissing"));
        }
        return row;
    }

    private static Rejected conflict(Row shown) {
        return new Rejected(shown.field(""), Rejected.CONFLICT,
                Reason.of("This row has just been changed elsewhere", "linkChanged"));
    }

    /**
     * Checks the rows after the write. A mapping can ignore a write, or delete a moved row as an orphan.
     *
     * @throws Rejected unless each new, moved or deleted row is where the edit has put it
     */
    public void verify(Row written) {
        Map<String, Row> rows = written.byId();
        boolean placed = Stream.concat(inserts.stream(), moves.stream().map(Move::row)).allMatch(
                row -> rows.containsKey(row.id) && rows.get(row.id).parent().id.equals(row.parent().id));
        boolean ordered = orders.stream()
                .allMatch(list -> rows.containsKey(list.owner().id) && list.agreesWith(rows.get(list.owner().id)));
        // A new row may have received the key of a deleted one.
        Set<String> gone = deletes.stream().map(RowKeys::address).collect(Collectors.toCollection(HashSet::new));
        inserts.forEach(row -> gone.remove(RowKeys.address(row)));
        if (!placed || !ordered || written.all().map(RowKeys::address).anyMatch(gone::contains)) {
            throw new IllegalStateException("the rows differ from the edit after it was written");
        }
        for (Row row : inserts.stream().filter(each -> returningValues(each) == null).toList()) {
            Row found = Objects.requireNonNull(rows.get(row.id));
            for (Table.Column column : row.table.columns) {
                if (!column.insertable && !DeletedRows.isBlank(row.get(column))
                        && !Row.same(row.get(column), found.get(column))) {
                    throw cannotSet(new Difference.Cell(row, column));
                }
            }
        }
        Object _ = written.table.record(written, Row::key);
    }

    public static Rejected cannotSet(Difference.Cell cell) {
        return new Rejected(cell.field(), Rejected.READ_ONLY,
                Reason.of(cell.row().table.pathOf(cell.column()) + " cannot be set here", "linkReadOnly"));
    }
}
