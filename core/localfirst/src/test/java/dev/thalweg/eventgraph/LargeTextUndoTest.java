package dev.thalweg.eventgraph;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/** Steps that change each line of a text that was pasted at once. */
class LargeTextUndoTest {
    private static final String LINE = "Row with a brass valve\n";

    @Test
    void replacementsAndTheDeletionOfAllAreUndoneAndRedone() {
        String pasted = LINE.repeat(2_000);
        TextDocument text = new TextDocument("ann");
        text.insert(0, pasted);
        TextHistory history = new TextHistory(text);
        TextUndoManager undo = new TextUndoManager(history);
        for (int at = 11; at < pasted.length(); at += LINE.length()) {
            text.delete(at, 5);
            text.insert(at, "steel");
        }
        undo.stopCapturing();
        text.delete(0, text.length());
        undo.undo();
        assertThat(text.text()).isEqualTo(pasted.replace("brass", "steel"));
        undo.undo();
        assertThat(text.text()).isEqualTo(pasted);
        undo.redo();
        assertThat(text.text()).isEqualTo(pasted.replace("brass", "steel"));
        history.units().check();
    }

    /* Each split of a leaf records the new leaf of all units of the spans that it moves. */
    @Test
    void theFirstDeletionLeavesNoLongSpanBehindIt() {
        TextDocument text = new TextDocument("ann");
        text.insert(0, LINE.repeat(2_000));
        text.delete(11, 5);
        UnitHistory units = new TextHistory(text).units();
        assertThat(IntStream.range(0, 2_000 * LINE.length()).map(units::alike).max().orElseThrow())
                .isLessThanOrEqualTo(256);
    }
}
