package dev.thalweg.service.internal.webhooks;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.thalweg.dds.map.SharedMap;
import dev.thalweg.eventgraph.RichText;
import dev.thalweg.json.JsonObject;
import dev.thalweg.json.JsonValue;
import dev.thalweg.jvm.SharedDocument;
import dev.thalweg.jvm.ThalwegClient;
import dev.thalweg.jvm.events.DocumentEdited;
import dev.thalweg.jvm.events.WebhookVerifier;
import dev.thalweg.replication.MemoryJournal;
import dev.thalweg.server.ServerMonitor;
import dev.thalweg.server.ServerOptions;
import dev.thalweg.server.ServerSettings;
import dev.thalweg.server.ThalwegServer;
import dev.thalweg.server.embedded.DocumentAccess;
import dev.thalweg.server.internal.ServerExtensions;
import dev.thalweg.server.internal.sync.SyncHost;
import dev.thalweg.server.storage.DocumentKey;
import dev.thalweg.server.storage.internal.MemoryStore;
import dev.thalweg.service.internal.accounts.Database;
import dev.thalweg.service.internal.postgres.PostgresDatabase;
import dev.thalweg.service.internal.postgres.TestDatabase;
import dev.thalweg.testkit.schema.JsonType;
import dev.thalweg.testkit.schema.Mismatch;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.sql.SQLException;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicReference;
import javax.sql.DataSource;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.sqlite.SQLiteDataSource;

/** Webhooks that ask for local-first documents and for users, and those that do not. */
class LocalFirstWebhooksTest {
    private static final DocumentKey NOTES = new DocumentKey("acme", "notes");
    private static final long HOUR = Duration.ofHours(1).toMillis();

    @TempDir
    Path folder;

    private long now = 1_000_000_000;
    private int services;
    private Database database;

    private DataSource sqlite() {
        SQLiteDataSource source = new SQLiteDataSource();
        source.setUrl("jdbc:sqlite:" + folder.resolve("accounts.sqlite"));
        return source;
    }

    private static List<DocumentEdited> edits(Receiver receiver, JsonObject webhook) throws Exception {
        List<DocumentEdited> edits = new ArrayList<>();
        for (Receiver.Call call : receiver.calls()) {
            assertThat(Mismatch.of(JsonValue.parse(call.body()), JsonType.ref("WebhookEvent"))).isEmpty();
            new WebhookVerifier(webhook.string("secret")).verify(Map.of("webhook-id", call.id(), "webhook-timestamp",
                    call.timestamp(), "webhook-signature", call.signature())::get,
                    call.body().getBytes(StandardCharsets.UTF_8)).edited().ifPresent(edits::add);
        }
        return edits;
    }

    @Test
    void onlyWebhooksThatAskReceiveThem() throws Exception {
        try (PostgresDatabase postgres = PostgresDatabase.open(TestDatabase.create());
                Receiver plain = new Receiver();
                Receiver asking = new Receiver();
                WebhookService service = new WebhookService(postgres.pool(), new MemoryStore(), WebhookService.OPTIONS);
                ThalwegClient client = service.client()) {
            JsonObject released = service.register(plain.url("hooks.example.org"));
            assertThat(released.has("localFirst") || released.has("users")).isFalse();
            JsonObject webhook = service.call("POST", "/acme/webhooks",
                    "{'url':'" + asking.url("hooks.example.org") + "','localFirst':true}");
            String path = "/acme/webhooks/" + webhook.string("id");
            assertThat(service.call("PATCH", path, "{'users':true}").toJson())
                    .contains("\"localFirst\":true,\"users\":true");

            SharedDocument<RichText> text = client.openText("plan").get(60, TimeUnit.SECONDS);
            text.edit(words -> words.insert(0, "tide"));
            text.synced().get(60, TimeUnit.SECONDS);
            SharedDocument<SharedMap> map = client.open("plan").get(60, TimeUnit.SECONDS);
            map.edit(items -> items.set("ropes", JsonValue.of(1)));
            await().atMost(60, TimeUnit.SECONDS).until(() -> asking.calls().size() == 4 && plain.calls().size() == 2);

            assertThat(edits(asking, webhook)).extracting(DocumentEdited::localFirst).containsExactlyInAnyOrder(true,
                    false);
            assertThat(edits(asking, webhook)).allSatisfy(edits -> assertThat(edits.users()).hasSize(1));
            assertThat(edits(plain, released)).hasSize(1);
            assertThat(plain.calls())
                    .noneMatch(call -> call.body().contains("localFirst") || call.body().contains("users"));
            // The deliveries are stored with those of the other webhook.
            assertThat(service.call("GET", "/acme/webhooks/" + released.string("id") + "/deliveries", "")
                    .array("deliveries").values()).hasSize(2);
            assertThat(service.call("DELETE", path, "")).isEqualTo(JsonObject.EMPTY);
        }
    }

    /** Starts a service. One that was started before has crashed if it has not been seen for an hour. */
    private LocalFirstEvents start(SyncHost host) throws SQLException {
        if (database == null) {
            database = Database.open(sqlite());
            database.run(work -> work.update("INSERT INTO account_tenant (id, name, first_key, second_key, created)"
                    + " VALUES ('acme', 'Acme', 'a', 'b', 1)"));
            new WebhookStore(database).add(new Webhook("hook", "acme", "https://hooks.example.org/",
                    EventType.ofDocuments(), "whsec_", null, 0, 1, 0, null, new Webhook.Details(true, true)));
        }
        String id = "service" + services++;
        new ReportedStates(database, id).alive(now, now - HOUR);
        LocalFirstEvents events = new LocalFirstEvents(new LocalFirstStates(database, id), WebhookService.OPTIONS,
                tenant -> true, () -> now);
        events.use(host);
        events.adopt();
        return events;
    }

    private List<String> events() throws SQLException {
        return database.run(work -> work.list(row -> row.getString(1).replace("document.", "") + row.getString(2)
                .replaceAll(".*\"localFirst\":true|\"\\w+\":|[\"}]", "").replace(',', ' '),
                "SELECT type, payload FROM account_webhook_delivery ORDER BY rowid"));
    }

    private int rows() throws SQLException {
        return database
                .run(work -> work.first(row -> row.getInt(1), "SELECT count(*) FROM account_webhook_local_first"));
    }

    private void edit(LocalFirstEvents events, String user, int before, int after) {
        now += 1000;
        events.editingLocalFirst(NOTES, before);
        events.edited(new DocumentEdited("acme", "notes", true, Set.of(user), after, Instant.ofEpochMilli(now)));
    }

    @Test
    void mergesEditsAndForgetsAnIdleDocument() throws Exception {
        LocalFirstEvents events = start(null);
        edit(events, "bob", 0, 3);
        edit(events, "ada", 3, 5);
        events.report(false);
        edit(events, "cy", 5, 6);
        events.report(false);
        now += HOUR;
        events.report(false);
        events.report(false);
        assertThat(events()).containsExactly("created", "edited 5 [ada bob]", "edited 6 [cy]", "idle 6");
        assertThat(rows()).isZero();
    }

    @Test
    void reportsANewDocumentWithTheNameOfADeletedOne() throws Exception {
        LocalFirstEvents events = start(null);
        edit(events, "ada", 0, 3);
        events.report(false);
        edit(events, "bob", 0, 3);
        events.report(false);
        assertThat(events()).containsExactly("created", "edited 3 [ada]", "created", "edited 3 [bob]");
    }

    @Test
    void continuesAtAnotherNode() throws Exception {
        LocalFirstEvents first = start(null);
        LocalFirstEvents second = start(null);
        edit(first, "ada", 0, 3);
        first.report(false);
        edit(second, "bob", 3, 4);
        second.report(false);
        assertThat(events()).containsExactly("created", "edited 3 [ada]", "edited 4 [bob]");
        now += HOUR;
        first.report(false);
        first.report(false);
        assertThat(rows()).as("the state that the second node has taken over").isOne();
    }

    @Test
    void findsEditsThatWereStoredBeforeACrash() throws Exception {
        LocalFirstEvents crashing = start(null);
        AtomicReference<SyncHost> host = new AtomicReference<>();
        AtomicInteger size = new AtomicInteger();
        ServerSettings settings = ServerExtensions.withLocalFirst(
                ServerSettings.of(ServerOptions.DEFAULT.withAddress("127.0.0.1", 0))
                        .withMonitor(ServerMonitor.of(List.of(crashing, new ServerMonitor() {
                            @Override
                            public void edited(DocumentEdited edits) {
                                size.set(edits.version());
                            }
                        }))),
                local -> host.updateAndGet(none -> local));
        try (ThalwegServer server = ThalwegServer.start(settings, new MemoryStore(), outcomes -> new MemoryJournal())) {
            for (String user : List.of("ada", "bob")) {
                try (ThalwegClient client = ThalwegClient.at(server.access(DocumentAccess.writer("acme", user)))) {
                    SharedDocument<RichText> text = client.openText("notes").get(60, TimeUnit.SECONDS);
                    text.edit(words -> words.insert(0, "tide"));
                    text.synced().get(60, TimeUnit.SECONDS);
                }
            }
            now += 2 * HOUR;
            LocalFirstEvents next = start(host.get());
            await().atMost(60, TimeUnit.SECONDS).until(() -> {
                next.report(false);
                return !events().isEmpty();
            });
            assertThat(events()).containsExactly("created", "edited " + size.get() + " []");
        }
    }
}
