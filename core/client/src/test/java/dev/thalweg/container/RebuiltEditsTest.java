package dev.thalweg.container;

import static org.assertj.core.api.Assertions.assertThat;

import dev.thalweg.container.Device.Program;
import dev.thalweg.container.Rig.Peer;
import dev.thalweg.dds.string.SharedString;
import dev.thalweg.dds.tree.FieldSchema;
import dev.thalweg.dds.tree.NodeSchema;
import dev.thalweg.dds.tree.SharedTree;
import dev.thalweg.dds.tree.TreeContent;
import dev.thalweg.dds.tree.TreeNode;
import dev.thalweg.dds.tree.TreeSchema;
import dev.thalweg.dds.tree.internal.TreeRebuild;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.Consumer;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** After the rebuild of a linked tree, the edits of a batch are all made again, or all reported. */
class RebuiltEditsTest {
    private static final ContainerSchema OBJECTS = ContainerSchema.builder().object("form", SharedTree.TYPE)
            .object("note", SharedString.TYPE).build();
    private static final String UNCHANGED = "{'size':'40','stops':[],'title':'Trip','unit':'km'}";

    /** Where the edits are during the rebuild. */
    enum Place {
        OFFLINE, ON_THEIR_WAY, IN_A_STORE
    }

    private final Rig rig = new Rig(OBJECTS, SharedTree.TYPE, SharedString.TYPE);
    private final Device device = new Device(rig, OBJECTS);
    private final Peer link;

    RebuiltEditsTest() {
        Program creator = device.open(true);
        tree(creator.container()).initialize(schema(TreeSchema.NUMBER), trip(TreeContent.of(40)));
        settle();
        creator.kill();
        link = rig.join();
    }

    @ParameterizedTest
    @EnumSource
    void returnsAllOfAnEditOfWhichOneValueDoesNotFit(Place place) {
        List<UnsentEdit> returned = rebuildDuring(place, ada -> {
            set(ada, "title", "Walk");
            ada.flush();
            ada.runTransaction(() -> {
                set(ada, "unit", "m");
                // That makes three commits.
                tree(ada).transaction(() -> root(ada).set("size", TreeContent.of(900)));
                root(ada).get("stops").add(TreeContent.of("Inn"));
                ada.object("note", SharedString.TYPE).insertText(0, "Short");
            });
            root(ada).get("stops").add(TreeContent.of("Lake"));
        });
        assertThat(form()).isEqualTo("{'size':'40','stops':['Lake'],'title':'Walk','unit':'km'}");
        assertThat(link.container.object("note", SharedString.TYPE).getText()).isEqualTo("Short");
        assertThat(returned).extracting(UnsentEdit::reason).satisfiesExactly(
                reason -> assertThat(reason).contains("together with"),
                reason -> assertThat(reason).contains("does not allow"),
                reason -> assertThat(reason).contains("together with"));
    }

    @ParameterizedTest
    @EnumSource
    void returnsAllOfAnEditThatNeedsAReturnedOne(Place place) {
        List<UnsentEdit> returned = rebuildDuring(place, ada -> {
            ada.runTransaction(() -> {
                root(ada).get("stops").add(new TreeContent.Elements("Stops", List.of()));
                root(ada).set("size", TreeContent.of(900));
            });
            ada.runTransaction(() -> {
                set(ada, "unit", "m");
                root(ada).get("stops").get(0).add(TreeContent.of("Inn"));
            });
        });
        assertThat(form()).isEqualTo(UNCHANGED);
        assertThat(returned).hasSize(2).allSatisfy(edit -> assertThat(edit.places()).isNotEmpty());
    }

    @ParameterizedTest
    @EnumSource
    void repeatsAnEditOfWhichOnlyTheUpgradeIsDropped(Place place) {
        List<UnsentEdit> returned = rebuildDuring(place, ada -> ada.runTransaction(() -> {
            tree(ada).upgradeSchema(schema(TreeSchema.NUMBER, "guide"));
            set(ada, "title", "Walk");
            set(ada, "unit", "m");
        }));
        assertThat(form()).isEqualTo("{'size':'40','stops':[],'title':'Walk','unit':'m'}");
        assertThat(returned).singleElement().extracting(UnsentEdit::reason).asString().contains("this upgrade");
    }

    /* The first of its commits is missing then. */
    @Test
    void recognizesARebuildThatOnlyRemovesAField() {
        tree(link.container).upgradeSchema(schema(TreeSchema.NUMBER, "guide"));
        settle();
        Container ada = rig.join().container;
        ada.disconnect();
        ada.runTransaction(() -> {
            set(ada, "title", "Walk");
            set(ada, "guide", "Ben");
        });
        TreeRebuild.apply(tree(link.container), schema(TreeSchema.NUMBER), trip(TreeContent.of(40)));
        settle();
        ada.connect();
        settle();
        assertThat(form()).contains("'title':'Trip'");
        assertThat(ada.unsentEdits()).singleElement().satisfies(edit -> assertThat(edit.places()).hasSize(2));
    }

    /* Changes the size to a string while some edits are pending, and returns those that are not made again. */
    private List<UnsentEdit> rebuildDuring(Place place, Consumer<Container> edits) {
        Program program = place == Place.IN_A_STORE ? device.open(true) : null;
        Peer peer = rig.join();
        Container ada = program == null ? peer.container : program.container();
        settle();
        if (place == Place.ON_THEIR_WAY) {
            peer.link.pauseDown(true);
        } else {
            ada.disconnect();
        }
        TreeRebuild.apply(tree(link.container), schema(TreeSchema.STRING), trip(TreeContent.of("40")));
        link.container.flush();
        rig.service.settle();
        edits.accept(ada);
        ada.flush();
        if (program != null) {
            program.store();
            program.kill();
            program = device.open(true);
            ada = program.container();
        } else if (place == Place.OFFLINE) {
            ada.connect();
        } else {
            rig.service.advance(10);
            peer.link.resume();
        }
        settle();
        assertThat(ada.dirty()).isFalse();
        assertThat(tree(ada).snapshot()).isEqualTo(tree(link.container).snapshot());
        return program == null ? ada.unsentEdits() : program.receive();
    }

    private static TreeSchema schema(String size, String... optional) {
        Map<String, FieldSchema> fields = new HashMap<>(Map.of("title", FieldSchema.required(TreeSchema.STRING),
                "size", FieldSchema.required(size), "unit", FieldSchema.required(TreeSchema.STRING),
                "stops", FieldSchema.required("Stops")));
        for (String key : optional) {
            fields.put(key, FieldSchema.optional(TreeSchema.STRING));
        }
        return new TreeSchema(FieldSchema.required("Trip"), Map.of("Trip", new NodeSchema.ObjectNode(fields), "Stops",
                new NodeSchema.ArrayNode(List.of("Stops", TreeSchema.STRING))));
    }

    private static TreeContent trip(TreeContent size) {
        return new TreeContent.Fields("Trip", Map.of("title", TreeContent.of("Trip"), "size", size, "unit",
                TreeContent.of("km"), "stops", new TreeContent.Elements("Stops", List.of())));
    }

    private static void set(Container container, String key, String value) {
        root(container).set(key, TreeContent.of(value));
    }

    private static SharedTree tree(Container container) {
        return container.object("form", SharedTree.TYPE);
    }

    private static TreeNode root(Container container) {
        return Objects.requireNonNull(tree(container).root());
    }

    private String form() {
        return tree(link.container).snapshot().toJson().replace('"', '\'');
    }

    private void settle() {
        rig.service.advance(60_000);
    }
}
