package dev.thalweg.jvm.comments;

import dev.thalweg.dds.Handle;
import dev.thalweg.dds.map.SharedMap;
import dev.thalweg.json.JsonNumber;
import dev.thalweg.json.JsonObject;
import dev.thalweg.json.JsonString;
import dev.thalweg.json.JsonValue;
import dev.thalweg.jvm.Internal;
import dev.thalweg.jvm.ServiceException;
import dev.thalweg.jvm.SharedDocument;
import dev.thalweg.jvm.StoredEdit;
import dev.thalweg.jvm.ThalwegClient;
import dev.thalweg.jvm.comments.Quotation.Range;
import dev.thalweg.rules.Change;
import dev.thalweg.schema.DocumentObjects;
import dev.thalweg.schema.DocumentType;
import java.time.Instant;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Reads the threads of an {@linkplain Internal internal document}. */
public final class InternalThreads {
    private static final DocumentType<Parts> INTERNAL = DocumentType
            .of(parts -> new Parts(Comments.in(parts, "comments"), parts.object("places", SharedMap.TYPE)));
    private static final DocumentType<DocumentObjects> SHARED = DocumentType.of(DocumentType.Parts::objects);

    /* After every edit, whatever the clock of the service says. */
    private static final Instant LATEST = Instant.parse("9999-01-01T00:00:00Z");

    private record Parts(Comments comments, SharedMap places) {}

    /** Where the words of a thread were at a point of the shared document. */
    record Place(int point, Range range) {
        static @Nullable Place read(@Nullable JsonValue value) {
            return value instanceof JsonObject json && json.get("point") instanceof JsonNumber point
                    && json.get("from") instanceof JsonNumber from && json.get("to") instanceof JsonNumber to
                    && point.value() >= 0 && from.value() >= 0 && from.value() < to.value()
                            ? new Place((int) point.value(), new Range((int) from.value(), (int) to.value())) : null;
        }
    }

    private record Stored(List<StoredComment> comments, CommentThread.@Nullable Resolution resolved,
            @Nullable Place place) {}

    private InternalThreads() {}

    /**
     * Returns the internal threads beside a document, in the order of {@link Comments#threads()}, with the positions that
     * their words have in it now. There are none if it has no internal document.
     *
     * @param id of the shared document
     * @return fails with a {@link ServiceException}
     */
    public static CompletableFuture<List<CommentThread>> read(ThalwegClient client, String id) {
        return Internal.read(client, id, INTERNAL, InternalThreads::stored).exceptionally(failure -> {
            if ((failure instanceof CompletionException ? failure.getCause()
                    : failure) instanceof ServiceException refusal && refusal.failure().code() == 404) {
                return List.of();
            }
            throw failure instanceof CompletionException wrapped ? wrapped : new CompletionException(failure);
        }).thenApplyAsync(threads -> threads.isEmpty() ? List.<CommentThread>of() : locate(client, id, threads),
                task -> Thread.ofVirtual().name("thalweg-internal-threads").start(task));
    }

    private static List<Stored> stored(Parts parts) {
        return parts.comments().stored(any -> true).entrySet().stream().map(thread -> new Stored(thread.getValue(),
                parts.comments().resolution(thread.getKey()), Place.read(parts.places().get(thread.getKey()))))
                .toList();
    }

    /* Blocks. */
    private static List<CommentThread> locate(ThalwegClient client, String id, List<Stored> threads) {
        int now = client.pointAt(id, LATEST).join();
        int oldest = client.history(id, null, 1).join().oldest();
        int first = threads.stream().flatMap(thread -> Stream.ofNullable(thread.place())).mapToInt(Place::point)
                .filter(point -> point >= oldest).min().orElse(now);
        List<StoredEdit> edits = first < now ? client.changes(id, first, now).join() : List.of();
        try (SharedDocument<DocumentObjects> shared = client.openAt(id, now, SHARED).join()) {
            return shared.read(objects -> {
                Rows rows = new Rows(objects);
                Comments.Searches searches = new Comments.Searches();
                return threads.stream().map(thread -> {
                    Place place = thread.place();
                    Range range = place == null || place.point() < oldest || place.point() > now ? null
                            : follow(place, thread.comments().getFirst().quotation().text(), edits);
                    return Comments.read(thread.comments(), thread.resolved(), objects, rows, searches,
                            text -> range);
                }).sorted(Comments.TEXT_ORDER).toList();
            });
        }
    }

    /* Moves a range as an interval moves. */
    static Range follow(Place place, Handle text, List<StoredEdit> edits) {
        int from = place.range().from();
        int to = place.range().to();
        for (StoredEdit edit : edits) {
            for (Change change : edit.sequenceNumber() > place.point() ? edit.changes() : List.<Change>of()) {
                int at = change.position();
                if (!text.equals(change.structure()) || change.listsContent()) {
                    continue;
                }
                if (change.kind() == Change.Kind.INSERT) {
                    from += from >= at ? length(change.after()) : 0;
                    to = Math.max(from, to > at ? to + length(change.after()) : to);
                } else if (change.kind() == Change.Kind.REMOVE) {
                    from -= Math.clamp((long) from - at, 0, length(change.before()));
                    to -= Math.clamp((long) to - at, 0, length(change.before()));
                }
            }
        }
        return new Range(from, to);
    }

    private static int length(@Nullable JsonValue segment) {
        return segment instanceof JsonObject json && json.get("text") instanceof JsonString text ? text.value().length()
                : 1;
    }
}
