package dev.thalweg.container;

import static org.assertj.core.api.Assertions.assertThat;

import dev.thalweg.container.Device.Program;
import dev.thalweg.container.Rig.Peer;
import dev.thalweg.container.internal.BatchStore;
import dev.thalweg.container.internal.ContainerRuntime;
import dev.thalweg.container.internal.Replay;
import dev.thalweg.container.internal.edits.StoredOperation;
import dev.thalweg.container.internal.format.BatchIds;
import dev.thalweg.container.internal.work.StoredBatch;
import dev.thalweg.container.internal.work.StoredCopy;
import dev.thalweg.dds.internal.ChannelDriver;
import dev.thalweg.dds.internal.RepeatingKernel;
import dev.thalweg.dds.map.SharedMap;
import dev.thalweg.dds.matrix.SharedMatrix;
import dev.thalweg.dds.string.SharedString;
import dev.thalweg.dds.tree.FieldSchema;
import dev.thalweg.dds.tree.NodeSchema;
import dev.thalweg.dds.tree.SharedTree;
import dev.thalweg.dds.tree.TreeContent;
import dev.thalweg.dds.tree.TreeEvent;
import dev.thalweg.dds.tree.TreeHistory;
import dev.thalweg.dds.tree.TreeNode;
import dev.thalweg.dds.tree.TreeSchema;
import dev.thalweg.json.JsonValue;
import dev.thalweg.json.ProtocolException;
import dev.thalweg.platform.Outcome;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Edits with positions reach the service once although their first operation cannot be used. */
class RepeatedEditsTest {
    static final ContainerSchema OBJECTS = ContainerSchema.builder().object("tree", SharedTree.TYPE)
            .object("text", SharedString.TYPE).object("grid", SharedMatrix.TYPE).object("map", SharedMap.TYPE).build();

    private final Rig rig = new Rig(OBJECTS, SharedTree.TYPE, SharedString.TYPE, SharedMatrix.TYPE, SharedMap.TYPE);
    private final Device device = new Device(rig, OBJECTS);
    private final Peer ben;

    RepeatedEditsTest() {
        Program creator = device.open(true);
        tree(creator.container()).initialize(schema(), new TreeContent.Elements("List", List.of()));
        grid(creator.container()).insertCols(0, 1);
        settle();
        creator.kill();
        ben = rig.join();
    }

    /** Returns the schema of nested lists of strings and of cards with some optional fields. */
    static TreeSchema schema(String... optional) {
        Map<String, FieldSchema> fields = new HashMap<>();
        for (String key : optional) {
            fields.put(key, FieldSchema.optional(TreeSchema.STRING));
        }
        return new TreeSchema(FieldSchema.required("List"), Map.of("Card", new NodeSchema.ObjectNode(fields), "List",
                new NodeSchema.ArrayNode(List.of("List", "Card", TreeSchema.STRING))));
    }

    static SharedTree tree(Container container) {
        return container.object("tree", SharedTree.TYPE);
    }

    static TreeNode root(Container container) {
        return Objects.requireNonNull(tree(container).root());
    }

    static SharedString text(Container container) {
        return container.object("text", SharedString.TYPE);
    }

    static SharedMatrix grid(Container container) {
        return container.object("grid", SharedMatrix.TYPE);
    }

    static TreeNode addList(TreeNode parent, String first) {
        return parent.add(new TreeContent.Elements("List", List.of(TreeContent.of(first))));
    }

    static TreeContent card(String key, String value) {
        return new TreeContent.Fields("Card", Map.of(key, TreeContent.of(value)));
    }

    private static String json(Container container) {
        return tree(container).snapshot().toJson().replace('"', '\'');
    }

    private void settle() {
        rig.service.advance(60_000);
    }

    private void assertTree(String expected, Container... others) {
        settle();
        List<Container> all = new ArrayList<>(List.of(others));
        all.addAll(List.of(ben.container, rig.join().container));
        for (Container container : all) {
            assertThat(container.quarantined()).isEmpty();
            assertThat(container.dirty()).isFalse();
            assertThat(json(container)).isEqualTo(expected);
        }
    }

    private void upgrade(String... optional) {
        tree(ben.container).upgradeSchema(schema(optional));
        ben.container.flush();
        rig.service.settle();
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void editsThatAreConcurrentToAnUpgradeStayVisibleAndCanBeUndone(boolean sent) {
        Peer ada = rig.join();
        TreeHistory history = tree(ada.container).history(9);
        if (sent) {
            ada.link.pauseDown(true);
        } else {
            ada.container.disconnect();
        }
        upgrade("due");
        TreeNode list = addList(root(ada.container), "a");
        ada.container.flush();
        list.add(TreeContent.of("b"));
        ada.container.flush();
        list.move(0, list, 1, 2);
        rig.service.advance(10);
        List<TreeEvent> events = new ArrayList<>();
        tree(ada.container).subscribe(events::add);
        List<String> whenSaved = new ArrayList<>();
        ada.container.subscribe(event -> {
            if (event instanceof ContainerEvent.Saved) {
                whenSaved.add(String.valueOf(rig.operations().size()));
            }
        });
        ada.link.resume();
        ada.container.connect();
        assertTree("[['b','a']]", ada.container);
        assertThat(events).containsExactly(new TreeEvent.SchemaChanged(false));
        assertThat(whenSaved).containsExactly(String.valueOf(rig.operations().size()));
        assertThat(root(ada.container).get(0)).isSameAs(list);
        assertThat(ada.container.unsentEdits()).isEmpty();
        history.undo();
        assertTree("[['a','b']]", ada.container);
        history.undo();
        history.undo();
        assertTree("[]", ada.container);
    }

    @Test
    void editsThatWereEncodedInStepsAreNotEncodedAgainInOneTask() {
        Peer ada = rig.join();
        ada.link.pauseUp(true);
        addList(root(ada.container), "a");
        addList(root(ben.container), "b");
        rig.service.advance(10);
        RepeatingKernel kernel = (RepeatingKernel) Objects
                .requireNonNull(ChannelDriver.positional(tree(ada.container)));
        List<JsonValue> encoded = new ArrayList<>();

        assertThat(kernel.prepareResubmission(encoded::add)).isTrue();
        assertThat(ContainerRuntime.of(ada.container).restores.reconcile()).isFalse();
        assertThat(kernel.prepareResubmission(encoded::add)).isTrue();
        assertThat(encoded).hasSize(1);
    }

    @Test
    void clientsThatUpgradeAtOnceKeepTheirEdits() {
        Peer ada = rig.join();
        Peer cy = rig.join();
        for (Peer peer : List.of(ben, ada, cy)) {
            peer.container.runTransaction(() -> {
                tree(peer.container).upgradeSchema(peer == cy ? schema("due", "tag") : schema("due"));
                root(peer.container).add(card(peer == cy ? "tag" : "due", peer == ben ? "b" : "x"));
            });
        }
        settle();
        assertThat(json(ben.container)).contains("{'due':'b'}", "{'due':'x'}", "{'tag':'x'}");
        assertThat(root(ben.container).size()).isEqualTo(3);
        assertTree(json(ben.container), ada.container, cy.container);
        assertThat(tree(ada.container).schema()).isEqualTo(schema("due", "tag"));
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void onlyTheEditsThatNeedAContradictingUpgradeAreReported(boolean stored) {
        Program program = device.open(true);
        Container ada = stored ? program.container() : rig.join().container;
        List<UnsentEdit> refused = new ArrayList<>();
        ada.onEditRefused(refused::add);
        ada.disconnect();
        tree(ada).upgradeSchema(schema("tag"));
        root(ada).add(TreeContent.of("first"));
        TreeNode list = root(ada).add(new TreeContent.Elements("List", List.of(card("tag", "t"))));
        list.add(TreeContent.of("inside"));
        root(ada).add(TreeContent.of("last"));
        upgrade("due");
        ada.connect();
        assertTree("['first','last']", ada);
        assertThat(refused).extracting(UnsentEdit::reason).satisfiesExactly(
                reason -> assertThat(reason).contains("field due of Card"),
                reason -> assertThat(reason).contains("content in Card"),
                reason -> assertThat(reason).contains("depends on"));
        assertThat(stored ? program.receive() : ada.unsentEdits()).isEqualTo(refused);
    }

    @Test
    void aProgramMayBeKilledAtAnyPointOfTheRepetition() {
        List<String> keys = new ArrayList<>();
        for (int millis = 0; millis < 40; millis++) {
            Program program = device.open(true);
            program.link.pauseDown(true);
            keys.add("key" + millis);
            upgrade(keys.toArray(String[]::new));
            TreeNode list = addList(root(program.container()), "a");
            program.store();
            program.link.latency(3, 0);
            program.link.resume();
            rig.service.advance(millis / 2);
            list.add(TreeContent.of("b"));
            program.opened.get().whenStored(Outcome.ignored());
            rig.service.advance(6 + millis % 2 * millis);
            program.kill();
            Program next = device.open(true);
            assertTree("[['a','b']]");
            assertThat(next.receive()).isEmpty();
            root(next.container()).remove(0, 1);
            assertTree("[]", next.container());
            next.kill();
        }
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void joinedBatchesAreRepeatedInTheirOrder(boolean stored) {
        Program program = device.open(true);
        Peer peer = stored ? new Peer(program.link, program.container()) : rig.join();
        peer.container.disconnect();
        for (int i = 0; i < 1_100; i++) {
            root(peer.container).add(TreeContent.of("e" + i));
            peer.container.flush();
        }
        String expected = json(peer.container);
        peer.container.subscribe(event -> {
            // The edits have just been resubmitted.
            if (event instanceof ContainerEvent.ConnectionChanged change && change.state() == ConnectionState.CONNECTED
                    && tree(peer.container).schema().equals(schema())) {
                peer.link.pauseUp(true);
            }
        });
        peer.container.connect();
        rig.service.advance(100);
        peer.link.pauseDown(true);
        upgrade("due");
        peer.link.pauseUp(false);
        rig.service.settle();
        assertThat(json(ben.container)).isEqualTo("[]");
        peer.link.resume();
        assertTree(expected, peer.container);
        assertThat(rig.operations().getLast().metadata().text()).contains(BatchIds.REPETITION);
    }

    @Test
    void aStoreOfAnEarlierVersionHasEditsThatWereMadeWithoutTheDroppedOnes() throws ProtocolException {
        root(ben.container).add(TreeContent.of("old"));
        Program program = device.open(true);
        program.container().disconnect();
        root(program.container()).insert(0, List.of(TreeContent.of("dropped")));
        program.store();
        StoredCopy copy = ((BatchStore) ContainerRuntime.of(program.container()).store).batches.copy;
        program.kill();
        upgrade("due");
        rig.service.log(rig.documentId).stream().skip(copy.end()).forEach(copy.messages::add);
        Container earlier = rig.join().container;
        earlier.disconnect();
        root(earlier).remove(0, 1);
        earlier.flush();
        List<StoredOperation> removal = ContainerRuntime.of(earlier).pending.batches.getFirst().operations
                .stream()
                .map(StoredOperation::of).toList();
        copy.batches.add(new StoredBatch("earlier_[1]", copy.end(), copy.end(), copy.end(), removal));

        Container opened = new Replay(rig.services(rig.service.link(), ContainerServices.WRITER), rig.documentId,
                OBJECTS, copy).result().container;
        opened.connect();
        assertTree("['dropped']", opened);
    }

    @Test
    void copiesOfAStoreRepeatAnEditOnce() {
        Program program = device.open(true);
        program.link.pauseDown(true);
        upgrade("due");
        addList(root(program.container()), "a");
        program.store();
        rig.service.settle();
        program.kill();
        Device other = device.copy();
        List<Program> programs = List.of(device.start(true), other.start(true));
        settle();
        assertTree("[['a']]", programs.get(0).container(), programs.get(1).container());
    }

    @ParameterizedTest
    @ValueSource(ints = {0, 1, 2, 3})
    void editsAfterUnacknowledgedOnesOfTwoTabsAreSent(int variant) {
        List<Program> tabs = List.of(device.open(true), device.open(true));
        tabs.forEach(tab -> tab.link.pauseDown(true));
        for (String name : variant % 2 == 0 ? List.of("A", "B") : List.of("B", "A")) {
            Program tab = tabs.get(name.equals("A") ? 0 : 1);
            addList(root(tab.container()), name);
            text(tab.container()).insertText(0, "<" + name + name + ">");
            grid(tab.container()).insertRows(0, 1);
            grid(tab.container()).setCell(0, 0, JsonValue.of(name));
            tab.store();
            rig.service.settle();
            if (variant == 2 && name.equals("A") || variant == 3 && name.equals("B")) {
                upgrade("due");
            }
        }
        tabs.forEach(Program::kill);
        Program program = device.open(false);
        Container offline = program.container();
        int a = root(offline).get(0).get(0).value().equals(JsonValue.of("A")) ? 0 : 1;
        root(offline).get(a).add(TreeContent.of("later"));
        int at = text(offline).getText().indexOf("AA");
        text(offline).removeText(at, at + 1);
        text(offline).insertText(at + 1, "x");
        text(offline).removeText(3, 5);
        String kept = text(offline).getText().contains("Ax>") ? "Ax>" : "<Ax";
        int row = grid(offline).getCell(0, 0).equals(JsonValue.of("A")) ? 0 : 1;
        grid(offline).setCell(row, 0, JsonValue.of("A2"));
        program.store();
        program.link.restore();
        settle();
        assertThat(program.receive()).isEmpty();
        assertThat(json(ben.container)).isIn("[['A','later'],['B']]", "[['B'],['A','later']]");
        assertTree(json(ben.container), program.container());
        assertThat(text(ben.container).getText()).hasSize(6).contains(kept, "BB");
        assertThat(List.of(grid(ben.container).getCell(0, 0), grid(ben.container).getCell(1, 0)))
                .containsExactlyInAnyOrder(JsonValue.of("A2"), JsonValue.of("B"));
    }
}
