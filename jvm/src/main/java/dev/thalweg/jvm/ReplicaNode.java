package dev.thalweg.jvm;

import dev.thalweg.bytes.Utf8;
import dev.thalweg.jvm.internal.ReplicaNodeLog;
import dev.thalweg.jvm.internal.SafeLog;
import dev.thalweg.jvm.internal.client.AbstractShared;
import dev.thalweg.jvm.internal.platform.ClientThread;
import dev.thalweg.jvm.journal.BlockingJournal;
import dev.thalweg.jvm.journal.FileJournal;
import dev.thalweg.jvm.journal.QueuedJournal;
import dev.thalweg.jvm.messenger.TcpMessenger;
import dev.thalweg.jvm.messenger.TcpOptions;
import dev.thalweg.platform.Failure;
import dev.thalweg.platform.Outcome;
import dev.thalweg.platform.Platform;
import dev.thalweg.platform.Subscription;
import dev.thalweg.replication.Membership;
import dev.thalweg.replication.Messenger;
import dev.thalweg.replication.Topics;
import dev.thalweg.replication.data.DataOptions;
import dev.thalweg.replication.data.DataType;
import dev.thalweg.replication.data.DistributedData;
import dev.thalweg.replication.eventsourcing.EntityKind;
import dev.thalweg.replication.eventsourcing.EntityOptions;
import dev.thalweg.replication.eventsourcing.EventSourced;
import dev.thalweg.replication.eventsourcing.ReplicatedEntity;
import dev.thalweg.replication.eventsourcing.internal.CheckedEntities;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.nio.file.FileSystemException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeSet;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.stream.Stream;
import javax.net.ServerSocketFactory;
import javax.net.SocketFactory;
import org.jspecify.annotations.Nullable;

/**
 * A node that replicates data with other nodes, without a service. All threads may use a node and what it opens.
 *
 * <pre>{@code
 * Key<ORSet> cart = DataType.of("cart", ORSet.EMPTY).key("ada");
 * try (var node = ReplicaNode.open("river", nodes, secret, Path.of("data", "river")).join()) {
 *     Shared<DistributedData> store = node.store(cart.type()).join();
 *     store.edit(data -> data.update(cart, (items, replica) -> items.add(replica, "tea")));
 * }
 * }</pre>
 *
 * <p>Every node has all data. It can be edited at any time, also while other nodes cannot be reached, and is restored
 * when the node is opened again. Rejected connections and messages are logged as warnings.
 */
public final class ReplicaNode implements AutoCloseable {
    private static final System.Logger LOG = SafeLog.of(ReplicaNode.class);
    /* Reconnects within a second, so that writes that wait for a restarted node complete soon. */
    private static final TcpOptions TCP = new TcpOptions(TcpOptions.DEFAULT.messageBytes(),
            TcpOptions.DEFAULT.queueBytes(), TcpOptions.DEFAULT.silenceMillis(), TcpOptions.DEFAULT.retryMillis(),
            1_000);
    private static final String ENTITY = "entity:";
    /* For how long close() waits for the journal and other nodes. */
    private static final double CLOSE_MILLIS = 5_000;
    /* When it is logged that a new entity still waits for other nodes. */
    private static final double HINT_MILLIS = 5_000;
    private static final int STREAMS_PER_PAGE = 1000;

    private final ClientThread platform;
    private final Platform strict;
    private final String self;
    private final Membership membership;
    private final QueuedJournal journal;
    private final Runnable disconnecting;
    private final Topics topics;
    private final ReplicaNodeLog log;
    /* What is open, and the callbacks of what is being opened, by name. Used on the node's thread only. */
    private final Map<String, Part<?>> parts = new HashMap<>();
    private final Map<String, Outcome<?>> opening = new HashMap<>();
    private final Map<String, Kind<?, ?, ?>> kinds = new HashMap<>();
    private final CompletableFuture<Boolean> wasEmpty = new CompletableFuture<>();
    private final CheckedEntities checked = new CheckedEntities();
    private final CompletableFuture<@Nullable Void> closed = new CompletableFuture<>();
    private volatile boolean closing;

    /** Opens something that uses files or sockets, on the node's thread. */
    private interface Opener<T> {
        T open(ClientThread platform) throws IOException;
    }

    private ReplicaNode(ClientThread platform, Messenger messenger, Membership membership, BlockingJournal journal,
            Runnable disconnecting) {
        this.platform = platform;
        this.membership = membership;
        this.journal = new QueuedJournal(journal, platform.executor());
        this.disconnecting = disconnecting;
        strict = platform.strict();
        self = messenger.self();
        topics = new Topics(messenger);
        log = new ReplicaNodeLog(self, strict.timers());
        findOwnStream("");
    }

    /* The name of each stream ends with that of its node. */
    private void findOwnStream(String after) {
        journal.streams("", after, STREAMS_PER_PAGE, new Outcome<>() {
            @Override
            public void succeeded(List<String> names) {
                boolean found = names.stream().anyMatch(name -> name.endsWith(":" + self));
                if (found || names.size() < STREAMS_PER_PAGE) {
                    wasEmpty.complete(!found);
                } else {
                    findOwnStream(names.getLast());
                }
            }

            /* Only a kind without a log asks, and to join is always safe. */
            @Override
            public void failed(Failure failure) {
                wasEmpty.complete(true);
            }
        });
    }

    /**
     * Opens a node that communicates over TCP and stores its data in a folder.
     *
     * <p>Messages are not encrypted, so the network must be trusted. Otherwise, pass a {@link TcpMessenger} that uses
     * TLS to {@link #open(Messenger, Membership, BlockingJournal)}.
     *
     * @param self   the name of this node
     * @param nodes  the addresses of all nodes by name, the same on all of them. This node listens on its own
     * @param secret the same on all nodes
     * @param folder for this node only; created if it does not exist
     * @return fails with a {@link ServiceException} if the address or the folder cannot be used
     * @throws IllegalArgumentException if this node is not among the nodes
     */
    public static CompletableFuture<ReplicaNode> open(String self, Map<String, InetSocketAddress> nodes,
            TcpMessenger.Secret secret, Path folder) {
        return open(self, nodes, secret, platform -> openFolder(folder));
    }

    /**
     * Opens a node that communicates over TCP and stores its data in a journal.
     *
     * @param journal used only by this node, and closed with it, also if it cannot be opened
     * @see #open(String, Map, TcpMessenger.Secret, Path)
     */
    public static CompletableFuture<ReplicaNode> open(String self, Map<String, InetSocketAddress> nodes,
            TcpMessenger.Secret secret, BlockingJournal journal) {
        return open(self, nodes, secret, platform -> journal);
    }

    private static CompletableFuture<ReplicaNode> open(String self, Map<String, InetSocketAddress> nodes,
            TcpMessenger.Secret secret, Opener<BlockingJournal> journal) {
        Map<String, InetSocketAddress> addresses = Map.copyOf(nodes);
        requireMember(self, addresses.keySet());
        return start(platform -> {
            BlockingJournal opened = journal.open(platform);
            try {
                TcpMessenger messenger = listen(platform, self, addresses, secret);
                return new ReplicaNode(platform, messenger, Membership.of(addresses.keySet()), opened,
                        messenger::close);
            } catch (IOException | RuntimeException e) {
                opened.close();
                throw e;
            }
        });
    }

    /**
     * Opens a node that communicates in another way than over TCP, or with other options.
     *
     * @param messenger  may call its listeners on any thread. Close it after the node
     * @param membership the nodes, including this one; may change
     * @param journal    used only by this node, and closed with it
     * @throws IllegalArgumentException if this node is not among the members
     */
    public static CompletableFuture<ReplicaNode> open(Messenger messenger, Membership membership,
            BlockingJournal journal) {
        requireMember(messenger.self(), membership.members());
        return start(platform -> {
            List<Subscription> listening = new ArrayList<>();
            Messenger onThisThread = new Messenger() {
                @Override
                public String self() {
                    return messenger.self();
                }

                @Override
                public void send(String node, byte[] message) {
                    messenger.send(node, message);
                }

                @Override
                public Subscription listen(Listener listener) {
                    Subscription subscription = messenger.listen(
                            (node, message) -> platform.execute(() -> listener.received(node, message)));
                    listening.add(subscription);
                    return subscription;
                }
            };
            return new ReplicaNode(platform, onThisThread, membership, journal,
                    () -> listening.forEach(Subscription::cancel));
        });
    }

    private static void requireMember(String self, Collection<String> nodes) {
        if (!nodes.contains(self)) {
            throw new IllegalArgumentException("node " + self + " is not among the nodes " + new TreeSet<>(nodes));
        }
    }

    private static CompletableFuture<ReplicaNode> start(Opener<ReplicaNode> opener) {
        ClientThread platform = new ClientThread();
        return platform.<ReplicaNode>ask(outcome -> {
            try {
                outcome.succeeded(opener.open(platform));
            } catch (IOException e) {
                outcome.failed(Failure.permanent(0, String.valueOf(e.getMessage())));
            }
        }).whenComplete((node, error) -> {
            if (error != null) {
                platform.close();
            }
        });
    }

    private static BlockingJournal openFolder(Path folder) throws IOException {
        try {
            return FileJournal.open(folder, (file, from, length, reason) -> LOG.log(System.Logger.Level.WARNING,
                    "{0} is damaged at byte {1}: {2}", file, String.valueOf(from), reason));
        } catch (IOException e) {
            throw new IOException("the folder " + folder + " cannot be opened: " + reason(e), e);
        }
    }

    private static TcpMessenger listen(ClientThread platform, String self, Map<String, InetSocketAddress> addresses,
            TcpMessenger.Secret secret) throws IOException {
        InetSocketAddress own = Objects.requireNonNull(addresses.get(self));
        String host = own.getHostString();
        try {
            return TcpMessenger.open(new TcpMessenger.Parameters(self, new InetSocketAddress(host, own.getPort()),
                    addresses::get, secret, SocketFactory.getDefault(), ServerSocketFactory.getDefault(), TCP,
                    platform.executor(), new ReplicaNodeLog(self, platform.platform().timers())::report));
        } catch (IOException e) {
            throw new IOException("node " + self + " cannot listen on " + host + ":" + own.getPort() + ": " + reason(e),
                    e);
        }
    }

    /* The message of a FileSystemException may be only a path. */
    private static String reason(IOException e) {
        return (e instanceof FileSystemException ? e.getClass().getSimpleName() + ": " : "") + e.getMessage();
    }

    /**
     * Opens the key-value store of this node.
     *
     * @param types the types of the values, the same on all nodes
     * @return fails with an {@link IllegalStateException} if it is open already
     */
    public CompletableFuture<Shared<DistributedData>> store(DataType<?>... types) {
        List<DataType<?>> all = List.of(types);
        if (all.isEmpty()) {
            throw new IllegalArgumentException("a store needs at least one type of values");
        }
        String name = "the store of node " + self;
        return open(name,
                opened -> DistributedData.open(new DistributedData.Parameters(topics.topic("data"), membership,
                        strict.timers(), strict.ids(), all, journal, key -> true, DataOptions.DEFAULT, log::report),
                        opened),
                (DistributedData data) -> {
                    Part<DistributedData> part = new Part<>(name, data, data::flush, data::close);
                    var _ = data.subscribe((key, event) -> part.changed());
                    return part;
                });
    }

    /**
     * Declares a kind of event-sourced entities: those whose ids start with a prefix. Declare it on all nodes. They then open
     * and close the entities by themselves, and a new id needs no other node.
     *
     * <p>If the node has started with an empty folder, this takes until all other nodes have declared the kind, and this one
     * has their events. Otherwise it takes at most 1.3 seconds longer than reading the folder.
     *
     * @param prefix    such as {@code cart-}
     * @param behaviour the same on all nodes
     * @return fails with an {@link IllegalStateException} if another kind or an open entity could have the same ids
     */
    public <C, E, S> CompletableFuture<Shared<EntityKind<C, E, S>>> entities(String prefix,
            EventSourced<C, E, S> behaviour) {
        var with = new EntityKind.Parameters(prefix, topics, membership, strict.timers(), strict.ids(), journal,
                EntityOptions.DEFAULT, log::report);
        String name = "the kind " + prefix + " of node " + self;
        hintLater(name);
        return open(name, opened -> {
            requireNoOverlap(prefix);
            Kind<C, E, S> kind = new Kind<>(behaviour, new CompletableFuture<>());
            kinds.put(prefix, kind);
            var _ = wasEmpty.thenAccept(joins -> EntityKind.open(behaviour, with, joins, new Outcome<>() {
                @Override
                public void succeeded(EntityKind<C, E, S> entities) {
                    opened.succeeded(entities);
                    kind.opened.complete(entities);
                }

                @Override
                public void failed(Failure failure) {
                    kinds.remove(prefix);
                    opened.failed(failure);
                    kind.opened.completeExceptionally(new ServiceException(failure));
                }
            }));
        }, (EntityKind<C, E, S> kind) -> {
            Part<EntityKind<C, E, S>> part = new Part<>(name, kind, kind::flush, () -> {
                kinds.remove(prefix);
                kind.close();
            });
            var _ = kind.subscribe(new EntityKind.Listener() {
                @Override
                public void stored() {
                    part.changed();
                }

                @Override
                public void closed(Failure reason) {
                    part.end(reason);
                }
            });
            return part;
        });
    }

    private void requireNoOverlap(String prefix) {
        for (String other : kinds.keySet()) {
            if (other.startsWith(prefix) || prefix.startsWith(other)) {
                throw new IllegalStateException("the kinds " + other + " and " + prefix + " could have the same ids");
            }
        }
        Stream.concat(parts.keySet().stream(), opening.keySet().stream())
                .filter(name -> name.startsWith("entity " + prefix)).findAny().ifPresent(name -> {
                    throw new IllegalStateException(name + " is open, so declare the kind " + prefix + " before it");
                });
    }

    /**
     * Opens an event-sourced entity. If its id belongs to a {@linkplain #entities kind}, this only keeps it open until the
     * result is closed.
     *
     * <p>Any other entity exchanges events only while it is open. When this node opens it for the first time, this takes
     * until all other nodes have opened it, too. After a restart, its commands wait until the other nodes have answered, but
     * at most until 1.3 seconds after the opening. They do not wait again if the entity is closed and opened, unless its
     * journal has changed or 100,000 other entities were closed meanwhile.
     *
     * @param id        the same on all nodes, 1 to 248 bytes in UTF-8
     * @param behaviour the same on all nodes, and of the same class as that of its kind
     * @return fails with an {@link IllegalStateException} if it is open already, and with a {@link ServiceException} if
     *         its events cannot be read
     */
    public <C, E, S> CompletableFuture<Shared<ReplicatedEntity<C, E, S>>> entity(String id,
            EventSourced<C, E, S> behaviour) {
        int length = Utf8.encode(Objects.requireNonNull(id, "the id of an entity must not be null")).length;
        if (length == 0 || length > EntityKind.MAX_ID) {
            throw new IllegalArgumentException("the id of an entity must have 1 to " + EntityKind.MAX_ID
                    + " bytes, this one has " + length);
        }
        String name = "entity " + id + " of node " + self;
        hintLater(name);
        return open(name, opened -> hold(id, behaviour, opened), (EntityKind.Held<C, E, S> held) -> {
            ReplicatedEntity<C, E, S> entity = held.entity();
            List<Subscription> subscriptions = new ArrayList<>(List.of(held.subscription()));
            Part<ReplicatedEntity<C, E, S>> part = new Part<>(name, entity, entity::flush,
                    () -> subscriptions.forEach(Subscription::cancel));
            subscriptions.add(entity.subscribe(new ReplicatedEntity.Listener<>() {
                @Override
                public void changed(S state) {
                    part.changed();
                }

                @Override
                public void closed(Failure reason) {
                    part.end(closing ? null : reason);
                }
            }));
            return part;
        });
    }

    private <C, E, S> void hold(String id, EventSourced<C, E, S> behaviour, Outcome<EntityKind.Held<C, E, S>> opened) {
        for (Map.Entry<String, Kind<?, ?, ?>> kind : kinds.entrySet()) {
            if (id.startsWith(kind.getKey())) {
                kind.getValue().as(behaviour).hold(id, opened);
                return;
            }
        }
        ReplicatedEntity.open(behaviour, new ReplicatedEntity.Parameters(id, topics.topic(ENTITY + id), membership,
                strict.timers(), strict.ids(), journal, EntityOptions.DEFAULT, checked.attachTo(log::report)),
                Outcome.then(opened, entity -> opened.succeeded(new EntityKind.Held<>(entity, entity::close))));
    }

    /** A kind that is open or being opened. */
    private record Kind<C, E, S>(EventSourced<C, E, S> behaviour, CompletableFuture<EntityKind<C, E, S>> opened) {
        @SuppressWarnings("unchecked") // behaviours of one class have the same types
        <D, F, T> Kind<D, F, T> as(EventSourced<D, F, T> other) {
            if (other.getClass() != behaviour.getClass()) {
                throw new IllegalArgumentException("the entity belongs to a kind with the behaviour "
                        + behaviour.getClass().getName() + ", not " + other.getClass().getName());
            }
            return (Kind<D, F, T>) this;
        }

        void hold(String id, Outcome<EntityKind.Held<C, E, S>> outcome) {
            var _ = opened.thenAccept(kind -> kind.hold(id, outcome)).exceptionally(error -> {
                Throwable cause = Objects.requireNonNullElse(error.getCause(), error);
                outcome.failed(Failure.permanent(0, String.valueOf(cause.getMessage())));
                return null;
            });
        }
    }

    private void hintLater(String name) {
        strict.timers().schedule(HINT_MILLIS, () -> {
            if (opening.containsKey(name)) {
                LOG.log(System.Logger.Level.INFO, "{0} waits until all other nodes have opened it, too", name);
            }
        });
    }

    private <V, T> CompletableFuture<Shared<T>> open(String name, Consumer<Outcome<V>> opener,
            Function<V, Part<T>> sharing) {
        requireOpen();
        return platform.ask(outcome -> {
            requireOpen();
            if (parts.containsKey(name) || opening.containsKey(name)) {
                throw new IllegalStateException(name + " is open already");
            }
            opening.put(name, outcome);
            try {
                opener.accept(new Outcome<>() {
                    @Override
                    public void succeeded(V value) {
                        Part<T> part = sharing.apply(value);
                        if (opening.remove(name, outcome)) {
                            parts.put(name, part);
                            outcome.succeeded(part);
                        } else {
                            // The node was closed meanwhile.
                            part.end(null);
                        }
                    }

                    @Override
                    public void failed(Failure failure) {
                        if (opening.remove(name, outcome)) {
                            outcome.failed(failure);
                        }
                    }
                });
            } catch (RuntimeException e) {
                opening.remove(name, outcome);
                throw e;
            }
        });
    }

    private void requireOpen() {
        if (closing) {
            throw new IllegalStateException("node " + self + " is closed");
        }
    }

    /**
     * Closes what is open as {@link Shared#close} does, then the connections and the journal. Edits are sent to the
     * other nodes first, which takes up to about a second if some of them do not respond. Futures that are pending fail
     * with a {@link ServiceException}. On the node's own thread, returns before that is done.
     */
    @Override
    public void close() {
        platform.execute(this::startClosing);
        if (!platform.inside()) {
            closed.join();
            platform.close();
        }
    }

    private void startClosing() {
        if (closing) {
            return;
        }
        closing = true;
        List<Outcome<?>> unopened = List.copyOf(opening.values());
        opening.clear();
        unopened.forEach(outcome -> outcome.failed(Failure.permanent(0, "node " + self + " was closed")));
        List<CompletableFuture<?>> ends = new ArrayList<>();
        for (Part<?> part : List.copyOf(parts.values())) {
            part.startClosing();
            ends.add(part.closed());
        }
        var _ = CompletableFuture.allOf(ends.toArray(CompletableFuture[]::new))
                .whenComplete((nothing, error) -> disconnect());
    }

    private void disconnect() {
        disconnecting.run();
        journal.close();
        closed.complete(null);
        platform.close();
    }

    /** The store, a kind or an entity. */
    private final class Part<T> extends AbstractShared<T> {
        private final Consumer<Outcome<@Nullable Void>> flushing;
        private final Runnable closer;

        Part(String name, T value, Consumer<Outcome<@Nullable Void>> flushing, Runnable closer) {
            super(platform, name, value, () -> parts.remove(name));
            this.flushing = flushing;
            this.closer = closer;
        }

        @Override
        public void flush(Runnable done) {
            Subscription timeout = strict.timers().schedule(CLOSE_MILLIS, done);
            flushing.accept(new Outcome<>() {
                @Override
                public void succeeded(@Nullable Void nothing) {
                    timeout.cancel();
                    done.run();
                }

                @Override
                public void failed(Failure failure) {
                    log.report(name(), "the latest edits may be lost: " + failure.message());
                    succeeded(null);
                }
            });
        }

        @Override
        public void release() {
            closer.run();
        }
    }
}
