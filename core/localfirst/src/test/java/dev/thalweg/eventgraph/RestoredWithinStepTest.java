package dev.thalweg.eventgraph;

import static org.assertj.core.api.Assertions.assertThat;

import dev.thalweg.json.JsonValue;
import java.util.Random;
import org.junit.jupiter.api.Test;

/** Steps within which text was deleted and then restored. */
class RestoredWithinStepTest {
    private final RichText text = new RichText(new TextHistory(new TextDocument("ann")));

    private TextUndoManager typeInto(String old) {
        text.insert(0, old);
        TextUndoManager undo = new TextUndoManager(text);
        text.insert(0, "deep ");
        return undo;
    }

    @Test
    void textOfTheStepThatARollbackRestoredIsDeletedOnce() {
        TextUndoManager undo = typeInto("river");
        int savepoint = undo.savepoint();
        text.delete(0, 4);
        text.rollBack(undo, savepoint);
        text.undo(undo);
        assertThat(text.text()).isEqualTo("river");
    }

    @Test
    void olderTextThatARollbackRestoredStays() {
        TextUndoManager undo = typeInto("river");
        int savepoint = undo.savepoint();
        text.delete(5, 2);
        text.rollBack(undo, savepoint);
        text.undo(undo);
        assertThat(text.text()).isEqualTo("river");
    }

    @Test
    void aStepWithRollbacksIsUndoneAndRedoneWithItsFormatting() {
        for (int seed = 0; seed < 300; seed++) {
            Random random = new Random(seed);
            RichText edited = new RichText(new TextHistory(new TextDocument("ann")));
            edited.insert(0, "abcdefgh");
            editAtRandom(edited, random);
            RichChange before = edited.contents();
            TextUndoManager undo = new TextUndoManager(edited);
            edited.insert(0, "X");
            for (int i = 0; i < 4; i++) {
                int savepoint = undo.savepoint();
                editAtRandom(edited, random);
                if (random.nextBoolean()) {
                    edited.rollBack(undo, savepoint);
                }
            }
            RichChange after = edited.contents();
            edited.undo(undo);
            assertThat(edited.contents()).as("seed %d", seed).isEqualTo(before);
            edited.redo(undo);
            assertThat(edited.contents()).as("seed %d", seed).isEqualTo(after);
        }
    }

    private static void editAtRandom(RichText edited, Random random) {
        for (int i = 0; i < 3; i++) {
            int from = random.nextInt(edited.length() + 1);
            int to = Math.min(from + 1 + random.nextInt(4), edited.length());
            switch (from == to ? 0 : random.nextInt(3)) {
                case 0 -> edited.insert(from, "YZ");
                case 1 -> edited.delete(from, to - from);
                default -> edited.mark(from, to, "color", JsonValue.of(random.nextInt(2)),
                        Expand.values()[random.nextInt(4)]);
            }
        }
    }

    @Test
    void aStepWithTheUndosOfAnotherManagerIsUndoneAndRedone() {
        for (int seed = 0; seed < 100; seed++) {
            Random random = new Random(seed);
            RichText edited = new RichText(new TextHistory(new TextDocument("ann")));
            edited.insert(0, "abcdefgh");
            TextUndoManager outer = new TextUndoManager(edited);
            TextUndoManager inner = new TextUndoManager(edited);
            for (int i = 0; i < 12; i++) {
                int position = random.nextInt(edited.length() + 1);
                switch (random.nextInt(4)) {
                    case 0 -> edited.insert(position, "XYZ");
                    case 1 -> edited.delete(position, Math.min(3, edited.length() - position));
                    case 2 -> edited.undo(inner);
                    default -> edited.redo(inner);
                }
                inner.stopCapturing();
            }
            String result = edited.text();
            edited.undo(outer);
            assertThat(edited.text()).as("seed %d", seed).isEqualTo("abcdefgh");
            edited.redo(outer);
            assertThat(edited.text()).as("seed %d", seed).isEqualTo(result);
        }
    }
}
