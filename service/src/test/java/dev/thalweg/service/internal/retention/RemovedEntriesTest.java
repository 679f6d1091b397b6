package dev.thalweg.service.internal.retention;

import static dev.thalweg.service.internal.retention.VersionedPlan.PLAN;
import static dev.thalweg.service.internal.retention.VersionedPlan.at;
import static dev.thalweg.service.internal.retention.VersionedPlan.get;
import static dev.thalweg.service.internal.retention.VersionedPlan.until;
import static org.assertj.core.api.Assertions.assertThat;

import dev.thalweg.dds.cell.SharedCell;
import dev.thalweg.dds.directory.SharedDirectory;
import dev.thalweg.dds.ormap.SharedOrMap;
import dev.thalweg.dds.orset.SharedOrSet;
import dev.thalweg.dds.pact.PactMap;
import dev.thalweg.dds.pact.PactOutcome;
import dev.thalweg.dds.string.SharedString;
import dev.thalweg.dds.twophaseset.SharedTwoPhaseSet;
import dev.thalweg.embedded.internal.Place;
import dev.thalweg.json.JsonObject;
import dev.thalweg.json.JsonValue;
import dev.thalweg.jvm.SharedDocument;
import dev.thalweg.platform.Outcome;
import dev.thalweg.schema.DocumentObjects;
import dev.thalweg.schema.DocumentType;
import dev.thalweg.server.internal.ServerAccess;
import dev.thalweg.server.internal.session.DocumentTask;
import dev.thalweg.server.storage.Version;
import dev.thalweg.service.internal.copy.DocumentReader;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** What is left of the removed entries of small structures after an erasure, and of a document after its deletion. */
class RemovedEntriesTest {
    record Office(SharedOrMap registers, SharedOrMap counts, SharedTwoPhaseSet guests, SharedOrSet tags, PactMap pacts,
            SharedCell cell, SharedDirectory files, SharedString text, DocumentObjects objects) {
        static final DocumentType<Office> TYPE = DocumentType.of(parts -> new Office(
                parts.object("registers", SharedOrMap.REGISTER), parts.object("counts", SharedOrMap.TALLY),
                parts.object("guests", SharedTwoPhaseSet.TYPE), parts.object("tags", SharedOrSet.TYPE),
                parts.object("pacts", PactMap.TYPE), parts.object("cell", SharedCell.TYPE),
                parts.object("files", SharedDirectory.TYPE), parts.object("text", SharedString.TYPE), parts.objects()));

        String maps() {
            return registers.snapshot().toJson() + counts.snapshot().toJson();
        }
    }

    @TempDir
    Path folder;
    private Place place;

    @BeforeEach
    void choosePlace() {
        place = new Place.Folder(folder);
    }

    private static int edit(SharedDocument<Office> document, Consumer<Office> edit) {
        document.edit(edit);
        get(document.synced());
        return document.sequenceNumber();
    }

    private static String mapsAt(VersionedPlan plan, int point) {
        try (SharedDocument<Office> earlier = get(plan.ada.openAt("plan", point, Office.TYPE))) {
            return earlier.read(Office::maps);
        }
    }

    @Test
    void onlyWhatMergingNeedsStaysAndIsReported() throws Exception {
        List<String> secrets = List.of("secret-key", "secret-register", "secret-count", "secret-card", "secret-tag",
                "secret-pact", "secret-cell", "secret-folder", "secret-file", "secret-attribute");
        try (VersionedPlan plan = new VersionedPlan(at(place))) {
            SharedDocument<Office> ada = get(plan.ada.open("plan", Office.TYPE));
            edit(ada, office -> {
                office.registers.set("secret-key", JsonValue.of("secret-register"));
                SharedString card = office.objects.create(SharedString.TYPE);
                card.insertText(0, "secret-card");
                office.registers.set("card", office.objects.handle(card).toJson());
                office.counts.increment("secret-count", 3);
                office.counts.increment("visits", 5);
                office.guests.add("former guest");
                office.tags.add("secret-tag");
                office.cell.set(JsonValue.of("secret-cell"));
                office.files.createSubDirectory("secret-folder").set("file", JsonValue.of("secret-file"));
                office.text.insertText(0, "link", JsonObject.of("href", JsonValue.of("secret-attribute")));
            });
            get(ada.ask((Office office, Outcome<PactOutcome> done) -> office.pacts.set("former pact",
                    JsonValue.of("secret-pact"), done::succeeded)));
            get(ada.ask(
                    (Office office, Outcome<PactOutcome> done) -> office.pacts.delete("former pact", done::succeeded)));
            edit(ada, office -> {
                List.of("secret-key", "card").forEach(office.registers::remove);
                List.of("secret-count", "visits").forEach(office.counts::remove);
                office.guests.remove("former guest");
                office.tags.remove("secret-tag");
                office.cell.delete();
                office.files.deleteSubDirectory("secret-folder");
                office.text.annotateRange(0, 4, JsonObject.of("href", JsonValue.of("public")));
            });
            assertThat(Traces.in(Traces.stored(place), secrets)).isEqualTo(secrets);
            SharedOrMap loaded = ada.read(Office::counts);

            assertThat(get(plan.backend.eraseHistory("plan")).retainedEntries())
                    .isEqualTo(Map.of("guests", 1, "pacts", 1));

            assertThat(Traces.in(Traces.stored(place), secrets)).isEmpty();
            // The open document would continue the count that it has retained.
            until(() -> !ada.read(Office::counts).equals(loaded));
            int last = edit(ada, office -> office.counts.increment("visits", 1));
            assertThat(ada.read(Office::maps)).isEqualTo(mapsAt(plan, last)).isEqualTo("{}{\"visits\":1}");
            assertThat(get(plan.backend.eraseHistory("plan", 1)).retainedEntries()).containsKeys("guests", "pacts");
        }
    }

    @Test
    void laterPointsAndVersionsKeepTheirContents() throws Exception {
        List<String> secrets = List.of("secret-gone", "secret-overwritten");
        try (VersionedPlan plan = new VersionedPlan(at(place))) {
            SharedDocument<Office> ada = get(plan.ada.open("plan", Office.TYPE));
            edit(ada, office -> {
                office.registers.set("gone", JsonValue.of("secret-gone"));
                office.registers.set("overwritten", JsonValue.of("secret-overwritten"));
                office.registers.set("back", JsonValue.of("north"));
                office.counts.increment("visits", 5);
            });
            int clean = edit(ada, office -> {
                List.of("gone", "overwritten", "back").forEach(office.registers::remove);
                office.counts.remove("visits");
            });
            int summarized = edit(ada, office -> office.registers.add("back"));
            get(ServerAccess.run(plan.service.server(), PLAN, DocumentTask.OpenDocument::summarize));
            until(() -> Version.latest(plan.store, PLAN).sequenceNumber() >= summarized);
            get(plan.ada.saveVersion("plan", "Later"));
            int last = edit(ada, office -> {
                office.registers.set("overwritten", JsonValue.of("south"));
                office.counts.add("visits");
            });
            List<Integer> points = List.of(clean, summarized, last);
            List<String> states = points.stream().map(point -> mapsAt(plan, point)).toList();

            assertThat(get(plan.backend.eraseHistory("plan", clean)).oldest()).isEqualTo(clean);

            assertThat(Traces.in(Traces.stored(place), secrets)).isEmpty();
            assertThat(points.stream().map(point -> mapsAt(plan, point))).isEqualTo(states);
            assertThat(get(plan.backend.read("plan", Office.TYPE, Office::maps)))
                    .isEqualTo("{\"back\":\"north\",\"overwritten\":\"south\"}{\"visits\":5}");
            assertThat(new DocumentReader(plan.store, PLAN).verify()).isEmpty();
        }
    }

    @Test
    void noFileHasADeletedDocument() throws Exception {
        try (VersionedPlan plan = new VersionedPlan(at(place))) {
            try (SharedDocument<Office> ada = get(plan.ada.open("plan", Office.TYPE))) {
                for (int i = 0; i < 20; i++) {
                    edit(ada, office -> office.text.insertText(0, "secret-words"));
                }
            }
            assertThat(Traces.stored(place).contains("secret-words")).isTrue();
            get(plan.backend.delete("plan"));
            until(() -> !Traces.stored(place).contains("secret-words"));
        }
    }
}
