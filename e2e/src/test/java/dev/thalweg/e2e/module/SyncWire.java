package dev.thalweg.e2e.module;

import static org.assertj.core.api.Assertions.assertThat;

import dev.thalweg.eventgraph.DocumentKind;
import dev.thalweg.eventgraph.TextDocument;
import dev.thalweg.json.JsonCasts;
import dev.thalweg.json.JsonObject;
import dev.thalweg.json.JsonValue;
import dev.thalweg.json.ProtocolException;
import dev.thalweg.protocol.Scopes;
import dev.thalweg.protocol.TokenClaims;
import dev.thalweg.server.auth.internal.TokenSigner;
import dev.thalweg.sync.internal.Relay;
import dev.thalweg.sync.internal.SyncJson;
import dev.thalweg.testkit.async.SocketListener;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.net.http.WebSocket;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;

/** The requests and messages of the sync API in JSON, as released clients send them. */
final class SyncWire implements AutoCloseable {
    static final Duration LIMIT = Duration.ofMinutes(2);
    static final List<String> WRITER = List.of(Scopes.READ, Scopes.WRITE);

    private final HttpClient http = HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).build();
    private final String url;
    private final List<Socket> sockets = new ArrayList<>();

    SyncWire(String url) {
        this.url = url;
    }

    /** Returns a token of the development tenant that permits edits for an hour. */
    static String token(String document) {
        return token("tinylicious", "12345", document, WRITER, 3600);
    }

    static String token(String tenant, String key, String document, List<String> scopes, int seconds) {
        double now = (double) TimeUnit.MILLISECONDS.toSeconds(System.currentTimeMillis());
        return TokenSigner.sign(new TokenClaims(document, tenant, scopes, JsonObject.of("id", JsonValue.of("ada")),
                now, now + seconds), key.getBytes(StandardCharsets.UTF_8));
    }

    static JsonObject json(String text) {
        try {
            return JsonCasts.object(JsonValue.parse(text, SyncJson.LIMITS), "a message");
        } catch (ProtocolException e) {
            throw new AssertionError(text, e);
        }
    }

    /** Appends to a text, and returns the body that pushes the edit. */
    static String append(TextDocument text, String more) {
        int known = text.graph().size();
        text.insert(text.length(), more);
        return SyncJson.push(DocumentKind.TEXT, text.agent(), text.eventsFrom(known)).toJson();
    }

    /** @param token empty for none */
    HttpResponse<String> send(String method, String path, String token, String body)
            throws IOException, InterruptedException {
        HttpRequest.Builder request = HttpRequest.newBuilder(URI.create(url + path)).timeout(LIMIT)
                .header("content-type", "application/json").method(method,
                        body.isEmpty() ? HttpRequest.BodyPublishers.noBody()
                                : HttpRequest.BodyPublishers.ofString(body));
        if (!token.isEmpty()) {
            request.header("authorization", "Bearer " + token);
        }
        return http.send(request.build(), HttpResponse.BodyHandlers.ofString());
    }

    /** Pushes events that the service must accept. */
    void push(String document, String body) throws IOException, InterruptedException {
        HttpResponse<String> response = send("POST", "/api/push", token(document), body);
        assertThat(response.statusCode()).as(response.body()).isEqualTo(200);
    }

    /** @param query the part of the address after {@code peer_id=} */
    Socket open(String query) throws Exception {
        Socket socket = new Socket();
        sockets.add(socket);
        socket.opened.complete(http.newWebSocketBuilder()
                .buildAsync(URI.create(url.replace("http:", "ws:") + "/ws?peer_id=" + query), socket.listener())
                .get(LIMIT.toSeconds(), TimeUnit.SECONDS));
        return socket;
    }

    /** Opens a socket and joins a text. */
    Socket join(String query, String token) throws Exception {
        return open(query).send("{\"type\":\"join\",\"kind\":\"text\",\"renews\":true,\"token\":\"" + token + "\"}");
    }

    /** Opens a socket and joins the relay of a text, as the peer with a secret. */
    Socket relay(String document, String secret, String token) throws Exception {
        return open(Relay.peerOf(secret) + "&tenant=tinylicious&document=" + document)
                .send("{\"type\":\"join\",\"kind\":\"text\",\"relay\":\"" + secret + "\",\"token\":\"" + token + "\"}");
    }

    @Override
    public void close() {
        sockets.forEach(Socket::abort);
        http.shutdownNow();
    }

    /** A WebSocket. Its end is a message of the type {@code closed}, and a binary message one of {@code binary}. */
    static final class Socket {
        private final CompletableFuture<WebSocket> opened = new CompletableFuture<>();
        private final BlockingQueue<JsonObject> messages = new LinkedBlockingQueue<>();

        /** Sends a message, unless the service has closed the socket. */
        Socket send(String message) {
            opened.join().sendText(message, true).exceptionally(closed -> null).join();
            return this;
        }

        /** Sends data through the relay to the peer with a secret. */
        void signal(String secret, String data) {
            send("{\"type\":\"signal\",\"to\":\"" + Relay.peerOf(secret) + "\",\"data\":\"" + data + "\"}");
        }

        /** Sets the presence of a peer in the namespace {@code cursors}. */
        void present(String peer, String value, int clock) {
            send("{\"type\":\"ephemeral_update\",\"ns\":\"cursors\",\"entries\":{\"" + peer + "\":{\"key\":\"" + peer
                    + "\",\"value\":\"" + value + "\",\"peer\":\"" + peer + "\",\"clock\":" + clock + ",\"timestamp\":"
                    + System.currentTimeMillis() + "}}}");
        }

        /** Returns the next message of a type, and skips the others. */
        JsonObject next(String type) throws InterruptedException {
            while (true) {
                JsonObject message = messages.poll(LIMIT.toSeconds(), TimeUnit.SECONDS);
                assertThat(message).as("a message of the type " + type).isNotNull();
                if (JsonValue.of(type).equals(message.get("type"))) {
                    return message;
                }
                assertThat(message.get("type")).as(message.toJson()).isNotEqualTo(JsonValue.of("closed"));
            }
        }

        /** Returns the next message of a type that contains a text. */
        JsonObject next(String type, String part) throws InterruptedException {
            JsonObject message = next(type);
            return message.toJson().contains(part) ? message : next(type, part);
        }

        /** Returns whether a message of a type has arrived and was not read. */
        boolean has(String type) {
            return messages.stream().anyMatch(message -> JsonValue.of(type).equals(message.get("type")));
        }

        /** Waits until the service closes the socket, and returns the code. */
        int closeCode() throws Exception {
            return next("closed").integer("code", 0, 4999);
        }

        void leave() {
            opened.join().sendClose(WebSocket.NORMAL_CLOSURE, "").join();
        }

        void abort() {
            if (opened.isDone()) {
                opened.join().abort();
            }
        }

        private SocketListener listener() {
            return new SocketListener(text -> messages.add(json(text)),
                    bytes -> messages.add(JsonObject.of("type", JsonValue.of("binary"))),
                    (code, reason) -> messages.add(JsonObject.builder().put("type", "closed")
                            .put("code", code.intValue()).put("reason", reason).build()));
        }
    }
}
