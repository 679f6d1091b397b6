package dev.thalweg.service.attachments;

import static dev.thalweg.service.attachments.BucketService.MAP;
import static dev.thalweg.service.attachments.BucketService.attach;
import static dev.thalweg.service.attachments.BucketService.photo;
import static dev.thalweg.service.attachments.BucketService.read;
import static dev.thalweg.service.attachments.BucketService.type;
import static dev.thalweg.testkit.async.Futures.join;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import com.zaxxer.hikari.HikariDataSource;
import dev.thalweg.dds.map.SharedMap;
import dev.thalweg.embedded.EmbeddedService;
import dev.thalweg.embedded.StoredAttachments;
import dev.thalweg.jvm.SharedDocument;
import dev.thalweg.jvm.ThalwegClient;
import dev.thalweg.server.Limit;
import dev.thalweg.server.storage.DocumentKey;
import dev.thalweg.server.storage.StoreException;
import dev.thalweg.service.internal.copy.DocumentReader;
import dev.thalweg.service.internal.postgres.TestDatabase;
import dev.thalweg.storage.GitBlob;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** When the bytes of attachments enter and leave the bucket. */
class BucketAttachmentsTest {
    private final MemoryBucket bucket = new MemoryBucket();

    @Test
    void aDuplicateHasItsOwnBytesAndADeletionWaitsForTheDelay() throws Exception {
        try (BucketService app = new BucketService(bucket)) {
            app.open("report", 1, 1).close();
            try (SharedDocument<SharedMap> report = join(app.backend.open("report", MAP))) {
                attach(report, 2);
            }
            assertThat(bucket.attachments()).hasSize(2);
            join(app.ada.duplicate("report", "copy", MAP, map -> {}));
            assertThat(app.photosInDatabase()).isZero();
            assertThat(app.store().usage("tinylicious").bytes() / BucketService.SIZE).isEqualTo(4);

            app.passDays(100);
            join(app.backend.delete("report"));
            app.passDays(34);
            assertThat(bucket.attachments()).hasSize(4);
            app.passDays(2);
            assertThat(bucket.attachments()).hasSize(2);
            assertThat(app.sql("SELECT count(*) FROM thalweg.attachment_key")).isEqualTo("2");
            app.assertHas("copy", 1, 2);
            assertThat(read(app.backend, "copy", 1)).isEqualTo(photo(1));
        }
    }

    @Test
    @Tag("slow")
    void theServiceDeletesCollectedAttachmentsWithoutReadingAny() throws Exception {
        Duration second = Duration.ofSeconds(1);
        try (BucketService app = new BucketService(TestDatabase.create(),
                builder -> builder.attachments(bucket, second).collectAfter(second).retention(second)
                        .settings(settings -> settings
                                .withLimits(settings.limits().with(Limit.SUMMARY_IDLE_TIME, 100))))) {
            bucket.at("open", MemoryBucket.DOWN);
            try (SharedDocument<SharedMap> report = app.open("report", 1, 2)) {
                report.edit(map -> map.delete("photo1"));
            }
            await().atMost(Duration.ofSeconds(90)).until(() -> {
                // Retention keeps uploads, also those of summaries, for a day.
                app.sql("UPDATE thalweg.upload SET time = 0 WHERE time < " + (System.currentTimeMillis() - 3000)
                        + " AND id <> '" + new GitBlob(photo(2)).id() + "'");
                return bucket.attachments().size() == 1;
            });
            assertThat(app.service.warnings()).isEmpty();
            bucket.fault = MemoryBucket.NONE;
            app.assertHas("report", 2);
        }
    }

    @Test
    void anErasureSucceedsOnlyWhenTheBytesAreGone() throws Exception {
        try (BucketService app = new BucketService(bucket)) {
            app.open("other", 3).close();
            join(app.backend.delete("other"));
            SharedDocument<SharedMap> report = app.open("report", 1, 2);
            report.edit(map -> map.delete("photo1"));
            type(report);

            bucket.at("delete", MemoryBucket.DOWN);
            assertThatThrownBy(() -> join(app.backend.eraseHistory("report"))).hasMessageContaining("cannot delete");
            assertThat(app.service.warnings()).singleElement().asString().contains("cannot delete");
            type(report);
            bucket.fault = MemoryBucket.NONE;
            join(app.backend.eraseHistory("report"));

            assertThat(bucket.attachments()).map(bucket.objects::get).containsExactlyInAnyOrder(photo(2), photo(3));
            assertThat(app.service.warnings()).isEmpty();
            app.assertHas("report", 2);
        }
    }

    @Test
    void anUploadThatAnErasureOvertakesFailsAndLeavesNothing() throws Exception {
        try (BucketService app = new BucketService(bucket)) {
            SharedDocument<SharedMap> report = join(app.backend.open("report", MAP));
            type(report);
            bucket.at("put", (step, key) -> join(app.backend.eraseHistory("report")));
            assertThatThrownBy(() -> attach(report, 1)).hasMessageContaining("cancelled the upload");
            assertThat(bucket.attachments()).isEmpty();
        }
    }

    @Test
    void thePoolOfAnApplicationNeedNotCommitByItself() throws Exception {
        try (HikariDataSource pool = new HikariDataSource()) {
            pool.setDataSource(TestDatabase.plain(TestDatabase.create()));
            pool.setAutoCommit(false);
            pool.setMaximumPoolSize(4);
            try (EmbeddedService service = EmbeddedService.builder().port(0).tenant("acme", "k".repeat(32))
                    .postgres(pool).attachments(bucket).start()) {
                ThalwegClient backend = service.client("backend");
                attach(join(backend.open("report", MAP)), 1, 2, 3, 4, 5);
                join(backend.duplicate("report", "copy", MAP, map -> {}));
                assertThat(bucket.attachments()).hasSize(10);
                assertThat(service.attachments().unknownKeys()).isEmpty();
                assertThat(read(backend, "copy", 5)).isEqualTo(photo(5));
            }
        }
    }

    @Test
    void bytesWithoutTheirRowAreDeletedLater() throws Exception {
        try (BucketService app = new BucketService(bucket)) {
            SharedDocument<SharedMap> report = join(app.backend.open("report", MAP));
            bucket.at("stored", MemoryBucket.DOWN);
            assertThatThrownBy(() -> attach(report, 1)).hasMessageContaining("cannot store");
            bucket.fault = MemoryBucket.NONE;
            attach(report, 1);
            assertThat(bucket.attachments()).hasSize(2);
            assertThat(app.service.attachments().unknownKeys()).isEmpty();
            app.passDays(36);
            assertThat(bucket.attachments()).hasSize(1);
            app.assertHas("report", 1);
        }
    }

    @Test
    void lostAndDamagedBytesAreReportedAndCanBeUploadedAgain() throws Exception {
        try (BucketService app = new BucketService(bucket)) {
            SharedDocument<SharedMap> report = app.open("report", 1, 2);
            bucket.objects.remove(bucket.attachments().getFirst());
            bucket.objects.get(bucket.attachments().getFirst())[7] ^= 1;
            for (int number : List.of(1, 2)) {
                assertThatThrownBy(() -> read(app.ada, "report", number)).hasMessageContaining("No such object");
            }
            assertThat(new DocumentReader(app.store(), new DocumentKey("tinylicious", "report")).verify()).hasSize(2)
                    .allMatch(damage -> damage.endsWith("missing or damaged in the bucket"));
            assertThat(app.service.attachments().moveToDatabase().damaged()).hasSize(2);
            attach(report, 1, 2);
            app.passDays(36);
            assertThat(bucket.attachments()).hasSize(2);
            app.assertHas("report", 1, 2);
        }
    }

    @Test
    void anInterruptedMoveContinuesWhileAUserEdits() throws Exception {
        try (BucketService app = new BucketService(bucket)) {
            StoredAttachments attachments = app.service.attachments();
            SharedDocument<SharedMap> report = app.open("report", 1, 2);
            assertThat(attachments.moveToDatabase())
                    .isEqualTo(new StoredAttachments.Moved(2, 2L * BucketService.SIZE, List.of()));
            attach(report, 3);
            // Only a summary names the attachments of a duplicate.
            join(app.ada.duplicate("report", "copy", MAP, map -> {}));
            app.passDays(36);
            assertThat(bucket.attachments()).isEmpty();

            bucket.at("stored", (step, key) -> {
                type(report);
                if (bucket.attachments().size() == 5) {
                    bucket.objects.get(key)[0] ^= 1;
                }
            });
            assertThatThrownBy(attachments::moveToBucket).hasMessageContaining("has not returned the bytes");
            assertThat(app.photosInDatabase()).isEqualTo(2);

            // The rest is moved while a duplicate is being made.
            bucket.at("copy", (step, key) -> {
                bucket.fault = MemoryBucket.NONE;
                try {
                    assertThat(attachments.moveToBucket().attachments()).isEqualTo(2);
                } catch (StoreException e) {
                    throw new IOException(e);
                }
            });
            join(app.backend.duplicate("report", "late", MAP, map -> {}));
            assertThat(app.photosInDatabase()).isZero();
            assertThat(bucket.attachments()).hasSize(9);
            List.of("report", "copy", "late").forEach(id -> app.assertHas(id, 1, 2, 3));
        }
    }
}
