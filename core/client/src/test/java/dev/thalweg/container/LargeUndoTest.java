package dev.thalweg.container;

import static dev.thalweg.container.RepeatedEditsTest.OBJECTS;
import static dev.thalweg.container.RepeatedEditsTest.grid;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.thalweg.container.Device.Program;
import dev.thalweg.dds.internal.ChannelDriver;
import dev.thalweg.dds.map.SharedMap;
import dev.thalweg.dds.matrix.SharedMatrix;
import dev.thalweg.dds.string.SharedString;
import dev.thalweg.dds.tree.SharedTree;
import dev.thalweg.json.JsonValue;
import dev.thalweg.undo.UndoRedoStackManager;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** A user with a store deletes all rows of a large sheet by mistake. */
class LargeUndoTest {
    private static final int COLUMNS = 20;

    private final Rig rig = new Rig(OBJECTS, SharedTree.TYPE, SharedString.TYPE, SharedMatrix.TYPE, SharedMap.TYPE)
            .checked();
    private final Device device = new Device(rig, OBJECTS);
    private final Program program = device.open(true);
    private final Container ada = program.container();
    private final UndoRedoStackManager undo = new UndoRedoStackManager(ada);

    /* Returns the snapshot before the deletion. */
    private JsonValue fillAndDelete(int rows, String value) {
        grid(ada).insertCols(0, COLUMNS);
        grid(ada).insertRows(0, rows);
        grid(ada).setCells(0, 0, COLUMNS,
                IntStream.range(0, rows * COLUMNS).mapToObj(i -> JsonValue.of(value + i)).toList());
        rig.service.advance(1_000);
        JsonValue filled = grid(ada).snapshot();
        undo.track(grid(ada));
        grid(ada).removeRows(0, rows);
        rig.service.advance(1_000);
        return filled;
    }

    @Test
    @Tag("slow")
    void aHundredThousandCellsReturnAlsoOfflineAndAfterARestart() {
        JsonValue filled = fillAndDelete(5_000, "item ");
        ada.disconnect();
        undo.undoOperation();
        rig.service.advance(5_000);
        program.kill();
        Container restarted = device.open(true).container();
        rig.service.advance(5_000);

        assertThat(restarted.dirty()).isFalse();
        assertThat(grid(rig.join().container).snapshot().equals(filled)).isTrue();
    }

    @Test
    @Tag("slow")
    void anUndoBeyondTheLimitChangesNothing() {
        var unused = fillAndDelete(20, "\u20ac".repeat(30_000));
        for (int i = 0; i < 2; i++) {
            assertThatThrownBy(undo::undoOperation).isInstanceOf(IllegalArgumentException.class)
                    .hasMessageContaining("the limit is 33554432");
            assertThat(grid(ada).rowCount()).isZero();
            assertThat(ada.dirty()).isFalse();
            ChannelDriver.of(grid(ada)).check();
        }
        // Fewer cells return once another user has removed some columns.
        Container bob = rig.join().container;
        grid(bob).removeCols(1, COLUMNS - 1);
        rig.service.advance(1_000);
        undo.undoOperation();
        rig.service.advance(1_000);
        assertThat(grid(bob).rowCount()).isEqualTo(20);
        assertThat(grid(bob).getCell(19, 0)).isNotNull();
    }
}
