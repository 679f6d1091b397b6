package dev.thalweg.service.internal.levee;

import dev.thalweg.json.JsonLimits;
import dev.thalweg.json.JsonValue;
import dev.thalweg.json.ProtocolException;
import dev.thalweg.json.RawJson;
import dev.thalweg.testkit.async.SocketListener;
import dev.thalweg.testkit.schema.JsonType;
import dev.thalweg.testkit.schema.Mismatch;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.WebSocket;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/** A client of Phoenix Channels with one topic, in both protocol versions. */
final class PhoenixClient implements AutoCloseable {
    private static final HttpClient HTTP = HttpClient.newHttpClient();
    private static final long PATIENCE_SECONDS = 20;

    private final Serializer serializer;
    private final String topic;
    private final WebSocket socket;
    private final List<PhoenixMessage> unread = new ArrayList<>();
    private final List<String> mismatches = new ArrayList<>();
    private @Nullable String closed;
    private int ref;
    private @Nullable String joinRef;

    PhoenixClient(String address, Serializer serializer, String topic) throws Exception {
        this.serializer = serializer;
        this.topic = topic;
        URI uri = URI.create(address.replaceFirst("http", "ws") + "socket/websocket?token=x&vsn="
                + (serializer == Serializer.JSON ? "2.0.0" : "3.0.0"));
        socket = HTTP.newWebSocketBuilder()
                .buildAsync(uri, new SocketListener(this::onText, this::onBinary, this::onEnd))
                .get(PATIENCE_SECONDS, TimeUnit.SECONDS);
    }

    /** Sends an event with the next reference, and returns that. */
    String push(String event, String payload) {
        String next = String.valueOf(++ref);
        if (event.equals("phx_join")) {
            joinRef = next;
        }
        send(new PhoenixMessage(joinRef, next, topic, event, new RawJson(payload)));
        return next;
    }

    void send(PhoenixMessage message) {
        byte[] encoded = serializer.write(message).bytes();
        (serializer == Serializer.JSON
                ? socket.sendText(new String(encoded, StandardCharsets.UTF_8), true)
                : socket.sendBinary(ByteBuffer.wrap(encoded), true)).join();
    }

    /** Returns the payload of the next event with a name. */
    JsonValue next(String event) throws Exception {
        return message(event).payload().value();
    }

    /** Returns the next message with an event. */
    synchronized PhoenixMessage message(String event) throws Exception {
        PhoenixMessage found = await(message -> message.event().equals(event));
        unread.remove(found);
        return found;
    }

    /** Returns the first message of a kind that has not been read, and waits for it. */
    synchronized PhoenixMessage await(Predicate<PhoenixMessage> kind) throws Exception {
        long end = System.nanoTime() + TimeUnit.SECONDS.toNanos(PATIENCE_SECONDS);
        while (true) {
            for (PhoenixMessage message : unread) {
                if (kind.test(message)) {
                    return message;
                }
            }
            long left = TimeUnit.NANOSECONDS.toMillis(end - System.nanoTime());
            if (left <= 0 || closed != null) {
                throw new AssertionError("no such event, closed: " + closed + ", unread: " + unread);
            }
            wait(left);
        }
    }

    /** Forgets all events that have arrived. */
    synchronized void clear() {
        unread.clear();
    }

    /** Returns the status and reason when the service has closed the connection. */
    synchronized String awaitClosed() throws Exception {
        while (closed == null) {
            wait(TimeUnit.SECONDS.toMillis(PATIENCE_SECONDS));
        }
        return closed;
    }

    private synchronized void received(PhoenixMessage message) {
        unread.add(message);
        mismatches.addAll(Mismatch.of(json(message), JsonType.ref("LeveeServerMessage")));
        notifyAll();
    }

    /** Returns a message in the form of the schema. */
    static JsonValue json(PhoenixMessage message) {
        try {
            return JsonValue.parse(new String(Serializer.JSON.write(message).bytes(), StandardCharsets.UTF_8));
        } catch (ProtocolException e) {
            throw new AssertionError(message.toString(), e);
        }
    }

    /** Returns where received messages differ from the schema. */
    synchronized List<String> mismatches() {
        return List.copyOf(mismatches);
    }

    private void onText(String text) {
        try {
            received(PhoenixMessage.read(text, JsonLimits.DEFAULT));
        } catch (ProtocolException e) {
            throw new AssertionError(text, e);
        }
    }

    private void onBinary(byte[] bytes) {
        try {
            received(Serializer.unpack(bytes));
        } catch (ProtocolException e) {
            throw new AssertionError(e);
        }
    }

    private synchronized void onEnd(int status, String reason) {
        closed = status + " " + reason;
        notifyAll();
    }

    @Override
    public void close() {
        socket.abort();
    }
}
