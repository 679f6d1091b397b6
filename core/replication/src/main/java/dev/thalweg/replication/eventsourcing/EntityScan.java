package dev.thalweg.replication.eventsourcing;

import dev.thalweg.crdt.VersionVector;
import dev.thalweg.json.CompactJson;
import dev.thalweg.json.JsonArray;
import dev.thalweg.json.JsonCasts;
import dev.thalweg.json.JsonObject;
import dev.thalweg.json.JsonValue;
import dev.thalweg.json.ProtocolException;
import dev.thalweg.platform.Failure;
import dev.thalweg.platform.Outcome;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/** Reads a batch of records from the streams of a kind's entities, for a log that lacks them. */
final class EntityScan {
    private static final int MAX_ENTITIES = 200;

    private final OpenEntities<?, ?, ?> entities;
    private final EntityKind.Parameters with;
    private final Outcome<Batch> outcome;
    private final ArrayDeque<String> ids = new ArrayDeque<>();
    private final List<KindLog.Item> items = new ArrayList<>();
    private Position position;
    private int bytes;

    /**
     * How far a scan has come.
     *
     * @param entity null at the start
     * @param read   the events of that entity so far, or null if it is finished
     */
    record Position(@Nullable String entity, @Nullable VersionVector read) {
        static final Position START = new Position(null, null);

        JsonObject toJson() {
            return JsonObject.builder().putIfPresent("entity", entity)
                    .putIfPresent("read", read == null ? null : read.toJson()).build();
        }

        static Position read(JsonObject json) throws ProtocolException {
            JsonValue read = json.get("read");
            return new Position(json.optionalString("entity"), read == null ? null : VersionVector.read(read, "read"));
        }
    }

    /** @param next null at the end */
    record Batch(List<KindLog.Item> items, @Nullable Position next) {}

    private EntityScan(OpenEntities<?, ?, ?> entities, EntityKind.Parameters with, Position from,
            Outcome<Batch> outcome) {
        this.entities = entities;
        this.with = with;
        this.outcome = outcome;
        position = from;
    }

    static void read(OpenEntities<?, ?, ?> entities, EntityKind.Parameters with, Position from,
            Outcome<Batch> outcome) {
        EntityScan scan = new EntityScan(entities, with, from, outcome);
        entities.ids(from.entity, MAX_ENTITIES, Outcome.then(outcome, ids -> {
            if (ids.isEmpty() && from.read == null) {
                outcome.succeeded(new Batch(List.of(), null));
            } else {
                scan.ids.addAll(ids);
                scan.next();
            }
        }));
    }

    private void next() {
        if (position.read == null && ids.isEmpty()) {
            outcome.succeeded(new Batch(items, position));
            return;
        }
        String id = position.read == null ? ids.remove() : Objects.requireNonNull(position.entity);
        VersionVector read = position.read == null ? VersionVector.EMPTY : position.read;
        entities.<MissingEvents.Batch>use(id, (entity, done) -> entity.recordsAfter(read, done), new Outcome<>() {
            @Override
            public void succeeded(MissingEvents.Batch batch) {
                try {
                    add(id, read, batch);
                } catch (ProtocolException e) {
                    throw new IllegalStateException("the records were decoded before", e);
                }
            }

            @Override
            public void failed(Failure failure) {
                if (failure.code() == Records.GONE) {
                    with.reports().refused(Records.stream(id, with.self()), failure.message());
                    position = new Position(id, null);
                    next();
                } else {
                    outcome.failed(failure);
                }
            }
        });
    }

    private void add(String id, VersionVector read, MissingEvents.Batch batch) throws ProtocolException {
        bytes += id.length() * batch.records().size() + CompactJson.encode(new JsonArray(batch.records())).length;
        if (!items.isEmpty() && bytes > with.options().messageBytes()) {
            outcome.succeeded(new Batch(items, position));
            return;
        }
        for (JsonValue record : batch.records()) {
            items.add(new KindLog.Item(id, 0, JsonCasts.object(record, "record")));
        }
        position = new Position(id, batch.more() ? read.join(Records.eventsIn(batch.records())) : null);
        next();
    }
}
