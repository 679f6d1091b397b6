package dev.thalweg.replication.data;

import dev.thalweg.crdt.Lattice;
import dev.thalweg.json.JsonArray;
import dev.thalweg.json.JsonValue;
import dev.thalweg.json.ProtocolException;
import dev.thalweg.platform.Failure;
import dev.thalweg.platform.Ids;
import dev.thalweg.platform.Outcome;
import dev.thalweg.platform.Subscription;
import dev.thalweg.platform.Timers;
import dev.thalweg.replication.Journal;
import dev.thalweg.replication.Membership;
import dev.thalweg.replication.MemoryJournal;
import dev.thalweg.replication.Messenger;
import dev.thalweg.replication.internal.PeriodicTask;
import dev.thalweg.replication.internal.ShortWait;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.BiConsumer;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * A node of a replicated key-value store whose values are delta-state CRDTs. Every node stores all keys. Reads and
 * writes are local and never wait, unless the caller specifies a {@link Consistency}.
 *
 * <p>Not thread-safe. Listeners and outcomes may call the store; resulting notifications are delivered after the
 * current ones.
 */
public final class DistributedData {
    /*
     * A change is applied locally, merged into the pending deltas for each other node, and sent after a short delay. A
     * write that requires more nodes waits for the acknowledgements of these messages, so it needs no messages of its
     * own. A node acknowledges a change once it has applied it and, for durable keys, persisted it.
     *
     * Deltas are sent from the node that made the change to all others. If one is lost because its sender is gone, any
     * two nodes detect the difference by comparing digests, which each node periodically does with a random other one.
     *
     * Every start of a node uses a new replica id, because the node may have lost writes of its previous run: reusing a
     * dot would make two changes look the same. Retired replicas and deleted keys are pruned (see Pruning). Nodes in
     * different pruning rounds first exchange the missing round.
     */
    private final Parameters with;
    private final String self;
    /*
     * Identifies this run of the node in requests. Also the replica id of its writes, unless the node had to reset
     * itself.
     */
    private final String requester;
    private final Map<String, DataType<?>> types = new TreeMap<>();
    private final Store store = new Store();
    private final DataJournal dataJournal;
    private final MemberMessages messages;
    private final AntiEntropy antiEntropy;
    private final DeltaPropagation propagation;
    private final ChangeNotifier notifier = new ChangeNotifier();
    private final PruningState pruningState;
    private final Pruning pruning;
    private final PendingCalls pendingCalls;
    private final Calls calls = new Calls();
    private final EarlyWrites earlyWrites = new EarlyWrites(store, calls);
    private final QuorumDeletes deletes;
    private final RightsTakeover takeover;
    private final List<Subscription> periodic = new ArrayList<>();
    private String replica;
    private int changes;
    private boolean closed;

    /**
     * The dependencies and options of a node.
     *
     * @param messenger  sends messages to the other nodes and defines the name of this node
     * @param membership the nodes of the store
     * @param timers     the clock and timers
     * @param ids        the source of randomness
     * @param types      the types of values, identical on all nodes
     * @param journal    stores durable keys in the stream {@code data:<node>}, to which nothing else may write
     * @param durable    selects the keys that are stored in the journal
     * @param options    timing and limits
     * @param reports    receives rejected messages and lost data
     */
    public record Parameters(Messenger messenger, Membership membership, Timers timers, Ids ids,
            List<DataType<?>> types,
            Journal journal, Predicate<Key<?>> durable, DataOptions options, Reports reports) {
        public Parameters {
            types = List.copyOf(types);
        }

        /** Creates parameters without durable keys and with {@link DataOptions#DEFAULT}. */
        public Parameters(Messenger messenger, Membership membership, Timers timers, Ids ids, List<DataType<?>> types) {
            this(messenger, membership, timers, ids, types, new MemoryJournal(), key -> false, DataOptions.DEFAULT,
                    (node, what) -> {
                    });
        }
    }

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
     * Computes a change of a value.
     *
     * @param <S> the type of the value
     */
    @FunctionalInterface
    public interface Change<S> {
        /**
         * Returns the change as a delta.
         *
         * @param state   the current value
         * @param replica the replica id to use for the change
         */
        S delta(S state, String replica);
    }

    /**
     * Receives the changes of a key.
     *
     * @param <S> the type of the value
     */
    @FunctionalInterface
    public interface Listener<S> {
        /**
         * Called once for every change, and never if nothing changed. If a listener throws, the others are still
         * notified, and the exception is thrown to the caller that made the change.
         */
        void happened(DataEvent<S> event);
    }

    /** Receives the changes of all keys. */
    @FunctionalInterface
    public interface StoreListener {
        /** Called once for every change of a key, see {@link Listener#happened}. */
        void happened(Key<?> key, DataEvent<?> event);
    }

    private DistributedData(Parameters with) {
        this.with = with;
        self = with.messenger.self();
        requester = self + "#" + with.ids.uuid();
        replica = requester;
        for (DataType<?> type : with.types) {
            if (types.put(type.name(), type) != null) {
                throw new IllegalArgumentException("two types are called " + type.name());
            }
        }
        dataJournal = new DataJournal(with.journal, "data:" + self, with.durable, store, earlyWrites);
        propagation = new DeltaPropagation(requester, with.options, with.timers, new NodeConnection());
        messages = new MemberMessages(with, this::received);
        pendingCalls = new PendingCalls(self, with.options.retryMillis(), with.timers, this::ask);
        antiEntropy = new AntiEntropy(store, with.ids, with.options, this::send);
        PruningOwner owner = new PruningOwner();
        pruningState = new PruningState(store, dataJournal, owner);
        pruning = new Pruning(store, with.ids, owner);
        deletes = new QuorumDeletes(store, calls, with.timers);
        takeover = new RightsTakeover(self, store, calls);
    }

    private final class Calls implements StoreCalls {
        @Override
        public String replica() {
            return replica;
        }

        @Override
        public void write(Entry<?> delta, Consistency consistency, double timeoutMillis, Outcome<WriteReply> outcome) {
            DistributedData.this.write(delta, consistency, timeoutMillis, outcome);
        }

        @Override
        public void write(Entry<?> delta) {
            if (!closed) {
                write(delta, Consistency.local(), 0, reportFailure());
            }
        }

        @Override
        public void read(Key<?> key, Consistency consistency, double timeoutMillis, Outcome<PendingCall> outcome) {
            Set<String> members = with.membership.members();
            pendingCalls.read(key.name(), members, consistency.of(members.size()), timeoutMillis, outcome);
        }
    }

    private final class NodeConnection implements UnackedDeltas.Connection {
        @Override
        public void send(String node, byte[] message) {
            messages.send(node, message);
        }

        @Override
        public String tag() {
            return pruningState.tag();
        }

        @Override
        public void acknowledged(String node, String key, int change, boolean deleted) {
            pendingCalls.acknowledged(node, key, change, deleted);
        }
    }

    /* The callbacks of pruning. */
    private final class PruningOwner implements PruningState.Owner, Pruning.Owner {
        @Override
        public void send(String node, Message message) {
            DistributedData.this.send(node, message);
        }

        @Override
        public Message.Status status() {
            return antiEntropy.status();
        }

        @Override
        public void prune(PruningRound next) {
            propagation.prune(next);
        }

        @Override
        public String self() {
            return self;
        }

        @Override
        public void entryRemoved(Entry<?> entry) {
            notifier.entryRemoved(entry);
        }

        @Override
        public void entryReduced(Entry<?> entry) {
            notifier.entryReduced(entry);
        }

        @Override
        public void renewReplica() {
            replica = self + "#" + with.ids.uuid();
            propagation.clear();
            pendingCalls.renewReplica();
        }

        @Override
        public void discarded(PruningRound next) {
            takeover.reset();
            earlyWrites.repeat(next, self);
        }

        @Override
        public void report(String what) {
            with.reports.refused("data:" + self, what);
        }

        @Override
        public Set<String> members() {
            return with.membership.members();
        }

        @Override
        public String replica() {
            return replica;
        }

        @Override
        public double now() {
            return with.timers.now();
        }

        @Override
        public PruningRound currentRound() {
            return pruningState.currentRound();
        }

        @Override
        public void advance(PruningRound next) {
            pruningState.advance(next);
            for (String node : with.membership.others(self)) {
                send(node, new Message.Pruned(next));
            }
        }
    }

    /**
     * Starts a node.
     *
     * @param outcome receives the node when the durable keys have been read
     */
    public static void open(Parameters with, Outcome<DistributedData> outcome) {
        DistributedData data = new DistributedData(with);
        data.dataJournal.recover(data.types, data.pruningState, Outcome.then(outcome, nothing -> {
            data.start();
            outcome.succeeded(data);
        }));
    }

    private void start() {
        dataJournal.recovered(pruningState.currentRound(), with.timers.now());
        messages.listen();
        // The other nodes respond if this node has missed a pruning round.
        for (String node : with.membership.others(self)) {
            send(node, antiEntropy.status());
        }
        store.all().forEach(takeover::changed);
        takeover.run();
        periodic.add(PeriodicTask.start(with.timers, with.ids, with.options.gossipMillis(), this::gossip));
        if (with.options.pruneMillis() < Double.POSITIVE_INFINITY) {
            periodic.add(PeriodicTask.start(with.timers, with.ids, with.options.pruneMillis(), () -> {
                pruning.propose(self, requester);
                notifier.notifyListeners();
            }));
        }
    }

    /** Returns the number of pruning rounds this node has applied. */
    public int pruned() {
        return pruningState.currentRound().number;
    }

    /**
     * Returns the number of stored keys. Deleted keys count until all nodes are known to have processed the deletion.
     */
    public int storedKeys() {
        return store.all().size();
    }

    /**
     * Returns the replica id of this node's changes. It is unique to this run of the node, and changes if the node has
     * to reset itself.
     */
    public String replica() {
        return replica;
    }

    /** Returns the local value of a key, or null if the key does not exist or was deleted. */
    public <S extends Lattice<S>> @Nullable S get(Key<S> key) {
        Entry<S> entry = store.get(known(key));
        return entry == null ? null : entry.state;
    }

    /**
     * Reads a key from several nodes, including this one, and merges their values. The local value is updated, too.
     *
     * @param timeoutMillis the maximum time to wait for the other nodes
     */
    public <S extends Lattice<S>> void get(Key<S> key, Consistency consistency, double timeoutMillis,
            Outcome<ReadReply<S>> outcome) {
        requireOpen();
        if (isLocal(consistency)) {
            outcome.succeeded(new ReadReply.Read<>(get(key)));
            return;
        }
        pendingCalls.requireFew();
        calls.read(known(key), consistency, timeoutMillis, Outcome.then(outcome, ended -> {
            S state = get(key);
            outcome.succeeded(ended.isEnough() ? new ReadReply.Read<>(state)
                    : new ReadReply.TimedOut<>(state, ended.missing()));
        }));
    }

    private boolean isLocal(Consistency consistency) {
        return consistency.of(with.membership.members().size()) == 1;
    }

    private void ask(String node, int number, String key) {
        Entry<?> mine = store.get(key);
        send(node, new Message.Read(requester, number, key, mine == null ? null : Message.hex(mine.digest())));
    }

    /** Changes a value locally. The change is replicated in the background. */
    public <S extends Lattice<S>> void update(Key<S> key, Change<S> change) {
        update(key, change, Consistency.local(), 0, reportFailure());
    }

    /**
     * Changes a value and reports when enough nodes have the change. The change is visible locally before this method
     * returns, and is replicated even if the call times out.
     *
     * @param change        starts with the type's bottom element if the key does not exist
     * @param timeoutMillis the maximum time to wait for the other nodes
     * @param outcome       fails if this node's journal fails, or if the store is closed before the result is known. It
     *                      fails with 409 if a node that has answered knows a deletion which this one has missed; the
     *                      change then has no effect, and can be repeated
     */
    public <S extends Lattice<S>> void update(Key<S> key, Change<S> change, Consistency consistency,
            double timeoutMillis, Outcome<WriteReply> outcome) {
        requireOpen();
        deletes.beforeUpdate(known(key));
        Entry<S> entry = store.get(key);
        S state = entry == null || entry.state == null ? key.type().bottom() : entry.state;
        int epoch = entry == null ? 0 : entry.epochOfWrites();
        S delta = change.delta(state, replica);
        pendingCalls.requireFew();
        writeForCaller(Entry.living(key, epoch, delta), consistency, timeoutMillis, outcome);
    }

    /** Deletes a key locally. The deletion is replicated in the background. */
    public void delete(Key<?> key) {
        delete(key, Consistency.local(), 0, reportFailure());
    }

    /**
     * Deletes a key, including writes that other nodes make before they receive the deletion. A later write starts with
     * an empty value. With several nodes, this reads the key from them, so it also deletes what only they have. After
     * a timeout, a value that only the missing nodes have may remain. Until the reply, the writes of other nodes are
     * concurrent with the deletion.
     */
    public void delete(Key<?> key, Consistency consistency, double timeoutMillis, Outcome<WriteReply> outcome) {
        requireOpen();
        Entry<?> entry = store.get(known(key).name());
        if (!isLocal(consistency)) {
            pendingCalls.requireFew();
            deletes.delete(key, consistency, timeoutMillis,
                    first -> writeForCaller(Objects.requireNonNull(entry).deletion(), consistency, timeoutMillis,
                            first),
                    outcome);
        } else if (entry == null) {
            outcome.succeeded(new WriteReply.Written(List.of(self)));
        } else {
            writeForCaller(entry.deletion(), consistency, timeoutMillis, outcome);
        }
    }

    /** Adds a listener for the changes of a key. */
    public <S extends Lattice<S>> Subscription subscribe(Key<S> key, Listener<S> listener) {
        requireOpen();
        return notifier.subscribe(known(key).name(), listener);
    }

    /** Adds a listener for the changes of all keys. */
    public Subscription subscribe(StoreListener listener) {
        requireOpen();
        return notifier.subscribe(listener);
    }

    /** Returns the existing keys, sorted by name. */
    public List<Key<?>> keys() {
        TreeMap<String, Key<?>> keys = new TreeMap<>();
        for (Entry<?> entry : store.all()) {
            if (entry.state != null) {
                keys.put(entry.key.name(), entry.key);
            }
        }
        return new ArrayList<>(keys.values());
    }

    /** Returns a digest of the whole store. Two nodes have equal digests if they have equal contents. */
    public String digest() {
        return store.digest();
    }

    /**
     * Sends all changes to the other nodes without delay, for example before the store is closed.
     *
     * @param outcome succeeds when the changes are durable on this node, and the other nodes have them or have not
     *                responded for more than a second. Fails if this node's journal fails
     */
    public void flush(Outcome<@Nullable Void> outcome) {
        requireOpen();
        propagation.flush();
        PendingCall call = pendingCalls.journal(Outcome.then(outcome, ended -> outcome.succeeded(null)));
        whenDurable("", call, () -> ShortWait.until(with.timers, () -> call.isOver() || propagation.isAcknowledged(),
                () -> call.answered(self)));
    }

    /**
     * Stops the node. Pending calls fail, although their changes may be durable and other nodes may have them. To wait
     * for that, call {@link #flush} before.
     */
    public void close() {
        closed = true;
        messages.close();
        periodic.forEach(Subscription::cancel);
        propagation.clear();
        dataJournal.close();
        notifier.clear();
        pendingCalls.close(Failure.permanent(0, "the store of node " + self + " was closed"));
    }

    private <K extends Key<?>> K known(K key) {
        DataType<?> type = types.get(key.type().name());
        if (type == null || !type.equals(key.type())) {
            throw new IllegalArgumentException("the type of key " + key.name() + " is not one of this store's");
        }
        return key;
    }

    private void requireOpen() {
        if (closed) {
            throw new IllegalStateException("the store of node " + self + " is closed");
        }
        with.timers.requireThread();
    }

    /* Returns the callback of a caller that does not wait for the journal. */
    private <T> Outcome<T> reportFailure() {
        return new Outcome<>() {
            @Override
            public void succeeded(T result) {}

            @Override
            public void failed(Failure failure) {
                if (!closed) {
                    with.reports.refused("data:" + self, "a change is not durable: " + failure.message());
                }
            }
        };
    }

    private void writeForCaller(Entry<?> delta, Consistency consistency, double timeoutMillis,
            Outcome<WriteReply> outcome) {
        earlyWrites.add(delta);
        deletes.add(delta);
        write(delta, consistency, timeoutMillis, outcome);
    }

    private <S extends Lattice<S>> void write(Entry<S> delta, Consistency consistency, double timeoutMillis,
            Outcome<WriteReply> outcome) {
        Set<String> members = with.membership.members();
        int needed = consistency.of(members.size());
        boolean changed = apply(delta);
        changes++;
        int change = changes;
        if (changed || needed > 1) {
            propagation.add(with.membership.others(self), delta, change);
        }
        String name = delta.key.name();
        PendingCall quorum = pendingCalls.write(name, change, members, needed, timeoutMillis,
                Outcome.then(outcome, ended -> reply(delta, ended, outcome)));
        whenDurable(name, quorum, () -> quorum.answered(self));
        if (needed > 1) {
            propagation.flush();
        } else {
            propagation.flushSoon();
        }
        notifier.notifyListeners();
    }

    private static void reply(Entry<?> delta, PendingCall ended, Outcome<WriteReply> outcome) {
        if (ended.deleted && delta.hasContent()) {
            outcome.failed(Failure.temporary(409,
                    delta.key.name() + " was deleted before enough nodes had this write, so it has no effect"));
        } else {
            outcome.succeeded(ended.isEnough() ? new WriteReply.Written(ended.answered())
                    : new WriteReply.TimedOut(ended.answered(), ended.missing()));
        }
    }

    /* Runs a task when all changes so far are durable. If the journal fails, so does the call. */
    private void whenDurable(String key, PendingCall call, Runnable task) {
        dataJournal.sync(new Outcome<@Nullable Void>() {
            @Override
            public void succeeded(@Nullable Void nothing) {
                task.run();
            }

            @Override
            public void failed(Failure failure) {
                pendingCalls.fail(key, call, failure);
            }
        });
    }

    /* Returns whether the change has any effect. */
    private <S extends Lattice<S>> boolean apply(Entry<S> change) {
        Entry<S> before = store.get(change.key);
        if (before != null && before.covers(change)) {
            return false;
        }
        Entry<S> after = before == null ? change : before.join(change);
        store.put(after);
        dataJournal.count(change.key, before == null);
        dataJournal.changed(change);
        takeover.changed(change);
        S state = after.state;
        boolean isNew = before == null || before.epoch != after.epoch;
        if (isNew && before != null && before.state != null) {
            notifier.add(change.key, new DataEvent.Deleted<>());
        }
        if (state != null && change.state != null) {
            notifier.add(change.key, new DataEvent.Changed<>(state, change.state));
        }
        return true;
    }

    private void gossip() {
        propagation.retain(with.membership.members()).forEach(messages::forget);
        antiEntropy.begin(with.membership.others(self));
        pruning.remind();
        if (earlyWrites.forgetIfAgreed(with.membership.others(self))) {
            dataJournal.reachedOthers();
        }
        takeover.run();
    }

    private void send(String node, Message message) {
        messages.send(node, message.toBytes(pruningState.tag()));
    }

    private void received(String node, Message message, String tag) throws ProtocolException {
        try {
            boolean anyRound = message instanceof Message.Ack || message instanceof Message.Pruned;
            if (anyRound || pruningState.isSameRound(node, tag)) {
                if (!anyRound) {
                    earlyWrites.agrees(node);
                    dataJournal.reachedOthers();
                }
                handle(node, message);
                takeover.run();
            }
        } finally {
            notifier.notifyListeners();
        }
    }

    private void handle(String node, Message message) throws ProtocolException {
        switch (message) {
            case Message.Delta delta -> {
                Map<Integer, String> deleted = new TreeMap<>();
                List<Integer> refused = applyEntries(node, delta.entries(), deleted::put);
                // With the present epoch, the sender can repeat its write.
                antiEntropy.push(node, deleted.values());
                sendOnceDurable(node,
                        new Message.Ack(delta.requester(), delta.number(), refused, List.copyOf(deleted.keySet())));
            }
            case Message.Ack ack -> propagation.acknowledged(node, ack);
            case Message.Status status -> antiEntropy.compare(node, status);
            case Message.Buckets buckets -> antiEntropy.compare(node, buckets);
            case Message.Contents contents -> antiEntropy.compare(node, contents);
            case Message.Want want -> antiEntropy.push(node, want.names());
            case Message.Entries entries -> {
                applyEntries(node, entries.entries(), (index, name) -> {});
                dataJournal.sync(Outcome.ignored());
            }
            case Message.Read read -> {
                Entry<?> entry = store.get(read.name());
                JsonValue changed = entry == null || Message.hex(entry.digest()).equals(read.digest()) ? null
                        : entry.toJson();
                send(node, new Message.Answer(read.requester(), read.number(), changed));
            }
            case Message.Answer answer -> {
                PendingCall quorum = answer.requester().equals(requester) ? pendingCalls.waiting(answer.number())
                        : null;
                if (quorum != null) {
                    JsonValue entry = answer.entry();
                    if (entry != null) {
                        pruningState.markShared();
                        Entry<?> theirs = Entry.read(entry, types);
                        quorum.latestEpoch = Math.max(quorum.latestEpoch, theirs.state == null ? -1 : theirs.epoch);
                        apply(theirs);
                        dataJournal.sync(Outcome.ignored());
                    }
                    quorum.answered(node);
                }
            }
            case Message.Propose propose -> sendOnceDurable(node, pruning.consent(propose));
            case Message.Consent consent -> {
                if (consent.requester().equals(requester)) {
                    pruning.consented(node, consent);
                }
            }
            case Message.Pruned pruned -> pruningState.receive(pruned.currentRound());
        }
    }

    private void sendOnceDurable(String node, Message message) {
        dataJournal.sync(new Outcome<@Nullable Void>() {
            @Override
            public void succeeded(@Nullable Void nothing) {
                if (!closed) {
                    send(node, message);
                }
            }

            /* The other node sends its request again, and then writing is attempted again. */
            @Override
            public void failed(Failure failure) {
                with.reports.refused("data:" + self, failure.message());
            }
        });
    }

    /* Returns the indexes of the rejected entries, and reports the index and name of those of an earlier epoch. */
    private List<Integer> applyEntries(String node, JsonArray entries, BiConsumer<Integer, String> deleted) {
        pruningState.markShared();
        List<Integer> refused = new ArrayList<>();
        for (int i = 0; i < entries.size(); i++) {
            try {
                Entry<?> entry = Entry.read(entries.get(i), types);
                if (!apply(entry) && Objects.requireNonNull(store.get(entry.key)).epoch > entry.epoch) {
                    deleted.accept(i, entry.key.name());
                }
            } catch (ProtocolException e) {
                refused.add(i);
                with.reports.refused(node, String.valueOf(e.getMessage()));
            }
        }
        return refused;
    }
}
