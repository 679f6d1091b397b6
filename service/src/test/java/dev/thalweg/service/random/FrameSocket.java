package dev.thalweg.service.random;

import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.WebSocket;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.TimeUnit;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/** A WebSocket that waits for responses or the reason of its end. */
final class FrameSocket implements WebSocket.Listener, AutoCloseable {
    private static final HttpClient HTTP = HttpClient.newHttpClient();
    private static final long PATIENCE_SECONDS = 20;
    private static final int MAX_KEPT = 100;

    private final WebSocket socket;
    private final StringBuilder partial = new StringBuilder();
    private final List<String> received = new ArrayList<>();
    private int pongs;
    private boolean withinBinary;
    private @Nullable String closed;

    FrameSocket(String address, String target) throws Exception {
        URI uri = URI.create(address.replaceFirst("^http", "ws").replaceFirst("/$", "") + target);
        socket = HTTP.newWebSocketBuilder().buildAsync(uri, this).get(PATIENCE_SECONDS, TimeUnit.SECONDS);
    }

    /** Sends a frame; does nothing if the socket has ended. */
    void send(String text) {
        if (closed() == null) {
            // A failure means that the service closes the socket, which onClose reports.
            socket.sendText(text, true).exceptionally(failure -> socket).join();
        }
    }

    /** Sends a binary frame; does nothing if the socket has ended. */
    void send(byte[] bytes) {
        if (closed() == null) {
            socket.sendBinary(ByteBuffer.wrap(bytes), true).exceptionally(failure -> socket).join();
        }
    }

    /** Waits until everything sent before has been read or the socket has ended; returns whether it is open. */
    boolean settle() throws Exception {
        int before;
        synchronized (this) {
            before = pongs;
        }
        if (closed() == null) {
            socket.sendPing(ByteBuffer.allocate(1)).exceptionally(failure -> socket).join();
            await("a pong", () -> pongs > before || closed != null);
        }
        return closed() == null;
    }

    /** Returns the next frame that satisfies a condition, or null if the socket has ended. */
    synchronized @Nullable String next(String name, Predicate<String> fits) throws Exception {
        await(name, () -> closed != null || received.stream().anyMatch(fits));
        String frame = received.stream().filter(fits).findFirst().orElse(null);
        received.clear();
        return frame;
    }

    /** Returns the status and reason of the end, or null if the socket is open. */
    synchronized @Nullable String closed() {
        return closed;
    }

    private synchronized void await(String name, java.util.function.BooleanSupplier condition) throws Exception {
        long end = System.nanoTime() + TimeUnit.SECONDS.toNanos(PATIENCE_SECONDS);
        while (!condition.getAsBoolean()) {
            long left = TimeUnit.NANOSECONDS.toMillis(end - System.nanoTime());
            if (left <= 0) {
                throw new AssertionError("no response: waited for " + name + ", received " + received);
            }
            wait(left);
        }
    }

    @Override
    public @Nullable CompletionStage<?> onText(WebSocket from, CharSequence data, boolean last) {
        partial.append(data);
        if (last) {
            String text = partial.toString();
            partial.setLength(0);
            if (text.equals("2")) {
                // Engine.IO's ping.
                socket.sendText("3", true);
            }
            synchronized (this) {
                if (received.size() == MAX_KEPT) {
                    received.remove(0);
                }
                received.add(text);
                notifyAll();
            }
        }
        from.request(1);
        return null;
    }

    /** Keeps the type of a binary frame, as {@code binary 3}. */
    @Override
    public synchronized @Nullable CompletionStage<?> onBinary(WebSocket from, ByteBuffer data, boolean last) {
        if (!withinBinary && data.hasRemaining()) {
            withinBinary = true;
            received.add("binary " + data.get());
            notifyAll();
        }
        withinBinary &= !last;
        from.request(1);
        return null;
    }

    @Override
    public @Nullable CompletionStage<?> onPong(WebSocket from, ByteBuffer message) {
        synchronized (this) {
            pongs++;
            notifyAll();
        }
        from.request(1);
        return null;
    }

    @Override
    public synchronized @Nullable CompletionStage<?> onClose(WebSocket from, int status, String reason) {
        closed = status + " " + reason;
        notifyAll();
        return null;
    }

    @Override
    public synchronized void onError(WebSocket from, Throwable error) {
        closed = closed == null ? "error " + error : closed;
        notifyAll();
    }

    @Override
    public void close() {
        socket.abort();
    }
}
