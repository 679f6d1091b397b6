package dev.thalweg.jvm;

import dev.thalweg.jvm.internal.projection.Feed;
import dev.thalweg.schema.DocumentType;
import java.util.Objects;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import java.util.function.Predicate;

/**
 * A function that brings service documents into the form of a new release. Immutable. Run it with
 * {@link ThalwegClient#migrate}.
 *
 * <pre>{@code
 * Migration.of("caption", Poll.TYPE, id -> id.startsWith("poll-"), (id, poll) -> {
 *     if (poll.settings().has("title")) {
 *         poll.settings().set("caption", poll.settings().get("title"));
 *         poll.settings().delete("title");
 *     }
 * });
 * }</pre>
 *
 * <p>The edits of one call are one transaction, to which rules apply. The service stores it only if nobody else has edited
 * the document meanwhile. Otherwise the function is called again with the new state.
 *
 * <p>A document counts as failed after ten attempts that such edits or other temporary errors have prevented.
 *
 * <p>Rules see the user of the client. If a rule forbids changes of an approved request, exempt that user. After a
 * failure, the other documents continue. Give a changed function a new name, so that it starts with all documents.
 *
 * @param <T> the data types in its documents
 */
public final class Migration<T> {
    private final String name;
    private final DocumentType<T> type;
    private final Predicate<String> documents;
    private final TenantFunction<? super T> function;
    private final boolean includesLocked;
    private final Consumer<? super MigrationProgress> listener;

    /**
     * Migrates one document of a tenant.
     *
     * @param <T> the data types in the document
     */
    @FunctionalInterface
    public interface TenantFunction<T> {
        /** Edits the document, under the same conditions as the function of {@link Migration#of}. */
        void migrate(String tenantId, String documentId, T document);
    }

    private Migration(String name, DocumentType<T> type, Predicate<String> documents,
            TenantFunction<? super T> function, boolean includesLocked,
            Consumer<? super MigrationProgress> listener) {
        this.name = name;
        this.type = Objects.requireNonNull(type, "type");
        this.documents = Objects.requireNonNull(documents, "documents");
        this.function = Objects.requireNonNull(function, "function");
        this.includesLocked = includesLocked;
        this.listener = Objects.requireNonNull(listener, "listener");
    }

    /**
     * Returns a migration that does not edit locked documents.
     *
     * @param name      under which the progress is stored, with the same form as that of a {@link Projection}
     * @param type      the migration adds the parts that a document lacks
     * @param documents tells from its id whether a document is migrated
     * @param function  gets the id and the document on the client's thread, so it must not block. It is called several
     *                  times for a document, and must not change one that it has migrated. If it does, or if it throws,
     *                  its edits are rolled back and the document counts as failed
     * @throws IllegalArgumentException if the name is invalid
     */
    public static <T> Migration<T> of(String name, DocumentType<T> type, Predicate<String> documents,
            BiConsumer<String, ? super T> function) {
        Objects.requireNonNull(function, "function");
        return ofTenants(name, type, documents, (tenantId, id, document) -> function.accept(id, document));
    }

    /** Like {@link #of}, with a function that also gets the id of the document's tenant. */
    public static <T> Migration<T> ofTenants(String name, DocumentType<T> type, Predicate<String> documents,
            TenantFunction<? super T> function) {
        return new Migration<>(Feed.checkedName("migration", name), type, documents, function, false, progress -> {});
    }

    /** Returns a migration that also edits locked documents. They stay locked for all other clients. */
    public Migration<T> includingLocked() {
        return new Migration<>(name, type, documents, function, true, listener);
    }

    /** Returns a migration that calls a listener about once a second while it works, on a thread that may block briefly. */
    public Migration<T> withProgress(Consumer<? super MigrationProgress> other) {
        return new Migration<>(name, type, documents, function, includesLocked, other);
    }

    /** Returns the name under which the progress is stored. */
    public String name() {
        return name;
    }

    /** Returns the type with which it opens documents. */
    public DocumentType<T> type() {
        return type;
    }

    /** Returns the test that selects documents by their ids. */
    public Predicate<String> documents() {
        return documents;
    }

    /** Returns the function that migrates a document. */
    public TenantFunction<? super T> function() {
        return function;
    }

    /** Returns whether it also migrates locked documents. */
    public boolean includesLocked() {
        return includesLocked;
    }

    /** Returns the listener for its progress. */
    public Consumer<? super MigrationProgress> listener() {
        return listener;
    }
}
