package dev.thalweg.jvm;

import dev.thalweg.json.JsonArray;
import dev.thalweg.json.JsonCasts;
import dev.thalweg.json.JsonObject;
import dev.thalweg.json.JsonValue;
import dev.thalweg.json.ProtocolException;
import dev.thalweg.jvm.internal.ManagementRequest;
import java.util.ArrayList;
import java.util.List;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * One consumer of a feed, in which the service lists the documents that have changed since they were reported as handled.
 * One consumer of a name is active at a time. Thread-safe.
 */
final class Feed {
    private static final int MAX_NAME = 100;

    /** A document in the feed, and how far it has been handled. */
    record Entry(String id, double mark, double created, int sequenceNumber) {
        JsonValue toJson() {
            return JsonObject.builder().put("id", id).put("mark", mark).put("created", created)
                    .put("sequenceNumber", sequenceNumber).build();
        }
    }

    /** @param backlog negative if the service has not counted it */
    record Page(boolean active, List<Entry> entries, @Nullable String next, long backlog) {
        static Page read(JsonObject json) throws ProtocolException {
            List<Entry> entries = new ArrayList<>();
            for (JsonValue value : json.array("documents").values()) {
                JsonObject entry = JsonCasts.object(value, "document");
                entries.add(new Entry(entry.string("id"), entry.number("mark"), entry.number("created"),
                        entry.integer("sequenceNumber", 0, Integer.MAX_VALUE)));
            }
            return new Page(json.optionalBool("active", false), entries, json.optionalString("next"),
                    json.has("backlog") ? (long) json.number("backlog") : -1);
        }
    }

    private final DocumentManager manager;
    private final String name;
    private final long pauseMillis;
    private final String consumer = UUID.randomUUID().toString();

    /** @param pauseMillis for how long a document must have been unchanged to be listed */
    Feed(DocumentManager manager, String name, long pauseMillis) {
        this.manager = manager;
        this.name = name;
        this.pauseMillis = pauseMillis;
    }

    /** Returns the name of a projection or migration, or throws an {@link IllegalArgumentException}. */
    static String checkedName(String kind, String name) {
        if (name.length() > MAX_NAME || !name.matches("[A-Za-z0-9][A-Za-z0-9._-]*")) {
            throw new IllegalArgumentException(
                    "the name of a " + kind + " must have 1 to " + MAX_NAME + " letters, digits,"
                            + " dots, hyphens and underscores, beginning with a letter or digit, was '" + name + "'");
        }
        return name;
    }

    /** Returns the name of a migration's feed, which no projection can have. */
    static String ofMigration(String name) {
        return "migration:" + name;
    }

    /**
     * Reports entries as handled, and returns a page of the pending ones.
     *
     * @param release whether this consumer stops, so that another one can continue at once
     * @param stored  is called before the future completes, even if nobody waits for it any more
     */
    CompletableFuture<Page> poll(List<Entry> handled, String after, boolean release, Consumer<Page> stored) {
        JsonObject body = JsonObject.builder().put("consumer", consumer).put("after", after)
                .put("pause", pauseMillis).put("release", release)
                .put("handled", new JsonArray(handled.stream().map(Entry::toJson).toList())).build();
        return manager.ofTenant(ManagementRequest.POLL_FEED, name, body, json -> {
            Page page = Page.read(json);
            stored.accept(page);
            return page;
        });
    }
}
