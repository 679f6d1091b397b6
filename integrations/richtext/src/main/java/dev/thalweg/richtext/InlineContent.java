package dev.thalweg.richtext;

import dev.thalweg.json.JsonObject;
import dev.thalweg.richtext.internal.InputLimits;
import dev.thalweg.richtext.internal.Run;
import dev.thalweg.richtext.internal.Schema;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Collects the content of a block, and collapses white space as browsers do. */
final class InlineContent {
    private final List<Run> runs = new ArrayList<>();
    private final StringBuilder text = new StringBuilder();
    private JsonObject marks = JsonObject.EMPTY;
    /* The marks of a space that is shown only if more follows in its line. */
    private @Nullable JsonObject space;
    private boolean lineStart = true;
    private boolean preserved;
    private final boolean exact;

    /** @param exact whether to keep U+FEFF in code and in marks, whose elements would otherwise be lost with it */
    InlineContent(boolean exact) {
        this.exact = exact;
    }

    void text(String characters, JsonObject attributes, boolean preserveSpace) {
        preserved |= preserveSpace;
        for (char character : InputLimits.wellFormed(characters).toCharArray()) {
            if (character == '\u2028' || character == '\n' && preserveSpace) {
                lineBreak(attributes);
            } else if (!preserveSpace && " \t\n\f\r".indexOf(character) >= 0) {
                space = space == null && !lineStart ? attributes : space;
            } else if (character != '\uFFFC'
                    && (character != '\uFEFF' || exact && (preserveSpace || attributes.size() > 0))) {
                showSpace();
                append(character, attributes);
            }
        }
    }

    void lineBreak(JsonObject attributes) {
        space = null;
        endRun();
        runs.add(new Run(Schema.LINE_BREAK, attributes));
        lineStart = true;
    }

    void embed(JsonObject attributes) {
        showSpace();
        endRun();
        runs.add(new Run(Schema.MARKER, attributes));
    }

    boolean isEmpty() {
        return runs.isEmpty() && text.isEmpty();
    }

    List<Run> runs() {
        endRun();
        return runs;
    }

    /** Returns the runs, without a last line break and without the no-break space that fills an empty paragraph. */
    List<Run> finish() {
        endRun();
        if (!runs.isEmpty() && runs.getLast().isLineBreak()
                || runs.size() == 1 && !preserved && runs.getFirst().text().equals("\u00A0")) {
            runs.removeLast();
        }
        return runs;
    }

    private void showSpace() {
        if (space != null) {
            append(' ', space);
        }
        space = null;
        lineStart = false;
    }

    private void append(char character, JsonObject attributes) {
        if (!attributes.equals(marks)) {
            endRun();
        }
        marks = attributes;
        text.append(character);
    }

    private void endRun() {
        if (!text.isEmpty()) {
            runs.add(new Run(text.toString(), marks));
            text.setLength(0);
        }
    }
}
