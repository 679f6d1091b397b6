package dev.thalweg.service.internal.retention;

import static dev.thalweg.service.CommandResult.ends;
import static dev.thalweg.service.internal.retention.VersionedPlan.MAP;
import static dev.thalweg.service.internal.retention.VersionedPlan.PLAN;
import static dev.thalweg.service.internal.retention.VersionedPlan.age;
import static dev.thalweg.service.internal.retention.VersionedPlan.assertFails;
import static dev.thalweg.service.internal.retention.VersionedPlan.assertHas;
import static dev.thalweg.service.internal.retention.VersionedPlan.at;
import static dev.thalweg.service.internal.retention.VersionedPlan.get;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.thalweg.embedded.internal.Place;
import dev.thalweg.embedded.internal.export.AlreadyImportedException;
import dev.thalweg.embedded.internal.export.ExportReader;
import dev.thalweg.embedded.internal.export.ExportWriter;
import dev.thalweg.jvm.NamedVersion;
import dev.thalweg.jvm.ServiceException;
import dev.thalweg.server.storage.DocumentKey;
import dev.thalweg.server.storage.internal.NamedVersions;
import dev.thalweg.server.storage.internal.StagedObjects;
import dev.thalweg.service.internal.copy.DocumentReader;
import dev.thalweg.service.internal.postgres.TestDatabase;
import dev.thalweg.storage.internal.SummaryStore;
import java.io.BufferedReader;
import java.io.StringReader;
import java.io.StringWriter;
import java.nio.file.Path;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Named versions in backups, copies and exports. */
class CopiedVersionsTest {
    @TempDir
    Path folder;

    private static String export(VersionedPlan plan, int last) throws Exception {
        StringWriter file = new StringWriter();
        ExportWriter.write(plan.store, PLAN, last, file);
        return file.toString();
    }

    private static void importAs(VersionedPlan plan, String file, String id) throws Exception {
        ExportReader.read(plan.store, new BufferedReader(new StringReader(file)), new DocumentKey("acme", id));
    }

    @Test
    void areRestoredAndCopiedWithoutTheirOperations() throws Exception {
        Place source = new Place.Folder(folder.resolve("source"));
        Place target = new Place.Database(TestDatabase.create());
        Path backup = folder.resolve("backup");
        NamedVersion draft;
        NamedVersion review;
        try (VersionedPlan plan = new VersionedPlan(at(source))) {
            draft = plan.save("draft");
            review = plan.save("review");
            plan.write("final");
            age(plan.store);
            ends(0, "backup", source, backup);
            get(plan.backend.deleteVersion("plan", draft.id()));
        }
        ends(0, "restore", backup, target);
        try (VersionedPlan plan = new VersionedPlan(at(target))) {
            plan.assertVersions("plan", review, draft);
        }

        ends(0, "copy", source, target, "--compare");
        try (VersionedPlan plan = new VersionedPlan(at(target))) {
            plan.assertVersions("plan", review);
            get(plan.ada.saveVersion("plan", "only here"));
        }
        assertThat(ends(1, "copy", source, target)).contains("named versions were changed in the target");
    }

    @Test
    void areExportedUpToTheLastOperation() throws Exception {
        try (VersionedPlan plan = new VersionedPlan(at(new Place.Folder(folder)))) {
            int sketch = plan.write("sketch");
            NamedVersion draft = plan.save("draft");
            NamedVersion review = plan.save("review");
            plan.write("final");
            assertThat(export(plan, sketch)).contains("\"version\":1").doesNotContain("namedVersions");
            importAs(plan, export(plan, draft.sequenceNumber()), "earlier");
            plan.assertVersions("earlier", draft);

            age(plan.store);
            String file = export(plan, -1);
            importAs(plan, file, "later");
            plan.assertVersions("later", review, draft);
            assertThatThrownBy(() -> importAs(plan, file, "later")).isInstanceOf(AlreadyImportedException.class);
            get(plan.backend.deleteVersion("later", draft.id()));
            plan.assertVersions("plan", review, draft);

            String without = file.replaceFirst(",\"namedVersions\":\"\\w+\"", "");
            assertThatThrownBy(() -> importAs(plan, without, "cut")).hasMessageContaining("damaged");
            String other = file.replaceFirst("(\"namedVersions\":\")\\w+", "$1" + "0".repeat(40));
            assertThatThrownBy(() -> importAs(plan, other, "cut"))
                    .hasMessageContaining("of a named version is missing");
        }
    }

    @Test
    void areExportedWithAnErasedHistory() throws Exception {
        try (VersionedPlan plan = new VersionedPlan(at(null))) {
            plan.save("draft");
            NamedVersion review = plan.save("review");
            plan.write("final");
            get(plan.backend.eraseHistory("plan", review.sequenceNumber()));
            importAs(plan, export(plan, -1), "later");
            plan.assertVersions("later", review);
            VersionedPlan.assertHas(plan.ada.openExisting("later", VersionedPlan.MAP), "final");

            get(plan.backend.eraseHistory("plan"));
            importAs(plan, export(plan, -1), "latest");
            try (var imported = get(plan.ada.openExisting("latest", VersionedPlan.MAP))) {
                VersionedPlan.write(imported, "continued");
            }
            VersionedPlan.assertHas(plan.ada.openExisting("latest", VersionedPlan.MAP), "continued");
        }
    }

    @Test
    void damageIsReportedAndADamagedVersionCanBeDeleted() throws Exception {
        try (VersionedPlan plan = new VersionedPlan(at(null))) {
            NamedVersion draft = plan.save("draft");
            NamedVersion review = plan.save("review");
            plan.write("final");
            age(plan.store);
            lose(plan, new SummaryStore(new StagedObjects(plan.store, PLAN)).commit(draft.id()).tree());

            assertThat(new DocumentReader(plan.store, PLAN).verify()).singleElement().asString().contains("\"draft\"",
                    draft.id());
            assertThatThrownBy(() -> export(plan, -1)).hasMessageContaining("a named version lacks the object");
            assertThatThrownBy(() -> get(plan.ada.openAt("plan", draft.sequenceNumber(), MAP)))
                    .hasCauseInstanceOf(ServiceException.class);
            assertFails(plan.ada.saveVersion("plan", "again", draft.sequenceNumber()), 410, "is not stored");
            get(plan.backend.deleteVersion("plan", draft.id()));
            assertThat(new DocumentReader(plan.store, PLAN).verify()).isEmpty();
            plan.assertVersions("plan", review);

            lose(plan, plan.store.ref(PLAN, NamedVersions.REF));
            assertThat(new DocumentReader(plan.store, PLAN).verify()).singleElement().asString()
                    .contains("the list of its named versions");
            assertFails(plan.backend.saveVersion("plan", "new"), 500, "damaged");
            assertHas(plan.ada.openExisting("plan", MAP), "final");
        }
    }

    private static void lose(VersionedPlan plan, String object) throws Exception {
        assertThat(plan.store.deleteObjects(PLAN, List.of(object), Set.copyOf(plan.store.commits(PLAN)))).isTrue();
    }
}
