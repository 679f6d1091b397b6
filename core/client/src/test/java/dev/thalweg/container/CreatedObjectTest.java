package dev.thalweg.container;

import static dev.thalweg.container.MarkedEdit.get;
import static org.assertj.core.api.Assertions.assertThat;

import dev.thalweg.container.Device.Program;
import dev.thalweg.dds.ChannelType;
import dev.thalweg.dds.internal.ChannelDriver;
import dev.thalweg.dds.tree.FieldSchema;
import dev.thalweg.dds.tree.NodeSchema;
import dev.thalweg.dds.tree.SharedTree;
import dev.thalweg.dds.tree.TreeContent;
import dev.thalweg.dds.tree.TreeNode;
import dev.thalweg.dds.tree.TreeSchema;
import dev.thalweg.dds.tree.internal.TreeKernel;
import dev.thalweg.json.JsonValue;
import dev.thalweg.schema.internal.DataTypes;
import dev.thalweg.undo.UndoRedoStackManager;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.Parameter;
import org.junit.jupiter.params.ParameterizedClass;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Two users begin the same optional object of a form. It gets the fields of both. */
@ParameterizedClass
@EnumSource
class CreatedObjectTest {
    enum Concurrency { ONLINE, OFFLINE, REOPENED }

    private static final FieldSchema TEXT = FieldSchema.required(TreeSchema.STRING);
    private static final TreeSchema SCHEMA = new TreeSchema(FieldSchema.required("form"), Map.of(
            "form", new NodeSchema.ObjectNode(Map.of("address", FieldSchema.optional("address"))),
            "address", new NodeSchema.ObjectNode(Map.of("id",
                    new FieldSchema(FieldSchema.Kind.IDENTIFIER, List.of(TreeSchema.STRING)), "street", TEXT, "city",
                    TEXT, "tags", FieldSchema.required("tags"), "contact", FieldSchema.optional("contact"))),
            "contact", new NodeSchema.ObjectNode(Map.of("name", TEXT, "phone", TEXT)),
            "tags", new NodeSchema.ArrayNode(List.of(TreeSchema.STRING))));

    private final Rig rig = new Rig(MarkedEdit.SCHEMA, DataTypes.all().toArray(ChannelType<?>[]::new)).checked();
    private final RejectingFront front = new RejectingFront(rig);
    private final Device device = new Device(rig, MarkedEdit.SCHEMA);
    private final Program program = device.open(true);
    private final Container other = rig.join().container;
    private Container own = program.container();

    @Parameter
    Concurrency concurrency;

    @BeforeEach
    void begin() {
        get(own, SharedTree.TYPE).initialize(SCHEMA, new TreeContent.Fields("form", Map.of()));
        rig.service.advance(20_000);
        leaveIfOffline();
    }

    private static TreeContent newAddress(String street, String city, TreeContent contact, String... tags) {
        Map<String, TreeContent> fields = new HashMap<>(Map.of("street", TreeContent.of(street), "city",
                TreeContent.of(city), "tags",
                new TreeContent.Elements("tags", List.of(tags).stream().<TreeContent>map(TreeContent::of).toList())));
        if (contact != null) {
            fields.put("contact", contact);
        }
        return new TreeContent.Fields("address", fields);
    }

    private static TreeContent newContact(String name, String phone) {
        return new TreeContent.Fields("contact", Map.of("name", TreeContent.of(name), "phone", TreeContent.of(phone)));
    }

    private static TreeNode form(Container container) {
        return get(container, SharedTree.TYPE).root();
    }

    private static TreeNode address(Container container) {
        return form(container).get("address");
    }

    private static void create(Container container, TreeNode parent, String key, TreeContent content) {
        ((TreeKernel) ChannelDriver.positional(parent.tree())).createNext(true);
        parent.set(key, content);
        container.flush();
    }

    private static void create(Container container, TreeContent address) {
        create(container, form(container), "address", address);
    }

    /* A form inserts the elements in the same transaction. */
    private void createWithTag(String street) {
        own.runTransaction(() -> {
            ((TreeKernel) ChannelDriver.positional(form(own).tree())).createNext(true);
            form(own).set("address", newAddress(street, "", null));
            address(own).get("tags").insert(0, List.of(TreeContent.of("mine")));
        });
        own.flush();
    }

    private UndoRedoStackManager trackUndo() {
        UndoRedoStackManager undo = new UndoRedoStackManager(own);
        undo.track(get(own, SharedTree.TYPE));
        return undo;
    }

    private void reconnect() {
        rig.service.advance(20_000);
        if (concurrency == Concurrency.REOPENED) {
            program.kill();
            own = device.open(true).container();
        }
        own.connect();
    }

    /* The values in the order of their keys, without the identifier. */
    private void assertSettlesAs(String values) {
        rig.service.advance(20_000);
        assertThat(own.dirty()).isFalse();
        assertThat(get(own, SharedTree.TYPE).snapshot()).isEqualTo(get(other, SharedTree.TYPE).snapshot());
        assertThat(values(address(other))).isEqualTo(values);
    }

    private static String values(TreeNode node) {
        return node.kind() == TreeNode.Kind.LEAF ? node.value().toJson().replace("\"", "")
                : node.children().stream().filter(child -> !"id".equals(child.key())).map(CreatedObjectTest::values)
                        .toList().toString();
    }

    @Test
    void hasTheFieldsOfBothAndTheFirstIdentifier() {
        create(other, newAddress("", "Ulm", null));
        JsonValue id = address(other).value("id");
        create(own, newAddress("Ring 1", "", null));
        reconnect();

        assertSettlesAs("[Ulm, Ring 1, []]");
        assertThat(address(own).value("id")).isEqualTo(id);
    }

    @Test
    void getsTheLaterEditsOfBoth() {
        create(other, newAddress("", "Ulm", null, "theirs"));
        address(other).set("contact", newContact("Bob", ""));
        other.flush();
        create(own, newAddress("Ring", "", null));
        address(own).set("street", TreeContent.of("Ring 2"));
        address(own).get("tags").insert(0, List.of(TreeContent.of("mine")));
        create(own, address(own), "contact", newContact("", "123"));
        address(own).get("contact").set("phone", TreeContent.of("1234"));
        reconnect();

        assertSettlesAs("[Ulm, [Bob, 1234], Ring 2, [mine, theirs]]");
    }

    @Test
    void mergesOrMovesInnerNodes() {
        create(other, newAddress("", "Ulm", null));
        create(own, newAddress("", "", newContact("Ada", ""), "mine"));
        address(own).get("contact").set("phone", TreeContent.of("123"));
        address(own).get("tags").insert(1, List.of(TreeContent.of("more")));
        reconnect();

        assertSettlesAs("[Ulm, [Ada, 123], , [mine, more]]");
    }

    @Test
    void keepsTheOtherFieldsIfTheCreationIsUndoneLater() {
        UndoRedoStackManager undo = trackUndo();
        create(other, newAddress("", "Ulm", null));
        create(own, newAddress("Ring 1", "", null));
        rig.service.advance(20_000);
        own.connect();
        rig.service.advance(20_000);

        undo.undoOperation();
        assertSettlesAs("[Ulm, , []]");
        undo.redoOperation();
        assertSettlesAs("[Ulm, Ring 1, []]");
    }

    @Test
    void followsAnUndoOfALaterEdit() {
        UndoRedoStackManager undo = trackUndo();
        create(other, newAddress("", "Ulm", null));
        create(own, newAddress("Ring 1", "", null));
        for (String key : List.of("street", "city")) {
            rig.service.advance(1);
            address(own).set(key, TreeContent.of("wrong"));
            undo.undoOperation();
        }
        reconnect();

        assertSettlesAs("[Ulm, Ring 1, []]");
    }

    @Test
    void leavesTheOtherObjectIfTheCreationWasUndone() {
        UndoRedoStackManager undo = trackUndo();
        create(other, newAddress("", "Ulm", null));
        create(own, newAddress("Ring 1", "", null));
        undo.undoOperation();
        reconnect();

        assertSettlesAs("[Ulm, , []]");
    }

    @ParameterizedTest
    @ValueSource(strings = {"redo", "redo online", "create"})
    void hasTheFieldsOfBothAfterAnUndoOfTheCreation(String next) {
        UndoRedoStackManager undo = trackUndo();
        create(other, newAddress("", "Ulm", null));
        createWithTag(next.equals("create") ? "wrong" : "Ring 1");
        undo.undoOperation();
        if (next.equals("redo online")) {
            own.connect();
            assertSettlesAs("[Ulm, , []]");
        }
        if (next.equals("create")) {
            createWithTag("Ring 1");
        } else {
            undo.redoOperation();
        }
        reconnect();

        assertSettlesAs("[Ulm, Ring 1, [mine]]");
    }

    /* Returns the undo stack after a creation that the service has acknowledged. */
    private UndoRedoStackManager createOnline(Runnable creation) {
        UndoRedoStackManager undo = trackUndo();
        own.connect();
        creation.run();
        rig.service.advance(20_000);
        return undo;
    }

    private void leaveIfOffline() {
        if (concurrency != Concurrency.ONLINE) {
            own.disconnect();
        }
    }

    @Test
    void keepsTheOtherFieldsIfItIsUndoneAndBegunAgain() {
        UndoRedoStackManager undo = createOnline(() -> create(own, newAddress("Ring", "", null)));
        leaveIfOffline();
        address(other).set("city", TreeContent.of("Ulm"));
        address(other).get("tags").insert(0, List.of(TreeContent.of("theirs")));
        other.flush();
        undo.undoOperation();
        createWithTag("Ring 2");
        reconnect();

        assertSettlesAs("[Ulm, Ring 2, [mine, theirs]]");
    }

    @Test
    void forgetsAnUndoneFieldIfNobodyElseHasEdited() {
        UndoRedoStackManager undo = createOnline(() -> create(own, newAddress("wrong", "", null)));
        leaveIfOffline();
        undo.undoOperation();
        create(own, newAddress("", "Ulm", null));
        reconnect();

        assertSettlesAs("[Ulm, , []]");
    }

    @ParameterizedTest
    @ValueSource(strings = {"", "Markt"})
    void aRedoFillsTheBlankFieldsOfTheOtherObject(String street) {
        UndoRedoStackManager undo = createOnline(() -> createWithTag("Ring 1"));
        undo.undoOperation();
        rig.service.advance(20_000);
        leaveIfOffline();
        create(other, newAddress(street, "Ulm", null, "theirs"));
        undo.redoOperation();
        reconnect();

        assertSettlesAs("[Ulm, " + (street.isEmpty() ? "Ring 1" : street) + ", [mine, theirs]]");
    }

    @Test
    void severalRedosGoToAnObjectThatHasArrived() {
        UndoRedoStackManager undo = createOnline(() -> createWithTag("Ring 1"));
        List<Runnable> later = List.of(() -> address(own).get("tags").insert(1, List.of(TreeContent.of("more"))),
                () -> address(own).set("contact", newContact("Ada", "")),
                () -> address(own).get("contact").set("phone", TreeContent.of("123")));
        later.forEach(own::runTransaction);
        for (int i = 0; i <= later.size(); i++) {
            undo.undoOperation();
        }
        rig.service.advance(20_000);
        create(other, newAddress("", "Ulm", null, "theirs"));
        rig.service.advance(20_000);
        leaveIfOffline();

        while (undo.canRedo()) {
            assertThat(undo.redoOperation().skipped()).isEmpty();
        }
        reconnect();

        assertSettlesAs("[Ulm, [Ada, 123], Ring 1, [theirs, mine, more]]");
    }

    @Test
    void anUndoneRemovalLeavesTheOtherObjectAsItIs() {
        UndoRedoStackManager undo = createOnline(
                () -> create(own, newAddress("Ring 1", "Bonn", newContact("Ada", ""))));
        form(own).remove("address");
        rig.service.advance(20_000);
        leaveIfOffline();
        create(other, newAddress("", "Ulm", null));
        rig.service.advance(20_000);

        undo.undoOperation();
        reconnect();

        assertSettlesAs("[Ulm, , []]");
    }

    @Test
    void aRedoBringsInnerNodesAndTheirLaterEdits() {
        UndoRedoStackManager undo = createOnline(() -> create(own, newAddress("", "", newContact("Ada", ""))));
        undo.undoOperation();
        rig.service.advance(20_000);
        leaveIfOffline();
        create(other, newAddress("", "Ulm", null));
        undo.redoOperation();
        address(own).get("contact").set("phone", TreeContent.of("123"));
        own.flush();
        rig.service.advance(20_000);
        own.connect();
        assertSettlesAs("[Ulm, [Ada, 123], , []]");

        undo.undoOperation();
        assertSettlesAs("[Ulm, [Ada, ], , []]");
        undo.undoOperation();
        assertSettlesAs("[Ulm, , []]");
    }

    @Test
    void isReturnedWithTheRemovalOfAnObjectThatHasTheFieldsOfAnotherUser() {
        create(other, newAddress("", "Ulm", null));
        create(own, newAddress("wrong", "", null));
        form(own).remove("address");
        create(own, newAddress("Ring 1", "", null));
        reconnect();

        assertSettlesAs("[Ulm, wrong, []]");
    }

    @Test
    void leavesTheOtherObjectIfTheCreationIsRejected() {
        create(other, newAddress("", "Ulm", null));
        create(own, newAddress("forbidden", "", null));
        reconnect();

        assertSettlesAs("[Ulm, , []]");
        assertThat(front.rejections).isOne();
    }

    @Test
    void isNotReplacedByAnOrdinaryWriteThatHasMissedIt() {
        create(other, newAddress("", "Ulm", null));
        form(own).set("address", newAddress("Ring 1", "", null));
        reconnect();

        assertSettlesAs("[Ulm, , []]");
    }
}
