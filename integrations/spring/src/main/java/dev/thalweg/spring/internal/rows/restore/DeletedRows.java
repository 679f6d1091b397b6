package dev.thalweg.spring.internal.rows.restore;

import dev.thalweg.spring.internal.rows.model.Row;
import dev.thalweg.spring.internal.rows.model.RowKeys;
import dev.thalweg.spring.internal.rows.model.Table;
import java.math.BigDecimal;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.IntFunction;
import org.jspecify.annotations.Nullable;
import org.springframework.util.NumberUtils;

/** The rows that edits have deleted in one document, as the service has stored them. It serves one write or restore. */
public final class DeletedRows {
    private final RowKeys keys;
    private final Map<String, Deletion> deletions;
    private final IntFunction<@Nullable VersionRow> history;
    private final Map<Integer, Map<String, VersionRow>> versions = new HashMap<>();

    /** @param history loads the form at a point, or returns null if that has been deleted */
    public DeletedRows(RowKeys keys, Map<String, Deletion> deletions, IntFunction<@Nullable VersionRow> history) {
        this.keys = keys;
        this.deletions = deletions;
        this.history = history;
    }

    /** Returns false for a row that other code has deleted or moved away. */
    boolean mayReturn(String id) {
        return keys.isFree(id);
    }

    /** See {@link Deletion#type}. It is also null if an earlier release has deleted the row. */
    public @Nullable String type(String id) {
        Deletion deletion = deletions.get(id);
        return deletion == null ? null : deletion.type();
    }

    /** Returns a row as it was when it was deleted, or null if that is unknown. Blocks. */
    @Nullable
    VersionRow lastState(String id) {
        Deletion deletion = deletions.get(id);
        return deletion == null ? null : versions.computeIfAbsent(deletion.point(), point -> {
            VersionRow form = history.apply(point);
            return form == null ? Map.of() : form.byId();
        }).get(id);
    }

    /**
     * Returns the read-only values with which a row returns, or null if they are unknown. Blocks.
     *
     * @param restores whether the service has made the edit. The values in that of a page count for nothing
     */
    public @Nullable Map<Table.Column, Object> readOnlyValues(Row returning, boolean restores) {
        List<Table.Column> columns = returning.table.columns.stream().filter(column -> !column.insertable).toList();
        VersionRow last = columns.isEmpty() ? null : lastState(returning.id);
        if (last == null && !restores) {
            return null;
        }
        Deletion deletion = deletions.get(returning.id);
        boolean exact = last != null && deletion != null && deletion.exact();
        Map<Table.Column, Object> values = new HashMap<>();
        for (Table.Column column : columns) {
            Object value = returning.get(column);
            if (last != null) {
                value = last.value(column) instanceof VersionRow.Decoded decoded ? decoded.value() : null;
            }
            // The author of a new row may have chosen a blank value, which the table has never had.
            if (value != null && (exact || !isBlank(value))) {
                values.put(column, value);
            }
        }
        return values;
    }

    /** Returns whether a value is one that a required read-only component of a new row may have. */
    public static boolean isBlank(@Nullable Object value) {
        return value == null || value.equals("") || value.equals(false) || value.equals(List.of())
                || (value instanceof Number number && number.doubleValue() == 0);
    }

    /** Gives such a value to the required read-only components of a row that have none, as far as their types have one. */
    public static void fillReadOnly(Row row) {
        for (Table.Column column : row.table.columns) {
            boolean isRequired = column.name.contains(".") ? row.table.lacking(row) == column
                    : column.component != null && !column.component.optional();
            if (isRequired && !column.insertable && row.get(column) == null) {
                row.set(column, blank(column.type));
            }
        }
    }

    private static @Nullable Object blank(Class<?> type) {
        if (Number.class.isAssignableFrom(type)) {
            return NumberUtils.convertNumberToTargetClass(BigDecimal.ZERO, type.asSubclass(Number.class));
        }
        return Map.of(String.class, "", Boolean.class, false).get(type);
    }
}
