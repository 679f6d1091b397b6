package dev.thalweg.jvm;

import dev.thalweg.driver.internal.DocumentUrl;
import dev.thalweg.json.JsonObject;
import dev.thalweg.protocol.internal.HistoryRequest;
import dev.thalweg.protocol.internal.ReservedIds;
import dev.thalweg.schema.DocumentType;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * Opens the internal document beside a service document, in which staff keep what its other readers must not see. The
 * methods of {@link ThalwegClient} refuse its id, so an id from a URL never leads to it.
 *
 * <p>These methods take the id or URL of the shared document. They need the scope {@code doc:internal} or
 * {@code doc:manage}, and fail with a {@link ServiceException}.
 */
public final class Internal {
    private Internal() {}

    /**
     * Opens an internal document, and creates it if the shared one exists. Its comments are the part {@code comments}.
     *
     * @param type the parts that the document lacks are added
     */
    public static <T> CompletableFuture<SharedDocument<T>> open(ThalwegClient client, String id, DocumentType<T> type) {
        return client.documents.open(locate(client, id), type, created -> {});
    }

    /**
     * Reads the stored state of an internal document without connecting to it. If there is none, it fails with the code
     * 404.
     *
     * @param type   the parts that the document lacks are empty
     * @param reader runs on the client's thread, so it must not block. Return values, not data structures
     */
    public static <T, R extends @Nullable Object> CompletableFuture<R> read(ThalwegClient client, String id,
            DocumentType<T> type, Function<? super T, ? extends R> reader) {
        return client.documents.<T, R>read(locate(client, id), type, reader);
    }

    /** Does what {@link ThalwegClient#eraseHistory(String)} does to an internal document. */
    public static CompletableFuture<ErasureResult> eraseHistory(ThalwegClient client, String id) {
        return client.documents.history(HistoryRequest.ERASE, locate(client, id), JsonObject.builder(),
                ErasureResult::read);
    }

    /**
     * Returns a test that selects internal documents, and no others, for a rule, a projection, a migration or
     * {@link dev.thalweg.jvm.comments.ReviewEvents}. All other tests skip them, also those that are combined with this one.
     *
     * @param shared selects them by the ids of their shared documents
     */
    public static Predicate<String> documents(Predicate<String> shared) {
        Objects.requireNonNull(shared, "shared");
        return (ReservedIds.Selector) id -> sharedId(id).filter(shared).isPresent();
    }

    /**
     * Returns the id of the shared document for the id of an internal one, as events, rules and requests for tokens have
     * it. For other ids, it returns nothing.
     */
    public static Optional<String> sharedId(String documentId) {
        return documentId.startsWith(ReservedIds.INTERNAL) ? Optional.of(ReservedIds.shared(documentId))
                : Optional.empty();
    }

    private static DocumentUrl locate(ThalwegClient client, String id) {
        DocumentUrl shared = client.documents.settings().locate(id);
        return new DocumentUrl(shared.endpoint(), ReservedIds.INTERNAL + shared.documentId());
    }
}
