package dev.thalweg.dds.counter.internal;

import dev.thalweg.dds.counter.internal.CounterOperation.Increment;
import dev.thalweg.dds.internal.ChannelOperation;
import dev.thalweg.dds.internal.CurrentEdit;
import dev.thalweg.dds.internal.EditContext;
import dev.thalweg.dds.internal.Restores;
import dev.thalweg.dds.internal.Undoable;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** The pending undos and redos of a counter. They are dropped if another client has reverted the same increment. */
/* Compares by identity: different increments can have the same amount. */
public final class PendingUndos {
    private static final class Undo {
        final Increment increment;
        /* See EditContext and Restores.count. */
        int undoes;
        final int count;
        final @Nullable Undoable reverted;
        /* If it comes from a store: the pending increment that it reverts. */
        @Nullable
        Increment stored;
        boolean withdrawn;
        /* Whether another client has undone the same restore. */
        boolean repeated;

        Undo(Increment increment, EditContext context, int count) {
            this.increment = increment;
            undoes = context.undoes();
            this.count = count;
            reverted = context.reverted();
        }

        /* What it reverts may have been acknowledged since it was made. */
        int target() {
            return reverted == null ? undoes : reverted.start();
        }
    }

    private final Restores restores;
    private final CurrentEdit currentEdit;
    private final List<Undo> undos = new ArrayList<>(0);
    private final List<Increment> returned = new ArrayList<>(0);

    public PendingUndos(Restores restores, CurrentEdit currentEdit) {
        this.restores = restores;
        this.currentEdit = currentEdit;
    }

    /** Called for each local increment, and again if a withdrawal puts it back. */
    void local(Increment increment, Iterable<Increment> pending) {
        if (currentEdit.context().undoes() > 0) {
            Undo undo = new Undo(increment, currentEdit.context(), restores.count());
            List<@Nullable Increment> reverted = new ArrayList<>();
            if (undo.reverted == null && undo.undoes == Integer.MAX_VALUE) {
                undos.forEach(other -> reverted.add(other.stored));
                for (Increment each : pending) {
                    if (each.amount() == -increment.amount() && !reverted.removeIf(other -> other == each)) {
                        undo.stored = each;
                    }
                }
            }
            undos.add(undo);
        }
    }

    /** Called for a rejected increment. Only the undo stack knows the undos that do not come from a store. */
    void withdrawn(CounterOperation increment) {
        undos.forEach(undo -> undo.withdrawn |= undo.stored == increment);
    }

    /** Returns whether an increment reverts one that was withdrawn. */
    boolean revertsWithdrawn(CounterOperation increment) {
        return undos.removeIf(undo -> undo.withdrawn && undo.increment == increment);
    }

    /** Called for an increment of another client that undoes the edit with a sequence number. */
    void remote(int undoes) {
        undos.forEach(undo -> undo.repeated |= undoes < Integer.MAX_VALUE && undo.target() == undoes);
    }

    /** Lets a resubmitted undo name the increment that was still pending when it was made. */
    int undoes(ChannelOperation increment, int previous) {
        int undoes = previous;
        for (Undo undo : undos) {
            undoes = undo.increment == increment ? undo.target() : undoes;
        }
        return undoes;
    }

    void acknowledged(Increment increment, int sequenceNumber) {
        // The redo of an undo stays or goes with that.
        Increment last = increment;
        for (Undo undo : undos) {
            if (undo.stored == last) {
                undo.undoes = sequenceNumber;
                last = undo.increment;
            }
        }
        for (int i = 0; i < undos.size(); i++) {
            if (undos.get(i).increment == increment) {
                if (isNeedless(undos.get(i))) {
                    restores.report(Restores.Notice.DOUBLED);
                }
                // Those before it were rolled back.
                for (; i >= 0; i--) {
                    undos.remove(i);
                }
                return;
            }
        }
    }

    /** Removes and returns the increments whose effect another client has had. */
    List<Increment> takeNeedless() {
        List<Increment> needless = new ArrayList<>();
        double uncertain = 0;
        for (Undo undo : undos) {
            uncertain += isUncertain(undo) ? undo.increment.amount() : 0;
        }
        for (Undo undo : undos) {
            // Undos and redos that cancel out have lost nothing.
            if (uncertain != 0 && isUncertain(undo)) {
                returned.add(undo.increment);
            }
        }
        undos.removeIf(undo -> isNeedless(undo) && needless.add(undo.increment));
        return needless;
    }

    /** Returns, once, whether a needless increment goes back to its author. */
    boolean takeReturned(ChannelOperation increment) {
        return returned.removeIf(each -> each == increment);
    }

    /*
     * A store does not tell whether a restore has also reverted earlier undos and redos of the same increment, in which
     * case it may not have had the effect of this one.
     */
    private boolean isUncertain(Undo undo) {
        return undo.reverted == null && !undo.withdrawn && !undo.repeated && isNeedless(undo);
    }

    private boolean isNeedless(Undo undo) {
        return undo.withdrawn || undo.repeated || (undo.reverted == null
                ? restores.haveReverted(undo.undoes, undo.count) : undo.reverted.isReverted(undo.count));
    }
}
