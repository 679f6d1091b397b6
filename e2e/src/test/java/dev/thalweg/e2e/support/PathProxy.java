package dev.thalweg.e2e.support;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Locale;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicInteger;

/**
 * A reverse proxy on a free local port that serves a server below a path, as web servers do with a part of a site. It
 * forwards WebSockets and counts the open ones.
 */
public final class PathProxy implements AutoCloseable {
    private static final String PATH = "/demo";

    private final ServerSocket server = new ServerSocket(0, 50, InetAddress.getLoopbackAddress());
    private final AtomicInteger webSockets = new AtomicInteger();
    private final List<String> requests = new CopyOnWriteArrayList<>();
    private final int port;

    /** @param port of the proxied server */
    public PathProxy(int port) throws IOException {
        this.port = port;
        Thread.ofVirtual().start(this::accept);
    }

    /** Returns the URL of the server's root, with a slash at the end. */
    public String address() {
        return "http://127.0.0.1:" + server.getLocalPort() + PATH + "/";
    }

    /** Returns the number of open WebSockets. */
    public int webSockets() {
        return webSockets.get();
    }

    /** Returns the first lines of the requests so far. */
    public List<String> requests() {
        return List.copyOf(requests);
    }

    @Override
    public void close() throws IOException {
        server.close();
    }

    private void accept() {
        try {
            while (true) {
                Socket near = server.accept();
                Thread.ofVirtual().start(() -> serve(near));
            }
        } catch (IOException e) {
            // Closed.
        }
    }

    private void serve(Socket near) {
        try (near; Socket far = new Socket(InetAddress.getLoopbackAddress(), port)) {
            String head = head(near.getInputStream());
            requests.add(head.substring(0, head.indexOf('\r')));
            if (!head.contains(" " + PATH + "/")) {
                near.getOutputStream().write("HTTP/1.1 404 Not Found\r\nContent-Length: 0\r\nConnection: close\r\n\r\n"
                        .getBytes(StandardCharsets.ISO_8859_1));
                return;
            }
            boolean webSocket = head.toLowerCase(Locale.ROOT).contains("\r\nupgrade: websocket\r\n");
            String forwarded = head.replaceFirst(" " + PATH + "/", " /");
            if (!webSocket) {
                // One request per connection: only the first one is rewritten.
                forwarded = forwarded.replaceFirst("(?i)\r\nconnection: [^\r]*", "\r\nConnection: close");
            }
            far.getOutputStream().write(forwarded.getBytes(StandardCharsets.ISO_8859_1));
            webSockets.addAndGet(webSocket ? 1 : 0);
            try {
                Thread.ofVirtual().start(() -> pump(near, far));
                pump(far, near);
            } finally {
                webSockets.addAndGet(webSocket ? -1 : 0);
            }
        } catch (IOException e) {
            // The browser or the server closed the connection.
        }
    }

    private static String head(InputStream input) throws IOException {
        ByteArrayOutputStream head = new ByteArrayOutputStream();
        String end = "";
        while (!end.equals("\r\n\r\n")) {
            int next = input.read();
            if (next < 0) {
                throw new IOException("the request ended early");
            }
            head.write(next);
            end = (end.length() == 4 ? end.substring(1) : end) + (char) next;
        }
        return head.toString(StandardCharsets.ISO_8859_1);
    }

    private static void pump(Socket from, Socket to) {
        try {
            from.getInputStream().transferTo(to.getOutputStream());
            to.shutdownOutput();
        } catch (IOException e) {
            // The browser or the server closed the connection.
        }
    }
}
