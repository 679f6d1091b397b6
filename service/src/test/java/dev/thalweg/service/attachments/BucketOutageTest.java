package dev.thalweg.service.attachments;

import static dev.thalweg.service.attachments.BucketService.MAP;
import static dev.thalweg.service.attachments.BucketService.attach;
import static dev.thalweg.service.attachments.BucketService.photo;
import static dev.thalweg.service.attachments.BucketService.type;
import static dev.thalweg.testkit.async.Futures.join;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import dev.thalweg.dds.Handle;
import dev.thalweg.dds.map.SharedMap;
import dev.thalweg.json.JsonValue;
import dev.thalweg.jvm.SharedDocument;
import dev.thalweg.server.Limit;
import dev.thalweg.server.storage.DocumentKey;
import dev.thalweg.service.internal.postgres.PostgresSettings;
import dev.thalweg.service.internal.postgres.TestDatabase;
import dev.thalweg.storage.GitBlob;
import java.net.http.HttpClient;
import java.net.http.HttpResponse;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Users work on while the bucket is down, slow, or not the right one. */
class BucketOutageTest {
    private static final String BLOBS = "repos/tinylicious/git/blobs";
    private static final String FIRST = BLOBS + "/" + new GitBlob(photo(1)).id();

    private final MemoryBucket bucket = new MemoryBucket();
    private final HttpClient http = HttpClient.newHttpClient();

    @AfterEach
    void stop() {
        http.shutdownNow();
    }

    @Test
    void requestsFailClearlyAndTheHealthSaysWhy() throws Exception {
        try (BucketService app = new BucketService(bucket)) {
            app.open("report", 1).close();
            app.open("other");
            assertThat(join(app.request(http, "other", FIRST, null)).statusCode()).isEqualTo(404);

            bucket.fault = MemoryBucket.DOWN;
            type(app.open("report"));
            join(app.backend.saveVersion("report", "Draft"));
            for (HttpResponse<String> response : List.of(join(app.request(http, "report", FIRST, null)),
                    join(app.request(http, "report", BLOBS, photo(2))))) {
                assertThat(response.statusCode()).isEqualTo(503);
                assertThat(response.body()).contains("bucket", "connection refused", "retryAfter");
            }
            assertThatThrownBy(() -> join(app.backend.duplicate("report", "copy", MAP, map -> {})))
                    .hasMessageContaining("connection refused");
            assertThat(app.store().header(new DocumentKey("tinylicious", "copy"))).isNull();
            assertThat(app.service.health().up()).isTrue();
            assertThat(join(app.request(http, "", "health", null)).body()).contains("\"ok\"", "connection refused");

            bucket.fault = MemoryBucket.NONE;
            await().atMost(Duration.ofSeconds(30)).until(() -> app.service.warnings().isEmpty());
            app.assertHas("report", 1);
        }
    }

    @Test
    void waitingTransfersLeaveThreadsAndMemoryForDocuments() throws Exception {
        try (BucketService app = new BucketService(TestDatabase.create(), builder -> builder.attachments(bucket)
                .settings(settings -> settings.withLimits(settings.limits().with(Limit.REQUEST_MEMORY, 6_000_000)
                        .with(Limit.REQUEST_THREADS, 2))))) {
            app.open("report", 1).close();
            CountDownLatch fast = new CountDownLatch(1);
            AtomicInteger waiting = new AtomicInteger();
            bucket.fault = (step, key) -> {
                if (key.startsWith("attachment-")) {
                    waiting.incrementAndGet();
                    fast.await();
                }
            };
            List<CompletableFuture<HttpResponse<String>>> transfers = new ArrayList<>();
            for (int number = 2; number < 12; number++) {
                transfers.add(app.request(http, "report", FIRST, null));
                transfers.add(app.request(http, "report", BLOBS, photo(number)));
            }
            await().until(() -> waiting.get() >= 3);

            type(app.open("report"));
            join(app.ada.open("large", MAP, map -> map.set("text", JsonValue.of("weir ".repeat(60_000))))).close();
            type(app.open("large"));
            assertThat(transfers).noneMatch(CompletableFuture::isDone);
            fast.countDown();
            assertThat(transfers).allMatch(transfer -> join(transfer).statusCode() < 300);
        }
    }

    @Test
    @Tag("slow")
    void anUploadWaitsOnTheDeviceWhileTheBucketIsSilent(@TempDir Path device) throws Exception {
        try (BucketService app = new BucketService(bucket)) {
            SharedDocument<SharedMap> report = join(app.ada.open("report", MAP, device));
            attach(report, 1);
            CountDownLatch back = new CountDownLatch(1);
            bucket.fault = (step, key) -> back.await();

            Handle handle = join(report.uploadBlob(photo(2)));
            report.edit(map -> map.set("photo2", handle.toJson()));
            assertThat(app.service.warnings()).singleElement().asString().contains("has not responded");
            SharedDocument<SharedMap> other = join(app.backend.open("report", MAP));
            await().atMost(Duration.ofMinutes(1)).until(() -> other.read(map -> map.has("photo2")));

            back.countDown();
            await().atMost(Duration.ofMinutes(2)).ignoreExceptions()
                    .untilAsserted(() -> assertThat(join(other.readBlob(handle))).isEqualTo(photo(2)));
        }
    }

    @Test
    void aWrongOrMissingBucketIsAnOutageAndNoLoss() throws Exception {
        PostgresSettings database = TestDatabase.create();
        try (BucketService app = new BucketService(database, builder -> builder.attachments(bucket))) {
            app.open("report", 1);
        }
        MemoryBucket wrong = new MemoryBucket();
        for (boolean set : List.of(true, false)) {
            try (BucketService app = new BucketService(database,
                    builder -> set ? builder.attachments(wrong) : builder)) {
                type(app.open("report"));
                assertThat(join(app.request(http, "report", FIRST, null)).statusCode()).isEqualTo(503);
                assertThat(app.service.warnings()).singleElement().asString()
                        .contains(set ? "not the bucket and prefix" : "name no bucket");
            }
        }
        assertThat(wrong.objects).isEmpty();
    }
}
