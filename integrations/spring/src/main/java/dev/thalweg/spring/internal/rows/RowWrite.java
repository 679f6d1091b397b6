package dev.thalweg.spring.internal.rows;

import dev.thalweg.spring.Rows;
import dev.thalweg.spring.internal.rows.model.Row;
import java.util.Locale;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * What the application's code learns about an edit.
 *
 * @param pageLocale that of the author's page, if it has named one
 * @param added      the new rows, by the identifiers that the application sees
 */
public record RowWrite<K>(String tenantId, K key, @Nullable Locale pageLocale,
        Map<String, Row> added) implements Rows.Write<K> {
    @Override
    public Locale locale() {
        return pageLocale == null ? Rows.Write.super.locale() : pageLocale;
    }

    @Override
    public void inserted(String identifier, Object rowKey) {
        Row row = added.get(identifier);
        if (row == null) {
            throw new IllegalArgumentException("'" + identifier + "' is none of the new rows " + added.keySet());
        }
        row.key = rowKey.toString();
    }

    @Override
    public RuntimeException rejection(@Nullable String field, String reason) {
        return new Rejected(field, Rejected.INVALID, reason);
    }
}
