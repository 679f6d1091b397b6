package dev.thalweg.replication.eventsourcing;

import dev.thalweg.bytes.Utf8;
import dev.thalweg.crdt.VersionVector;
import dev.thalweg.json.JsonObject;
import dev.thalweg.platform.Failure;
import dev.thalweg.platform.Outcome;
import dev.thalweg.platform.internal.ThrowableCollector;
import dev.thalweg.replication.JournalLimits;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.BiConsumer;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** Opens the entities of a kind when they are used, and closes them when they are idle. */
final class OpenEntities<C, E, S> {
    static final String TOPIC = "entity:";

    private static final double IDLE_MILLIS = 10_000;
    /* The memory of idle entities is measured in events. */
    private static final int MAX_IDLE_EVENTS = 100_000;
    private static final int EVENTS_PER_ENTITY = 4;
    private static final int MAX_CLOSED = 50_000;
    /* Beyond these, messages are dropped, and their events are fetched from the logs of the other nodes. */
    private static final int MAX_WAITING_MESSAGES = 5_000;
    private static final int MAX_BACKLOG = 10_000;

    private final EventSourced<C, E, S> behaviour;
    private final EntityKind.Parameters with;
    private final KindLog log;
    private final Supplier<String> replica;
    private final Map<String, Slot> slots = new HashMap<>();
    /* The entities without users, the longest idle first. */
    private final Set<Slot> idle = new LinkedHashSet<>();
    /* The events of recently closed entities. They arrive again from the log of each other node. */
    private final Map<String, VersionVector> closed = new LinkedHashMap<>();
    /* Entities that have failed while their records were being written. */
    private final Set<String> unsettled = new HashSet<>();
    private int idleEvents;
    private int waitingMessages;
    private int restarts;
    private @Nullable Failure ended;

    private final class Slot implements ReplicatedEntity.Host {
        final String id;
        final ReplicatedEntity<C, E, S> entity;
        /* Null once the entity is open. */
        @Nullable
        List<Outcome<EntityKind.Held<C, E, S>>> waiting = new ArrayList<>();
        int users;
        int weight;
        double idleSince;
        boolean gone;

        Slot(String id) {
            this.id = id;
            entity = new ReplicatedEntity<>(behaviour,
                    new ReplicatedEntity.Parameters(id, with.topics().topic(TOPIC + id),
                            with.membership(), with.timers(), with.ids(), with.journal(), with.options(),
                            with.reports()),
                    this);
        }

        @Override
        public void append(int first, List<JsonObject> records, Outcome<@Nullable Void> done) {
            List<KindLog.Item> items = new ArrayList<>(records.size());
            records.forEach(record -> items.add(new KindLog.Item(id, first + items.size(), record)));
            log.append(items, done);
        }

        @Override
        public String replica() {
            return replica.get();
        }

        @Override
        public String replicaForEvents() {
            return replica.get();
        }

        @Override
        public void flush(Outcome<@Nullable Void> outcome) {
            outcome.succeeded(null);
        }

        @Override
        public void closed(Failure reason, boolean clean) {
            gone = true;
            slots.remove(id);
            leaveIdle();
            if (entity.journal.isWriting()) {
                unsettled.add(id);
                log.append(List.of(), Outcome.then(Outcome.ignored(), nothing -> unsettled.remove(id)));
            }
            List<Outcome<EntityKind.Held<C, E, S>>> callers = waiting;
            waiting = null;
            ThrowableCollector.forEach(callers == null ? List.of() : callers, caller -> caller.failed(reason));
        }

        void load() {
            entity.journal.load(null, new Outcome<>() {
                @Override
                public void succeeded(@Nullable Void nothing) {
                    List<Outcome<EntityKind.Held<C, E, S>>> callers = waiting;
                    waiting = null;
                    ThrowableCollector.forEach(callers == null ? List.of() : callers, Slot.this::grant);
                }

                @Override
                public void failed(Failure failure) {
                    entity.fail(failure);
                }
            });
        }

        void grant(Outcome<EntityKind.Held<C, E, S>> user) {
            if (gone) {
                hold(id, user);
                return;
            }
            boolean[] released = {false};
            user.succeeded(new EntityKind.Held<>(entity, () -> {
                if (!released[0]) {
                    released[0] = true;
                    release();
                }
            }));
        }

        private void release() {
            if (--users == 0 && !gone) {
                enterIdle();
            }
        }

        void enterIdle() {
            weight = EVENTS_PER_ENTITY + Math.min(entity.journal.history().size(), 2 * with.options().snapshotEvery());
            idleEvents += weight;
            idleSince = with.timers().now();
            idle.add(this);
        }

        void leaveIdle() {
            idleEvents -= idle.remove(this) ? weight : 0;
        }
    }

    OpenEntities(EventSourced<C, E, S> behaviour, EntityKind.Parameters with, KindLog log, Supplier<String> replica) {
        this.behaviour = behaviour;
        this.with = with;
        this.log = log;
        this.replica = replica;
    }

    int size() {
        return slots.size();
    }

    /** Returns why an id is not valid for the kind, or null if it is. */
    @Nullable
    String violation(String id) {
        int length = Utf8.encode(id).length;
        if (length > EntityKind.MAX_ID) {
            return "the id of an entity must have at most " + EntityKind.MAX_ID + " bytes, this one has " + length;
        }
        try {
            JournalLimits.prefix(id);
        } catch (IllegalArgumentException e) {
            return "the id of an entity is not valid: " + e.getMessage();
        }
        return id.startsWith(with.prefix()) ? null : "the id " + id + " must start with " + with.prefix();
    }

    /** Opens an entity if necessary, and keeps it open until it is released. */
    void hold(String id, Outcome<EntityKind.Held<C, E, S>> outcome) {
        if (ended != null) {
            outcome.failed(ended);
            return;
        }
        Slot known = slots.get(id);
        Slot slot = known == null ? new Slot(id) : known;
        slot.users++;
        slot.leaveIdle();
        if (slot.waiting == null) {
            slot.grant(outcome);
            return;
        }
        slot.waiting.add(outcome);
        if (known == null) {
            slots.put(id, slot);
            closed.remove(id);
            closeIdle();
            if (unsettled.contains(id)) {
                log.append(List.of(), Outcome.then(Outcome.ignored(), nothing -> slot.load()));
            } else {
                slot.load();
            }
        }
    }

    /** Keeps an entity open until a task has reported its result. */
    <T extends @Nullable Object> void use(String id, BiConsumer<ReplicatedEntity<C, E, S>, Outcome<T>> task,
            Outcome<T> outcome) {
        hold(id, Outcome.then(outcome, held -> task.accept(held.entity(), new Outcome<>() {
            @Override
            public void succeeded(T result) {
                held.subscription().cancel();
                outcome.succeeded(result);
            }

            @Override
            public void failed(Failure failure) {
                held.subscription().cancel();
                outcome.failed(failure);
            }
        })));
    }

    /** Passes a message to its entity. */
    void received(String id, String node, byte[] message) {
        if (waitingMessages >= MAX_WAITING_MESSAGES || log.backlog() >= MAX_BACKLOG) {
            return;
        }
        waitingMessages++;
        int before = restarts;
        hold(id, new Outcome<>() {
            @Override
            public void succeeded(EntityKind.Held<C, E, S> held) {
                waitingMessages--;
                try {
                    if (before == restarts) {
                        held.entity().exchange.received(node, message);
                    }
                } finally {
                    held.subscription().cancel();
                }
            }

            @Override
            public void failed(Failure failure) {
                waitingMessages--;
                with.reports().refused(log.name(), failure.message());
            }
        });
    }

    /** Drops what was received and is not in the log, because a restored node may use its event numbers again. */
    void forgetPending() {
        restarts++;
        slots.values().forEach(slot -> slot.entity.intake.forgetPending());
    }

    /** Returns whether an entity is known to have some events, without opening it. */
    boolean hasDurably(String id, VersionVector events) {
        Slot slot = slots.get(id);
        VersionVector had = slot == null ? closed.get(id) : slot.entity.journal.durable();
        return had != null && had.covers(events);
    }

    /** Closes the entities that have been idle for a while, and others if the idle ones need too much memory. */
    void closeIdle() {
        double now = with.timers().now();
        for (int left = idle.size(); left > 0; left--) {
            Slot slot = idle.iterator().next();
            if (idleEvents <= MAX_IDLE_EVENTS && now - slot.idleSince < IDLE_MILLIS) {
                break;
            }
            if (slot.entity.isIdle()) {
                slot.entity.close();
                closed.put(slot.id, slot.entity.journal.durable());
            } else {
                slot.leaveIdle();
                slot.enterIdle();
            }
            if (closed.size() > MAX_CLOSED) {
                closed.remove(closed.keySet().iterator().next());
            }
        }
        if (slots.isEmpty()) {
            closed.clear();
        }
    }

    /** Closes all entities. */
    void close(Failure reason) {
        ended = reason;
        ThrowableCollector.forEach(List.copyOf(slots.values()), slot -> slot.entity.fail(reason));
    }

    /** Lists the ids that have records, see {@link EntityKind#ids}. */
    void ids(@Nullable String after, int limit, Outcome<List<String>> outcome) {
        ids(after == null ? "" : Records.stream(after, with.self()), limit, new ArrayList<>(), outcome);
    }

    private void ids(String after, int limit, List<String> found, Outcome<List<String>> outcome) {
        String suffix = ":" + with.self();
        int wanted = limit - found.size();
        with.journal().streams(Records.STREAM + with.prefix(), after, wanted, Outcome.then(outcome, names -> {
            for (String name : names) {
                if (name.endsWith(suffix)) {
                    found.add(name.substring(Records.STREAM.length(), name.length() - suffix.length()));
                }
            }
            if (names.size() < wanted || found.size() == limit) {
                outcome.succeeded(found);
            } else {
                ids(names.get(names.size() - 1), limit, found, outcome);
            }
        }));
    }
}
