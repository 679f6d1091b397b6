package dev.thalweg.service.internal.postgres;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import dev.thalweg.dds.map.SharedMap;
import dev.thalweg.embedded.EmbeddedService;
import dev.thalweg.eventgraph.RichText;
import dev.thalweg.json.JsonValue;
import dev.thalweg.jvm.SharedDocument;
import dev.thalweg.server.storage.DocumentKey;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import javax.sql.DataSource;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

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
        assertThatThrownBy(() -> get(service.server().run(PLAN, document -> true)))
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

    private static long holders(List<DocumentLease> leases) {
        return leases.stream().filter(lease -> lease.problem() == null).count();
    }
}
