package dev.thalweg.replication.eventsourcing;

import dev.thalweg.bytes.Utf8;
import dev.thalweg.json.JsonBoolean;
import dev.thalweg.json.JsonObject;
import dev.thalweg.json.JsonString;
import dev.thalweg.json.JsonValue;
import dev.thalweg.json.ProtocolException;
import dev.thalweg.platform.Failure;
import dev.thalweg.platform.Ids;
import dev.thalweg.platform.Outcome;
import dev.thalweg.platform.Subscription;
import dev.thalweg.platform.Timers;
import dev.thalweg.replication.Journal;
import dev.thalweg.replication.JournalLimits;
import dev.thalweg.replication.Membership;
import dev.thalweg.replication.Messenger;
import dev.thalweg.replication.Topics;
import dev.thalweg.replication.internal.PeriodicTask;
import dev.thalweg.replication.internal.ShortWait;
import dev.thalweg.replication.internal.Subscribers;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Queue;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * The entities whose ids start with a prefix, such as all carts, on one node. An entity is opened when a command or a
 * message needs it, and closed when it has been idle for ten seconds. A new id needs no other node. Closed entities cost no
 * processor time, and still get the events of other nodes.
 *
 * <p>The kind logs the events of its entities for projections, see {@link #events}. Not thread-safe.
 *
 * @param <C> the type of commands
 * @param <E> the type of events
 * @param <S> the type of states
 */
public final class EntityKind<C, E, S> {
    /** The maximum length of an entity's id in UTF-8 bytes. */
    public static final int MAX_ID = Topics.MAX_NAME - OpenEntities.TOPIC.length();
    /** The offset before the first event. */
    public static final String START = KindLog.START;

    private static final int MAX_PAGE_BYTES = 4 * 1024 * 1024;

    private final EventSourced<C, E, S> behaviour;
    private final Parameters with;
    private final Messenger messenger;
    private final KindLog log;
    private final OpenEntities<C, E, S> entities;
    private final KindExchange exchange;
    private final Subscribers<Listener> subscribers = new Subscribers<>();
    private final List<Subscription> subscriptions = new ArrayList<>();
    /*
     * The journal may be a backup, whose next event numbers have been used since. So the stored replica id is used only once
     * the node has all events of all members, and until then a new one, which stays in the version vectors of its entities.
     */
    private final String newReplica;
    private String storedReplica;
    private boolean trustsJournal;
    private boolean joined;
    private boolean damaged;
    private String deletable = START;
    private @Nullable Outcome<EntityKind<C, E, S>> opening;
    private int commands;
    private @Nullable Failure closed;

    /**
     * The dependencies and options of a node.
     *
     * @param prefix     the start of the ids, not empty and the same on all nodes
     * @param topics     carry the messages, on {@code kind:<prefix>} and {@code entity:<id>}
     * @param membership the nodes
     * @param timers     the clock and timers
     * @param ids        the source of randomness
     * @param journal    stores the streams {@code kind:<prefix>:<node>} and {@code events:<id>:<node>}
     * @param options    timing and limits
     * @param reports    receives rejected messages and lost data
     */
    public record Parameters(String prefix, Topics topics, Membership membership, Timers timers, Ids ids,
            Journal journal, EntityOptions options, ReplicatedEntity.Reports reports) {
        public Parameters {
            int length = Utf8.encode(JournalLimits.prefix(prefix)).length;
            if (length == 0 || length > MAX_ID) {
                throw new IllegalArgumentException(
                        "the prefix of a kind must have 1 to " + MAX_ID + " bytes, this one has " + length);
            }
        }

        String self() {
            return topics.self();
        }
    }

    /**
     * An entity that stays open, unless it fails or its kind is closed.
     *
     * @param subscription cancel it to let the entity close when it is idle
     */
    public record Held<C, E, S>(ReplicatedEntity<C, E, S> entity, Subscription subscription) {}

    /** Is notified of new events. */
    @FunctionalInterface
    public interface Listener {
        /** Called when {@link #events} has new events. */
        void stored();

        /** Called once if the kind has closed itself, because its journal has failed. */
        default void closed(Failure reason) {}
    }

    private EntityKind(EventSourced<C, E, S> behaviour, Parameters with) {
        this.behaviour = behaviour;
        this.with = with;
        String uuid = with.ids.uuid();
        newReplica = with.self() + "#" + uuid;
        storedReplica = newReplica;
        messenger = with.topics.topic("kind:" + with.prefix);
        log = new KindLog(with.journal, with.prefix, with.self(), uuid, new LogEvents());
        entities = new OpenEntities<>(behaviour, with, log, () -> trustsJournal ? storedReplica : newReplica);
        exchange = new KindExchange(with, messenger, log, entities, uuid, this::caughtUp);
    }

    private final class LogEvents implements KindLog.Owner {
        @Override
        public void appended() {
            notifyListeners(Listener::stored);
        }

        @Override
        public void damaged(String what) {
            damaged = true;
            with.reports.refused(log.name(), what);
        }

        @Override
        public void broken(Failure failure) {
            if (closed == null) {
                with.reports.refused(log.name(), failure.message());
                try {
                    end(failure);
                } finally {
                    notifyListeners(listener -> listener.closed(failure));
                }
            }
        }
    }

    /**
     * Opens a kind. It first fetches what the other nodes have stored meanwhile, for at most 1.3 seconds. Entities with its
     * prefix that were opened singly before the first opening belong to it from now on.
     *
     * @param joins   whether the journal was empty when the node started. The kind then opens only when it has the events of
     *                all other members, also if that takes several starts
     * @param outcome receives the kind when it is ready for commands
     */
    public static <C, E, S> void open(EventSourced<C, E, S> behaviour, Parameters with, boolean joins,
            Outcome<EntityKind<C, E, S>> outcome) {
        EntityKind<C, E, S> kind = new EntityKind<>(behaviour, with);
        kind.opening = outcome;
        kind.log.open(kind.orEnd(state -> {
            kind.joined = !joins;
            if (state.get("replica") instanceof JsonString replica) {
                kind.resume(replica.value(), state);
            } else {
                kind.logExisting(EntityScan.Position.START);
            }
        }));
    }

    private void resume(String replica, JsonObject state) {
        storedReplica = replica;
        joined = JsonBoolean.TRUE.equals(state.get("joined"));
        // The other logs replace a damaged record.
        if (!damaged && state.get("cursors") instanceof JsonObject cursors) {
            exchange.resume(cursors);
        }
        start();
    }

    private void logExisting(EntityScan.Position from) {
        EntityScan.read(entities, with, from, orEnd(batch -> log.append(batch.items(), orEnd(nothing -> {
            EntityScan.Position next = batch.next();
            if (next == null) {
                save(orEnd(saved -> start()));
            } else {
                with.timers.schedule(0, () -> logExisting(next));
            }
        }))));
    }

    private <T extends @Nullable Object> Outcome<T> orEnd(Consumer<T> next) {
        return new Outcome<>() {
            @Override
            public void succeeded(T result) {
                next.accept(result);
            }

            @Override
            public void failed(Failure failure) {
                end(failure);
            }
        };
    }

    private void start() {
        subscriptions.add(messenger.listen((node, message) -> {
            if (isOtherMember(node)) {
                exchange.received(node, message);
            }
        }));
        subscriptions.add(with.topics.listenToOthers((topic, node, message) -> {
            String id = topic.startsWith(OpenEntities.TOPIC) ? topic.substring(OpenEntities.TOPIC.length()) : "";
            if (entities.violation(id) == null && isOtherMember(node)) {
                entities.received(id, node, message);
            }
        }));
        subscriptions.add(PeriodicTask.start(with.timers, with.ids, with.options.gossipMillis(), () -> {
            entities.closeIdle();
            exchange.pull();
            caughtUp();
            save(Outcome.ignored());
        }));
        ShortWait.until(with.timers, () -> {
            exchange.pull();
            caughtUp();
            return opening == null;
        }, () -> {
            if (joined) {
                opened();
            }
        });
    }

    private boolean isOtherMember(String node) {
        boolean member = with.membership.members().contains(node);
        if (!member) {
            with.reports.refused(node, "it is not a member");
        }
        return member && !node.equals(with.self());
    }

    private void caughtUp() {
        trustsJournal |= exchange.hasMergedAll();
        if (opening != null && exchange.hasReadAll()) {
            joined = true;
            save(orEnd(saved -> opened()));
        }
    }

    private void opened() {
        Outcome<EntityKind<C, E, S>> outcome = opening;
        opening = null;
        if (outcome != null) {
            outcome.succeeded(this);
        }
    }

    private void save(Outcome<@Nullable Void> outcome) {
        log.save(JsonObject.builder().put("replica", storedReplica).put("joined", joined)
                .put("cursors", exchange.cursors()).build(), exchange.readByAll(deletable), outcome);
    }

    /**
     * Handles a command of an entity, see {@link ReplicatedEntity#command}. An entity without events has the initial state.
     *
     * @param id starts with the prefix, and has at most {@link #MAX_ID} bytes
     */
    public void command(String id, C command, Outcome<S> outcome) {
        requireValid(id);
        commands++;
        entities.use(id, (entity, done) -> entity.command(command, done), new Outcome<S>() {
            @Override
            public void succeeded(S state) {
                commands--;
                outcome.succeeded(state);
            }

            @Override
            public void failed(Failure failure) {
                commands--;
                outcome.failed(failure);
            }
        });
    }

    /** Reads the state of an entity on this node. This does not create the entity. */
    public void state(String id, Outcome<S> outcome) {
        requireValid(id);
        entities.use(id, ReplicatedEntity::state, outcome);
    }

    /** Keeps an entity open, for example to listen to it. */
    public void hold(String id, Outcome<Held<C, E, S>> outcome) {
        requireValid(id);
        entities.hold(id, outcome);
    }

    /** Returns the number of open entities. */
    public int openEntities() {
        return entities.size();
    }

    /**
     * Lists the entities of which this node has events, in a fixed order.
     *
     * @param after   the last id of the previous page, or null
     * @param limit   the maximum number of ids, at least 1
     * @param outcome receives fewer ids only at the end
     */
    public void ids(@Nullable String after, int limit, Outcome<List<String>> outcome) {
        requireOpen();
        requireLimit(limit);
        entities.ids(after, limit, outcome);
    }

    /**
     * Reads events of all entities from the log of this node. Each node has them in another order, and has its own offsets.
     *
     * @param offset  {@link #START}, or an offset from an earlier page
     * @param limit   the maximum number of events, at least 1
     * @param outcome fails with the code 409 if the offset is of another node, or of this one before it was restored or
     *                emptied. Read from {@link #firstOffset} then, and find repeats by {@link StoredEvent#id}. Fails with
     *                410 if the next event is deleted or damaged
     */
    public void events(String offset, int limit, Outcome<EventPage<E>> outcome) {
        requireOpen();
        requireLimit(limit);
        log.read(offset, limit, MAX_PAGE_BYTES, Outcome.then(outcome, page -> {
            List<StoredEvent<E>> events = new ArrayList<>();
            List<String> incomplete = new ArrayList<>();
            for (int i = 0; i < page.items().size(); i++) {
                KindLog.Item item = page.items().get(i);
                try {
                    if (Records.isBase(item.record())) {
                        incomplete.add(item.entity());
                    } else {
                        EventEnvelope<JsonValue> event = EventEnvelope.read(item.record());
                        events.add(new StoredEvent<>(item.entity(), page.offsets().get(i),
                                event.with(Records.readEvent(behaviour, event.event()))));
                    }
                } catch (ProtocolException e) {
                    outcome.failed(Failure.permanent(422, "the event of entity " + item.entity() + " before offset "
                            + page.offsets().get(i) + " cannot be read: " + e.getMessage()));
                    return;
                }
            }
            outcome.succeeded(new EventPage<>(events, incomplete, page.next(), page.more()));
        }));
    }

    /** Returns the offset from which events can be read: {@link #START}, unless some were deleted. */
    public String firstOffset() {
        return log.first();
    }

    /**
     * Lets this node delete the events before an offset from its log, as soon as all other nodes have read them. The request
     * lasts until the kind is closed. Entities keep their own copies, unless they {@linkplain EventSourced#deletesEvents
     * delete} them.
     *
     * @param offset  one that all projections on this node have reached
     * @param outcome succeeds when the request is accepted, and fails like that of {@link #events}
     */
    public void deleteEvents(String offset, Outcome<@Nullable Void> outcome) {
        requireOpen();
        log.read(offset, 1, 0, Outcome.then(outcome, page -> {
            deletable = KindLog.count(offset) > KindLog.count(deletable) ? offset : deletable;
            outcome.succeeded(null);
        }));
    }

    /** Adds a listener for new events. */
    public Subscription subscribe(Listener listener) {
        return subscribers.add(listener);
    }

    private void notifyListeners(Consumer<Listener> call) {
        Queue<Runnable> calls = new ArrayDeque<>();
        subscribers.queue(calls, call);
        Subscribers.run(calls);
    }

    /**
     * Reports when no command is running and the other nodes have all events. Nodes that do not respond for more than a
     * second are ignored. Call this before {@link #close} to lose nothing.
     */
    public void flush(Outcome<@Nullable Void> outcome) {
        requireOpen();
        awaitCommands(outcome);
    }

    private void awaitCommands(Outcome<@Nullable Void> outcome) {
        log.append(List.of(), Outcome.then(outcome, nothing -> {
            if (commands > 0) {
                with.timers.schedule(10, () -> awaitCommands(outcome));
            } else {
                String end = log.end();
                ShortWait.until(with.timers, () -> exchange.remind(end), () -> save(outcome));
            }
        }));
    }

    /** Closes the kind and its entities. Commands without a result fail, although their events may already be durable. */
    public void close() {
        end(Failure.permanent(0, "the entities " + with.prefix + " of node " + with.self() + " were closed"));
    }

    private void end(Failure reason) {
        if (closed != null) {
            return;
        }
        closed = reason;
        subscriptions.forEach(Subscription::cancel);
        exchange.close();
        Outcome<EntityKind<C, E, S>> unopened = opening;
        opening = null;
        try {
            entities.close(reason);
        } finally {
            log.close(reason);
        }
        if (unopened != null) {
            unopened.failed(reason);
        }
    }

    private void requireOpen() {
        if (closed != null) {
            throw new IllegalStateException(closed.message());
        }
        with.timers.requireThread();
    }

    private void requireValid(String id) {
        requireOpen();
        String violation = entities.violation(Objects.requireNonNull(id, "the id of an entity must not be null"));
        if (violation != null) {
            throw new IllegalArgumentException(violation);
        }
    }

    private static void requireLimit(int limit) {
        if (limit < 1) {
            throw new IllegalArgumentException("the limit must be at least 1, was " + limit);
        }
    }
}
