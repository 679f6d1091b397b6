package dev.thalweg.storage.internal;

import dev.thalweg.bytes.internal.Percent;
import dev.thalweg.json.JsonArray;
import dev.thalweg.json.JsonCasts;
import dev.thalweg.json.JsonObject;
import dev.thalweg.json.JsonValue;
import dev.thalweg.json.ProtocolException;
import dev.thalweg.storage.SummaryNode;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * Encodes and decodes a summary as a single JSON object, which creates a document (Fluid's IWholeSummaryTree):
 * {@code {"type":"tree","entries":[{"value":…,"path":…,"type":"tree"|"blob"}]}}. Names are percent-encoded.
 */
public final class WholeSummary {
    /** The folder for the parts of a summary that clients write, in the paths of Fluid's production service. */
    public static final String CLIENT_FOLDER = ".app";

    /** The commit that the handles of an uploaded summary refer to, if it has any. */
    private static final class Parent {
        private @Nullable String commit;
    }

    /**
     * A summary that can refer to parts of an earlier one.
     *
     * @param tree   may contain handles and attachments
     * @param parent the commit that the handles refer to, or null if there are none
     */
    public record Upload(SummaryNode.Tree tree, @Nullable String parent) {}

    private WholeSummary() {}

    /** Decodes a summary that contains only trees and blobs. */
    public static SummaryNode.Tree read(JsonObject object) throws ProtocolException {
        return read(object, 0, null);
    }

    /**
     * Decodes a summary in which an entry can have an {@code id} instead of a {@code value}: that of an attachment, or
     * {@code COMMIT/.app/PATH} for a part of an earlier summary.
     */
    public static Upload readUpload(JsonObject object) throws ProtocolException {
        Parent parent = new Parent();
        SummaryNode.Tree tree = read(object, 0, parent);
        return new Upload(tree, parent.commit);
    }

    private static SummaryNode.Tree read(JsonObject object, int depth, @Nullable Parent parent)
            throws ProtocolException {
        if (depth > SummaryStore.MAX_DEPTH) {
            throw new ProtocolException("summary with " + depth + " levels, the limit is "
                    + SummaryStore.MAX_DEPTH);
        }
        Map<String, SummaryNode> parts = new LinkedHashMap<>();
        for (JsonValue element : object.array("entries").values()) {
            JsonObject entry = JsonCasts.object(element, "summary entry");
            String path = entry.string("path");
            String name = Percent.decode(path);
            if (name == null || name.isEmpty()) {
                throw new ProtocolException("summary entry path must be a percent-encoded name, was '" + path + "'");
            }
            String type = entry.string("type");
            if (!type.equals("tree") && !type.equals("blob")) {
                throw new ProtocolException("summary entry " + name + " must be a tree or blob, was " + type);
            }
            boolean leaf = type.equals("blob");
            SummaryNode part;
            if (parent != null && !entry.has("value")) {
                part = reference(entry.string("id"), leaf, name, parent);
            } else {
                JsonObject value = entry.object("value");
                part = leaf ? blob(value, name) : read(value, depth + 1, parent);
            }
            if (parts.put(name, part) != null) {
                throw new ProtocolException("summary entry " + name + " occurs twice");
            }
        }
        return new SummaryNode.Tree(parts);
    }

    private static SummaryNode reference(String id, boolean leaf, String name, Parent parent)
            throws ProtocolException {
        int slash = id.indexOf('/');
        if (slash < 0 && leaf) {
            return new SummaryNode.Attachment(id);
        }
        String commit = slash < 0 ? "" : id.substring(0, slash);
        if (commit.isEmpty() || parent.commit != null && !parent.commit.equals(commit)) {
            throw new ProtocolException("summary entry " + name + " must refer to a part of "
                    + (parent.commit == null ? "an earlier summary" : parent.commit) + ", was '" + id + "'");
        }
        parent.commit = commit;
        String path = id.substring(slash);
        String prefix = "/" + CLIENT_FOLDER + "/";
        return new SummaryNode.Handle(path.startsWith(prefix) ? path.substring(prefix.length() - 1) : path, leaf);
    }

    static SummaryNode.Blob blob(JsonObject value, String name) throws ProtocolException {
        String encoding = value.string("encoding");
        return switch (encoding) {
            case "utf-8" -> SummaryNode.Blob.of(value.string("content"));
            case "base64" -> new SummaryNode.Blob(Blobs.checked(value.string("content"), name), true);
            default -> throw new ProtocolException(
                    "summary entry " + name + " must be in utf-8 or base64, was in " + encoding);
        };
    }

    /**
     * Encodes a summary, which may contain only trees and blobs.
     *
     * @throws IllegalArgumentException if it contains a handle or an attachment
     */
    public static JsonObject toJson(SummaryNode.Tree tree) {
        List<JsonValue> entries = new ArrayList<>();
        for (Map.Entry<String, SummaryNode> part : tree.entries().entrySet()) {
            JsonObject value = switch (part.getValue()) {
                case SummaryNode.Tree folder -> toJson(folder);
                case SummaryNode.Blob leaf -> JsonObject.builder().put("type", "blob").put("content", leaf.content())
                        .put("encoding", leaf.base64() ? "base64" : "utf-8").build();
                case SummaryNode.Handle handle -> throw unexpected(part.getKey(), "a handle to " + handle.path());
                case SummaryNode.Attachment attachment ->
                        throw unexpected(part.getKey(), "attachment " + attachment.id());
            };
            boolean folder = part.getValue() instanceof SummaryNode.Tree;
            entries.add(JsonObject.builder().put("value", value).put("path", Percent.encode(part.getKey()))
                    .put("type", folder ? "tree" : "blob").build());
        }
        return JsonObject.builder().put("type", "tree").put("entries", new JsonArray(entries)).build();
    }

    private static IllegalArgumentException unexpected(String name, String what) {
        return new IllegalArgumentException(
                "the first summary must not refer to stored data, but " + name + " is " + what);
    }
}
