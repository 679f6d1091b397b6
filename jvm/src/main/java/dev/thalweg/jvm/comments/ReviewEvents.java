package dev.thalweg.jvm.comments;

import dev.thalweg.container.Container;
import dev.thalweg.jvm.Projection;
import dev.thalweg.jvm.comments.internal.CommentsAccess;
import dev.thalweg.jvm.internal.EditFollower;
import dev.thalweg.jvm.internal.projection.EditProjections;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Reports comments, mentions, suggestions and what happens to them to a backend. Immutable.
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
 *
 * <p>Events are delivered in portions of about a second, between which other documents have their turn. The service
 * stores the progress of a document when all its events have been handled. If the process stops before that, or another
 * instance takes over, the events since the stored progress arrive again.
 *
 * <p>An erasure can delete edits whose events have not been delivered yet. The comments, resolutions and pending
 * suggestions of the document are then reported again, with their usual ids and an empty {@link ReviewEvent#user()}.
 * An edited comment also gets a {@link ReviewEvent.Edited}. Other erased events, including deletions, are lost.
 *
 * <p>{@link #onEdited}, {@link #onDeleted} and {@link #onReopened} tell which earlier events are outdated. Deleting a
 * document or a tenant causes no event.
 *
 * <p>An imported document causes events for its history since the first start of the projection. So compare an event's
 * {@link ReviewEvent#time()} with the present before you send a mail.
 */
public final class ReviewEvents extends CommentsAccess.EventsOwner {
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
         * @throws Exception to get the event again later. The following events of its document wait for that, and
         *                   the earlier ones are not repeated while this process runs the projection
         */
        void handle(E event) throws Exception;
    }

    /** A handler with the kind of its events. */
    record Registration(Class<? extends ReviewEvent> kind, Handler<ReviewEvent> handler) {
        /** Returns whether its events make earlier ones outdated. */
        boolean corrects() {
            return kind == ReviewEvent.Edited.class || kind == ReviewEvent.Deleted.class
                    || kind == ReviewEvent.Reopened.class;
        }
    }

    private final String name;
    private final String part;
    private final Predicate<String> documents;
    private final @Nullable Instant since;
    private final List<Registration> handlers;

    private ReviewEvents(String name, String part, Predicate<String> documents, @Nullable Instant since,
            List<Registration> handlers) {
        this.name = Objects.requireNonNull(name, "name");
        this.part = Objects.requireNonNull(part, "part");
        this.documents = Objects.requireNonNull(documents, "documents");
        this.since = since;
        this.handlers = List.copyOf(handlers);
    }

    /**
     * Returns events without handlers.
     *
     * @param name      of the {@linkplain Projection#of projection}. A new name reports the edits from its first
     *                  start on, whose time the service stores with the progress
     * @param part      the key of the {@link Comments}. Documents may lack it
     * @param documents selects documents by their ids
     */
    public static ReviewEvents of(String name, String part, Predicate<String> documents) {
        return new ReviewEvents(name, part, documents, null, List.of());
    }

    /**
     * Returns a copy that begins at another time than its first start. Pass a constant, such as {@link Instant#EPOCH} to
     * fill a table from the whole history.
     */
    public ReviewEvents since(Instant time) {
        return new ReviewEvents(name, part, documents, Objects.requireNonNull(time, "time"), handlers);
    }

    /** Returns a copy that also handles new threads and replies. */
    public ReviewEvents onComment(Handler<? super ReviewEvent.Commented> handler) {
        return on(ReviewEvent.Commented.class, handler);
    }

    /** Returns a copy that also handles comments with a new body or other mentions. */
    public ReviewEvents onEdited(Handler<? super ReviewEvent.Edited> handler) {
        return on(ReviewEvent.Edited.class, handler);
    }

    /** Returns a copy that also handles deleted comments. A deleted thread has one event for each of its comments. */
    public ReviewEvents onDeleted(Handler<? super ReviewEvent.Deleted> handler) {
        return on(ReviewEvent.Deleted.class, handler);
    }

    /**
     * Returns a copy that also handles mentions in comments and texts. A suggested one counts when it is accepted.
     *
     * <p>In a text, only a mention with the sign {@code @} causes an event. Removing a mention causes none.
     *
     * <p>A mention with a key that is moved to another text of its document causes no further event, but a copy does.
     * For that, the projection remembers the last 50,000 keys in memory. So a move after a restart can cause a second
     * event, with another id.
     *
     * <p>Give each mention in a text a random {@code key}, as {@code mentionPicker} of {@code thalweg/elements} does.
     * Otherwise a new mention can get the same event id as a deleted mention of that user, and your table drops it as a
     * duplicate. To link to the row that has the text, use the last of the event's {@code identifiers()}, because the
     * indexes in its {@code path()} change.
     */
    public ReviewEvents onMention(Handler<? super ReviewEvent.Mentioned> handler) {
        return on(ReviewEvent.Mentioned.class, handler);
    }

    /** Returns a copy that also handles resolved threads. */
    public ReviewEvents onResolved(Handler<? super ReviewEvent.Resolved> handler) {
        return on(ReviewEvent.Resolved.class, handler);
    }

    /** Returns a copy that also handles threads that are no longer resolved. */
    public ReviewEvents onReopened(Handler<? super ReviewEvent.Reopened> handler) {
        return on(ReviewEvent.Reopened.class, handler);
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
        List<Registration> more = new ArrayList<>(handlers);
        more.add(new Registration(kind, event -> handler.handle(kind.cast(event))));
        return new ReviewEvents(name, part, documents, since, more);
    }

    /**
     * Returns the projection that calls the handlers. Start it like any other.
     *
     * @throws IllegalArgumentException if the name is invalid
     */
    public Projection<?> projection() {
        return projection((tenantId, documentId) -> {});
    }

    @Override
    protected Projection<?> projection(EditFollower.Deletions deletions) {
        boolean corrects = handlers.stream().anyMatch(Registration::corrects);
        KnownMentions mentions = new KnownMentions();
        return EditProjections.ofEdits(name, documents, new EditFollower() {
            @Override
            public Instant since(Instant firstStart) {
                return since == null ? firstStart : since;
            }

            @Override
            public boolean mayConcern(String operation) {
                return Stream.of("author", "mention", "$.id", "$decided", "$insertion").anyMatch(operation::contains)
                        || corrects && (operation.contains("delete") || operation.contains("clear"));
            }

            @Override
            public void deleted(String tenantId, String documentId) {
                deletions.deleted(tenantId, documentId);
            }

            @Override
            public Document start(Source source, Container container, int point, Instant missed) {
                DocumentReviews reviews = new DocumentReviews(source, part, container, handlers,
                        mentions.at(source, point));
                reviews.start(missed);
                return reviews;
            }
        });
    }
}
