package dev.thalweg.spring.internal;

import dev.thalweg.server.internal.http.connection.ForwardedChannel;
import io.netty.util.NetUtil;
import jakarta.servlet.http.HttpServletRequest;
import jakarta.servlet.http.HttpServletResponse;
import java.io.ByteArrayOutputStream;
import java.io.EOFException;
import java.io.IOException;
import java.io.InputStream;
import java.io.InterruptedIOException;
import java.io.OutputStream;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.locks.Condition;
import java.util.concurrent.locks.Lock;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.BiConsumer;
import org.jspecify.annotations.Nullable;

/**
 * One request to the embedded service, in HTTP/1.1 on a connection of its own. The methods without {@code @Override}
 * block, and are for one thread. They need no timeouts, because the service closes connections that make no progress.
 */
final class ForwardedRequest implements ForwardedChannel.Client {
    private static final int BUFFER = 16 * 1024;
    /* These apply to one connection only. Cookies belong to the application. */
    private static final Set<String> NOT_FORWARDED = Set.of("connection", "keep-alive", "transfer-encoding", "te",
            "trailer", "expect", "upgrade", "http2-settings", "content-length", "host", "cookie");

    private final ForwardedChannel channel;
    private final Lock lock = new ReentrantLock();
    private final Condition changed = lock.newCondition();
    /* What the service has sent and was not read yet. Guarded by the lock, like the fields below. */
    private ByteBuffer response = ByteBuffer.allocate(0);
    private boolean responded;
    private boolean resumed;
    private boolean closed;
    private volatile ForwardedChannel.@Nullable Client socket;
    /* Of the response's body; -1 if it ends with the connection. */
    private long length = -1;
    private boolean chunked;

    ForwardedRequest(HttpServletRequest request) {
        InetAddress address = NetUtil.createInetAddressFromIpAddressString(request.getRemoteAddr());
        channel = new ForwardedChannel(new InetSocketAddress(
                address == null ? InetAddress.getLoopbackAddress() : address, 0), this);
    }

    ForwardedChannel channel() {
        return channel;
    }

    /**
     * Sends a request, or as much of it as the service reads before it responds.
     *
     * @param target the path and query at the service
     * @param upgrade whether it opens a WebSocket
     */
    void send(HttpServletRequest request, String target, boolean upgrade) throws IOException {
        StringBuilder head = head(request, request.getMethod(), target);
        for (String name : Collections.list(request.getHeaderNames())) {
            if (!NOT_FORWARDED.contains(name.toLowerCase(Locale.ROOT))) {
                Collections.list(request.getHeaders(name)).forEach(value -> header(head, name, value));
            }
        }
        header(head, "x-forwarded-proto", request.getScheme());
        if (upgrade) {
            pass(head + "connection: Upgrade\r\nupgrade: websocket\r\n\r\n");
            return;
        }
        InputStream body = request.getInputStream();
        long known = request.getContentLengthLong();
        // Only the body shows whether a request without a length has one: HTTP/2 has no header for that.
        byte[] part = known < 0 ? next(body) : null;
        boolean chunks = part != null;
        if (chunks) {
            header(head, "transfer-encoding", "chunked");
        } else if (known >= 0) {
            header(head, "content-length", Long.toString(known));
        }
        boolean wanted = pass(head + "\r\n");
        part = known > 0 ? next(body) : part;
        while (wanted && part != null) {
            wanted = chunks ? pass(Integer.toHexString(part.length) + "\r\n") && pass(part) && pass("\r\n")
                    : pass(part);
            part = wanted ? next(body) : null;
        }
        if (wanted && chunks) {
            pass("0\r\n\r\n");
        }
    }

    /** @param encoding of the body, or null */
    @SuppressWarnings("ArrayRecordComponent") // It is never compared.
    record Response(byte[] body, @Nullable String encoding) {}

    /**
     * Sends a GET request of its own for the client of another one.
     *
     * @return null unless the status is 200 and the body has at most {@code maxBytes}
     */
    @Nullable
    Response get(HttpServletRequest client, String target, Map<String, String> headers, int maxBytes)
            throws IOException {
        StringBuilder head = head(client, "GET", target);
        headers.forEach((name, value) -> header(head, name, value));
        pass(head + "\r\n");
        Map<String, String> received = new HashMap<>();
        if (readHead(received::put) != HttpServletResponse.SC_OK || length > maxBytes) {
            return null;
        }
        // The service sends large bodies with their length.
        ByteArrayOutputStream body = new ByteArrayOutputStream();
        copyBody(body);
        return new Response(body.toByteArray(), received.get("content-encoding"));
    }

    private static StringBuilder head(HttpServletRequest request, String method, String target) {
        StringBuilder head = new StringBuilder(method + " " + target + " HTTP/1.1\r\n");
        String host = request.getHeader("host");
        header(head, "host", host == null ? request.getServerName() : host);
        return head;
    }

    private static byte @Nullable [] next(InputStream body) throws IOException {
        byte[] bytes = new byte[BUFFER];
        int count = body.read(bytes);
        return count < 0 ? null : Arrays.copyOf(bytes, count);
    }

    private static void header(StringBuilder head, String name, String value) {
        head.append(name).append(": ").append(value.replace('\r', ' ').replace('\n', ' ')).append("\r\n");
    }

    private boolean pass(String text) throws IOException {
        return pass(text.getBytes(StandardCharsets.ISO_8859_1));
    }

    /* Returns whether the service wants more. */
    private boolean pass(byte[] bytes) throws IOException {
        lock.lock();
        try {
            resumed = channel.receive(bytes);
            while (!resumed && !responded && !closed) {
                await();
            }
            return !responded && !closed;
        } finally {
            lock.unlock();
        }
    }

    @SuppressWarnings("WaitNotInLoop") // The callers have the loops.
    private void await() throws InterruptedIOException {
        try {
            changed.await();
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new InterruptedIOException("interrupted while waiting for the service");
        }
    }

    /** Copies the status and headers of the service's response, and returns the status. */
    int copyHead(HttpServletResponse to) throws IOException {
        Set<String> seen = new HashSet<>();
        int status = readHead((name, value) -> {
            if (seen.add(name)) {
                to.setHeader(name, value);
            } else {
                to.addHeader(name, value);
            }
        });
        to.setStatus(status);
        if (length >= 0) {
            to.setContentLengthLong(length);
        }
        return status;
    }

    /* Passes on the headers that are not about the connection or the length, and returns the status. */
    private int readHead(BiConsumer<String, String> headers) throws IOException {
        int status = Integer.parseInt(line().split(" ", 3)[1]);
        for (String line = line(); !line.isEmpty(); line = line()) {
            int colon = line.indexOf(':');
            String name = line.substring(0, colon).toLowerCase(Locale.ROOT);
            String value = line.substring(colon + 1).strip();
            if (name.equals("content-length")) {
                length = Long.parseLong(value);
            } else if (name.equals("transfer-encoding")) {
                chunked = true;
            } else if (status == HttpServletResponse.SC_SWITCHING_PROTOCOLS || !NOT_FORWARDED.contains(name)) {
                headers.accept(name, value);
            }
        }
        return status;
    }

    /** Copies the body of the response. */
    void copyBody(OutputStream to) throws IOException {
        if (!chunked) {
            copy(length, to);
            return;
        }
        for (long size = Long.parseLong(line(), 16); size > 0; size = Long.parseLong(line(), 16)) {
            copy(size, to);
            var _ = line();
        }
    }

    private void copy(long count, OutputStream to) throws IOException {
        for (long left = count < 0 ? Long.MAX_VALUE : count; left > 0;) {
            ByteBuffer bytes = read((int) Math.min(left, BUFFER));
            if (bytes == null && count < 0) {
                return;
            }
            if (bytes == null) {
                throw new EOFException("the service has closed the connection");
            }
            left -= bytes.remaining();
            to.write(bytes.array(), bytes.arrayOffset(), bytes.remaining());
        }
    }

    private String line() throws IOException {
        StringBuilder line = new StringBuilder();
        for (ByteBuffer next = read(1); next != null; next = read(1)) {
            char character = (char) (next.get() & 0xff);
            if (character == '\n') {
                return line.toString().strip();
            }
            line.append(character);
        }
        throw new EOFException("the service has closed the connection");
    }

    /* Returns at least one byte, or null at the end. */
    private @Nullable ByteBuffer read(int most) throws IOException {
        lock.lock();
        try {
            if (responded && !response.hasRemaining()) {
                channel.writable();
            }
            while (!response.hasRemaining() && !closed) {
                await();
            }
            return response.hasRemaining() ? take(response, most) : null;
        } finally {
            lock.unlock();
        }
    }

    /** Returns the first bytes of a buffer, and advances its position. */
    static ByteBuffer take(ByteBuffer bytes, int most) {
        ByteBuffer first = bytes.slice(bytes.position(), Math.min(most, bytes.remaining()));
        bytes.position(bytes.position() + first.remaining());
        return first;
    }

    /** Lets a WebSocket continue the connection after the head of the response. Any thread can call this. */
    void continueWith(ForwardedChannel.Client next) throws IOException {
        lock.lock();
        try {
            // A new socket accepts this much.
            next.write(response);
            response = ByteBuffer.allocate(0);
            socket = next;
            if (closed) {
                next.closed();
            }
        } finally {
            lock.unlock();
        }
        channel.writable();
    }

    @Override
    public void write(ByteBuffer bytes) throws IOException {
        ForwardedChannel.Client next = socket;
        if (next != null) {
            next.write(bytes);
            return;
        }
        change(() -> {
            if (socket == null && !response.hasRemaining()) {
                ByteBuffer first = take(bytes, BUFFER);
                response = ByteBuffer.allocate(first.remaining()).put(first).flip();
                responded = true;
            }
        });
    }

    @Override
    public void resume() {
        change(() -> resumed = true);
        ForwardedChannel.Client next = socket;
        if (next != null) {
            next.resume();
        }
    }

    @Override
    public void closed() {
        change(() -> closed = true);
        ForwardedChannel.Client next = socket;
        if (next != null) {
            next.closed();
        }
    }

    private void change(Runnable change) {
        lock.lock();
        try {
            change.run();
            changed.signalAll();
        } finally {
            lock.unlock();
        }
    }
}
