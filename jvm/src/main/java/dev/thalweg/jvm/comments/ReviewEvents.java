package dev.thalweg.jvm.comments;

import dev.thalweg.container.Container;
import dev.thalweg.jvm.Projection;
import dev.thalweg.jvm.internal.EditFollower;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * Reports new comments, mentions, resolved threads, suggestions and decisions to a backend. Immutable.
 *
 * <pre>{@code
 * Projection<?> notifications = ReviewEvents.of("notifications", "comments", id -> id.startsWith("request-"))
 *         .onMention(event -> inbox.addIfAbsent(event.id(), event.mentioned().id(), event.documentId()))
 *         .projection();
 * }</pre>
 *
 * <p>Each event arrives at least once, also after a crash, and those of a document arrive in the order of its edits.
 * Restores cause none, and neither does the content with which a document is created or copied. What is deleted or undone
 * before its delivery is left out, unless its whole text was removed. An undo that brings something back can repeat its
 * event, with the same id.
 */
public final class ReviewEvents {
    /**
     * Handles one kind of events.
     *
     * @param <E> that kind
     */
    @FunctionalInterface
    public interface Handler<E extends ReviewEvent> {
        /**
         * Handles an event, on a thread of the {@linkplain Projection.Handler projection}. It may block.
         *
         * @throws Exception to get the event again later. The following events of its document wait for that
         */
        void handle(E event) throws Exception;
    }

    private final String name;
    private final String part;
    private final Predicate<String> documents;
    private final Instant since;
    private final List<Handler<ReviewEvent>> handlers;

    private ReviewEvents(String name, String part, Predicate<String> documents, Instant since,
            List<Handler<ReviewEvent>> handlers) {
        this.name = Objects.requireNonNull(name, "name");
        this.part = Objects.requireNonNull(part, "part");
        this.documents = Objects.requireNonNull(documents, "documents");
        this.since = Objects.requireNonNull(since, "since");
        this.handlers = List.copyOf(handlers);
    }

    /**
     * Returns events without handlers.
     *
     * @param name      of the {@linkplain Projection#of projection}. A new name starts with the whole history
     * @param part      the key of the {@link Comments}. Documents may lack it
     * @param documents selects documents by their ids
     */
    public static ReviewEvents of(String name, String part, Predicate<String> documents) {
        return new ReviewEvents(name, part, documents, Instant.EPOCH, List.of());
    }

    /** Returns a copy that ignores the edits which the service has received before a time. Pass a constant. */
    public ReviewEvents since(Instant time) {
        return new ReviewEvents(name, part, documents, time, handlers);
    }

    /** Returns a copy that also handles new threads and replies. */
    public ReviewEvents onComment(Handler<? super ReviewEvent.Commented> handler) {
        return on(ReviewEvent.Commented.class, handler);
    }

    /** Returns a copy that also handles mentions in comments and texts. A suggested one counts when it is accepted. */
    public ReviewEvents onMention(Handler<? super ReviewEvent.Mentioned> handler) {
        return on(ReviewEvent.Mentioned.class, handler);
    }

    /** Returns a copy that also handles resolved threads. */
    public ReviewEvents onResolved(Handler<? super ReviewEvent.Resolved> handler) {
        return on(ReviewEvent.Resolved.class, handler);
    }

    /** Returns a copy that also handles new suggestions. */
    public ReviewEvents onSuggestion(Handler<? super ReviewEvent.Suggested> handler) {
        return on(ReviewEvent.Suggested.class, handler);
    }

    /** Returns a copy that also handles accepted and declined suggestions. */
    public ReviewEvents onDecision(Handler<? super ReviewEvent.Decided> handler) {
        return on(ReviewEvent.Decided.class, handler);
    }

    private <E extends ReviewEvent> ReviewEvents on(Class<E> kind, Handler<? super E> handler) {
        Objects.requireNonNull(handler, "handler");
        List<Handler<ReviewEvent>> more = new ArrayList<>(handlers);
        more.add(event -> {
            if (kind.isInstance(event)) {
                handler.handle(kind.cast(event));
            }
        });
        return new ReviewEvents(name, part, documents, since, more);
    }

    /**
     * Returns the projection that calls the handlers. Start it like any other.
     *
     * @throws IllegalArgumentException if the name is invalid
     */
    public Projection<?> projection() {
        return Projection.ofEdits(name, documents, new EditFollower() {
            @Override
            public Instant since() {
                return since;
            }

            @Override
            public boolean mayConcern(String operation) {
                return Stream.of("author", "mention", "$.id", "$decided", "$insertion").anyMatch(operation::contains);
            }

            @Override
            public Document start(String documentId, Instant created, Container container, boolean gap) {
                DocumentReviews reviews = new DocumentReviews(documentId, created, part, container, handlers);
                reviews.start(!gap ? Instant.MAX : since.isAfter(created) ? since : created);
                return reviews;
            }
        });
    }
}
