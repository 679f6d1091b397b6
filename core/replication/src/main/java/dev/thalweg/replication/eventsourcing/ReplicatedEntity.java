package dev.thalweg.replication.eventsourcing;

import dev.thalweg.crdt.Dot;
import dev.thalweg.crdt.HybridClock;
import dev.thalweg.crdt.Stamp;
import dev.thalweg.crdt.VersionVector;
import dev.thalweg.json.CanonicalJson;
import dev.thalweg.json.CompactJson;
import dev.thalweg.json.JsonArray;
import dev.thalweg.json.JsonCasts;
import dev.thalweg.json.JsonLimits;
import dev.thalweg.json.JsonObject;
import dev.thalweg.json.JsonValue;
import dev.thalweg.json.ProtocolException;
import dev.thalweg.platform.Failure;
import dev.thalweg.platform.Ids;
import dev.thalweg.platform.Outcome;
import dev.thalweg.platform.Subscription;
import dev.thalweg.platform.Timers;
import dev.thalweg.replication.Journal;
import dev.thalweg.replication.JournalEntry;
import dev.thalweg.replication.JournalLimits;
import dev.thalweg.replication.Membership;
import dev.thalweg.replication.Messenger;
import dev.thalweg.replication.PeriodicTask;
import dev.thalweg.replication.ShortWait;
import dev.thalweg.replication.Subscribers;
import dev.thalweg.replication.eventsourcing.internal.CheckedEntities;
import dev.thalweg.replication.eventsourcing.internal.RestartCheck;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Queue;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * One node of an event-sourced entity on which several nodes create events concurrently. All nodes with the same events
 * have the same history and state.
 *
 * <p>A node that was not a member for some time must start with an empty journal. Prefer that to a backup, too: a
 * restored node closes itself if the others have removed events that it lacks.
 *
 * @param <C> the type of commands
 * @param <E> the type of events
 * @param <S> the type of states
 */
public final class ReplicatedEntity<C, E, S> {
    /*
     * An event of this node is persisted before it is applied, acknowledged to the caller or sent to other nodes.
     * Otherwise its number could be reused after a crash, and two events with the same number would create two
     * histories. Commands are handled one after another, so that each sees the effects of the previous one. Events of
     * other nodes are applied immediately and persisted in the background; the version vector that this node reports
     * contains only durable events.
     *
     * Each event is sent once to every node. Losses are detected because each node periodically reports its version
     * vector to a random other node, which responds with the missing events in causal order.
     */
    private static final int MAX_DEPTH = 128;
    private static final JsonLimits LIMITS = new JsonLimits(MAX_DEPTH, JournalLimits.MAX_RECORD);

    private final EventSourced<C, E, S> entity;
    private final Parameters with;
    private final String self;
    private final EntityJournal journal;
    private final EventSender<E> sender;
    private final PendingEvents<E> pending;
    private final CommandQueue commands = new CommandQueue();
    private final Subscribers<Listener<S>> subscribers = new Subscribers<>();
    private final MemberVersions versions;
    private final CheckedEntities checked;
    private final Set<String> baseSenders = new TreeSet<>();
    private History<E, S> history;
    private HybridClock clock;
    private String replica;
    private RestartCheck restart;
    private VersionVector durable = VersionVector.EMPTY;
    private @Nullable Subscription listening;
    private @Nullable Subscription gossip;
    private boolean needsReplicaId;
    /* Whether commands wait for the restart check, and what lets the first one continue. */
    private boolean checking;
    private @Nullable Runnable afterCheck;
    private boolean hasNoJournal = true;
    private @Nullable Runnable onReady;

    /**
     * The dependencies and options of a node.
     *
     * @param id         the id of the entity, the same on all nodes
     * @param messenger  sends messages to the other nodes, for this entity only, and defines the name of this node
     * @param membership the nodes of the entity
     * @param timers     the clock and timers
     * @param ids        the source of randomness
     * @param journal    stores the stream {@code events:<id>:<node>}, to which nothing else may write
     * @param options    timing and limits
     * @param reports    receives rejected messages and lost data
     */
    public record Parameters(String id, Messenger messenger, Membership membership, Timers timers, Ids ids,
            Journal journal, EntityOptions options, Reports reports) {}

    /** Receives rejected messages and lost data, for logging. */
    @FunctionalInterface
    public interface Reports {
        /**
         * Called for a rejected message or lost data.
         *
         * @param source the sending node or the journal stream
         * @param what   a description, for humans
         */
        void refused(String source, String what);
    }

    /**
     * Receives new states.
     *
     * @param <S> the type of states
     */
    @FunctionalInterface
    public interface Listener<S> {
        /**
         * Called with the new state after events of this or other nodes were applied. If a listener throws, the others
         * are still notified.
         */
        void changed(S state);

        /**
         * Called once if the entity has closed itself: its journal failed, or a node has been restored from a backup
         * that is too old.
         */
        default void closed(Failure reason) {}
    }

    private ReplicatedEntity(EventSourced<C, E, S> entity, Parameters with, CheckedEntities checked) {
        this.entity = entity;
        this.with = with;
        this.checked = checked;
        self = with.messenger.self();
        journal = new EntityJournal(with.journal, JournalLimits.name("events:" + with.id + ":" + self), with.reports,
                new JournalCallbacks());
        sender = new EventSender<>(entity, with.messenger, with.options.messageBytes(), with.reports);
        pending = new PendingEvents<>(with.options.maxWaiting());
        history = new History<>(entity, entity.initial(), VersionVector.EMPTY);
        replica = self + "#" + with.ids.uuid();
        versions = new MemberVersions(with.membership);
        restart = new RestartCheck(replica);
        clock = HybridClock.of(replica, with.options.maxDrift());
    }

    /**
     * Opens a node and replays its journal.
     *
     * @param outcome receives the node when it is ready for commands
     */
    public static <C, E, S> void open(EventSourced<C, E, S> entity, Parameters with,
            Outcome<ReplicatedEntity<C, E, S>> outcome) {
        open(entity, with, new CheckedEntities(), outcome);
    }

    /**
     * Opens a node without repeating the check of an earlier opening. Not API.
     *
     * @param checked the same for all openings with one journal and node name
     */
    public static <C, E, S> void open(EventSourced<C, E, S> entity, Parameters with, CheckedEntities checked,
            Outcome<ReplicatedEntity<C, E, S>> outcome) {
        ReplicatedEntity<C, E, S> opened = new ReplicatedEntity<>(entity, with, checked);
        opened.journal.replay(Outcome.then(outcome, nothing -> opened.begin(outcome)));
    }

    /* The callbacks of the journal. */
    private final class JournalCallbacks implements EntityJournal.Owner {
        @Override
        public void restore(JournalEntry entry) throws ProtocolException {
            ReplicatedEntity.this.restore(entry);
        }

        @Override
        public VersionVector seen() {
            return history.seen();
        }

        @Override
        public void durable(VersionVector events) {
            durable = durable.join(events);
        }

        @Override
        public void broken(Failure failure) {
            fail(failure);
        }
    }

    private void restore(JournalEntry entry) throws ProtocolException {
        switch (entry) {
            case JournalEntry.Damaged damaged -> throw new ProtocolException(damaged.reason());
            case JournalEntry.Intact intact -> {
                JsonObject json = JsonCasts.object(CompactJson.decode(intact.bytes(), LIMITS), "record");
                if (json.has("base")) {
                    adopt(json);
                    rename(json.string("replica"));
                    for (JsonValue event : json.array("events").values()) {
                        deliver(EventEnvelope.read(event, entity));
                    }
                } else {
                    deliver(EventEnvelope.read(json, entity));
                }
                hasNoJournal = false;
            }
        }
    }

    private void rename(String name) {
        Stamp last = clock.last();
        replica = name;
        clock = HybridClock.of(name, with.options.maxDrift());
        if (last != null) {
            witness(last, last.time());
        }
    }

    private void witness(Stamp stamp, double wall) {
        try {
            clock = clock.witness(stamp, wall);
        } catch (ProtocolException e) {
            throw new IllegalStateException(e);
        }
    }

    private void begin(Outcome<ReplicatedEntity<C, E, S>> outcome) {
        durable = history.seen();
        RestartCheck earlier = checked.take(with.id, durable);
        listening = with.messenger.listen(this::received);
        Runnable ready = () -> {
            onReady = null;
            gossip = PeriodicTask.start(with.timers, with.ids, with.options.gossipMillis(), this::gossip);
            outcome.succeeded(this);
        };
        if (hasNoJournal) {
            onReady = ready;
            restart.chooseNewId();
            join(outcome);
        } else {
            restart = earlier == null ? restart : earlier;
            checking = earlier == null;
            needsReplicaId = true;
            ShortWait.until(with.timers, this::hasCaughtUp, this::endCheck);
            ready.run();
        }
    }

    /* Asks the nodes from which it needs something. */
    private boolean hasCaughtUp() {
        boolean all = true;
        for (String node : with.membership.others(self)) {
            if (!commands.isClosed() && (restart.awaits(node) || restart.awaitsEvents(history.seen()))) {
                ask(node);
                all = false;
            }
        }
        return all;
    }

    private void ask(String node) {
        sender.send(node, restart.ask(versions.status(durable, false)));
    }

    private void endCheck() {
        checking = false;
        Runnable next = afterCheck;
        afterCheck = null;
        if (next != null) {
            next.run();
        }
    }

    private void join(Outcome<ReplicatedEntity<C, E, S>> outcome) {
        List<String> missing = with.membership.others(self);
        missing.removeAll(baseSenders);
        if (missing.isEmpty()) {
            journal.add(snapshotOf(List.of()));
            journal.write(Outcome.then(outcome, nothing -> {
                hasNoJournal = false;
                durable = history.seen();
                Runnable ready = onReady;
                if (ready != null) {
                    ready.run();
                }
            }));
            return;
        }
        for (String node : missing) {
            sender.send(node, JsonObject.of("join", JsonValue.of(true)));
        }
        gossip = with.timers.schedule(with.options.gossipMillis(), () -> join(outcome));
    }

    /** Returns the state after all events of this node. */
    public S state() {
        return history.state();
    }

    /** Returns the events that may still be concurrent with future events, in the order in which they are applied. */
    public List<EventEnvelope<E>> recent() {
        return history.events();
    }

    /** Returns the version vector of all events of this node. */
    public VersionVector seen() {
        return history.seen();
    }

    /** Returns the number of calls to the resolver on this node. */
    public int resolved() {
        return history.resolved();
    }

    /** Returns a digest of the state and the version vector, which is equal on nodes with the same events. */
    public String digest() {
        JsonObject all = JsonObject.builder().put("seen", history.seen().toJson())
                .put("state", entity.writeState(history.state())).build();
        return CanonicalJson.digest(all);
    }

    /** Adds a listener for new states. */
    public Subscription subscribe(Listener<S> listener) {
        return subscribers.add(listener);
    }

    /**
     * Handles a command after all earlier ones. After a restart, commands wait until the other nodes have answered, but at
     * most until 1.3 seconds after the opening.
     *
     * @param outcome receives the state once the events are durable on this node. It fails if the journal fails, and
     *                the entity must then be opened again, or if the entity is closed before the result is known. An
     *                invalid command fails with code 400 and the message of the {@link IllegalArgumentException}, and
     *                any other exception of the command handler results in code 500; later commands are handled
     *                nevertheless
     */
    public void command(C command, Outcome<S> outcome) {
        requireOpen();
        if (needsReplicaId) {
            needsReplicaId = false;
            commands.add(this::chooseReplicaId, Outcome.ignored());
        }
        commands.add(handled -> handle(command, handled), outcome);
    }

    /* Only the first command does this, so that a node that answers after the wait still saves a new id. */
    private void chooseReplicaId(Outcome<@Nullable Void> outcome) {
        if (checking) {
            afterCheck = () -> chooseReplicaId(outcome);
        } else if (!commands.isClosed()) {
            rename(restart.choose(replica, with.membership.others(self), history.seen()));
            outcome.succeeded(null);
        }
    }

    private void requireOpen() {
        commands.requireOpen();
        with.timers.requireThread();
    }

    private void handle(C command, Outcome<S> outcome) {
        List<EventEnvelope<E>> created;
        List<JsonValue> records = new ArrayList<>();
        try {
            created = createEvents(List.copyOf(entity.handle(history.state(), command)));
            for (EventEnvelope<E> event : created) {
                records.add(event.toJson(entity));
            }
        } catch (IllegalArgumentException e) {
            outcome.failed(Failure.permanent(400, String.valueOf(e.getMessage())));
            return;
        } catch (Throwable e) {
            outcome.failed(Failure.permanent(500, "the command handler failed: " + e));
            return;
        }
        if (created.isEmpty()) {
            outcome.succeeded(history.state());
            return;
        }
        records.forEach(journal::add);
        journal.write(Outcome.then(outcome, nothing -> {
            if (commands.isClosed()) {
                return;
            }
            for (EventEnvelope<E> event : created) {
                deliver(event);
                durable = durable.with(event.dot());
            }
            sender.sendEvents(with.membership.others(self), created);
            try {
                outcome.succeeded(history.state());
            } finally {
                notifyListeners();
            }
        }));
    }

    private List<EventEnvelope<E>> createEvents(List<E> events) {
        List<EventEnvelope<E>> created = new ArrayList<>();
        VersionVector seen = history.seen();
        for (E event : events) {
            clock = clock.tick(Math.floor(with.timers.now()));
            Dot dot = seen.next(replica);
            created.add(new EventEnvelope<>(dot, seen, Objects.requireNonNull(clock.last()), event));
            seen = seen.with(dot);
        }
        return created;
    }

    /**
     * Reports when all earlier commands were handled and the other nodes have their events. Nodes that do not respond
     * for more than a second are ignored. Later commands wait. Call this before {@link #close} to lose nothing.
     */
    public void flush(Outcome<@Nullable Void> outcome) {
        requireOpen();
        commands.add(this::awaitOthers, outcome);
    }

    private void awaitOthers(Outcome<@Nullable Void> outcome) {
        ShortWait.until(with.timers, this::haveOthersAllEvents, () -> outcome.succeeded(null));
    }

    /* Asks the nodes that have not confirmed all events yet. */
    private boolean haveOthersAllEvents() {
        boolean all = true;
        for (String node : with.membership.others(self)) {
            if (!commands.isClosed() && !versions.has(node, durable)) {
                sender.send(node, versions.status(durable, false));
                all = false;
            }
        }
        return all;
    }

    /** Stops the node. Commands without a result fail, although their events may already be durable. */
    public void close() {
        // The event of a running command may reach the journal after the next opening has read that.
        if (!checking && !commands.isClosed() && !commands.isRunning()) {
            checked.keep(with.id, restart, durable, history.seen());
        }
        end(Failure.permanent(0, "entity " + with.id + " of node " + self + " was closed"));
    }

    private void end(Failure reason) {
        if (listening != null) {
            listening.cancel();
        }
        if (gossip != null) {
            gossip.cancel();
        }
        commands.close(reason);
    }

    private void fail(Failure reason) {
        if (!commands.isClosed()) {
            try {
                end(reason);
            } finally {
                notifyListeners(listener -> listener.closed(reason));
            }
        }
    }

    /* All its dependencies must be available. */
    private void deliver(EventEnvelope<E> event) {
        history.add(event);
        witness(event.stamp(), Math.max(event.stamp().time(), 0));
    }

    private void received(String node, byte[] message) {
        if (commands.isClosed() || node.equals(self)) {
            return;
        }
        if (!with.membership.members().contains(node)) {
            with.reports.refused(node, "it is not a member");
            return;
        }
        try {
            JsonObject json = JsonCasts.object(CompactJson.decode(message, LIMITS), "message");
            if (json.has("join")) {
                versions.clear();
                sender.send(node, base());
            } else if (json.has("base")) {
                if (hasNoJournal && !journal.writing() && baseSenders.add(node)) {
                    adopt(json);
                }
            } else if (!hasNoJournal) {
                handle(node, json);
            }
        } catch (ProtocolException e) {
            with.reports.refused(node, String.valueOf(e.getMessage()));
        }
        drain();
    }

    private void handle(String node, JsonObject json) throws ProtocolException {
        if (json.has("behind")) {
            VersionVector base = VersionVector.read(json.require("behind"), "behind");
            /* Otherwise the message is outdated. */
            if (!history.seen().covers(base) || !history.follows(base)) {
                String reason = "this node, or the author of one of its events, lacks events that other nodes have "
                        + "merged into their base state";
                with.reports.refused(node, reason);
                fail(Failure.permanent(0, "entity " + with.id + " must be opened with a new node name or an empty "
                        + "journal: " + reason));
            }
        } else if (json.has("has")) {
            restart.read(node, json);
            sendMissing(node, versions.read(node, json));
            if (!json.optionalBool("answer", false)) {
                sender.send(node,
                        RestartCheck.answer(json, versions.status(durable, true), pending.addedTo(history.seen())));
                if (!checking && restart.awaits(node)) {
                    ask(node);
                }
            }
        } else {
            for (JsonValue event : json.array("events").values()) {
                receive(node, event);
            }
        }
    }

    private void receive(String node, JsonValue json) throws ProtocolException {
        EventEnvelope<E> event = EventEnvelope.read(json, entity);
        if (history.seen().contains(event.dot())) {
            return;
        }
        if (!event.seen().covers(history.baseSeen())) {
            with.reports.refused(node, "an event was created without knowledge of the base state");
            sender.send(node, JsonObject.of("behind", history.baseSeen().toJson()));
            return;
        }
        clock.witness(event.stamp(), with.timers.now());
        if (!pending.add(event)) {
            with.reports.refused(node,
                    "too many events have missing dependencies, the limit is " + with.options.maxWaiting());
        }
    }

    private void drain() {
        boolean changed = false;
        for (EventEnvelope<E> event = pending.next(history.seen()); event != null; event = pending
                .next(history.seen())) {
            if (event.seen().covers(history.baseSeen())) {
                deliver(event);
                journal.add(event.toJson(entity));
                changed = true;
            }
        }
        if (changed) {
            journal.write(Outcome.ignored());
            notifyListeners();
        }
    }

    /*
     * Notifies the listeners without checking whether the state changed, which would require comparing the whole state.
     */
    private void notifyListeners() {
        S now = history.state();
        notifyListeners(listener -> listener.changed(now));
    }

    private void notifyListeners(Consumer<Listener<S>> call) {
        Queue<Runnable> calls = new ArrayDeque<>();
        subscribers.queue(calls, call);
        Subscribers.run(calls);
    }

    private void gossip() {
        List<String> others = with.membership.others(self);
        if (!others.isEmpty()) {
            int one = Math.min(others.size() - 1, (int) (with.ids.fraction() * others.size()));
            sender.send(others.get(one), versions.status(durable, false));
        }
        VersionVector stable = versions.stable(others, durable);
        if (!commands.isRunning() && journal.isReadyForSnapshot(with.options.snapshotEvery())) {
            history.mergeStable(stable);
            journal.snapshot(snapshotOf(history.events()));
        }
    }

    private void sendMissing(String node, VersionVector has) {
        if (!has.covers(history.baseSeen())) {
            sender.send(node, JsonObject.of("behind", history.baseSeen().toJson()));
        } else if (!has.covers(durable)) {
            List<EventEnvelope<E>> missing = new ArrayList<>();
            for (EventEnvelope<E> event : history.events()) {
                if (!has.contains(event.dot()) && durable.contains(event.dot())) {
                    missing.add(event);
                }
            }
            sender.sendEvents(List.of(node), missing);
        }
    }

    private JsonObject base() {
        Stamp last = clock.last();
        return JsonObject.builder().put("base", entity.writeState(history.base()))
                .put("known", history.baseSeen().toJson())
                .putIfPresent("stamp", last == null ? null : last.toJson()).build();
    }

    private void adopt(JsonObject json) throws ProtocolException {
        VersionVector known = VersionVector.read(json.require("known"), "known");
        S base = entity.readState(json.require("base"));
        JsonValue stamp = json.get("stamp");
        if (stamp != null) {
            Stamp latest = Stamp.read(stamp, "stamp");
            witness(latest, latest.time());
        }
        if (known.covers(history.seen())) {
            history = new History<>(entity, base, known);
        }
    }

    private JsonObject snapshotOf(List<EventEnvelope<E>> recent) {
        List<JsonValue> events = new ArrayList<>();
        for (EventEnvelope<E> event : recent) {
            events.add(event.toJson(entity));
        }
        return base().with("replica", JsonValue.of(replica)).with("events", new JsonArray(events));
    }
}
