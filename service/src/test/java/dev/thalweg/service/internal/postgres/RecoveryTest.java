package dev.thalweg.service.internal.postgres;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import dev.thalweg.dds.counter.SharedCounter;
import dev.thalweg.jvm.InsecureTokenProvider;
import dev.thalweg.jvm.SharedDocument;
import dev.thalweg.jvm.ThalwegClient;
import dev.thalweg.replication.MemoryJournal;
import dev.thalweg.schema.DocumentType;
import dev.thalweg.server.ServerOptions;
import dev.thalweg.server.ThalwegServer;
import dev.thalweg.server.storage.DocumentKey;
import dev.thalweg.server.storage.LoggedMessage;
import dev.thalweg.server.storage.StoreException;
import dev.thalweg.server.storage.StoreWrite;
import dev.thalweg.server.storage.StoreWrite.Append;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The database is killed, stopped and full while clients write. No acknowledged operation is lost. */
class RecoveryTest {
    private static final DocumentType<SharedCounter> TYPE = DocumentType
            .of(parts -> parts.object("count", SharedCounter.TYPE));
    private static final DocumentKey KEY = new DocumentKey("t", "a");
    private static final Duration LIMIT = Duration.ofSeconds(60);

    @TempDir
    Path folder;

    private RestartableServer server;
    private PostgresDatabase database;

    @BeforeEach
    void start() throws Exception {
        server = new RestartableServer(folder.resolve("data"));
        database = PostgresDatabase.open(server.settings());
    }

    @AfterEach
    void stop() throws Exception {
        database.close();
        server.close();
    }

    private static ThalwegServer service(PostgresStore store) throws Exception {
        return ThalwegServer.start(ServerOptions.DEFAULT.withAddress("127.0.0.1", 0), store,
                outcomes -> new MemoryJournal());
    }

    private static ThalwegClient client(ThalwegServer service) {
        return ThalwegClient.at(service.address(), new InsecureTokenProvider("12345", "Ada"));
    }

    private static void synced(SharedDocument<?> document) throws Exception {
        document.synced().get(LIMIT.toSeconds(), TimeUnit.SECONDS);
    }

    private static Append append(int number) {
        return new Append(KEY, List.of(new LoggedMessage(number, false, "{\"n\":" + number + "}")), null, null);
    }

    @Test
    void clientsOnlyWaitWhileTheDatabaseRestarts() throws Exception {
        PostgresStore store = new PostgresStore(database);
        try (ThalwegServer service = service(store); ThalwegClient client = client(service)) {
            SharedDocument<SharedCounter> document = client.open("restarts", TYPE).get(60, TimeUnit.SECONDS);
            int count = 0;
            for (int round = 0; round < 2; round++) {
                for (int i = 0; i < 200; i++, count++) {
                    document.edit(counter -> counter.increment(1));
                    if (i == 100) {
                        if (round == 1) {
                            server.stop();
                            server.start();
                        } else {
                            server.crash();
                        }
                    }
                }
                synced(document);
            }
            try (ThalwegClient other = client(service)) {
                SharedDocument<SharedCounter> read = other.open("restarts", TYPE).get(60, TimeUnit.SECONDS);
                int expected = count;
                await().atMost(LIMIT).until(() -> read.<Long>read(SharedCounter::value) == expected);
            }
        }
    }

    @Test
    @Tag("slow")
    void reportsALongOutageAndRecovers() throws Exception {
        try (PostgresStore store = new PostgresStore(database, 300)) {
            store.write(List.of(new StoreWrite.Create(KEY, List.of(), "ref", 1), append(1)));
            server.stop();
            assertThatThrownBy(() -> store.write(List.of(append(2)))).isInstanceOfSatisfying(StoreException.class,
                    e -> assertThat(e.reason()).isEqualTo("The service's database is not available"));
            assertThat(store.full()).isEqualTo("The service's database is not available");
            assertThatThrownBy(() -> store.header(KEY)).hasMessage("The service's database is not available");
            server.start();
            await().atMost(LIMIT).until(() -> store.full() == null);
            store.write(List.of(append(2)));
            assertThat(store.header(KEY).headSequenceNumber()).isEqualTo(2);
        }
    }

    /** The server reports a full disk, as it does when a table cannot grow. */
    @Test
    @Tag("slow")
    void reportsAFullDiskAndRecovers() throws Exception {
        try (PostgresStore store = new PostgresStore(database)) {
            store.write(List.of(new StoreWrite.Create(KEY, List.of(), "ref", 1), append(1)));
            server.execute("""
                    CREATE FUNCTION full_disk() RETURNS trigger LANGUAGE plpgsql AS
                    $$ BEGIN RAISE EXCEPTION 'could not extend file' USING ERRCODE = 'disk_full'; END $$""",
                    "CREATE TRIGGER full_disk BEFORE INSERT ON thalweg.op EXECUTE FUNCTION full_disk()", """
                    CREATE FUNCTION full_disk_for_tables() RETURNS event_trigger LANGUAGE plpgsql AS
                    $$ BEGIN RAISE EXCEPTION 'could not extend file' USING ERRCODE = 'disk_full'; END $$""",
                    "CREATE EVENT TRIGGER full_disk ON ddl_command_start WHEN TAG IN ('CREATE TABLE AS')"
                            + " EXECUTE FUNCTION full_disk_for_tables()");
            assertThatThrownBy(() -> store.write(List.of(append(2)))).isInstanceOfSatisfying(StoreException.class,
                    e -> assertThat(e.reason()).isEqualTo("The disk of the service's database is full"));
            assertThat(store.full()).isEqualTo("The disk of the service's database is full");
            assertThat(store.messages(KEY, 0, 9, 9)).hasSize(1);
            server.execute("DROP EVENT TRIGGER full_disk", "DROP TRIGGER full_disk ON thalweg.op");
            await().atMost(LIMIT).until(() -> store.full() == null);
            store.write(List.of(append(2)));
            assertThat(store.header(KEY).headSequenceNumber()).isEqualTo(2);
        }
    }
}
