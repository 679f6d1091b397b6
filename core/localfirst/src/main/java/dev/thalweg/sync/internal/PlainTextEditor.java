package dev.thalweg.sync.internal;

import dev.thalweg.eventgraph.TextChange;
import dev.thalweg.eventgraph.TextDocument;
import dev.thalweg.eventgraph.TextHistory;
import dev.thalweg.eventgraph.TextUndoManager;
import dev.thalweg.eventgraph.UndoManager;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Edits a text without its formatting. */
public final class PlainTextEditor extends Editor<TextChange> {
    private TextDocument document;
    private @Nullable TextHistory history;

    PlainTextEditor(TextDocument document) {
        this.document = document;
    }

    /** Returns the text, for reading. */
    public TextDocument document() {
        return document;
    }

    /** Returns the history of the text. */
    public TextHistory history() {
        if (history == null) {
            history = new TextHistory(document);
        }
        return history;
    }

    @Override
    UndoManager<TextChange> newUndoManager() {
        return new TextUndoManager(history());
    }

    @Override
    boolean isEmpty(TextChange change) {
        return change.isEmpty();
    }

    /** Inserts text. */
    public void insert(int position, String text) {
        editing();
        document.insert(position, text);
        done(splice(position, 0, text));
    }

    /** Deletes text. */
    public void delete(int position, int length) {
        editing();
        document.delete(position, length);
        done(splice(position, length, ""));
    }

    /** Continues with another document, and returns the difference. Earlier edits cannot be undone any more. */
    TextChange replace(TextDocument next) {
        TextChange change = document.text().equals(next.text()) ? splice(0, 0, "")
                : splice(0, document.length(), next.text());
        document = next;
        history = null;
        forgetSteps();
        return change;
    }

    private static TextChange splice(int position, int deleted, String inserted) {
        List<TextChange.Edit> edits = new ArrayList<>();
        if (deleted > 0) {
            edits.add(new TextChange.Edit.Delete(deleted));
        }
        if (!inserted.isEmpty()) {
            edits.add(new TextChange.Edit.Insert(inserted));
        }
        if (position > 0 && !edits.isEmpty()) {
            edits.add(0, new TextChange.Edit.Retain(position));
        }
        return new TextChange(edits);
    }
}
