package dev.thalweg.dds.string;

import dev.thalweg.dds.sequence.internal.Positions;
import dev.thalweg.dds.sequence.internal.View;
import dev.thalweg.json.JsonCasts;
import dev.thalweg.json.JsonObject;
import dev.thalweg.json.JsonValue;
import dev.thalweg.json.ProtocolException;
import org.jspecify.annotations.Nullable;

/**
 * The JSON form of a position for other clients. Characters have no ids, so it describes the state in which the
 * position counts: a sequence number, and how many edits of the sender were pending then.
 */
final class Cursors {
    private Cursors() {}

    static JsonValue write(Positions positions, int position, Side side, int reference, String clientId) {
        // "seq" is the last edit that a reader needs. "ref" describes the same text, and stays in the window longer.
        return JsonObject.builder().put("position", position).put("after", side == Side.AFTER)
                .put("seq", positions.sequenceNumber()).put("ref", Math.max(reference, positions.sequenceNumber()))
                .put("client", clientId).put("pending", positions.pendingEdits()).build();
    }

    static @Nullable StablePosition resolve(Positions positions, JsonValue cursor, int reference, String clientId) {
        try {
            JsonObject object = JsonCasts.object(cursor, "cursor");
            int position = object.integer("position", 0, Integer.MAX_VALUE);
            boolean forward = !object.optionalBool("after", false);
            String sender = object.string("client");
            View view = positions.earlierView(sender, object.integer("ref", 0, Integer.MAX_VALUE - 1),
                    object.integer("pending", 0, Integer.MAX_VALUE), sender.equals(clientId));
            boolean arrived = object.integer("seq", 0, Integer.MAX_VALUE) <= Math.max(reference,
                    positions.sequenceNumber());
            return view == null || !arrived ? null
                    : new StablePosition(positions, positions.gapAnchor(position, view, forward));
        } catch (ProtocolException e) {
            throw new IllegalArgumentException("not a cursor of a shared string: " + e.getMessage(), e);
        }
    }
}
