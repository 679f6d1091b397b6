package dev.thalweg.container;

import static dev.thalweg.container.RepeatedEditsTest.OBJECTS;
import static dev.thalweg.container.RepeatedEditsTest.grid;
import static dev.thalweg.container.RepeatedEditsTest.text;
import static org.assertj.core.api.Assertions.assertThat;

import dev.thalweg.container.Rig.Peer;
import dev.thalweg.dds.map.SharedMap;
import dev.thalweg.dds.matrix.SharedMatrix;
import dev.thalweg.dds.string.SharedString;
import dev.thalweg.dds.tree.SharedTree;
import dev.thalweg.json.JsonValue;
import dev.thalweg.undo.UndoRedoStackManager;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Bob deletes and undoes several times during each round trip of Ada. */
class DistantUndoTest {
    private static final String TEXT = "abcdefghij".repeat(100);

    private final Rig rig = new Rig(OBJECTS, SharedTree.TYPE, SharedString.TYPE, SharedMatrix.TYPE, SharedMap.TYPE)
            .checked();
    private final Container bob = rig.create().container;
    private final Peer slow = rig.join();
    private final Container ada = slow.container;
    private final UndoRedoStackManager his = new UndoRedoStackManager(bob);

    DistantUndoTest() {
        text(bob).insertText(0, TEXT);
        grid(bob).insertCols(0, 1);
        grid(bob).insertRows(0, 100);
        rig.service.settle();
        his.track(text(bob));
        his.track(grid(bob));
        slow.link.latency(125, 0);
    }

    private void deleteAndUndo(int times) {
        for (int i = 0; i < times; i++) {
            bob.runTransaction(() -> {
                text(bob).removeText(text(bob).getLength() - 100, text(bob).getLength() - 90);
                grid(bob).removeRows(90, 1);
            });
            rig.service.advance(30);
            his.undoOperation();
            rig.service.advance(30);
        }
    }

    @Test
    void editsAndUndosElsewhereAreStoredAtOnce() {
        UndoRedoStackManager hers = new UndoRedoStackManager(ada);
        hers.track(text(ada));
        for (Runnable edit : List.<Runnable>of(() -> text(ada).insertText(0, "Hello"), () -> text(ada).removeText(1, 3),
                hers::undoOperation, () -> grid(ada).setCell(0, 0, JsonValue.of(7)))) {
            edit.run();
            deleteAndUndo(6);
            assertThat(ada.dirty()).isFalse();
        }
        assertThat(slow.events(ContainerEvent.Nacked.class)).isEmpty();
        assertThat(text(bob).getText()).isEqualTo("Hello" + TEXT);
        assertThat(grid(bob).getCell(0, 0)).isEqualTo(JsonValue.of(7));
    }

    @Test
    void soIsTypingWithACorrectionAfterAReconnect() {
        ada.disconnect();
        text(ada).insertText(0, "Helx");
        text(ada).insertText(4, "lo");
        text(ada).removeText(3, 4);
        deleteAndUndo(2);
        ada.connect();
        deleteAndUndo(40);
        assertThat(slow.events(ContainerEvent.Nacked.class)).isEmpty();
        assertThat(text(bob).getText()).isEqualTo("Hello" + TEXT);
    }

    @ParameterizedTest
    @ValueSource(ints = {0, 100, 400})
    void anEditOfTheDeletedTextFollowsItsCopyWhateverItsBatchHasDoneBefore(int inserted) {
        ada.runTransaction(() -> {
            text(ada).removeText(0, 100);
            text(ada).insertText(0, "x".repeat(inserted));
            text(ada).insertText(inserted + 805, "!");
        });
        deleteAndUndo(1);
        rig.service.advance(20_000);
        assertThat(text(bob).getText())
                .isEqualTo("x".repeat(inserted) + TEXT.substring(100, 905) + "!" + TEXT.substring(905));
    }

    @Test
    void aWriteToTheDeletedRowFollowsItsCopy() {
        grid(ada).setCell(90, 0, JsonValue.of(7));
        deleteAndUndo(1);
        rig.service.advance(20_000);
        assertThat(grid(bob).getCell(90, 0)).isEqualTo(JsonValue.of(7));
    }
}
