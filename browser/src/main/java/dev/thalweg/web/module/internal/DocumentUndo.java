package dev.thalweg.web.module.internal;

import dev.thalweg.container.Container;
import dev.thalweg.container.ContainerEvent;
import dev.thalweg.container.internal.format.RestoreClient;
import dev.thalweg.platform.Subscription;
import dev.thalweg.undo.UndoOutcome;
import dev.thalweg.undo.UndoRedoStackManager;
import dev.thalweg.web.module.internal.dds.JsChannel;
import dev.thalweg.web.module.internal.dds.Structures;
import org.jspecify.annotations.Nullable;

/** The undo stack of a whole document, which records the edits of all its data structures. */
final class DocumentUndo {
    /** Null unless the document records its edits. */
    @Nullable
    UndoRedoStackManager manager;
    /** Whether the editors of strings use the same steps. */
    boolean withEditors;
    /** The result of the latest undo or redo. */
    UndoOutcome outcome = UndoOutcome.NOTHING;

    /** Starts to record the data structures that are passed to {@link #track}. */
    void start(JsContainer document, boolean editors) {
        Container container = document.container();
        manager = new UndoRedoStackManager(container);
        withEditors = editors;
        Subscription _ = container.subscribe(event -> {
            // A restore can change each data structure, and must be undone as a whole.
            if (event instanceof ContainerEvent.QuorumChanged member && RestoreClient.is(member.client())) {
                container.observeObjects(document::channel).cancel();
            }
        });
    }

    void track(JsChannel<?> channel) {
        if (manager != null) {
            Subscription _ = withEditors ? channel.trackInDocument(manager)
                    : Structures.track(manager, channel.object());
        }
    }

    /** Returns the manager, or throws an {@link IllegalStateException} if there is none. */
    UndoRedoStackManager require() {
        if (manager == null) {
            throw new IllegalStateException("only documents from ThalwegClient.open and create record edits for undo;"
                    + " use an UndoRedoStackManager for others");
        }
        return manager;
    }

    /** Undoes or redoes a step, and returns whether that has changed anything. */
    boolean step(boolean redo) {
        outcome = redo ? require().redoOperation() : require().undoOperation();
        return outcome.done() > 0;
    }
}
