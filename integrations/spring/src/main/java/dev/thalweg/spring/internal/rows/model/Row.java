package dev.thalweg.spring.internal.rows.model;

import dev.thalweg.platform.internal.Reason;
import dev.thalweg.spring.internal.rows.Rejected;
import java.math.BigDecimal;
import java.time.OffsetDateTime;
import java.time.ZonedDateTime;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** A row with its children, as a document or the database has it. */
public final class Row {
    public final Table table;
    /** Its identifier in the document; empty for the root. */
    public String id = "";
    /** Its key in the database; null in a document, and until a new row is inserted. */
    public @Nullable String key;
    private @Nullable Row parent;
    private final Map<Table.Column, @Nullable Object> values = new HashMap<>();
    private final Map<Table, List<Row>> lists = new HashMap<>();

    public Row(Table table) {
        this.table = table;
        table.children.forEach(child -> lists.put(child, new ArrayList<>()));
        table.columns.stream().filter(column -> column.isSet).forEach(column -> values.put(column, List.of()));
    }

    /** Compares two values of a column. */
    public static boolean same(@Nullable Object first, @Nullable Object second) {
        return Objects.equals(first, second)
                || (first != null && second != null && comparable(first).equals(comparable(second)));
    }

    /** Removes what databases do not keep: the scale of a decimal, the zone of a time, and the order of a set. */
    public static Object comparable(Object value) {
        return switch (value) {
            case BigDecimal decimal -> decimal.stripTrailingZeros();
            case OffsetDateTime time -> time.toInstant();
            case ZonedDateTime time -> time.toInstant();
            case List<?> elements -> ValueSets.counts(elements);
            default -> value;
        };
    }

    public @Nullable Object get(Table.Column column) {
        return values.get(column);
    }

    public List<?> elements(Table.Column set) {
        return (List<?>) Objects.requireNonNull(get(set));
    }

    /** Returns the value of a text's column, where {@code NULL} is empty. */
    public String text(Table.Text text) {
        return Objects.toString(values.get(table.texts.get(text)), "");
    }

    public void set(Table.Column column, @Nullable Object value) {
        values.put(column, value);
    }

    public String key() {
        return Objects.requireNonNull(key, () -> "the key of a new row of '" + table.path + "' was not reported");
    }

    public boolean isRoot() {
        return table.parent == null;
    }

    public Row parent() {
        return Objects.requireNonNull(parent);
    }

    List<Row> list(Table child) {
        return Objects.requireNonNull(lists.get(child));
    }

    List<Row> siblings() {
        return parent().list(table);
    }

    public void add(Row child) {
        add(list(child.table).size(), child);
    }

    void add(int index, Row child) {
        list(child.table).add(index, child);
        child.parent = this;
    }

    /** Returns this row and all below it, parents first. */
    public Stream<Row> all() {
        return Stream.concat(Stream.of(this),
                table.children.stream().flatMap(child -> list(child).stream()).flatMap(Row::all));
    }

    /** Returns {@link #all} by identifier, or throws {@link Rejected} if two have the same. */
    public Map<String, Row> byId() {
        Map<String, Row> rows = new LinkedHashMap<>();
        all().forEach(row -> {
            if (rows.put(row.id, row) != null) {
                throw new Rejected(row.listField(), Rejected.EXISTS,
                        Reason.of("This row has already been saved", "linkRowExists"));
            }
        });
        return rows;
    }

    /** Returns the name by which a form knows a field of this row, such as {@code pets.0.name}. */
    public String field(String inRow) {
        return isRoot() ? inRow : Table.join(listField() + "." + siblings().indexOf(this), inRow);
    }

    String listField() {
        return parent().field(table.field);
    }

    /**
     * Returns the value that a refresh gives a row of a document. Two users who add the same element of a set leave two
     * copies there, and the history would call it a removal if one of them went.
     */
    public @Nullable Object shownOver(Row shown, Table.Column column) {
        if (same(get(column), shown.get(column))) {
            return shown.get(column);
        }
        return column.isSet ? ValueSets.withCopies(elements(column), shown.elements(column)) : get(column);
    }

    /** Returns whether another row has the same identifier, values and children. Texts are not compared. */
    public boolean matches(Row other) {
        return id.equals(other.id)
                && table.columns.stream()
                        .allMatch(column -> column.text != null || same(get(column), other.shownOver(this, column)))
                && table.children.stream().allMatch(child -> matches(list(child), other.list(child)));
    }

    private static boolean matches(List<Row> first, List<Row> second) {
        return first.size() == second.size()
                && IntStream.range(0, first.size()).allMatch(i -> first.get(i).matches(second.get(i)));
    }
}
