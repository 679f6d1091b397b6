package dev.thalweg.service.attachments;

import static dev.thalweg.service.attachments.BucketService.attach;
import static dev.thalweg.service.attachments.BucketService.type;
import static dev.thalweg.service.internal.postgres.TestDatabase.plain;
import static dev.thalweg.service.internal.postgres.TestDatabase.query;
import static dev.thalweg.testkit.async.Futures.join;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import dev.thalweg.dds.map.SharedMap;
import dev.thalweg.json.JsonValue;
import dev.thalweg.jvm.SharedDocument;
import dev.thalweg.server.storage.AttachmentStore;
import dev.thalweg.service.CommandResult;
import dev.thalweg.service.internal.postgres.PostgresSettings;
import dev.thalweg.service.internal.postgres.RestartableServer;
import dev.thalweg.service.internal.postgres.TestDatabase;
import dev.thalweg.testkit.process.ChildProcess;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.Statement;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.DisabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;
import org.postgresql.PGConnection;

/** Copies of the database of a running cluster are started with all its settings, in the same network. */
@Tag("interop")
@DisabledOnOs(value = OS.WINDOWS, disabledReason = "controls PostgreSQL with the commands of Unix")
class StagingCopyTest {
    private static final String PREFIX = "production";
    private static final String REFUSED = "a copy or the original of this database uses the same prefix";
    private static final String NODES = "SELECT string_agg(address || ' ' || md5(credentials), ' ' ORDER BY address)"
            + " FROM thalweg.cluster_node";
    private static final String KEYS = "SELECT string_agg(DISTINCT md5(credentials), ' ') FROM thalweg.cluster_node";
    private static final List<String> ORDERS = IntStream.range(0, 6).mapToObj(i -> "order-" + i).toList();
    private static final Duration PATIENCE = Duration.ofSeconds(40);

    @TempDir
    Path folder;

    /* Production has to answer in time while two nodes start in this process. */
    @BeforeEach
    void lengthenPeriod() {
        BucketService.claimPeriod(4);
    }

    @AfterEach
    void restorePeriod() {
        BucketService.claimPeriod(1);
    }

    @Test
    void aLogicalAndAPhysicalCopyLeaveProductionUnchanged() throws Exception {
        try (SeaweedFs s3 = new SeaweedFs(Files.createDirectory(folder.resolve("s3")));
                RestartableServer primary = new RestartableServer(folder.resolve("primary"));
                RestartableServer physical = primary.standby(folder.resolve("physical"));
                BucketService first = node(primary.settings(), s3);
                BucketService second = node(primary.settings(), s3)) {
            AttachmentStore bucket = s3.store(PREFIX);
            List<SharedDocument<SharedMap>> orders = ORDERS.stream().map(id -> first.open(id, 1)).toList();
            PostgresSettings logical = dump(primary.settings());
            physical.awaitReplicationOf(primary);
            physical.execute("SELECT pg_promote()");
            // The copies do not know this key.
            attach(orders.getFirst(), 2);
            List<String> objects = bucket.list("");
            String nodes = first.sql(NODES);

            try (ExecutorService threads = Executors.newFixedThreadPool(2)) {
                List<Callable<String>> copies = Stream.of(logical, physical.settings())
                        .<Callable<String>>map(copy -> () -> useCopy(copy, s3)).toList();
                for (Future<String> key : threads.invokeAll(copies)) {
                    assertThat(key.get()).hasSize(32).isNotEqualTo(first.sql(KEYS));
                }
            }
            for (String action : List.of("delete-unknown", "claim-prefix")) {
                CommandResult result = CommandResult.of(s3.environment(PREFIX), "attachments", action, logical.url());
                assertThat(result.status()).as(result.output()).isOne();
                assertThat(result.output()).contains(REFUSED);
            }

            assertThat(bucket.list("")).isEqualTo(objects);
            assertThat(first.sql(NODES)).isEqualTo(nodes);
            for (SharedDocument<SharedMap> order : orders) {
                type(second.open(order.id()));
                await().atMost(PATIENCE).until(() -> order.<Boolean>read(map -> map.has("title")));
                assertThat(order.<Boolean>read(map -> map.has("note"))).isFalse();
                second.assertHas(order.id(), 1);
            }
            second.assertHas(ORDERS.getFirst(), 2);
            assertThat(List.of(first, second)).allMatch(node -> node.service.warnings().isEmpty());

            join(first.backend.delete(ORDERS.getLast()));
            second.passDays(36);
            assertThat(bucket.list("")).hasSize(objects.size() - 1);
        }
    }

    private static BucketService node(PostgresSettings database, SeaweedFs s3) throws Exception {
        int port = ChildProcess.freePort();
        return new BucketService(database, builder -> builder.attachments(s3.store(PREFIX)).cluster("127.0.0.1", port)
                .clusterHeartbeatPause(PATIENCE).clusterStableTime(PATIENCE));
    }

    /* Edits, erases and cleans up. Returns a hash of the key of the copy's cluster. */
    private static String useCopy(PostgresSettings copy, SeaweedFs s3) throws Exception {
        assertThat(query(plain(copy), "SELECT count(*) FROM thalweg.cluster_node")).isEqualTo("2");
        try (BucketService staging = node(copy, s3)) {
            for (String id : ORDERS) {
                staging.assertHas(id, 1);
                try (SharedDocument<SharedMap> order = staging.open(id)) {
                    order.edit(map -> map.delete("photo1"));
                    order.edit(map -> map.set("note", JsonValue.of("a test")));
                    join(order.synced());
                }
            }
            assertThatThrownBy(() -> join(staging.backend.eraseHistory(ORDERS.getFirst())))
                    .hasMessageContaining(REFUSED);
            join(staging.backend.delete(ORDERS.getLast()));
            assertThatThrownBy(() -> staging.passDays(36)).hasMessageContaining(REFUSED);
            assertThat(staging.service.attachments().unknownKeys()).hasSize(1);
            assertThatThrownBy(staging.service.attachments()::deleteUnknownKeys).hasMessageContaining(REFUSED);
            assertThat(staging.service.warnings()).singleElement().asString().contains(REFUSED);
            assertThat(staging.sql("SELECT count(*) FROM thalweg.cluster_node")).isEqualTo("1");
            return staging.sql(KEYS);
        }
    }

    /* Copies all rows and sequences like pg_dump, which the PostgreSQL of the tests lacks. */
    private static PostgresSettings dump(PostgresSettings source) throws Exception {
        PostgresSettings target = TestDatabase.create();
        new BucketService(target, builder -> builder).close();
        String tables = query(plain(source),
                "SELECT string_agg('thalweg.' || tablename, ',') FROM pg_tables WHERE schemaname = 'thalweg'");
        try (Connection from = plain(source).getConnection();
                Connection to = plain(target).getConnection();
                Statement statement = to.createStatement()) {
            from.setTransactionIsolation(Connection.TRANSACTION_REPEATABLE_READ);
            from.setAutoCommit(false);
            statement.execute("SET session_replication_role = replica; TRUNCATE " + tables);
            for (String table : tables.split(",", -1)) {
                ByteArrayOutputStream rows = new ByteArrayOutputStream();
                from.unwrap(PGConnection.class).getCopyAPI().copyOut("COPY " + table + " TO STDOUT", rows);
                to.unwrap(PGConnection.class).getCopyAPI().copyIn("COPY " + table + " FROM STDIN",
                        new ByteArrayInputStream(rows.toByteArray()));
            }
            statement.execute(query(plain(source), "SELECT string_agg(format('SELECT setval(''%s.%s'', %s)',"
                    + " schemaname, sequencename, last_value), ';') FROM pg_sequences WHERE last_value > 0"));
        }
        return target;
    }
}
