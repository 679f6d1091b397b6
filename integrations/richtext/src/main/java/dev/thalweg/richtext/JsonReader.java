package dev.thalweg.richtext;

import dev.thalweg.json.JsonLimits;
import dev.thalweg.json.JsonNull;
import dev.thalweg.json.JsonNumber;
import dev.thalweg.json.JsonObject;
import dev.thalweg.json.JsonValue;
import dev.thalweg.json.ProtocolException;
import dev.thalweg.richtext.internal.Attributes;
import dev.thalweg.richtext.internal.Block;
import dev.thalweg.richtext.internal.Container;
import dev.thalweg.richtext.internal.Container.Kind;
import dev.thalweg.richtext.internal.InputLimits;
import dev.thalweg.richtext.internal.Repairs;
import dev.thalweg.richtext.internal.Run;
import dev.thalweg.richtext.internal.Schema;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/** Reads ProseMirror's JSON as blocks. The children of a node tell what an application's own type is stored as. */
final class JsonReader {
    /* Each level of nodes is an object and an array. */
    private static final JsonLimits LIMITS = new JsonLimits(InputLimits.MAX_ELEMENT_DEPTH, Integer.MAX_VALUE);
    private static final Map<String, String> RENAMED = Map.of("strong", "bold", "em", "italic");
    private static final Pattern UNDERSCORE = Pattern.compile("_([a-z])");
    private static final Set<String> INLINE = Set.of("text", "hardBreak", "mention", "emoji", "inlineMath");

    /** A node or a mark, whose type has the name that the bindings store. */
    private record Node(String type, JsonObject attributes, List<Node> content, List<Node> marks, String text) {
        static Node of(JsonValue value) throws ProtocolException {
            if (!(value instanceof JsonObject json)) {
                throw new IllegalArgumentException("a node or mark must be an object, and was " + value.kind());
            }
            String type = json.string("type");
            JsonObject attributes = json.optionalObject("attrs");
            InputLimits.checkMembers(Math.max(attributes == null ? 0 : attributes.size(),
                    json.optionalArray("marks").size()));
            return new Node(RENAMED.getOrDefault(type,
                    UNDERSCORE.matcher(type).replaceAll(letter -> letter.group(1).toUpperCase(Locale.ROOT))),
                    attributes == null ? JsonObject.EMPTY : attributes, all(json, "content"), all(json, "marks"),
                    type.equals("text") ? json.string("text") : "");
        }

        private static List<Node> all(JsonObject json, String name) throws ProtocolException {
            List<Node> nodes = new ArrayList<>();
            for (JsonValue value : json.optionalArray(name).values()) {
                nodes.add(of(value));
            }
            return nodes;
        }

        String allText() {
            return text + String.join("", content.stream().map(Node::allText).toList());
        }

        boolean hasOnly(Kind kind) {
            return content.stream().allMatch(child -> Kind.of(child.type) == kind);
        }
    }

    private final Input input;
    private final Schema schema;
    /* What the whole document tells about its types. */
    private final Set<String> inlineTypes = new HashSet<>(INLINE);
    private final Set<String> textBlockTypes = new HashSet<>(Schema.TEXT_BLOCKS);

    private JsonReader(Input input) {
        this.input = input;
        schema = input.schema;
    }

    static List<Block> read(String json, Input input) {
        Node root;
        try {
            root = Node.of(JsonValue.parse(json, LIMITS));
        } catch (ProtocolException e) {
            throw new IllegalArgumentException("the input is not ProseMirror's JSON: " + e.getMessage(), e);
        }
        if (!root.type().equals("doc")) {
            throw new IllegalArgumentException("the root must have the type doc, and has " + root.type());
        }
        JsonReader reader = new JsonReader(input);
        reader.learnTypes(root);
        reader.report(root, JsonObject.EMPTY);
        reader.children(root, null);
        // An application's list items may begin with other blocks than a paragraph.
        return Repairs.apply(input.schema, input.blocks, input.limits, false);
    }

    /* A caption with only an inline image would otherwise be taken for a container. */
    private void learnTypes(Node node) {
        if (Schema.TEXT_BLOCKS.contains(node.type())
                || node.content().stream().anyMatch(child -> INLINE.contains(child.type()))) {
            textBlockTypes.add(node.type());
            node.content().stream().map(Node::type)
                    .filter(type -> Schema.EMBEDS.contains(type) || schema.showsOwn(type))
                    .forEach(inlineTypes::add);
        } else {
            node.content().forEach(this::learnTypes);
        }
    }

    private void children(Node parent, @Nullable Kind kind) {
        List<Node> inline = new ArrayList<>();
        for (Node child : parent.content()) {
            if (INLINE.contains(child.type())) {
                inline.add(child);
            } else {
                paragraph(inline);
                block(child, kind);
            }
        }
        paragraph(inline);
    }

    private void paragraph(List<Node> inline) {
        if (!inline.isEmpty()) {
            input.add(Block.PARAGRAPH, runs(inline));
            inline.clear();
        }
    }

    private void block(Node node, @Nullable Kind parent) {
        String type = node.type();
        boolean own = schema.showsOwn(type);
        node.marks().forEach(mark -> input.omit("attribute", type + " with the mark " + mark.type()));
        if (Kind.of(type) != null || own && !node.content().isEmpty() && !textBlockTypes.contains(type)
                && !node.content().stream().allMatch(child -> inlineTypes.contains(child.type()))
                && !hasMarkedEmbeds(node)) {
            container(node, kind(node, parent));
        } else if (Schema.ATOMS.contains(type)) {
            input.add(schema.marker(Schema.BLOCK, type, attributes(node)), List.of());
            if (!node.content().isEmpty()) {
                input.omit("element", "the nesting inside " + type);
                children(node, null);
            }
        } else if (own || Schema.TEXT_BLOCKS.contains(type)) {
            input.add(schema.marker(Schema.BLOCK, type, attributes(node)), runs(node.content()));
        } else {
            input.omit("element", type);
            children(node, null);
        }
    }

    /* Blocks are stored without marks, so a marked image or formula is inline unless a block is beside it. */
    private boolean hasMarkedEmbeds(Node node) {
        return node.content().stream().anyMatch(child -> !child.marks().isEmpty())
                && node.content().stream().allMatch(child -> child.content().isEmpty()
                        && (Schema.EMBEDS.contains(child.type()) || schema.showsOwn(child.type())));
    }

    /* The rules for lists, tables and details apply only to those with the standard structure. */
    private static Kind kind(Node node, @Nullable Kind parent) {
        Kind kind = Kind.of(node.type());
        return kind != null && switch (kind) {
            case QUOTE, OTHER -> true;
            case LIST -> node.content().stream().allMatch(item -> item.type().equals(Container.itemOf(node.type())));
            case TABLE -> node.hasOnly(Kind.ROW) && node.content().stream().allMatch(row -> row.hasOnly(Kind.CELL));
            case DETAILS -> node.content().stream().map(Node::type).toList()
                    .equals(List.of(Schema.SUMMARY, "detailsContent"));
            case ITEM -> parent == Kind.LIST;
            case ROW -> parent == Kind.TABLE;
            case CELL -> parent == Kind.ROW;
            case CONTENT -> parent == Kind.DETAILS;
        } ? kind : Kind.OTHER;
    }

    private Container enter(Node node, Kind kind) {
        Container container = Container.of(schema, kind, node.type(), attributes(node));
        input.path.add(container);
        return container;
    }

    private void container(Node node, Kind kind) {
        enter(node, kind);
        if (kind == Kind.TABLE) {
            Grid grid = new Grid(input);
            for (Node row : node.content()) {
                enter(row, Kind.ROW);
                grid.nextRow();
                for (Node cell : row.content()) {
                    grid.place(enter(cell, Kind.CELL));
                    fill(cell, Kind.CELL);
                }
                input.path.removeLast();
            }
            input.path.removeLast();
        } else {
            fill(node, kind);
        }
    }

    /* Reads the content of the innermost container, and leaves it. */
    private void fill(Node node, Kind kind) {
        int before = input.blocks.size();
        children(node, kind);
        if (input.blocks.size() == before && kind != Kind.LIST) {
            input.add(Block.PARAGRAPH, List.of());
        }
        input.path.removeLast();
    }

    private List<Run> runs(List<Node> nodes) {
        InlineContent content = new InlineContent(false);
        for (Node node : nodes) {
            JsonObject marks = marks(node);
            if (node.type().equals("text")) {
                content.text(node.text(), marks, true);
            } else if (node.type().equals("hardBreak")) {
                content.lineBreak(marks);
            } else if (!Schema.EMBEDS.contains(node.type()) && !schema.showsOwn(node.type())) {
                // No reader would show a block in the middle of a text.
                input.omit("element", node.type());
                content.text(node.allText(), marks, true);
            } else {
                JsonObject embed = schema.marker(Schema.EMBED, node.type(), attributes(node));
                String text = InputLimits.wellFormed(node.allText()).replace(Schema.MARKER, "");
                content.embed(Attributes.merge(JsonObject.EMPTY,
                        text.isEmpty() ? embed : embed.with(Schema.TEXT, JsonValue.of(text)), marks));
                if (node.content().stream()
                        .anyMatch(child -> !child.type().equals("text") || !child.marks().isEmpty())) {
                    input.omit("element", "the formatting inside " + node.type());
                }
            }
        }
        return content.runs();
    }

    private JsonObject marks(Node node) {
        JsonObject.Builder marks = JsonObject.builder();
        Set<String> keys = new HashSet<>();
        for (Node mark : node.marks()) {
            String type = mark.type();
            JsonValue value = type.contains(":") || type.isEmpty() ? null : schema.mark(type, attributes(mark));
            if (value == null && !(type.equals("link") && mark.attributes().has("href"))) {
                input.omit("element", type);
            } else if (value != null) {
                boolean overlaps = node.marks().stream().filter(other -> other.type().equals(type)).limit(2)
                        .count() > 1;
                String key = overlaps ? type + ":" + Integer.toUnsignedString(value.toJson().hashCode(), 36) : type;
                while (!keys.add(key)) {
                    key += "+";
                }
                marks.put(key, value);
            }
        }
        return marks.build();
    }

    /* Returns the valid attributes of a node or mark, and reports the others. */
    private JsonObject attributes(Node node) {
        JsonObject values = node.attributes();
        // Applications often use numbers as the ids of mentions.
        if (node.type().equals("mention") && values.get("id") instanceof JsonNumber id) {
            return attributes(
                    new Node(node.type(), values.with("id", JsonValue.of(id.toJson())), List.of(), List.of(), ""));
        }
        JsonObject valid = schema.attributes(node.type(), values, "");
        report(node, Schema.withDefaults(node.type(), valid));
        return valid;
    }

    private void report(Node node, JsonObject kept) {
        JsonObject values = node.attributes();
        for (int i = 0; i < values.size(); i++) {
            String name = values.name(i);
            if (values.value(i) instanceof JsonNull || values.value(i).equals(kept.get(name))) {
                continue;
            }
            if (name.equals("href") || name.equals("src")) {
                input.omitUrl(name.equals("href") ? "link" : "image", Attributes.string(values, name, ""));
            } else {
                input.omit("attribute", node.type() + " " + name + "=" + values.value(i).toJson());
            }
        }
    }
}
