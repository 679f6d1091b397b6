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
import java.util.HashMap;
import java.util.HashSet;
import java.util.Iterator;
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
 * the first state of the document. An edit, a deletion or a reopening can happen many times, so its id has its point.
 */
final class DocumentReviews implements EditFollower.Document {
    private static final Author UNKNOWN = new Author("", "");

    /** Builds an event from the state at its delivery, or returns null if that no longer has its subject. */
    interface Event extends Function<Origin, @Nullable ReviewEvent> {}

    private record Pending(Origin origin, Event event, Runnable delivered) {}

    private final EditFollower.Source source;
    private final String part;
    private final List<ReviewEvents.Registration> handlers;
    /* Whether the application follows changes, and so must hear again of what comes back. */
    private final boolean corrects;
    private final KnownMentions.InDocument mentions;
    private final ThreadReviews threads;
    private final TextReviews texts;
    private final Map<String, Pending> pending = new LinkedHashMap<>();
    /* The ids that need no further event. */
    private final Set<String> known = new HashSet<>();
    /* The ids in the first state, once that has been loaded. */
    private @Nullable Set<String> original;
    /* The points at which events have become outdated since the last complete delivery, by their ids. */
    private final Map<String, Integer> outdated = new HashMap<>();
    private Instant missedSince = Instant.MAX;
    /* The edit that is being read, or null for the content at the start. */
    private @Nullable StoredEdit edit;
    private boolean counts;

    DocumentReviews(EditFollower.Source source, String part, Container container,
            List<ReviewEvents.Registration> handlers, KnownMentions.InDocument mentions) {
        this.source = source;
        this.part = part;
        this.handlers = handlers;
        this.mentions = mentions;
        corrects = handlers.stream().anyMatch(ReviewEvents.Registration::corrects);
        threads = new ThreadReviews(this, container, part);
        texts = new TextReviews(this, container, source.created(), mentions);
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

    /** Returns whether the content at the start is being read. */
    boolean isStarting() {
        return edit == null;
    }

    @Override
    public void edited(StoredEdit next, boolean counted) {
        edit = next;
        counts = counted;
        threads.edited(next.changes());
        texts.edited(next.sequenceNumber(), next.changes());
    }

    /**
     * Notes something that the content has, or that the current edit has added.
     *
     * @param subject tells it from everything else in the document
     * @param stored  the time that it has in the document, or null
     */
    void found(List<String> subject, @Nullable Instant stored, Event event) {
        found(subject, stored, event, () -> {});
    }

    /** Does the same with an action for when all handlers have had the event. */
    void found(List<String> subject, @Nullable Instant stored, Event event, Runnable delivered) {
        String id = id(subject);
        if (known.contains(id) || pending.containsKey(id)) {
            return;
        }
        if (edit != null && counts) {
            pending.put(id, new Pending(new Origin(id, source, edit.user(), edit.time()), event, delivered));
        } else if (edit == null && stored != null && !stored.isBefore(missedSince)) {
            pending.put(id, new Pending(new Origin(id, source, UNKNOWN, stored), event, delivered));
        } else {
            known.add(id);
        }
    }

    /**
     * Notes what the current edit has done to an entry of the comments.
     *
     * @param stored the time of that in the document, or null
     */
    void changed(String action, String key, @Nullable Instant stored, Event event) {
        if (corrects) {
            found(List.of(action, key,
                    edit == null ? String.valueOf(stored) : edit.sequenceNumber() + " " + edit.time()), stored, event);
        }
    }

    /** Notes that the current edit has removed the subject of an event, which is repeated if the subject comes back. */
    void removed(List<String> subject) {
        if (corrects && edit != null && counts) {
            String id = id(subject);
            known.remove(id);
            outdated.put(id, edit.sequenceNumber());
        }
    }

    /** Drops an event that has not been delivered. */
    void undone(List<String> subject) {
        pending.remove(id(subject));
    }

    private String id(List<String> subject) {
        // The first tenant keeps the ids that it had before the application added others.
        String tenant = source.addedTenant() ? source.tenantId() + "/" : "";
        return UUID.nameUUIDFromBytes((tenant + JsonArray.ofStrings(subject).toJson() + source.documentId())
                .getBytes(StandardCharsets.UTF_8)).toString();
    }

    @Override
    public void prepare(EditFollower.FirstState first) throws Exception {
        // After a gap, the state at the start is the oldest one.
        if (!pending.isEmpty() && original == null && missedSince.equals(Instant.MAX)) {
            DocumentReviews earlier = new DocumentReviews(source, part, first.load(), List.of(), mentions);
            earlier.start(Instant.MAX);
            original = earlier.known;
        }
    }

    @Override
    public boolean deliver(EditFollower.Portion portion) throws Exception {
        for (Iterator<Pending> remaining = pending.values().iterator(); remaining.hasNext();) {
            if (portion.isOver()) {
                return false;
            }
            Pending next = remaining.next();
            ReviewEvent event = original != null && original.contains(next.origin().id()) ? null
                    : next.event().apply(next.origin());
            if (event != null) {
                handle(event, portion);
                known.add(event.id());
                next.delivered().run();
            }
            remaining.remove();
        }
        outdated.clear();
        threads.dropCaches();
        texts.delivered();
        return true;
    }

    private void handle(ReviewEvent event, EditFollower.Portion portion) throws Exception {
        for (int i = 0; i < handlers.size(); i++) {
            ReviewEvents.Registration each = handlers.get(i);
            if (each.kind().isInstance(event)) {
                portion.callOnce(event.id() + " " + outdated.getOrDefault(event.id(), 0) + " " + i, event.user().id(),
                        () -> each.handler().handle(event));
            }
        }
    }
}
