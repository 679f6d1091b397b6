package dev.thalweg.service.attachments;

import static dev.thalweg.service.attachments.BucketService.MAP;
import static dev.thalweg.service.attachments.BucketService.attach;
import static dev.thalweg.service.attachments.BucketService.photo;
import static dev.thalweg.service.attachments.BucketService.read;
import static dev.thalweg.testkit.async.Futures.join;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import dev.thalweg.dds.map.SharedMap;
import dev.thalweg.embedded.Tenant;
import dev.thalweg.embedded.TenantQuota;
import dev.thalweg.jvm.SharedDocument;
import dev.thalweg.service.internal.postgres.TestDatabase;
import dev.thalweg.storage.GitBlob;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.OutputStream;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CountDownLatch;
import org.junit.jupiter.api.Test;

/** Quotas, exports and deletions of tenants include the bucket. */
class BucketTenantsTest {
    private final MemoryBucket bucket = new MemoryBucket();

    private BucketService start() throws Exception {
        return new BucketService(TestDatabase.create(), builder -> builder.multiTenant().attachments(bucket));
    }

    @Test
    void theQuotaCountsBytesInTheBucketUntilTheirDocumentIsDeleted() throws Exception {
        try (BucketService app = start()) {
            Tenant acme = app.service.tenants().create("acme", TenantQuota.DEFAULT.withBytes(500_000));
            SharedDocument<SharedMap> notes = join(acme.client().open("notes", MAP));
            attach(join(acme.client().open("report", MAP)), 1, 2);
            assertThatThrownBy(() -> attach(notes, 3)).hasMessageContaining("quota");
            assertThatThrownBy(() -> join(acme.client().duplicate("report", "copy", MAP, map -> {})))
                    .hasMessageContaining("quota");
            assertThat(bucket.attachments()).hasSize(2);
            assertThat(acme.usage().bytes()).isBetween(400_000L, 450_000L);

            join(acme.client().delete("report"));
            attach(notes, 3);
            assertThat(acme.usage().bytes()).isBetween(200_000L, 250_000L);
        }
    }

    @Test
    void aSlowUploadDelaysNoOtherWriteUnderAQuota() throws Exception {
        try (BucketService app = start()) {
            Tenant acme = app.service.tenants().create("acme", TenantQuota.DEFAULT.withBytes(500_000));
            CountDownLatch begun = new CountDownLatch(1);
            CountDownLatch released = new CountDownLatch(1);
            bucket.at("put", (step, key) -> {
                bucket.fault = MemoryBucket.NONE;
                begun.countDown();
                released.await();
            });
            var slow = join(acme.client().open("report", MAP)).uploadBlob(photo(1));
            begun.await();

            SharedDocument<SharedMap> notes = join(acme.client().open("notes", MAP));
            attach(notes, 2);
            assertThatThrownBy(() -> attach(notes, 3)).hasMessageContaining("quota");

            assertThat(slow).isNotDone();
            released.countDown();
            join(slow);
        }
    }

    @Test
    void erasuresDeleteVersionsOrSayThatTheyRemainAndOtherDeletionsKeepThem() throws Exception {
        try (BucketService app = start()) {
            SharedDocument<SharedMap> report = app.open("report", 1, 2);
            report.edit(map -> map.delete("photo1"));
            join(report.synced());
            bucket.mayDeleteVersions = false;
            assertThat(join(app.backend.eraseHistory("report")).retainedAttachments()).isEqualTo(1);
            assertThat(app.service.warnings()).singleElement().asString().contains("noncurrent versions");
            assertThat(join(app.backend.cleanup().eraseDocument("report"))).isEqualTo(2);
            assertThat(bucket.attachments()).isEmpty();

            bucket.mayDeleteVersions = true;
            assertThat(join(app.backend.cleanup().eraseDocument("report"))).isZero();
            Tenant acme = app.service.tenants().create("acme");
            attach(join(acme.client().open("report", MAP)), 3);
            acme.delete();
            assertThat(bucket.versions).isEmpty();

            app.open("notes", 4);
            join(app.backend.delete("notes"));
            assertThat(bucket.attachments()).hasSize(1);
            app.passDays(36);
            assertThat(bucket.attachments()).isEmpty();
            assertThat(bucket.versions).hasSize(1);
        }
    }

    @Test
    void anExportNamesEachLostAttachment() throws Exception {
        try (BucketService app = start()) {
            app.open("report", 1, 2);
            join(app.backend.saveVersion("report", "Draft"));
            app.open("notes", 3);
            bucket.attachments().forEach(bucket.objects::remove);
            app.open("report", 4);
            List<String> missing = new ArrayList<>();

            app.service.tenants().get("tinylicious").exportTo(OutputStream.nullOutputStream(),
                    (document, attachment) -> missing.add(document + " " + attachment));

            assertThat(missing).containsExactlyInAnyOrder("report " + new GitBlob(photo(1)).id(),
                    "report " + new GitBlob(photo(2)).id(), "notes " + new GitBlob(photo(3)).id());
        }
    }

    @Test
    void aTemplateOfAnotherTenantGetsItsOwnBytesInTheBucket() throws Exception {
        try (BucketService app = start()) {
            app.open("template", 1);
            Tenant acme = app.service.tenants().create("acme");
            join(app.backend.duplicate("template", acme.client(), "report", MAP, map -> {}));
            await().until(() -> app.photosInDatabase() == 0);
            assertThat(bucket.attachments()).hasSize(2);
            assertThat(read(acme.client(), "report", 1)).isEqualTo(photo(1));
            acme.delete();
            assertThat(bucket.attachments()).hasSize(1);
            app.assertHas("template", 1);
        }
    }

    @Test
    void anExportHasTheBytesAndADeletionRemovesThemDespiteAnOutage() throws Exception {
        try (BucketService app = start()) {
            app.open("report", 1);
            join(app.backend.delete("report"));
            Tenant acme = app.service.tenants().create("acme");
            attach(join(acme.client().open("report", MAP)), 2);
            attach(join(acme.client().open("old", MAP)), 3);
            join(acme.client().delete("old"));
            ByteArrayOutputStream zip = new ByteArrayOutputStream();
            acme.exportTo(zip);

            bucket.fault = MemoryBucket.DOWN;
            assertThatThrownBy(() -> acme.exportTo(OutputStream.nullOutputStream())).hasMessageContaining("bucket");
            assertThatThrownBy(acme::delete).hasMessageContaining("bucket");
            bucket.fault = MemoryBucket.NONE;
            await().ignoreExceptions().untilAsserted(acme::delete);
            assertThat(bucket.attachments()).map(bucket.objects::get).containsExactly(photo(1));
            assertThat(app.sql("SELECT count(*) FROM thalweg.attachment_key WHERE tenant = 'acme'")).isEqualTo("0");

            Tenant again = app.service.tenants().create("acme");
            again.importFrom(new ByteArrayInputStream(zip.toByteArray()));
            await().until(() -> app.photosInDatabase() == 0);
            assertThat(read(again.client(), "report", 2)).isEqualTo(photo(2));
        }
    }
}
