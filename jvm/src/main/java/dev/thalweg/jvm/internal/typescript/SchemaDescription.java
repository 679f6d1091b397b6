package dev.thalweg.jvm.internal.typescript;

import dev.thalweg.dds.tree.NodeSchema;
import dev.thalweg.dds.tree.TreeContent;
import dev.thalweg.json.JsonArray;
import dev.thalweg.json.JsonObject;
import dev.thalweg.json.JsonValue;
import dev.thalweg.jvm.TypeScriptSchema;
import dev.thalweg.schema.TreeType;
import dev.thalweg.schema.internal.Declarations;
import dev.thalweg.schema.internal.Declarations.Composition;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * Describes in JSON what {@link TypeScriptSchema} declares, for pages that must not run a script of their backend. The
 * format is that of {@code specifications/document-element.md}.
 */
public final class SchemaDescription {
    private final Map<String, JsonValue> types = new TreeMap<>();
    private final Set<String> visited = new HashSet<>();

    private SchemaDescription() {}

    public static JsonObject of(List<Declarations.Part> parts, int release,
            Function<Declarations.Part, String> className) {
        SchemaDescription description = new SchemaDescription();
        CodecDescription codecs = new CodecDescription();
        JsonObject.Builder described = JsonObject.builder();
        for (Declarations.Part part : parts) {
            JsonObject.Builder members = JsonObject.builder().put("structure", className.apply(part));
            if (part.codec() != null) {
                members.put("codec", codecs.of(part.codec()));
            }
            if (part.root() != null) {
                members.put("root", description.allowed(part.root(), part.root().schema().nodes()));
                if (part.initial() != null) {
                    members.put("initial", content(part.root(), part.initial()));
                }
            }
            described.put(part.key(), members.build());
        }
        return JsonObject.builder().put("release", release).put("parts", described.build())
                .put("types", JsonObject.of(description.types)).build();
    }

    /* Returns the names of the types in a place, and describes these. */
    private JsonArray allowed(TreeType<?> type, Map<String, NodeSchema> nodes) {
        Composition parts = composition(type);
        String name = parts.names().get(0);
        if (parts.union()) {
            parts.children().forEach(variant -> allowed(variant, nodes));
        } else if (visited.add(name)) {
            JsonObject node = switch (Objects.requireNonNull(nodes.get(name))) {
                case NodeSchema.LeafNode ignored -> null;
                case NodeSchema.ObjectNode object -> object(parts, object, nodes);
                case NodeSchema.MapNode ignored -> collection("map", parts, nodes);
                case NodeSchema.ArrayNode ignored -> collection("array", parts, nodes);
            };
            if (node != null) {
                types.put(name, node);
            }
        }
        return JsonArray.ofStrings(parts.names());
    }

    private JsonObject collection(String kind, Composition type, Map<String, NodeSchema> nodes) {
        return JsonObject.of("kind", JsonValue.of(kind), "types", allowed(type.children().get(0), nodes));
    }

    private JsonObject object(Composition type, NodeSchema.ObjectNode object, Map<String, NodeSchema> nodes) {
        Map<String, String> properties = TypeScriptTrees.properties(type, object);
        List<JsonValue> fields = new ArrayList<>();
        object.fields().forEach((key, field) -> {
            TreeType<?> child = type.children().get(fields.size());
            TreeType<?> element = composition(child).values() == List.class ? composition(child).children().get(0)
                    : child;
            fields.add(JsonObject.builder().put("name", properties.getOrDefault(key, key)).put("key", key)
                    .put("kind", switch (field.kind()) {
                        case IDENTIFIER -> "identifier";
                        case OPTIONAL, FORBIDDEN -> "optional";
                        case REQUIRED -> "required";
                    }).put("types", allowed(child, nodes)).putIfPresent("format", format(element)).build());
        });
        return JsonObject.of("kind", JsonValue.of("object"), "fields", new JsonArray(fields));
    }

    @SuppressWarnings("unchecked") // The constants are values of the type.
    private static <T> @Nullable JsonValue format(TreeType<T> type) {
        Class<?> values = composition(type).values();
        if (values.isEnum() && composition(type).names().size() == 1) {
            return new JsonArray(List.<Object>of((Object[]) values.getEnumConstants()).stream()
                    .map(constant -> ((TreeContent.Json) type.content((T) constant)).value()).toList());
        }
        String format = TypeScriptSource.format(values);
        return format == null ? null : JsonValue.of(format);
    }

    private static JsonObject content(TreeType<?> declared, TreeContent content) {
        return switch (content) {
            case TreeContent.Json leaf -> JsonObject.of("value", leaf.value());
            case TreeContent.Elements array -> {
                TreeType<?> element = composition(TypeScriptTrees.variant(declared, array.type())).children().get(0);
                yield JsonObject.of("type", JsonValue.of(array.type()), "elements",
                        new JsonArray(
                                array.elements().stream().<JsonValue>map(each -> content(element, each)).toList()));
            }
            case TreeContent.Fields node -> {
                TreeType<?> type = TypeScriptTrees.variant(declared, node.type());
                Map<String, JsonValue> fields = new TreeMap<>();
                node.fields().forEach((key, child) -> fields.put(key,
                        content(Objects.requireNonNull(Declarations.get().child(type, key)), child)));
                yield JsonObject.of("type", JsonValue.of(node.type()), "fields", JsonObject.of(fields));
            }
        };
    }

    private static Composition composition(TreeType<?> type) {
        return Declarations.get().composition(type);
    }
}
