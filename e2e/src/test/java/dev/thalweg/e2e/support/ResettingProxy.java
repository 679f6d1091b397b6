package dev.thalweg.e2e.support;

import static java.nio.charset.StandardCharsets.US_ASCII;

import java.io.IOException;
import java.net.ConnectException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.net.SocketException;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.IntSupplier;

/** A proxy for a service that can reset all its connections. New connections work again. */
public final class ResettingProxy implements AutoCloseable {
    private static final String UPGRADE = "HTTP/1.1 101";

    private final ServerSocket server = new ServerSocket(0, 50, InetAddress.getLoopbackAddress());
    private final Set<Socket> open = ConcurrentHashMap.newKeySet();
    private final Set<Socket> upgraded = ConcurrentHashMap.newKeySet();
    private final Set<Socket> silenced = ConcurrentHashMap.newKeySet();
    private final IntSupplier ports;
    private volatile boolean refusing;

    public ResettingProxy(int port) throws IOException {
        this(() -> port);
    }

    /** @param ports returns the port for each new connection */
    public ResettingProxy(IntSupplier ports) throws IOException {
        this.ports = ports;
        start(this::accept);
    }

    public String url() {
        return "http://127.0.0.1:" + server.getLocalPort();
    }

    /** Resets every connection and drops the data in transit. */
    public void cut() throws IOException {
        for (Socket socket : Set.copyOf(open)) {
            try {
                socket.setSoLinger(true, 0);
            } catch (SocketException e) {
                /* Its pump has closed it, because the other end was reset. */
            }
            socket.close();
            open.remove(socket);
        }
    }

    /** Drops all further data of the open WebSockets, without closing them. */
    public void silence() {
        silenced.addAll(upgraded);
    }

    /** Sets whether new connections are closed at once. */
    public void refuse(boolean refusing) {
        this.refusing = refusing;
    }

    @Override
    public void close() throws IOException {
        server.close();
        cut();
    }

    private void accept() {
        try {
            while (true) {
                Socket near = server.accept();
                if (refusing) {
                    near.close();
                    continue;
                }
                Socket far;
                try {
                    far = new Socket(InetAddress.getLoopbackAddress(), ports.getAsInt());
                } catch (ConnectException e) {
                    near.close();
                    continue;
                }
                near.setTcpNoDelay(true);
                far.setTcpNoDelay(true);
                open.add(near);
                open.add(far);
                start(() -> pump(near, far));
                start(() -> pump(far, near));
            }
        } catch (IOException e) {
            /* Closed. */
        }
    }

    private void pump(Socket from, Socket to) {
        try (from; to) {
            byte[] buffer = new byte[16_384];
            for (int length; (length = from.getInputStream().read(buffer)) >= 0;) {
                if (new String(buffer, 0, Math.min(length, UPGRADE.length()), US_ASCII).equals(UPGRADE)) {
                    upgraded.addAll(Set.of(from, to));
                }
                if (!silenced.contains(from)) {
                    to.getOutputStream().write(buffer, 0, length);
                }
            }
        } catch (IOException e) {
            /* Reset or closed. */
        }
        open.remove(from);
        open.remove(to);
    }

    private static void start(Runnable task) {
        Thread thread = new Thread(task, "link");
        thread.setDaemon(true);
        thread.start();
    }
}
