package dev.thalweg.server;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.thalweg.protocol.Scopes;
import dev.thalweg.server.auth.TestTokens;
import dev.thalweg.server.storage.internal.MemoryStore;
import java.net.URI;
import java.net.http.HttpResponse;
import java.net.http.WebSocket;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** JSON that is short, but has so many values that they would exceed the memory for requests. */
class ManyValuesTest {
    private static final int MEMORY = 4_000_000;
    private static final String TOKEN = TestTokens.of("doc", Scopes.ALL);

    private TestServer server;

    @BeforeEach
    void start() throws Exception {
        server = TestServer.start(new MemoryStore(),
                ServerSettings.of(ServerOptions.DEFAULT.withEndpoint("/echo", request -> request)).withLimits(
                        ResourceLimits.DEFAULT.with(Limit.REQUEST_MEMORY, MEMORY).with(Limit.ANONYMOUS_MEMORY,
                                MEMORY)));
    }

    @AfterEach
    void stop() throws Exception {
        server.close();
    }

    private static String lists(int count) {
        return "[" + "[7],".repeat(count) + "0]";
    }

    private static String pull(String more) {
        return "{\"known_peers\":{},\"more\":" + more + "}";
    }

    @Test
    void aRequestIsRefusedOnlyIfItsValuesCanNeverFit() throws Exception {
        for (String path : List.of("/api/pull", "/documents/tinylicious", "/echo")) {
            HttpResponse<String> response = server.post(path, TOKEN, pull(lists(60_000)));
            assertThat(response.statusCode()).as(path).isEqualTo(413);
            assertThat(response.body()).contains("too many values", "the limit is " + MEMORY);
        }
        assertThat(server.post("/api/pull", TOKEN, pull(lists(20_000))).statusCode()).isEqualTo(200);
        assertThat(server.post("/api/pull", TOKEN, pull("\"\\\"" + lists(60_000) + "\\\\\"")).statusCode())
                .as("in a string").isEqualTo(200);
    }

    @Test
    void aRequestWhoseValuesDoNotFitBesideAnotherOneIsRepeated() throws Exception {
        try (RawHttp upload = new RawHttp(server)) {
            upload.post("/api/push", TOKEN, 600_000).write("{");
            await().until(() -> server.post("/api/pull", TOKEN, pull(lists(20_000))).statusCode() == 503);
        }
        await().until(() -> server.post("/api/pull", TOKEN, pull(lists(20_000))).statusCode() == 200);
    }

    @Test
    void theValuesOfANewDocumentAreLimitedAlsoInsideAString() throws Exception {
        String summary = "{\"type\":1,\"tree\":{\".protocol\":{\"type\":1,\"tree\":{\"quorumValues\":"
                + "{\"type\":2,\"content\":\"" + lists(300_000) + "\"}}}}}";
        try (TestServer large = TestServer.start(new MemoryStore(), ServerSettings.of(ServerOptions.DEFAULT))) {
            for (String members : List.of("\"summary\":" + summary,
                    "\"summary\":{\"type\":\"tree\",\"entries\":[]},\"values\":" + lists(300_000))) {
                HttpResponse<String> response = large.post("/documents/tinylicious", TOKEN,
                        "{\"id\":\"doc\"," + members + "}");
                assertThat(response.statusCode()).as(response.body()).isEqualTo(413);
                assertThat(response.body()).contains("1200003 characters, the limit is 1048576");
            }
        }
    }

    @Test
    void aMessageWithTooManyValuesClosesItsSocket() throws Exception {
        try (RawClient client = RawClient.open(server)) {
            client.send("42[\"connect_document\"," + lists(60_000) + "]");
            assertThat(client.closed()).contains("1009", "too many values");
        }
        CompletableFuture<Integer> closed = new CompletableFuture<>();
        URI uri = URI.create(server.uri("/ws?peer_id=ada").toString().replace("http", "ws"));
        TestServer.HTTP.newWebSocketBuilder().buildAsync(uri, new WebSocket.Listener() {
            @Override
            public @Nullable CompletionStage<?> onClose(WebSocket socket, int status, String reason) {
                closed.complete(status);
                return null;
            }
        }).join().sendText(lists(60_000), true).join();
        assertThat(closed.get(60, TimeUnit.SECONDS)).isEqualTo(1009);
    }
}
