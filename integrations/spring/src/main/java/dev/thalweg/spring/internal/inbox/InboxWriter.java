package dev.thalweg.spring.internal.inbox;

import dev.thalweg.dds.Handle;
import dev.thalweg.json.JsonArray;
import dev.thalweg.jvm.Author;
import dev.thalweg.jvm.Projection;
import dev.thalweg.jvm.comments.Comment;
import dev.thalweg.jvm.comments.CommentThread;
import dev.thalweg.jvm.comments.ReviewEvent;
import dev.thalweg.jvm.comments.ReviewEvents;
import dev.thalweg.jvm.comments.internal.CommentsAccess;
import dev.thalweg.spring.Inbox;
import dev.thalweg.spring.internal.inbox.InboxTable.Row;
import dev.thalweg.spring.internal.inbox.InboxTable.Subject;
import dev.thalweg.spring.internal.inbox.InboxTable.User;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.Collection;
import java.util.HashSet;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/** Decides who is notified of what. It checks no access, because that can be granted after a mention. Thread-safe. */
final class InboxWriter {
    /* Older events come from the first start, an import or a restored backup. */
    private static final Duration MAX_AGE = Duration.ofDays(7);
    private static final Duration MAX_AGE_TO_REMIND = Duration.ofDays(1);

    private final InboxDefinition inbox;
    private final InboxTable table;
    private final String backend;
    private final InstantSource clock;
    /* Times order the rows of a thread, so no two events get the same one. */
    private final AtomicLong latest = new AtomicLong();

    /** @param backend the id of the application's own user */
    InboxWriter(InboxDefinition inbox, InboxTable table, String backend, InstantSource clock) {
        this.inbox = inbox;
        this.table = table;
        this.backend = backend;
        this.clock = clock;
    }

    Projection<?> projection(String name, String part, Predicate<String> documents) {
        return CommentsAccess.projection(ReviewEvents.of(name, part, documents).since(clock.instant().minus(MAX_AGE))
                .onComment(this::commented).onMention(this::mentioned).onResolved(this::resolved)
                .onSuggestion(event -> add(event, Reason.SUGGESTION, inText(event, event.text(), event.suggestionId()),
                        watchers(event), event.author().id()))
                .onDecision(this::decided).onEdited(this::edited).onDeleted(this::deleted)
                .onReopened(event -> table.deleteReason(event.tenantId(), subject(event, event.thread().id(), ""),
                        Reason.RESOLVED, List.of())),
                (tenantId, documentId) -> table.deleteDocument(tenantId, Source.of(documentId)));
    }

    private void commented(ReviewEvent.Commented event) {
        Comment comment = event.comment();
        // Also the authors of later comments: a reply that was written offline can be sorted before them.
        Set<String> users = new HashSet<>(CommentsAccess.participants(event).userIds());
        users.addAll(watchers(event));
        event.mentions().forEach(user -> users.remove(user.id()));
        add(event, comment.equals(event.thread().comments().getFirst()) ? Reason.COMMENT : Reason.REPLY,
                subject(event, event.thread().id(), comment.id()), users, comment.author().id());
    }

    private void mentioned(ReviewEvent.Mentioned event) {
        CommentThread thread = event.thread();
        Comment comment = event.comment();
        add(event, Reason.MENTION,
                thread == null || comment == null ? inText(event, event.text(), "")
                        : subject(event, thread.id(), comment.id()),
                List.of(event.mentioned().id()), comment == null ? "" : comment.author().id());
    }

    private void resolved(ReviewEvent.Resolved event) {
        CommentThread thread = event.thread();
        add(event, Reason.RESOLVED, subject(event, thread.id(), ""),
                List.of(thread.comments().getFirst().author().id()),
                Objects.requireNonNull(thread.resolved()).author().id());
    }

    private void decided(ReviewEvent.Decided event) {
        // The application may have had pages for nodes when the suggestion was made, or none.
        for (String place : List.of("", event.text().path())) {
            table.deleteReason(event.tenantId(), subject(event, place, event.suggestionId()), Reason.SUGGESTION,
                    List.of());
        }
        add(event, Reason.DECISION, inText(event, event.text(), ""), List.of(event.author().id()), "");
    }

    private void edited(ReviewEvent.Edited event) {
        table.deleteReason(event.tenantId(), subject(event, event.thread().id(), event.comment().id()), Reason.MENTION,
                event.mentions().stream().map(Author::id).toList());
    }

    private void deleted(ReviewEvent.Deleted event) {
        if (event.thread() == null) {
            table.deleteThread(event.tenantId(), subject(event, event.threadId(), ""));
        } else {
            table.deleteComment(event.tenantId(), subject(event, event.threadId(), event.commentId()));
        }
    }

    private Collection<String> watchers(ReviewEvent event) {
        return inbox.watchers().apply(event.tenantId(), Source.of(event.documentId()).documentId());
    }

    /* The author counts besides the user of the event, who is unknown after an erasure, and another after an import. */
    private void add(ReviewEvent event, Reason reason, Subject subject, Collection<String> users, String author) {
        Instant now = clock.instant();
        if (event.time().isBefore(now.minus(MAX_AGE))) {
            return;
        }
        Row row = row(event.id(), subject, reason, now);
        Long remindAt = event.time().isBefore(now.minus(MAX_AGE_TO_REMIND)) ? null : remindAt(now);
        List<String> others = List.of("", event.user().id(), author, backend);
        users.stream().filter(user -> !others.contains(user))
                .forEach(user -> table.add(new User(event.tenantId(), user), row, remindAt));
    }

    /** Stores a notice, unless its user has it already. */
    void add(Inbox.Notice notice) {
        Instant now = clock.instant();
        String event = JsonArray.ofStrings(List.of("notice", notice.documentId(), notice.nodeId(), notice.key()))
                .toJson();
        table.add(new User(notice.tenantId(), notice.userId()),
                row(UUID.nameUUIDFromBytes(event.getBytes(StandardCharsets.UTF_8)).toString(),
                        new Subject(new Source(notice.documentId(), false), Places.ofNode(notice.nodeId()),
                                notice.key()),
                        Reason.NOTICE, now),
                remindAt(now));
    }

    private Row row(String eventId, Subject subject, Reason reason, Instant now) {
        return new Row(eventId, subject, reason,
                latest.updateAndGet(before -> Math.max(before + 1, now.toEpochMilli())), true);
    }

    private @Nullable Long remindAt(Instant now) {
        InboxDefinition.Reminders reminders = inbox.reminders();
        return reminders == null ? null : now.plus(reminders.delay()).toEpochMilli();
    }

    /* Without pages for nodes, the entries of all texts would look alike, so they stay one. */
    private Subject inText(ReviewEvent event, Handle text, String suggestionId) {
        Subject subject = subject(event, text.path(), suggestionId);
        return inbox.nodes() != null && subject.fits() ? subject : subject(event, "", suggestionId);
    }

    private static Subject subject(ReviewEvent event, String place, String commentId) {
        return new Subject(Source.of(event.documentId()), place, commentId);
    }
}
