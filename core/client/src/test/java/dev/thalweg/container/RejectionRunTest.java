package dev.thalweg.container;

import static dev.thalweg.container.MarkedEdit.get;
import static org.assertj.core.api.Assertions.assertThat;

import com.sun.management.ThreadMXBean;
import dev.thalweg.container.internal.edits.RejectedTyping;
import dev.thalweg.dds.ChannelType;
import dev.thalweg.dds.cell.SharedCell;
import dev.thalweg.dds.counter.SharedCounter;
import dev.thalweg.dds.directory.SharedDirectory;
import dev.thalweg.dds.internal.ChannelDriver;
import dev.thalweg.dds.map.SharedMap;
import dev.thalweg.dds.matrix.SharedMatrix;
import dev.thalweg.dds.string.SharedString;
import dev.thalweg.dds.tree.FieldSchema;
import dev.thalweg.dds.tree.NodeSchema;
import dev.thalweg.dds.tree.SharedTree;
import dev.thalweg.dds.tree.TreeContent;
import dev.thalweg.dds.tree.TreeNode;
import dev.thalweg.dds.tree.TreeSchema;
import dev.thalweg.fakes.RecordedOutcome;
import dev.thalweg.json.JsonArray;
import dev.thalweg.json.JsonObject;
import dev.thalweg.json.JsonValue;
import dev.thalweg.loopback.internal.LoopbackLink;
import dev.thalweg.protocol.Scopes;
import dev.thalweg.rules.EditRule;
import dev.thalweg.schema.DocumentType;
import dev.thalweg.schema.internal.DataTypes;
import dev.thalweg.undo.UndoRedoStackManager;
import java.lang.management.ManagementFactory;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.function.IntConsumer;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** What many rejections in a row cost. */
class RejectionRunTest {
    private final Rig rig = new Rig(MarkedEdit.SCHEMA, DataTypes.all().toArray(ChannelType<?>[]::new));
    private final RejectingFront front = new RejectingFront(rig);
    private final Device device = new Device(rig, MarkedEdit.SCHEMA);
    private final Device.Program program = device.open(true);
    private final Rig.Peer author = rig.join();
    private final Rig.Peer other = rig.join();

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void othersSeeTheAuthorJoinOnce(boolean stored) {
        Container container = stored ? program.container() : author.container;
        int before = joins();
        offline(container, 60, i -> get(container, SharedMap.TYPE).set("row" + i, value(i % 3 != 0)));
        assertThat(front.rejections).isEqualTo(40);
        assertThat(joins() - before).isEqualTo(1);
        assertThat(get(other.container, SharedMap.TYPE).size()).isEqualTo(20);
        assertThat(container.dirty()).isFalse();
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void eachEditIsSentAtMostThreeTimesOnAverage(boolean resumes) {
        front.resumes = resumes;
        offline(author.container, 200,
                i -> get(author.container, SharedMap.TYPE).set("row" + i, value(i < 100 || i % 10 == 0)));
        assertThat(front.rejections).isEqualTo(110);
        assertThat(front.received).isLessThanOrEqualTo(3 * 200);
        assertThat(get(other.container, SharedMap.TYPE).size()).isEqualTo(90);
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void aLongRunOfKeysAtOnePlaceIsDecidedTogether(boolean stored) {
        Container container = stored ? program.container() : author.container;
        SharedString text = get(container, SharedString.TYPE);
        offline(container, 1, i -> text.insertText(0, "[]"));
        front.forbidden = batch -> batch.contains("§");
        offline(container, 301, i -> {
            if (i == 300) {
                text.insertText(text.getLength(), " elsewhere");
            } else if (i > 20 && i % 10 == 0) {
                text.removeText(text.getLength() - 2, text.getLength() - 1);
            } else {
                text.insertText(text.getLength() - 1, "§");
            }
        });
        assertThat(front.rejections).isEqualTo(RejectedTyping.SEPARATE_KEYS + 1);
        assertThat(get(other.container, SharedString.TYPE).getText()).isEqualTo("[] elsewhere")
                .isEqualTo(text.getText());
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void theKeysInOneFieldOfATreeAreDecidedTogether(boolean stored) {
        Container container = stored ? program.container() : author.container;
        SharedTree tree = get(container, SharedTree.TYPE);
        offline(container, 1, i -> tree.initialize(
                new TreeSchema(FieldSchema.required("form"),
                        Map.of("form", new NodeSchema.MapNode(List.of(TreeSchema.STRING)))),
                new TreeContent.Fields("form", Map.of())));
        rig.service.rule(EditRule.of(DocumentType.of(MarkedEdit.SCHEMA), id -> true, edit -> {
            if (get(edit.after(), SharedTree.TYPE).snapshot().toJson().contains("§")) {
                edit.reject("No section signs");
            }
        }));
        int before = joins();
        List<RejectedEdit> rejected = stored ? program.rejected : author.rejected;
        offline(container, 160,
                i -> tree.root().set("field" + i / 40, TreeContent.of((i / 40 == 2 ? "k" : "§").repeat(1 + i % 40))));
        // The accepted field ends the first series.
        assertThat(rejected).hasSize(2 * RejectedTyping.SEPARATE_KEYS + 3);
        assertThat(get(other.container, SharedTree.TYPE).snapshot()).isEqualTo(tree.snapshot()).asString()
                .contains("k".repeat(40)).doesNotContain("§");
        assertThat(joins() - before).isEqualTo(1);
    }

    @Test
    void permittedKeysBetweenRejectedOnesStay() {
        SharedString text = get(author.container, SharedString.TYPE);
        front.forbidden = batch -> batch.contains("§");
        offline(author.container, 120, i -> text.insertText(i, i % 12 == 11 ? "k" : "§"));
        assertThat(get(other.container, SharedString.TYPE).getText()).isEqualTo("k".repeat(10));
    }

    @Test
    void keysThatAreRejectedTogetherForAnotherReasonAreDecidedSeparately() {
        rig.service.rule(EditRule.of(DocumentType.of(MarkedEdit.SCHEMA), id -> true, edit -> {
            String after = get(edit.after(), SharedString.TYPE).getText();
            if (after.contains("§") || after.contains("!")) {
                edit.reject(after.contains("§") ? "No section signs" : "No shouting");
            }
        }));
        String keys = "§".repeat(RejectedTyping.SEPARATE_KEYS) + "calm! down";
        int before = joins();
        offline(author.container, keys.length(),
                i -> get(author.container, SharedString.TYPE).insertText(i, keys.substring(i, i + 1)));
        assertThat(get(other.container, SharedString.TYPE).getText()).isEqualTo("calm down");
        assertThat(joins() - before).isEqualTo(1);
    }

    @Test
    void reconnectsIfTheServiceHasIgnoredAProposal() {
        rig.service.advance(1_000);
        String clientId = author.container.clientId();
        get(author.container, SharedMap.TYPE).set("row", value(true));
        author.container.propose("colour", JsonValue.of("teal"));
        rig.service.advance(20_000);
        assertThat(author.container.clientId()).isNotNull().isNotEqualTo(clientId);
    }

    @Test
    void theStoreWritesInProportionToTheRejections() {
        Container container = program.container();
        container.onReturnedWork(work -> {});
        long[] written = new long[2];
        for (int round = 0; round < 2; round++) {
            long before = device.written;
            offline(container, 100 << 2 * round, i -> get(container, SharedMap.TYPE).set("row" + i, value(i % 4 != 0)));
            written[round] = device.written - before;
        }
        assertThat(front.rejections).isEqualTo(375);
        assertThat(written[1]).isLessThan(6 * written[0]);
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void aRejectionNeitherEncodesNorStoresTheLaterEditsOfATree(boolean stored) {
        Container container = stored ? program.container() : author.container;
        TreeNode list = list(container);
        new UndoRedoStackManager(container).track(get(container, SharedTree.TYPE));
        container.onReturnedWork(work -> {});
        container.onRejectedEdit(edit -> {
            if (front.rejections % 10 == 0) {
                get(other.container, SharedTree.TYPE).root().insert(0, items("remote"));
            }
        });
        ThreadMXBean threads = (ThreadMXBean) ManagementFactory.getThreadMXBean();
        long[] allocated = new long[2];
        long[] written = new long[2];
        for (int round = 0; round < 2; round++) {
            allocated[round] -= threads.getCurrentThreadAllocatedBytes();
            written[round] -= device.written;
            offline(container, 60 << 2 * round, i -> list.insert(list.size(), items(i % 4 == 0 ? "k" : "forbidden")));
            allocated[round] += threads.getCurrentThreadAllocatedBytes();
            written[round] += device.written;
        }
        assertThat(front.rejections).isEqualTo(225);
        assertThat(snapshots(other.container)).isEqualTo(snapshots(container));
        assertThat(allocated[1]).isLessThan(6 * allocated[0]);
        assertThat(written[1]).isLessThanOrEqualTo(6 * written[0]);
    }

    @ParameterizedTest
    @ValueSource(ints = {0, 1, 2, 3, 4, 5})
    void thePermittedEditsOfATreeKeepTheirOrderAcrossACrashBetweenRejections(int seed) {
        Random random = new Random(seed);
        Container container = program.container();
        TreeNode list = list(container);
        List<String> expected = new ArrayList<>();
        IntConsumer insert = i -> {
            int index = random.nextInt(list.size() + 1);
            String item = (i < 60 && random.nextBoolean() ? "forbidden" : "v") + i;
            list.insert(i < 60 ? index : 0, items(item));
            expected.add(i < 60 ? index : 0, item);
        };
        container.onRejectedEdit(edit -> {
            if (seed % 2 == 1 && program.rejected.size() == 4) {
                insert.accept(60);
            }
            program.killed |= program.rejected.size() == 5 + seed;
        });
        offline(container, 60, insert);
        program.kill();
        Device.Program next = device.open(true);
        rig.service.advance(60_000);

        // The store lacks at most the last rejection.
        assertThat(next.rejected).isNotEmpty().hasSizeLessThanOrEqualTo(
                (int) expected.stream().filter(item -> item.startsWith("forbidden")).count() - 4 - seed);
        expected.removeIf(item -> item.startsWith("forbidden"));
        assertThat(get(other.container, SharedTree.TYPE).snapshot()).isEqualTo(JsonArray.ofStrings(expected))
                .isEqualTo(get(next.container(), SharedTree.TYPE).snapshot());
    }

    @ParameterizedTest
    @ValueSource(ints = {3, 30})
    void theElementsOfOneEditOnBothSidesOfARejectedOneKeepTheirOrder(int edits) {
        TreeNode list = list(author.container);
        offline(author.container, edits, i -> list.tree().transaction(() -> {
            list.insert(0, items(i == 2 ? "left" : "forbidden"));
            if (i == 2) {
                list.insert(2, items("right"));
            }
        }));
        assertThat(list.tree().snapshot()).isEqualTo(JsonArray.ofStrings(List.of("left", "right")));
    }

    private TreeNode list(Container container) {
        SharedTree tree = get(container, SharedTree.TYPE);
        offline(container, 1, i -> tree.initialize(
                new TreeSchema(FieldSchema.required("list"),
                        Map.of("list", new NodeSchema.ArrayNode(List.of(TreeSchema.STRING)))),
                new TreeContent.Elements("list", List.of())));
        return tree.root();
    }

    private static List<TreeContent> items(String text) {
        return List.of(TreeContent.of(text));
    }

    @Test
    void aRejectionStoresTheLaterEditsOfATextOnce() {
        Container container = program.container();
        SharedString text = get(container, SharedString.TYPE);
        long before = device.written;
        container.disconnect();
        for (int i = 0; i < 12; i++) {
            text.insertText(0, "forbidden ".repeat(500));
            container.flush();
        }
        rig.service.advance(1_000);
        long all = device.written - before;
        container.connect();
        rig.service.advance(60_000);
        assertThat(front.rejections).isEqualTo(12);
        // On average, half of the edits are left. The edits themselves, their resubmission and the returned work add to that.
        assertThat((device.written - before) / (double) all).isLessThan(12);
    }

    @ParameterizedTest
    @ValueSource(ints = {0, 1, 2, 3, 4, 5})
    void manyRejectionsLeaveWhatTheAcceptedEditsHaveWritten(int seed) {
        Random random = new Random(seed);
        Container control = new Rig(MarkedEdit.SCHEMA, DataTypes.all().toArray(ChannelType<?>[]::new))
                .create().container;
        Container container = seed % 3 == 0 ? author.container : program.container();
        UndoRedoStackManager undo = new UndoRedoStackManager(container);
        for (Container each : List.of(control, container)) {
            get(each, SharedMatrix.TYPE).insertRows(0, 2);
            get(each, SharedMatrix.TYPE).insertCols(0, 1);
        }
        rig.service.advance(1_000);
        List<JsonValue> first = snapshots(container);
        undo.track(get(container, SharedMap.TYPE));
        undo.track(get(container, SharedDirectory.TYPE));
        undo.track(get(container, SharedCell.TYPE));
        undo.track(get(container, SharedCounter.TYPE));
        undo.track(get(container, SharedMatrix.TYPE));
        undo.track(get(container, SharedString.TYPE));
        if (seed % 3 == 2) {
            container.onRejectedEdit(edit -> program.killed |= program.rejected.size() == 10);
        }
        offline(container, 80, i -> {
            int mask = random.nextInt(1 << 12);
            int bits = mask & random.nextInt(1 << 12);
            boolean forbidden = random.nextBoolean();
            container.runTransaction(() -> write(container, bits, JsonValue.of(forbidden ? "forbidden" : "v" + i)));
            if (!forbidden) {
                write(control, bits, JsonValue.of("v" + i));
            }
        });
        if (program.killed) {
            program.kill();
            device.open(true);
            rig.service.advance(60_000);
        } else {
            assertThat(snapshots(container)).isEqualTo(snapshots(control));
        }
        assertThat(snapshots(other.container)).isEqualTo(snapshots(control));
        while (!program.killed && undo.canUndo()) {
            undo.undoOperation();
        }
        assertThat(program.killed || snapshots(container).equals(first)).isTrue();
    }

    @Test
    void theEditsOfAPartThatIsNotPermittedAreRejectedAtOnce() {
        String permitted = author.container.initialObjects().entrySet().stream()
                .filter(part -> part.getValue() instanceof SharedMap).findFirst().orElseThrow().getKey();
        LoopbackLink link = rig.service.link(JsonObject.of("id", JsonValue.of("clerk")),
                List.of(Scopes.READ, "part:write:" + permitted));
        RecordedOutcome<Container> loaded = new RecordedOutcome<>();
        Container.load(rig.services(link, ContainerServices.WRITER), rig.documentId, MarkedEdit.SCHEMA, loaded);
        rig.service.advance(1_000);
        Rig.Peer clerk = new Rig.Peer(link, loaded.get());
        offline(clerk.container, 90, i -> {
            if (i % 3 == 0) {
                get(clerk.container, SharedMap.TYPE).set("row" + i, value(false));
            } else {
                get(clerk.container, SharedMatrix.TYPE).insertRows(0, 1);
            }
        });
        assertThat(clerk.rejected).singleElement().satisfies(edit -> assertThat(edit.edits()).hasSize(60)
                .allMatch(each -> each.reason().startsWith("You may not edit the part")));
        assertThat(get(clerk.container, SharedMatrix.TYPE).rowCount()).isZero();
        assertThat(get(other.container, SharedMap.TYPE).size()).isEqualTo(30);
    }

    /* Writes to some of the structures, as the bits of a number say. */
    private static void write(Container container, int bits, JsonValue value) {
        SharedMap map = get(container, SharedMap.TYPE);
        SharedDirectory directory = get(container, SharedDirectory.TYPE);
        List<Runnable> edits = List.of(() -> map.set("a", value), () -> map.delete("a"), () -> map.set("b", value),
                () -> directory.set("a", value), () -> directory.set("b", value),
                () -> get(container, SharedCell.TYPE).set(value), () -> get(container, SharedCounter.TYPE).increment(3),
                () -> get(container, SharedMatrix.TYPE).setCell(bits % 2, 0, value));
        map.set("step", value);
        for (int i = 0; i < edits.size(); i++) {
            if ((bits >> i & 1) == 1) {
                edits.get(i).run();
            }
        }
        if (bits >> 10 == 3) {
            get(container, SharedString.TYPE).insertText(0, value.toJson());
        }
    }

    private static List<JsonValue> snapshots(Container container) {
        container.initialObjects().values().forEach(object -> ChannelDriver.of(object).check());
        return container.initialObjects().values().stream().map(object -> object.snapshot()).toList();
    }

    private int joins() {
        rig.service.advance(1_000);
        return (int) other.events(ContainerEvent.QuorumChanged.class).stream()
                .filter(ContainerEvent.QuorumChanged::present).count();
    }

    private static JsonValue value(boolean forbidden) {
        return JsonValue.of(forbidden ? "forbidden" : "fine");
    }

    private void offline(Container container, int count, IntConsumer edit) {
        container.disconnect();
        for (int i = 0; i < count; i++) {
            edit.accept(i);
            container.flush();
        }
        container.connect();
        rig.service.advance(60_000);
    }
}
