package dev.thalweg.dds;

import dev.thalweg.json.JsonArray;
import dev.thalweg.json.JsonObject;
import dev.thalweg.json.JsonString;
import dev.thalweg.json.JsonValue;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** What an edit that the document lacks has done, and where. */
public final class EditPlace {
    private final JsonObject json;
    private final @Nullable Object subject;
    private final @Nullable Object step;

    /** Creates a place from the result of {@link #toJson}. */
    public EditPlace(JsonObject json) {
        this(json, null, null);
    }

    /**
     * Creates a place with objects that only its kernel understands, and that no store keeps. Not API.
     *
     * @param subject the node or field, also if it has no identifier
     * @param step    what the kernel needs to make the edit again
     */
    public EditPlace(JsonObject json, @Nullable Object subject, @Nullable Object step) {
        this.json = json;
        this.subject = subject;
        this.step = step;
    }

    /** Returns the same place with other members. Not API. */
    public EditPlace with(JsonObject members) {
        return new EditPlace(members, subject, step);
    }

    /**
     * Returns {@code set}, {@code insert}, {@code remove} or {@code move}. Any other edit, such as a format or an increment,
     * is a {@code change}.
     */
    public String action() {
        return json.get("action") instanceof JsonString action ? action.value() : "";
    }

    /** Returns the key of the initial object, or null if a handle leads to the data structure. */
    public @Nullable String part() {
        return json.get("part") instanceof JsonString part ? part.value() : null;
    }

    /** Returns the keys and indexes inside the data structure, as the author saw it. A move has those of its destination. */
    public List<JsonValue> path() {
        return json.get("path") instanceof JsonArray path ? path.values() : List.of();
    }

    /** Returns for each step of the path the identifier of the node there, or an empty string. Only trees have any. */
    public List<String> identifiers() {
        List<String> identifiers = new ArrayList<>();
        if (json.get("identifiers") instanceof JsonArray all) {
            all.values().forEach(each -> identifiers.add(each instanceof JsonString text ? text.value() : ""));
        }
        return identifiers;
    }

    /** Returns what was written, or the simple fields of the node that was removed or moved. A secret has none. */
    public @Nullable JsonValue value() {
        return json.get("value");
    }

    /**
     * Returns what names the same key, field or node in every state of its data structure, or null if only a position does.
     * Not API.
     */
    public @Nullable List<JsonValue> address() {
        List<JsonValue> path = path();
        List<String> identifiers = identifiers();
        List<JsonValue> address = new ArrayList<>();
        for (int i = path.size() - 1; i >= 0; i--) {
            if (i < identifiers.size() && !identifiers.get(i).isEmpty()) {
                address.add(0, JsonArray.of(JsonValue.of(identifiers.get(i))));
                break;
            } else if (!(path.get(i) instanceof JsonString)) {
                return null;
            }
            address.add(0, path.get(i));
        }
        return address;
    }

    /** Returns the argument of the constructor. Not API. */
    public @Nullable Object step() {
        return step;
    }

    /** Returns the argument of the constructor. Not API. */
    public @Nullable Object subject() {
        return subject;
    }

    /** Returns the form in which JavaScript and stores have it. */
    public JsonObject toJson() {
        return json;
    }

    @Override
    public boolean equals(@Nullable Object other) {
        return other instanceof EditPlace place && json.equals(place.json);
    }

    @Override
    public int hashCode() {
        return json.hashCode();
    }

    @Override
    public String toString() {
        return json.toJson();
    }
}
