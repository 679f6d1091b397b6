package dev.thalweg.sync.internal;

import dev.thalweg.eventgraph.ListChange;
import dev.thalweg.eventgraph.ListDocument;
import dev.thalweg.eventgraph.ListHistory;
import dev.thalweg.eventgraph.ListUndoManager;
import dev.thalweg.eventgraph.UndoManager;
import dev.thalweg.json.JsonValue;
import java.util.ArrayList;
import java.util.List;

/** Edits a list, with the methods of {@link ListDocument}. */
public final class ListEditor extends Editor<List<ListChange>> {
    private final ListDocument document;

    /** Creates an editor. */
    public ListEditor(ListDocument document) {
        this.document = document;
    }

    /** Returns the list, for reading. */
    public ListDocument document() {
        return document;
    }

    @Override
    UndoManager<List<ListChange>> newUndoManager() {
        return new ListUndoManager(new ListHistory(document));
    }

    @Override
    boolean isEmpty(List<ListChange> change) {
        return change.isEmpty();
    }

    /** Inserts an element. */
    public void insert(int index, JsonValue value) {
        editing();
        requireSendable(value, "the element");
        document.insert(index, value);
        done(List.of(new ListChange.Insert(index, value)));
    }

    /** Deletes elements. */
    public void delete(int index, int count) {
        editing();
        document.delete(index, count);
        List<ListChange> changes = new ArrayList<>();
        for (int i = 0; i < count; i++) {
            changes.add(new ListChange.Delete(index));
        }
        done(List.copyOf(changes));
    }

    /** Moves an element. */
    public void move(int from, int to) {
        editing();
        document.move(from, to);
        if (from != to) {
            done(List.of(new ListChange.Move(from, to)));
        }
    }

    /** Replaces an element. */
    public void set(int index, JsonValue value) {
        editing();
        requireSendable(value, "the element");
        document.set(index, value);
        done(List.of(new ListChange.Set(index, value)));
    }
}
