package dev.thalweg.dds.internal;

import dev.thalweg.dds.Listener;
import dev.thalweg.dds.OperationContext;
import dev.thalweg.json.JsonValue;
import java.util.ArrayList;
import java.util.List;
import java.util.function.BooleanSupplier;
import java.util.function.Function;
import java.util.function.IntFunction;
import org.jspecify.annotations.Nullable;

/**
 * The restores that have changed one data structure while this client had it open. All undo stacks ask here, through
 * {@link Undoable}, so that none of them reverts an edit which a restore has reverted already.
 */
public final class Restores {
    /** The member with {@link #undoes} in the operations of counters, maps and trees. */
    public static final String UNDOES = "undoes";
    /** The member of the operations of trees and matrices that were made with {@link #yields}. */
    public static final String YIELDS = "yields";

    /**
     * Adds a restore of this client's user to an undo stack. It receives each operation before that is applied, and the
     * commit of a tree afterwards.
     */
    public @Nullable Listener<Object> recorder;
    /**
     * Adapts the pending edits to what others have brought back, and cancels removals together with their undos. None of
     * them may be on its way, and all are resubmitted next. Returns whether one may have changed.
     */
    public BooleanSupplier reconciliation = () -> false;
    /** In a map: returns the value of a key without the pending writes. */
    public Function<String, @Nullable JsonValue> sequenced = key -> null;
    /** Set when both an undo of this client and an edit of another one may have brought back the same content. */
    public boolean doubled;
    /** Set when a restore without names has replaced the text, rows or columns that this client has edited meanwhile. */
    public boolean replaced;
    /** While this client makes a restore: returns the name for an insertion at a position. */
    public IntFunction<@Nullable Original> names = position -> null;
    /**
     * If the edit that is being submitted is an undo or a redo, the sequence number of the edit from which it has started;
     * otherwise 0. It is {@link Integer#MAX_VALUE} if that edit is pending. A store keeps it.
     */
    public int undoes;
    /** Whether the undo or redo that is being made keeps the values that have been written since. Fluid's do not. */
    public boolean yields;
    /** Set when it does keep one. */
    public boolean yielded;
    /**
     * Whether the next edit of a tree creates an object or an empty array only to hold content. That goes to the node of the
     * same type that another client has created there first.
     */
    public boolean creates;
    /** The increment that is being undone or redone, unless the undo comes from a store. */
    public @Nullable Undoable reverted;
    /** Whether the edit that is being submitted is an undo from the own stack of an editor. It is no step of the document. */
    public boolean editorUndoes;
    /* Oldest first. */
    final List<Restore> all = new ArrayList<>(0);

    /** Called before each operation of a client that makes a restore. */
    public void receiving(Restore.Author author, OperationContext context) {
        if (by(context.clientId()) == null) {
            int from = author.point();
            for (Restore earlier : all) {
                // The point may have what an earlier restore had brought back, and what its undo has removed again.
                if (earlier.undone() && earlier.to < author.point()) {
                    from = Math.min(from, earlier.from);
                }
            }
            all.add(new Restore(author, context, from));
        }
    }

    /** Returns the latest restore, or null if there was none. */
    public @Nullable Restore latest() {
        return all.isEmpty() ? null : all.get(all.size() - 1);
    }

    /** Returns the restore to which the present operation of a client belongs, or null if it is an ordinary edit. */
    public @Nullable Restore by(String clientId) {
        Restore latest = latest();
        return latest != null && latest.clientId.equals(clientId) ? latest : null;
    }

    /** Returns the number of restores that have arrived. */
    public int count() {
        return all.size();
    }

    /**
     * Returns whether the restores after a {@link #count} have together reverted the edit with a sequence number. Undone
     * ones count, too: their undos are sent after the pending edit that asks, and can be rejected or redone.
     */
    public boolean haveReverted(int sequenceNumber, int count) {
        int state = Integer.MAX_VALUE;
        for (int i = all.size() - 1; i >= count && !all.get(i).isConcurrentTo(sequenceNumber); i--) {
            if (all.get(i).to < state) {
                state = all.get(i).author.point();
            }
        }
        return sequenceNumber > state;
    }

    /** Passes an operation or commit to the recorder if it belongs to a restore of this client's user. */
    public void record(Object edit, String clientId) {
        Restore restore = by(clientId);
        if (recorder != null && restore != null && restore.author.own()) {
            recorder.on(edit);
        }
    }

    /**
     * Called for each operation of another client that changes the content.
     *
     * @param recorded the state of the operation's undo, or null if it has none
     */
    public void received(String clientId, @Nullable Undoable recorded) {
        Restore restore = by(clientId);
        if (restore == null) {
            // Each tab of a user has the step, and only one of them may undo it.
            Restore latest = latest();
            if (latest != null && latest.author.isSameUser(clientId)) {
                all.forEach(each -> each.contested = true);
            }
        } else if (recorded != null) {
            recorded.restore = restore;
        }
    }

    /** Submits one edit with a value of {@link #undoes}. */
    public void undoing(int sequenceNumber, Runnable edit) {
        undoes = sequenceNumber;
        try {
            edit.run();
        } finally {
            undoes = 0;
            reverted = null;
        }
    }
}
