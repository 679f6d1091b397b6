package dev.thalweg.service.internal.levee;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.thalweg.dds.map.SharedMap;
import dev.thalweg.json.JsonArray;
import dev.thalweg.json.JsonObject;
import dev.thalweg.json.JsonValue;
import dev.thalweg.jvm.InsecureTokenProvider;
import dev.thalweg.jvm.SharedDocument;
import dev.thalweg.jvm.ThalwegClient;
import dev.thalweg.replication.MemoryJournal;
import dev.thalweg.rules.EditRule;
import dev.thalweg.schema.DocumentType;
import dev.thalweg.server.Limit;
import dev.thalweg.server.ServerOptions;
import dev.thalweg.server.ServerSettings;
import dev.thalweg.server.ThalwegServer;
import dev.thalweg.server.storage.DocumentKey;
import dev.thalweg.server.storage.ManagedStore;
import dev.thalweg.server.storage.StoreException;
import dev.thalweg.server.storage.internal.MemoryStore;
import dev.thalweg.service.internal.retention.Retention;
import dev.thalweg.storage.GitBlob;
import dev.thalweg.testkit.async.Futures;
import java.lang.reflect.Proxy;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Set;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** The numbers and summaries of watershed's client. */
class WatershedTest {
    private static final String ID = "locks";
    private static final DocumentKey DOCUMENT = new DocumentKey(WatershedClient.TENANT, ID);
    private static final ServerSettings SETTINGS = Levee
            .addTo(ServerSettings.of(ServerOptions.DEFAULT.withAddress("127.0.0.1", 0))).withLeveeResponses();

    private final MemoryStore store = new MemoryStore();
    private final List<WatershedClient> clients = new ArrayList<>();
    private final AtomicInteger calls = new AtomicInteger();
    private final AtomicBoolean failing = new AtomicBoolean();
    private volatile @Nullable String full;
    private ThalwegServer server;

    @BeforeEach
    void start() throws Exception {
        start(SETTINGS);
    }

    private void start(ServerSettings settings) throws Exception {
        ManagedStore fillable = (ManagedStore) Proxy.newProxyInstance(getClass().getClassLoader(),
                new Class<?>[] {ManagedStore.class},
                (proxy, method, arguments) -> {
                    calls.incrementAndGet();
                    if (method.getName().equals("header") && failing.getAndSet(false)) {
                        throw new StoreException("The database is unavailable");
                    }
                    return method.getName().equals("full") ? full : method.invoke(store, arguments);
                });
        server = ThalwegServer.start(settings, fillable, outcomes -> new MemoryJournal());
    }

    private void restart(ServerSettings settings) throws Exception {
        stop();
        start(settings);
    }

    @AfterEach
    void stop() throws Exception {
        server.close();
        clients.forEach(WatershedClient::close);
    }

    private WatershedClient connect(String... scopes) throws Exception {
        clients.add(
                new WatershedClient(server.address(), ID, scopes.length == 0 ? LeveeService.SCOPES : List.of(scopes)));
        return clients.getLast();
    }

    private ThalwegClient thalweg() {
        return ThalwegClient.at(server.address(), new InsecureTokenProvider(WatershedClient.KEY, "Bob"));
    }

    private String summarize(String text) throws Exception {
        WatershedClient client = connect();
        String tree = client.upload("header", text);
        client.summarize(12, tree);
        assertThat(client.next("type", "summarize").number("clientSequenceNumber")).isEqualTo(12);
        assertThat(client.socket.next("summaryAck").toJson()).contains(tree);
        return tree;
    }

    @Test
    void aConnectionBeginsWithAnyNumberAndThenCountsByOne() throws Exception {
        for (int first : new int[] {1, 58, Integer.MAX_VALUE - 2}) {
            WatershedClient client = connect();
            client.edit(first);
            assertThat(client.stored()).isEqualTo(first);
            client.edit(first);
            assertThat(client.refused()).startsWith("400 Invalid client sequence number");
            client.edit(first + 2);
            assertThat(client.refused()).contains("Gap", "number " + (first + 1) + ", was " + (first + 2));
            client.edit(first, first + 1, first + 2);
            assertThat(List.of(client.stored(), client.stored())).containsExactly(first + 1, first + 2);
            restart(SETTINGS);
        }
    }

    /* Returns a client that has missed this many edits of about this length. */
    private WatershedClient returning(int edits, int length) throws Exception {
        WatershedClient writer = connect();
        for (int first = 1; first <= edits; first += 20) {
            writer.submit("op", "'" + "x".repeat(length) + "'", IntStream.range(first, first + 20).toArray());
            for (int i = 0; i < 20; i++) {
                assertThat(writer.stored()).isEqualTo(first + i);
            }
        }
        WatershedClient client = connect();
        client.next("type", "join");
        return client;
    }

    private static void request(WatershedClient client, int after) {
        client.socket.push("requestOps", "{\"from\":" + after + "}");
    }

    private static void assertReceivesEachOnce(WatershedClient client, boolean asksAgain) throws Exception {
        int last = 0;
        while (last < client.connected.number("checkpointSequenceNumber")) {
            for (JsonValue message : ((JsonObject) client.socket.next("op")).array("op").values()) {
                assertThat(((JsonObject) message).number("sequenceNumber")).isEqualTo(++last);
            }
            if (asksAgain) {
                request(client, last);
            }
        }
        // A repeated page would arrive before this response.
        request(client, last - 1);
        assertThat(((JsonObject) client.socket.next("op")).array("op").size()).isOne();
    }

    @Test
    void aClientGetsAllMissedMessagesWhetherItAsksOnceOrForEachPage() throws Exception {
        WatershedClient client = returning(4100, 1);
        for (boolean asksAgain : new boolean[] {false, true}) {
            request(client, 0);
            assertReceivesEachOnce(client, asksAgain);
        }
    }

    @Test
    void missedMessagesWaitForAClientThatDoesNotRead() throws Exception {
        restart(SETTINGS.withLimits(SETTINGS.limits().with(Limit.MAX_QUEUED, 400_000)));
        WatershedClient client = returning(2000, 10_000);
        // Its listener needs this lock. The service would close a connection for which 20 MB are waiting.
        synchronized (client.socket) {
            int before = calls.get();
            request(client, 0);
            AtomicInteger known = new AtomicInteger(before);
            await().atMost(Duration.ofMinutes(1)).during(Duration.ofSeconds(1))
                    .until(() -> known.getAndSet(calls.get()) == known.get() && known.get() > before);
        }
        assertReceivesEachOnce(client, false);
    }

    @Test
    void missedMessagesFollowAFailureOfTheStorage() throws Exception {
        WatershedClient client = returning(20, 1);
        failing.set(true);
        request(client, 0);
        assertReceivesEachOnce(client, false);
        assertThat(failing).isFalse();
    }

    @Test
    void noEditOvertakesAFirstOneThatWasThrottled() throws Exception {
        restart(SETTINGS.withLimits(SETTINGS.limits().with(Limit.MESSAGE_BURST, 20).with(Limit.MESSAGE_RATE, 1)));
        WatershedClient client = connect();
        client.socket.push("submitSignal", JsonObject.of("clientId", client.connected.require("clientId"),
                "contentBatches", JsonArray.ofStrings(Collections.nCopies(17, "here"))).toJson());
        client.edit(IntStream.range(30, 50).toArray());
        assertThat(client.refused()).startsWith("429 Too many messages");
        assertExpects(client, 30, 50);
    }

    @Test
    void noEditOvertakesAFirstOneThatMetAFullStorage() throws Exception {
        WatershedClient client = connect();
        full = "The disk is full";
        client.edit(30);
        assertThat(client.refused()).isEqualTo("429 The disk is full");
        full = null;
        assertExpects(client, 30, 31);
    }

    @Test
    void noEditOvertakesAFirstOneThatWasInvalid() throws Exception {
        WatershedClient client = connect();
        client.submit("summarize", "{}", 30);
        assertThat(client.refused()).contains("missing fields");
        assertExpects(client, 30, 31);

        WatershedClient malformed = connect();
        malformed.submit("unknown", "31", 0);
        assertThat(malformed.refused()).contains("Malformed");
        assertExpects(malformed, 1, 31);
    }

    private static void assertExpects(WatershedClient client, int first, int later) throws Exception {
        client.edit(later);
        assertThat(client.refused()).contains("Gap", "number " + first + ", was " + later);
        client.edit(first);
        assertThat(client.stored()).isEqualTo(first);
    }

    @Test
    void theInitialMessagesReachTheCheckpoint() throws Exception {
        WatershedClient writer = connect();
        writer.submit("op", "'" + "x".repeat(9000) + "'", 1);
        writer.stored();
        for (int i = 0; i < 10; i++) {
            JsonObject connected = connect().connected;
            JsonObject last = (JsonObject) connected.array("initialMessages").values().getLast();
            assertThat(connected.number("checkpointSequenceNumber") - last.number("sequenceNumber")).isIn(0.0, 1.0);
            writer.edit(IntStream.range(2 + 50 * i, 52 + 50 * i).toArray());
        }
    }

    @Test
    void theLastSummaryIsServedAfterManyEditsAndARestart() throws Exception {
        WatershedClient writer = connect();
        String commit = store.ref(DOCUMENT, ID);
        summarize("upper gate");
        assertThat(connect().load()).isEqualTo("upper gate");
        summarize("lower gate");
        writer.edit(IntStream.rangeClosed(1, 1500).toArray());
        for (int number = 1; number <= 1500; number++) {
            assertThat(writer.stored()).isEqualTo(number);
        }
        restart(SETTINGS);
        assertThat(connect("doc:read").load()).isEqualTo("lower gate");
        assertThat(store.ref(DOCUMENT, ID)).isEqualTo(commit);
    }

    /* Returns the id of the version. */
    private static String publish(WatershedClient client, int number, String text, String previous) throws Exception {
        client.publish(number, client.upload("header", text), previous);
        JsonObject proposal = client.next("type", "summarize");
        JsonObject ack = client.next("type", "summaryAck");
        assertThat(ack.number("sequenceNumber")).isEqualTo(proposal.number("sequenceNumber") + 1);
        assertThat(ack.object("contents").object("summaryProposal").number("summarySequenceNumber"))
                .isEqualTo(proposal.number("sequenceNumber"));
        return ack.object("contents").string("handle");
    }

    @Test
    void aNewerClientGetsASequencedAcknowledgementAndListsItsVersions() throws Exception {
        String oldest = summarize("sill");
        WatershedClient client = connect();
        String first = publish(client, 1, "upper gate", "");
        client.edit(IntStream.rangeClosed(2, 1201).toArray());
        String second = publish(client, 1202, "lower gate", first);
        client.edit(1203);
        assertThat(client.stored()).isEqualTo(1203);
        restart(SETTINGS);

        WatershedClient reader = connect("doc:read");
        assertThat(reader.summary()).isEqualTo(second);
        assertThat(reader.versions(10)).extracting(version -> version.string("sha")).containsExactly(second, first,
                oldest);
        assertThat(List.of(reader.load(second), reader.load(first))).containsExactly("lower gate", "upper gate");
        assertThat(reader.versions(1)).singleElement().satisfies(version -> {
            JsonObject commit = version.object("commit");
            assertThat(commit.object("tree").string("sha")).isEqualTo(second);
            assertThat(commit.string("message")).isEqualTo("number 1202");
            assertThat(Instant.parse(commit.object("committer").string("date")))
                    .isBetween(Instant.now().minusSeconds(3600), Instant.now());
            assertThat(version.array("parents").toJson()).contains(first);
        });
    }

    @Test
    void aClientThatWasDisconnectedLearnsOfTheAcknowledgement() throws Exception {
        String version = publish(connect(), 1, "upper gate", "");
        WatershedClient client = connect();
        assertThat(client.connected.array("initialMessages").values())
                .extracting(message -> ((JsonObject) message).string("type")).endsWith("summaryAck");
        request(client, 0);
        assertThat(client.next("type", "summaryAck").object("contents").string("handle")).isEqualTo(version);
    }

    @Test
    void fetchedMessagesAreThoseOfTheSocketExceptForLeveesDriver() throws Exception {
        WatershedClient client = connect();
        client.publish(1, client.upload("header", "weir"), "");
        List<JsonObject> sent = List.of(client.next("type", "summarize"), client.next("type", "summaryAck"));
        assertThat(client.deltas()).hasSize(3).endsWith(sent.getFirst(), sent.getLast());
        assertThat(client.deltas("Content-Type", "application/json")).extracting(message -> message.string("type"))
                .containsExactly("join", "accept", "control");
    }

    @Test
    void otherClientsSeeNeitherTheAcknowledgementNorTheVersions() throws Exception {
        WatershedClient client = connect();
        publish(client, 1, "upper gate", "");
        // They would look for a commit with the handle of a summaryAck.
        assertThat(store.messages(DOCUMENT, 0, 100, 100)).extracting(message -> message.read().type().wireName())
                .containsExactly("join", "accept", "control");
        assertThat(store.commits(DOCUMENT)).hasSize(1);
        assertThat(client.versions(10, "Basic")).extracting(version -> version.string("sha"))
                .containsExactly(store.ref(DOCUMENT, ID));
    }

    @Test
    void noClientCanForgeAnAcknowledgementOrAVersion() throws Exception {
        WatershedClient client = connect("doc:read", "doc:write");
        String tree = connect().upload("header", "unchecked");
        client.submit("accept", "{'summary':{'handle':'" + tree + "'}},'data':'{\\'checked\\':true}'", 1);
        client.stored();
        client.publish(2, tree, "");
        assertThat(client.refused()).startsWith("403");
        WatershedClient other = connect();
        other.submit("control", "{'type':'summaryAck','contents':{'handle':'" + tree + "'}}", 1);
        assertThat(other.refused()).startsWith("400");
        assertThat(other.versions(10)).extracting(version -> version.string("sha"))
                .containsExactly(store.ref(DOCUMENT, ID));
    }

    @Test
    void theRetentionKeepsTheSummaryAndTheLog() throws Exception {
        summarize("upper gate");
        String unused = connect().upload("header", "never proposed");
        Retention retention = Retention.start(store, Duration.ofDays(1),
                () -> System.currentTimeMillis() + Duration.ofDays(9).toMillis(), deleted -> {});
        try (retention) {
            await().until(() -> store.object(DOCUMENT, unused) == null);
        }
        assertThat(connect().load()).isEqualTo("upper gate");
        assertThat(store.messages(DOCUMENT, 0, 4, 10)).hasSize(3);
    }

    @Test
    void aDamagedSummaryIsNotServed() throws Exception {
        summarize("upper gate");
        store.deleteObjects(DOCUMENT, List.of(GitBlob.of("upper gate").id()), Set.copyOf(store.commits(DOCUMENT)));
        assertThat(connect().summary()).isNull();
    }

    @Test
    void onlyACheckedSummaryIsServed() throws Exception {
        String tree = connect().upload("header", "unchecked");
        for (WatershedClient client : List.of(connect("doc:read", "doc:write"),
                connect("doc:read", "part:write:comments", "summary:write"))) {
            client.summarize(1, tree);
            assertThat(client.refused()).startsWith("403");
        }
        WatershedClient writer = connect();
        writer.submit("accept", "{'summary':{'handle':'" + tree + "'}},'data':'{\\'checked\\':true}'", 1);
        assertThat(writer.next("type", "accept").has("data")).isFalse();
        writer.summarize(2, tree + "?");
        writer.stored();
        assertThat(connect().summary()).isNull();

        String checked = summarize("checked");
        writer.summarize(3, "only-a-name");
        writer.stored();
        assertThat(connect().summary()).isEqualTo(checked);
    }

    @Test
    void anIncompleteSummaryIsRejectedAndTheClientContinues() throws Exception {
        WatershedClient client = connect();
        assertRejected(client, 4, "ab".repeat(20), "ab".repeat(20));
        assertRejected(client, 5, client.upload("body", "text"), "no blob named header");
        client.edit(6);
        assertThat(client.stored()).isEqualTo(6);
    }

    @Test
    void aDocumentWithRulesRejectsSummaries() throws Exception {
        String tree = connect().upload("header", "text");
        DocumentType<SharedMap> type = DocumentType.of(parts -> parts.object("root", SharedMap.TYPE));
        restart(SETTINGS.withRule(EditRule.of(type, ID::equals, edit -> {})));
        assertRejected(connect(), 4, tree, "has rules");
    }

    @Test
    void aDocumentWithFluidsContentRejectsSummariesAndAcceptsAnyFirstNumber() throws Exception {
        try (ThalwegClient bob = thalweg()) {
            SharedDocument<SharedMap> his = Futures.get(bob.open(ID));
            WatershedClient client = connect();
            his.edit(map -> map.set("upper", JsonValue.of(true)));
            String edit = client.next("type", "op").require("contents").toJson();
            assertRejected(client, 700, client.upload("header", "text"), "Fluid's content");
            client.submit("op", edit.replace("upper", "lower"), 701);
            assertThat(client.stored()).isEqualTo(701);
            await().until(() -> his.<Boolean>read(map -> map.has("lower")));
        }
        restart(SETTINGS);
        try (ThalwegClient bob = thalweg()) {
            assertThat(Futures.get(bob.open(ID)).<Boolean>read(map -> map.has("lower"))).isTrue();
        }
        assertThat(store.messages(DOCUMENT, 0, 100, 100)).filteredOn(each -> each.json().contains("summaryNack"))
                .hasSize(1);
    }

    private void assertRejected(WatershedClient client, int number, String tree, String reason) throws Exception {
        client.summarize(number, tree);
        assertThat(client.stored()).isEqualTo(number);
        assertThat(client.next("type", "summaryNack").toJson()).contains(reason);
        assertThat(connect().summary()).isNotEqualTo(tree);
    }
}
