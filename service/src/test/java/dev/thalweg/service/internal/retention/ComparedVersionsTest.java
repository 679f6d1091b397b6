package dev.thalweg.service.internal.retention;

import static dev.thalweg.service.internal.retention.VersionedPlan.PLAN;
import static dev.thalweg.service.internal.retention.VersionedPlan.age;
import static dev.thalweg.service.internal.retention.VersionedPlan.assertFails;
import static dev.thalweg.service.internal.retention.VersionedPlan.at;
import static dev.thalweg.service.internal.retention.VersionedPlan.get;
import static dev.thalweg.service.internal.retention.VersionedPlan.until;
import static org.assertj.core.api.Assertions.assertThat;

import dev.thalweg.container.Container;
import dev.thalweg.container.ContainerSchema;
import dev.thalweg.dds.counter.SharedCounter;
import dev.thalweg.dds.string.SharedString;
import dev.thalweg.dds.tree.FieldSchema;
import dev.thalweg.dds.tree.SharedTree;
import dev.thalweg.dds.tree.TreeContent;
import dev.thalweg.dds.tree.TreeSchema;
import dev.thalweg.dds.tree.internal.TreeRebuild;
import dev.thalweg.json.JsonValue;
import dev.thalweg.jvm.NamedVersion;
import dev.thalweg.jvm.SharedDocument;
import dev.thalweg.jvm.StoredEdit;
import dev.thalweg.jvm.tree.TreeTypes;
import dev.thalweg.jvm.tree.TypeName;
import dev.thalweg.rules.Change;
import dev.thalweg.schema.DocumentType;
import dev.thalweg.server.storage.Version;
import dev.thalweg.service.management.PlainDocument;
import dev.thalweg.testkit.history.RandomDocument;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.function.Consumer;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The changes after a named version, when retention has deleted their operations. */
class ComparedVersionsTest {
    @TypeName("Product")
    record First(String name, int weight, String note) {}

    @TypeName("Product")
    record Second(String name, String weight, boolean featured) {}

    private static int edit(SharedDocument<Container> document, Consumer<Container> edit) {
        document.edit(edit);
        get(document.synced());
        return document.sequenceNumber();
    }

    /* Deletes all operations up to a point. */
    private static void forget(VersionedPlan plan, int point) throws Exception {
        until(() -> Version.latest(plan.store, PLAN).sequenceNumber() >= point);
        age(plan.store);
        assertThat(get(plan.ada.history("plan")).oldest()).isGreaterThanOrEqualTo(point);
    }

    private static List<String> describe(List<StoredEdit> edits) {
        return edits.stream().flatMap(edit -> edit.changes().stream().map(change -> edit.user().id() + ":"
                + change.kind() + " " + change.part() + change.path() + " " + change.before() + " " + change.after()))
                .toList();
    }

    @ParameterizedTest
    @ValueSource(ints = {1, 2})
    void leadFromEachVersionToEachLaterOne(int seed) throws Exception {
        Random random = new Random(seed);
        try (VersionedPlan plan = new VersionedPlan(at(null))) {
            List<Integer> points = new ArrayList<>();
            List<PlainDocument> states = new ArrayList<>();
            try (SharedDocument<Container> document = get(
                    plan.ada.open("plan", DocumentType.of(RandomDocument.SCHEMA), RandomDocument::initialize))) {
                for (int round = 0; round < 6; round++) {
                    points.add(edit(document, container -> {
                        for (int step = 0; step < 25; step++) {
                            RandomDocument.edit(container, random);
                        }
                    }));
                    states.add(document.read(PlainDocument::of));
                    get(plan.ada.saveVersion("plan", "Round " + round, points.getLast()));
                }
            }
            forget(plan, points.getLast());
            for (int from = 0; from < points.size(); from++) {
                for (int to = from + 1; to < points.size(); to++) {
                    PlainDocument state = states.get(from).copy();
                    get(plan.ada.changes("plan", points.get(from), points.get(to)))
                            .forEach(edit -> edit.changes().forEach(state::apply));
                    assertThat(state).as("seed %d, from %d to %d", seed, from, to).isEqualTo(states.get(to));
                }
            }
        }
    }

    @Test
    void haveAuthorsFromTheOldestPointOn() throws Exception {
        try (VersionedPlan plan = new VersionedPlan(at(null))) {
            int unnamed = plan.write("sketch");
            NamedVersion draft = plan.save("draft");
            NamedVersion review = plan.save("review");
            forget(plan, plan.write("agreed"));
            int last = plan.write("final");

            assertThat(get(plan.ada.changes("plan", draft.sequenceNumber(), review.sequenceNumber()))).singleElement()
                    .satisfies(edit -> {
                        assertThat(edit.sequenceNumber()).isEqualTo(review.sequenceNumber());
                        assertThat(edit.time()).isEqualTo(review.time());
                        assertThat(edit.changes()).extracting(Change::kind).containsOnly(Change.Kind.SET);
                        assertThat(edit.changes()).extracting(Change::after).contains(get(plan.ada
                                .openAt("plan", review.sequenceNumber(), VersionedPlan.MAP))
                                .<JsonValue>read(map -> map.get("file")));
                    });
            assertThat(describe(get(plan.ada.changes("plan", draft.sequenceNumber(), last))))
                    .filteredOn(change -> change.contains("[text]"))
                    .containsExactly(":SET root[text] \"draft\" \"agreed\"", "ada:SET root[text] \"agreed\" \"final\"");
            assertFails(plan.ada.changes("plan", unnamed, draft.sequenceNumber()), 410, "oldest available point");
            assertFails(plan.ada.changes("plan", draft.sequenceNumber(), draft.sequenceNumber() + 1), 410,
                    "oldest available point");
            assertFails(plan.ada.pointAt("plan", Instant.now().minusSeconds(3600)), 410, "oldest available point");
        }
    }

    @Test
    void showTheValuesOfARebuiltTree() throws Exception {
        var type = DocumentType.of(ContainerSchema.builder().object("form", SharedTree.TYPE).build());
        var first = TreeTypes.of("shop", First.class);
        var second = TreeTypes.of("shop", Second.class);
        try (VersionedPlan plan = new VersionedPlan(at(null))) {
            int from;
            int to;
            try (SharedDocument<Container> document = get(plan.ada.open("plan", type))) {
                from = edit(document, container -> container.object("form", SharedTree.TYPE).initialize(first.schema(),
                        first.content(new First("Pump", 7, "fragile"))));
                to = edit(document, container -> TreeRebuild.apply(container.object("form", SharedTree.TYPE),
                        second.schema(), second.content(new Second("Pump", "7.5", true))));
            }
            get(plan.ada.saveVersion("plan", "First", from));
            get(plan.ada.saveVersion("plan", "Second", to));
            forget(plan, to);
            assertThat(describe(get(plan.ada.changes("plan", from, to)))).filteredOn(each -> !each.contains("SCHEMA"))
                    .containsExactlyInAnyOrder(":SET form[weight] 7 \"7.5\"", ":SET form[featured] null true",
                            ":REMOVE form[note] \"fragile\" null");
        }
    }

    @Test
    void showWordsAddedPartsAndWhatAnUpgradedSchemaAllows() throws Exception {
        ContainerSchema.Builder parts = ContainerSchema.builder().object("text", SharedString.TYPE).object("size",
                SharedTree.TYPE);
        try (VersionedPlan plan = new VersionedPlan(at(null))) {
            int from;
            int to;
            try (SharedDocument<Container> first = get(plan.ada.open("plan", DocumentType.of(parts.build())))) {
                from = edit(first, container -> {
                    container.object("text", SharedString.TYPE).insertText(0, "Leave at dawn");
                    container.object("size", SharedTree.TYPE).initialize(
                            new TreeSchema(FieldSchema.required(TreeSchema.NUMBER), Map.of()), TreeContent.of(4));
                });
            }
            try (SharedDocument<Container> second = get(plan.ada.open("plan",
                    DocumentType.of(parts.object("votes", SharedCounter.TYPE).build())))) {
                to = edit(second, container -> {
                    container.object("text", SharedString.TYPE).replaceText(9, 13, "dusk");
                    container.object("votes", SharedCounter.TYPE).increment(2);
                    SharedTree size = container.object("size", SharedTree.TYPE);
                    size.upgradeSchema(
                            new TreeSchema(FieldSchema.required(TreeSchema.NUMBER, TreeSchema.STRING), Map.of()));
                    size.setRoot(TreeContent.of("large"));
                });
            }
            get(plan.ada.saveVersion("plan", "First", from));
            get(plan.ada.saveVersion("plan", "Second", to));
            forget(plan, to);
            List<String> changes = describe(get(plan.ada.changes("plan", from, to)));
            assertThat(changes).noneMatch(change -> change.contains("OTHER") || change.contains("Leave"))
                    .anyMatch(change -> change.matches(":REMOVE text.*dawn.*"))
                    .anyMatch(change -> change.matches(":INSERT text.*dusk.*"))
                    .anyMatch(change -> change.matches(":SET votes.* 2"))
                    .anyMatch(change -> change.matches(":SET size.* 4 \"large\""));
        }
    }
}
