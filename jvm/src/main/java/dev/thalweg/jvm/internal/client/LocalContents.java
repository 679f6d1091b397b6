package dev.thalweg.jvm.internal.client;

import dev.thalweg.eventgraph.ListChange;
import dev.thalweg.eventgraph.RichChange;
import dev.thalweg.eventgraph.RichText;
import dev.thalweg.eventgraph.RowChange;
import dev.thalweg.eventgraph.TextUndoManager;
import dev.thalweg.eventgraph.UndoManager;
import dev.thalweg.eventgraph.internal.TextHost;
import dev.thalweg.jvm.Tables;
import dev.thalweg.jvm.TypedList;
import dev.thalweg.schema.Codec;
import dev.thalweg.sync.internal.Editor;
import dev.thalweg.sync.internal.ListEditor;
import dev.thalweg.sync.internal.ListReplica;
import dev.thalweg.sync.internal.Replica;
import dev.thalweg.sync.internal.TableEditor;
import dev.thalweg.sync.internal.TableReplica;
import dev.thalweg.sync.internal.TextReplica;
import java.util.List;
import java.util.Objects;
import java.util.function.BooleanSupplier;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;

/**
 * What differs between the kinds of a {@link SyncedDocument}.
 *
 * @param <T> the value that the application uses
 * @param <C> the type of a change
 */
public interface LocalContents<T, C> {
    /** Returns the replica. */
    Replica<C> replica();

    /** Returns the value. Called after the store has been read. */
    T value();

    /**
     * Connects the value with its document.
     *
     * @param requireThread throws an exception outside of the client's thread
     * @param edited        may be called after an edit
     */
    void attach(Runnable requireThread, BooleanSupplier allowsEdits, Runnable edited);

    /** Reports a change of another replica to the listeners of the value. */
    void merged(C change);

    /** Returns the undo manager. */
    UndoManager<?> steps();

    /** Ends the current undo step, unless the application has begun it. */
    void stopCapturing();

    /** Returns a task that reverts the edits from now on. */
    Runnable savepoint();

    /** Returns whether there is a step to undo or redo. */
    boolean canRevert(boolean redo);

    /** Undoes or redoes a step, and returns whether that had an effect. */
    boolean revert(boolean redo);

    static LocalContents<RichText, RichChange> text(String agent) {
        return new Text(new TextReplica(agent));
    }

    static LocalContents<Tables, List<RowChange>> tables(String agent) {
        TableReplica replica = new TableReplica(agent);
        TableEditor editor = new TableEditor(replica.document());
        return new Edited<>(replica, editor, new OpenTables(editor, UnaryOperator.identity()));
    }

    static <E> LocalContents<TypedList<E>, List<ListChange>> list(String agent, Codec<E> codec) {
        ListReplica replica = new ListReplica(agent);
        ListEditor editor = new ListEditor(replica.document());
        return new Edited<>(replica, editor, new OpenList<>(editor, codec));
    }

    private static Runnable check(Runnable requireThread, BooleanSupplier allowsEdits) {
        return () -> {
            requireThread.run();
            if (!allowsEdits.getAsBoolean()) {
                throw new IllegalStateException("read-only access: the token of this client does not allow edits");
            }
        };
    }

    /** A text, which has its own methods for edits and listeners. */
    final class Text implements LocalContents<RichText, RichChange> {
        private final TextReplica replica;
        private @Nullable TextUndoManager undo;

        private Text(TextReplica replica) {
            this.replica = replica;
        }

        @Override
        public Replica<RichChange> replica() {
            return replica;
        }

        @Override
        public RichText value() {
            return replica.text();
        }

        @Override
        public void attach(Runnable requireThread, BooleanSupplier allowsEdits, Runnable edited) {
            undo = new TextUndoManager(value());
            value().checkEdits(check(requireThread, allowsEdits));
            TextHost.of(value()).readOnly = () -> !allowsEdits.getAsBoolean();
            TextHost.of(value()).edited = edited;
        }

        @Override
        public void merged(RichChange change) {}

        @Override
        public UndoManager<?> steps() {
            return Objects.requireNonNull(undo);
        }

        @Override
        public void stopCapturing() {
            steps().stopCapturing();
        }

        @Override
        public Runnable savepoint() {
            TextUndoManager manager = Objects.requireNonNull(undo);
            int savepoint = manager.savepoint();
            return () -> {
                var _ = value().rollBack(manager, savepoint);
            };
        }

        @Override
        public boolean canRevert(boolean redo) {
            return undo != null && (redo ? undo.canRedo() : undo.canUndo());
        }

        @Override
        public boolean revert(boolean redo) {
            int before = replica.size();
            var _ = redo ? value().redo(Objects.requireNonNull(undo)) : value().undo(Objects.requireNonNull(undo));
            return replica.size() > before;
        }
    }

    /** Tables or a list. */
    record Edited<T, C>(Replica<C> replica, Editor<C> editor, T value) implements LocalContents<T, C> {
        @Override
        public void attach(Runnable requireThread, BooleanSupplier allowsEdits, Runnable edited) {
            editor.edited = edited;
            editor.check = check(requireThread, allowsEdits);
        }

        @Override
        public void merged(C change) {
            editor.merged(change);
        }

        @Override
        public UndoManager<?> steps() {
            return editor.steps();
        }

        @Override
        public void stopCapturing() {
            editor.stopCapturing();
        }

        @Override
        public Runnable savepoint() {
            return editor.savepoint();
        }

        @Override
        public boolean canRevert(boolean redo) {
            return redo ? editor.canRedo() : editor.canUndo();
        }

        @Override
        public boolean revert(boolean redo) {
            return redo ? editor.redo() : editor.undo();
        }
    }
}
