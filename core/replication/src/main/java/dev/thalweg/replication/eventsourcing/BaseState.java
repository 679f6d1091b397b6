package dev.thalweg.replication.eventsourcing;

import dev.thalweg.crdt.Stamp;
import dev.thalweg.crdt.VersionVector;
import dev.thalweg.json.JsonObject;
import dev.thalweg.json.JsonValue;
import dev.thalweg.json.ProtocolException;
import org.jspecify.annotations.Nullable;

/**
 * The base state of another node.
 *
 * @param json  the encoded state
 * @param known the events that it includes
 * @param stamp not before any of their timestamps
 */
record BaseState<S>(S state, JsonValue json, VersionVector known, @Nullable Stamp stamp) {
    static <S> BaseState<S> initial(EventSourced<?, ?, S> entity) {
        S state = entity.initial();
        return new BaseState<>(state, entity.writeState(state), VersionVector.EMPTY, null);
    }

    static <S> BaseState<S> read(JsonObject message, EventSourced<?, ?, S> entity) throws ProtocolException {
        VersionVector known = VersionVector.read(message.require("known"), "known");
        JsonValue json = message.require("base");
        JsonValue stamp = message.get("stamp");
        return new BaseState<>(Records.readState(entity, json, known), json, known,
                stamp == null ? null : Stamp.read(stamp, "stamp"));
    }
}
