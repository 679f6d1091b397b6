package dev.thalweg.service.internal.retention;

import static dev.thalweg.service.internal.retention.VersionedPlan.MAP;
import static dev.thalweg.service.internal.retention.VersionedPlan.PLAN;
import static dev.thalweg.service.internal.retention.VersionedPlan.get;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import dev.thalweg.container.Container;
import dev.thalweg.container.ReturnedWork;
import dev.thalweg.dds.Handle;
import dev.thalweg.dds.map.SharedMap;
import dev.thalweg.jvm.SharedDocument;
import dev.thalweg.schema.DocumentType;
import java.nio.file.Path;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** An erasure deletes the attachments that were deleted, but none whose edit is still to come. */
class ErasedAttachmentsTest {
    private static final byte[] PHOTO = "photo".getBytes(UTF_8);

    private final VersionedPlan plan = new VersionedPlan(VersionedPlan.at(null));
    private final SharedDocument<SharedMap> ada = get(plan.ada.open("plan", MAP));
    private final Handle photo = get(ada.uploadBlob(PHOTO));

    ErasedAttachmentsTest() throws Exception {}

    @AfterEach
    void stop() throws Exception {
        plan.close();
    }

    private void erase() {
        get(plan.backend.eraseHistory("plan"));
    }

    private void useAndDelete() {
        ada.edit(map -> map.set("file", photo.toJson()));
        get(ada.synced());
        ada.edit(map -> map.delete("file"));
        get(ada.synced());
    }

    @Test
    void aNewOneWaitsForItsEditThroughSeveralErasures() {
        ada.disconnect();
        ada.edit(map -> map.set("file", photo.toJson()));
        erase();
        VersionedPlan.write(get(plan.backend.open("plan", MAP)), "other");
        erase();

        ada.connect();
        get(ada.synced());

        assertThat(get(get(plan.backend.open("plan", MAP)).readBlob(photo))).isEqualTo(PHOTO);
    }

    @Test
    void oneThatAnErasureHasKeptIsErasedAfterItsDeletion() throws Exception {
        erase();
        useAndDelete();
        assertThat(plan.hasAttachment("photo")).isTrue();

        erase();

        assertThat(plan.hasAttachment("photo")).isFalse();
    }

    @Test
    void anUnusedOneIsErasedAfterADay() throws Exception {
        plan.store.forgetUploads(PLAN, Double.MAX_VALUE);

        erase();

        assertThat(plan.hasAttachment("photo")).isFalse();
    }

    @Test
    void returnedWorkKeepsOneThatIsErased(@TempDir Path folder) throws Exception {
        DocumentType<Container> type = DocumentType.of(MAP.schema());
        SharedDocument<Container> stored = get(plan.ada.open("plan", type, folder));
        stored.onReturnedWork(work -> {});
        get(stored.readBlob(photo));
        useAndDelete();
        stored.disconnect();
        stored.edit(container -> MAP.in(container).set("again", photo.toJson()));
        erase();
        assertThat(plan.hasAttachment("photo")).isFalse();
        stored.connect();
        VersionedPlan.until(() -> !stored.isDirty());
        stored.close();

        SharedDocument<Container> reopened = get(plan.ada.open("plan", type, folder));
        CompletableFuture<ReturnedWork<Container>> returned = new CompletableFuture<>();
        reopened.onReturnedWork(returned::complete);
        get(reopened.synced());
        Container work = get(returned).document();

        assertThat(get(reopened.<byte[]>ask((current, bytes) -> work.readBlob(photo, bytes)))).isEqualTo(PHOTO);
        reopened.close();
    }
}
