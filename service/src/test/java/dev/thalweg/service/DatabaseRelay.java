package dev.thalweg.service;

import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.IntSupplier;

/** The network between one instance and PostgreSQL. It can be cut, or fall silent just before a commit. */
final class DatabaseRelay implements AutoCloseable {
    private enum State {
        OPEN, CUT, BEFORE_COMMIT, SILENT
    }

    private final ServerSocket listening = new ServerSocket(0, 50, InetAddress.getLoopbackAddress());
    private final Set<Socket> sockets = ConcurrentHashMap.newKeySet();
    private volatile State state = State.OPEN;

    /** @param target the port of the current primary server */
    DatabaseRelay(IntSupplier target) throws IOException {
        Thread.ofPlatform().daemon().start(() -> {
            while (!listening.isClosed()) {
                try {
                    connect(listening.accept(), target.getAsInt());
                } catch (IOException e) {
                    // The server is away, or this relay was closed.
                }
            }
        });
    }

    /** Returns a URL with which the relay can read the statements. */
    String url() {
        return "jdbc:postgresql://127.0.0.1:" + listening.getLocalPort()
                + "/postgres?sslmode=disable&prepareThreshold=0";
    }

    private void connect(Socket instance, int port) throws IOException {
        Socket server = new Socket();
        try {
            if (state == State.CUT) {
                throw new IOException("the network is cut");
            }
            server.connect(new InetSocketAddress(InetAddress.getLoopbackAddress(), port));
        } catch (IOException e) {
            discard(instance);
            discard(server);
            throw e;
        }
        for (Socket socket : Set.of(instance, server)) {
            socket.setTcpNoDelay(true);
            sockets.add(socket);
        }
        Thread.ofPlatform().daemon().start(() -> forward(instance, server));
        Thread.ofPlatform().daemon().start(() -> forward(server, instance));
    }

    private void forward(Socket from, Socket to) {
        byte[] buffer = new byte[16_384];
        boolean locksDocument = false;
        try {
            for (int count; (count = from.getInputStream().read(buffer)) >= 0;) {
                if (state == State.BEFORE_COMMIT) {
                    String text = new String(buffer, 0, count, StandardCharsets.ISO_8859_1);
                    locksDocument = locksDocument && !text.contains("BEGIN") || text.contains("UPDATE document");
                    if (locksDocument && text.contains("COMMIT\0")) {
                        state = State.SILENT;
                    }
                }
                if (state != State.SILENT) {
                    to.getOutputStream().write(buffer, 0, count);
                }
            }
        } catch (IOException e) {
            // One side has closed the connection.
        }
        // A machine without power does not say goodbye.
        if (state != State.SILENT) {
            discard(from);
            discard(to);
        }
    }

    /** Closes all connections and refuses new ones. */
    void cut() {
        state = State.CUT;
        sockets.forEach(this::discard);
    }

    /** Stops forwarding when a transaction that has changed the row of a document is about to commit. */
    void fallSilentBeforeCommit() {
        state = State.BEFORE_COMMIT;
    }

    boolean isSilent() {
        return state == State.SILENT;
    }

    /** Ends a failure. */
    void repair() {
        if (isSilent()) {
            sockets.forEach(this::discard);
        }
        state = State.OPEN;
    }

    private void discard(Socket socket) {
        sockets.remove(socket);
        try {
            socket.close();
        } catch (IOException e) {
            // It is closed anyway.
        }
    }

    @Override
    public void close() throws IOException {
        listening.close();
        cut();
    }
}
