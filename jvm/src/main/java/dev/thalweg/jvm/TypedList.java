package dev.thalweg.jvm;

import dev.thalweg.eventgraph.ListChange;
import dev.thalweg.platform.Subscription;
import dev.thalweg.schema.Codec;
import dev.thalweg.schema.Reading;
import dev.thalweg.sync.internal.ListEditor;
import java.util.List;

/**
 * A local-first list, see {@link ThalwegClient#openList(String, Codec)}. It merges like a
 * {@link dev.thalweg.eventgraph.ListDocument}. Other clients may write elements of other types. Use it only inside the
 * methods of its {@link SharedDocument}.
 *
 * <p>Methods throw an {@link IllegalArgumentException} and change nothing if an index is outside the list, or if an
 * element has more than 1,000,000 characters as JSON. Edits throw an {@link IllegalStateException} if the token does not
 * allow them.
 *
 * @param <E> the type of an element
 */
public final class TypedList<E> {
    private final ListEditor editor;
    private final Codec<E> codec;

    TypedList(ListEditor editor, Codec<E> codec) {
        this.editor = editor;
        this.codec = codec;
    }

    /** Returns the number of elements, including those of other types. */
    public int size() {
        return editor.document().size();
    }

    /** Returns an element. */
    public Reading<E> get(int index) {
        return codec.read(editor.document().get(index));
    }

    /** Returns a copy of all elements. */
    public List<Reading<E>> toList() {
        return editor.document().toList().stream().map(codec::read).toList();
    }

    /** Inserts an element at an index, which is {@link #size} for the end. */
    public void insert(int index, E element) {
        editor.insert(index, codec.encode(element));
    }

    /** Replaces an element. */
    public void set(int index, E element) {
        editor.set(index, codec.encode(element));
    }

    /**
     * Moves an element.
     *
     * @param to its index after the move
     */
    public void move(int from, int to) {
        editor.move(from, to);
    }

    /** Deletes a number of elements. */
    public void delete(int index, int count) {
        editor.delete(index, count);
    }

    /** Adds a listener for changes. Cancel the subscription on the client's thread. */
    public Subscription subscribe(ChangeListener<ListChange> listener) {
        return editor.subscribe(listener::changed);
    }
}
