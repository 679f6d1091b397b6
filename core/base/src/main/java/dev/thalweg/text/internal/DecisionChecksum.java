package dev.thalweg.text.internal;

import dev.thalweg.json.JsonArray;
import dev.thalweg.json.JsonNull;
import dev.thalweg.json.JsonObject;
import dev.thalweg.json.JsonString;
import dev.thalweg.json.JsonValue;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;

/**
 * The checksum of the attributes that a decision on a suggestion covers; see docs/specifications/suggestions.md. Its
 * author chooses the factor at random, so that nobody can prepare other attributes with the same sum.
 */
public final class DecisionChecksum {
    /** The largest prime below 2^26. All products are exact in a double. */
    public static final int MODULUS = 67_108_859;

    private final String id;
    private final int factor;
    private double sum = 1;
    /* The attributes of the latest characters, and their number. */
    private JsonValue covered = JsonNull.NULL;
    private int length;

    /** @param factor from 0 to below {@link #MODULUS} */
    public DecisionChecksum(String id, int factor) {
        this.id = id;
        this.factor = factor;
    }

    /** Adds the next characters that have a tag of the suggestion. */
    public void add(JsonObject attributes, int characters) {
        JsonObject.Builder formats = JsonObject.builder();
        boolean inserted = false;
        for (int i = 0; i < attributes.size(); i++) {
            String key = attributes.name(i);
            JsonObject tag = SuggestionKeys.pendingTag(attributes, key);
            if (tag != null && SuggestionKeys.id(tag).equals(id)) {
                inserted |= key.equals(SuggestionKeys.INSERTION);
                if (key.startsWith(SuggestionKeys.FORMAT)) {
                    formats.put(key, JsonArray.of(SuggestionKeys.before(tag),
                            Objects.requireNonNullElse(tag.get("after"), JsonNull.NULL)));
                }
            }
        }
        JsonValue next = JsonArray.of(inserted ? SuggestionKeys.baseAttributes(attributes) : JsonNull.NULL,
                formats.build());
        if (!next.equals(covered)) {
            flush();
            covered = next;
        }
        length += characters;
    }

    /** Returns the factor and the sum. Call it after all characters have been added. */
    public JsonArray finish() {
        flush();
        return JsonArray.of(JsonValue.of(factor), JsonValue.of(sum));
    }

    private void flush() {
        if (length > 0) {
            add(JsonArray.of(JsonValue.of(length), covered));
            length = 0;
        }
    }

    private void add(JsonValue value) {
        if (value instanceof JsonObject object) {
            List<String> names = new ArrayList<>();
            for (int i = 0; i < object.size(); i++) {
                names.add(object.name(i));
            }
            names.sort(String::compareTo);
            add("{");
            for (String name : names) {
                add(JsonValue.of(name));
                add(Objects.requireNonNull(object.get(name)));
            }
            add("}");
        } else if (value instanceof JsonArray array) {
            add("[");
            array.values().forEach(this::add);
            add("]");
        } else {
            add(value instanceof JsonString text ? "\"" + text.value().length() + ":" + text.value()
                    : value.toJson() + ",");
        }
    }

    private void add(String text) {
        for (int i = 0; i < text.length(); i++) {
            sum = (sum * factor + text.charAt(i)) % MODULUS;
        }
    }
}
