package dev.thalweg.driver;

import dev.thalweg.bytes.internal.Percent;
import dev.thalweg.json.JsonArray;
import dev.thalweg.json.JsonObject;
import dev.thalweg.json.JsonValue;
import dev.thalweg.storage.SummaryNode;
import dev.thalweg.storage.internal.GitJson;
import dev.thalweg.storage.internal.WholeSummary;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * Encodes a summary for an upload with one request. Large ones are left to {@link SummaryUpload}, which omits the blobs
 * that the service has, and so are those with attachments, which the service may have lost.
 */
final class SmallSummary {
    /** The maximum total length of the blobs, in characters. */
    private static final int MAX_LENGTH = 64 * 1024;

    private final @Nullable String parent;
    private int length;

    private SmallSummary(@Nullable String parent) {
        this.parent = parent;
    }

    /**
     * Returns the body of the request, or null if the summary is not small.
     *
     * @param parent the commit that handles refer to
     */
    static @Nullable JsonObject body(SummaryNode.Tree tree, @Nullable String parent) {
        return new SmallSummary(parent).tree(tree, "channel");
    }

    private @Nullable JsonObject tree(SummaryNode.Tree tree, String type) {
        List<JsonValue> entries = new ArrayList<>();
        for (Map.Entry<String, SummaryNode> part : tree.entries().entrySet()) {
            JsonObject.Builder entry = JsonObject.builder().put("path", Percent.encode(part.getKey()));
            JsonObject encoded = switch (part.getValue()) {
                case SummaryNode.Tree folder -> {
                    JsonObject value = tree(folder, "tree");
                    yield value == null ? null : entry.put("type", "tree").put("value", value).build();
                }
                case SummaryNode.Blob blob -> {
                    length += blob.content().length();
                    yield length > MAX_LENGTH ? null
                            : entry.put("type", "blob").put("value", GitJson.newBlob(blob)).build();
                }
                case SummaryNode.Handle handle -> parent == null || !handle.path().startsWith("/") ? null
                        : entry.put("type", handle.blob() ? "blob" : "tree")
                                .put("id", parent + "/" + WholeSummary.CLIENT_FOLDER + handle.path()).build();
                case SummaryNode.Attachment attachment -> null;
            };
            if (encoded == null) {
                return null;
            }
            entries.add(encoded);
        }
        return JsonObject.builder().put("type", type).put("entries", new JsonArray(entries)).build();
    }
}
