package dev.thalweg.jvm.messenger;

import dev.thalweg.platform.Subscription;
import dev.thalweg.replication.Messenger;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.Executor;
import java.util.function.Function;
import javax.net.ServerSocketFactory;
import javax.net.SocketFactory;
import org.jspecify.annotations.Nullable;

/**
 * Sends messages between nodes over TCP. Nodes with a common secret authenticate each other. Messages are not encrypted
 * unless the socket factories of an {@code SSLContext} are used; without them, use it only in trusted networks.
 *
 * <p>Connections are opened when there is a message to send and reopened after failures, with increasing delays.
 * Messages in transit are lost then, as {@link Messenger} allows. Messages for a slow node are queued up to a limit.
 *
 * <p>The secret authenticates only the connection, so without TLS, messages can be read and forged.
 */
/*
 * A connection transfers messages in one direction, from the node that opened it, so two communicating nodes have two
 * connections. This avoids having to choose between two connections that were opened simultaneously, and only one side
 * has to reopen a broken connection.
 *
 * The threads are virtual: two for each node to which messages are sent, for writing and for reading its responses,
 * and one for each incoming connection. Listeners are called by the executor. A connection is not read further while
 * many of its messages wait for them.
 *
 * Messages may be lost, so plain TCP is enough, and no library is needed. The queue of a slow node discards the oldest
 * messages first: nodes find missing changes by comparing digests or version vectors, and the newest messages have the
 * latest ones. Reconsider this for nodes that cannot connect to each other directly, or for hundreds of nodes.
 */
public final class TcpMessenger implements Messenger, AutoCloseable {
    /* The maximum number of incoming connections. */
    private static final int MAX_CONNECTIONS = 1024;
    private static final long CLOSE_MILLIS = 10_000;

    private final Parameters with;
    private final Handshake handshake;
    private final ServerSocket door;
    private final Thread accepting;
    private final Map<String, OutboundConnection> outbound = new ConcurrentHashMap<>();
    private final Map<String, InboundConnection> inbound = new ConcurrentHashMap<>();
    private final Set<InboundConnection> connections = ConcurrentHashMap.newKeySet();
    private final List<Listener> listeners = new CopyOnWriteArrayList<>();
    private volatile boolean closed;

    /**
     * The configuration of a messenger.
     *
     * @param self      the name of this node, 1 to 255 bytes in UTF-8
     * @param address   the address to listen on; port 0 selects a free port
     * @param addresses returns the address of a node, or null if it is unknown. Called before each connection, on any
     *                  thread
     * @param secret    the same on all nodes, at least 16 bytes
     * @param callers   creates the sockets of outgoing connections
     * @param door      creates the listening socket
     * @param options   limits and timeouts
     * @param loop      calls listeners and reports one after another, on the client's thread
     * @param reports   receives rejected messages and connections
     */
    public record Parameters(String self, InetSocketAddress address,
            Function<String, @Nullable InetSocketAddress> addresses, Secret secret, SocketFactory callers,
            ServerSocketFactory door, TcpOptions options, Executor loop, Reports reports) {
        /** Creates a configuration with plain sockets and {@link TcpOptions#DEFAULT}. */
        public Parameters(String self, InetSocketAddress address,
                Function<String, @Nullable InetSocketAddress> addresses, Secret secret, Executor loop,
                Reports reports) {
            this(self, address, addresses, secret, SocketFactory.getDefault(), ServerSocketFactory.getDefault(),
                    TcpOptions.DEFAULT, loop, reports);
        }
    }

    /** The secret that all nodes share. {@code toString} does not reveal it. */
    public static final class Secret {
        private static final int SHORTEST = 16;
        private final byte[] bytes;

        /**
         * Creates a secret.
         *
         * @param bytes at least {@value #SHORTEST} bytes
         */
        public Secret(byte[] bytes) {
            if (bytes.length < SHORTEST) {
                throw new IllegalArgumentException(
                        "a secret must have at least " + SHORTEST + " bytes, this one has " + bytes.length);
            }
            this.bytes = bytes.clone();
        }
    }

    /** Receives rejected messages and connections, for logging. */
    @FunctionalInterface
    public interface Reports {
        /**
         * Called when a message or connection was rejected or could not be sent.
         *
         * @param node the name of the peer, or its address
         * @param what a description, for humans
         */
        void refused(String node, String what);
    }

    private TcpMessenger(Parameters with) throws IOException {
        this.with = with;
        var _ = Handshake.name(with.self);
        handshake = new Handshake(with.secret.bytes);
        door = with.door.createServerSocket();
        try {
            door.setReuseAddress(true);
            door.bind(with.address);
        } catch (IOException e) {
            door.close();
            throw e;
        }
        accepting = Thread.ofVirtual().name("thalweg-door-" + with.self).start(this::accept);
    }

    /**
     * Opens a messenger and listens for connections.
     *
     * @throws IOException if the address is in use or does not belong to this machine
     */
    public static TcpMessenger open(Parameters with) throws IOException {
        return new TcpMessenger(with);
    }

    /** Returns the port on which it listens. */
    public int port() {
        return door.getLocalPort();
    }

    @Override
    public String self() {
        return with.self;
    }

    /**
     * Sends a message.
     *
     * @throws IllegalArgumentException if it is empty or larger than {@link TcpOptions#messageBytes}
     */
    @Override
    public void send(String node, byte[] message) {
        if (message.length == 0 || message.length > with.options.messageBytes()) {
            throw new IllegalArgumentException(
                    "a message must have 1 to " + with.options.messageBytes() + " bytes, this one has "
                            + message.length);
        }
        if (closed) {
            return;
        }
        if (node.equals(with.self)) {
            // Not before this method returns, even if the executor runs tasks immediately.
            Thread.ofVirtual().start(() -> received(node, message, () -> {
            }));
        } else {
            outbound.computeIfAbsent(node, this::connectionTo).send(message);
        }
    }

    private OutboundConnection connectionTo(String node) {
        return new OutboundConnection(with.self, node, handshake, with.options, with.callers, with.addresses::apply,
                what -> report(node, what));
    }

    @Override
    public Subscription listen(Listener listener) {
        listeners.add(listener);
        return () -> listeners.remove(listener);
    }

    /** Closes the connection to a node and drops its queued messages. */
    public void forget(String node) {
        OutboundConnection connection = outbound.remove(node);
        if (connection != null) {
            connection.close();
        }
    }

    /** Closes all connections, like a network failure. They are reopened when needed. */
    public void disconnect() {
        outbound.values().forEach(OutboundConnection::disconnect);
        connections.forEach(InboundConnection::close);
    }

    /** Closes the messenger and frees its port. Queued messages are not sent. */
    @Override
    public void close() {
        closed = true;
        listeners.clear();
        try {
            door.close();
        } catch (IOException e) {
            // The socket is closed nevertheless.
        }
        outbound.values().forEach(OutboundConnection::close);
        connections.forEach(InboundConnection::close);
        // The port stays in use until the thread has returned from ServerSocket.accept.
        if (!Thread.currentThread().equals(accepting)) {
            try {
                accepting.join(CLOSE_MILLIS);
            } catch (InterruptedException e) {
                Thread.currentThread().interrupt();
            }
        }
    }

    private void accept() {
        while (!closed) {
            try {
                Socket socket = door.accept();
                if (connections.size() >= MAX_CONNECTIONS) {
                    socket.close();
                    continue;
                }
                InboundConnection connection = new InboundConnection(with.self, socket, handshake, with.options,
                        new ConnectionEvents());
                connections.add(connection);
                Thread.ofVirtual().name("thalweg-from-" + socket.getRemoteSocketAddress()).start(connection::run);
                if (closed) {
                    connection.close();
                }
            } catch (IOException e) {
                if (!closed) {
                    report(with.self, "a connection could not be accepted: " + e.getMessage());
                    pause();
                }
            }
        }
    }

    /* Waits after a failure, for example if there are too many open files, instead of retrying in a busy loop. */
    private void pause() {
        try {
            Thread.sleep(with.options.retryMillis());
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    private void received(String node, byte[] message, Runnable done) {
        with.loop.execute(() -> {
            try {
                for (Listener listener : listeners) {
                    listener.received(node, message);
                }
            } finally {
                done.run();
            }
        });
    }

    private void report(String node, String what) {
        with.loop.execute(() -> with.reports.refused(node, what));
    }

    private final class ConnectionEvents implements InboundConnection.Owner {
        @Override
        public void arrived(String node, InboundConnection connection) {
            // A node that connects again has given up its previous connection.
            InboundConnection before = inbound.put(node, connection);
            if (before != null) {
                before.close();
            }
        }

        @Override
        public void received(String node, byte[] message, Runnable done) {
            TcpMessenger.this.received(node, message, done);
        }

        @Override
        public void refused(String source, String what) {
            report(source, what);
        }

        @Override
        public void ended(InboundConnection connection) {
            connections.remove(connection);
            inbound.values().remove(connection);
        }
    }
}
