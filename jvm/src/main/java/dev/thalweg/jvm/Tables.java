package dev.thalweg.jvm;

import dev.thalweg.eventgraph.RowChange;
import dev.thalweg.platform.EventSource;
import dev.thalweg.platform.Subscription;
import dev.thalweg.schema.Codec;
import dev.thalweg.sync.internal.TableEditor;
import java.util.List;
import java.util.function.Consumer;
import java.util.function.UnaryOperator;

/**
 * The tables of a local-first document, see {@link ThalwegClient#openTables(String)}. They merge like a
 * {@link dev.thalweg.eventgraph.TableDocument}. Use them only inside the methods of their {@link SharedDocument}.
 */
public class Tables implements EventSource<RowChange> {
    private final TableEditor editor;
    private final UnaryOperator<String> authors;

    /**
     * For Thalweg's clients, which open tables.
     *
     * @param authors returns the author for whom an agent writes
     */
    protected Tables(TableEditor editor, UnaryOperator<String> authors) {
        this.editor = editor;
        this.authors = authors;
    }

    /**
     * Returns a table, which is empty if nothing was written to it.
     *
     * @param codec converts a row to and from a JSON object, whose members are the columns
     */
    public <R> TypedTable<R> table(String name, Codec<R> codec) {
        return new TypedTable<>(editor, name, codec, authors);
    }

    /** Returns the names of all tables that were ever written to, sorted. */
    public List<String> names() {
        return editor.document().tables();
    }

    /** Adds a listener for the changes of all tables. Cancel the subscription on the client's thread. */
    public Subscription subscribe(ChangeListener<RowChange> listener) {
        return editor.subscribe(listener::changed);
    }

    /** {@inheritDoc} The listener receives the changes of an edit or a merge one by one, after all of them were made. */
    @Override
    public Subscription listen(Consumer<? super RowChange> listener) {
        return subscribe((changes, local) -> changes.forEach(listener));
    }
}
