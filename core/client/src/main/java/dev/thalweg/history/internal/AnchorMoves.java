package dev.thalweg.history.internal;

import dev.thalweg.container.internal.replica.ReplicaOperation;
import dev.thalweg.json.JsonArray;
import dev.thalweg.json.JsonObject;
import dev.thalweg.json.JsonString;
import dev.thalweg.json.JsonValue;
import dev.thalweg.json.ProtocolException;
import dev.thalweg.json.RawJson;
import dev.thalweg.protocol.SequencedMessage;
import org.jspecify.annotations.Nullable;

/**
 * Recognizes the messages in which a page puts the anchors of comments back on their words. Each open page does that by
 * itself after an edit of somebody else, so its user is no author.
 */
public final class AnchorMoves {
    private AnchorMoves() {}

    /** Returns whether a message has operations, and all of them add or change intervals with a label {@code part:NAME}. */
    public static boolean only(SequencedMessage message) {
        RawJson raw = message.contents();
        if (raw == null || !raw.text().contains("intervalType")) {
            return false;
        }
        try {
            JsonValue contents = raw.value() instanceof JsonString text ? JsonValue.parse(text.value()) : raw.value();
            if (!(contents instanceof JsonObject batch && batch.get("contents") instanceof JsonArray group)) {
                return isMove(contents);
            }
            for (JsonValue member : group.values()) {
                if (!(member instanceof JsonObject grouped && isMove(grouped.get("contents")))) {
                    return false;
                }
            }
            return true;
        } catch (ProtocolException e) {
            return false;
        }
    }

    private static boolean isMove(@Nullable JsonValue value) throws ProtocolException {
        JsonObject edit = value instanceof JsonObject envelope
                ? new ReplicaOperation(envelope, JsonObject.EMPTY, 0, "").edit() : null;
        return edit != null && "act".equals(edit.optionalString("type")) && edit.string("key").startsWith("part:")
                && !edit.object("value").string("opName").equals("delete");
    }
}
