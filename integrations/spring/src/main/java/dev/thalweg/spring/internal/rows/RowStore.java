package dev.thalweg.spring.internal.rows;

import dev.thalweg.spring.internal.rows.jpa.Contended;
import dev.thalweg.spring.internal.rows.model.Merge;
import dev.thalweg.spring.internal.rows.model.Row;
import dev.thalweg.spring.internal.rows.model.Table;
import dev.thalweg.spring.internal.rows.restore.Deletion;
import java.math.BigInteger;
import java.util.Collection;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.UUID;
import java.util.function.Consumer;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.util.NumberUtils;

/** Reads and writes the application's tables in the current transaction. Keys are texts in their one valid spelling. */
public interface RowStore {
    /** Returns the class of the root's key. */
    Class<?> keyType();

    /** Returns the roots that exist, by key. The rows have keys, but no identifiers. */
    Map<String, Row> load(String tenantId, Collection<String> keys);

    /**
     * Locks the root and the rows that an edit changes, and merges the edit with their values under these locks.
     *
     * @param contended the same for all attempts of the edit
     * @param merge     gets the stored rows, or null if the root is missing; it may be called several times
     */
    Merge lock(String tenantId, String key, Contended contended, Function<@Nullable Row, Merge> merge);

    /** Writes the result of {@link #lock}, and sets the keys of its new rows. The locale is that of {@link Author}. */
    void write(String tenantId, @Nullable Locale locale, Merge merge);

    /** Reads a root again after a write. It may lack the rows of tables that the write has not changed. */
    default @Nullable Row readBack(String tenantId, Merge merge) {
        return load(tenantId, Set.of(merge.root.key())).get(merge.root.key());
    }

    /** Returns the names of the data that is deleted with a row of a table, although its record lacks it. */
    default List<String> unlinkedData(Table table) {
        return List.of();
    }

    /** Returns whether the deletion of a row, with the rows in its lists, also deletes {@link #unlinkedData}. */
    default boolean isIrreversible(Table table) {
        return false;
    }

    /** Returns whether a row that returns gets its value of a column, unlike a generated key or an audit column. */
    default boolean keeps(Table table, Table.Column column) {
        return true;
    }

    /**
     * Returns false if a deleted row is known to lack something that its insertion needs.
     *
     * @param type see {@link Deletion#type}
     */
    default boolean canInsert(Row row, @Nullable String type) {
        return true;
    }

    /** Returns what the log of the start must say about the tables. */
    default List<String> warnings() {
        return List.of();
    }

    /** Returns further warnings, for which it asks the database. */
    default List<String> warnings(JdbcTemplate jdbc) {
        return List.of();
    }

    /** Reports each transaction of the application that inserts roots with generated keys, before its commit. */
    default void onInsertions(Consumer<Insertions> listener) {}

    /** Returns the values of the link's {@code tenantAttribute}, by the keys of those roots that have one. */
    default Map<String, String> tenantsOf(List<String> keys) {
        return Map.of();
    }

    /** Returns the tenant that Hibernate has for the current transaction, or null. */
    default @Nullable String sessionTenant() {
        return null;
    }

    /** Returns whether the values of a class can be keys. */
    static boolean isKey(Class<?> type) {
        return Set.of(String.class, UUID.class, Long.class, Integer.class, Short.class, BigInteger.class)
                .contains(type);
    }

    /** Returns the key that has exactly this text, or null. */
    static @Nullable Object parse(Class<?> type, String text) {
        try {
            Object key = type == String.class ? text : type == UUID.class ? UUID.fromString(text)
                    : NumberUtils.parseNumber(text, type.asSubclass(Number.class));
            return key.toString().equals(text) && text.indexOf(0) < 0 ? key : null;
        } catch (IllegalArgumentException e) {
            return null;
        }
    }

    /** Returns the key of a valid text. */
    static <K> K key(Class<K> type, String text) {
        return type.cast(Objects.requireNonNull(parse(type, text)));
    }
}
