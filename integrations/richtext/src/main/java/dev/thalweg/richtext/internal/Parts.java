package dev.thalweg.richtext.internal;

import dev.thalweg.json.JsonArray;
import dev.thalweg.json.JsonNull;
import dev.thalweg.json.JsonObject;
import dev.thalweg.json.JsonValue;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The parts of docs/specifications/rich-text.md: keys of their own for the attributes of containers and marks, so that
 * concurrent changes of different ones merge. All other classes see only combined values.
 */
public final class Parts {
    private static final String PATH = "path";
    private static final String CHECK = "$";
    private static final String TEXT_STYLE = "textStyle";

    private final JsonObject stored;
    private final String key;
    /* What the parts apply to. The whole value may contain a change that has been undone. */
    private final JsonValue base;
    /* The parts that count, by name and without their base: [value], or [] for a removal. */
    private final JsonObject parts;

    private Parts(JsonObject stored, String key) {
        this.stored = stored;
        this.key = key;
        JsonValue whole = orNull(stored.get(key));
        JsonArray check = stored.get(key + "." + CHECK) instanceof JsonArray array ? array : JsonArray.of(whole, whole);
        boolean replaced = check.size() < 2 || !check.get(1).equals(whole);
        base = replaced ? whole : check.get(0);
        JsonObject.Builder found = JsonObject.builder();
        for (String name : replaced ? List.<String>of() : storedNames()) {
            if (!name.equals(CHECK) && stored.get(key + "." + name) instanceof JsonArray part && part.size() > 0
                    && part.get(0).equals(base)) {
                found.put(name, part.size() > 1 ? JsonArray.of(part.get(1)) : JsonArray.EMPTY);
            }
        }
        parts = found.build();
    }

    /** Returns stored attributes with their parts applied, and without parts. */
    public static JsonObject combine(JsonObject stored) {
        if (stored.size() == 0) {
            return stored;
        }
        JsonObject wholes = Attributes.filter(stored, key -> !isPart(key, stored.get(key)));
        if (wholes.size() == stored.size()) {
            return stored;
        }
        JsonObject combined = wholes;
        for (String key : Stream.concat(Attributes.names(wholes).stream(), Stream.of(Schema.IN, TEXT_STYLE)).distinct()
                .filter(Parts::canHaveParts).toList()) {
            JsonValue value = new Parts(stored, key).value();
            combined = value instanceof JsonNull ? Attributes.without(combined, key) : combined.with(key, value);
        }
        return combined;
    }

    private static boolean canHaveParts(String key) {
        return key.equals(Schema.IN) || !key.startsWith("$");
    }

    private static boolean isPart(String key, @Nullable JsonValue value) {
        return value instanceof JsonArray && isPartName(key);
    }

    /** Returns whether a key has the form of a part or a check. */
    public static boolean isPartName(String key) {
        return key.indexOf('.') > 0 && !key.startsWith("$.") && !key.startsWith("$null.");
    }

    private static JsonValue orNull(@Nullable JsonValue value) {
        return value == null ? JsonNull.NULL : value;
    }

    private List<String> storedNames() {
        return Attributes.names(stored).stream()
                .filter(name -> name.startsWith(key + ".") && isPart(name, stored.get(name)))
                .map(name -> name.substring(key.length() + 1)).toList();
    }

    private JsonValue value() {
        if (parts.size() == 0) {
            return base;
        } else if (key.equals(Schema.IN)) {
            JsonArray entries = containers(path(), parts);
            return entries.size() == 0 ? JsonNull.NULL : entries;
        }
        JsonObject members = apply(base instanceof JsonObject mark ? mark : JsonObject.EMPTY, parts, "");
        if (members.size() > 0) {
            return members;
        }
        return !key.equals(TEXT_STYLE) || Attributes.TRUE.equals(stored.get(key)) ? Attributes.TRUE : JsonNull.NULL;
    }

    private JsonArray path() {
        if (parts.get(PATH) instanceof JsonArray part && part.size() > 0 && part.get(0) instanceof JsonArray path) {
            return path;
        }
        return base instanceof JsonArray entries ? entries : JsonArray.EMPTY;
    }

    private static JsonArray containers(JsonArray path, JsonObject parts) {
        List<JsonValue> entries = new ArrayList<>(path.values());
        for (String type : types(entries)) {
            int last = lastIndex(entries, type);
            JsonObject entry = (JsonObject) entries.get(last);
            JsonObject attrs = apply(Attributes.object(entry, "attrs"), parts, type + ".");
            entries.set(last, attrs.size() == 0 ? Attributes.without(entry, "attrs") : entry.with("attrs", attrs));
        }
        return new JsonArray(entries);
    }

    private static JsonObject apply(JsonObject values, JsonObject parts, String prefix) {
        JsonObject applied = values;
        for (int i = 0; i < parts.size(); i++) {
            if (parts.name(i).startsWith(prefix) && parts.value(i) instanceof JsonArray part) {
                String name = parts.name(i).substring(prefix.length());
                applied = part.size() == 0 ? Attributes.without(applied, name) : applied.with(name, part.get(0));
            }
        }
        return applied;
    }

    private static @Nullable String type(JsonValue entry) {
        return entry instanceof JsonObject object ? Attributes.string(object, "type") : null;
    }

    private static List<String> types(List<JsonValue> entries) {
        return entries.stream().flatMap(entry -> Stream.ofNullable(type(entry))).distinct().toList();
    }

    private static int lastIndex(List<JsonValue> entries, String type) {
        int index = entries.size() - 1;
        while (index >= 0 && !type.equals(type(entries.get(index)))) {
            index--;
        }
        return index;
    }

    /** Returns the changes after which stored attributes combine to the wanted ones. Null removes an attribute. */
    public static JsonObject changes(JsonObject stored, JsonObject wanted) {
        JsonObject before = combine(stored);
        JsonObject changes = Attributes.difference(before, wanted);
        JsonObject.Builder all = JsonObject.builder();
        for (int i = 0; i < changes.size(); i++) {
            String key = changes.name(i);
            all.put(key, changes.value(i));
            if (canHaveParts(key)) {
                JsonObject keys = new Parts(stored, key).change(before, wanted);
                for (int j = 0; j < keys.size(); j++) {
                    all.put(key + "." + keys.name(j), keys.value(j));
                }
            }
        }
        return all.build();
    }

    /* Returns the changes of the stored parts, by name. */
    private JsonObject change(JsonObject before, JsonObject wanted) {
        if (key.equals(Schema.IN) && before.get(key) instanceof JsonArray old
                && wanted.get(key) instanceof JsonArray in) {
            return changeContainers(old, in);
        }
        JsonObject changed = key.equals(TEXT_STYLE)
                ? differing("", Attributes.object(before, key), Attributes.object(wanted, key))
                : JsonObject.EMPTY;
        return changed.size() == 0 || changed.has(CHECK) ? store(JsonNull.NULL, JsonObject.EMPTY, JsonObject.EMPTY)
                : store(JsonArray.of(base, orNull(wanted.get(key))), parts, changed);
    }

    private JsonObject changeContainers(JsonArray old, JsonArray wanted) {
        JsonObject changed = JsonObject.EMPTY;
        // The path gets the values that the remaining parts have replaced, so that these can still be undone.
        JsonObject kept = JsonObject.EMPTY;
        for (String type : types(wanted.values())) {
            JsonObject attrs = innermost(wanted, type);
            if (lastIndex(old.values(), type) >= 0) {
                JsonObject own = differing(type + ".", innermost(old, type), attrs);
                for (int i = 0; i < own.size(); i++) {
                    changed = changed.with(own.name(i), own.value(i));
                }
                for (String name : Stream.of(own, parts).flatMap(each -> Attributes.names(each).stream()).toList()) {
                    if (name.startsWith(type + ".")) {
                        kept = kept.with(name, part(innermost(path(), type), name.substring(type.length() + 1)));
                    }
                }
            }
        }
        JsonArray check = JsonArray.of(base, wanted);
        return containers(old, changed).equals(wanted) ? store(check, parts, changed)
                : store(check, kept, changed.with(PATH, JsonArray.of(containers(wanted, kept))));
    }

    private JsonObject store(JsonValue check, JsonObject kept, JsonObject changed) {
        // In a local-first text, only adjacent keys are sure to have the same last writer, so the check comes first.
        JsonObject keys = check instanceof JsonNull ? JsonObject.EMPTY : JsonObject.EMPTY.with(CHECK, check);
        for (String name : storedNames()) {
            keys = kept.has(name) || keys.has(name) ? keys : keys.with(name, JsonNull.NULL);
        }
        for (int i = 0; i < changed.size(); i++) {
            JsonArray part = (JsonArray) changed.value(i);
            keys = keys.with(changed.name(i), part.size() == 0 ? JsonArray.of(base) : JsonArray.of(base, part.get(0)));
        }
        return keys;
    }

    private static JsonObject innermost(JsonArray entries, String type) {
        int last = lastIndex(entries.values(), type);
        return last < 0 ? JsonObject.EMPTY : Attributes.object((JsonObject) entries.get(last), "attrs");
    }

    /* Returns a part for each attribute that changes. */
    private static JsonObject differing(String prefix, JsonObject before, JsonObject after) {
        JsonObject.Builder changed = JsonObject.builder();
        for (String name : Attributes.names(Attributes.difference(before, after))) {
            changed.put(prefix + name, part(after, name));
        }
        return changed.build();
    }

    private static JsonArray part(JsonObject values, String name) {
        JsonValue value = values.get(name);
        return value == null ? JsonArray.EMPTY : JsonArray.of(value);
    }
}
