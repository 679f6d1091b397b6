package dev.thalweg.spring;

import java.util.Locale;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;
import org.springframework.context.i18n.LocaleContextHolder;

/**
 * Loads and writes the rows of a {@link RowLink} without JPA, for example with {@code JdbcClient} or jOOQ. Both methods run
 * in a transaction of the application's transaction manager, and are called concurrently for different documents.
 *
 * <p>In the records of both methods, the {@code Identifier} of a child row is its key as a text.
 *
 * @param <K> the key of a root row
 * @param <R> the record
 */
public interface Rows<K, R> {
    /** Returns the records of those keys that have a row. Their lists must have the same order in each call. */
    Map<K, R> load(Load<K> load);

    /**
     * Writes what differs between two records. The link has already checked its options and looked for conflicts. An
     * exception rolls the transaction back, and rejects the edit unless it is a transient failure of the database.
     *
     * <p>Writing all columns of a locked row reverts nothing, because both records are based on what was just loaded.
     * To refuse a value, throw {@link Write#rejection}.
     *
     * <p>In PostgreSQL, the transaction is {@code REPEATABLE READ}, so a query after a lock misses what was committed
     * during the wait. A check of other rows therefore needs a constraint, or must update the row that it locks, which
     * makes the later transaction start again.
     *
     * <p>A deleted row that a restore or an undo brings back is new, but has its former read-only values. This method
     * decides whether to insert those.
     *
     * @param before what {@link #load} has returned in this transaction
     * @param after  the same with the edit. A row is new if {@code before} lacks its identifier; do not insert its
     *               read-only components. A row that has another parent was moved
     */
    void write(R before, R after, Write<K> write);

    /**
     * What to load. Applications do not implement this interface, which may get more methods.
     *
     * @param <K> the key of a root row
     */
    interface Load<K> {
        /** Returns the tenant of the documents. */
        String tenantId();

        /** Returns from 1 to 500 keys. */
        Set<K> keys();

        /** Returns whether a write follows. The queries must then lock their rows, the root first: {@code for update}. */
        boolean forUpdate();
    }

    /**
     * An edit that is being written. Applications do not implement this interface, which may get more methods.
     *
     * @param <K> the key of a root row
     */
    interface Write<K> {
        /** Returns the tenant of the document. */
        String tenantId();

        /** Returns the key of the root row. */
        K key();

        /**
         * Returns the language of the author's page, for the reason of a {@link #rejection}. That is the {@code lang} of a
         * page with {@code thalweg-document}, or the option {@code language} of {@code backendOptions}. For other clients,
         * it is the locale of {@code LocaleContextHolder}, which the link does not set for the application's code.
         */
        default Locale locale() {
            return LocaleContextHolder.getLocale();
        }

        /** Reports the key that a new row has received. {@link Rows#write} must call this for each new row. */
        void inserted(String identifier, Object key);

        /**
         * Returns an exception that rejects the edit when it is thrown.
         *
         * @param field  where the form shows the reason, such as {@code city}; null for the edited field
         * @param reason the text for the author
         */
        RuntimeException rejection(@Nullable String field, String reason);
    }
}
