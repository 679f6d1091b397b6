package dev.thalweg.service.attachments;

import static dev.thalweg.service.attachments.BucketService.MAP;
import static dev.thalweg.service.attachments.BucketService.attach;
import static dev.thalweg.service.attachments.BucketService.photo;
import static dev.thalweg.testkit.async.Futures.join;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import dev.thalweg.dds.Handle;
import dev.thalweg.dds.map.SharedMap;
import dev.thalweg.jvm.InsecureTokenProvider;
import dev.thalweg.jvm.SharedDocument;
import dev.thalweg.jvm.ThalwegClient;
import dev.thalweg.s3.S3AttachmentStore;
import dev.thalweg.server.storage.AttachmentStore;
import dev.thalweg.service.CommandResult;
import dev.thalweg.service.ServiceProcess;
import dev.thalweg.service.internal.postgres.PostgresSettings;
import dev.thalweg.service.internal.postgres.TestDatabase;
import java.io.IOException;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.Statement;
import java.time.Duration;
import java.util.List;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import software.amazon.awssdk.services.s3.S3Client;
import software.amazon.awssdk.services.s3.model.BucketVersioningStatus;
import software.amazon.awssdk.services.s3.model.ObjectVersion;

/** The store, the production jar and its commands with a real S3 server. */
@Tag("interop")
class SeaweedFsTest {
    private static SeaweedFs s3;

    @BeforeAll
    static void start(@TempDir Path folder) throws IOException {
        s3 = new SeaweedFs(folder);
    }

    @AfterAll
    static void stop() {
        if (s3 != null) {
            s3.close();
        }
    }

    private static String run(String prefix, int status, Object... arguments) {
        CommandResult result = CommandResult.of(s3.environment(prefix), arguments);
        assertThat(result.status()).as(result.output()).isEqualTo(status);
        return result.output();
    }

    @Test
    void aStoreStaysWithinItsPrefix() throws IOException {
        s3.store("app/staging").put("a", photo(2));
        s3.store("apple").put("a", photo(2));
        try (S3Client own = s3.clientOfApplication()) {
            for (AttachmentStore store : List.of(s3.store("app"),
                    new S3AttachmentStore(own, SeaweedFs.BUCKET, "app/"))) {
                store.put("a", photo(1));
                assertThat(store.copy("a", "b")).isTrue();
                assertThat(store.copy("missing", "c")).isFalse();
                assertThat(store.list("")).containsExactly("a", "b");
                assertThat(store.list("a")).containsExactly("b");
                assertThat(store.list("b")).isEmpty();
                store.delete("a");
                store.delete("a");
                assertThat(store.open("a")).isNull();
                assertThat(store.open("b")).hasBinaryContent(photo(1));
            }
        }
    }

    @Test
    void onlyAnErasureDeletesVersions() throws IOException {
        String bucket = "versioned";
        s3.client.createBucket(request -> request.bucket(bucket));
        s3.client.putBucketVersioning(request -> request.bucket(bucket)
                .versioningConfiguration(versioning -> versioning.status(BucketVersioningStatus.ENABLED)));
        AttachmentStore store = new S3AttachmentStore(s3.client, bucket, "app");
        await().atMost(Duration.ofMinutes(1)).ignoreExceptions().untilAsserted(() -> store.put("a", photo(1)));
        store.put("a", photo(1));
        store.put("ab", photo(2));
        store.delete("a");
        store.delete("ab");

        assertThat(store.erase("a")).isTrue();

        assertThat(s3.client.listObjectVersions(request -> request.bucket(bucket)).versions())
                .map(ObjectVersion::key).containsExactly("app/ab");
        assertThat(store.open("a")).isNull();
        assertThat(s3.store("plain").erase("a")).isTrue();
    }

    @Test
    void aWrongKeyOrBucketIsNoMissingAttachment() {
        try (S3Client wrong = s3.client("another-secret")) {
            assertThatThrownBy(() -> new S3AttachmentStore(wrong, SeaweedFs.BUCKET, "app").open("a"))
                    .hasMessage("S3 has answered 403 SignatureDoesNotMatch");
        }
        assertThatThrownBy(() -> new S3AttachmentStore(s3.client, "absent", "app").open("a"))
                .hasMessage("S3 has answered 404 NoSuchBucket");
    }

    @Test
    void invalidSettingsAreNamed() {
        assertThat(run("app", 2, "--memory")).contains("--s3-bucket needs --database");
        assertThat(run("", 2, "--memory")).contains("--s3-prefix");
        assertThat(run("a/../b", 2, "--memory")).contains("'a/../b'");
        assertThat(run("app", 2, "--memory", "--s3-deletion-delay", "3M")).contains("months");
    }

    @Test
    void backupsAndExportsHaveTheBytes(@TempDir Path folder) throws Exception {
        Path backup = folder.resolve("backup");
        Path export = folder.resolve("report.json");
        try (BucketService app = new BucketService(s3.store("live"))) {
            String url = app.database.url();
            app.open("report", 1, 2);
            run("live", 0, "verify", url);
            assertThat(CommandResult.ends(1, "backup", url, backup)).contains("name no bucket");
            assertThat(run("typo", 1, "backup", url, backup)).contains("not the bucket and prefix");
            run("live", 0, "backup", url, backup);
            run("live", 0, "export", url, "tinylicious/report", export);

            AttachmentStore store = s3.store("live");
            store.delete(store.list("").getFirst());
            assertThat(run("live", 1, "verify", url)).contains("missing or damaged in the bucket");
            assertThat(run("live", 1, "export", url, "tinylicious/report", folder.resolve("incomplete.json")))
                    .contains("Not exported: the attachment");
            String forgotten = "attachment-" + UUID.randomUUID();
            store.put(forgotten, photo(3));
            assertThat(run("live", 0, "attachments", "list-unknown", url)).contains(forgotten, "Found 1 ");
            assertThat(run("live", 0, "attachments", "delete-unknown", url)).contains(forgotten, "Deleted 1 ");
            assertThat(store.open(forgotten)).isNull();
        }
        PostgresSettings staging = TestDatabase.create();
        CommandResult.ends(0, "restore", backup, staging.url());
        CommandResult.ends(0, "import", staging.url(), export, "--as", "tinylicious/imported");
        try (BucketService app = new BucketService(staging, builder -> builder.attachments(s3.store("staging")))) {
            for (String action : List.of("to-bucket", "to-database")) {
                assertThat(run("staging", 0, "attachments", action, staging.url())).contains("Moved 4 attachments");
                assertThat(app.photosInDatabase()).isEqualTo(action.equals("to-bucket") ? 0 : 4);
                app.assertHas("report", 1, 2);
                app.assertHas("imported", 1, 2);
            }
        }
    }

    @Test
    void aServiceIsKilledBetweenAnUploadAndItsRow() throws Exception {
        PostgresSettings database = TestDatabase.create();
        AttachmentStore store = s3.store("killed");
        try (ServiceProcess service = ServiceProcess.start(s3.environment("killed"), "--database", database.url(),
                "--port", "0", "--metrics", "off", "--no-console");
                ThalwegClient ada = ThalwegClient.at(service.address(), new InsecureTokenProvider("12345", "Ada"));
                Connection lock = TestDatabase.plain(database).getConnection();
                Statement statement = lock.createStatement()) {
            SharedDocument<SharedMap> report = join(ada.open("report", MAP));
            attach(report, 1);
            lock.setAutoCommit(false);
            statement.execute("LOCK TABLE thalweg.upload");
            CompletableFuture<Handle> upload = report.uploadBlob(photo(2));
            // Two attachments, and the marker and the claim of the database.
            await().atMost(Duration.ofMinutes(1)).until(() -> store.list("").size() == 4);
            assertThat(upload).isNotDone();
            service.process().kill();
        }
        try (BucketService app = new BucketService(database, builder -> builder.attachments(store))) {
            app.open("report", 2);
            assertThat(store.list("")).hasSize(5);
            app.passDays(36);
            assertThat(store.list("")).hasSize(4);
            app.assertHas("report", 1, 2);
        }
    }
}
