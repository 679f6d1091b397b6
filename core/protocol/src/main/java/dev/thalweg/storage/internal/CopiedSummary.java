package dev.thalweg.storage.internal;

import dev.thalweg.bytes.internal.Percent;
import dev.thalweg.json.JsonArray;
import dev.thalweg.json.JsonObject;
import dev.thalweg.json.JsonValue;
import dev.thalweg.platform.Failure;
import dev.thalweg.storage.SummaryNode;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/**
 * The content of a new document whose attachments the service takes from another document.
 *
 * @param source the id of that document
 * @param tree   has the attachments as ids
 */
public record CopiedSummary(String source, SummaryNode.Tree tree) {
    /** The failure of a service that does not copy attachments. It has created nothing. */
    public static final Failure UNSUPPORTED = Failure.permanent(501, "the service does not copy attachments");

    private static final String FOLDER = ".blobs";

    /** Returns the ids of the attachments by the names of their entries. */
    public Map<String, String> attachments() {
        Map<String, String> ids = new LinkedHashMap<>();
        folder().forEach((name, node) -> {
            if (node instanceof SummaryNode.Attachment attachment
                    && SummaryNode.Attachment.standsAt(FOLDER + "/" + name)) {
                ids.put(name, attachment.id());
            }
        });
        return ids;
    }

    /**
     * Returns the tree in the form that {@link WholeSummary#readUpload} reads.
     *
     * @throws IllegalArgumentException if another part than an attachment has no content
     */
    public JsonObject toJson() {
        Map<String, SummaryNode> metadata = new LinkedHashMap<>(folder());
        List<JsonValue> references = new ArrayList<>();
        attachments().forEach((name, id) -> {
            metadata.remove(name);
            references.add(entry(name, "blob").put("id", id).build());
        });
        Map<String, SummaryNode> others = new LinkedHashMap<>(tree.entries());
        others.remove(FOLDER);
        return encode(others, List.of(entry(FOLDER, "tree").put("value", encode(metadata, references)).build()));
    }

    private Map<String, SummaryNode> folder() {
        SummaryNode.Tree folder = tree.tree(FOLDER);
        return folder == null ? Map.of() : folder.entries();
    }

    private static JsonObject.Builder entry(String name, String type) {
        return JsonObject.builder().put("path", Percent.encode(name)).put("type", type);
    }

    private static JsonObject encode(Map<String, SummaryNode> parts, List<JsonValue> encoded) {
        JsonObject json = WholeSummary.toJson(new SummaryNode.Tree(parts));
        List<JsonValue> all = new ArrayList<>(encoded);
        if (json.get("entries") instanceof JsonArray entries) {
            all.addAll(entries.values());
        }
        return json.with("entries", new JsonArray(all));
    }
}
