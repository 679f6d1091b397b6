package dev.thalweg.schema.internal;

import dev.thalweg.dds.internal.ChannelDriver;
import dev.thalweg.dds.internal.ChannelHost;
import dev.thalweg.dds.tree.TreeNode;
import dev.thalweg.json.JsonValue;
import dev.thalweg.protocol.internal.Reasons;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Thrown when a stored node does not fit the type that reads it. It names the document, the field and the value. */
public final class UnreadableValue extends IllegalStateException {
    private static final long serialVersionUID = 1L;
    private static final int MAX_QUOTED_CHARACTERS = 200;

    private final @Nullable String documentId;
    private final String part;
    private final transient List<String> path;
    private final String value;
    private final String detail;

    private UnreadableValue(@Nullable String documentId, String part, List<String> path, String value, String detail) {
        super(Reasons.unreadableValue(field(part, path), documentId, value, detail).sentence());
        this.documentId = documentId;
        this.part = part;
        this.path = path;
        this.value = value;
        this.detail = detail;
    }

    /** Returns the exception for a node. */
    public static UnreadableValue of(TreeNode node, String detail) {
        List<String> path = new ArrayList<>();
        // Removed nodes can be their own ancestors.
        List<TreeNode> visited = new ArrayList<>();
        for (TreeNode at = node; at != null && at.parent() != null && !visited.contains(at); at = at.parent()) {
            visited.add(at);
            path.add(0, at.key() != null ? at.key() : Integer.toString(at.index()));
        }
        ChannelHost host = ChannelDriver.host(node.tree());
        String key = host == null ? null : host.key();
        return new UnreadableValue(host == null ? null : host.documentId(), key == null ? node.tree().id() : key, path,
                quote(node.toJson()), detail);
    }

    /** Returns the name of a field in messages and rejections, like {@code header.amount}. */
    public static String field(String part, List<String> path) {
        String name = part;
        for (String key : path) {
            name += "." + key;
        }
        return name;
    }

    /** Returns the beginning of a value, for messages. */
    public static String quote(JsonValue value) {
        String json = value.toJson();
        return json.length() > MAX_QUOTED_CHARACTERS ? json.substring(0, MAX_QUOTED_CHARACTERS) + "…" : json;
    }

    /** Returns this exception for the copy of a node that was at a path. */
    public UnreadableValue below(List<String> above) {
        List<String> whole = new ArrayList<>(above);
        whole.addAll(path);
        return new UnreadableValue(documentId, part, whole, value, detail);
    }

    /** Returns the id of the document, or null if it has none yet. */
    public @Nullable String documentId() {
        return documentId;
    }

    /** Returns the name of the field. */
    public String field() {
        return field(part, path);
    }

    /** Returns what is wrong, without the document and the path. */
    public String detail() {
        return detail;
    }
}
