package dev.thalweg.replication.eventsourcing;

import dev.thalweg.crdt.VersionVector;
import dev.thalweg.json.CompactJson;
import dev.thalweg.json.JsonCasts;
import dev.thalweg.json.JsonLimits;
import dev.thalweg.json.JsonObject;
import dev.thalweg.json.JsonValue;
import dev.thalweg.json.ProtocolException;
import dev.thalweg.platform.Failure;
import dev.thalweg.replication.JournalEntry;
import dev.thalweg.replication.JournalLimits;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** The names of entities' streams, and the encoding of their records and messages. */
final class Records {
    /** The maximum size of an event's record, so that it fits into a message of 16 MiB. */
    static final int MAX_EVENT = 16 * 1024 * 1024 - 4096;
    /** The code of a {@link Failure} because data is damaged or deleted. */
    static final int GONE = 410;
    static final String STREAM = "events:";

    private static final int MAX_DEPTH = 128;
    private static final JsonLimits LIMITS = new JsonLimits(MAX_DEPTH, JournalLimits.MAX_RECORD);
    /* Messages and snapshots add up to three levels. */
    private static final JsonLimits EVENT_LIMITS = new JsonLimits(MAX_DEPTH - 3, JournalLimits.MAX_RECORD);

    private Records() {}

    static String stream(String id, String node) {
        return JournalLimits.name(STREAM + id + ":" + node);
    }

    static JsonObject decode(byte[] bytes) throws ProtocolException {
        return JsonCasts.object(CompactJson.decode(bytes, LIMITS), "a record or message");
    }

    static JsonObject decode(JournalEntry entry) throws ProtocolException {
        return switch (entry) {
            case JournalEntry.Damaged damaged -> throw new ProtocolException(damaged.reason());
            case JournalEntry.Intact intact -> decode(intact.bytes());
        };
    }

    /** Returns whether a record has a base state instead of an event. */
    static boolean isBase(JsonObject record) {
        return record.has("base");
    }

    /** Returns the events of some records. */
    static VersionVector eventsIn(List<? extends JsonValue> records) throws ProtocolException {
        VersionVector all = VersionVector.EMPTY;
        for (JsonValue each : records) {
            JsonObject record = JsonCasts.object(each, "record");
            all = isBase(record) ? all.join(VersionVector.read(record.require("known"), "known"))
                    : all.with(EventEnvelope.read(record).dot());
        }
        return all;
    }

    /** Decodes an event with the application's method, which may throw anything. */
    static <E> E readEvent(EventSourced<?, E, ?> entity, JsonValue json) throws ProtocolException {
        try {
            return entity.readEvent(json);
        } catch (ProtocolException | RuntimeException e) {
            throw new ProtocolException("readEvent has failed: " + e);
        }
    }

    /**
     * Like {@link #readEvent}, for a state.
     *
     * @param known its events. Without any, it is the initial state, whatever form that had
     */
    static <S> S readState(EventSourced<?, ?, S> entity, JsonValue json, VersionVector known) throws ProtocolException {
        try {
            return entity.readState(json);
        } catch (ProtocolException | RuntimeException e) {
            if (known.equals(VersionVector.EMPTY)) {
                return entity.initial();
            }
            throw new ProtocolException("readState has failed: " + e);
        }
    }

    /** Returns why other nodes could not receive the record of a new event, or null if they can. */
    static @Nullable Failure refusal(EventSourced<?, ?, ?> entity, JsonObject record) {
        byte[] bytes = CompactJson.encode(record);
        if (bytes.length > MAX_EVENT) {
            return Failure.permanent(413, "the event has " + bytes.length + " bytes, the limit is " + MAX_EVENT);
        }
        try {
            readEvent(entity, JsonCasts.object(CompactJson.decode(bytes, EVENT_LIMITS), "record").require("event"));
            return null;
        } catch (ProtocolException e) {
            return Failure.permanent(500, "the event could not be read again: " + e.getMessage());
        }
    }
}
