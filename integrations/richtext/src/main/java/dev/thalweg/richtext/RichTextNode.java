package dev.thalweg.richtext;

import dev.thalweg.json.JsonArray;
import dev.thalweg.json.JsonObject;
import dev.thalweg.json.JsonValue;
import dev.thalweg.richtext.internal.Schema;
import java.util.ArrayList;
import java.util.List;

/**
 * A node of the tree that {@link RichTexts#read} returns. Names are those of Tiptap.
 *
 * @param type       for example {@code doc}, {@code bulletList}, {@code paragraph}, {@code mention} or {@code text}
 * @param attributes for example {@code level} of a heading; those without a value are absent
 * @param content    the children
 * @param text       the characters of a node of type {@code text}; otherwise empty
 * @param marks      the formatting by name: true, or an object with attributes such as {@code href} of a {@code link}
 */
public record RichTextNode(String type, JsonObject attributes, List<RichTextNode> content, String text,
        JsonObject marks) {
    /** Copies the list of children. */
    public RichTextNode {
        content = List.copyOf(content);
    }

    /** Returns this node and its descendants in the JSON format of Tiptap and ProseMirror. */
    public JsonObject toJson() {
        JsonObject.Builder json = JsonObject.builder().put("type", type);
        if (attributes.size() > 0) {
            json.put("attrs", attributes);
        }
        if (!content.isEmpty()) {
            List<JsonValue> children = new ArrayList<>();
            for (RichTextNode child : content) {
                children.add(child.toJson());
            }
            json.put("content", new JsonArray(children));
        }
        if (!text.isEmpty()) {
            json.put("text", text);
        }
        if (marks.size() > 0) {
            List<JsonValue> list = new ArrayList<>();
            for (int i = 0; i < marks.size(); i++) {
                list.add(JsonObject.builder().put("type", Schema.markType(marks.name(i)))
                        .putIfPresent("attrs", marks.value(i) instanceof JsonObject values ? values : null).build());
            }
            json.put("marks", new JsonArray(list));
        }
        return json.build();
    }
}
