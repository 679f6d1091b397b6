package dev.thalweg.server;

import static dev.thalweg.server.RawClient.isType;
import static dev.thalweg.server.RawClient.message;
import static dev.thalweg.server.RawClient.sn;
import static dev.thalweg.server.RawClient.text;
import static org.assertj.core.api.Assertions.assertThat;

import dev.thalweg.json.JsonArray;
import dev.thalweg.json.JsonObject;
import dev.thalweg.json.JsonValue;
import dev.thalweg.protocol.Scopes;
import dev.thalweg.server.auth.TestTokens;
import dev.thalweg.server.storage.DocumentStore;
import dev.thalweg.server.storage.SqliteStore;
import java.nio.file.Path;
import java.util.List;
import java.util.logging.Level;
import java.util.logging.Logger;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** No message is broadcast before it is persisted, and every broadcast message exists after a restart. */
class DurabilityTest {
    @TempDir
    Path directory;

    private TestServer restart() throws Exception {
        return TestServer.start(SqliteStore.open(directory), ResourceLimits.DEFAULT);
    }

    @Test
    void messagesArePersistedBeforeTheyAreBroadcast() throws Exception {
        FaultyStore store = new FaultyStore(SqliteStore.open(directory));
        try (TestServer server = TestServer.start(store, ResourceLimits.DEFAULT)) {
            String id = server.create();
            try (RawClient a = RawClient.write(server, id); RawClient b = RawClient.write(server, id)) {
                b.ops(2);
                a.ops(2);
                store.hold();
                a.submit(2, "1");
                store.awaitHeld();
                for (int i = 2; i <= 20; i++) {
                    a.submit(2, "" + i);
                }
                a.ping();
                b.ping();
                assertThat(a.operations()).hasSize(2);
                assertThat(b.operations()).hasSize(1);
                assertThat(server.deltas(id, 2, 100)).isEmpty();
                int writes = store.writes();
                store.release();
                assertThat(a.ops(22)).hasSize(22);
                assertThat(b.ops(22)).hasSize(21);
                // The delayed write, and one for all messages that arrived meanwhile.
                assertThat(store.writes() - writes).isLessThanOrEqualTo(2);
            }
        }
    }

    @Test
    void anUnexpectedErrorRestartsTheDocumentFromStorage() throws Exception {
        Logger reports = Logger.getLogger("dev.thalweg.server.internal.session.DocumentSession");
        reports.setLevel(Level.OFF);
        String id;
        try (TestServer server = restart()) {
            id = server.create();
            try (RawClient a = RawClient.write(server, id)) {
                a.submit(1, "kept");
                a.ops(2);
            }
        }
        FaultyStore store = new FaultyStore(SqliteStore.open(directory));
        store.damageOneMessage();
        try (TestServer server = TestServer.start(store, ResourceLimits.DEFAULT);
                RawClient first = RawClient.open(server)) {
            first.connect(id, "read", TestTokens.of(id, Scopes.ALL), true, null);
            assertThat(first.await("connect_document_error").get(1).toJson()).contains("503", "retryAfterMs");
            first.connect(id, "write", TestTokens.of(id, Scopes.ALL), true, null);
            first.accepted();
            first.submit(3, "more");
            assertThat(first.op(op -> first.clientId().equals(RawClient.text(op, "clientId"))).string("contents"))
                    .isEqualTo("more");
        } finally {
            reports.setLevel(null);
        }
    }

    @Test
    void aFailedWriteDropsItsMessagesAndReloadsTheDocument() throws Exception {
        // The expected failure is not logged in every build.
        Logger reports = Logger.getLogger("dev.thalweg.server.internal.session.DocumentSession");
        reports.setLevel(Level.OFF);
        FaultyStore store = new FaultyStore(SqliteStore.open(directory));
        try (TestServer server = TestServer.start(store, ResourceLimits.DEFAULT)) {
            String id = server.create();
            String other = server.create();
            try (RawClient a = RawClient.write(server, id); RawClient c = RawClient.write(server, other)) {
                a.submit(1, "kept");
                a.ops(2);
                c.ops(1);
                store.failNextAppend();
                a.submit(2, "lost");
                assertThat(a.closed()).contains("could not be stored");
                assertThat(a.operations()).hasSize(2);
                c.submit(1, "unharmed");
                c.ops(2);
                try (RawClient again = RawClient.write(server, id)) {
                    again.op(op -> isType(op, "join") && sn(op) == 4);
                    assertThat(server.deltas(id, 0, 100)).extracting(op -> text(op, "type")).containsExactly("join",
                            "op", "leave", "join");
                    assertThat(server.deltas(id, 0, 100)).extracting(RawClient::sn).containsExactly(1, 2, 3, 4);
                }
            }
        } finally {
            reports.setLevel(null);
        }
    }

    @Test
    void sequenceNumbersContinueAfterARestart() throws Exception {
        String id;
        List<JsonObject> received;
        try (TestServer server = restart()) {
            id = server.create();
            RawClient a = RawClient.write(server, id);
            for (int i = 0; i < 1500; i++) {
                a.submit(1, "" + i);
            }
            received = a.ops(1501);
        }
        try (TestServer server = restart()) {
            RawClient b = RawClient.write(server, id);
            // The old client left when the process ended, or when the service stopped; exactly once in both cases.
            b.op(op -> isType(op, "join"));
            List<JsonObject> record = server.deltas(id, 0, 5000);
            assertThat(record.subList(0, received.size())).isEqualTo(received);
            assertThat(record).extracting(RawClient::sn)
                    .isEqualTo(java.util.stream.IntStream.rangeClosed(1, record.size()).boxed().toList());
            assertThat(record).filteredOn(op -> isType(op, "leave")).hasSize(1);
            assertThat(record.get(record.size() - 1).string("data")).contains(b.clientId());
            b.submit(record.size(), "on");
            assertThat(sn(b.op(op -> "on".equals(text(op, "contents"))))).isEqualTo(record.size() + 1);
            b.close();
        }
    }

    @Test
    void clientsOfACrashedProcessLeaveWhenTheDocumentIsLoaded() throws Exception {
        FaultyStore store = new FaultyStore(SqliteStore.open(directory));
        TestServer dying = TestServer.start(store, ResourceLimits.DEFAULT);
        String id = dying.create();
        RawClient a = RawClient.write(dying, id);
        RawClient b = RawClient.write(dying, id);
        a.submit(1, "x");
        b.ops(3);
        // From here on nothing is written to the file, as after a crash.
        store.lose();
        dying.close();
        try (TestServer server = restart(); RawClient c = RawClient.write(server, id)) {
            c.op(op -> isType(op, "join") && sn(op) == 6);
            List<JsonObject> record = server.deltas(id, 0, 100);
            assertThat(record).extracting(op -> text(op, "type")).containsExactly("join", "join", "op", "leave",
                    "leave", "join");
            assertThat(record.subList(3, 5)).extracting(op -> text(op, "data"))
                    .containsExactly("\"" + a.clientId() + "\"", "\"" + b.clientId() + "\"");
            c.submit(6, "y");
            assertThat(RawClient.number(c.op(op -> sn(op) == 7), "minimumSequenceNumber")).isEqualTo(6);
        }
    }

    @Test
    void aPendingSummaryIsAnsweredAfterARestart() throws Exception {
        FaultyStore store = new FaultyStore(SqliteStore.open(directory));
        TestServer dying = TestServer.start(store, ResourceLimits.DEFAULT);
        String id = dying.create();
        String token = TestTokens.of(id, Scopes.ALL);
        JsonObject commit = (JsonObject) ((JsonArray) JsonValue
                .parse(dying.get("/repos/tinylicious/commits?sha=" + id, token).body())).get(0);
        RawClient s = RawClient.summarizer(dying, id);
        s.ops(1);
        store.loseAfterAppends(1);
        String tree = commit.object("commit").object("tree").string("sha");
        s.submit(message("summarize", 1, 1, JsonValue.of(JsonObject.builder().put("handle", tree)
                .put("head", commit.string("sha")).put("message", "m").put("parents", JsonArray.EMPTY).build()
                .toJson())));
        s.ops(2);
        dying.close();
        try (TestServer server = restart(); RawClient c = RawClient.write(server, id)) {
            JsonObject ack = c.op(op -> isType(op, "summaryAck"));
            JsonObject latest = (JsonObject) ((JsonArray) JsonValue
                    .parse(server.get("/repos/tinylicious/commits?sha=" + id, token).body())).get(0);
            assertThat(latest.string("sha")).isEqualTo(ack.object("contents").string("handle"));
        }
    }

    @Test
    void anIdleDocumentIsUnloadedAndReloaded() throws Exception {
        DocumentStore store = SqliteStore.open(directory);
        try (TestServer server = TestServer.start(store,
                ResourceLimits.DEFAULT.with(Limit.WRITER_IDLE_TIME, 300_000).with(Limit.DOCUMENT_IDLE_TIME, 20))) {
            String id = server.create();
            try (RawClient a = RawClient.write(server, id)) {
                a.submit(1, "x");
                a.ops(2);
            }
            org.awaitility.Awaitility.await().until(() -> server.get("/health", "").body()
                    .contains("\"documents\":0"));
            try (RawClient b = RawClient.write(server, id)) {
                assertThat(sn(b.op(op -> isType(op, "join")))).isEqualTo(4);
            }
        }
    }
}
