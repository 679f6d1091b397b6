package dev.thalweg.eventgraph;

import static org.assertj.core.api.Assertions.assertThat;

import dev.thalweg.json.JsonValue;
import dev.thalweg.json.ProtocolException;
import java.util.Map;
import java.util.Random;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** The formatting of text whose deletion was undone. */
class RestoredMarksTest {
    private static final JsonValue YES = JsonValue.of(true);
    private static final String TEXT = "abcdefgh";

    private static final class Editor {
        final RichText text = new RichText(new TextHistory(new TextDocument("ann")));
        final TextUndoManager undo = new TextUndoManager(text);

        Editor(Expand bold, Expand link) {
            text.insert(0, TEXT);
            text.mark(1, 3, "bold", YES, bold);
            text.mark(5, 8, "link", YES, link);
            undo.stopCapturing();
        }

        Editor deleteAndUndo(int from, int to) {
            text.delete(from, to - from);
            text.undo(undo);
            return this;
        }

        RichChange type(int position) {
            text.insert(position, "X");
            text.insert(position + 1, "Y");
            return text.contents();
        }
    }

    @ParameterizedTest
    @EnumSource
    void marksExpandAsBeforeTheDeletion(Expand bold) {
        for (Expand link : Expand.values()) {
            for (int from = 0; from < TEXT.length(); from++) {
                for (int to = from + 1; to <= TEXT.length(); to++) {
                    for (int position = 0; position <= TEXT.length(); position++) {
                        String name = bold + " " + link + ", " + from + " to " + to + ", typing at " + position;
                        RichChange expected = new Editor(bold, link).type(position);
                        assertThat(new Editor(bold, link).deleteAndUndo(from, to).type(position)).as(name)
                                .isEqualTo(expected);
                        Editor twice = new Editor(bold, link).deleteAndUndo(from, to);
                        twice.text.redo(twice.undo);
                        twice.text.undo(twice.undo);
                        assertThat(twice.type(position)).as("after redo and undo: " + name).isEqualTo(expected);
                    }
                }
            }
        }
    }

    @ParameterizedTest
    @EnumSource
    void aRestoredMarkExpandsOnOtherReplicas(Expand bold) throws ProtocolException {
        for (int position : new int[] {1, 3}) {
            RichText bob = new RichText(new TextHistory(new TextDocument("bob")));
            bob.merge(new Editor(bold, Expand.NONE).deleteAndUndo(1, 3).text.encodeSince(Map.of()));
            bob.insert(position, "XY");
            assertThat(bob.contents()).isEqualTo(new Editor(bold, Expand.NONE).type(position));
        }
    }

    /** A replica that was just loaded does not know where the user was typing, so it searches for corrections. */
    @Test
    void typingOnIsFormattedLikeAFirstKeystroke() throws ProtocolException {
        Random random = new Random(1);
        for (int round = 0; round < 100; round++) {
            RichText text = new RichText(new TextHistory(new TextDocument("ann")));
            text.insert(0, TEXT);
            int caret = 0;
            for (int step = 0; step < 30; step++) {
                int from = random.nextInt(text.length());
                int to = from + 1 + random.nextInt(Math.min(3, text.length() - from));
                int action = random.nextInt(5);
                if (action == 0 && to - from < text.length()) {
                    text.delete(from, to - from);
                    caret = from;
                } else if (action <= 2) {
                    text.mark(from, to, "color", JsonValue.of(step), Expand.values()[random.nextInt(4)]);
                } else {
                    RichText loaded = new RichText(new TextHistory(TextDocument.load("ann", text.encode())));
                    assertThat(text.insert(caret, "x")).isEqualTo(loaded.insert(caret, "x"));
                    caret++;
                }
            }
        }
    }

    @Test
    void restoresALongTextWithOneMarkForEachLineAndRevertsTheMarksLater() {
        int lines = 3000;
        RichText text = new RichText(new TextHistory(new TextDocument("ann")));
        TextUndoManager undo = new TextUndoManager(text);
        text.insert(0, "to do\n".repeat(lines));
        RichChange plain = text.contents();
        undo.stopCapturing();
        for (int line = 0; line < lines; line++) {
            text.mark(6 * line, 6 * line + 2, "bold", YES, Expand.AFTER);
        }
        RichChange formatted = text.contents();
        undo.stopCapturing();
        text.delete(0, text.length());
        int events = text.graph().size();
        text.undo(undo);
        assertThat(text.contents()).isEqualTo(formatted);
        assertThat(text.graph().size() - events).isEqualTo(text.length() + lines);
        text.undo(undo);
        assertThat(text.contents()).isEqualTo(plain);
    }
}
