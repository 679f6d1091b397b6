package dev.thalweg.e2e.support;

import dev.thalweg.json.JsonArray;
import dev.thalweg.json.JsonNull;
import dev.thalweg.json.JsonNumber;
import dev.thalweg.json.JsonObject;
import dev.thalweg.json.JsonString;
import dev.thalweg.json.JsonValue;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.Nullable;

/**
 * A document in a {@link StockClient}. Objects are identified by the keys of the schema, or by the names that the test
 * gave them.
 */
public final class StockDocument {
    private final StockClient client;
    private final String name;

    StockDocument(StockClient client, String name) {
        this.client = client;
        this.name = name;
    }

    StockClient client() {
        return client;
    }

    /**
     * Attaches the document to the service.
     *
     * @return its id
     */
    public String attach() {
        return text(ask("attach"));
    }

    /** Calls a method of an object and waits for the result. */
    public JsonValue call(String object, String method, @Nullable Object... values) {
        return ((JsonArray) turn(List.of(line(object, method, values)))).get(0);
    }

    /** Calls a method of an object. */
    public CompletableFuture<JsonValue> begin(String object, String method, @Nullable Object... values) {
        return client.begin("call", details().put("calls", JsonArray.of(line(object, method, values))).build());
    }

    /** Performs several calls in one turn, which the client sends as one batch. */
    public JsonValue turn(List<JsonValue> calls) {
        return client.ask("call", details().put("calls", new JsonArray(calls)).build());
    }

    /** Returns one call for {@link #turn}. */
    public static JsonValue line(String object, String method, @Nullable Object... values) {
        List<JsonValue> line = new ArrayList<>(List.of(JsonValue.of(object), JsonValue.of(method)));
        for (Object value : values) {
            line.add(json(value));
        }
        return new JsonArray(line);
    }

    /** Returns the visible state of all objects by name. */
    public JsonObject state() {
        return (JsonObject) ask("state");
    }

    /** Returns the visible state of one object. */
    public JsonValue state(String object) {
        JsonValue state = state().get(object);
        return state == null ? JsonNull.NULL : state;
    }

    /** Creates an object and stores its handle in a map. */
    public void make(String kind, String object, String map, String key) {
        client.ask("make", details().put("type", kind).put("name", object).put("map", map).put("key", key).build());
    }

    /** Opens an object by its handle in a map. */
    public void find(String kind, String object, String map, String key) {
        client.ask("find", details().put("type", kind).put("name", object).put("map", map).put("key", key).build());
    }

    /** Uploads a text as an attachment and stores its handle in a map. */
    public void upload(String text, String map, String key) {
        client.ask("upload", details().put("text", text).put("map", map).put("key", key).build());
    }

    /** Returns the text of an attachment whose handle is in a map. */
    public String download(String map, String key) {
        return text(client.ask("download", details().put("map", map).put("key", key).build()));
    }

    /**
     * Returns the connection state: whether it is connected, dirty or closed, the error, and the last sequence number.
     */
    public JsonObject connection() {
        return (JsonObject) ask("connection");
    }

    /** Returns the number of the last message that it has processed. */
    public int sequenceNumber() {
        return (int) ((JsonNumber) Objects.requireNonNull(connection().get("sequenceNumber"))).value();
    }

    public void connected() {
        ask("connected");
    }

    public void saved() {
        ask("saved");
    }

    public void connect() {
        ask("connect");
    }

    public void disconnect() {
        ask("disconnect");
    }

    /** Returns the number of members in the audience. */
    public int members() {
        return (int) ((JsonNumber) ask("members")).value();
    }

    public void listen() {
        ask("listen");
    }

    public void signal(String type, Object content) {
        client.ask("signal", details().put("type", type).put("content", json(content)).build());
    }

    public JsonArray signals() {
        return (JsonArray) ask("signals");
    }

    /** Sets this client's value in Fluid's presence. */
    public void present(Object value) {
        client.ask("present", details().put("value", json(value)).build());
    }

    /** Returns the presence values of the other clients. */
    public JsonArray presences() {
        return (JsonArray) ask("presences");
    }

    public void dispose() {
        ask("dispose");
    }

    private JsonValue ask(String command) {
        return client.ask(command, details().build());
    }

    private JsonObject.Builder details() {
        return JsonObject.builder().put("doc", name);
    }

    private static String text(JsonValue value) {
        return ((JsonString) value).value();
    }

    private static JsonValue json(@Nullable Object value) {
        return switch (value) {
            case null -> JsonNull.NULL;
            case JsonValue json -> json;
            case String text -> JsonValue.of(text);
            case Boolean truth -> JsonValue.of(truth);
            case Number number -> JsonValue.of(number.doubleValue());
            default -> throw new IllegalArgumentException("no JSON for " + value.getClass());
        };
    }
}
