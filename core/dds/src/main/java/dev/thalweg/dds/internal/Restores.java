package dev.thalweg.dds.internal;

import dev.thalweg.dds.Listener;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The restores that have changed one data structure while this client had it open. All undo stacks ask here, through
 * {@link Undoable}, so that none of them reverts an edit which a restore has reverted already.
 */
public final class Restores {
    /** What a user must be told about a copy without a name. */
    public enum Notice {
        /** Both an undo of this client and an edit of another one may have brought back the same content. */
        DOUBLED,
        /** A restore has replaced the text, rows or columns that this client has edited meanwhile. */
        REPLACED
    }

    /* Oldest first. */
    final List<Restore> all = new ArrayList<>(0);
    private @Nullable Listener<Object> recorder;
    private @Nullable Notice notice;

    /**
     * Sets what adds a restore of this client's user to an undo stack. It receives each operation before that is applied,
     * and the commit of a tree afterwards.
     */
    public void recordWith(@Nullable Listener<Object> listener) {
        recorder = listener;
    }

    /** Called before each operation of a client that makes a restore. */
    public void receiving(Restore.Author author, OperationContext context) {
        if (by(context.clientId()) == null) {
            int from = author.point();
            for (Restore earlier : all) {
                // The point may have what an earlier restore had brought back, and what its undo has removed again.
                if (author.last() == 0 && earlier.undone() && earlier.to < author.point()) {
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
            Restore each = all.get(i);
            if (each.to < state && !each.isPartial()) {
                state = each.author.point();
            } else if (each.to < state && each.reverts(sequenceNumber)) {
                return true;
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

    /** Keeps a notice until it is taken. Of several, the user gets the one about doubled content. */
    public void report(Notice next) {
        if (notice != Notice.DOUBLED) {
            notice = next;
        }
    }

    /** Returns what has been reported since the last call, or null. */
    public @Nullable Notice takeNotice() {
        Notice taken = notice;
        notice = null;
        return taken;
    }
}
