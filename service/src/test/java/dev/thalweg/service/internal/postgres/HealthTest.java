package dev.thalweg.service.internal.postgres;

import static dev.thalweg.service.internal.postgres.TestDatabase.plain;
import static dev.thalweg.service.internal.postgres.TestDatabase.query;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import dev.thalweg.eventgraph.RichText;
import dev.thalweg.journals.SqlJournal;
import dev.thalweg.jvm.InsecureTokenProvider;
import dev.thalweg.jvm.SharedDocument;
import dev.thalweg.jvm.ThalwegClient;
import dev.thalweg.server.storage.DocumentKey;
import dev.thalweg.server.storage.LoggedMessage;
import dev.thalweg.server.storage.StoreException;
import dev.thalweg.server.storage.StoreWrite.Append;
import dev.thalweg.server.storage.StoreWrite.Create;
import dev.thalweg.service.ServiceProcess;
import dev.thalweg.testkit.process.ChildProcess;
import java.io.IOException;
import java.io.InputStream;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Whatever keeps all writes from succeeding is reported, until it has ended. */
@Tag("slow")
class HealthTest {
    private static final DocumentKey KEY = new DocumentKey("t", "a");
    private static final Duration LIMIT = Duration.ofSeconds(60);
    private static final int PATIENCE_MILLIS = 1000;

    @TempDir
    Path folder;

    private static void append(PostgresStore store, String text) throws StoreException {
        int next = store.header(KEY).headSequenceNumber() + 1;
        store.write(List.of(new Append(KEY, List.of(new LoggedMessage(next, false, text)), null, null)));
    }

    private static void assertReportsWait(PostgresStore store, AutoCloseable obstacle) throws Exception {
        FutureTask<Boolean> write = new FutureTask<>(() -> {
            append(store, "waits");
            return true;
        });
        try (obstacle) {
            Thread.ofPlatform().daemon().start(write);
            await().atMost(LIMIT).until(() -> store.full() != null);
            // For longer than a probe takes.
            await().during(Duration.ofMillis(1500)).atMost(LIMIT)
                    .until(() -> "The service's database does not complete writes".equals(store.full()));
            assertThat(store.header(KEY)).isNotNull();
        }
        write.get(LIMIT.toSeconds(), TimeUnit.SECONDS);
        await().atMost(LIMIT).until(() -> store.full() == null);
    }

    @Test
    void reportsWritesThatWaitOrFail() throws Exception {
        try (RestartableServer server = new RestartableServer(folder);
                PostgresDatabase database = PostgresDatabase.open(server.settings());
                PostgresStore store = new PostgresStore(database, PATIENCE_MILLIS)) {
            SqlJournal.postgresql(database.pool()).close();
            store.write(List.of(new Create(KEY, List.of(), "ref", 1)));
            Connection locking = plain(server.settings()).getConnection();
            locking.setAutoCommit(false);
            query(locking, "LOCK thalweg.op");
            assertReportsWait(store, locking);

            server.execute("ALTER SYSTEM SET synchronous_standby_names = 'lost'", "SELECT pg_reload_conf()");
            // The probe alone notices it, too.
            await().atMost(LIMIT).until(() -> {
                store.writeHealth().doubt();
                return store.full() != null;
            });
            assertReportsWait(store,
                    () -> server.execute("ALTER SYSTEM RESET synchronous_standby_names", "SELECT pg_reload_conf()"));

            server.execute("ALTER TABLE thalweg.op ADD CONSTRAINT unforeseen CHECK (false) NOT VALID");
            assertThatThrownBy(() -> append(store, "fails")).isInstanceOf(StoreException.class);
            await().atMost(LIMIT).until(() -> "The service's database does not accept writes".equals(store.full()));
            server.execute("ALTER TABLE thalweg.op DROP CONSTRAINT unforeseen");
            await().atMost(LIMIT).until(() -> store.full() == null);

            assertThatThrownBy(() -> append(store, "only this one fails: \0")).isInstanceOf(StoreException.class);
            await().during(Duration.ofMillis(1500)).atMost(LIMIT).until(() -> store.full() == null);
            assertThat(store.documents(null, 9)).containsExactly(KEY);
        }
    }

    private static String get(String url) throws IOException {
        try (InputStream body = URI.create(url).toURL().openStream()) {
            return new String(body.readAllBytes(), StandardCharsets.UTF_8);
        }
    }

    @Test
    void reportsARefusedLoginAndReadsThePasswordAgain() throws Exception {
        Path password = Files.writeString(folder.resolve("password"), "spring\n");
        Path settings = Files.writeString(folder.resolve("thalweg.conf"), "database-password-file = " + password);
        int metrics = ChildProcess.freePort();
        try (RestartableServer server = new RestartableServer(folder.resolve("data"))) {
            Path rules = folder.resolve("data/pg_hba.conf");
            Files.writeString(rules, "host all app 127.0.0.1/32 scram-sha-256\n" + Files.readString(rules));
            server.execute("CREATE USER app PASSWORD 'spring'", "CREATE DATABASE app OWNER app",
                    "SELECT pg_reload_conf()");
            try (ServiceProcess service = ServiceProcess.start(Map.of("THALWEG_METRICS", "127.0.0.1:" + metrics),
                    "--port", "0", "--config", settings.toString(), "--database",
                    "postgresql://app@127.0.0.1:" + server.port() + "/app");
                    ThalwegClient client = ThalwegClient.at(service.address(),
                            new InsecureTokenProvider("12345", "Ada"))) {
                SharedDocument<RichText> notes = client.openText("notes").get(LIMIT.toSeconds(), TimeUnit.SECONDS);
                server.execute("ALTER USER app PASSWORD 'summer'",
                        "SELECT pg_terminate_backend(pid, 60000) FROM pg_stat_activity WHERE usename = 'app'");
                notes.edit(text -> text.insert(0, "kept"));
                await().atMost(LIMIT).untilAsserted(
                        () -> assertThat(get(service.address() + "health")).contains("database is not available"));
                assertThat(get("http://127.0.0.1:" + metrics + "/metrics")).contains("thalweg_store_full 1.0",
                        "thalweg_pool_limit 16.0", "thalweg_pool_waiting ", "thalweg_pool_connections{state=\"idle\"}");
                Files.writeString(password, "summer\n");
                await().atMost(LIMIT).until(() -> get(service.address() + "health").contains("\"ok\""));
                notes.synced().get(LIMIT.toSeconds(), TimeUnit.SECONDS);
            }
        }
    }
}
