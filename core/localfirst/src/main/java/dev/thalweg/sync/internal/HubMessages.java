package dev.thalweg.sync.internal;

import dev.thalweg.ephemeral.EphemeralEntry;
import dev.thalweg.ephemeral.EphemeralState;
import dev.thalweg.ephemeral.internal.EphemeralJson;
import dev.thalweg.eventgraph.DocumentKind;
import dev.thalweg.eventgraph.EventRun;
import dev.thalweg.json.JsonCasts;
import dev.thalweg.json.JsonObject;
import dev.thalweg.json.JsonString;
import dev.thalweg.json.JsonValue;
import dev.thalweg.json.ProtocolException;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * The messages between a hub and its subscribers, as JSON. The hub sends {@code snapshot}, {@code ephemeral_diff},
 * {@code peer_left} and {@code events}; subscribers send {@code join} and {@code ephemeral_update}.
 *
 * <p>The format follows mizchi/converge with two differences: a diff has its namespaces in a member {@code entries}, so
 * that a namespace may be called {@code type}, and there is one snapshot for all namespaces.
 */
public final class HubMessages {
    private static final String TOKEN_EXPIRING = "token_expiring";

    private HubMessages() {}

    private static JsonObject.Builder message(String type) {
        return JsonObject.builder().put("type", type);
    }

    /** Returns {@code {"type":"snapshot","entries":{namespace:{key:entry}},"left":{peer:clock}}}. */
    public static JsonObject snapshot(EphemeralState state) {
        return of("snapshot", state);
    }

    /** Returns whether a message that {@link #read} accepts is a {@link #snapshot}. */
    public static boolean isSnapshot(JsonValue json) {
        return json instanceof JsonObject object && object.get("type") instanceof JsonString type
                && type.value().equals("snapshot");
    }

    /** Returns {@code {"type":"ephemeral_diff","entries":{namespace:{key:entry}},"left":{peer:clock}}}. */
    public static JsonObject diff(EphemeralState state) {
        return of("ephemeral_diff", state);
    }

    private static JsonObject of(String type, EphemeralState state) {
        JsonObject json = EphemeralJson.state(state);
        JsonObject.Builder message = message(type);
        for (int i = 0; i < json.size(); i++) {
            message.put(json.name(i), json.value(i));
        }
        return message.build();
    }

    /**
     * Returns {@code {"type":"peer_left","peer_id","clock"}}: removes the peer's entries up to that clock, 0 if it has
     * none.
     */
    public static JsonObject left(String peer, int clock) {
        return message("peer_left").put("peer_id", peer).put("clock", clock).build();
    }

    /** Returns {@code {"type":"events","events":[run],"kind"}}, without {@code kind} for tables. */
    public static JsonObject events(DocumentKind kind, List<EventRun> runs) {
        return SyncJson.putKind(message("events").put("events", EventRun.toJson(runs)), kind).build();
    }

    /**
     * Returns {@code {"type":"join","token","kind"}}, the first message of a subscriber.
     *
     * @param kind the kind of document that the subscriber expects, or null for any
     */
    public static JsonObject join(String token, @Nullable DocumentKind kind) {
        return message("join").put("token", token).putIfPresent("kind", kind == null ? null : kind.label()).build();
    }

    /**
     * Returns {@code {"type":"join","token","kind","renews":true}}, the first message of a subscriber that responds to
     * {@link #tokenExpiring} with another such message and a new token.
     *
     * @param kind the kind of document that the subscriber expects, or null for any
     */
    public static JsonObject renewingJoin(String token, @Nullable DocumentKind kind) {
        return message("join").put("token", token).putIfPresent("kind", kind == null ? null : kind.label())
                .put("renews", true).build();
    }

    /** Returns whether a message is a {@link #renewingJoin}. */
    public static boolean renews(JsonValue json) {
        return json instanceof JsonObject object && JsonValue.of("join").equals(object.get("type"))
                && JsonValue.of(true).equals(object.get("renews"));
    }

    /**
     * Returns {@code {"type":"token_expiring","seconds"}}, which requests a new token before the server closes the
     * connection.
     */
    public static JsonObject tokenExpiring(double seconds) {
        return message(TOKEN_EXPIRING).put("seconds", seconds).build();
    }

    /** Adds a request for binary messages to a join message, and the first pull if there is one. */
    public static JsonObject askForBinary(JsonObject join, @Nullable JsonObject pull) {
        JsonObject binary = join.with("binary", JsonValue.of(Frames.VERSION));
        return pull == null ? binary : binary.with("pull", pull);
    }

    /** Returns whether a message is a {@link #welcome}. */
    public static boolean isWelcome(JsonObject message) {
        return JsonValue.of("welcome").equals(message.get("type"));
    }

    /** Returns {@code {"type":"welcome","binary","writes","now"}}, which accepts binary messages. */
    public static JsonObject welcome(boolean writes, double now) {
        return message("welcome").put("binary", Frames.VERSION).put("writes", writes).put("now", now).build();
    }

    /** Returns whether a message is {@link #tokenExpiring}. */
    public static boolean isTokenExpiring(JsonValue json) {
        return json instanceof JsonObject object && JsonValue.of(TOKEN_EXPIRING).equals(object.get("type"));
    }

    /**
     * A request to subscribe.
     *
     * @param token the token for the document
     * @param kind the kind of document that the subscriber expects, or null for any
     */
    public record Join(String token, @Nullable DocumentKind kind) {}

    /**
     * Reads {@link #join}.
     *
     * @throws ProtocolException if it is another message
     */
    public static Join readJoin(JsonValue json) throws ProtocolException {
        JsonObject object = JsonCasts.object(json, "a message");
        if (!object.string("type").equals("join")) {
            throw new ProtocolException("the first message must be of type join");
        }
        String kind = object.optionalString("kind");
        return new Join(object.string("token"), kind == null ? null : DocumentKind.read(kind));
    }

    /** Returns {@code {"type":"ephemeral_update","ns","entries":{key:entry}}}. */
    public static JsonObject update(String namespace, Map<String, EphemeralEntry> entries) {
        return message("ephemeral_update").put("ns", namespace).put("entries", EphemeralJson.namespace(entries))
                .build();
    }

    /**
     * Reads {@link #update}.
     *
     * @param peer the peer that sent the message; it may write only its own entries
     * @param now the current time, which replaces later timestamps of clocks that are ahead
     */
    public static EphemeralState readUpdate(JsonValue json, String peer, double now) throws ProtocolException {
        JsonObject object = JsonCasts.object(json, "a message");
        String type = object.string("type");
        if (!type.equals("ephemeral_update")) {
            throw new ProtocolException("type must be ephemeral_update, was " + type);
        }
        Map<String, Map<String, EphemeralEntry>> entries = EphemeralJson
                .readEntries(JsonObject.of(object.string("ns"), object.object("entries")));
        for (Map<String, EphemeralEntry> keys : entries.values()) {
            for (Map.Entry<String, EphemeralEntry> each : keys.entrySet()) {
                EphemeralEntry entry = each.getValue();
                if (!entry.peer().equals(peer)) {
                    throw new ProtocolException("peer " + peer + " cannot write an entry of " + entry.peer());
                }
                each.setValue(new EphemeralEntry(entry.value(), Math.min(entry.timestamp(), now), entry.clock(), peer));
            }
        }
        return new EphemeralState(entries, new TreeMap<>());
    }

    /** A message from a hub. */
    public sealed interface Told {
        /** A snapshot or an update of presence. */
        record Presence(EphemeralState state) implements Told {}

        /**
         * New events.
         *
         * @param kind the kind of document that they belong to
         * @param runs the events, dependencies first
         */
        record Events(DocumentKind kind, List<EventRun> runs) implements Told {
            /** Copies the list. */
            public Events {
                runs = List.copyOf(runs);
            }
        }
    }

    private static Told.Events events(JsonObject message) throws ProtocolException {
        DocumentKind kind = SyncJson.readKind(message);
        return new Told.Events(kind, SyncJson.readEvents(kind, message));
    }

    /**
     * Reads a message from a hub.
     *
     * @throws ProtocolException if it is invalid or of an unknown type
     */
    public static Told read(JsonValue json) throws ProtocolException {
        JsonObject object = JsonCasts.object(json, "a message");
        String type = object.string("type");
        return switch (type) {
            case "snapshot", "ephemeral_diff" -> new Told.Presence(EphemeralJson.readState(object));
            case "peer_left" -> {
                int clock = object.integer("clock", 0, Integer.MAX_VALUE - 1);
                yield new Told.Presence(new EphemeralState(Map.of(),
                        clock == 0 ? Map.of() : Map.of(object.string("peer_id"), clock)));
            }
            case "events" -> events(object);
            default -> throw new ProtocolException("unknown type of message: " + type);
        };
    }
}
