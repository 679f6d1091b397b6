package dev.thalweg.service.internal.retention;

import static dev.thalweg.service.internal.retention.VersionedPlan.assertFails;
import static dev.thalweg.service.internal.retention.VersionedPlan.at;
import static dev.thalweg.service.internal.retention.VersionedPlan.get;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowable;

import dev.thalweg.dds.string.SharedString;
import dev.thalweg.embedded.Tenant;
import dev.thalweg.embedded.TenantQuota;
import dev.thalweg.embedded.internal.Place;
import dev.thalweg.jvm.Author;
import dev.thalweg.jvm.FullQuota;
import dev.thalweg.jvm.ThalwegClient;
import dev.thalweg.protocol.Scopes;
import dev.thalweg.richtext.RichTexts;
import dev.thalweg.richtext.word.WordFiles;
import dev.thalweg.schema.DocumentType;
import dev.thalweg.server.Limit;
import dev.thalweg.server.storage.DocumentKey;
import dev.thalweg.service.internal.postgres.TestDatabase;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The files of a negotiation last as long as their document and its history, and only the backend reads them. */
class StoredWordFilesTest {
    private static final DocumentType<SharedString> TYPE = DocumentType
            .of(parts -> parts.object("text", SharedString.TYPE));
    private static final WordFiles<SharedString> PLAIN = WordFiles.of(TYPE, text -> text);
    private static final WordFiles<SharedString> WORD = PLAIN.withOriginals();
    private static final Author ADA = new Author("ada", "Ada");
    private static final DocumentKey FILES = new DocumentKey("acme", "thalweg#files:lease");
    private static final String TEXT = "The tenant pays the rent within thirty days of each invoice.";

    private final byte[] paper = paper();

    private static byte[] paper() {
        try (var service = ThalwegClient.inMemory()) {
            ThalwegClient client = service.client("bo");
            write(client, TEXT);
            return get(PLAIN.export(client, "lease")).bytes();
        }
    }

    private static void write(ThalwegClient client, String markdown) {
        try (var lease = get(client.open("lease", TYPE))) {
            lease.edit(text -> RichTexts.setMarkdown(text.collaborative(), markdown));
            get(lease.synced());
        }
    }

    @Test
    void onlyTheBackendOfTheTenantReadsThem() throws Exception {
        try (VersionedPlan plan = new VersionedPlan(at(null).multiTenant());
                ThalwegClient staff = VersionedPlan.remote(plan.service.address(),
                        List.of(Scopes.READ, Scopes.WRITE, Scopes.INTERNAL))) {
            get(WORD.create(plan.backend, "lease", paper));
            assertFails(WORD.redline(staff, "lease", ADA), 403, "scope");
            assertFails(WORD.redline(plan.ada, "lease", ADA), 403, "scope");
            ThalwegClient stranger = plan.service.tenants().create("acme-2").client();
            write(stranger, TEXT);
            assertFails(WORD.redline(stranger, "lease", ADA), 404, "no original");
            get(plan.backend.duplicate("lease", "copy", TYPE, text -> {}));
            assertFails(WORD.redline(plan.backend, "copy", ADA), 404, "no original");
            assertThat(get(plan.backend.documents()).toString()).doesNotContain("files");
        }
    }

    @Test
    void theySurviveCollectionAndARestartButNoErasure(@TempDir Path folder) throws Exception {
        byte[] sent;
        try (VersionedPlan plan = new VersionedPlan(at(new Place.Folder(folder)))) {
            get(WORD.create(plan.backend, "lease", paper));
            write(plan.backend, TEXT.replace("thirty", "sixty"));
            sent = get(WORD.redline(plan.backend, "lease", ADA)).bytes();
            plan.store.forgetUploads(FILES, Double.MAX_VALUE);
            assertThat(get(plan.backend.cleanup().removeUnusedAttachments(Duration.ZERO)).count()).isZero();
        }
        try (VersionedPlan plan = new VersionedPlan(at(new Place.Folder(folder)))) {
            assertThat(get(WORD.redline(plan.backend, "lease", ADA)).bytes()).isEqualTo(sent);
            get(plan.backend.eraseHistory("lease"));
            assertThat(plan.store.header(FILES)).isNull();
            assertFails(WORD.redline(plan.backend, "lease", ADA), 404, "erasure");

            get(WORD.receive(plan.backend, "lease", get(WORD.export(plan.backend, "lease")).bytes(), ADA));
            assertThat(get(WORD.hasOriginal(plan.backend, "lease"))).isTrue();
            get(plan.backend.delete("lease"));
            assertThat(plan.store.header(FILES)).isNull();
        }
    }

    @Test
    void anotherNodeReadsAndErasesThem() throws Exception {
        Place place = new Place.Database(TestDatabase.create());
        try (VersionedPlan one = new VersionedPlan(at(place).cluster("127.0.0.1", 0));
                VersionedPlan two = new VersionedPlan(at(place).cluster("127.0.0.1", 0))) {
            get(WORD.create(one.backend, "lease", paper));
            write(one.backend, TEXT.replace("thirty", "sixty"));
            byte[] sent = get(WORD.redline(two.backend, "lease", ADA)).bytes();
            assertThat(get(WORD.receive(one.backend, "lease", sent, ADA)).review().suggestions()).isZero();
            get(two.backend.eraseHistory("lease"));
            assertFails(WORD.redline(one.backend, "lease", ADA), 404, "erasure");
        }
    }

    @Test
    void aFileAboveALimitChangesNothing() throws Exception {
        try (VersionedPlan plan = new VersionedPlan(at(null).settings(
                settings -> settings.withLimits(settings.limits().with(Limit.MAX_ATTACHMENT, paper.length - 1))))) {
            assertFails(WORD.create(plan.backend, "lease", paper), 413, Integer.toString(paper.length - 1));
            int length = get(plan.backend.read("lease", TYPE, text -> text.collaborative().length()));
            assertThat(length).isZero();
            assertThat(get(WORD.hasOriginal(plan.backend, "lease"))).isFalse();
        }
    }

    @Test
    void aFullQuotaRefusesFilesButNoExport() throws Exception {
        try (VersionedPlan plan = new VersionedPlan(at(null).multiTenant())) {
            write(plan.backend, TEXT);
            Tenant acme = plan.service.tenants().get("acme");
            acme.setQuota(TenantQuota.DEFAULT.withBytes(acme.usage().bytes()));
            byte[] file = get(WORD.export(plan.backend, "lease")).bytes();
            assertThat(FullQuota.of(catchThrowable(() -> get(WORD.receive(plan.backend, "lease", file, ADA)))))
                    .contains(FullQuota.STORAGE);
            assertThat(get(WORD.hasOriginal(plan.backend, "lease"))).isFalse();
        }
    }
}
