package dev.thalweg.testkit.edge;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.thalweg.driver.internal.InsecureTokens;
import dev.thalweg.eventgraph.DocumentKind;
import dev.thalweg.eventgraph.TextDocument;
import dev.thalweg.json.JsonCasts;
import dev.thalweg.json.JsonObject;
import dev.thalweg.json.JsonValue;
import dev.thalweg.json.ProtocolException;
import dev.thalweg.loopback.internal.LoopbackTimers;
import dev.thalweg.sync.internal.HubMessages;
import dev.thalweg.sync.internal.SyncJson;
import dev.thalweg.sync.internal.edge.EdgeConnection;
import dev.thalweg.sync.internal.edge.EdgeService;
import dev.thalweg.sync.internal.edge.EdgeSettings;
import dev.thalweg.sync.internal.edge.EdgeSocket;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Random;
import org.junit.jupiter.api.Test;

class EdgeServiceTest {
    private static final String POLLING = ",\"pollInterval\":100";
    private static final int HOUR = 3_600_000;

    private final SimulatedStore store = new SimulatedStore(1);
    private LoopbackTimers timers = new LoopbackTimers(1.8e12);
    private int ids;

    /** A client that speaks JSON. */
    private final class Client implements EdgeSocket {
        final List<String> received = new ArrayList<>();
        final String peer;
        EdgeConnection connection;
        String saved = "";
        int code;

        Client(EdgeService service, String peer) {
            this.peer = peer;
            connection = service.connect(peer, "", this);
            join();
        }

        void join() {
            connection.received(HubMessages.renewingJoin(token("d"), DocumentKind.TEXT).toJson());
            store.settle();
        }

        void present(String key, String value, int clock) {
            connection.received("{\"type\":\"ephemeral_update\",\"ns\":\"n\",\"entries\":{\"" + key + "\":{\"value\":\""
                    + value + "\",\"peer\":\"" + peer + "\",\"clock\":" + clock + ",\"timestamp\":" + timers.now()
                    + "}}}");
        }

        String last() {
            return received.getLast();
        }

        @Override
        public void send(String text) {
            received.add(text);
        }

        @Override
        public void send(byte[] bytes) {
            throw new AssertionError("a binary message");
        }

        @Override
        public void close(int closeCode, String reason) {
            code = closeCode;
        }

        @Override
        public void save(String state) {
            assertThat(state).hasSizeLessThan(8000);
            saved = state;
        }
    }

    private EdgeService start(String more) {
        return start(1 << 28, more);
    }

    private EdgeService start(int maxMemory, String more) {
        return new EdgeService(
                EdgeSettings.read("{\"tenants\":{\"t\":[\"key\"]},\"maxMemory\":" + maxMemory + more + "}"), store,
                timers, () -> "id-" + ++ids, warning -> {
                    throw new AssertionError(warning);
                });
    }

    /* Returns a new instance that continues with the sockets of clients. */
    private EdgeService wake(double afterMillis, Client... clients) {
        timers = new LoopbackTimers(timers.now() + afterMillis);
        EdgeService service = start("");
        for (Client client : clients) {
            client.connection = service.resume(client.saved, client);
        }
        return service;
    }

    private String token(String document) {
        return new InsecureTokens("key", JsonObject.of("id", JsonValue.of("ada"))).sign("t", document, timers.now());
    }

    private void pass(int millis) {
        for (int i = 0; i < millis; i += 100) {
            store.settle();
            timers.advance(100);
        }
        store.settle();
    }

    private static String append(TextDocument text, String more) {
        int known = text.graph().size();
        text.insert(text.length(), more);
        return SyncJson.push(DocumentKind.TEXT, text.agent(), text.eventsFrom(known)).toJson();
    }

    private String post(EdgeService service, String path, String document, String body) {
        List<String> responses = new ArrayList<>();
        service.request("POST", path, "Bearer " + token(document), body,
                (status, json, retry) -> responses.add(status == 200 ? json : status + " " + json));
        store.settle();
        assertThat(responses).hasSize(1);
        return responses.getFirst();
    }

    private String read(EdgeService service) throws ProtocolException {
        TextDocument text = new TextDocument("reader");
        merge(text, post(service, "/api/pull", "d", SyncJson.pull(DocumentKind.TEXT, Map.of(), 10_000).toJson()));
        return text.text();
    }

    private static void merge(TextDocument text, String message) throws ProtocolException {
        text.merge(text.read(SyncJson.readEvents(DocumentKind.TEXT, JsonCasts.object(JsonValue.parse(message), "it"))));
    }

    @Test
    void hasNoDefaultKeyAndNamesInvalidSettings() {
        Map.of("{}", "at least one tenant", "{\"t\":[]}", "needs an id and a key", "{\"t\":[\"\"]}",
                "needs an id and a key", "{\"t\":[null]}", "the key of the tenant 't'", "{\"t/u\":[\"k\"]}", "a slash")
                .forEach((tenants, message) -> assertThatThrownBy(
                        () -> EdgeSettings.read("{\"maxMemory\":1,\"tenants\":" + tenants + "}"))
                        .hasMessageContaining(message));
    }

    @Test
    void storesNothingForAClientWithoutAValidToken() {
        EdgeService service = start("");
        service.request("POST", "/api/pull", "Bearer " + token("d") + "x", "{}", (status, json, retry) -> {});
        assertThat(new Client(service, "").code).isEqualTo(1008);
        assertThat(store.entries).isEmpty();
    }

    @Test
    void processesThatWriteAtTheSameTimeMergeOnlyTheNewRecords() throws ProtocolException {
        List<EdgeService> services = List.of(start(POLLING), start(POLLING), start(POLLING));
        List<Client> listeners = services.stream().map(service -> new Client(service, "listener-" + ++ids)).toList();
        Random random = new Random(1);
        int[] acknowledged = {0};
        // More than 2,000 records, so that there are snapshots and truncations.
        int pushes = 2100;
        List<TextDocument> writers = List.of(new TextDocument("a"), new TextDocument("b"), new TextDocument("c"));
        String token = "Bearer " + token("d");
        for (int round = 0; round < pushes / writers.size(); round++) {
            List<String> bodies = writers.stream().map(writer -> append(writer, writer.agent())).toList();
            for (String body : bodies) {
                for (TextDocument writer : writers) {
                    merge(writer, body);
                }
                services.get(random.nextInt(3)).request("POST", "/api/push", token, body,
                        (status, json, retry) -> acknowledged[0] += json.contains("\"waiting\":0") ? 1 : 0);
            }
            store.settle();
        }
        assertThat(acknowledged[0]).isEqualTo(pushes);
        assertThat(store.read).isLessThan(20 * pushes);
        assertThat(store.entries.keySet()).anyMatch(key -> key.contains("/snapshot/")).hasSizeLessThan(pushes - 500);

        pass(100);
        String expected = read(start(POLLING));
        assertThat(expected).hasSize(pushes);
        for (Client listener : listeners) {
            TextDocument text = new TextDocument(listener.peer);
            for (String message : listener.received.subList(1, listener.received.size())) {
                merge(text, message);
            }
            assertThat(text.text()).isEqualTo(expected);
        }
    }

    @Test
    void storesOnlyOneOfTwoHistoriesThatReachDifferentProcesses() throws ProtocolException {
        List<Integer> statuses = new ArrayList<>();
        List<EdgeService> services = List.of(start(POLLING), start(POLLING));
        for (int i = 0; i < 2; i++) {
            read(services.get(i));
        }
        for (int i = 0; i < 2; i++) {
            services.get(i).request("POST", "/api/push", "Bearer " + token("d"),
                    append(new TextDocument("copied"), "" + i), (status, json, retry) -> statuses.add(status));
        }
        store.settle();
        assertThat(statuses).hasSize(2).containsOnlyOnce(200);
        assertThat(read(services.get(0))).hasSize(1).isEqualTo(read(services.get(1))).isEqualTo(read(start(POLLING)));
    }

    @Test
    void aProcessNoticesThatAnotherHasReplacedADocument() throws ProtocolException {
        EdgeService one = start(POLLING);
        EdgeService other = start(POLLING);
        TextDocument old = new TextDocument("ada");
        post(one, "/api/push", "d", append(old, "old"));
        other.delete("t", "d", (status, json, retry) -> assertThat(json).isEqualTo("{\"deleted\":true}"));
        store.settle();
        post(other, "/api/push", "d", append(new TextDocument("bob"), "new"));

        assertThat(post(one, "/api/push", "d", append(old, "!"))).startsWith("410 ");
        assertThat(read(one)).isEqualTo("new");
    }

    @Test
    void presenceReachesOtherProcessesAndExpiresWithACrashedOne() {
        Client ada = new Client(start(POLLING), "ada");
        LoopbackTimers surviving = timers;
        timers = new LoopbackTimers(surviving.now());
        Client bob = new Client(start(POLLING), "bob");
        bob.present("cursor", "line 3", 5);
        for (int i = 0; i < 4; i++) {
            pass(100);
            surviving.advance(100);
        }
        assertThat(ada.last()).contains("line 3");

        timers = surviving;
        pass(31_000);
        assertThat(ada.last()).contains("peer_left", "bob", "\"clock\":5");
        ada.connection.closed();
        pass(61_000);
        assertThat(store.entries.keySet()).noneMatch(key -> key.startsWith("presence/"));
        assertThat(timers.size()).as("timers of the unloaded document").isZero();
    }

    @Test
    void anIdleDocumentReadsOnlyWhenItRenewsItsKeyAndThenFindsWhatWasNotReported() {
        store.reportsChanges = false;
        Client ada = new Client(start(POLLING), "ada");
        pass(5000);
        int lists = store.lists;
        pass(600_000);
        assertThat(store.lists - lists).isEqualTo(2 * 60);

        post(start(POLLING), "/api/push", "d", append(new TextDocument("bob"), "unreported"));
        pass(10_000);
        assertThat(ada.last()).contains("unreported");
    }

    @Test
    void aKeystrokeChangesAboutOneValueIfTheProcessOwnsTheDocument() throws ProtocolException {
        EdgeService service = start("");
        TextDocument text = new TextDocument("ada");
        for (int i = 0; i < 3000; i++) {
            post(service, "/api/push", "d", append(text, "x"));
        }
        assertThat(store.written).isBetween(3000, 3060);
        assertThat(read(start(""))).hasSize(3000);
    }

    @Test
    void resumesTheSocketOfARelease() throws IOException {
        Client ada = new Client(start(""), "ada");
        ada.saved = Files.readString(
                Path.of(System.getProperty("thalweg.root"), "e2e/released/data/a47e5cbc/edge/socket.json")).strip();
        assertThat(EdgeConnection.due(ada.saved)).isBetween(timers.now() + HOUR / 2, timers.now() + HOUR);
        assertThat(new Client(wake(0, ada), "bob").last()).contains("snapshot", "line 3");

        wake(HOUR - 60_000, ada);
        pass(100);
        ada.join();
        wake(120_000, ada);
        pass(100);
        assertThat(ada.code).as("it has accepted a new token of the same user").isZero();
    }

    @Test
    void removesAllPresenceOfAClientThatLeavesDuringHibernation() {
        EdgeService service = start("");
        Client ada = new Client(service, "ada");
        Client bob = new Client(service, "bob");
        ada.present("small", "line 3", 5);
        ada.present("large", "x".repeat(10_000), 9);
        pass(1000);

        assertThat(new Client(wake(0, ada, bob), "cy").last()).contains("snapshot", "line 3");
        wake(0, ada, bob);
        ada.connection.closed();
        pass(100);
        assertThat(bob.last()).contains("peer_left", "ada", "\"clock\":9");
    }

    @Test
    void renewsAndExpiresTokensDuringHibernation() {
        EdgeService service = start("");
        Client ada = new Client(service, "ada");
        Client bob = new Client(service, "bob");

        wake(HOUR - 60_000, ada, bob);
        pass(100);
        assertThat(List.of(ada.last(), bob.last())).allMatch(message -> message.contains("token_expiring"));
        wake(30_000, ada, bob);
        ada.join();
        wake(30_000, ada, bob);
        pass(100);
        assertThat(List.of(ada.code, bob.code)).containsExactly(0, 4401);
        assertThat(ada.received).filteredOn(message -> message.contains("token_expiring")).hasSize(1);
    }

    @Test
    void aDocumentBeyondTheMemoryLimitStaysReadableAndUnusedOnesMakeRoom() throws ProtocolException {
        EdgeService service = start(1000, POLLING);
        TextDocument text = new TextDocument("ada");
        assertThat(post(service, "/api/push", "d", append(text, "x".repeat(2000)))).contains("\"ok\":true");
        assertThat(post(service, "/api/push", "d", append(text, "y"))).startsWith("507 ")
                .contains("the limit (maxMemory) is 1000");
        assertThat(post(service, "/api/push", "other", append(new TextDocument("bob"), "z"))).contains("\"ok\":true");
        assertThat(read(service)).hasSize(2000);
    }
}
