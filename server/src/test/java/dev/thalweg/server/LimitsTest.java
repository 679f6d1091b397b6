package dev.thalweg.server;

import static dev.thalweg.server.RawClient.isType;
import static dev.thalweg.server.RawClient.message;
import static dev.thalweg.server.RawClient.number;
import static org.assertj.core.api.Assertions.assertThat;

import dev.thalweg.json.JsonObject;
import dev.thalweg.json.JsonValue;
import dev.thalweg.protocol.Scopes;
import dev.thalweg.server.auth.TestTokens;
import dev.thalweg.server.storage.internal.MemoryStore;
import java.util.Arrays;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Limits for clients with a valid token, and the errors when they are exceeded. */
class LimitsTest {
    private static TestServer start(MemoryStore store) throws Exception {
        return TestServer.start(store, ResourceLimits.DEFAULT);
    }

    private static TestServer start(ResourceLimits limits) throws Exception {
        return TestServer.start(new MemoryStore(), limits);
    }

    @Test
    void anOversizedMessageIsRejectedWithItsSizeAndTheLimit() throws Exception {
        try (TestServer server = TestServer.start(ResourceLimits.DEFAULT.with(Limit.MAX_MESSAGE, 1000))) {
            String id = server.create();
            try (RawClient a = RawClient.write(server, id)) {
                a.submit(message("op", 1, 1, JsonValue.of("x".repeat(1000))));
                JsonObject nack = a.nack();
                assertThat(nack.toJson()).isEqualTo("{\"code\":413,\"type\":\"BadRequestError\",\"message\":"
                        + "\"Message of 1002 characters, the limit is 1000\"}");
                a.submit(message("op", 1, 1, JsonValue.of("x".repeat(998))));
                a.ops(2);
                a.signal(JsonObject.of("content", JsonValue.of("x".repeat(1001))));
                assertThat(a.nack().string("message")).isEqualTo("Signal of 1001 characters, the limit is 1000");
            }
        }
    }

    @Test
    void theMessageLimitDoesNotDependOnScriptAndEncoding() throws Exception {
        try (TestServer server = TestServer.start()) {
            String id = server.create();
            try (RawClient a = RawClient.write(server, id)) {
                a.submit(1, "\u6c34".repeat(1024 * 1024 - 2));
                a.submit(2, "\"\n".repeat(512 * 1024 - 1));
                assertThat(a.ops(3).get(2).string("contents")).hasSize(1024 * 1024 - 2);
                a.submit(3, "\"\n".repeat(512 * 1024));
                assertThat(a.nack().string("message")).isEqualTo("Message of 1048578 characters, the limit is 1048576");
            }
        }
    }

    @Test
    void aPageOfMessagesIsLimitedInSize() throws Exception {
        try (TestServer server = TestServer.start()) {
            String id = server.create();
            try (RawClient a = RawClient.write(server, id)) {
                for (int i = 1; i <= 20; i++) {
                    a.submit(i, "x".repeat(1_000_000));
                }
                a.ops(21);
                int first = server.deltas(id, 0, 100).size();
                assertThat(first).isBetween(10, 17);
                assertThat(server.deltas(id, first, 100)).hasSize(21 - first);
            }
        }
    }

    @Test
    void aReaderIsDisconnectedWhereAWriterGetsANack() throws Exception {
        try (TestServer server = start(
                ResourceLimits.DEFAULT.with(Limit.MESSAGE_RATE, 10).with(Limit.MESSAGE_BURST, 30))) {
            String id = server.create();
            try (RawClient reader = RawClient.connected(server, id, "read", List.of(Scopes.READ), true, null)) {
                // Only the last frame exceeds the limit: none can be sent after the connection is closed.
                JsonValue[] burst = new JsonValue[30];
                Arrays.fill(burst, JsonObject.of("content", JsonValue.of("x")));
                reader.signal(burst);
                reader.signal(burst);
                assertThat(reader.closed())
                        .isEqualTo("1013 Too many messages: the limit is 10 per second and 30 without a pause");
                assertThat(reader.unread()).noneMatch(frame -> frame.contains("nack"));
            }
            try (RawClient reader = RawClient.connected(server, id, "read", List.of(Scopes.READ), true, null)) {
                reader.submit(1, "x");
                assertThat(reader.nack().string("type")).isEqualTo("InvalidScopeError");
            }
        }
    }

    @Test
    void anOversizedFrameClosesOnlyItsConnection() throws Exception {
        try (TestServer server = start(ResourceLimits.DEFAULT.with(Limit.PING_INTERVAL, 25_000)
                .with(Limit.PING_TIMEOUT, 20_000).with(Limit.MAX_FRAME, 50_000))) {
            String id = server.create();
            try (RawClient a = RawClient.write(server, id); RawClient b = RawClient.write(server, id)) {
                // The service rejects the frame when it has read its length.
                a.sendUnlessClosed("42[\"submitOp\",\"" + "x".repeat(60_000) + "\"]");
                assertThat(a.closed()).startsWith("1009");
                b.op(op -> isType(op, "leave"));
                b.submit(2, "fine");
                b.ops(4);
            }
        }
    }

    @Test
    void aClientAboveTheRateLimitIsThrottled() throws Exception {
        try (TestServer server = start(
                ResourceLimits.DEFAULT.with(Limit.MESSAGE_RATE, 10).with(Limit.MESSAGE_BURST, 30))) {
            String id = server.create();
            try (RawClient a = RawClient.write(server, id); RawClient b = RawClient.write(server, id)) {
                for (int i = 0; i < 60; i++) {
                    a.submit(2, "x");
                }
                JsonObject nack = a.nack();
                assertThat(number(nack, "code")).isEqualTo(429);
                assertThat(nack.string("type")).isEqualTo("ThrottlingError");
                assertThat(nack.string("message"))
                        .isEqualTo("Too many messages: the limit is 10 per second and 30 without a pause");
                assertThat(nack.number("retryAfter")).isEqualTo(1);
                b.submit(2, "not my fault");
                b.op(op -> b.clientId().equals(RawClient.text(op, "clientId")));
            }
        }
    }

    @Test
    void aClientThatDoesNotReadIsDisconnectedWithoutDelayingOthers() throws Exception {
        try (TestServer server = TestServer.start(new MemoryStore(), ServerSettings.of(ServerOptions.DEFAULT)
                .withLimits(ResourceLimits.DEFAULT.with(Limit.MAX_QUEUED, 256 * 1024)
                        .with(Limit.SLOW_READER_TIME, 100)))) {
            String id = server.create();
            try (RawClient fast = RawClient.write(server, id);
                    NonReadingClient slow = new NonReadingClient(server, id)) {
                String large = "x".repeat(100_000);
                // The network buffers of both sides hold some megabytes before the service has to queue anything.
                for (int n = 1; fast.unread().stream().noneMatch(frame -> frame.contains("leave")); n++) {
                    assertThat(n).isLessThan(500);
                    fast.submit(n, large);
                    fast.ops(n + 1);
                }
                assertThat(slow.readUntil("Too slow: more than 262144 bytes were waiting to be sent")
                        || !slow.readUntil("never")).isTrue();
            }
        }
    }

    @Test
    void aFastWriterIsSlowedDownWithoutDisconnects() throws Exception {
        try (TestServer server = start(ResourceLimits.DEFAULT.with(Limit.MAX_QUEUED, 256 * 1024))) {
            String id = server.create();
            try (RawClient writer = RawClient.write(server, id); RawClient reader = RawClient.write(server, id)) {
                String large = "x".repeat(100_000);
                for (int n = 1; n <= 100; n++) {
                    writer.submit(2, large);
                }
                reader.ops(102);
                writer.ops(102);
                assertThat(List.of(reader, writer)).allMatch(RawClient::isOpen);
            }
        }
    }

    @Test
    void aFullStoreRejectsUpdatesAndKeepsConnections() throws Exception {
        try (TestServer server = start(new MemoryStore(50_000))) {
            String id = server.create();
            try (RawClient writer = RawClient.write(server, id); RawClient reader = RawClient.write(server, id)) {
                writer.submit(2, "x".repeat(60_000));
                reader.ops(3);
                writer.submit(2, "one more");
                JsonObject nack = writer.nack();
                assertThat(nack.string("message"))
                        .isEqualTo("The service's memory for documents is full: the limit is 50000 bytes");
                assertThat(server.get("/health", "").body()).contains("\"status\":\"The service's memory");
                assertThat(nack.number("retryAfter")).isEqualTo(30);
                assertThat(server.post("/documents/tinylicious", TestTokens.of("", Scopes.ALL), "{}").statusCode())
                        .isEqualTo(507);
                reader.ping();
                writer.ping();
                assertThat(server.deltas(id, 0, 100)).hasSize(3);
            }
        }
    }

    @Test
    void stoppingDoesNotWaitForAClientThatDoesNotRead() throws Exception {
        TestServer server = TestServer.start();
        String id = server.create();
        try (RawClient fast = RawClient.write(server, id); NonReadingClient slow = new NonReadingClient(server, id)) {
            for (int n = 1; n <= 60; n++) {
                fast.submit(n, "x".repeat(100_000));
                fast.ops(n + 1);
            }
            server.close();
            assertThat(fast.closed()).isEqualTo("1001 The server is stopping");
        }
    }

    @Test
    void aWriterThatLagsBehindAnEditLeavesTheQuorum() throws Exception {
        try (TestServer server = TestServer.start(
                ResourceLimits.DEFAULT.with(Limit.WRITER_IDLE_TIME, 100).with(Limit.DOCUMENT_IDLE_TIME, 30_000))) {
            String id = server.create();
            try (RawClient a = RawClient.write(server, id); RawClient b = RawClient.write(server, id)) {
                b.submit(2, "edit");
                JsonObject leave = a.op(op -> isType(op, "leave") && op.toJson().contains(a.clientId()));
                assertThat(leave.string("data")).isEqualTo("\"" + a.clientId() + "\"");
                a.submit(2, "late");
                assertThat(a.nack().string("message")).isEqualTo("Nonexistent client");
            }
        }
    }

    @Test
    void unusedSocketsAreClosed() throws Exception {
        ResourceLimits limits = ResourceLimits.DEFAULT.with(Limit.PING_INTERVAL, 60).with(Limit.PING_TIMEOUT, 60_000)
                .with(Limit.CONNECT_TIME, 150);
        try (TestServer server = start(limits); RawClient idle = new RawClient(server)) {
            idle.sendUnlessClosed("40");
            assertThat(idle.closed()).contains("No document was requested within 150 ms");
        }
    }

    @Test
    void unresponsiveSocketsAreClosed() throws Exception {
        // The other client must answer each ping within that time, also on a busy machine.
        try (TestServer server = start(ResourceLimits.DEFAULT.with(Limit.PING_INTERVAL, 60)
                .with(Limit.PING_TIMEOUT, 3000).with(Limit.MAX_FRAME, 100_000))) {
            String id = server.create();
            try (RawClient other = RawClient.write(server, id)) {
                RawClient dead = RawClient.write(server, id);
                dead.stopReading();
                other.frame(frame -> frame.contains("leave") && frame.contains(dead.clientId()));
                dead.cut();
            }
        }
    }

    @Test
    void aSocketAboveTheLimitIsRejected() throws Exception {
        try (TestServer server = start(ResourceLimits.DEFAULT.with(Limit.MAX_SOCKETS, 2))) {
            String id = server.create();
            try (RawClient a = RawClient.write(server, id)) {
                RawClient b = RawClient.write(server, id);
                for (int i = 0; i < 3; i++) {
                    try (RawClient more = RawClient.open(server)) {
                        more.connect(id, "write", TestTokens.of(id, Scopes.ALL), true, null);
                        assertThat(((JsonObject) more.await("connect_document_error").get(1)).toJson())
                                .contains("429", "Too many connections: the limit is 2", "retryAfterMs");
                    }
                }
                a.submit(1, "still here");
                a.ops(3);
                b.close();
                a.op(op -> isType(op, "leave"));
                try (RawClient c = RawClient.write(server, id)) {
                    c.submit(4, "in the place that became free");
                    a.ops(6);
                }
            }
        }
    }

    @Test
    void anOversizedBodyIsRejected() throws Exception {
        ResourceLimits limits = ResourceLimits.DEFAULT.with(Limit.MAX_BODY, 1000);
        try (TestServer server = start(limits)) {
            assertThat(server.post("/documents/tinylicious", "x", "x".repeat(1001)).statusCode()).isEqualTo(413);
            assertThat(server.post("/documents/tinylicious", "x", "x".repeat(1000)).statusCode()).isEqualTo(401);
        }
    }
}
