package dev.thalweg.agents;

import static dev.thalweg.agents.Errors.require;
import static dev.thalweg.agents.Layout.TYPES;

import dev.thalweg.container.Container;
import dev.thalweg.container.internal.format.EncodedHandles;
import dev.thalweg.dds.Handle;
import dev.thalweg.dds.string.SharedString;
import dev.thalweg.dds.tree.FieldSchema;
import dev.thalweg.dds.tree.NodeSchema;
import dev.thalweg.dds.tree.SharedTree;
import dev.thalweg.dds.tree.TreeContent;
import dev.thalweg.dds.tree.TreeSchema;
import dev.thalweg.json.JsonArray;
import dev.thalweg.json.JsonNull;
import dev.thalweg.json.JsonObject;
import dev.thalweg.json.JsonString;
import dev.thalweg.json.JsonValue;
import dev.thalweg.json.ProtocolException;
import dev.thalweg.richtext.RichTexts;
import dev.thalweg.schema.TreeType;
import dev.thalweg.schema.internal.Declarations;
import dev.thalweg.schema.internal.UnreadableValue;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/** Turns the JSON of a model into values that the application can read. */
record Values(Layout layout, Container document) {
    /** The member that names the class of an object if a field permits several. */
    static final String VARIANT = "$type";

    /** Returns the fields of a type of objects, or null for another type. */
    static @Nullable Map<String, FieldSchema> fields(TreeType<?> type) {
        Declarations.Composition made = TYPES.composition(type);
        return !made.union() && type.schema().nodes().get(made.names().getFirst()) instanceof NodeSchema.ObjectNode node
                ? node.fields() : null;
    }

    /** Returns the JSON of the constants of an enum. */
    static <T> List<String> choices(TreeType<T> type) {
        @SuppressWarnings("unchecked") // It is the class of the type's values.
        T[] constants = (T[]) TYPES.values(type).getEnumConstants();
        return Arrays.stream(constants).map(each -> ((TreeContent.Json) type.content(each)).value().toJson()).toList();
    }

    /** Returns the value that a model means for a place of a type, which is null outside trees. */
    static JsonValue accepted(@Nullable TreeType<?> type, JsonValue given) {
        JsonValue value = unquoted(type, given);
        require(!(value instanceof JsonNull), "The member \"value\" is missing. To empty a field, use clear.");
        // With a handle, an agent could make a structure of another part one of those that it may edit.
        require(EncodedHandles.in(value).isEmpty(), "A value must not contain handles.");
        return value;
    }

    /** Returns the JSON in a string if the type has no strings. Some clients send each untyped argument as a string. */
    private static JsonValue unquoted(@Nullable TreeType<?> type, JsonValue value) {
        if (type == null || !(value instanceof JsonString text) || TYPES.values(type) == Handle.class
                || TYPES.composition(type).names().contains(TreeSchema.STRING)) {
            return value;
        }
        try {
            return JsonValue.parse(text.value());
        } catch (ProtocolException e) {
            return value; // The check of the type reports it.
        }
    }

    /** Returns the content for a value, with a new string for each rich text in it. */
    TreeContent content(TreeType<?> type, String field, JsonValue value) {
        TreeContent content = convert(type, field, value);
        // The stored schema accepts any string as an enum or a date.
        SharedTree probe = SharedTree.TYPE.create("probe", "probe");
        try {
            probe.initializeOnWrite(type.schema(), content);
            Object _ = type.read(Objects.requireNonNull(probe.root()));
        } catch (UnreadableValue | IllegalArgumentException e) {
            String reason = e instanceof UnreadableValue unreadable ? unreadable.detail() : e.getMessage();
            throw Errors.invalid("%s", String.valueOf(reason).replaceFirst("^the root", "the field"));
        }
        return content;
    }

    private TreeContent convert(TreeType<?> type, String field, JsonValue value) {
        Declarations.Composition made = TYPES.composition(type);
        String name = made.names().getFirst();
        if (made.values() == Handle.class) {
            require(layout.richTexts().contains(field), "%s refers to something that you cannot create.", field);
            require(value instanceof JsonString, "%s is a rich text, so its value must be a string.", field);
            SharedString text = document.create(SharedString.TYPE);
            RichTexts.setMarkdown(text.collaborative(), ((JsonString) value).value());
            return TreeContent.of(document.handle(text));
        } else if (made.values().isEnum()) {
            require(choices(type).contains(value.toJson()), "%s is none of %s.", Errors.cut(value.toJson(), 100),
                    choices(type));
        } else if (made.values() == List.class && value instanceof JsonArray array) {
            return new TreeContent.Elements(name,
                    array.values().stream().map(each -> convert(made.children().getFirst(), field, each)).toList());
        } else if (made.union() && value instanceof JsonObject object) {
            List<String> names = made.children().stream().map(each -> TYPES.values(each).getSimpleName()).toList();
            int index = object.get(VARIANT) instanceof JsonString given ? names.indexOf(given.value()) : -1;
            require(index >= 0, "The value of %s needs the member \"%s\" with one of %s.", field, VARIANT, names);
            return convert(made.children().get(index), field, value);
        }
        Map<String, FieldSchema> fields = fields(type);
        if (!(value instanceof JsonObject object) || fields == null && made.values() != Map.class) {
            return TreeContent.of(value);
        }
        Map<String, TreeContent> members = new LinkedHashMap<>();
        for (int i = 0; i < object.size(); i++) {
            String key = object.name(i);
            if (object.value(i) instanceof JsonNull || fields != null && key.equals(VARIANT)) {
                continue;
            }
            require(!key.equals(TYPES.identifier(type)), "Leave out \"%s\": each new object gets its own.", key);
            TreeType<?> child = TYPES.child(type, key);
            if (child == null) {
                throw Errors.invalid("%s has no field %s. It has %s.", made.values().getSimpleName(), Errors.quote(key),
                        Objects.requireNonNull(fields).keySet());
            }
            members.put(key, convert(child, fields == null ? field : field + "." + key, object.value(i)));
        }
        return new TreeContent.Fields(name, members);
    }

    /**
     * Returns JSON with another value at some keys and indexes.
     *
     * @param value null to leave it out
     */
    static @Nullable JsonValue replaced(@Nullable JsonValue whole, List<String> keys, @Nullable JsonValue value) {
        if (keys.isEmpty()) {
            return value;
        }
        String key = keys.getFirst();
        List<String> rest = keys.subList(1, keys.size());
        if (whole instanceof JsonArray array && key.matches("\\d{1,9}") && Integer.parseInt(key) < array.size()) {
            List<JsonValue> elements = new ArrayList<>(array.values());
            int index = Integer.parseInt(key);
            elements.set(index, Objects.requireNonNullElse(replaced(array.get(index), rest, value), JsonNull.NULL));
            return new JsonArray(elements);
        }
        if (!(whole instanceof JsonObject object)) {
            throw Errors.invalid("%s is gone after an earlier change.", Errors.quote(key));
        }
        Map<String, JsonValue> members = new LinkedHashMap<>();
        for (int i = 0; i < object.size(); i++) {
            members.put(object.name(i), object.value(i));
        }
        JsonValue member = replaced(object.get(key), rest, value);
        if (member == null) {
            members.remove(key);
        } else {
            members.put(key, member);
        }
        return JsonObject.of(members);
    }
}
