package dev.thalweg.jvm.comments;

import dev.thalweg.container.Container;
import dev.thalweg.dds.map.SharedMap;
import dev.thalweg.json.JsonValue;
import dev.thalweg.jvm.Author;
import dev.thalweg.jvm.comments.CommentThread.Resolution;
import dev.thalweg.jvm.comments.internal.Participants;
import dev.thalweg.rules.Change;
import dev.thalweg.schema.DocumentType;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** Finds the events of the comments in a document. */
final class ThreadReviews {
    /** A comment at its delivery. */
    private record Current(CommentThread thread, Comment comment, List<Author> mentions) {}

    private final DocumentReviews events;
    private final Container container;
    private final String part;
    /* The keys of the comments that each thread has had, so that reading one does not visit all. */
    private final Map<String, Set<String>> keys = new HashMap<>();
    private @Nullable Comments comments;
    /* These four belong to one state of the document. */
    private final Map<String, Current> current = new HashMap<>();
    private final Map<String, @Nullable CommentThread> threads = new HashMap<>();
    private final Map<String, Participants> participants = new HashMap<>();
    private Comments.Searches searches = new Comments.Searches();

    ThreadReviews(DocumentReviews events, Container container, String part) {
        this.events = events;
        this.container = container;
        this.part = part;
    }

    void start() {
        if (container.initialObjects().get(part) instanceof SharedMap map) {
            map.forEach((key, value) -> stored(key, null, value));
        }
    }

    void edited(List<Change> changes) {
        dropCaches();
        for (Change change : changes) {
            if ((change.kind() == Change.Kind.SET || change.kind() == Change.Kind.REMOVE)
                    && change.part().equals(part) && change.path().size() == 1
                    && container.initialObjects().get(part) instanceof SharedMap) {
                stored(change.path().getFirst(), change.before(), change.after());
            }
        }
    }

    void dropCaches() {
        current.clear();
        threads.clear();
        participants.clear();
        searches = new Comments.Searches();
    }

    private void stored(String key, @Nullable JsonValue before, @Nullable JsonValue after) {
        if (!key.contains("/")) {
            resolved(key, StoredComment.resolution(before), StoredComment.resolution(after));
            return;
        }
        StoredComment earlier = StoredComment.read(key, before);
        StoredComment comment = StoredComment.read(key, after);
        if (comment != null) {
            commented(earlier, comment);
        } else if (earlier != null) {
            deleted(key, earlier.thread(), earlier.comment().id(), earlier.mentions());
        }
    }

    private void resolved(String id, @Nullable Resolution before, @Nullable Resolution after) {
        if (after != null) {
            events.found(List.of("resolved", id, after.time().toString()), after.time(), origin -> {
                CommentThread thread = thread(id);
                return thread == null || thread.resolved() == null || !thread.resolved().time().equals(after.time())
                        ? null : new ReviewEvent.Resolved(origin, thread);
            });
        } else if (before != null) {
            events.removed(List.of("resolved", id, before.time().toString()));
            events.changed("reopened", id, null, origin -> {
                CommentThread thread = thread(id);
                return thread == null || thread.resolved() != null ? null : new ReviewEvent.Reopened(origin, thread);
            });
        }
    }

    private void commented(@Nullable StoredComment before, StoredComment after) {
        String key = after.key();
        keys.computeIfAbsent(after.thread(), id -> new HashSet<>()).add(key);
        Comment written = after.comment();
        List<Author> earlier = before == null ? List.of() : before.mentions();
        List<Author> mentions = after.mentions();
        if (before == null) {
            events.found(List.of("comment", key), written.created(), origin -> {
                Current now = current(key);
                return now == null ? null
                        : new ReviewEvent.Commented(origin, now.thread(), now.comment(), now.mentions(),
                                participants.computeIfAbsent(after.thread(), id -> participantsOf(now.thread())));
            });
        }
        // The edit of a comment that is there at the start may have been erased before it was reported.
        if (before == null ? written.edited() != null && events.isStarting()
                : !before.comment().body().equals(written.body()) || !earlier.equals(mentions)) {
            events.changed("edited", key, written.edited(), origin -> {
                Current now = current(key);
                return now == null ? null : new ReviewEvent.Edited(origin, now.thread(), now.comment(), now.mentions());
            });
        }
        earlier.stream().filter(user -> !has(mentions, user)).forEach(user -> events.removed(mention(key, user)));
        for (Author user : mentions) {
            if (!has(earlier, user)) {
                events.found(mention(key, user), Objects.requireNonNullElse(written.edited(), written.created()),
                        origin -> {
                            Current now = current(key);
                            return now == null || !has(now.mentions(), user) ? null
                                    : new ReviewEvent.Mentioned(origin, user, now.thread(), now.comment());
                        });
            }
        }
    }

    /* Even if the event of the comment is still pending, another process may have delivered it. */
    private void deleted(String key, String threadId, String commentId, List<Author> mentions) {
        events.removed(List.of("comment", key));
        mentions.forEach(user -> events.removed(mention(key, user)));
        events.changed("deleted", key, null, origin -> current(key) != null ? null
                : new ReviewEvent.Deleted(origin, threadId, commentId, thread(threadId)));
    }

    private static List<String> mention(String key, Author user) {
        return List.of("mention", key, user.id());
    }

    private static boolean has(List<Author> users, Author user) {
        return users.stream().anyMatch(each -> each.id().equals(user.id()));
    }

    private @Nullable Current current(String key) {
        StoredComment stored = current.containsKey(key) ? null : comments().stored(key);
        if (stored != null) {
            current.put(key,
                    new Current(Objects.requireNonNull(thread(stored.thread())), stored.comment(), stored.mentions()));
        }
        return current.get(key);
    }

    private @Nullable CommentThread thread(String id) {
        if (!threads.containsKey(id)) {
            List<StoredComment> stored = commentsOf(id);
            threads.put(id, stored.isEmpty() ? null : comments().read(stored, searches));
        }
        return threads.get(id);
    }

    private List<StoredComment> commentsOf(String threadId) {
        return keys.getOrDefault(threadId, Set.of()).stream().map(comments()::stored).filter(Objects::nonNull)
                .sorted(StoredComment.ORDER).toList();
    }

    private Participants participantsOf(CommentThread thread) {
        List<StoredComment> stored = commentsOf(thread.id());
        Set<String> ids = new HashSet<>();
        for (StoredComment each : stored) {
            ids.add(each.comment().author().id());
            each.mentions().forEach(user -> ids.add(user.id()));
        }
        if (!thread.orphaned()) {
            comments().text(stored.getFirst().quotation()).flatMap(text -> TextReviews.suggester(text, thread))
                    .ifPresent(ids::add);
        }
        return new Participants(Set.copyOf(ids));
    }

    private Comments comments() {
        if (comments == null) {
            comments = DocumentType.of(parts -> Comments.in(parts, part)).in(container);
        }
        return comments;
    }
}
