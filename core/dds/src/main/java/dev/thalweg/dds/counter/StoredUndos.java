package dev.thalweg.dds.counter;

import dev.thalweg.dds.ChannelDriver;
import dev.thalweg.dds.OperationContext;
import dev.thalweg.dds.counter.CounterOperation.Increment;
import dev.thalweg.dds.internal.Restore;
import dev.thalweg.dds.internal.Restores;
import dev.thalweg.dds.internal.Undoable;
import java.util.ArrayList;
import java.util.List;

/**
 * The undos of a counter that come from a store, and that no undo stack knows any more. If a concurrent restore has reverted
 * the same increments, they are taken back.
 */
@SuppressWarnings("ReferenceEquality") // Different increments can have the same amount.
final class StoredUndos {
    private record Undo(Increment increment, Undoable edit, Undoable undone) {}

    private final SharedCounter counter;
    private final List<Undo> undos = new ArrayList<>(0);

    StoredUndos(SharedCounter counter) {
        this.counter = counter;
    }

    /** Called for each increment that comes from a store. */
    void restored(Increment increment) {
        Restores restores = ChannelDriver.restores(counter);
        if (restores.undoes > 0) {
            Undoable undone = new Undoable(restores);
            undone.sequenced(restores.undoes);
            undos.add(new Undo(increment, new Undoable(restores), undone));
        }
    }

    /** Called when an increment is applied, also again after it was rolled back, and when it is rolled back. */
    void applied(Increment increment, boolean applied) {
        for (int i = 0; i < undos.size(); i++) {
            Undo undo = undos.get(i);
            if (undo.increment == increment && applied) {
                undos.set(i, new Undo(increment, new Undoable(ChannelDriver.restores(counter)), undo.undone));
            } else if (undo.increment == increment) {
                undo.edit.rolledBack();
            }
        }
    }

    void sequenced(Increment increment, OperationContext context) {
        if (undos.isEmpty()) {
            return;
        }
        for (Undo undo : undos) {
            if (undo.increment == increment) {
                undo.edit.sequenced(context.sequenceNumber());
            }
        }
        Restores restores = ChannelDriver.restores(counter);
        Restore restore = restores.by(context.clientId());
        if (restore != null) {
            restore.author.whenCaughtUp(() -> correct(restores));
        }
    }

    private void correct(Restores restores) {
        for (Undo undo : new ArrayList<>(undos)) {
            if (undo.edit.isConcurrentToRestore() && !restores.includes(Integer.MAX_VALUE, undo.undone)) {
                undos.removeIf(other -> other == undo);
                restores.repair(() -> counter.increment((long) -undo.increment.amount()));
            }
        }
    }
}
