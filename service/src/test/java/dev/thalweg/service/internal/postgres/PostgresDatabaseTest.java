package dev.thalweg.service.internal.postgres;

import static dev.thalweg.service.internal.postgres.TestDatabase.plain;
import static dev.thalweg.service.internal.postgres.TestDatabase.query;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import dev.thalweg.server.storage.DocumentKey;
import dev.thalweg.server.storage.LoggedMessage;
import dev.thalweg.server.storage.StoreException;
import dev.thalweg.server.storage.StoreWrite;
import dev.thalweg.storage.GitBlob;
import java.sql.Connection;
import java.time.Duration;
import java.util.List;
import java.util.stream.IntStream;
import javax.sql.DataSource;
import org.flywaydb.core.Flyway;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

class PostgresDatabaseTest {
    private static PostgresSettings with(PostgresSettings settings, String query) {
        return new PostgresSettings(settings.url() + "?" + query, settings.user(), null);
    }

    /* As the first release does when it starts. */
    private static Flyway released(PostgresSettings settings, String schema) {
        return Flyway.configure().dataSource(plain(with(settings, "currentSchema=" + schema))).schemas(schema)
                .table("document_migration").locations("classpath:dev/thalweg/service/postgres/migrations")
                .baselineOnMigrate(true).baselineVersion("0").ignoreMigrationPatterns(new String[0]).target("3")
                .load();
    }

    /* A backup leaves its transaction idle while it writes its files and computes their checksums. */
    @Test
    @Tag("slow")
    void theTransactionOfABackupCanBeIdle() throws Exception {
        DataSource impatient = plain(with(TestDatabase.create(), "options=-cidle_in_transaction_session_timeout%3D5s"));
        try (SharedTransaction backup = SharedTransaction.snapshot(impatient)) {
            assertThat(query(backup.connection(), "SHOW idle_in_transaction_session_timeout")).isEqualTo("1min");
            // The server sees new activity although the backup sends no statement.
            String activity = "SELECT state_change FROM pg_stat_activity WHERE state = 'idle in transaction' AND pid = "
                    + query(backup.connection(), "SELECT pg_backend_pid()");
            String before = query(impatient, activity);
            await().atMost(Duration.ofMinutes(1)).until(() -> {
                String now = query(impatient, activity);
                return now != null && !now.equals(before);
            });
            assertThat(query(backup.connection(), "SHOW transaction_isolation")).isEqualTo("repeatable read");
        }
    }

    /* Otherwise PostgreSQL refuses to delete their rows once a publication includes them. */
    @Test
    void allTablesHaveAPrimaryKey() throws Exception {
        try (HostedService service = new HostedService(TestDatabase.create())) {
            service.edit();
            service.synced();
            String tables = "SELECT string_agg(relname, ' ') FROM pg_class WHERE relkind = 'r'"
                    + " AND relnamespace = 'thalweg'::regnamespace AND ";
            String keyed = "EXISTS (SELECT FROM pg_index WHERE indrelid = pg_class.oid AND indisprimary)";
            assertThat(query(service.database.pool(), tables + keyed)).contains("changed_document", "thalweg_record",
                    "account_user");
            assertThat(query(service.database.pool(), tables + "NOT " + keyed)).isNull();
        }
    }

    @Test
    @Tag("slow")
    void theTransactionOfASilentMachineEndsAndItsDocumentContinues() throws Exception {
        PostgresSettings settings = TestDatabase.create();
        try (HostedService service = new HostedService(settings);
                PostgresDatabase ofApplication = PostgresDatabase.open(plain(settings))) {
            service.assertOutlastsTransactionOf(ofApplication);
            service.assertOutlastsTransactionOf(service.database);
        }
    }

    @Test
    void allConnectionsHaveTheSchemaAndTimeoutOfTheUrlAndCommitSynchronously() throws Exception {
        PostgresSettings settings = TestDatabase.create();
        assertThat(query(plain(settings), "SHOW synchronous_commit")).isEqualTo("off");
        try (PostgresDatabase database = PostgresDatabase
                .open(with(settings, "currentSchema=Thalweg&socketTimeout=77&ApplicationName=plans"));
                Connection pooled = database.pool().getConnection();
                Connection single = database.connect()) {
            for (Connection connection : new Connection[] {pooled, single}) {
                assertThat(query(connection, "SHOW synchronous_commit")).isEqualTo("on");
                assertThat(query(connection, "SHOW application_name")).isEqualTo("plans");
                assertThat(query(connection, "SELECT current_schema() || count(*) FROM document"))
                        .isEqualTo("Thalweg0");
                assertThat(connection.getNetworkTimeout()).isEqualTo(77_000);
            }
        }
        String stronger = "currentSchema=Thalweg&options=-csynchronous_commit%3Dremote_apply";
        try (PostgresDatabase database = PostgresDatabase.open(with(settings, stronger))) {
            assertThat(query(database.pool(), "SHOW synchronous_commit")).isEqualTo("remote_apply");
        }
    }

    @Test
    void findsTheTablesThatTheFirstReleasePutIntoASchemaWithoutCapitals() throws Exception {
        PostgresSettings settings = TestDatabase.create();
        query(plain(settings), "CREATE SCHEMA Plans");
        released(settings, "Plans").migrate();
        query(plain(settings), "INSERT INTO plans.document (tenant, id, created) VALUES ('acme', 'roof', 1)");
        try (PostgresDatabase database = PostgresDatabase.open(with(settings, "currentSchema=Plans"))) {
            assertThat(query(database.pool(), "SELECT id FROM document")).isEqualTo("roof");
            assertThat(query(database.pool(), "SELECT max(version) FROM \"Plans\".document_migration")).isEqualTo("5");
        }
    }

    @Test
    void aNewInstallationRefusesASchemaThatWouldHideTheTablesOfItsUser() throws Exception {
        PostgresSettings settings = TestDatabase.create();
        PostgresSettings hiding = with(settings, "currentSchema=" + settings.user());
        PostgresDatabase.open(with(TestDatabase.create(), "currentSchema=" + settings.user())).close();
        query(plain(settings), "CREATE TABLE orders (id integer)");
        assertThatThrownBy(() -> PostgresDatabase.open(hiding)).isInstanceOf(StoreException.class)
                .hasMessageContainingAll("finds them empty", "currentSchema");
        assertThat(query(plain(settings), "SELECT current_schema()")).isEqualTo("public");

        PostgresDatabase.open(new PostgresSettings(PostgresUrl.besideSelectedSchema(hiding.url()), hiding.user(), null))
                .close();
        // It is no longer new.
        PostgresDatabase.open(hiding).close();
    }

    /* Returns the schema of the service of an application, given the schemas in the URLs of both. */
    private static String schemaBeside(PostgresSettings settings, String named, String own) throws Exception {
        String url = PostgresUrl.inApplication(with(settings, "currentSchema=" + named).url(),
                own.isEmpty() ? "" : with(settings, "currentSchema=" + own).url());
        try (PostgresDatabase database = PostgresDatabase.open(new PostgresSettings(url, settings.user(), null))) {
            return query(database.pool(), "SELECT current_schema() || count(tenant) FROM document");
        }
    }

    @Test
    void theSchemaOfAnApplicationIsUsedOnlyIfAReleaseHasItsTablesThere() throws Exception {
        PostgresSettings settings = TestDatabase.create();
        query(plain(settings), "CREATE SCHEMA app; CREATE TABLE app.document (title text); CREATE SCHEMA empty");
        assertThatThrownBy(() -> released(settings, "app").migrate()).hasMessageContaining("already exists");
        released(settings, "used").migrate();
        query(plain(settings), "INSERT INTO used.document (tenant, id, created) VALUES ('acme', 'roof', 1)");

        assertThat(schemaBeside(settings, "app", "app")).isEqualTo("thalweg0");
        assertThat(schemaBeside(settings, "app", "")).isEqualTo("thalweg0");
        assertThat(schemaBeside(settings, "empty", "empty")).isEqualTo("thalweg0");
        assertThat(schemaBeside(settings, "used", "used")).isEqualTo("used1");
        assertThat(schemaBeside(settings, "plans", "app")).isEqualTo("plans0");
    }

    @Test
    void compressesInTheTablesOfAnEarlierRelease() throws Exception {
        PostgresSettings settings = TestDatabase.create();
        DataSource plain = plain(settings);
        released(settings, "thalweg").migrate();
        DocumentKey key = new DocumentKey("acme", "roof");
        try (PostgresDatabase database = PostgresDatabase.open(settings);
                PostgresStore store = new PostgresStore(database)) {
            store.write(List.of(new StoreWrite.Create(key, List.of(new GitBlob(new byte[1000])), "0", 0),
                    new StoreWrite.Append(key, IntStream.rangeClosed(1, 200)
                            .mapToObj(number -> new LoggedMessage(number, false, "{}")).toList(), null, null)));
            assertThat(query(plain, "SELECT kind FROM thalweg.object")).startsWith("blob").isNotEqualTo("blob");
            assertThat(query(plain, "SELECT max(version) FROM thalweg.document_migration")).isEqualTo("5");
            assertThat(store.compressor().compress(key)).isTrue();
            assertThat(store.messages(key, 0, 1000, 1000)).hasSize(200);
        }
    }

    @Test
    void aDatabaseThatIsNotUtf8CanOnlyBeRead() throws Exception {
        PostgresSettings settings = TestDatabase.create("ENCODING 'LATIN1' LOCALE 'C' TEMPLATE template0");
        DataSource plain = plain(settings);
        assertThatThrownBy(() -> PostgresDatabase.open(settings)).isInstanceOf(StoreException.class)
                .hasMessageContaining("has the encoding LATIN1, but documents need UTF8");
        assertThatThrownBy(() -> PostgresDatabase.openForReading(settings)).isInstanceOf(StoreException.class)
                .hasMessageContaining("No service has used the schema thalweg");
        assertThat(query(plain, "SELECT to_regnamespace('thalweg')")).isNull();
        released(settings, "thalweg").migrate();
        try (PostgresDatabase database = PostgresDatabase
                .openForReading(with(settings, "options=-cdefault_transaction_read_only%3Don"));
                PostgresStore store = new PostgresStore(database)) {
            assertThat(store.documents(null, 1)).isEmpty();
            assertThat(store.messages(new DocumentKey("acme", "roof"), 0, 9, 9)).isEmpty();
            assertThat(store.usage("acme").bytes()).isZero();
        }
        query(plain, "INSERT INTO thalweg.document_migration"
                + " VALUES (9, '9', 'later', 'SQL', 'V9__later.sql', 1, 'postgres', now(), 1, true)");
        assertThatThrownBy(() -> PostgresDatabase.openForReading(settings)).isInstanceOf(StoreException.class)
                .hasMessageContaining("cannot read the tables");
    }
}
