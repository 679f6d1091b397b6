package dev.thalweg.jvm;

import dev.thalweg.dds.Handle;
import dev.thalweg.jvm.internal.EditFollower;
import dev.thalweg.jvm.internal.projection.EditProjections;
import dev.thalweg.jvm.internal.projection.Feed;
import dev.thalweg.protocol.internal.ReservedIds;
import dev.thalweg.schema.DocumentType;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Keeps a table or a search index in step with service documents. Immutable. Start it with {@link ThalwegClient#project},
 * or pass it to the builder of an embedded service, or declare it as a Spring bean.
 *
 * <pre>{@code
 * Projection.of("poll-table", Poll.TYPE, id -> id.startsWith("poll-"), state -> {
 *     if (state.deleted()) {
 *         table.remove(state.documentId());
 *     } else {
 *         table.put(state.documentId(), state.read(poll -> poll.votes().value()));
 *     }
 * });
 * }</pre>
 *
 * <p>The handler is called at least once with the latest state of every document that was created, edited or deleted. The
 * service stores the progress under the name of the projection, so it continues after a crash. A new name starts with all
 * documents. Of several processes with the same name, one is active at a time.
 *
 * <p>If the active process is killed, another one continues after about six seconds. If both may have handled a
 * document, the active one handles it once more.
 *
 * <p>Backups and copies of the storage lack the progress, so a projection starts with all documents after a restore. If
 * you change a projection so that it selects further documents, rename it.
 *
 * <p>Each projection has metrics. One that makes no progress also appears in Spring's health and in
 * {@code EmbeddedService.warnings()}.
 *
 * @param <T> the data types in its documents
 */
public final class Projection<T> extends EditProjections.Owner {
    private static final Duration PAUSE = Duration.ofSeconds(1);
    private static final Duration TIME_LIMIT = Duration.ofMinutes(10);
    private static final Duration MAX_PAUSE = Duration.ofSeconds(10);

    private final String name;
    private final DocumentType<T> type;
    private final Predicate<String> documents;
    private final Handler<T> handler;
    private final Duration pause;
    private final Duration timeLimit;
    private final @Nullable EditFollower follower;
    private final List<CallObserver> observers;

    /**
     * Writes the state of a document to its destination.
     *
     * @param <T> the data types in the document
     */
    @FunctionalInterface
    public interface Handler<T> {
        /**
         * Handles a state, and may block. It can get the same state again. Up to four documents are handled at the same
         * time, on different threads, but calls for one document follow each other. A call that has taken ten seconds
         * no longer counts among the four; see also {@link Projection#withTimeLimit}. Up to four further calls are
         * made for tenants that have none running.
         *
         * <p>Up to 60 calls that have taken ten seconds can run at a time. One tenant has at most eight of them; its
         * other documents then wait. Tenants with pending documents take turns.
         *
         * <p>The first delay after a failure is half a second. It doubles with each further failure, unless the
         * document changes. A document that cannot be opened with the type fails in the same way. After 20 failures in
         * a row in one tenant, at most four of its calls a second are repeated, until any of them succeeds. New and
         * edited documents are still tried at once.
         *
         * @throws Exception to be called again for this document, after a delay that grows up to five minutes
         */
        void project(State<T> state) throws Exception;
    }

    /**
     * A document as the service has stored it. It is valid during one call of a handler.
     *
     * @param <T> the data types in it
     */
    public interface State<T> {
        /** Returns the id of the document's tenant. Documents of different tenants can have the same id. */
        String tenantId();

        /** Returns the id of the document. */
        String documentId();

        /** Returns whether the document has been deleted. The handler may never have seen it. */
        boolean deleted();

        /**
         * Returns the last sequence number that the state contains, or 0 if the document has been deleted.
         *
         * <p>The numbering starts again after a deletion, and can go back when a backup is restored.
         */
        int sequenceNumber();

        /**
         * Returns the ids of the users who have edited the document since the last successful call, in alphabetical order.
         * Only the last 10,000 operations count, and the initial content has no user.
         */
        Set<String> users();

        /**
         * Reads the document.
         *
         * @param reader runs on the client's thread, so it must not block. Return values, not data structures
         * @throws IllegalStateException if the document has been deleted
         */
        <R extends @Nullable Object> R read(Function<? super T, ? extends R> reader);

        /**
         * Downloads an attachment of the document, and waits for it. Do not call this inside {@link #read}.
         *
         * @throws ServiceException if that fails, with the code 404 if the document has no such attachment
         * @throws IllegalStateException if the document has been deleted
         */
        byte[] readBlob(Handle handle);
    }

    private Projection(String name, DocumentType<T> type, Predicate<String> documents, Handler<T> handler,
            Duration pause, Duration timeLimit, @Nullable EditFollower follower, List<CallObserver> observers) {
        this.name = name;
        this.type = Objects.requireNonNull(type, "type");
        this.documents = Objects.requireNonNull(documents, "documents");
        this.handler = Objects.requireNonNull(handler, "handler");
        this.pause = pause;
        this.timeLimit = timeLimit;
        this.follower = follower;
        this.observers = observers;
    }

    /**
     * Returns a projection that is called after a pause of one second in the edits of a document.
     *
     * @param name      under which the progress is stored: up to 100 letters, digits, dots, hyphens and underscores,
     *                  beginning with a letter or digit
     * @param documents tells from its id whether a document belongs to the projection
     * @throws IllegalArgumentException if the name is invalid
     */
    public static <T> Projection<T> of(String name, DocumentType<T> type, Predicate<String> documents,
            Handler<T> handler) {
        return new Projection<>(Feed.checkedName("projection", name), type, documents, handler, PAUSE, TIME_LIMIT,
                null, List.of());
    }

    @Override
    protected Projection<T> following(EditFollower other) {
        return new Projection<>(name, type, documents, handler, pause, timeLimit, other, observers);
    }

    /**
     * Returns a projection that waits for another pause. A document that is edited without one is projected every ten
     * seconds.
     *
     * @throws IllegalArgumentException if it is negative or longer than ten seconds
     */
    public Projection<T> withPause(Duration other) {
        if (other.isNegative() || other.compareTo(MAX_PAUSE) > 0) {
            throw new IllegalArgumentException("the pause must be from 0 to 10 seconds, was " + other);
        }
        return new Projection<>(name, type, documents, handler, other, timeLimit, follower, observers);
    }

    /**
     * Returns a projection whose calls are interrupted after another time than ten minutes. A call that then throws is
     * repeated like any that has failed.
     *
     * @throws IllegalArgumentException if it is not positive
     */
    public Projection<T> withTimeLimit(Duration other) {
        if (!other.isPositive()) {
            throw new IllegalArgumentException("the time limit must be positive, was " + other);
        }
        return new Projection<>(name, type, documents, handler, pause, other, follower, observers);
    }

    /**
     * Returns a projection with a further observer of its handler's calls. An embedded service and the Spring Boot starter
     * add theirs to the projections that they start.
     */
    public Projection<T> withObserver(CallObserver observer) {
        return new Projection<>(name, type, documents, handler, pause, timeLimit, follower,
                Stream.concat(observers.stream(), Stream.of(Objects.requireNonNull(observer, "observer"))).toList());
    }

    /** Returns the name under which the progress is stored. */
    public String name() {
        return name;
    }

    DocumentType<T> type() {
        return type;
    }

    boolean includes(String documentId) {
        return ReservedIds.selects(documents, documentId);
    }

    Handler<T> handler() {
        return handler;
    }

    @Nullable
    EditFollower follower() {
        return follower;
    }

    List<CallObserver> observers() {
        return observers;
    }

    Duration timeLimit() {
        return timeLimit;
    }

    Duration pause() {
        return pause;
    }
}
