package dev.thalweg.jvm.comments;

import dev.thalweg.container.Container;
import dev.thalweg.dds.map.SharedMap;
import dev.thalweg.json.JsonValue;
import dev.thalweg.jvm.Author;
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
    private final DocumentReviews events;
    private final Container container;
    private final String part;
    /* The keys of the comments that each thread has had, so that reading one does not visit all. */
    private final Map<String, Set<String>> keys = new HashMap<>();
    private @Nullable Comments comments;
    /* These two belong to one delivery. */
    private final Map<String, @Nullable CommentThread> threads = new HashMap<>();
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
        for (Change change : changes) {
            if (change.kind() == Change.Kind.SET && change.part().equals(part) && change.path().size() == 1
                    && container.initialObjects().get(part) instanceof SharedMap) {
                stored(change.path().getFirst(), change.before(), change.after());
            }
        }
    }

    void delivered() {
        threads.clear();
        searches = new Comments.Searches();
    }

    private void stored(String key, @Nullable JsonValue before, @Nullable JsonValue after) {
        StoredComment comment = StoredComment.read(key, after);
        CommentThread.Resolution resolution = StoredComment.resolution(after);
        if (comment != null) {
            commented(StoredComment.read(key, before), comment);
        } else if (resolution != null && !key.contains("/")) {
            events.found(List.of("resolved", key, resolution.time().toString()), resolution.time(), origin -> {
                CommentThread thread = thread(key);
                return thread == null || thread.resolved() == null
                        || !thread.resolved().time().equals(resolution.time()) ? null
                                : new ReviewEvent.Resolved(origin, thread);
            });
        }
    }

    private void commented(@Nullable StoredComment before, StoredComment after) {
        String key = after.key();
        keys.computeIfAbsent(after.thread(), id -> new HashSet<>()).add(key);
        Comment written = after.comment();
        if (before == null) {
            events.found(List.of("comment", key), written.created(), origin -> {
                StoredComment now = comments().stored(key);
                return now == null ? null : new ReviewEvent.Commented(origin, threadOf(now), now);
            });
        }
        for (Author user : after.mentions()) {
            if (before == null || !mentions(before, user)) {
                events.found(List.of("mention", key, user.id()),
                        Objects.requireNonNullElse(written.edited(), written.created()), origin -> {
                            StoredComment now = comments().stored(key);
                            return now == null || !mentions(now, user) ? null : new ReviewEvent.Mentioned(origin, user,
                                    threadOf(now).text(), threadOf(now), now.comment());
                        });
            }
        }
    }

    private static boolean mentions(StoredComment comment, Author user) {
        return comment.mentions().stream().anyMatch(each -> each.id().equals(user.id()));
    }

    private CommentThread threadOf(StoredComment existing) {
        return Objects.requireNonNull(thread(existing.thread()));
    }

    private @Nullable CommentThread thread(String id) {
        if (!threads.containsKey(id)) {
            List<StoredComment> stored = keys.getOrDefault(id, Set.of()).stream().map(comments()::stored)
                    .filter(Objects::nonNull).sorted(StoredComment.ORDER).toList();
            threads.put(id, stored.isEmpty() ? null : comments().read(stored, searches));
        }
        return threads.get(id);
    }

    private Comments comments() {
        if (comments == null) {
            comments = DocumentType.of(parts -> Comments.in(parts, part)).in(container);
        }
        return comments;
    }
}
