package dev.thalweg.released;

import static java.util.concurrent.TimeUnit.SECONDS;
import static org.assertj.core.api.Assertions.assertThat;

import dev.thalweg.crdt.BoundedCounter;
import dev.thalweg.crdt.PNCounter;
import dev.thalweg.json.JsonArray;
import dev.thalweg.json.JsonObject;
import dev.thalweg.json.JsonValue;
import dev.thalweg.jvm.ReplicaNode;
import dev.thalweg.jvm.Shared;
import dev.thalweg.platform.Subscription;
import dev.thalweg.replication.Membership;
import dev.thalweg.replication.Messenger;
import dev.thalweg.replication.data.DataType;
import dev.thalweg.replication.data.DistributedData;
import dev.thalweg.replication.data.Key;
import dev.thalweg.replication.eventsourcing.EntityKind;
import dev.thalweg.replication.eventsourcing.EventPage;
import dev.thalweg.replication.eventsourcing.ReplicatedEntity;
import dev.thalweg.replication.eventsourcing.StoredEvent;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;

/** Starts the nodes "north" and "south" on their folders. Each has stored changes that the other one lacks. */
final class StoredNodes implements AutoCloseable {
    static final Key<PNCounter> VISITS = new DataType<>("count", PNCounter.ZERO, PNCounter::read).key("visits");
    static final Key<BoundedCounter> TEA = new DataType<>("stock", BoundedCounter.ZERO, BoundedCounter::read)
            .key("tea");

    private static final long LIMIT_SECONDS = 60;

    private final Map<String, Messenger.Listener> listeners = new ConcurrentHashMap<>();
    private final ReplicaNode north;
    private final ReplicaNode south;

    private StoredNodes(Path folder) throws Exception {
        north = open(folder, "north");
        south = open(folder, "south");
    }

    /** @param folder a copy of the entry's folder */
    static JsonValue read(Path folder, JsonObject entry) throws Exception {
        try (StoredNodes nodes = new StoredNodes(folder)) {
            return switch (entry.string("kind")) {
                case "entity kind" -> nodes.kind(entry.string("prefix"), entry.string("offset"));
                case "single entity" -> nodes.entity(entry.string("id"));
                default -> nodes.store();
            };
        }
    }

    /* Returns the states, the events that "north" has logged, and those that follow the offset of a projection. */
    private JsonValue kind(String prefix, String offset) throws Exception {
        var opening = south.entities(prefix, new StoredJournal.Sum());
        var here = get(north.entities(prefix, new StoredJournal.Sum()));
        var there = get(opening);
        await(() -> states(here).equals(states(there)));
        return JsonObject.builder().put("states", states(here))
                .put("log", events(here, here.read(EntityKind::firstOffset))).put("afterOffset", events(here, offset))
                .build();
    }

    private static JsonObject states(Shared<EntityKind<Integer, Integer, Integer>> entities) throws Exception {
        JsonObject.Builder states = JsonObject.builder();
        for (String id : get(entities.<List<String>>ask((kind, answer) -> kind.ids(null, 100, answer)))) {
            int state = get(entities.<Integer>ask((kind, answer) -> kind.state(id, answer)));
            states.put(id, state);
        }
        return states.build();
    }

    private static JsonValue events(Shared<EntityKind<Integer, Integer, Integer>> entities, String offset)
            throws Exception {
        EventPage<Integer> page = get(entities.ask((kind, answer) -> kind.events(offset, 100, answer)));
        assertThat(page.incomplete()).isEmpty();
        // The missing events of different entities can arrive in any order.
        return JsonArray.ofStrings(page.events().stream().sorted(Comparator.comparing(StoredEvent::entity))
                .map(each -> each.entity() + " " + each.event()).toList());
    }

    /* Returns the merged state, and that after one further command. */
    private JsonValue entity(String id) throws Exception {
        var opening = south.entity(id, new StoredJournal.Sum());
        var here = get(north.entity(id, new StoredJournal.Sum()));
        var there = get(opening);
        await(() -> here.<Integer>read(ReplicatedEntity::state).equals(there.read(ReplicatedEntity::state)));
        int merged = here.read(ReplicatedEntity::state);
        int next = get(there.<Integer>ask((entity, answer) -> entity.command(10_000, answer)));
        return JsonObject.builder().put("merged", merged).put("next", next).build();
    }

    /* Returns the counters, once both nodes have the same and have taken over all rights. */
    private JsonValue store() throws Exception {
        var here = get(north.store(VISITS.type(), TEA.type()));
        var there = get(south.store(VISITS.type(), TEA.type()));
        await(() -> rights(here) + rights(there) == tea(here).total()
                && here.<String>read(DistributedData::digest).equals(there.read(DistributedData::digest)));
        double visits = here.read(data -> Objects.requireNonNull(data.get(VISITS)).total());
        return JsonObject.of("visits", JsonValue.of(visits), "rights",
                JsonObject.of("north", JsonValue.of(rights(here)), "south", JsonValue.of(rights(there))));
    }

    private static BoundedCounter tea(Shared<DistributedData> store) {
        return store.read(data -> Objects.requireNonNullElse(data.get(TEA), BoundedCounter.ZERO));
    }

    private static double rights(Shared<DistributedData> store) {
        return tea(store).rights(store.read(DistributedData::replica));
    }

    private ReplicaNode open(Path folder, String name) throws Exception {
        Messenger messenger = new Messenger() {
            @Override
            public String self() {
                return name;
            }

            @Override
            public void send(String node, byte[] message) {
                Listener listener = listeners.get(node);
                if (listener != null) {
                    listener.received(name, message);
                }
            }

            @Override
            public Subscription listen(Listener listener) {
                listeners.put(name, listener);
                return () -> listeners.remove(name);
            }
        };
        return get(ReplicaNode.open(messenger, Membership.of(List.of("north", "south")),
                Release.files(folder.resolve(name))));
    }

    private static void await(Callable<Boolean> condition) throws Exception {
        long start = System.nanoTime();
        while (!condition.call()) {
            assertThat(System.nanoTime() - start).as("the nodes agree").isLessThan(SECONDS.toNanos(LIMIT_SECONDS));
            Thread.sleep(20);
        }
    }

    private static <T> T get(CompletableFuture<T> future) throws Exception {
        return future.get(LIMIT_SECONDS, SECONDS);
    }

    @Override
    public void close() {
        north.close();
        south.close();
    }
}
