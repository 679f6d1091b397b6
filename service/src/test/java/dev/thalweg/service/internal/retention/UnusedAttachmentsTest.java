package dev.thalweg.service.internal.retention;

import static dev.thalweg.service.internal.retention.VersionedPlan.MAP;
import static dev.thalweg.service.internal.retention.VersionedPlan.PLAN;
import static dev.thalweg.service.internal.retention.VersionedPlan.assertFails;
import static dev.thalweg.service.internal.retention.VersionedPlan.assertHas;
import static dev.thalweg.service.internal.retention.VersionedPlan.at;
import static dev.thalweg.service.internal.retention.VersionedPlan.get;
import static dev.thalweg.service.internal.retention.VersionedPlan.until;
import static dev.thalweg.service.internal.retention.VersionedPlan.write;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.catchThrowable;

import dev.thalweg.container.RejectedEdit;
import dev.thalweg.dds.Handle;
import dev.thalweg.dds.map.SharedMap;
import dev.thalweg.dds.tree.TreeContent;
import dev.thalweg.embedded.Tenant;
import dev.thalweg.embedded.TenantQuota;
import dev.thalweg.embedded.internal.Place;
import dev.thalweg.json.JsonObject;
import dev.thalweg.json.JsonValue;
import dev.thalweg.jvm.FullQuota;
import dev.thalweg.jvm.NamedVersion;
import dev.thalweg.jvm.RemovedAttachments;
import dev.thalweg.jvm.SharedDocument;
import dev.thalweg.jvm.ThalwegClient;
import dev.thalweg.protocol.Scopes;
import dev.thalweg.server.internal.ServerAccess;
import dev.thalweg.server.internal.session.DocumentTask;
import dev.thalweg.server.storage.DocumentKey;
import dev.thalweg.server.storage.StoreWrite;
import dev.thalweg.server.storage.Version;
import dev.thalweg.server.storage.internal.StagedObjects;
import dev.thalweg.service.internal.copy.DocumentReader;
import dev.thalweg.service.internal.postgres.TestDatabase;
import dev.thalweg.storage.GitBlob;
import dev.thalweg.storage.internal.SummaryStore;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A customer frees the space of attachments that only the history holds, and loses nothing else. */
class UnusedAttachmentsTest {
    private static final int SIZE = 300_000;

    private static String photo(char letter) {
        return String.valueOf(letter).repeat(SIZE);
    }

    private static void attach(SharedDocument<SharedMap> document, String content) {
        Handle file = get(document.uploadBlob(GitBlob.of(content).body()));
        document.edit(map -> map.set("file", file.toJson()));
        get(document.synced());
    }

    private static void passADay(VersionedPlan plan) throws Exception {
        for (DocumentKey key : plan.store.documents(null, 100)) {
            plan.store.forgetUploads(key, Double.MAX_VALUE);
        }
    }

    private static RemovedAttachments remove(VersionedPlan plan, Duration unusedFor) throws Exception {
        passADay(plan);
        return get(plan.backend.cleanup().removeUnusedAttachments("plan", unusedFor));
    }

    @ParameterizedTest
    @ValueSource(strings = {"memory", "sqlite", "postgresql"})
    void aTenantWithAFullQuotaFreesSpace(String kind, @TempDir Path folder) throws Exception {
        Place place = kind.equals("memory") ? null
                : kind.equals("sqlite") ? new Place.Folder(folder) : new Place.Database(TestDatabase.create());
        try (VersionedPlan plan = new VersionedPlan(at(place).multiTenant());
                ThalwegClient manager = VersionedPlan.remote(plan.service.address(),
                        List.of(Scopes.READ, Scopes.MANAGE))) {
            Tenant other = plan.service.tenants().create("acme-2");
            write(get(other.client().open("plan", MAP)), "old");
            write(get(other.client().open("plan", MAP)), "new");
            Tenant acme = plan.service.tenants().get("acme");
            acme.setQuota(TenantQuota.DEFAULT.withBytes(1_400_000).withDocuments(2));
            SharedDocument<SharedMap> ada = get(plan.ada.open("plan", MAP));
            attach(ada, photo('a'));
            attach(ada, photo('b'));
            SharedDocument<SharedMap> album = get(plan.ada.open("album", MAP));
            attach(album, photo('c'));
            attach(album, photo('d'));
            Throwable refusal = catchThrowable(() -> attach(ada, photo('e')));
            assertThat(FullQuota.of(refusal)).contains(FullQuota.STORAGE);
            assertThat(refusal).hasMessageContaining("history");
            assertThat(FullQuota.of(catchThrowable(() -> get(plan.ada.open("third", MAP)))))
                    .contains(FullQuota.DOCUMENTS);
            assertThat(FullQuota.of(catchThrowable(() -> get(plan.ada.openExisting("third", MAP))))).isEmpty();
            assertThat(acme.usage().unusedAttachmentBytes()).isEqualTo(2L * SIZE);
            assertThat(get(manager.cleanup().removeUnusedAttachments(Duration.ZERO)).count()).as("uploaded today")
                    .isZero();

            passADay(plan);
            RemovedAttachments removed = get(manager.cleanup().removeUnusedAttachments(Duration.ZERO));

            assertThat(List.of(removed.count(), removed.bytes())).containsExactly(2L, 2L * SIZE);
            assertThat(acme.usage().unusedAttachmentBytes()).isZero();
            assertThat(other.usage().unusedAttachmentBytes()).isEqualTo(3);
            assertThat(plan.hasAttachment(photo('a'))).isFalse();
            assertThat(plan.hasAttachment(photo('b'))).isTrue();
            attach(ada, photo('e'));
            attach(ada, photo('a'));
            assertThat(new DocumentReader(plan.store, PLAN).verify()).isEmpty();
            assertThat(get(ada.readBlob(ada.read(map -> Handle.read(map.get("file")))))).hasSize(SIZE);
        }
    }

    @Test
    void theRestOfTheHistoryStaysUsable() throws Exception {
        try (VersionedPlan plan = new VersionedPlan(at(null).multiTenant())) {
            NamedVersion named = plan.save("named");
            int earlier = plan.write("earlier");
            plan.write("latest");

            assertThat(remove(plan, Duration.ZERO).count()).isEqualTo(1);

            plan.assertVersions("plan", named);
            assertHas(plan.ada.open("plan", MAP), "latest");
            get(plan.ada.saveVersion("plan", "afterwards", earlier));
            SharedDocument<SharedMap> past = get(plan.ada.openAt("plan", earlier, MAP));
            assertThat(past.<JsonValue>read(map -> map.get("text"))).isEqualTo(JsonValue.of("earlier"));
            assertFails(past.readBlob(past.read(map -> Handle.read(map.get("file")))), 404, "");
            assertThat(new DocumentReader(plan.store, PLAN).verify()).isEmpty();

            ByteArrayOutputStream zip = new ByteArrayOutputStream();
            plan.service.tenants().get("acme").exportTo(zip, (document, id) -> assertThat(id).as("missing").isNull());
            Tenant successor = plan.service.tenants().create("successor");
            successor.importFrom(new ByteArrayInputStream(zip.toByteArray()));
            assertHas(successor.client().open("plan", MAP), "latest");

            get(plan.ada.restore("plan", earlier));
            assertThat(get(plan.ada.<SharedMap, JsonValue>read("plan", MAP, map -> map.get("text"))))
                    .isEqualTo(JsonValue.of("earlier"));
            get(plan.ada.restore("plan", named.sequenceNumber()));
            get(plan.backend.eraseHistory("plan"));
            assertHas(plan.ada.open("plan", MAP), "named");
        }
    }

    @Test
    void whatWasUsedWithinTheTimeStays() throws Exception {
        try (VersionedPlan plan = new VersionedPlan(at(null))) {
            SharedDocument<SharedMap> ada = get(plan.ada.open("plan", MAP));
            write(ada, "returns briefly");
            JsonValue returning = ada.read(map -> map.get("file"));
            write(ada, "old");
            write(ada, "recent");
            long since = System.currentTimeMillis();
            until(() -> System.currentTimeMillis() > since + 3000);
            ada.edit(map -> map.set("file", returning));
            write(ada, "brief");
            write(ada, "latest");

            assertThat(remove(plan, Duration.ofHours(1)).count()).isZero();
            // The service reads its clock later than this test, by less than the pause.
            assertThat(remove(plan, Duration.ofMillis(System.currentTimeMillis() - since)).count()).isEqualTo(1);
            assertThat(plan.hasAttachment("old")).isFalse();
            assertThat(remove(plan, Duration.ZERO).count()).isEqualTo(3);
        }
    }

    @Test
    void anEditThatBringsARemovedOneBackIsRejected() throws Exception {
        try (VersionedPlan plan = new VersionedPlan(at(null))) {
            SharedDocument<SharedMap> ada = get(plan.ada.open("plan", MAP));
            write(ada, "old");
            JsonValue old = ada.read(map -> map.get("file"));
            write(ada, "new");
            CompletableFuture<RejectedEdit> rejected = new CompletableFuture<>();
            var unused = ada.onRejectedEdit(rejected::complete);
            ada.disconnect();
            ada.edit(map -> map.set("file", old));

            assertThat(remove(plan, Duration.ZERO).count()).isEqualTo(1);
            ada.connect();

            assertThat(get(rejected).reason()).contains("removed for good");
            assertHas(plan.backend.open("plan", MAP), "new");
        }
    }

    @Test
    void allOtherContentAndOfflineEditsSurviveAlsoInALockedDocument() throws Exception {
        try (VersionedPlan plan = new VersionedPlan(at(null))) {
            SharedDocument<Dossier> ada = Dossier.open(plan.ada);
            JsonValue inText = get(ada.uploadBlob(GitBlob.of("in a text").body())).toJson();
            JsonValue inCard = get(ada.uploadBlob(GitBlob.of("in a card").body())).toJson();
            var unusedPoint = Dossier.edit(ada, dossier -> {
                dossier.text().annotateRange(0, 4, JsonObject.of("picture", inText));
                SharedMap card = dossier.objects().create(SharedMap.TYPE);
                card.set("picture", inCard);
                dossier.values().set("kept", dossier.objects().handle(card).toJson());
            });
            SharedDocument<Dossier> offline = Dossier.open(plan.backend);
            var unused = Dossier.addAndDeleteSecrets(ada, () -> {
                until(() -> offline.read(dossier -> dossier.values().has("card")));
                offline.disconnect();
            });
            offline.edit(dossier -> {
                dossier.text().insertText(dossier.text().getText().length(), "4711");
                dossier.list().root().add(TreeContent.of("offline"));
            });
            get(plan.backend.lock("plan"));

            assertThat(remove(plan, Duration.ZERO).count()).isEqualTo(1);

            assertThat(plan.hasAttachment("secret-attachment ".repeat(50))).isFalse();
            assertFails(get(plan.ada.open("plan", Dossier.TYPE)).uploadBlob(new byte[1]), 403, "");
            get(plan.backend.unlock("plan"));
            offline.connect();
            get(offline.synced());
            int merged = offline.sequenceNumber();
            get(ServerAccess.run(plan.service.server(), PLAN, DocumentTask.OpenDocument::summarize));
            until(() -> Version.latest(plan.store, PLAN).sequenceNumber() >= merged);
            SharedDocument<Dossier> later = Dossier.open(plan.ada);
            assertThat(later.<String>read(dossier -> dossier.text().getText())).isEqualTo("Gate code: 4711");
            assertThat(later.<Integer>read(dossier -> dossier.list().root().size())).isEqualTo(2);
            assertThat(get(later.readBlob(Handle.read(inText)))).isNotEmpty();
            assertThat(get(later.readBlob(Handle.read(inCard)))).isNotEmpty();
        }
    }

    @Test
    void bytesThatAnInterruptedRemovalHasLeftAreDeleted() throws Exception {
        try (VersionedPlan plan = new VersionedPlan(at(null))) {
            plan.write("old");
            plan.write("new");
            var unused = remove(plan, Duration.ZERO);
            plan.store.write(List.of(new StoreWrite.Put(PLAN, List.of(GitBlob.of("old")))));

            assertThat(remove(plan, Duration.ZERO).count()).isEqualTo(1);
            assertThat(plan.hasAttachment("old")).isFalse();
        }
    }

    @Test
    void oneWithTheBytesOfAPartOfASummaryStays() throws Exception {
        try (VersionedPlan plan = new VersionedPlan(at(null))) {
            int first = plan.write("first");
            SummaryStore objects = new SummaryStore(new StagedObjects(plan.store, PLAN));
            SharedDocument<SharedMap> ada = get(plan.ada.open("plan", MAP));
            for (SummaryStore.Listed part : objects.list(Version.latest(plan.store, PLAN).commit().tree(), true)) {
                if (!part.folder() && !part.path().equals(".blobs/0")) {
                    get(ada.uploadBlob(objects.blob(part.id()).body()));
                }
            }
            write(ada, "second");

            assertThat(remove(plan, Duration.ZERO).count()).isEqualTo(1);
            assertThat(get(plan.ada.openAt("plan", first, MAP)).<JsonValue>read(map -> map.get("text")))
                    .isEqualTo(JsonValue.of("first"));
        }
    }

    @Test
    void invalidRequestsAreRefused() throws Exception {
        try (VersionedPlan plan = new VersionedPlan(at(null))) {
            assertFails(plan.backend.cleanup().removeUnusedAttachments("plan", Duration.ZERO), 404, "plan");
            assertFails(plan.ada.cleanup().removeUnusedAttachments(Duration.ZERO), 403, Scopes.MANAGE);
            assertFails(plan.ada.cleanup().eraseDocument("plan"), 403, Scopes.MANAGE);
            assertThatThrownBy(() -> get(plan.backend.cleanup().removeUnusedAttachments(Duration.ofDays(-1))))
                    .hasMessageContaining("PT-24H");
        }
    }

    @Test
    @Tag("slow")
    void eitherInstanceRemovesThemWhileAUserEdits() throws Exception {
        Place place = new Place.Database(TestDatabase.create());
        try (VersionedPlan one = new VersionedPlan(at(place).cluster("127.0.0.1", 0));
                VersionedPlan two = new VersionedPlan(at(place).cluster("127.0.0.1", 0))) {
            SharedDocument<SharedMap> ada = get(one.ada.open("plan", MAP));
            write(ada, "first");
            for (VersionedPlan instance : List.of(one, two)) {
                write(ada, instance.service.address());
                passADay(instance);
                var removal = instance.backend.cleanup().removeUnusedAttachments("plan", Duration.ZERO);
                int edits = 0;
                while (!removal.isDone()) {
                    JsonValue count = JsonValue.of(++edits);
                    ada.edit(map -> map.set("count", count));
                    get(ada.synced());
                }
                assertThat(get(removal).count()).isEqualTo(1);
                assertThat(get(instance.backend.<SharedMap, JsonValue>read("plan", MAP, map -> map.get("count"))))
                        .isEqualTo(JsonValue.of(edits));
                assertHas(two.ada.open("plan", MAP), instance.service.address());
            }
        }
    }
}
