package dev.thalweg.service.attachments;

import static dev.thalweg.service.attachments.BucketService.photo;
import static dev.thalweg.testkit.async.Futures.join;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.thalweg.embedded.StoredAttachments;
import dev.thalweg.service.internal.postgres.PostgresSettings;
import dev.thalweg.service.internal.postgres.RestartableServer;
import dev.thalweg.service.internal.postgres.TestDatabase;
import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.DisabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;

/** The database returns to an earlier state, but the bucket does not. */
class BucketRecoveryTest {
    private final MemoryBucket bucket = new MemoryBucket();

    private BucketService start(PostgresSettings database) throws Exception {
        return new BucketService(database, builder -> builder.attachments(bucket));
    }

    @Test
    void aRestoredDatabaseFindsItsBytesAndDeletesForgottenOnesOnlyOnRequest() throws Exception {
        PostgresSettings database = TestDatabase.create();
        try (BucketService app = start(database)) {
            app.open("report", 1);
        }
        PostgresSettings backup = TestDatabase.create("TEMPLATE " + database.url().replaceFirst(".*/", ""));
        try (BucketService app = start(database)) {
            app.open("later", 2, 3, 4);
            join(app.backend.delete("report"));
            app.passDays(34);
        }
        bucket.objects.put("logo.png", new byte[1]);
        try (BucketService app = start(backup)) {
            app.passDays(100);
            StoredAttachments attachments = app.service.attachments();
            assertThat(attachments.unknownKeys()).map(bucket.objects::get).containsExactlyInAnyOrder(photo(2), photo(3),
                    photo(4));

            bucket.objects.put("database-1", new byte[0]);
            assertThatThrownBy(attachments::deleteUnknownKeys).hasMessageContaining("another database");
            assertThat(bucket.attachments()).hasSize(4);
            bucket.objects.remove("database-1");
            assertThat(attachments.deleteUnknownKeys()).hasSize(3);
            // Also the marker and the claim of the database.
            assertThat(bucket.objects).hasSize(4).containsKey("logo.png");
            app.assertHas("report", 1);
        }
    }

    @Test
    @Tag("processes")
    @DisabledOnOs(value = OS.WINDOWS, disabledReason = "controls PostgreSQL with the commands of Unix")
    void aLaggingStandbyTakesOver(@TempDir Path folder) throws Exception {
        try (RestartableServer primary = new RestartableServer(folder.resolve("primary"));
                RestartableServer standby = primary.standby(folder.resolve("standby"))) {
            try (BucketService app = start(primary.settings())) {
                app.open("report", 1).close();
                standby.awaitReplicationOf(primary);
                standby.stopReplication();
                app.open("lost", 2);
                join(app.backend.delete("report"));
                app.passDays(1);
            }
            primary.stop();
            standby.execute("SELECT pg_promote()");
            try (BucketService app = start(standby.settings())) {
                app.open("lost", 2);
                app.passDays(100);
                assertThat(app.service.attachments().deleteUnknownKeys()).hasSize(1);
                app.assertHas("report", 1);
                app.assertHas("lost", 2);
            }
        }
    }
}
