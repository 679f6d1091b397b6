package dev.thalweg.container.internal.format;

import dev.thalweg.dds.Handle;
import dev.thalweg.dds.internal.TreeChannelType;
import dev.thalweg.json.JsonArray;
import dev.thalweg.json.JsonLimits;
import dev.thalweg.json.JsonObject;
import dev.thalweg.json.JsonString;
import dev.thalweg.json.JsonValue;
import dev.thalweg.json.ProtocolException;
import dev.thalweg.storage.SummaryNode;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Finds the handles in an operation, also those inside strings: queues, registers and the snapshots of new structures
 * contain their values as text.
 */
public final class EncodedHandles {
    /* Trees have the deepest operations. */
    private static final JsonLimits LIMITS = new JsonLimits(TreeChannelType.MAX_DEPTH + 32,
            JsonLimits.DEFAULT.maxLength());
    private static final String HANDLE = "__fluid_handle__";

    private EncodedHandles() {}

    /** Returns false if a summary has no handle to a structure. */
    public static boolean mayBeIn(@Nullable SummaryNode summary) {
        return mayContain(summary, HANDLE);
    }

    /** Returns false if no blob of a summary contains a text. */
    public static boolean mayContain(@Nullable SummaryNode summary, String text) {
        if (summary instanceof SummaryNode.Tree tree) {
            for (SummaryNode child : tree.entries().values()) {
                if (mayContain(child, text)) {
                    return true;
                }
            }
            return false;
        }
        return !(summary instanceof SummaryNode.Blob blob) || blob.text().contains(text);
    }

    /** Returns the handles in a value, which can be a string with the JSON of an operation. */
    public static List<Handle> in(JsonValue value) {
        return outside(null, value);
    }

    /** Does the same without the members that have a name. */
    public static List<Handle> outside(@Nullable String skipped, JsonValue value) {
        List<Handle> found = new ArrayList<>();
        search(value, skipped, found);
        return found;
    }

    /* The recursion is limited, because each level of JSON inside a string doubles the length of its quotes. */
    private static void search(JsonValue value, @Nullable String skipped, List<Handle> found) {
        if (value instanceof JsonObject object) {
            Handle handle = Handle.read(object);
            if (handle != null) {
                found.add(handle);
            }
            // An image in a rich text has only the path of its attachment.
            if (object.get("$.src") instanceof JsonString source && source.value().startsWith("/_blobs/")) {
                found.add(new Handle(source.value()));
            }
            for (int i = 0; i < object.size(); i++) {
                if (!object.name(i).equals(skipped)) {
                    search(object.value(i), skipped, found);
                }
            }
        } else if (value instanceof JsonArray array) {
            for (int i = 0; i < array.size(); i++) {
                search(array.get(i), skipped, found);
            }
        } else if (value instanceof JsonString text && (text.value().contains(HANDLE)
                || text.value().contains("/_blobs/"))) {
            try {
                search(JsonValue.parse(text.value(), LIMITS), skipped, found);
            } catch (ProtocolException plainText) {
                // It only mentions handles.
            }
        }
    }
}
