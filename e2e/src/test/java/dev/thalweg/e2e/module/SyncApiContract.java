package dev.thalweg.e2e.module;

import static dev.thalweg.e2e.module.SyncWire.LIMIT;
import static dev.thalweg.e2e.module.SyncWire.WRITER;
import static dev.thalweg.e2e.module.SyncWire.append;
import static dev.thalweg.e2e.module.SyncWire.json;
import static dev.thalweg.e2e.module.SyncWire.token;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.thalweg.byzantine.ByzantineLimits;
import dev.thalweg.byzantine.Delivery;
import dev.thalweg.byzantine.EquivocationProof;
import dev.thalweg.byzantine.Hashing;
import dev.thalweg.byzantine.SignedEntry;
import dev.thalweg.byzantine.SignedReplica;
import dev.thalweg.byzantine.SignedText;
import dev.thalweg.e2e.support.SyncProcess;
import dev.thalweg.eventgraph.RichText;
import dev.thalweg.eventgraph.TextDocument;
import dev.thalweg.json.JsonObject;
import dev.thalweg.json.JsonValue;
import dev.thalweg.jvm.InsecureTokenProvider;
import dev.thalweg.jvm.JvmPlatform;
import dev.thalweg.jvm.PresenceValue;
import dev.thalweg.jvm.SharedDocument;
import dev.thalweg.jvm.Tables;
import dev.thalweg.jvm.ThalwegClient;
import dev.thalweg.jvm.TypedList;
import dev.thalweg.jvm.signing.JvmSignatures;
import dev.thalweg.jvm.signing.JvmSigner;
import dev.thalweg.protocol.Scopes;
import dev.thalweg.schema.Codecs;
import dev.thalweg.sync.SignedPeer;
import dev.thalweg.sync.SyncClient;
import dev.thalweg.sync.SyncLimits;
import dev.thalweg.sync.internal.HttpSyncTransport;
import dev.thalweg.sync.internal.Relay;
import java.io.IOException;
import java.net.http.HttpResponse;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.io.TempDir;

/** What every service of the sync API must do, with real processes and unchanged clients. */
@Tag("interop")
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
public abstract class SyncApiContract {
    Path folder;
    SyncProcess service;
    SyncWire wire;
    private final List<ThalwegClient> clients = new ArrayList<>();

    abstract SyncProcess start(Path data) throws IOException;

    /** Makes the service lose its memory of a document. Returns whether its sockets have stayed open. */
    boolean evict(String document) throws Exception {
        restart();
        return false;
    }

    @BeforeAll
    void startService(@TempDir Path data) throws IOException {
        folder = data;
        service = start(data);
    }

    @AfterAll
    void stopService() {
        if (service != null) {
            service.close();
        }
    }

    @BeforeEach
    void connect() {
        wire = new SyncWire(service.url());
    }

    @AfterEach
    void disconnect() {
        wire.close();
        clients.forEach(ThalwegClient::close);
        clients.clear();
    }

    void restart() throws IOException {
        wire.close();
        service.restart();
        connect();
    }

    ThalwegClient client(SyncProcess at, String user) {
        ThalwegClient client = ThalwegClient.at(at.url(), new InsecureTokenProvider("12345", user));
        clients.add(client);
        return client;
    }

    SharedDocument<RichText> open(String name, String user) throws Exception {
        return get(client(service, user).openText(name));
    }

    public static <T> T get(CompletableFuture<T> result) throws Exception {
        return result.get(LIMIT.toSeconds(), TimeUnit.SECONDS);
    }

    public static void awaitText(SharedDocument<RichText> document, String expected) {
        await().atMost(LIMIT)
                .untilAsserted(() -> assertThat(document.<String>read(RichText::text)).isEqualTo(expected));
    }

    static void awaitOthers(PresenceValue<String> presence, String... expected) {
        await().atMost(LIMIT).untilAsserted(() -> assertThat(presence.others()).extracting(PresenceValue.Other::value)
                .containsExactlyInAnyOrder(expected));
    }

    /* Letters that no compression makes much smaller. */
    private static String letters(int count, long seed) {
        Random random = new Random(seed);
        char[] letters = new char[count];
        for (int i = 0; i < count; i++) {
            letters[i] = (char) ('0' + random.nextInt(43));
        }
        return new String(letters);
    }

    static JsonObject assertError(HttpResponse<String> response, int status, String message) throws Exception {
        assertThat(response.statusCode()).as(response.body()).isEqualTo(status);
        assertThat(response.headers().firstValue("access-control-allow-origin")).contains("*");
        JsonObject body = json(response.body());
        assertThat(body.get("code")).isEqualTo(JsonValue.of(status));
        assertThat(body.string("message")).contains(message).isEqualTo(body.string("error"));
        return body;
    }

    private JsonObject assertRejected(String token, int status, String message) throws Exception {
        return assertError(wire.send("GET", "/api/state", token, ""), status, message);
    }

    @Test
    void checksTheTokensAndScopesOfRequests() throws Exception {
        assertRejected("", 401, "Must provide an authorization token");
        assertRejected("nonsense", 401, "Invalid token");
        assertThat(assertRejected(token("tinylicious", "wrong", "d", WRITER, 60), 401, "Invalid token signature")
                .get("canRetry")).isEqualTo(JsonValue.of(false));
        assertThat(assertRejected(token("tinylicious", "12345", "d", WRITER, -1), 401, "Token has expired")
                .get("canRetry")).isEqualTo(JsonValue.of(true));
        assertRejected(token("nobody", "12345", "d", WRITER, 60), 401, "Unknown tenant");
        assertRejected(token("tinylicious", "12345", "d", List.of(Scopes.WRITE), 3600), 403, "scope: doc:read");
        assertRejected(token(""), 403, "Token names no document");
        assertRejected(token("d".repeat(1100)), 400, "1 to 1024 characters");

        String reader = token("tinylicious", "12345", "guarded", List.of(Scopes.READ), 3600);
        assertError(wire.send("POST", "/api/push", reader, append(new TextDocument("eve"), "x")), 403, "doc:write");
        assertThat(json(wire.send("GET", "/api/state", reader, "").body()).object("versions").size()).isZero();
    }

    @Test
    void rejectsInvalidRequests() throws Exception {
        String token = token("invalid");
        wire.push("invalid", append(new TextDocument("ada"), "one"));
        assertError(wire.send("POST", "/api/push", token, "[1]"), 400, "body");
        assertError(wire.send("POST", "/api/pull", token, "{\"kind\":\"text\"}"), 400, "known_peers");
        assertError(wire.send("POST", "/api/pull", token, "{\"known_peers\":{}}"), 409, "of kind text");
        assertError(wire.send("POST", "/api/push", token, append(new TextDocument("ada"), "two")), 409, "ada");
        assertError(wire.send("POST", "/api/push", token, append(new TextDocument("bob"), "x".repeat(100_001))), 413,
                "at most 100000 events");
        assertThat(open("invalid", "Cy").<String>read(RichText::text)).isEqualTo("one");
    }

    @Test
    void closesSocketsWithTheSpecifiedCodes() throws Exception {
        wire.push("codes", append(new TextDocument("ada"), "x"));
        for (String address : List.of("", "&tenant=tinylicious&document=codes")) {
            assertThat(wire.open("a" + address).send("nonsense").closeCode()).isEqualTo(1007);
            assertThat(wire.join(address, token("codes")).closeCode()).isEqualTo(1008);
            assertThat(wire.join("a" + address, token("tinylicious", "wrong", "codes", WRITER, 60)).closeCode())
                    .isEqualTo(4400);
            assertThat(wire.join("a" + address, token("")).closeCode()).isEqualTo(4403);
            assertThat(wire.open("a" + address)
                    .send("{\"type\":\"join\",\"kind\":\"list\",\"token\":\"" + token("codes") + "\"}").closeCode())
                    .isEqualTo(1003);
        }
        assertThat(wire.join("a", token("tinylicious", "12345", "codes", WRITER, 2)).closeCode()).isEqualTo(4401);
    }

    @Test
    void servesClientsThatSpeakOnlyJson() throws Exception {
        SharedDocument<RichText> binary = open("json", "Cy");
        SyncWire.Socket ada = wire.join("ada", token("json"));
        ada.next("snapshot");
        SyncWire.Socket bob = wire.join("bob", token("json"));
        bob.next("snapshot");

        wire.push("json", append(new TextDocument("ada"), "Grüße 😀"));
        assertThat(bob.next("events").toJson()).contains("Grüße 😀");
        awaitText(binary, "Grüße 😀");
        binary.edit(text -> text.insert(0, "Viele "));
        assertThat(ada.next("events").toJson()).contains("Viele ");

        ada.present("ada", "line 1", 7);
        assertThat(bob.next("ephemeral_diff").toJson()).contains("line 1");
        assertThat(wire.join("eve", token("json")).next("snapshot").toJson()).contains("line 1");
        ada.leave();
        JsonObject left = bob.next("peer_left");
        assertThat(left.string("peer_id")).isEqualTo("ada");
        assertThat(left.number("clock")).isGreaterThanOrEqualTo(7);
    }

    @Test
    void storesTablesListsAndSignedDocuments() throws Exception {
        ThalwegClient ada = client(service, "Ada");
        SharedDocument<Tables> tables = get(ada.openTables("tables"));
        tables.edit(all -> all.table("boats", Codecs.dictionary(Codecs.STRING)).upsert("b1",
                Map.of("name", "Otter")));
        SharedDocument<TypedList<String>> list = get(ada.openList("list", Codecs.STRING));
        list.edit(names -> {
            names.insert(0, "first");
            names.insert(1, "second");
            names.move(1, 0);
        });
        get(tables.synced());
        get(list.synced());
        assertThat(writeSigned("Signed ")).isEqualTo("Signed ");

        restart();
        ThalwegClient bob = client(service, "Bob");
        assertThat(get(bob.openTables("tables"))
                .<String>read(all -> all.table("boats", Codecs.dictionary(Codecs.STRING)).get("b1").toString()))
                .contains("name=Otter");
        assertThat(get(bob.openList("list", Codecs.STRING)).<String>read(names -> names.toList().toString()))
                .containsSubsequence("second", "first");
        assertThat(writeSigned("twice")).isEqualTo("Signed twice");
    }

    /* Appends to a signed text with a new key, and returns the text. */
    private String writeSigned(String more) throws Exception {
        JvmSigner signer = JvmSigner.generate();
        SignedText signed = new SignedText(SignedReplica.agent(signer));
        SignedPeer peer = new SignedPeer(
                new SignedReplica("signed", signer, JvmSignatures.VERIFIER, Hashing.CORE, signed,
                        ByzantineLimits.DEFAULT),
                new SignedPeer.Listener() {
                    @Override
                    public void delivered(SignedEntry entry, Delivery delivery) {}

                    @Override
                    public void proved(EquivocationProof proof) {}
                });
        try (JvmPlatform platform = new JvmPlatform()) {
            SyncClient<?> client = new SyncClient<>(peer,
                    new HttpSyncTransport(platform.platform().http(), service.url(), () -> token("signed")),
                    SyncLimits.DEFAULT, changes -> {});
            get(platform.<SyncClient.SyncReport>ask(client::sync));
            get(platform.run(() -> signed.text().insert(signed.text().length(), more)));
            get(platform.<List<SignedEntry>>ask(peer::commit));
            get(platform.<SyncClient.SyncReport>ask(client::sync));
            return get(platform.call(() -> signed.text().text()));
        }
    }

    @Test
    void losesNoAcknowledgedEditWhenItIsKilled() throws Exception {
        String name = "killed";
        SharedDocument<RichText> typist = open(name, "Ada");
        AtomicInteger typed = new AtomicInteger();
        AtomicInteger acknowledged = new AtomicInteger();
        AtomicInteger pushed = new AtomicInteger();
        // Some records have several parts in a store with small values.
        CompletableFuture<Void> pushes = CompletableFuture.runAsync(() -> {
            TextDocument text = new TextDocument("bob");
            try {
                for (int i = 0; true; i++) {
                    wire.push(name, append(text, letters(i % 3 == 0 && i < 60 ? 90_000 : 1, i)));
                    pushed.set(text.length());
                }
            } catch (IOException | InterruptedException killed) {
                // The last push has no response.
            }
        });
        int enough = 200_000;
        await().atMost(LIMIT).pollInterval(2, TimeUnit.MILLISECONDS).until(() -> {
            // On a busy machine, more would arrive than the service can store, and the pushes would never get their turn.
            if (typed.get() - acknowledged.get() < 100) {
                int count = typed.incrementAndGet();
                typist.edit(text -> text.insert(0, "~"));
                var unused = typist.synced().thenRun(() -> acknowledged.accumulateAndGet(count, Math::max));
            }
            return pushes.isDone() || acknowledged.get() >= 20 && pushed.get() >= enough;
        });
        service.kill();
        get(pushes);
        // It would send its edits again.
        typist.disconnect();
        int keystrokes = acknowledged.get();
        restart();

        SharedDocument<RichText> reader = open(name, "Cy");
        String stored = reader.read(RichText::text);
        long found = stored.chars().filter(letter -> letter == '~').count();
        assertThat(found).isGreaterThanOrEqualTo(keystrokes);
        assertThat(stored.length() - found).isGreaterThanOrEqualTo(Math.max(enough, pushed.get()));
        typist.connect();
        get(typist.synced());
        get(reader.synced());
        String merged = typist.read(RichText::text);
        assertThat(merged.equals(reader.read(RichText::text))).as("both have the same text").isTrue();
        assertThat(merged.chars().filter(letter -> letter == '~').count()).isEqualTo(typed.get());
    }

    @Test
    void clientsContinueAfterTheDocumentWasEvicted() throws Exception {
        SharedDocument<RichText> ada = open("evicted", "Ada");
        SharedDocument<RichText> bob = open("evicted", "Bob");
        ada.edit(text -> text.insert(0, "before"));
        ada.presence("place", Codecs.STRING).set("title");
        awaitText(bob, "before");
        awaitOthers(bob.presence("place", Codecs.STRING), "title");
        SyncWire.Socket staying = wire.join("stays", token("evicted"));
        staying.next("snapshot");
        SyncWire.Socket leaving = wire.join("leaves", token("evicted"));
        leaving.next("snapshot");
        leaving.present("leaves", "margin", 70);
        staying.next("ephemeral_diff", "margin");

        SyncWire.Socket caller = wire.relay("evicted", "caller", token("evicted"));
        caller.next("peers");
        SyncWire.Socket called = wire.relay("evicted", "called", token("evicted"));
        called.next("peers");

        boolean connected = evict("evicted");

        bob.edit(text -> text.insert(6, " and after"));
        awaitText(ada, "before and after");
        SharedDocument<RichText> late = open("evicted", "Cy");
        assertThat(late.<String>read(RichText::text)).isEqualTo("before and after");
        awaitOthers(late.presence("place", Codecs.STRING), "title");
        if (connected) {
            staying.next("events", " and after");
            caller.signal("called", "offer");
            called.next("signal", "offer");
            caller.leave();
            called.next("peer_left", Relay.peerOf("caller"));
            assertThat(wire.join("new", token("evicted")).next("snapshot").toJson()).contains("margin");
            leaving.leave();
            assertThat(staying.next("peer_left", "leaves").number("clock")).isGreaterThanOrEqualTo(70);
        }
        ada.close();
        awaitOthers(late.presence("place", Codecs.STRING));
    }

    @Test
    void theRelayIntroducesThePeersOfOneDocumentAndForwardsTheirSignals() throws Exception {
        SyncWire.Socket ada = wire.relay("relayed", "ada", token("relayed"));
        ada.next("peers");
        SyncWire.Socket viewer = wire.relay("relayed", "viewer",
                token("tinylicious", "12345", "relayed", List.of("doc:read"), 3600));
        assertThat(viewer.next("peers").object("peers").toJson()).isEqualTo("{\"" + Relay.peerOf("ada") + "\":true}");
        assertThat(ada.next("peer_joined").get("writes")).isEqualTo(JsonValue.of(false));
        assertThat(wire.relay("apart", "cy", token("apart")).next("peers").object("peers").size()).isZero();
        assertThat(wire.relay("relayed", "eve", token("tinylicious", "wrong", "relayed", SyncWire.WRITER, 3600))
                .closeCode())
                .isBetween(4400, 4403);

        viewer.signal("ada", "offer");
        assertThat(ada.next("signal", "offer").string("from")).isEqualTo(Relay.peerOf("viewer"));
        viewer.signal("ada", "x".repeat(Relay.MAX_MESSAGE));
        assertThat(viewer.closeCode()).isEqualTo(1009);
        ada.next("peer_left", Relay.peerOf("viewer"));
    }

    @Test
    @Tag("deep")
    void storesADocumentOfTenMegabytes() throws Exception {
        String large = letters(10_000_000, 1);
        SharedDocument<RichText> writer = open("large", "Ada");
        writer.edit(text -> text.insert(0, large));
        get(writer.synced());
        // After 1,000 records, the service writes the whole document as a snapshot.
        for (int i = 0; i < 1000; i++) {
            writer.edit(text -> text.insert(text.length(), "~"));
            get(writer.synced());
        }
        writer.close();

        restart();
        String stored = open("large", "Cy").read(RichText::text);
        assertThat(stored.length()).isEqualTo(10_001_000);
        assertThat(stored.equals(large + "~".repeat(1000))).as("the text is unchanged").isTrue();
    }
}
