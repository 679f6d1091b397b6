package dev.thalweg.server;

import static org.assertj.core.api.Assertions.assertThat;

import dev.thalweg.json.JsonObject;
import dev.thalweg.json.JsonValue;
import dev.thalweg.protocol.Scopes;
import dev.thalweg.server.auth.TestTokens;
import dev.thalweg.server.internal.ServerExtensions;
import dev.thalweg.server.internal.http.EventLoops;
import dev.thalweg.server.storage.internal.MemoryStore;
import java.net.http.HttpResponse;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;

/** Clients without a valid token cannot exhaust the resources of others. */
class AnonymousLimitsTest {
    private static final int MOST = 20;
    private static final String FORM = "Content-Type: application/x-www-form-urlencoded;restless";
    private static final String TOKEN = TestTokens.of("doc", Scopes.ALL);
    private static final ResourceLimits SMALL_MEMORY = ResourceLimits.DEFAULT.with(Limit.REQUEST_MEMORY, 1_000_000);

    private static TestServer server;

    @BeforeAll
    static void start() throws Exception {
        ResourceLimits limits = SMALL_MEMORY.with(Limit.BODY_IDLE_TIME, 3000);
        server = TestServer.start(new MemoryStore(), ServerSettings.of(ServerOptions.DEFAULT.withEndpoint("/echo",
                request -> request)).withLimits(limits));
    }

    /* For requests that cannot wait: the memory of earlier ones is released only after their responses. */
    private static TestServer unused(ResourceLimits limits) throws Exception {
        return TestServer.start(new MemoryStore(), ServerSettings.of(ServerOptions.DEFAULT).withLimits(limits));
    }

    @AfterAll
    static void stop() throws Exception {
        server.close();
    }

    @Test
    void aBodyIsNotReadBeforeTheTokenIsChecked() throws Exception {
        try (RawHttp none = new RawHttp(server);
                RawHttp bad = new RawHttp(server);
                RawHttp lost = new RawHttp(server)) {
            assertThat(none.post("/api/push", null, 100_000).response()).startsWith("HTTP/1.1 401");
            assertThat(bad.post("/documents/tinylicious", "a.b.c", 100_000).response()).startsWith("HTTP/1.1 401");
            assertThat(lost.post("/nothing", null, 100_000).response()).startsWith("HTTP/1.1 404");
        }
    }

    @Test
    void theTokenOfAFormIsCheckedBeforeItsContentIsRead() throws Exception {
        try (RawHttp bad = new RawHttp(server);
                RawHttp none = new RawHttp(server);
                RawHttp good = new RawHttp(server)) {
            bad.post("/api/push", null, 100_000, FORM).write("method=POST&header=Authorization%3A+Basic+a.b.c&body=");
            assertThat(bad.response()).startsWith("HTTP/1.1 401");
            none.post("/api/push", null, 100_000, FORM).write("method=POST&body=" + "x".repeat(40_000));
            assertThat(none.response()).startsWith("HTTP/1.1 401");
            String form = "method=POST&header=Authorization%3A+Basic+" + TOKEN
                    + "&body=%7B%22known_peers%22%3A%7B%7D%7D";
            good.post("/api/pull", null, form.length(), FORM).write(form.substring(0, 100)).write(form.substring(100));
            assertThat(good.response()).startsWith("HTTP/1.1 200");
        }
    }

    @Test
    void idleConnectionsAreClosedToMakeRoom() throws Exception {
        ResourceLimits limits = ResourceLimits.DEFAULT.with(Limit.MAX_ANONYMOUS_CONNECTIONS, MOST)
                .with(Limit.HEADER_TIME, 1500);
        // With several threads, the service could take the last connection for an older one.
        try (EventLoops thread = new EventLoops(1);
                TestServer small = TestServer.start(new MemoryStore(),
                        ServerExtensions.withEventLoops(ServerSettings.of(ServerOptions.DEFAULT).withLimits(limits),
                                thread))) {
            List<RawHttp> silent = new ArrayList<>();
            for (int i = 0; i < 3 * MOST; i++) {
                silent.add(new RawHttp(small));
            }
            silent.add(new RawHttp(small).write("GET /health HTTP/1.1\r\nHost:"));
            try (RawHttp other = new RawHttp(small)) {
                assertThat(other.write("GET /health HTTP/1.1\r\nHost: test\r\n\r\n").response())
                        .startsWith("HTTP/1.1 200");
            }
            for (RawHttp each : silent) {
                each.awaitClosed();
                each.close();
            }
        }
    }

    @Test
    void anUnfinishedBodyIsRejectedWithTheReason() throws Exception {
        try (RawHttp slow = new RawHttp(server)) {
            assertThat(slow.post("/api/push", TOKEN, 1000).write("{").response()).startsWith("HTTP/1.1 408")
                    .contains("within 3000 ms");
        }
    }

    @Test
    void requestsWithoutMemoryAreRejectedWithARetryTime() throws Exception {
        try (TestServer impatient = unused(SMALL_MEMORY.with(Limit.MEMORY_WAIT_TIME, 100));
                RawHttp first = new RawHttp(impatient);
                RawHttp second = new RawHttp(impatient)) {
            first.post("/api/push", TOKEN, 190_000, "Expect: 100-continue");
            assertThat(first.response()).startsWith("HTTP/1.1 100");
            assertThat(second.post("/api/push", TOKEN, 190_000).response()).startsWith("HTTP/1.1 503")
                    .containsIgnoringCase("retry-after: 5").contains("\"retryAfter\":5");
        }
        try (TestServer small = unused(SMALL_MEMORY);
                RawHttp large = new RawHttp(small);
                RawHttp chunked = new RawHttp(small)) {
            assertThat(large.post("/api/push", TOKEN, 200_001).response()).startsWith("HTTP/1.1 413")
                    .contains("limit of 200000 bytes");
            chunked.write(
                    "POST /api/push HTTP/1.1\r\nHost: test\r\nTransfer-Encoding: chunked\r\nAuthorization: Bearer "
                            + TOKEN + "\r\n\r\n30d41\r\n" + "x".repeat(200_001));
            assertThat(chunked.response()).startsWith("HTTP/1.1 413");
        }
    }

    @Test
    void aLargeObjectIsReadWhenThereIsMemoryForIt() throws Exception {
        String document = server.create();
        String token = TestTokens.of(document, Scopes.ALL);
        String content = "x".repeat(190_000);
        String blobs = "/repos/tinylicious/git/blobs";
        String first = sha(server.post(blobs, token, "{\"content\":\"" + content + "\",\"encoding\":\"utf-8\"}"));
        for (int i = 0; i < 3; i++) {
            assertThat(server.get(blobs + "/" + first, token).body()).hasSizeGreaterThan(250_000);
        }
    }

    private static String sha(HttpResponse<String> created) throws Exception {
        assertThat(created.statusCode()).as(created.body()).isEqualTo(201);
        return ((JsonObject) JsonValue.parse(created.body())).string("sha");
    }

    @Test
    void endpointsTakeBodiesWithoutAToken() throws Exception {
        assertThat(server.post("/echo", "", "{\"a\":1}").body()).isEqualTo("{\"a\":1}");
    }
}
