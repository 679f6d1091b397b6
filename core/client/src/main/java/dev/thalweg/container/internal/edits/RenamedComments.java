package dev.thalweg.container.internal.edits;

import dev.thalweg.container.internal.format.StoredComments;
import dev.thalweg.dds.map.SharedMap;
import dev.thalweg.dds.map.internal.MapOperation;
import dev.thalweg.json.JsonObject;
import dev.thalweg.json.JsonValue;
import dev.thalweg.text.internal.AuthorNames;
import java.util.HashMap;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * The pending comments of a container that are sent with another name than they were written with. Operations of a map
 * are immutable, so it gets the new value when it has been sequenced.
 */
public final class RenamedComments {
    /* The contents of each operation by its envelope. An envelope can be pending several times, so it stays. */
    private final Map<String, JsonValue> sent = new HashMap<>();

    /** Returns an edit with an envelope that has the name of a user, or null unless it writes a comment with another. */
    public PendingOp.@Nullable Edit rename(PendingOp.Edit edit, JsonObject user) {
        if (!(edit.operation() instanceof MapOperation.Set set && set.value() instanceof JsonObject value)) {
            return null;
        }
        JsonObject renamed = AuthorNames.renamed(value, user);
        if (renamed.equals(value) || !StoredComments.isComment(value) && !resolvesThread(edit, set.key(), value)) {
            return null;
        }
        JsonValue contents = new MapOperation.Set(set.key(), renamed).toJson();
        String text = edit.owner().envelope(contents);
        sent.put(text, contents);
        return edit.with(set, text);
    }

    /* The values of an application may have the same three members. */
    private static boolean resolvesThread(PendingOp.Edit edit, String thread, JsonObject value) {
        if (StoredComments.isResolution(value) && edit.owner().object() instanceof SharedMap map) {
            for (String key : map.keys()) {
                if (key.startsWith(thread + "/") && map.get(key) instanceof JsonObject comment
                        && StoredComments.isComment(comment)) {
                    return true;
                }
            }
        }
        return false;
    }

    /** Returns the contents that were sent for an edit if they differ from its operation, otherwise null. */
    public @Nullable JsonValue sentFor(PendingOp.Edit edit) {
        return sent.isEmpty() ? null : sent.get(edit.knownText());
    }
}
