package dev.thalweg.sync.internal;

import dev.thalweg.eventgraph.DocumentKind;
import dev.thalweg.eventgraph.EventId;
import dev.thalweg.eventgraph.EventRun;
import dev.thalweg.eventgraph.internal.TableJson;
import dev.thalweg.json.JsonArray;
import dev.thalweg.json.JsonCasts;
import dev.thalweg.json.JsonLimits;
import dev.thalweg.json.JsonObject;
import dev.thalweg.json.JsonValue;
import dev.thalweg.json.ProtocolException;
import dev.thalweg.sync.PullReply;
import dev.thalweg.sync.PushReply;
import dev.thalweg.sync.SyncState;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * The JSON format of requests to a hub and their responses, compatible with mizchi/converge. Extensions are
 * {@code peer_id} of a push, {@code limit} of a pull, {@code has_more} and {@code versions} of its response, and
 * {@code kind} in all messages that are not about tables.
 */
public final class SyncJson {
    /** The limits for the nesting and length of requests and responses. */
    public static final JsonLimits LIMITS = new JsonLimits(256, 128 * 1024 * 1024);

    private SyncJson() {}

    /** Adds the kind of document, unless it is tables. */
    static JsonObject.Builder putKind(JsonObject.Builder message, @Nullable DocumentKind kind) {
        return message.putIfPresent("kind", kind == null || kind == DocumentKind.TABLES ? null : kind.label());
    }

    /**
     * Reads the kind of document; tables if there is none.
     *
     * @throws ProtocolException if the kind is unknown
     */
    public static DocumentKind readKind(JsonObject message) throws ProtocolException {
        String kind = message.optionalString("kind");
        return kind == null ? DocumentKind.TABLES : DocumentKind.read(kind);
    }

    /** Writes {@code {"frontier","versions","kind"}}. */
    public static JsonObject state(SyncState state) {
        return putKind(JsonObject.builder().put("frontier", TableJson.ids(state.frontier()))
                .put("versions", TableJson.known(state.versions())), state.kind()).build();
    }

    private static SyncState readState(JsonObject object, String frontier) throws ProtocolException {
        List<EventId> ids = TableJson.readIds(object.array(frontier));
        Map<String, Integer> versions = TableJson.readKnown(object.object("versions"));
        return new SyncState(versions.isEmpty() ? null : readKind(object), ids, versions);
    }

    /**
     * Reads {@link #state}.
     *
     * @throws ProtocolException if it is invalid
     */
    public static SyncState readState(JsonValue json) throws ProtocolException {
        return readState(JsonCasts.object(json, "a state"), "frontier");
    }

    /** Writes {@code {"peer_id","events","kind"}}. */
    public static JsonObject push(DocumentKind kind, String peer, List<EventRun> events) {
        return putKind(JsonObject.builder().put("peer_id", peer).put("events", EventRun.toJson(events)), kind).build();
    }

    /** Reads the peer that sends a push; empty if there is none. */
    public static String readPeer(JsonObject push) throws ProtocolException {
        String peer = push.optionalString("peer_id");
        return peer == null ? "" : peer;
    }

    /**
     * Reads the events of a push or of the response to a pull.
     *
     * @param kind the kind of document that they belong to
     * @throws ProtocolException if they are invalid
     */
    public static List<EventRun> readEvents(DocumentKind kind, JsonObject message) throws ProtocolException {
        return EventRun.read(kind, message.array("events"));
    }

    /** Writes {@code {"ok":true,"merge_ops","waiting","refused"}}, the last member only if entries were rejected. */
    public static JsonObject pushReply(PushReply reply) {
        List<JsonValue> refused = new ArrayList<>();
        reply.refused().forEach(why -> refused.add(JsonValue.of(why)));
        return JsonObject.builder().put("ok", true).put("merge_ops", reply.changes()).put("waiting", reply.waiting())
                .putIfPresent("refused", refused.isEmpty() ? null : new JsonArray(refused)).build();
    }

    /**
     * Reads {@link #pushReply}.
     *
     * @throws ProtocolException if it is invalid
     */
    public static PushReply readPushReply(JsonValue json) throws ProtocolException {
        JsonObject object = JsonCasts.object(json, "a response");
        List<String> refused = new ArrayList<>();
        for (JsonValue why : object.has("refused") ? object.array("refused").values() : List.<JsonValue>of()) {
            refused.add(JsonCasts.string(why, "a refusal"));
        }
        return new PushReply(object.integer("merge_ops", 0, Integer.MAX_VALUE),
                object.optionalInteger("waiting", 0, Integer.MAX_VALUE, 0), refused);
    }

    /** Writes {@code {"known_peers","limit","kind"}}. */
    public static JsonObject pull(DocumentKind kind, Map<String, Integer> known, int limit) {
        return putKind(JsonObject.builder().put("known_peers", TableJson.known(known)).put("limit", limit), kind)
                .build();
    }

    /**
     * Reads the version vector of a pull.
     *
     * @throws ProtocolException if it is invalid
     */
    public static Map<String, Integer> readKnown(JsonObject pull) throws ProtocolException {
        return TableJson.readKnown(pull.object("known_peers"));
    }

    /** Reads the largest number of events for a pull. */
    public static int readLimit(JsonObject pull) throws ProtocolException {
        return pull.optionalInteger("limit", 1, Integer.MAX_VALUE, Integer.MAX_VALUE);
    }

    /** Writes {@code {"events","server_frontier","versions","has_more","kind"}}. */
    public static JsonObject pullReply(PullReply reply) {
        return putKind(JsonObject.builder().put("events", EventRun.toJson(reply.events()))
                .put("server_frontier", TableJson.ids(reply.state().frontier()))
                .put("versions", TableJson.known(reply.state().versions())).put("has_more", reply.more()),
                reply.state().kind()).build();
    }

    /**
     * Reads {@link #pullReply}.
     *
     * @param kind the requested kind of document
     * @throws ProtocolException if it is invalid
     */
    public static PullReply readPullReply(DocumentKind kind, JsonValue json) throws ProtocolException {
        JsonObject object = JsonCasts.object(json, "a response");
        return new PullReply(readEvents(kind, object), readState(object, "server_frontier"),
                object.optionalBool("has_more", false));
    }
}
