package dev.thalweg.service.internal.console;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import dev.thalweg.dds.map.SharedMap;
import dev.thalweg.eventgraph.RichText;
import dev.thalweg.json.JsonObject;
import dev.thalweg.json.JsonValue;
import dev.thalweg.jvm.InsecureTokenProvider;
import dev.thalweg.jvm.SharedDocument;
import dev.thalweg.jvm.ThalwegClient;
import dev.thalweg.replication.MemoryJournal;
import dev.thalweg.server.ServerOptions;
import dev.thalweg.server.ServerSettings;
import dev.thalweg.server.ThalwegServer;
import dev.thalweg.server.storage.DocumentKey;
import dev.thalweg.server.storage.internal.MemoryStore;
import dev.thalweg.service.internal.accounts.AccountException;
import dev.thalweg.service.internal.accounts.Database;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.sqlite.SQLiteDataSource;

/** Lists and closes the connections of another node. */
class ConnectionsTest {
    private static final Duration LIMIT = Duration.ofSeconds(60);
    private static final DocumentKey PLAN = new DocumentKey("tinylicious", "plan");
    private static final DocumentKey NOTES = new DocumentKey("tinylicious", "notes");

    private final Connections here = new Connections(new ConnectedClients());
    private Database database;

    @BeforeEach
    void open(@TempDir Path folder) throws Exception {
        SQLiteDataSource source = new SQLiteDataSource();
        source.setUrl("jdbc:sqlite:" + folder.resolve("accounts.sqlite"));
        database = Database.open(source);
    }

    private List<JsonObject> clients(DocumentKey document) throws Exception {
        return here.of(document).array("clients").values().stream().map(JsonObject.class::cast)
                .filter(client -> JsonValue.of(false).equals(client.get("summarizer"))).toList();
    }

    @Test
    void listsAndClosesBothKindsOnAnotherNode() throws Exception {
        here.use(new OtherNodes(database, () -> 2, LIMIT));
        ConnectedClients observed = new ConnectedClients();
        Connections there = new Connections(observed);
        OtherNodes node = new OtherNodes(database, () -> 2, LIMIT);
        try (ScheduledExecutorService timer = Executors.newSingleThreadScheduledExecutor();
                ThalwegServer server = ThalwegServer.start(ServerSettings.of(ServerOptions.DEFAULT.withAddress(
                        "127.0.0.1", 0)).withMonitor(observed), new MemoryStore(), outcomes -> new MemoryJournal());
                ThalwegClient client = ThalwegClient.at(server.address(), new InsecureTokenProvider("12345", "Ada"))) {
            there.use(server);
            var unused = timer.scheduleWithFixedDelay(() -> node.respond(there::respond), 0, 20, TimeUnit.MILLISECONDS);
            SharedDocument<SharedMap> plan = client.open("plan").get(60, TimeUnit.SECONDS);
            SharedDocument<RichText> notes = client.openText("notes").get(60, TimeUnit.SECONDS);
            plan.edit(map -> map.set("first", JsonValue.of(1)));
            plan.synced().get(60, TimeUnit.SECONDS);
            assertThat(here.ofTenants(null).toJson()).contains("\"plan\"", "\"notes\"").doesNotContain("silent");
            assertThat(here.ofTenants(List.of("other")).array("clients").values()).isEmpty();

            for (DocumentKey document : List.of(PLAN, NOTES)) {
                JsonObject first = clients(document).getFirst();
                assertThat(first.string("user")).isEqualTo("Ada");
                assertThat(first.string("mode")).isEqualTo("write");
                assertThat(first.has("localFirst")).isEqualTo(document == NOTES);
                assertThatThrownBy(() -> here.close(new DocumentKey("other", document.documentId()),
                        first.string("id"))).isInstanceOfSatisfying(AccountException.class,
                                e -> assertThat(e.status()).isEqualTo(404));
                here.close(document, first.string("id"));
                await().atMost(LIMIT)
                        .untilAsserted(() -> assertThat(clients(document)).hasSize(1).doesNotContain(first));
            }
            plan.edit(map -> map.set("second", JsonValue.of(2)));
            notes.edit(text -> text.insert(0, "again"));
            plan.synced().get(60, TimeUnit.SECONDS);
            notes.synced().get(60, TimeUnit.SECONDS);
        }
        assertThat(database.<List<String>>run(work -> work.list(row -> row.getString(1),
                "SELECT id FROM account_console"))).isEmpty();
    }

    @Test
    void reportsNodesThatDoNotRespond() throws Exception {
        here.use(new OtherNodes(database, () -> 3, Duration.ZERO));
        assertThat(here.ofTenants(null).get("silentNodes")).isEqualTo(JsonValue.of(2));
        assertThatThrownBy(() -> here.close(PLAN, "any")).isInstanceOfSatisfying(AccountException.class,
                e -> assertThat(e.status()).isEqualTo(503));
    }
}
