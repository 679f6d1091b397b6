package dev.thalweg.spring.internal.rows.restore;

import dev.thalweg.json.JsonObject;
import dev.thalweg.json.JsonValue;
import dev.thalweg.spring.internal.rows.model.Row;
import dev.thalweg.spring.internal.rows.model.StoredValues;
import dev.thalweg.spring.internal.rows.model.Table;
import dev.thalweg.spring.internal.rows.restore.Omission.Cause;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Predicate;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** The values that one row has after a restore: those of the earlier version, except for what must stay as it is. */
final class RestoredValues {
    final Row row;
    /** The fields that differ from the earlier version. */
    final Map<String, Cause> omitted = new LinkedHashMap<>();
    /** Whether the row stays as a whole. Its values may depend on each other, like an amount and its unit. */
    final boolean stays;
    private final Row today;
    private final VersionRow then;
    private final VersionRow now;

    /**
     * @param now    the row in the present version, or when it was deleted
     * @param today  the same as the record reads it
     * @param covers selects the fields to restore
     */
    RestoredValues(VersionRow then, VersionRow now, Row today, Predicate<String> covers) {
        this.then = then;
        this.now = now;
        this.today = today;
        row = copy(today);
        stays = then.components().anyMatch(column -> column.updatable
                && then.value(column) instanceof VersionRow.OtherType && then.differs(now, column.field));
        then.components().filter(column -> covers.test(column.field)).forEach(this::restore);
        then.undeclared().stream().filter(covers).filter(field -> then.differs(now, field) && !hasNewName(field))
                .forEach(field -> omitted.put(field, Cause.REMOVED));
        keepRequired();
    }

    /** Returns a row with the same identifier and values, and without children. */
    static Row copy(Row original) {
        Row copy = new Row(original.table);
        copy.id = original.id;
        original.table.columns.forEach(column -> copy.set(column, original.get(column)));
        return copy;
    }

    private void restore(Table.Column column) {
        VersionRow.Value value = then.value(column);
        if (value instanceof VersionRow.Decoded(Object old) ? Row.same(old, today.get(column))
                : !then.differs(now, column.field) || hadOtherName(column)) {
            return;
        }
        if (!column.updatable) {
            omitted.put(column.field, Cause.READ_ONLY);
        } else if (!(value instanceof VersionRow.Decoded decoded)) {
            omitted.put(column.field, value instanceof VersionRow.NoField ? Cause.NEW : Cause.OTHER_TYPE);
        } else if (stays) {
            omitted.put(column.field, Cause.WITH_ROW);
        } else {
            row.set(column, decoded.value());
        }
    }

    /* Nothing records that a field was renamed. But if a new field has the value of a removed one, neither is news. */
    private boolean hadOtherName(Table.Column column) {
        return then.value(column) instanceof VersionRow.NoField && then.undeclared().stream().flatMap(this::earlier)
                .anyMatch(value -> StoredValues.same(value, now.json(column.field)));
    }

    private boolean hasNewName(String field) {
        return then.json(field) != null && earlier(field).allMatch(value -> then.components().anyMatch(
                column -> then.value(column) instanceof VersionRow.NoField
                        && StoredValues.same(value, now.json(column.field))));
    }

    /* Returns the value of a field, or those of a nested record. */
    private Stream<JsonValue> earlier(String field) {
        JsonValue value = then.json(field);
        return value instanceof JsonObject group
                ? IntStream.range(0, group.size()).boxed().flatMap(i -> earlier(Table.join(field, group.name(i))))
                : Stream.ofNullable(value);
    }

    /* A required field that is empty today is in a nested record that is empty, which then stays so. */
    private void keepRequired() {
        for (Table.Column lacking = row.table.lacking(row); lacking != null; lacking = row.table.lacking(row)) {
            if (!keepWith(lacking)) {
                return;
            }
        }
    }

    /* Keeps ever more around a required column that is empty. Returns false if even the whole row does not help. */
    private boolean keepWith(Table.Column lacking) {
        for (String group : enclosing(lacking.name)) {
            for (Table.Column column : row.table.columns) {
                boolean isInside = group.isEmpty() || Table.isWithin(column.name, group);
                if (isInside && !Row.same(row.get(column), today.get(column))) {
                    row.set(column, today.get(column));
                    omitted.putIfAbsent(column.field, column == lacking ? Cause.REQUIRED : Cause.WITH_GROUP);
                }
            }
            if (row.table.lacking(row) != lacking) {
                return true;
            }
        }
        return false;
    }

    /* Returns "address.city", "address" and "" for the first. */
    private static List<String> enclosing(String name) {
        return name.isEmpty() ? List.of("") : Stream.concat(Stream.of(name),
                enclosing(name.substring(0, Math.max(0, name.lastIndexOf('.')))).stream()).toList();
    }
}
