package dev.thalweg.replication.eventsourcing;

import dev.thalweg.crdt.Stamp;
import dev.thalweg.crdt.VersionVector;
import dev.thalweg.json.JsonArray;
import dev.thalweg.json.JsonObject;
import dev.thalweg.json.JsonValue;
import dev.thalweg.json.ProtocolException;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The states from which an entity's records can be replayed. Only the base replaces events; the other two save time.
 *
 * @param base   the state before the first event that the journal has
 * @param events events after the base that have no records any more, from snapshots of releases that deleted all records
 * @param stable a state on which all future events depend, unless a node is restored from a backup
 * @param recent a later state, on which a late event may not depend
 */
record EntitySnapshot(Checkpoint base, List<JsonValue> events, @Nullable Checkpoint stable,
        @Nullable Checkpoint recent) {
    /** Of a stream that begins with its first event. */
    static final EntitySnapshot NONE = new EntitySnapshot(new Checkpoint(null, VersionVector.EMPTY, 0, 0), List.of(),
            null, null);

    /**
     * A state.
     *
     * @param state null for the initial one
     * @param known the events that it includes
     * @param after it includes all records up to this version
     * @param upTo  the last record when it was computed. It is void if a later one does not depend on all its events
     */
    record Checkpoint(@Nullable JsonValue state, VersionVector known, int after, int upTo) {
        private JsonObject toJson() {
            return JsonObject.builder().putIfPresent("state", state).put("known", known.toJson()).put("after", after)
                    .put("upTo", upTo).build();
        }

        private static @Nullable Checkpoint read(@Nullable JsonObject json) throws ProtocolException {
            return json == null ? null
                    : new Checkpoint(json.require("state"), VersionVector.read(json.require("known"), "known"),
                            json.integer("after", 0, Integer.MAX_VALUE), json.integer("upTo", 0, Integer.MAX_VALUE));
        }
    }

    /** Reads a snapshot or a record with a base state. */
    static EntitySnapshot read(JsonObject json, int version) throws ProtocolException {
        VersionVector known = VersionVector.read(json.require("known"), "known");
        return new EntitySnapshot(new Checkpoint(json.require("base"), known, version, version),
                json.optionalArray("events").values(), Checkpoint.read(json.optionalObject("stable")),
                Checkpoint.read(json.optionalObject("recent")));
    }

    /** Returns the latest state. */
    Checkpoint latest() {
        return recent != null ? recent : stable != null ? stable : base;
    }

    /** Returns a snapshot without the {@link #latest} state, or null if that is the base. */
    @Nullable
    EntitySnapshot earlier() {
        if (recent == null && stable == null) {
            return null;
        }
        return new EntitySnapshot(base, events, recent == null ? null : stable, null);
    }

    /** Returns the base state as other nodes receive it. */
    <S> JsonObject baseJson(EventSourced<?, ?, S> entity, @Nullable Stamp last) {
        return JsonObject.builder().put("base", base.state == null ? entity.writeState(entity.initial()) : base.state)
                .put("known", base.known.toJson()).putIfPresent("stamp", last == null ? null : last.toJson()).build();
    }

    JsonObject toJson(EventSourced<?, ?, ?> entity, @Nullable Stamp last, String replica) {
        JsonObject json = baseJson(entity, last).with("replica", JsonValue.of(replica))
                .with("events", new JsonArray(events));
        json = stable == null ? json : json.with("stable", stable.toJson());
        return recent == null ? json : json.with("recent", recent.toJson());
    }
}
