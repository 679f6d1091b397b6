package dev.thalweg.container;

import static dev.thalweg.container.MarkedEdit.get;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.thalweg.container.Device.Program;
import dev.thalweg.dds.ChannelType;
import dev.thalweg.dds.cell.SharedCell;
import dev.thalweg.dds.counter.SharedCounter;
import dev.thalweg.dds.map.SharedMap;
import dev.thalweg.dds.matrix.SharedMatrix;
import dev.thalweg.dds.queue.ConsensusQueue;
import dev.thalweg.dds.string.SharedString;
import dev.thalweg.dds.string.Side;
import dev.thalweg.dds.string.StablePosition;
import dev.thalweg.dds.tree.SharedTree;
import dev.thalweg.dds.tree.TreeContent;
import dev.thalweg.dds.tree.TreeNode;
import dev.thalweg.json.JsonValue;
import dev.thalweg.platform.Subscription;
import dev.thalweg.protocol.internal.Reasons;
import dev.thalweg.protocol.internal.Rejections;
import dev.thalweg.schema.internal.DataTypes;
import dev.thalweg.undo.UndoRedoStackManager;
import java.util.List;
import org.junit.jupiter.api.Test;

/** What a client does when the service rejects an edit, asks to try again, or locks the document. */
class RejectionTest {
    private static final JsonValue FORBIDDEN = JsonValue.of("forbidden");
    private static final JsonValue ONE = JsonValue.of(1);

    private final Rig rig = new Rig(MarkedEdit.SCHEMA, DataTypes.all().toArray(ChannelType<?>[]::new));
    private final RejectingFront front = new RejectingFront(rig);
    private final Device device = new Device(rig, MarkedEdit.SCHEMA);
    private final Program program = device.open(true);
    private final Rig.Peer ada = rig.join();
    private final Rig.Peer bob = rig.join();
    private final SharedMap map = get(ada.container, SharedMap.TYPE);
    private final SharedString string = get(ada.container, SharedString.TYPE);

    @Test
    void takesAnEditBackWhenTheNackArrives() {
        map.set("status", FORBIDDEN);
        ada.container.flush();
        ada.link.pause();
        rig.timers.advance(1);
        assertThat(map.has("status")).isFalse();
        assertThat(ada.container.dirty()).isFalse();
        assertThat(ada.rejected).singleElement().satisfies(rejected -> {
            assertThat(rejected.reason()).isEqualTo(RejectingFront.REASON);
            assertThat(rejected.edits()).extracting(UnsentEdit::path).containsExactly(ada.container.path(map));
        });
        ada.link.resume();
        edits(() -> map.set("status", ONE));
        settle();
        assertThat(get(bob.container, SharedMap.TYPE).get("status")).isEqualTo(ONE);
    }

    @Test
    void keepsLaterTypingAndItsPositions() {
        edits(() -> string.insertText(0, "a "), () -> string.insertText(2, "forbidden "),
                () -> string.insertText(12, "word"));
        StablePosition caret = string.createPosition(14, Side.AFTER);
        settle();
        assertThat(get(bob.container, SharedString.TYPE).getText()).isEqualTo("a word").isEqualTo(string.getText());
        assertThat(caret.position()).isEqualTo(4);
    }

    @Test
    void waitsWhileAnEditorHoldsChangesBack() {
        edits(() -> string.insertText(0, "forbidden"));
        Subscription composing = string.collaborative().holdRemote();
        settle();
        assertThat(string.getText()).isEqualTo("forbidden");
        composing.cancel();
        settle();
        assertThat(string.getText()).isEmpty();
    }

    @Test
    void withdrawsWholeTransactionsThatNeedTheEdit() {
        SharedCell[] cell = new SharedCell[1];
        edits(() -> {
            cell[0] = ada.container.create(SharedCell.TYPE);
            cell[0].set(FORBIDDEN);
        }, () -> {
            string.insertText(0, "linked");
            map.set("link", ada.container.handle(cell[0]).toJson());
        }, () -> cell[0].set(ONE), () -> map.set("other", ONE));
        settle();
        assertThat(get(bob.container, SharedMap.TYPE).snapshot()).hasToString("{\"other\":1}")
                .isEqualTo(map.snapshot());
        assertThat(string.getText()).isEmpty();
        assertThat(ada.rejected).singleElement().satisfies(rejected -> assertThat(rejected.edits()).hasSize(5));
    }

    @Test
    void withdrawsAnEditThatHasPutTheHandleOfALostStructureIntoAQueue() {
        ConsensusQueue queue = get(ada.container, ConsensusQueue.TYPE);
        SharedCell[] cell = new SharedCell[1];
        edits(() -> {
            cell[0] = ada.container.create(SharedCell.TYPE);
            cell[0].set(FORBIDDEN);
        }, () -> queue.add(ada.container.handle(cell[0]).toJson()));
        settle();
        assertThat(get(bob.container, ConsensusQueue.TYPE).snapshot().toJson()).doesNotContain("url");
        assertThat(ada.rejected).singleElement().satisfies(rejected -> assertThat(rejected.edits()).hasSize(3));
    }

    @Test
    void sendsTheIdsThatARejectedBatchHasAllocated() {
        MarkedEdit.initialize(bob.container);
        settle();
        TreeNode root = get(ada.container, SharedTree.TYPE).root();
        edits(() -> root.insert(0, List.of(TreeContent.of("forbidden"))),
                () -> root.insert(1, List.of(TreeContent.of("kept"))));
        settle();
        assertThat(get(bob.container, SharedTree.TYPE).snapshot()).asString().contains("kept")
                .doesNotContain("forbidden");
        assertThat(bob.events(ContainerEvent.OperationUnreadable.class)).isEmpty();
    }

    @Test
    void splitsJoinedBatches() {
        for (Container container : List.of(ada.container, program.container())) {
            SharedString text = get(container, SharedString.TYPE);
            container.disconnect();
            for (int i = 0; i < 1_200; i++) {
                text.insertText(text.getLength(), i == 700 ? "forbidden" : "x");
                container.flush();
            }
            container.connect();
            settle();
        }
        assertThat(get(bob.container, SharedString.TYPE).getText()).isEqualTo("x".repeat(2 * 1_199));
        assertThat(List.of(ada.rejected, program.rejected))
                .allSatisfy(rejected -> assertThat(rejected).singleElement().extracting(RejectedEdit::edits)
                        .satisfies(edits -> assertThat(edits).hasSize(1)));
    }

    @Test
    void removesTheEditFromTheUndoStack() {
        UndoRedoStackManager undo = new UndoRedoStackManager(ada.container);
        undo.track(map);
        undo.track(string);
        edits(() -> map.set("key", ONE), () -> {
            map.set("key", FORBIDDEN);
            string.insertText(0, "text");
        }, () -> map.set("key", JsonValue.of(3)));
        settle();
        undo.undoOperation();
        assertThat(map.get("key")).isEqualTo(ONE);
        undo.undoOperation();
        assertThat(map.has("key")).isFalse();
        assertThat(undo.canUndo()).isFalse();
    }

    @Test
    void withdrawsTheUndoOfARejectedEdit() {
        SharedCounter counter = get(ada.container, SharedCounter.TYPE);
        edits(() -> string.insertText(0, "text"));
        UndoRedoStackManager undo = new UndoRedoStackManager(ada.container);
        undo.track(counter);
        undo.track(string);
        front.forbidden = text -> front.rejections < 2 && text.contains("pos2") || text.contains("Amount\\\":5");
        edits(() -> string.removeText(0, 4));
        undo.undoOperation();
        edits(() -> counter.increment(5));
        undo.undoOperation();
        settle();
        assertThat(string.getText()).isEqualTo("text");
        assertThat(counter.value()).isZero();
        assertThat(front.rejections).isEqualTo(2);
        assertThat(undo.canUndo() || undo.canRedo()).isFalse();
    }

    @Test
    void sendsTheCellsOfARowWhoseRemovalIsRejected() {
        SharedMatrix matrix = get(ada.container, SharedMatrix.TYPE);
        ada.container.disconnect();
        edits(() -> {
            matrix.insertRows(0, 1);
            matrix.insertCols(0, 1);
        }, () -> matrix.setCell(0, 0, ONE), () -> {
            matrix.removeRows(0, 1);
            map.set("key", FORBIDDEN);
        });
        ada.container.connect();
        settle();
        assertThat(get(bob.container, SharedMatrix.TYPE).getCell(0, 0)).isEqualTo(ONE);
    }

    @Test
    void rejectsAStoredEditAgainAfterACrashBeforeTheStoreWasWritten() {
        Container container = program.container();
        container.disconnect();
        for (String word : List.of("forbidden", "kept")) {
            container.runTransaction(() -> get(container, SharedString.TYPE).insertText(0, word));
        }
        program.store();
        container.onRejectedEdit(rejected -> program.kill());
        container.connect();
        settle();
        assertThat(program.rejected).hasSize(1);
        Program next = device.open(true);
        settle();
        assertThat(next.rejected).hasSize(1);
        assertThat(string.getText()).isEqualTo("kept");
        next.kill();
        Container offline = device.open(false).container();
        assertThat(get(offline, SharedString.TYPE).getText()).isEqualTo("kept");
        assertThat(offline.dirty()).isFalse();
    }

    @Test
    void reportsTheRejectedEditOfATabThatHasEnded() {
        Program tab = device.open(false);
        get(tab.container(), SharedMap.TYPE).set("key", FORBIDDEN);
        tab.store();
        tab.kill();
        program.container().disconnect();
        program.container().connect();
        settle();
        assertThat(program.rejected).hasSize(1);
        assertThat(device.streams()).extracting(stream -> stream.split("/")[2]).containsExactly("doc", "returned");
    }

    @Test
    void triesAgainWithoutALimit() {
        for (int i = 0; i < 20; i++) {
            ada.link.refuseNext(Rejections.tryAgain(Reasons.busy("The rule has failed"), 0.1));
        }
        edits(() -> map.set("key", ONE));
        rig.service.advance(600_000);
        assertThat(get(bob.container, SharedMap.TYPE).get("key")).isEqualTo(ONE);
    }

    @Test
    void keepsPendingEditsWhileTheDocumentIsLocked() {
        lockWithPendingEdit();
        assertThat(ada.container.locked() && ada.container.readOnly() && ada.container.dirty()).isTrue();
        assertThat(ada.container.canEdit("any")).isFalse();
        assertThatThrownBy(() -> map.set("key", ONE)).hasMessageContaining("the document is locked");
        front.lock(false);
        settle();
        assertThat(ada.container.locked() || ada.container.readOnly()).isFalse();
        assertThat(get(bob.container, SharedTree.TYPE).root()).isNotNull();
    }

    @Test
    void discardsPendingEditsOfALockedDocument() {
        assertThatThrownBy(ada.container::discardPending).hasMessageContaining("locked");
        lockWithPendingEdit();
        ada.container.discardPending();
        assertThat(ada.container.dirty()).isFalse();
        assertThat(get(ada.container, SharedTree.TYPE).root()).isNull();
        assertThat(ada.rejected).isEmpty();
        front.lock(false);
        settle();
        edits(() -> MarkedEdit.initialize(ada.container));
        settle();
        assertThat(get(bob.container, SharedTree.TYPE).root()).isNotNull();
    }

    private void lockWithPendingEdit() {
        ada.container.disconnect();
        edits(() -> MarkedEdit.initialize(ada.container));
        front.lock(true);
        ada.container.connect();
        settle();
    }

    private void edits(Runnable... transactions) {
        for (Runnable transaction : transactions) {
            ada.container.runTransaction(transaction);
        }
    }

    private void settle() {
        rig.service.advance(20_000);
    }
}
