package dev.thalweg.bench.growth;

import dev.thalweg.eventgraph.Expand;
import dev.thalweg.eventgraph.RichChange;
import dev.thalweg.eventgraph.RichText;
import dev.thalweg.eventgraph.TextDocument;
import dev.thalweg.eventgraph.TextHistory;
import dev.thalweg.eventgraph.TextUndoManager;
import dev.thalweg.json.JsonValue;

/** A user who writes lines with one bold word each, deletes all of them, undoes that, and starts another text. */
final class FormattedLines implements Grown {
    private static final String LINE = "To do: water the plants\n";

    private final int size;
    private RichText text = empty();
    private TextUndoManager undo = new TextUndoManager(text);
    private RichChange deleted = text.contents();
    private RichChange restored = text.contents();

    /** @param size the number of lines before each deletion */
    FormattedLines(int size) {
        this.size = size;
    }

    private static RichText empty() {
        return new RichText(new TextHistory(new TextDocument("ann")));
    }

    @Override
    public int perRound(int operations) {
        return Math.ceilDiv(operations, size) * size;
    }

    @Override
    public void once(int i) {
        int start = text.length();
        text.insert(start, LINE);
        text.mark(start, start + LINE.indexOf(':'), "bold", JsonValue.of(true), Expand.AFTER);
        if (text.length() == size * LINE.length()) {
            deleted = text.contents();
            undo.stopCapturing();
            text.delete(0, text.length());
            restored = text.undo(undo);
            text = empty();
            undo = new TextUndoManager(text);
        }
    }

    @Override
    public void check(int last) {
        if (deleted.edits().size() != 2 * size || !restored.equals(deleted)) {
            throw new IllegalStateException("undo did not restore " + size + " formatted lines");
        }
    }
}
