package dev.thalweg.jvm.internal.platform;

import dev.thalweg.platform.TextSocket;
import java.io.ByteArrayOutputStream;
import java.net.http.WebSocket;
import java.nio.ByteBuffer;
import java.util.ArrayDeque;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import org.jspecify.annotations.Nullable;

/** A {@link TextSocket} based on the WebSocket of {@code java.net.http}. The listener is called on the event loop. */
final class JvmSocket implements TextSocket, WebSocket.Listener {
    /*
     * Two threads use this class. The loop calls send, buffered and close, and receives the listener's calls. Threads
     * of the HTTP client call onText and similar methods and complete sends. `java.net.http` allows one send at a time,
     * so further messages wait in `queue`. The thread on which a send completes starts the next one (`pump`) without
     * switching to the loop. `this` guards queue, sending, waiting, closing and socket. `over` and `listener` belong to
     * the loop.
     *
     * Inbound backpressure: up to WINDOW messages may be queued for the loop; each one that the listener has processed
     * allows another one to be read.
     */
    private static final int WINDOW = 64;
    private static final int MAX_MESSAGE = 64 * 1024 * 1024;
    private static final double CLOSE_MILLIS = 3_000;

    private final Loop loop;
    private final Listener listener;
    private final CompletableFuture<@Nullable Void> ended = new CompletableFuture<>();
    /* Texts and byte arrays. */
    private final ArrayDeque<Object> queue = new ArrayDeque<>();
    private @Nullable WebSocket socket;
    private boolean sending;
    private boolean closing;
    private int waiting;
    /* The parts of an incomplete message. Used only by the reading thread. */
    private final StringBuilder partial = new StringBuilder();
    private ByteArrayOutputStream partialBytes = new ByteArrayOutputStream();
    private boolean over;

    JvmSocket(Loop loop, Listener listener) {
        this.loop = loop;
        this.listener = listener;
    }

    /** Completes when all data has been sent or the connection has ended. */
    CompletableFuture<@Nullable Void> ended() {
        return ended;
    }

    @Override
    public void send(String text) {
        enqueue(text);
    }

    @Override
    public boolean carriesBytes() {
        // A program's factory may have wrapped the listener in one that passes on only text.
        return listener.acceptsBytes();
    }

    @Override
    public void sendBytes(byte[] bytes) {
        enqueue(bytes);
    }

    private static int length(Object message) {
        return message instanceof String text ? text.length() : ((byte[]) message).length;
    }

    private void enqueue(Object message) {
        synchronized (this) {
            if (closing) {
                return;
            }
            queue.add(message);
            waiting += length(message);
            if (sending || socket == null) {
                return;
            }
            sending = true;
        }
        pump();
    }

    @Override
    public synchronized int buffered() {
        return waiting;
    }

    @Override
    public void close() {
        boolean idle;
        synchronized (this) {
            if (closing) {
                return;
            }
            closing = true;
            idle = !sending && socket != null;
            sending |= idle;
            // Queued before the close frame is sent, so that the peer's response cannot overtake it.
            loop.execute(() -> finish(WebSocket.NORMAL_CLOSURE, "closed by this client"));
        }
        if (idle) {
            pump();
        }
        loop.schedule(CLOSE_MILLIS, this::abort);
    }

    /** Closes the connection without a closing handshake. */
    void abort() {
        WebSocket open;
        synchronized (this) {
            closing = true;
            queue.clear();
            open = socket;
        }
        if (open != null) {
            open.abort();
        }
        ended.complete(null);
    }

    /** Called when the connection could not be opened. */
    void failed(Throwable error) {
        ended.complete(null);
        loop.execute(() -> finish(1006, "could not connect: " + JvmHttp.describe(error)));
    }

    @Override
    public void onOpen(WebSocket opened) {
        loop.execute(() -> {
            if (!over) {
                listener.opened();
            }
        });
        boolean start;
        synchronized (this) {
            socket = opened;
            start = closing || !queue.isEmpty();
            sending = start;
        }
        opened.request(WINDOW);
        if (start) {
            pump();
        }
    }

    @Override
    public @Nullable CompletionStage<?> onText(WebSocket from, CharSequence data, boolean last) {
        if (partial.length() + data.length() > MAX_MESSAGE) {
            loop.execute(() -> finish(1009, "a message exceeds the limit of " + MAX_MESSAGE + " characters"));
            abort();
            return null;
        }
        if (!last) {
            partial.append(data);
            deliver(from, listener::progressed);
            return null;
        }
        String text = partial.isEmpty() ? data.toString() : partial.append(data).toString();
        partial.setLength(0);
        deliver(from, () -> listener.received(text));
        return null;
    }

    private void deliver(WebSocket from, Runnable call) {
        loop.execute(() -> {
            try {
                if (!over) {
                    call.run();
                }
            } finally {
                from.request(1);
            }
        });
    }

    @Override
    public @Nullable CompletionStage<?> onBinary(WebSocket from, ByteBuffer data, boolean last) {
        if (!listener.acceptsBytes()) {
            loop.execute(() -> finish(1003, "binary messages are not supported"));
            abort();
            return null;
        }
        if (partialBytes.size() + data.remaining() > MAX_MESSAGE) {
            loop.execute(() -> finish(1009, "a message exceeds the limit of " + MAX_MESSAGE + " bytes"));
            abort();
            return null;
        }
        byte[] part = new byte[data.remaining()];
        data.get(part);
        if (last && partialBytes.size() == 0) {
            deliver(from, () -> listener.receivedBytes(part));
            return null;
        }
        partialBytes.writeBytes(part);
        if (last) {
            byte[] whole = partialBytes.toByteArray();
            partialBytes = new ByteArrayOutputStream();
            deliver(from, () -> listener.receivedBytes(whole));
        } else {
            deliver(from, listener::progressed);
        }
        return null;
    }

    @Override
    public @Nullable CompletionStage<?> onPing(WebSocket from, ByteBuffer message) {
        from.request(1);
        return null;
    }

    @Override
    public @Nullable CompletionStage<?> onPong(WebSocket from, ByteBuffer message) {
        from.request(1);
        return null;
    }

    @Override
    public @Nullable CompletionStage<?> onClose(WebSocket from, int statusCode, String reason) {
        ended.complete(null);
        loop.execute(() -> finish(statusCode, reason));
        return null;
    }

    @Override
    public void onError(WebSocket from, Throwable error) {
        ended.complete(null);
        loop.execute(() -> finish(1006, JvmHttp.describe(error)));
    }

    /*
     * Called only by the thread that has set `sending`. It loops while sends complete immediately, so that a long queue
     * does not cause deep recursion.
     */
    private void pump() {
        while (true) {
            Object next;
            WebSocket open;
            synchronized (this) {
                open = socket;
                next = queue.poll();
                if (open == null || next == null && !closing) {
                    sending = false;
                    return;
                }
            }
            if (next == null) {
                /* `sending` remains set: nothing can be sent after this. */
                var _ = open.sendClose(WebSocket.NORMAL_CLOSURE, "")
                        .whenComplete((same, error) -> ended.complete(null));
                return;
            }
            int length = length(next);
            CompletableFuture<WebSocket> sent = next instanceof String text ? open.sendText(text, true)
                    : open.sendBinary(ByteBuffer.wrap((byte[]) next), true);
            if (!sent.isDone()) {
                var _ = sent.whenComplete((same, error) -> {
                    if (sent(length, error)) {
                        pump();
                    }
                });
                return;
            }
            if (!sent(length, sent.isCompletedExceptionally() ? sent.exceptionNow() : null)) {
                return;
            }
        }
    }

    private boolean sent(int length, @Nullable Throwable error) {
        synchronized (this) {
            waiting -= length;
        }
        if (error != null) {
            loop.execute(() -> finish(1006, "could not send: " + JvmHttp.describe(error)));
            abort();
        }
        return error == null;
    }

    private void finish(int code, String reason) {
        if (over) {
            return;
        }
        over = true;
        synchronized (this) {
            closing = true;
            if (code != WebSocket.NORMAL_CLOSURE) {
                queue.clear();
                waiting = 0;
            }
        }
        listener.closed(code, reason);
    }
}
