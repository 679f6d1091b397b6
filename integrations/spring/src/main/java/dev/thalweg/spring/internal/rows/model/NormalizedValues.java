package dev.thalweg.spring.internal.rows.model;

import java.math.BigDecimal;
import java.math.RoundingMode;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * The values of a document that its own writes have stored differently, because of a setter, a hook or the database.
 * The next edit can arrive before the refresh that brings them, and must not count them as conflicts. Immutable.
 */
public final class NormalizedValues {
    public static final NormalizedValues NONE = new NormalizedValues(Map.of());

    private record Place(String rowId, Table.Column column) {}

    private record Value(@Nullable Object shown, @Nullable Object stored, String author) {}

    private final Map<Place, Value> values;

    private NormalizedValues(Map<Place, Value> values) {
        this.values = values;
    }

    /** Returns whether a stored row still has the value that a document shows, or what a write has made of it. */
    boolean agree(Row shown, Row stored, Table.Column column) {
        Object value = shown.get(column);
        Object now = stored.get(column);
        if (authorOf(shown, stored, column) != null) {
            return true;
        }
        return switch (value) {
            // An element that two users have added is stored once.
            case List<?> set ->
                    ValueSets.counts(set).keySet().equals(ValueSets.counts(stored.elements(column)).keySet());
            // Rounding is also recognized after a restart.
            case BigDecimal exact when now instanceof BigDecimal rounded ->
                    Row.same(exact.setScale(rounded.scale(), RoundingMode.HALF_UP), rounded);
            case null, default -> Row.same(value, now);
        };
    }

    /** Returns the id of the user whose write has made the stored value of the shown one, or null. */
    public @Nullable String authorOf(Row shown, Row stored, Table.Column column) {
        Value known = values.get(new Place(shown.id, column));
        return known != null && Row.same(known.shown, shown.get(column)) && Row.same(known.stored, stored.get(column))
                ? known.author : null;
    }

    /** Returns the values after a write, given the rows that were read back in its transaction. */
    public NormalizedValues after(Difference edit, Merge merge, Row written) {
        Map<Place, Value> next = new HashMap<>(values);
        next.entrySet().removeIf(entry -> {
            Row shown = edit.after.get(entry.getKey().rowId);
            return shown == null || !Row.same(shown.get(entry.getKey().column), entry.getValue().shown);
        });
        Map<String, Row> rows = written.byId();
        Set<Row> locked = merge.locked();
        for (Row merged : merge.root.all().toList()) {
            Row shown = edit.after.get(merged.id);
            Row stored = rows.get(merged.id);
            for (Table.Column column : merged.table.columns) {
                // What SQL has changed in an unlocked row may be another transaction's. But no edit can overwrite a
                // read-only value, and those are what hooks and triggers derive, such as the number of a line.
                boolean own = locked.contains(merged) || !column.updatable
                        || merge.sideEffects.contains(new Difference.Cell(merged, column));
                if (own && shown != null && stored != null && !Row.same(merged.get(column), stored.get(column))
                        && agree(shown, merged, column)) {
                    next.put(new Place(shown.id, column),
                            new Value(shown.get(column), stored.get(column), merge.author.id()));
                }
            }
        }
        return new NormalizedValues(next);
    }
}
