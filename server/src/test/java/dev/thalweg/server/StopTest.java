package dev.thalweg.server;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.thalweg.json.JsonObject;
import dev.thalweg.protocol.Scopes;
import dev.thalweg.server.auth.Tenants;
import dev.thalweg.server.auth.TestTokens;
import dev.thalweg.server.internal.ServerExtensions;
import dev.thalweg.server.internal.http.EventLoops;
import dev.thalweg.server.storage.DocumentKey;
import dev.thalweg.server.storage.internal.MemoryStore;
import dev.thalweg.sync.internal.HubMessages;
import dev.thalweg.testkit.async.SocketListener;
import java.net.ConnectException;
import java.net.Socket;
import java.net.SocketException;
import java.net.URI;
import java.net.http.WebSocket;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;

/** What clients observe when a service stops. */
class StopTest {
    @Test
    void asksWritersToReconnectBeforeItDisconnectsThem() throws Exception {
        MemoryStore store = new MemoryStore();
        TestServer server = TestServer.start(store, ResourceLimits.DEFAULT);
        String first = server.create();
        String second = server.create();
        try (RawClient one = RawClient.write(server, first);
                RawClient other = RawClient.write(server, second);
                RawClient reader = RawClient.connected(server, first, "read", List.of(Scopes.READ), true, null)) {
            one.submit(1, "last");
            server.close(Duration.ofMillis(600));
            for (RawClient client : List.of(one, other)) {
                JsonObject nack = client.nack();
                assertThat(nack.toJson()).isEqualTo("{\"code\":429,\"type\":\"ThrottlingError\","
                        + "\"message\":\"The server is stopping\",\"retryAfter\":1}");
                assertThat(client.closed()).isEqualTo("1001 The server is stopping");
            }
            // The operation may have arrived too late. What was stored was also delivered.
            boolean delivered = one.operations().stream().anyMatch(op -> op.toJson().contains("last"));
            DocumentKey document = new DocumentKey(Tenants.DEVELOPMENT_TENANT, first);
            assertThat(store.messages(document, 0, Integer.MAX_VALUE, Integer.MAX_VALUE).stream()
                    .anyMatch(message -> message.json().contains("last"))).isEqualTo(delivered);
            assertThat(reader.closed()).isEqualTo("1001 The server is stopping");
            assertThat(reader.unread()).noneMatch(frame -> frame.contains("nack"));
        }
    }

    @Test
    void acceptsNoNewConnectionsWhileItDisconnectsClients() throws Exception {
        TestServer server = TestServer.start(new MemoryStore(), ResourceLimits.DEFAULT);
        int port = server.uri("/").getPort();
        try (RawClient one = RawClient.write(server, server.create());
                RawClient other = RawClient.write(server, server.create())) {
            CompletableFuture<Void> stopped = CompletableFuture.runAsync(() -> {
                try {
                    server.close(Duration.ofSeconds(8));
                } catch (Exception e) {
                    throw new CompletionException(e);
                }
            });
            // A load balancer then uses another service.
            await().until(() -> {
                try (Socket socket = new Socket("127.0.0.1", port)) {
                    return false;
                } catch (ConnectException refused) {
                    return true;
                } catch (SocketException resetWhileThePortCloses) {
                    return false;
                }
            });
            assertThat(stopped).isNotDone();
            assertThat(one.closed()).isEqualTo(other.closed()).isEqualTo("1001 The server is stopping");
            stopped.get(20, TimeUnit.SECONDS);
        }
    }

    @Test
    void disconnectsListenersOfLocalFirstDocumentsTemporarily() throws Exception {
        TestServer server = TestServer.start();
        CompletableFuture<String> joined = new CompletableFuture<>();
        CompletableFuture<String> closed = new CompletableFuture<>();
        URI uri = URI.create("ws" + server.uri("/ws?peer_id=a").toString().substring(4));
        WebSocket socket = TestServer.HTTP.newWebSocketBuilder().buildAsync(uri, new SocketListener(joined::complete,
                (status, reason) -> closed.complete(status + " " + reason))).get(20, TimeUnit.SECONDS);
        socket.sendText(HubMessages.renewingJoin(TestTokens.of("doc", Scopes.ALL), null).toJson(), true).join();
        assertThat(joined.get(20, TimeUnit.SECONDS)).contains("snapshot");
        server.close();
        assertThat(closed.get(20, TimeUnit.SECONDS)).isEqualTo("1013 The server is stopping");
    }

    @Test
    void otherSocketsCanUseTheThreadsOfTheProgramAfterwards() throws Exception {
        try (EventLoops loops = new EventLoops(2)) {
            ServerSettings settings = ServerExtensions.withEventLoops(ServerSettings.of(ServerOptions.DEFAULT), loops);
            for (int i = 0; i < 2; i++) {
                TestServer server = TestServer.start(new MemoryStore(), settings);
                try (RawClient client = RawClient.write(server, server.create())) {
                    server.close(Duration.ZERO);
                    assertThat(client.closed()).isEqualTo("1001 The server is stopping");
                }
            }
            assertThat(loops.next().submit(() -> 42).get(60, TimeUnit.SECONDS)).isEqualTo(42);
        }
    }
}
