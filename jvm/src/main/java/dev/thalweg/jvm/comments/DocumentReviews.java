package dev.thalweg.jvm.comments;

import dev.thalweg.container.Container;
import dev.thalweg.json.JsonArray;
import dev.thalweg.jvm.Author;
import dev.thalweg.jvm.StoredEdit;
import dev.thalweg.jvm.comments.ReviewEvent.Origin;
import dev.thalweg.jvm.internal.EditFollower;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.UUID;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/** Collects the events of one document, and delivers them. */
/*
 * An id depends only on what the event is about, so whatever an undo or a paste brings back has the id that it had.
 * That leaves the content which has never had an event, because it was copied or is too early. Its ids are learned from
 * the first state of the document.
 */
final class DocumentReviews implements EditFollower.Document {
    private static final Author UNKNOWN = new Author("", "");

    /** Builds an event from the state at its delivery, or returns null if that no longer has its subject. */
    interface Event extends Function<Origin, @Nullable ReviewEvent> {}

    private record Pending(Origin origin, Event event) {}

    private final String documentId;
    private final Instant created;
    private final String part;
    private final List<ReviewEvents.Handler<ReviewEvent>> handlers;
    private final ThreadReviews threads;
    private final TextReviews texts;
    private final Map<String, Pending> pending = new LinkedHashMap<>();
    /* The ids that need no further event. */
    private final Set<String> known = new HashSet<>();
    private boolean knowsFirstState;
    private Instant missedSince = Instant.MAX;
    /* The edit that is being read, or null for the content at the start. */
    private @Nullable StoredEdit edit;
    private boolean counts;

    DocumentReviews(String documentId, Instant created, String part, Container container,
            List<ReviewEvents.Handler<ReviewEvent>> handlers) {
        this.documentId = documentId;
        this.created = created;
        this.part = part;
        this.handlers = handlers;
        threads = new ThreadReviews(this, container, part);
        texts = new TextReviews(this, container, created);
    }

    /** Reads the present content. What has a time from {@code missed} on is reported, because its edit is gone. */
    void start(Instant missed) {
        missedSince = missed;
        threads.start();
        texts.start();
        List<Pending> byTime = new ArrayList<>(pending.values());
        byTime.sort((one, other) -> one.origin().time().compareTo(other.origin().time()));
        pending.clear();
        byTime.forEach(each -> pending.put(each.origin().id(), each));
    }

    @Override
    public void edited(StoredEdit next, boolean counted) {
        edit = next;
        counts = counted;
        threads.edited(next.changes());
        texts.edited(next.changes());
    }

    /**
     * Notes something that the content has, or that the current edit has added.
     *
     * @param subject tells it from everything else in the document
     * @param stored  the time that it has in the document, or null
     */
    void found(List<String> subject, @Nullable Instant stored, Event event) {
        String id = id(subject);
        if (known.contains(id) || pending.containsKey(id)) {
            return;
        }
        if (edit != null && counts) {
            pending.put(id, new Pending(new Origin(id, documentId, edit.user(), edit.time()), event));
        } else if (edit == null && stored != null && !stored.isBefore(missedSince)) {
            pending.put(id, new Pending(new Origin(id, documentId, UNKNOWN, stored), event));
        } else {
            known.add(id);
        }
    }

    /** Drops an event that has not been delivered. */
    void undone(List<String> subject) {
        pending.remove(id(subject));
    }

    private String id(List<String> subject) {
        return UUID.nameUUIDFromBytes((JsonArray.ofStrings(subject).toJson() + documentId)
                .getBytes(StandardCharsets.UTF_8)).toString();
    }

    @Override
    public void finish(EditFollower.FirstState first) throws Exception {
        // After a gap, the state at the start is the oldest one.
        if (!pending.isEmpty() && !knowsFirstState && missedSince.equals(Instant.MAX)) {
            DocumentReviews earlier = new DocumentReviews(documentId, created, part, first.load(), List.of());
            earlier.start(Instant.MAX);
            known.addAll(earlier.known);
            knowsFirstState = true;
        }
        for (Pending each : pending.values()) {
            ReviewEvent event = known.contains(each.origin().id()) ? null : each.event().apply(each.origin());
            if (event != null) {
                for (ReviewEvents.Handler<ReviewEvent> handler : handlers) {
                    handler.handle(event);
                }
                known.add(event.id());
            }
        }
        pending.clear();
        threads.delivered();
        texts.delivered();
    }
}
