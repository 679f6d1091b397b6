package dev.thalweg.web.local.editor;

import dev.thalweg.ephemeral.EphemeralState;
import dev.thalweg.ephemeral.internal.EphemeralJson;
import dev.thalweg.eventgraph.DocumentKind;
import dev.thalweg.eventgraph.EventRun;
import dev.thalweg.eventgraph.internal.TableJson;
import dev.thalweg.json.JsonArray;
import dev.thalweg.json.JsonCasts;
import dev.thalweg.json.JsonLimits;
import dev.thalweg.json.JsonObject;
import dev.thalweg.json.JsonValue;
import dev.thalweg.json.ProtocolException;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/** A message between the replicas of a text in one browser. */
sealed interface Message {
    /** The maximum depth and length of a message. */
    JsonLimits LIMITS = new JsonLimits(64, 64 * 1024 * 1024);

    /** Returns the agent of the sender. */
    String from();

    /**
     * The version vector of the sender.
     *
     * @param wish the requested response
     */
    record Has(String from, Map<String, Integer> versions, Wish wish) implements Message {
        /** Copies the map. */
        public Has {
            versions = new TreeMap<>(versions);
        }
    }

    /** The response that a version vector requests. */
    enum Wish {
        /** None. */
        NONE,
        /** The events that the sender is missing. */
        EVENTS,
        /**
         * The events that the sender is missing, and the version vectors of replicas that are missing events
         * themselves.
         */
        EXCHANGE;

        static Wish read(String name) throws ProtocolException {
            return switch (name) {
                case "none" -> NONE;
                case "events" -> EVENTS;
                case "exchange" -> EXCHANGE;
                default -> throw new ProtocolException("wish must be none, events or exchange, was " + name);
            };
        }

        String text() {
            return switch (this) {
                case NONE -> "none";
                case EVENTS -> "events";
                case EXCHANGE -> "exchange";
            };
        }
    }

    /** Events, each after its parents. */
    record Events(String from, List<EventRun> runs) implements Message {
        /** Copies the list. */
        public Events {
            runs = List.copyOf(runs);
        }
    }

    /** The ephemeral state of the sender, which contains the carets. */
    record Presence(String from, EphemeralState state) implements Message {}

    /** Encodes {@code {"type":"has","from","versions":{agent:count},"wish"}}. */
    static String has(String from, Map<String, Integer> versions, Wish wish) {
        return message("has", from).put("versions", TableJson.known(versions)).put("wish", wish.text()).build()
                .toJson();
    }

    /** Encodes {@code {"type":"events","from","events":[run]}}. */
    static String events(String from, JsonArray runs) {
        return message("events", from).put("events", runs).build().toJson();
    }

    /** Encodes {@code {"type":"presence","from","state"}}. */
    static String presence(String from, EphemeralState state) {
        return message("presence", from).put("state", EphemeralJson.state(state)).build().toJson();
    }

    private static JsonObject.Builder message(String type, String from) {
        return JsonObject.builder().put("type", type).put("from", from);
    }

    /** Decodes a message. */
    static Message read(String text) throws ProtocolException {
        JsonObject json = JsonCasts.object(JsonValue.parse(text, LIMITS), "a message");
        String from = json.string("from");
        String type = json.string("type");
        return switch (type) {
            case "has" -> new Has(from, TableJson.readKnown(json.require("versions")),
                    Wish.read(json.string("wish")));
            case "events" -> new Events(from, EventRun.read(DocumentKind.TEXT, json.require("events")));
            case "presence" -> new Presence(from, EphemeralJson.readState(json.require("state")));
            default -> throw new ProtocolException("a message of type " + type);
        };
    }
}
