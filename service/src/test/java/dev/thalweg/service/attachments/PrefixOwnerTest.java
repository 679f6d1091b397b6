package dev.thalweg.service.attachments;

import static dev.thalweg.service.attachments.BucketService.photo;
import static dev.thalweg.service.attachments.BucketService.type;
import static dev.thalweg.testkit.async.Futures.join;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import dev.thalweg.dds.map.SharedMap;
import dev.thalweg.jvm.SharedDocument;
import dev.thalweg.jvm.ThalwegClient;
import dev.thalweg.service.internal.postgres.PostgresSettings;
import dev.thalweg.service.internal.postgres.TestDatabase;
import java.net.http.HttpClient;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A database and its copy have the same prefix, and only one of them deletes there. */
class PrefixOwnerTest {
    private static final String REFUSED = "a copy or the original of this database uses the same prefix";
    private static final Duration LIMIT = Duration.ofMinutes(1);

    private final MemoryBucket bucket = new MemoryBucket();
    private PostgresSettings original;
    private PostgresSettings copy;

    @BeforeEach
    void copyDatabase() throws Exception {
        original = TestDatabase.create();
        try (BucketService app = start(original, bucket)) {
            app.open("report", 1, 2);
            await().atMost(LIMIT)
                    .until(() -> app.sql("SELECT claim_state FROM thalweg.attachment_bucket").equals("owner"));
        }
        copy = TestDatabase.create("TEMPLATE " + original.url().replaceFirst(".*/", ""));
    }

    @AfterEach
    void restorePeriod() {
        BucketService.claimPeriod(1);
    }

    private static BucketService start(PostgresSettings database, MemoryBucket store) throws Exception {
        return new BucketService(database, builder -> builder.attachments(store));
    }

    private static void erase(BucketService app, int number) {
        try (SharedDocument<SharedMap> report = app.open("report")) {
            report.edit(map -> map.delete("photo" + number));
            type(report);
        }
        join(app.backend.eraseHistory("report"));
    }

    @Test
    void aCopyReadsAndWritesButDeletesOnlyAfterItHasGotItsOwnPrefix() throws Exception {
        try (BucketService production = start(original, bucket);
                BucketService staging = start(copy, bucket);
                HttpClient http = HttpClient.newHttpClient()) {
            assertThatThrownBy(() -> erase(staging, 1)).hasMessageContaining(REFUSED);
            assertThat(staging.service.warnings()).singleElement().asString().contains(REFUSED, "claim-prefix");
            assertThat(join(staging.request(http, "", "health", null)).body()).contains("\"ok\"", REFUSED);
            assertThatThrownBy(staging.service.attachments()::claimPrefix).hasMessageContaining(REFUSED);
            staging.open("report", 3).close();
            staging.assertHas("report", 2, 3);

            production.assertHas("report", 1, 2);
            assertThat(production.service.warnings()).isEmpty();
        }
        // The block outlasts the silence of production, and a restart of the copy's server.
        TestDatabase.query(TestDatabase.plain(copy),
                "UPDATE thalweg.attachment_bucket SET claim_instance = 'earlier', claim_since = '2000-01-01'");
        MemoryBucket own = new MemoryBucket();
        own.objects.putAll(bucket.objects);
        try (BucketService staging = start(copy, own)) {
            assertThatThrownBy(() -> staging.passDays(36)).hasMessageContaining(REFUSED);
            staging.service.attachments().claimPrefix();
            assertThat(staging.service.warnings()).isEmpty();
            erase(staging, 2);
            assertThat(own.attachments()).map(own.objects::get).containsExactly(photo(3));
        }
    }

    /* The steps of "Move to a new server" in docs/operating/postgresql.md, also after a start that came too early. */
    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void aMovedDatabaseHasAllPhotosAndErasesAfterItsClaim(boolean overlapped) throws Exception {
        if (overlapped) {
            try (BucketService old = start(original, bucket); BucketService early = start(copy, bucket)) {
                await().atMost(LIMIT).until(() -> !early.service.warnings().isEmpty());
                assertThat(old.service.warnings()).isEmpty();
            }
        }
        try (BucketService moved = start(copy, bucket)) {
            moved.assertHas("report", 1, 2);
            moved.service.attachments().claimPrefix();
            assertThat(moved.service.warnings()).isEmpty();
            erase(moved, 1);
            assertThat(bucket.attachments()).map(bucket.objects::get).containsExactly(photo(2));
        }
    }

    @Test
    @Tag("deep")
    void anErasureOverHttpOutlastsTheMinuteOfTheClaim() throws Exception {
        BucketService.claimPeriod(20);
        try (BucketService moved = start(copy, bucket); ThalwegClient remote = moved.remoteBackend()) {
            try (SharedDocument<SharedMap> report = moved.open("report")) {
                report.edit(map -> map.delete("photo1"));
                type(report);
            }
            remote.eraseHistory("report").join();
            assertThat(bucket.attachments()).map(bucket.objects::get).containsExactly(photo(2));
        }
    }

    @Test
    void aRestoredDatabaseErasesWithoutACommandAndTheFormerOneNoLonger() throws Exception {
        try (BucketService restored = start(copy, bucket)) {
            erase(restored, 1);
            assertThat(bucket.attachments()).map(bucket.objects::get).containsExactly(photo(2));
            try (BucketService former = start(original, bucket)) {
                assertThatThrownBy(() -> erase(former, 2)).hasMessageContaining(REFUSED);
            }
            restored.assertHas("report", 2);
            assertThat(restored.service.warnings()).isEmpty();
        }
    }

    @Test
    void aServiceThatOutlastsARestartOfItsDatabaseDoesNotWait() throws Exception {
        BucketService.claimPeriod(3600);
        try (BucketService production = start(original, bucket)) {
            erase(production, 1);
            String claim = bucket.objects.lastKey();
            production.sql("UPDATE thalweg.attachment_bucket SET claim_instance = 'before the restart'");
            erase(production, 2);
            assertThat(bucket.attachments()).isEmpty();
            assertThat(bucket.objects).hasSize(2).doesNotContainKey(claim);
        }
    }

    @Test
    @Tag("slow")
    void theOwnerOnlyReadsUnlessItsClaimIsLost() throws Exception {
        List<String> steps = new CopyOnWriteArrayList<>();
        bucket.fault = (step, key) -> steps.add(step);
        try (BucketService production = start(original, bucket)) {
            await().atMost(LIMIT).until(() -> steps.stream().filter("list"::equals).count() > 6);
            assertThat(steps).containsOnly("list", "open");

            String claim = bucket.objects.pollLastEntry().getKey();
            await().atMost(LIMIT).until(() -> bucket.objects.containsKey(claim));
            erase(production, 1);
        }
    }

    @Test
    @Tag("deep")
    void anOutageOfTheBucketIsNoSilenceOfTheOwner() throws Exception {
        String state = "SELECT claim_state FROM thalweg.attachment_bucket";
        BucketService.claimPeriod(4);
        try (BucketService staging = start(copy, bucket)) {
            await().atMost(LIMIT).pollInterval(Duration.ofMillis(20)).until(() -> staging.sql(state).equals("waiting"));
            bucket.fault = MemoryBucket.DOWN;
            await().atMost(LIMIT).until(() -> !staging.service.warnings().isEmpty());
            staging.sql("UPDATE thalweg.attachment_bucket SET claim_since = '2000-01-01'");
            AtomicInteger checks = new AtomicInteger();
            bucket.fault = (step, key) -> checks.addAndGet(step.equals("open") && key.startsWith("owner-") ? 1 : 0);
            await().atMost(LIMIT).pollInterval(Duration.ofMillis(20)).until(() -> checks.get() >= 2);
            assertThat(staging.sql(state)).isEqualTo("waiting");
        }
    }
}
