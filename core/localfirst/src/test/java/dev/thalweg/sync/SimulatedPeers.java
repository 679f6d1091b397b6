package dev.thalweg.sync;

import static org.assertj.core.api.Assertions.assertThat;

import dev.thalweg.driver.TokenProvider;
import dev.thalweg.ephemeral.EphemeralChange;
import dev.thalweg.ephemeral.EphemeralStore;
import dev.thalweg.json.JsonArray;
import dev.thalweg.json.JsonString;
import dev.thalweg.json.JsonValue;
import dev.thalweg.json.ProtocolException;
import dev.thalweg.platform.Failure;
import dev.thalweg.platform.Ids;
import dev.thalweg.platform.Platform;
import dev.thalweg.platform.Subscription;
import dev.thalweg.platform.TextSocket;
import dev.thalweg.platform.Timers;
import dev.thalweg.sync.internal.Frames;
import dev.thalweg.sync.internal.HubConnection;
import dev.thalweg.sync.internal.PeerChannel;
import dev.thalweg.sync.internal.PeerLink;
import dev.thalweg.sync.internal.PeerTopology;
import dev.thalweg.sync.internal.Relay;
import dev.thalweg.sync.internal.Replica;
import dev.thalweg.sync.internal.SocketJoin;
import dev.thalweg.sync.internal.peers.PeerSession;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.PriorityQueue;
import java.util.Random;
import org.jspecify.annotations.Nullable;

/** Peers of one document with a relay and direct channels, in simulated time with random delays. */
final class SimulatedPeers {
    final Random random;
    final List<Peer> peers = new ArrayList<>();
    @Nullable
    PeerTopology topology;
    /** Whether direct channels can be established, and whether the relay accepts connections. */
    boolean direct = true;
    boolean relayRuns = true;
    /** The number of messages with pushed events that were sent over direct channels. */
    int pushes;

    private final PriorityQueue<Task> tasks = new PriorityQueue<>(
            Comparator.comparingDouble(Task::at).thenComparingInt(Task::number));
    private final List<Socket> sockets = new ArrayList<>();
    private final List<Channel> channels = new ArrayList<>();
    private Relay relay = new Relay();
    private double now = 1_000_000_000;
    private int scheduled;

    private record Task(double at, int number, Runnable run) {}

    final Timers timers = new Timers() {
        @Override
        public double now() {
            return now;
        }

        @Override
        public Subscription schedule(double delayMillis, Runnable run) {
            Task task = new Task(now + delayMillis, scheduled++, run);
            tasks.add(task);
            return () -> tasks.remove(task);
        }
    };

    SimulatedPeers(long seed) {
        random = new Random(seed);
    }

    void pass(double millis) {
        double end = now + millis;
        while (!tasks.isEmpty() && tasks.element().at() <= end) {
            Task task = tasks.remove();
            now = task.at();
            task.run().run();
        }
        now = end;
    }

    /** Adds a peer and starts it. */
    <C> Peer add(Replica<C> replica, boolean writes) {
        Peer peer = new Peer(replica, writes);
        peers.add(peer);
        peer.link.start();
        return peer;
    }

    void stopRelay() {
        relayRuns = false;
        // As in a service that stops, the last peers hear that the first ones have left.
        List.copyOf(sockets).forEach(socket -> socket.drop(1013));
    }

    /** Continues with a new relay without closing the connections. */
    void hibernate() {
        relay = new Relay();
        for (Socket socket : sockets) {
            if (socket.join != null) {
                socket.member = relay.connect(socket.join, socket, now, true);
            }
        }
    }

    /** Delivers in order. */
    private final class Wire {
        private double last;

        void send(Runnable delivery) {
            last = Math.max(last, now + 1 + random.nextInt(40));
            tasks.add(new Task(last, scheduled++, delivery));
        }
    }

    final class Peer {
        final Replica<?> replica;
        final PeerLink link;
        final EphemeralStore presence = new EphemeralStore("view");
        final List<String> failures = new ArrayList<>();
        final String id;
        boolean opened;
        boolean writes;
        /** Whether the relay refuses this peer, although it does not give up. */
        boolean refused;
        /** Whether it behaves like an editor regardless of its token. */
        boolean cheats;
        /* Only peers of the same side reach each other, and only side 0 reaches the relay. */
        private int side;

        <C> Peer(Replica<C> replica, boolean writes) {
            this.replica = replica;
            this.writes = writes;
            Ids ids = new Ids() {
                @Override
                public String uuid() {
                    return Long.toHexString(random.nextLong());
                }

                @Override
                public double fraction() {
                    return random.nextDouble();
                }
            };
            Platform platform = new Platform(timers, ids, (url, listener) -> new Socket(this, url, listener),
                    (request, outcome) -> outcome.failed(Failure.permanent(500, "peers need no HTTP")));
            link = new PeerSession<>(new PeerLink.Settings(platform, "http://relay.invalid",
                    (request, outcome) -> outcome.succeeded("token"), new TokenProvider.Request("t", "d", false),
                    (calls, listener) -> new Channel(this, calls, listener), topology), replica, presence,
                    new SyncSession.Listener<C>() {
                        @Override
                        public void changed(C changes) {}

                        @Override
                        public void present(List<EphemeralChange> changes) {}

                        @Override
                        public void synced() {
                            opened = true;
                        }

                        @Override
                        public void failed(Failure failure) {
                            if (failure.code() != 0) {
                                failures.add(failure.message());
                            }
                        }
                    });
            id = ((JsonString) link.describe().get("id")).value();
        }

        List<JsonValue> neighbors() {
            return ((JsonArray) link.describe().get("neighbors")).values();
        }

        /** Moves to a side of a partition. */
        void move(int to) {
            side = to;
            if (to != 0) {
                dropRelay();
            }
            List.copyOf(channels).forEach(Channel::check);
        }

        void dropRelay() {
            List.copyOf(sockets).stream().filter(socket -> socket.peer == this).forEach(socket -> socket.drop(1006));
        }

        /** Disappears without telling its neighbors. */
        void vanish() {
            move(-1 - random.nextInt(1 << 30));
            peers.remove(this);
        }

        /** Sends a message over all direct channels, bypassing the session. */
        void inject(byte[] part) {
            channels.stream().filter(channel -> channel.peer == this).forEach(channel -> channel.send(part));
        }
    }

    private final class Socket implements TextSocket, HubConnection.Client {
        final Peer peer;
        @Nullable
        SocketJoin join;
        @Nullable
        HubConnection member;
        private final String id;
        private final TextSocket.Listener listener;
        private final Wire up = new Wire();
        private final Wire down = new Wire();

        Socket(Peer peer, String url, TextSocket.Listener listener) {
            this.peer = peer;
            this.listener = listener;
            id = url.substring(url.indexOf('=') + 1);
            sockets.add(this);
            if (relayRuns && peer.side == 0 && !peer.refused) {
                down.send(listener::opened);
            } else {
                drop(1006);
            }
        }

        void drop(int code) {
            if (sockets.remove(this)) {
                if (member != null) {
                    member.leave();
                }
                down.send(() -> listener.closed(code, ""));
            }
        }

        @Override
        public void send(String text) {
            up.send(() -> {
                if (member != null) {
                    member.received(text, now);
                } else if (sockets.contains(this)) {
                    try {
                        join = SocketJoin.read(id, JsonValue.parse(text), peer.writes);
                    } catch (ProtocolException e) {
                        throw new AssertionError(e);
                    }
                    member = relay.connect(join, this, now, false);
                }
            });
        }

        @Override
        public int buffered() {
            return 0;
        }

        @Override
        public void close() {
            up.send(() -> drop(1000));
        }

        @Override
        public void told(String text) {
            down.send(() -> listener.received(peer.cheats && text.startsWith(HubConnection.WELCOME)
                    ? text.replace("false", "true") : text));
        }

        @Override
        public void told(byte[] frame) {
            throw new AssertionError("a binary message");
        }

        @Override
        public void closed(Failure why) {
            drop(HubConnection.closeCode(why));
        }
    }

    /** Like a data channel, it notices an interruption after 5 seconds and fails after 15. */
    private final class Channel implements PeerChannel {
        final Peer peer;
        private final PeerChannel.Listener listener;
        private final Wire wire = new Wire();
        private final List<byte[]> queue = new ArrayList<>();
        private @Nullable Channel other;
        private int changes;
        private boolean up;
        private boolean closed;

        Channel(Peer peer, boolean calls, PeerChannel.Listener listener) {
            this.peer = peer;
            this.listener = listener;
            String offer = Integer.toString(channels.size());
            channels.add(this);
            if (calls) {
                wire.send(() -> listener.signal(offer));
            }
        }

        @Override
        public void signal(String offer) {
            if (direct) {
                other = channels.get(Integer.parseInt(offer));
                other.other = this;
                check();
                other.check();
            }
        }

        void check() {
            if (other == null || up == (peer.side == other.peer.side)) {
                return;
            }
            up = !up;
            int change = ++changes;
            if (up) {
                wire.send(() -> listener.usable(true));
                flush();
                return;
            }
            timers.schedule(5_000, () -> {
                if (change == changes) {
                    listener.usable(false);
                }
            });
            timers.schedule(15_000, () -> {
                if (change == changes) {
                    listener.closed();
                }
            });
        }

        @Override
        public void send(byte[] message) {
            assertThat(message.length).isLessThanOrEqualTo(16 * 1024);
            pushes += message.length > 1 && message[0] == 0 && message[1] == Frames.EVENTS ? 1 : 0;
            queue.add(message);
            flush();
        }

        private void flush() {
            Channel to = other;
            if (up && to != null) {
                queue.forEach(message -> wire.send(() -> to.listener.received(message)));
                queue.clear();
                if (closed) {
                    wire.send(to.listener::closed);
                }
            }
        }

        @Override
        public int buffered() {
            return queue.stream().mapToInt(message -> message.length).sum();
        }

        @Override
        public void close() {
            closed = true;
            flush();
        }
    }
}
