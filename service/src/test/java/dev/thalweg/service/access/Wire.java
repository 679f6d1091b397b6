package dev.thalweg.service.access;

import static org.assertj.core.api.Assertions.assertThat;

import dev.thalweg.json.JsonArray;
import dev.thalweg.json.JsonObject;
import dev.thalweg.json.JsonValue;
import dev.thalweg.json.ProtocolException;
import dev.thalweg.protocol.TokenClaims;
import dev.thalweg.server.internal.ServerAccess;
import dev.thalweg.sync.internal.Relay;
import dev.thalweg.testkit.async.Futures;
import dev.thalweg.testkit.async.SocketListener;
import java.net.URI;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse.BodyHandlers;
import java.net.http.WebSocket;
import java.util.List;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** A connection to a document in one of the protocols. It never reconnects. */
final class Wire implements AutoCloseable {
    /** The labels of all protocols. */
    static final List<String> PROTOCOLS = List.of("SOCKET /socket.io/", "POLLING /socket.io/",
            "SOCKET /socket/websocket", "SOCKET /ws", "RELAY /ws");

    private static final String CLOSED = "closed ";
    private static final Pattern CODE = Pattern.compile("\"code\":(\\d+)");
    private static final AtomicInteger COUNT = new AtomicInteger();

    private final Node node;
    private final BlockingQueue<String> received = new LinkedBlockingQueue<>();
    private final CompletableFuture<String> closed = new CompletableFuture<>();
    private WebSocket socket;
    private String polled;
    private String result;

    private Wire(Node node) {
        this.node = node;
    }

    /** Requests a document in write mode. */
    static Wire open(Node node, String protocol, String tenant, String document, String token) throws Exception {
        Wire wire = new Wire(node);
        String request = ("{'tenantId':'" + tenant + "','id':'" + document + "','mode':'write','client':{},'token':'"
                + token + "'}");
        wire.result = switch (protocol) {
            case "SOCKET /socket.io/" -> wire.connect("/socket.io/?EIO=4&transport=websocket").socketIo(request);
            case "POLLING /socket.io/" -> wire.startPolling().socketIo(request);
            case "SOCKET /socket/websocket" -> wire.connect("/socket/websocket?vsn=2.0.0")
                    .phoenix("'document:" + tenant + ":" + document + "'", request);
            case "SOCKET /ws" -> wire.sync(tenant, document, token, false);
            case "RELAY /ws" -> wire.sync(tenant, document, token, true);
            default -> throw new AssertionError("Add the protocol of " + protocol + " to this class");
        };
        return wire;
    }

    /** Returns the mode, {@code own} if the token opened another document, or the code of the refusal. */
    String result() {
        return result;
    }

    boolean isClosed() {
        return closed.isDone();
    }

    /** Waits until the service has closed the connection, and checks the reason if the protocol has one. */
    void awaitClosed(String reason) throws Exception {
        assertThat(Futures.get(closed)).isEqualTo(socket == null ? "" : reason);
    }

    private String socketIo(String request) throws Exception {
        send("40");
        next("40");
        send("42['connect_document'," + request + "]");
        return outcome(next("connect_document_"));
    }

    private String phoenix(String topic, String request) throws Exception {
        send("['1','1'," + topic + ",'phx_join',{}]");
        send("['1','2'," + topic + ",'connect_document'," + request + "]");
        return outcome(next("connect_document_"));
    }

    private static String outcome(String response) throws ProtocolException {
        if (response.contains("connect_document_success")) {
            JsonArray event = (JsonArray) JsonValue.parse(response.substring(response.indexOf('[')));
            return ((JsonObject) event.values().getLast()).string("mode");
        }
        Matcher code = CODE.matcher(response);
        return code.find() ? code.group(1) : response;
    }

    private String sync(String tenant, String document, String token, boolean relay) throws Exception {
        String secret = "secret" + COUNT.incrementAndGet();
        String peer = Relay.peerOf(secret);
        String mode = relay ? "'relay':'" + secret + "'" : "'binary':1,'pull':{'known_peers':{},'kind':'text'}";
        connect("/ws?peer_id=" + peer).send("{'type':'join','kind':'text'," + mode + ",'token':'" + token + "'}");
        String response = next("welcome");
        if (response.startsWith(CLOSED)) {
            return response.substring(CLOSED.length());
        }
        TokenClaims joined = ServerAccess.connections(node.server).list().stream()
                .filter(entry -> entry.id().equals(peer))
                .findAny().orElseThrow().claims();
        return !joined.tenantId().equals(tenant) || !joined.documentId().equals(document) ? "own"
                : response.contains("\"writes\":true") ? "write" : "read";
    }

    private String next(String part) throws InterruptedException {
        while (true) {
            String text = received.poll(Node.LIMIT.toSeconds(), TimeUnit.SECONDS);
            assertThat(text).as("a message with %s", part).isNotNull();
            if (text.contains(part) || text.startsWith(CLOSED)) {
                return text;
            }
        }
    }

    private void send(String text) throws Exception {
        if (socket != null) {
            Futures.get(socket.sendText(text.replace('\'', '"'), true));
        } else {
            node.send("POST", polled, "", text).is(200);
        }
    }

    private void ended(int code, String reason) {
        closed.complete(reason);
        received.add(CLOSED + code);
    }

    private Wire connect(String path) throws Exception {
        socket = Futures.get(Node.HTTP.newWebSocketBuilder()
                .buildAsync(URI.create("ws://127.0.0.1:" + node.server.port() + path),
                        new SocketListener(received::add, this::ended)));
        return this;
    }

    private Wire startPolling() throws Exception {
        String path = "/socket.io/?EIO=4&transport=polling";
        polled = path + "&sid="
                + ((JsonObject) JsonValue.parse(node.send("GET", path, "", "").is(200).text().substring(1)))
                        .string("sid");
        poll();
        return this;
    }

    private void poll() {
        var unused = Node.HTTP.sendAsync(HttpRequest.newBuilder(node.uri(polled)).build(), BodyHandlers.ofString())
                .whenComplete((response, error) -> {
                    List<String> packets = error != null ? List.of() : List.of(response.body().split("\u001e", -1));
                    received.addAll(packets);
                    if (error != null || response.statusCode() != 200 || packets.contains("1")) {
                        // A request that comes too late for the packet that closes the session gets the status 400.
                        ended(0, error != null ? error.toString() : "");
                    } else {
                        if (packets.contains("2")) {
                            // Otherwise the missing response to a ping could close the connection.
                            var unusedPong = Node.HTTP.sendAsync(HttpRequest.newBuilder(node.uri(polled))
                                    .POST(BodyPublishers.ofString("3")).build(), BodyHandlers.discarding());
                        }
                        poll();
                    }
                });
    }

    @Override
    public void close() throws Exception {
        if (socket != null) {
            socket.abort();
        } else if (!isClosed()) {
            node.send("POST", polled, "", "1");
        }
    }
}
