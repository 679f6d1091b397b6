package dev.thalweg.replication.eventsourcing;

import dev.thalweg.json.CompactJson;
import dev.thalweg.json.JsonArray;
import dev.thalweg.json.JsonCasts;
import dev.thalweg.json.JsonObject;
import dev.thalweg.json.JsonValue;
import dev.thalweg.json.ProtocolException;
import dev.thalweg.platform.Failure;
import dev.thalweg.platform.Outcome;
import dev.thalweg.replication.Messenger;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/** Lets a node read the logs of a kind on the other nodes, so that it catches up on entities whether they are open or not. */
final class KindExchange {
    /*
     * A node asks each other node for the records after a cursor, and moves the cursor when it has stored them. While nothing
     * happens, that is one small message in each direction, whatever the number of entities. A log that no longer has the
     * next record is replaced by a scan of all entities.
     *
     * Records that cannot be merged, such as events of a later release of the application, must not hold up other entities.
     * So reading continues, and returns to them later.
     *
     * A node reads each event from the logs of all other nodes, although it usually has it. That is how it gets the
     * events of a node that has failed. Reconsider this for more than about five nodes.
     */
    private static final double FIRST_RETRY_MILLIS = 30_000;
    private static final double LAST_RETRY_MILLIS = 3_600_000;
    private static final int MAX_ITEMS = 1000;

    private final EntityKind.Parameters with;
    private final Messenger messenger;
    private final KindLog log;
    private final OpenEntities<?, ?, ?> entities;
    private final String run;
    private final Runnable caughtUp;
    private final Map<String, Peer> peers = new TreeMap<>();
    private boolean closed;

    private static final class Peer {
        /* The next request, and the first one whose records were not all merged. */
        JsonObject cursor = JsonObject.EMPTY;
        JsonObject complete = JsonObject.EMPTY;
        double retryMillis = FIRST_RETRY_MILLIS;
        double retryAt;
        boolean merging;
        boolean reachedEnd;
        boolean mergedAll;
        /* Of the other direction. */
        String run = "";
        String acknowledged = KindLog.START;
        boolean served;
    }

    /**
     * Creates an exchange.
     *
     * @param run      identifies this opening of the kind
     * @param caughtUp called whenever the end of a log was reached
     */
    KindExchange(EntityKind.Parameters with, Messenger messenger, KindLog log, OpenEntities<?, ?, ?> entities,
            String run, Runnable caughtUp) {
        this.with = with;
        this.messenger = messenger;
        this.log = log;
        this.entities = entities;
        this.run = run;
        this.caughtUp = caughtUp;
    }

    private Peer peer(String node) {
        return peers.computeIfAbsent(node, any -> new Peer());
    }

    private List<String> others() {
        return with.membership().others(with.self());
    }

    /** Returns how far the other logs are merged, for the next opening. */
    JsonObject cursors() {
        JsonObject.Builder json = JsonObject.builder();
        others().forEach(node -> json.put(node, peer(node).complete));
        return json.build();
    }

    void resume(JsonObject cursors) {
        for (int i = 0; i < cursors.size(); i++) {
            if (cursors.value(i) instanceof JsonObject cursor) {
                peer(cursors.name(i)).cursor = cursor;
                peer(cursors.name(i)).complete = cursor;
            }
        }
    }

    /** Returns whether this opening has read the logs of all other members to their ends. */
    boolean hasReadAll() {
        return others().stream().allMatch(node -> peer(node).reachedEnd);
    }

    /** Returns whether this node has all events that any member had when the kind was opened. */
    boolean hasMergedAll() {
        return others().stream().allMatch(node -> peer(node).mergedAll);
    }

    /** Returns the earliest of an offset and those up to which the other members have read this log. */
    String readByAll(String offset) {
        String least = offset;
        for (String node : others()) {
            String read = peer(node).acknowledged;
            least = KindLog.count(read) < KindLog.count(least) ? read : least;
        }
        return least;
    }

    /** Reminds the members that have not read this log up to an offset, and returns whether there are none. */
    boolean remind(String offset) {
        List<String> behind = others().stream()
                .filter(node -> KindLog.count(peer(node).acknowledged) < KindLog.count(offset)).toList();
        behind.forEach(node -> send(node, JsonObject.of("remind", JsonValue.of(true))));
        return behind.isEmpty() || closed;
    }

    /** Asks all other members for new records. */
    void pull() {
        others().forEach(this::pull);
    }

    private void pull(String node) {
        Peer peer = peer(node);
        if (!peer.merging) {
            send(node, JsonObject.of("pull", peer.cursor, "start", JsonValue.of(run)));
        }
    }

    void close() {
        closed = true;
    }

    void received(String node, byte[] message) {
        try {
            JsonObject json = Records.decode(message);
            if (json.has("pull")) {
                serve(node, json.object("pull"), json.string("start"));
            } else if (json.has("page")) {
                merge(node, json);
            } else if (json.has("remind")) {
                pull(node);
            } else {
                throw new ProtocolException("a message of a kind must have pull, page or remind");
            }
        } catch (ProtocolException e) {
            with.reports().refused(node, String.valueOf(e.getMessage()));
        }
    }

    private void serve(String node, JsonObject cursor, String start) throws ProtocolException {
        String offset = Objects.requireNonNullElse(cursor.optionalString("offset"), KindLog.START);
        JsonObject scan = cursor.optionalObject("scan");
        EntityScan.Position position = scan == null ? null : EntityScan.Position.read(scan);
        if (position != null && position.entity() != null && entities.violation(position.entity()) != null) {
            throw new ProtocolException("a cursor names an entity of another kind");
        }
        Peer peer = peer(node);
        if (!peer.run.equals(start)) {
            peer.run = start;
            entities.forgetPending();
            pull(node);
        }
        if (!peer.served) {
            peer.served = true;
            Response response = new Response(node, cursor, start);
            // What is being written belongs to the answer, because the node may ask which event numbers it has used.
            log.append(List.of(), Outcome.then(response, nothing -> {
                if (position == null) {
                    response.read(offset);
                } else {
                    response.scan(offset, position);
                }
            }));
        }
    }

    private final class Response implements Outcome<JsonObject> {
        private final String node;
        private final JsonObject from;
        private final String start;

        Response(String node, JsonObject from, String start) {
            this.node = node;
            this.from = from;
            this.start = start;
        }

        void read(String offset) {
            log.read(offset, MAX_ITEMS, with.options().messageBytes(), new Outcome<>() {
                @Override
                public void succeeded(KindLog.Page page) {
                    peer(node).acknowledged = offset;
                    respond(page.items(), JsonObject.of("offset", JsonValue.of(page.next())), page.more());
                }

                @Override
                public void failed(Failure failure) {
                    if (failure.code() == KindLog.FOREIGN) {
                        read(KindLog.START);
                    } else if (failure.code() == Records.GONE) {
                        peer(node).acknowledged = KindLog.START;
                        scan(log.end(), EntityScan.Position.START);
                    } else {
                        Response.this.failed(failure);
                    }
                }
            });
        }

        /* The offset is that from which the log is read after the scan. */
        void scan(String offset, EntityScan.Position position) {
            EntityScan.read(entities, with, position, Outcome.then(this, batch -> {
                JsonObject to = JsonObject.of("offset", JsonValue.of(offset));
                respond(batch.items(), batch.next() == null ? to : to.with("scan", batch.next().toJson()), true);
            }));
        }

        private void respond(List<KindLog.Item> items, JsonObject to, boolean more) {
            JsonArray page = new JsonArray(items.stream()
                    .<JsonValue>map(item -> JsonArray.of(JsonValue.of(item.entity()), item.record())).toList());
            succeeded(JsonObject.builder().put("page", page).put("from", from).put("to", to).put("more", more)
                    .put("started", start).build());
        }

        @Override
        public void succeeded(JsonObject message) {
            peer(node).served = false;
            send(node, message);
        }

        @Override
        public void failed(Failure failure) {
            peer(node).served = false;
            if (!closed) {
                with.reports().refused(log.name(), failure.message());
            }
        }
    }

    private void merge(String node, JsonObject page) throws ProtocolException {
        Peer peer = peer(node);
        if (peer.merging || !page.string("started").equals(run) || !page.object("from").equals(peer.cursor)) {
            return;
        }
        JsonObject to = page.object("to");
        boolean more = page.optionalBool("more", false);
        Map<String, List<JsonObject>> missing = missing(page.array("page"));
        peer.merging = true;
        boolean[] complete = {peer.complete.equals(peer.cursor)};
        Latch<@Nullable Void> all = new Latch<>(missing.size(), Outcome.then(Outcome.ignored(), nothing -> {
            peer.merging = false;
            advance(node, to, complete[0], more);
        }));
        missing.forEach((id, records) -> entities.<@Nullable Void>use(id,
                (entity, done) -> entity.exchange.merge(node, records, done), new Outcome<>() {
                    @Override
                    public void succeeded(@Nullable Void nothing) {
                        all.succeeded(null);
                    }

                    @Override
                    public void failed(Failure failure) {
                        if (!closed) {
                            with.reports().refused(node,
                                    "its events of entity " + id + " are not merged yet: " + failure.message());
                        }
                        complete[0] = false;
                        all.succeeded(null);
                    }
                }));
    }

    private Map<String, List<JsonObject>> missing(JsonArray page) throws ProtocolException {
        Map<String, List<JsonObject>> byEntity = new LinkedHashMap<>();
        for (JsonValue each : page.values()) {
            JsonArray item = JsonCasts.array(each, "an item");
            if (item.size() != 2) {
                throw new ProtocolException("an item must have an id and a record, this one has " + item.size());
            }
            String id = JsonCasts.string(item.get(0), "id");
            String violation = entities.violation(id);
            if (violation != null) {
                throw new ProtocolException(violation);
            }
            JsonObject record = JsonCasts.object(item.get(1), "record");
            if (!entities.hasDurably(id, Records.eventsIn(List.of(record)))) {
                byEntity.computeIfAbsent(id, any -> new ArrayList<>()).add(record);
            }
        }
        return byEntity;
    }

    private void advance(String node, JsonObject to, boolean complete, boolean more) {
        if (closed) {
            return;
        }
        Peer peer = peer(node);
        double now = with.timers().now();
        peer.cursor = to;
        if (complete) {
            peer.complete = to;
        } else if (peer.retryAt == 0) {
            peer.retryAt = now + peer.retryMillis;
        }
        if (more) {
            pull(node);
            return;
        }
        peer.reachedEnd = true;
        peer.mergedAll |= complete;
        if (complete) {
            peer.retryMillis = FIRST_RETRY_MILLIS;
        } else if (now >= peer.retryAt) {
            peer.cursor = peer.complete;
            peer.retryAt = 0;
            peer.retryMillis = Math.min(LAST_RETRY_MILLIS, 2 * peer.retryMillis);
        }
        caughtUp.run();
    }

    private void send(String node, JsonObject message) {
        if (!closed) {
            EntityExchange.send(messenger, with.reports(), node, CompactJson.encode(message));
        }
    }
}
