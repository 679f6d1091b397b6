package dev.thalweg.service;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;

/** Forwards each new connection to the first of several ports that accepts it. */
public final class Balancer implements AutoCloseable {
    private interface Work {
        void run() throws IOException;
    }

    private final ServerSocket socket = new ServerSocket(0, 50, InetAddress.getLoopbackAddress());
    private final List<Integer> ports;
    private final Set<Integer> excluded = ConcurrentHashMap.newKeySet();
    private final Map<Socket, Integer> servers = new ConcurrentHashMap<>();

    /** @param ports preferred ones first */
    Balancer(List<Integer> ports) throws IOException {
        this(ports, 0);
    }

    /** Returns one that prefers the next port for each connection. */
    public static Balancer roundRobin(List<Integer> ports) throws IOException {
        return new Balancer(ports, 1);
    }

    private Balancer(List<Integer> ports, int step) throws IOException {
        this.ports = new ArrayList<>(ports);
        start(() -> {
            while (true) {
                Socket client = socket.accept();
                List<Integer> order = List.copyOf(this.ports);
                Collections.rotate(this.ports, step);
                start(() -> connect(client, order));
            }
        });
    }

    public String address() {
        return "http://127.0.0.1:" + socket.getLocalPort();
    }

    /** Closes the connections to a port and opens no new ones. */
    void exclude(int port) {
        excluded.add(port);
        servers.forEach((server, target) -> {
            if (target == port) {
                close(server);
            }
        });
    }

    /** Opens no new connections to a port, as after a failed health check. */
    void avoid(int port) {
        excluded.add(port);
    }

    void include(int port) {
        excluded.remove(port);
    }

    private void connect(Socket client, List<Integer> order) throws IOException {
        for (int port : order) {
            if (!excluded.contains(port)) {
                try {
                    Socket server = new Socket(InetAddress.getLoopbackAddress(), port);
                    servers.put(server, port);
                    start(() -> forward(client, server));
                    forward(server, client);
                    servers.remove(server);
                    return;
                } catch (IOException e) {
                    // The next one may accept it.
                    continue;
                }
            }
        }
        client.close();
    }

    private static void start(Work work) {
        Thread thread = new Thread(() -> {
            try {
                work.run();
            } catch (IOException e) {
                // One side has closed the connection.
            }
        });
        thread.setDaemon(true);
        thread.start();
    }

    private static void forward(Socket from, Socket to) {
        try (from; to) {
            from.getInputStream().transferTo(to.getOutputStream());
        } catch (IOException e) {
            // One side has closed the connection.
        }
    }

    private static void close(Socket closed) {
        try {
            closed.close();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    @Override
    public void close() throws IOException {
        socket.close();
    }
}
