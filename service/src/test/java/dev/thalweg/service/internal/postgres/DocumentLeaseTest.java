package dev.thalweg.service.internal.postgres;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import dev.thalweg.dds.map.SharedMap;
import dev.thalweg.embedded.EmbeddedService;
import dev.thalweg.eventgraph.RichText;
import dev.thalweg.json.JsonValue;
import dev.thalweg.jvm.SharedDocument;
import dev.thalweg.server.internal.ServerAccess;
import dev.thalweg.server.storage.DocumentKey;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.SQLException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import javax.sql.DataSource;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.postgresql.ds.PGSimpleDataSource;

/** Services that share a database without a cluster, as in a rolling deployment. */
@Tag("slow")
class DocumentLeaseTest {
    private static final Duration LIMIT = Duration.ofSeconds(60);
    private static final DocumentKey PLAN = new DocumentKey("acme", "plan");

    private static EmbeddedService start(PostgresSettings database) throws Exception {
        return EmbeddedService.builder().tenant("acme", "0123456789abcdef0123456789abcdef").port(0)
                .postgres(database.url(), database.user(), database.password()).start();
    }

    private static <T> T get(CompletableFuture<T> future) throws Exception {
        return future.get(LIMIT.toSeconds(), TimeUnit.SECONDS);
    }

    private static void assertWaits(EmbeddedService service) {
        assertThatThrownBy(() -> get(ServerAccess.run(service.server(), PLAN, document -> true)))
                .hasMessageContaining("Another instance");
        assertThatThrownBy(() -> get(service.server().deleteLocalFirst(PLAN))).hasMessageContaining("Another instance");
        await().atMost(LIMIT).until(() -> service.server().documents() == 0);
        assertThat(service.health().up()).as("a load balancer must let the deployment continue").isTrue();
    }

    @Test
    void theSecondServiceOpensDocumentsWhenTheFirstHasStopped() throws Exception {
        PostgresSettings database = TestDatabase.create();
        EmbeddedService first = start(database);
        try (first; EmbeddedService second = start(database)) {
            SharedDocument<SharedMap> plan = get(first.client("ada").open("plan"));
            SharedDocument<RichText> notes = get(first.client("ada").openText("plan"));
            assertThat(first.warnings()).isEmpty();
            assertThat(second.warnings()).singleElement().asString().contains("Another service uses this database");
            assertWaits(second);
            plan.edit(map -> map.set("height", JsonValue.of(12)));
            notes.edit(text -> text.insert(0, "Weir"));

            first.close();

            await().atMost(LIMIT).until(() -> second.warnings().isEmpty());
            assertThat(get(second.client("bob").open("plan")).<Boolean>read(map -> map.has("height"))).isTrue();
            assertThat(get(second.client("bob").openText("plan")).<String>read(RichText::text)).isEqualTo("Weir");
        }
    }

    @Test
    void theHolderClosesItsDocumentsWhileAServiceOfAnEarlierReleaseRuns() throws Exception {
        PostgresSettings database = TestDatabase.create();
        DataSource tables = TestDatabase.plain(database);
        try (EmbeddedService service = start(database)) {
            SharedDocument<SharedMap> plan = get(service.client("ada").open("plan"));
            plan.edit(map -> map.set("height", JsonValue.of(12)));
            get(plan.synced());

            TestDatabase.query(tables, "INSERT INTO thalweg.single_service (id, name, seen)"
                    + " VALUES ('earlier', 'process 7', now() + interval '1 hour')");
            await().atMost(LIMIT).until(() -> !service.warnings().isEmpty());
            assertWaits(service);
            plan.edit(map -> map.set("width", JsonValue.of(30)));
            assertThat(plan.isDirty()).isTrue();

            TestDatabase.query(tables, "DELETE FROM thalweg.single_service WHERE id = 'earlier'");
            get(plan.synced());
        }
    }

    @Test
    void aServiceThatReplacesAKilledOneHasTheLeaseWhenItHasStarted() throws Exception {
        try (PostgresDatabase database = PostgresDatabase.open(TestDatabase.create())) {
            TestDatabase.query(database.pool(),
                    "INSERT INTO single_service VALUES ('killed', 'process 7', now() - interval '5 seconds')");
            try (DocumentLease lease = DocumentLease.request(database.pool())) {
                assertThat(lease.problem()).isNull();
            }
        }
    }

    @Test
    void oneOfSeveralServicesThatStartTogetherGetsIt() throws Exception {
        List<DocumentLease> leases = new ArrayList<>();
        try (PostgresDatabase database = PostgresDatabase.open(TestDatabase.create());
                var threads = Executors.newCachedThreadPool()) {
            List<Future<DocumentLease>> requests = new ArrayList<>();
            for (int i = 0; i < 6; i++) {
                requests.add(threads.submit(() -> DocumentLease.request(database.pool())));
            }
            for (Future<DocumentLease> request : requests) {
                leases.add(request.get());
            }
            assertThat(holders(leases)).isLessThanOrEqualTo(1);
            await().atMost(LIMIT).until(() -> holders(leases) == 1);
            leases.forEach(DocumentLease::close);
        }
    }

    /** A service whose users and documents the test controls. */
    private static final class Stub implements DocumentLease.Service {
        volatile Duration idle = Duration.ofHours(1);
        volatile boolean waits;
        volatile CompletableFuture<?> closed = CompletableFuture.completedFuture(true);

        Stub(DocumentLease lease) {
            lease.guard(this);
        }

        @Override
        public CompletableFuture<?> standBy(boolean wanted) {
            waits = wanted;
            return closed;
        }

        @Override
        public Duration idleTime() {
            return idle;
        }
    }

    private static void stays(int seconds, Callable<Boolean> condition) throws Exception {
        for (long end = System.nanoTime() + TimeUnit.SECONDS.toNanos(seconds); System.nanoTime() - end < 0;) {
            assertThat(condition.call()).isTrue();
            Thread.sleep(50);
        }
    }

    @Test
    void theHolderKeepsTheLeaseUntilItsDocumentsAreClosed() throws Exception {
        try (PostgresDatabase database = PostgresDatabase.open(TestDatabase.create());
                DocumentLease first = DocumentLease.request(database.pool());
                DocumentLease second = DocumentLease.request(database.pool())) {
            Stub holder = new Stub(first);
            Stub asker = new Stub(second);
            holder.closed = new CompletableFuture<>();
            asker.idle = Duration.ZERO;
            await().atMost(LIMIT).until(() -> holder.waits);
            stays(7, () -> asker.waits);

            holder.idle = Duration.ZERO;
            await("a user arrives meanwhile").atMost(LIMIT).until(() -> !holder.waits);

            holder.closed = CompletableFuture.completedFuture(true);
            holder.idle = Duration.ofSeconds(10);
            await().atMost(LIMIT).until(() -> !asker.waits);
            assertThat(holder.waits).isTrue();
        }
    }

    @Test
    void aServiceWaitsForTheUsersForWhomItHasAsked() throws Exception {
        try (PostgresDatabase database = PostgresDatabase.open(TestDatabase.create());
                DocumentLease first = DocumentLease.request(database.pool());
                DocumentLease second = DocumentLease.request(database.pool())) {
            Stub blue = new Stub(first);
            Stub green = new Stub(second);
            green.idle = Duration.ZERO;
            await().atMost(LIMIT).until(() -> !green.waits);

            // The client pauses, and then the proxy sends it to the other service.
            green.idle = Duration.ofHours(1);
            blue.idle = Duration.ZERO;
            stays(3, () -> blue.waits);

            // As soon as the lease has been there for that long, this means that the user has come, and left again.
            green.idle = Duration.ofSeconds(10);
            await().atMost(Duration.ofSeconds(30)).until(() -> !blue.waits);
        }
    }

    @Test
    void aServiceThatStopsYieldsOnlyAtItsEnd() throws Exception {
        try (PostgresDatabase database = PostgresDatabase.open(TestDatabase.create())) {
            DocumentLease first = DocumentLease.request(database.pool());
            try (first; DocumentLease second = DocumentLease.request(database.pool())) {
                Stub holder = new Stub(first);
                Stub asker = new Stub(second);
                first.beginStop();
                asker.idle = Duration.ZERO;
                stays(3, () -> !holder.waits && asker.waits);
                first.close();
                await().atMost(LIMIT).until(() -> !asker.waits);
            }
        }
    }

    @Test
    void afterAnOutageAStandbyWaitsForTheHolder(@TempDir Path folder) throws Exception {
        AtomicBoolean reconnects = new AtomicBoolean(true);
        try (RestartableServer server = new RestartableServer(folder)) {
            PostgresDatabase.open(server.settings()).close();
            PGSimpleDataSource tables = new PGSimpleDataSource();
            PGSimpleDataSource slow = new PGSimpleDataSource() {
                private static final long serialVersionUID = 1L;

                @Override
                public Connection getConnection() throws SQLException {
                    if (!reconnects.get()) {
                        throw new SQLException("the pool has not reconnected yet");
                    }
                    return super.getConnection();
                }
            };
            for (PGSimpleDataSource source : List.of(tables, slow)) {
                source.setUrl("jdbc:postgresql://127.0.0.1:" + server.port() + "/postgres?currentSchema=thalweg");
                source.setUser("postgres");
            }
            try (DocumentLease first = DocumentLease.request(slow);
                    DocumentLease second = DocumentLease.request(tables)) {
                reconnects.set(false);
                server.stop();
                stays(6, () -> second.problem() != null);
                server.start();
                stays(3, () -> second.problem() != null);
                reconnects.set(true);
                stays(7, () -> first.problem() == null && second.problem() != null);

                reconnects.set(false);
                await("a holder that stays away is replaced").atMost(LIMIT).until(() -> second.problem() == null);
            }
        }
    }

    private static long holders(List<DocumentLease> leases) {
        return leases.stream().filter(lease -> lease.problem() == null).count();
    }
}
