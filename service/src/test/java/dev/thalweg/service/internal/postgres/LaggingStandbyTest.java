package dev.thalweg.service.internal.postgres;

import static dev.thalweg.service.internal.postgres.TestDatabase.query;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.thalweg.dds.map.SharedMap;
import dev.thalweg.json.JsonValue;
import dev.thalweg.jvm.InsecureTokenProvider;
import dev.thalweg.jvm.SharedDocument;
import dev.thalweg.jvm.ThalwegClient;
import dev.thalweg.replication.MemoryJournal;
import dev.thalweg.server.ServerOptions;
import dev.thalweg.server.ThalwegServer;
import dev.thalweg.server.storage.DocumentKey;
import dev.thalweg.server.storage.LoggedMessage;
import dev.thalweg.server.storage.StoreException;
import dev.thalweg.server.storage.StoreWrite;
import dev.thalweg.server.storage.StoreWrite.Append;
import dev.thalweg.server.storage.StoreWrite.Create;
import dev.thalweg.server.storage.StoreWrite.Put;
import dev.thalweg.server.storage.StoreWrite.SetRef;
import dev.thalweg.storage.GitBlob;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.DisabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;

/** A standby server takes over that lacks the last commits, and so gives out their keys again. */
@Tag("processes")
@DisabledOnOs(value = OS.WINDOWS, disabledReason = "controls PostgreSQL with the commands of Unix")
class LaggingStandbyTest {
    private static final Duration LIMIT = Duration.ofSeconds(90);
    private static final DocumentKey KEPT = new DocumentKey("acme", "kept");
    private static final DocumentKey LOST = new DocumentKey("acme", "salaries");
    private static final DocumentKey AGAIN = new DocumentKey("acme", "again");
    private static final DocumentKey FOREIGN = new DocumentKey("bravo", "lunch");
    private static final DocumentKey OPEN = new DocumentKey("tinylicious", "open");

    @TempDir
    Path folder;

    private static Append append(DocumentKey key, String text) {
        return new Append(key, List.of(new LoggedMessage(1, false, text)), null, null);
    }

    private static Create create(DocumentKey key, double time) {
        return new Create(key, List.of(), "first", time);
    }

    private static <T> T get(CompletableFuture<T> future) throws Exception {
        return future.get(LIMIT.toSeconds(), TimeUnit.SECONDS);
    }

    private static ThalwegServer serve(PostgresDatabase database) throws Exception {
        return ThalwegServer.start(ServerOptions.DEFAULT.withAddress("127.0.0.1", 0), new PostgresStore(database),
                outcomes -> new MemoryJournal());
    }

    private static ThalwegClient client(ThalwegServer server) {
        return ThalwegClient.at(server.address(), new InsecureTokenProvider("12345", "Ada"));
    }

    @Test
    void nothingReachesAnotherDocument() throws Exception {
        try (RestartableServer primary = new RestartableServer(folder.resolve("primary"));
                RestartableServer standby = primary.standby(folder.resolve("standby"));
                PostgresDatabase database = PostgresDatabase.open(primary.settingsWith(standby));
                PostgresStore stale = new PostgresStore(database);
                ThalwegServer server = serve(database);
                ThalwegClient ada = client(server)) {
            stale.write(List.of(create(KEPT, 1)));
            // A sequence logs some values in advance. This makes both servers continue with the same one.
            query(database.pool(), "SELECT setval(pg_get_serial_sequence('document', 'key'), 1)");
            query(database.pool(), "UPDATE document SET head = 0");
            standby.awaitReplicationOf(primary);
            standby.stopReplication();
            stale.write(List.of(create(LOST, 2), create(AGAIN, 2)));
            for (DocumentKey key : List.of(KEPT, LOST, AGAIN)) {
                stale.claim(key);
            }
            SharedDocument<SharedMap> open = get(ada.open(OPEN.documentId()));
            open.edit(map -> map.set("secret", JsonValue.of(1)));
            get(open.synced());
            // The service keeps the document in memory, and has no reason to write to it.
            String keys = "SELECT string_agg(key::text, ' ' ORDER BY key) FROM document WHERE created < 9";
            String before = query(database.pool(), keys);
            primary.stop();
            standby.execute("SELECT pg_promote()");

            try (PostgresDatabase promoted = PostgresDatabase.open(standby.settings());
                    PostgresStore other = new PostgresStore(promoted)) {
                other.write(List.of(create(FOREIGN, 3), create(AGAIN, 3)));
                assertThat(query(promoted.pool(), keys)).isEqualTo(before);
                for (DocumentKey key : List.of(KEPT, FOREIGN, AGAIN)) {
                    other.claim(key);
                }
                assertRefusesStaleWrites(stale, other);
                try (ThalwegServer second = serve(promoted); ThalwegClient bob = client(second)) {
                    SharedDocument<SharedMap> created = get(bob.open(OPEN.documentId()));
                    created.edit(map -> map.set("new", JsonValue.of(2)));
                    get(created.synced());
                }
            }
            try (ThalwegClient cem = client(server)) {
                SharedDocument<SharedMap> opened = get(cem.open(OPEN.documentId()));
                opened.edit(map -> map.set("later", JsonValue.of(3)));
                get(opened.synced());
                assertThat(opened.<List<String>>read(map -> List.copyOf(map.keys())))
                        .containsExactlyInAnyOrder("new", "later");
            }
        }
    }

    private static void assertRefusesStaleWrites(PostgresStore stale, PostgresStore other) throws Exception {
        GitBlob blob = GitBlob.of("stale");
        List<StoreWrite> writes = List.of(append(LOST, "stale"), append(AGAIN, "stale"), append(KEPT, "stale"),
                new Append(LOST, List.of(), "stale", "stale"), new Append(AGAIN, List.of(), "stale", "stale"),
                new Put(LOST, List.of(blob)), new SetRef(LOST, "lunch", "stale"));
        // A refusal must not make the next attempt succeed.
        for (int attempt = 0; attempt < 2; attempt++) {
            for (StoreWrite write : writes) {
                assertThatThrownBy(() -> stale.write(List.of(write)), "%s", write).isInstanceOf(StoreException.class)
                        .hasMessageMatching(".*(does not exist|has taken over).*");
            }
        }
        // One store can have two claims with the same key.
        stale.claim(FOREIGN);
        Append second = new Append(LOST, List.of(new LoggedMessage(2, false, "stale")), null, null);
        assertThatThrownBy(() -> stale.write(List.of(append(FOREIGN, "own"), second)))
                .hasMessageContaining("does not exist");
        for (DocumentKey key : List.of(KEPT, FOREIGN, AGAIN)) {
            assertThat(other.messages(key, 0, 9, 9)).isEmpty();
            assertThat(other.header(key).checkpoint()).isNull();
            assertThat(other.objects(key, "", 9)).isEmpty();
            assertThat(other.refs(key)).isEqualTo(Map.of(key.documentId(), "first"));
        }
    }
}
