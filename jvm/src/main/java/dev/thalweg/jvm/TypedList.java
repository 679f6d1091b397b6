package dev.thalweg.jvm;

import dev.thalweg.eventgraph.ListChange;
import dev.thalweg.platform.EventSource;
import dev.thalweg.platform.Subscription;
import dev.thalweg.schema.Codec;
import dev.thalweg.schema.Reading;
import dev.thalweg.schema.internal.Updates;
import dev.thalweg.sync.internal.ListEditor;
import java.util.List;
import java.util.function.Consumer;
import java.util.function.UnaryOperator;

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
public class TypedList<E> implements EventSource<ListChange> {
    private final ListEditor editor;
    private final Codec<E> codec;

    /** For Thalweg's clients, which open lists. */
    protected TypedList(ListEditor editor, Codec<E> codec) {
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
     * Replaces an element with the result of a function. Unlike {@link #set}, it keeps the members that the codec does
     * not know; see {@link Codec#encodeUpdate}.
     *
     * @throws IllegalArgumentException if there is no value, it has another type, or the codec cannot encode the new one
     */
    public void update(int index, UnaryOperator<E> change) {
        editor.set(index, Updates.apply(codec, editor.document().get(index), change, "element " + index));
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

    /** {@inheritDoc} The listener receives the changes of an edit or a merge one by one, after all of them were made. */
    @Override
    public Subscription listen(Consumer<? super ListChange> listener) {
        return subscribe((changes, local) -> changes.forEach(listener));
    }
}
