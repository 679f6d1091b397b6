package dev.thalweg.jvm.internal.projection;

import dev.thalweg.json.JsonArray;
import dev.thalweg.json.JsonCasts;
import dev.thalweg.json.JsonObject;
import dev.thalweg.json.JsonValue;
import dev.thalweg.json.ProtocolException;
import dev.thalweg.jvm.internal.FeedReader;
import dev.thalweg.jvm.internal.ManagementRequest;
import dev.thalweg.jvm.internal.client.DocumentManager;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;

/** Reads a feed of the client's tenant with requests to its service. */
public final class Feed implements FeedReader {
    private static final int MAX_NAME = 100;

    private final DocumentManager manager;
    private final String name;
    private final long pauseMillis;
    private final String consumer = UUID.randomUUID().toString();
    private final long started = System.currentTimeMillis();

    /** @param pauseMillis for how long a document must have been unchanged to be listed */
    public Feed(DocumentManager manager, String name, long pauseMillis) {
        this.manager = manager;
        this.name = name;
        this.pauseMillis = pauseMillis;
    }

    /** Returns the name of a projection or migration, or throws an {@link IllegalArgumentException}. */
    public static String checkedName(String kind, String name) {
        if (name.length() > MAX_NAME || !name.matches("[A-Za-z0-9][A-Za-z0-9._-]*")) {
            throw new IllegalArgumentException(
                    "the name of a " + kind + " must have 1 to " + MAX_NAME + " letters, digits,"
                            + " dots, hyphens and underscores, beginning with a letter or digit, was '" + name + "'");
        }
        return name;
    }

    /** Returns the name of a migration's feed, which no projection can have. */
    public static String ofMigration(String name) {
        return "migration:" + name;
    }

    @Override
    public CompletableFuture<Page> poll(List<Entry> handled, String after, boolean release) {
        JsonObject body = JsonObject.builder().put("consumer", consumer).put("after", after)
                .put("pause", pauseMillis).put("release", release).put("started", started)
                .put("handled", new JsonArray(handled.stream().map(Feed::toJson).toList())).build();
        return manager.ofTenant(ManagementRequest.POLL_FEED, name, body, Feed::read);
    }

    private static JsonValue toJson(Entry entry) {
        return JsonObject.builder().put("id", entry.id()).put("mark", entry.mark()).put("created", entry.created())
                .put("sequenceNumber", entry.sequenceNumber()).build();
    }

    private static Page read(JsonObject json) throws ProtocolException {
        List<Entry> entries = new ArrayList<>();
        for (JsonValue value : json.array("documents").values()) {
            JsonObject entry = JsonCasts.object(value, "document");
            entries.add(new Entry(DocumentId.own(entry.string("id")), entry.number("mark"), entry.number("created"),
                    entry.integer("sequenceNumber", 0, Integer.MAX_VALUE)));
        }
        return new Page(json.optionalBool("active", false), entries, json.optionalString("next"),
                json.has("backlog") ? (long) json.number("backlog") : -1,
                Instant.ofEpochMilli(json.has("started") ? (long) json.number("started") : 0));
    }
}
