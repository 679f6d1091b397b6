package dev.thalweg.service;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.thalweg.ephemeral.EphemeralEntry;
import dev.thalweg.json.JsonObject;
import dev.thalweg.json.JsonValue;
import dev.thalweg.json.ProtocolException;
import dev.thalweg.jvm.InsecureTokenProvider;
import dev.thalweg.jvm.ThalwegClient;
import dev.thalweg.server.ServerOptions;
import dev.thalweg.server.ThalwegServer;
import dev.thalweg.server.storage.internal.MemoryStore;
import dev.thalweg.sync.internal.HubMessages;
import dev.thalweg.testkit.async.SocketListener;
import dev.thalweg.testkit.schema.JsonType;
import dev.thalweg.testkit.schema.Mismatch;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.WebSocket;
import java.util.List;
import java.util.Map;
import java.util.TreeSet;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;

/** Compares the documented messages of local-first documents with those on a WebSocket. */
class SyncMessagesTest {
    private static final InsecureTokenProvider TOKENS = new InsecureTokenProvider("12345", "Ada");

    private final HttpClient http = HttpClient.newHttpClient();

    private WebSocket connect(ThalwegServer server, String peer, List<String> received) {
        URI address = URI.create(server.address().replace("http:", "ws:") + "ws?peer_id=" + peer);
        return http.newWebSocketBuilder().buildAsync(address, new SocketListener(received::add)).join();
    }

    private static void send(WebSocket socket, JsonValue message) {
        assertThat(Mismatch.of(message, JsonType.ref("SyncClientMessage"))).isEmpty();
        socket.sendText(message.toJson(), true).join();
    }

    private static TreeSet<String> types(List<String> messages) {
        return messages.stream().map(SyncMessagesTest::read).map(message -> String.valueOf(message.get("type")))
                .collect(Collectors.toCollection(TreeSet::new));
    }

    private static JsonObject read(String message) {
        try {
            return (JsonObject) JsonValue.parse(message);
        } catch (ProtocolException e) {
            throw new AssertionError(message, e);
        }
    }

    @Test
    void areDescribed() throws Exception {
        List<String> received = new CopyOnWriteArrayList<>();
        try (ThalwegServer server = ThalwegServer.start(ServerOptions.DEFAULT.withAddress("127.0.0.1", 0),
                new MemoryStore()); ThalwegClient client = ThalwegClient.at(server.address(), TOKENS)) {
            JsonObject join = HubMessages.renewingJoin(TOKENS.sign("tinylicious", "notes"), null).with("heartbeat",
                    JsonValue.of(true));
            send(connect(server, "ada", received), join);
            await().until(() -> types(received).size() == 2);
            WebSocket bob = connect(server, "bob", new CopyOnWriteArrayList<>());
            send(bob, join);
            send(bob, HubMessages.update("cursors",
                    Map.of("bob", new EphemeralEntry(JsonValue.of(17), System.currentTimeMillis(), 1, "bob"))));
            await().until(() -> types(received).size() == 3);
            bob.abort();
            client.openText("notes").get(60, TimeUnit.SECONDS).edit(text -> text.insert(0, "x"));
            await().atMost(30, TimeUnit.SECONDS).until(() -> types(received).size() == 5);
        }
        assertThat(types(received)).hasToString(
                "[\"ephemeral_diff\", \"events\", \"heartbeat\", \"peer_left\", \"snapshot\"]");
        assertThat(received).allSatisfy(message -> assertThat(
                Mismatch.of(read(message), JsonType.ref("SyncServerMessage"))).isEmpty());
    }
}
