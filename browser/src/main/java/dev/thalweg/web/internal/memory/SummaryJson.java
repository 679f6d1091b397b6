package dev.thalweg.web.internal.memory;

import dev.thalweg.json.JsonArray;
import dev.thalweg.json.JsonCasts;
import dev.thalweg.json.JsonObject;
import dev.thalweg.json.JsonValue;
import dev.thalweg.json.ProtocolException;
import dev.thalweg.storage.SummaryNode;
import java.util.LinkedHashMap;
import java.util.Map;

/** Converts a summary with all types of nodes: a tree is an object, and any other node {@code [type, text, flag]}. */
final class SummaryJson {
    private SummaryJson() {}

    static JsonValue write(SummaryNode node) {
        return switch (node) {
            case SummaryNode.Tree tree -> {
                JsonObject.Builder entries = JsonObject.builder();
                tree.entries().forEach((name, entry) -> entries.put(name, write(entry)));
                yield entries.build();
            }
            case SummaryNode.Blob blob -> leaf("blob", blob.content(), blob.base64());
            case SummaryNode.Handle handle -> leaf("handle", handle.path(), handle.blob());
            case SummaryNode.Attachment attachment -> leaf("attachment", attachment.id(), false);
        };
    }

    static SummaryNode.Tree read(JsonObject tree) throws ProtocolException {
        Map<String, SummaryNode> entries = new LinkedHashMap<>();
        for (int i = 0; i < tree.size(); i++) {
            entries.put(tree.name(i), tree.value(i) instanceof JsonObject inner ? read(inner)
                    : readLeaf(JsonCasts.array(tree.value(i), "node")));
        }
        return new SummaryNode.Tree(entries);
    }

    private static JsonValue leaf(String type, String text, boolean flag) {
        return JsonArray.of(JsonValue.of(type), JsonValue.of(text), JsonValue.of(flag));
    }

    private static SummaryNode readLeaf(JsonArray leaf) throws ProtocolException {
        String type = JsonCasts.string(leaf.get(0), "type");
        String text = JsonCasts.string(leaf.get(1), "text");
        boolean flag = JsonCasts.bool(leaf.get(2), "flag");
        return type.equals("blob") ? new SummaryNode.Blob(text, flag)
                : type.equals("handle") ? new SummaryNode.Handle(text, flag) : new SummaryNode.Attachment(text);
    }
}
