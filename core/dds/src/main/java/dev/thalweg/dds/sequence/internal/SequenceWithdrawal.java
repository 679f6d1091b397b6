package dev.thalweg.dds.sequence.internal;

import dev.thalweg.dds.ChannelEvent;
import dev.thalweg.dds.internal.ChannelOperation;
import dev.thalweg.dds.internal.Kernel;
import dev.thalweg.dds.internal.Withdrawal;
import dev.thalweg.json.JsonNull;
import dev.thalweg.json.JsonObject;
import dev.thalweg.json.JsonValue;
import java.util.HashSet;
import java.util.List;
import java.util.Set;

/**
 * The withdrawal of a kernel with sequences. These can {@linkplain Sequence#rollback roll back} any pending edit, so the
 * kept ones stay where they are, with their anchors.
 *
 * @param <O> the operations
 * @param <E> the events
 */
public abstract class SequenceWithdrawal<O extends ChannelOperation, E extends ChannelEvent> extends Withdrawal<O, E> {
    private final Kernel<O, E> kernel;
    private final OrderedEvents<E> queue;
    /* The insertions of undos whose originals return. */
    private final Set<Stamp> needless = new HashSet<>();

    /** Creates a withdrawal for a kernel and the queue of its events. */
    protected SequenceWithdrawal(Kernel<O, E> kernel, OrderedEvents<E> queue) {
        super(kernel);
        this.kernel = kernel;
        this.queue = queue;
    }

    /**
     * Keeps a pending edit of an undo from bringing back what the withdrawn edits have written. Must be called for the
     * edits in their order.
     *
     * @return false if nothing is left of it
     */
    protected static boolean correctUndo(Sequence sequence, Stamp stamp) {
        Run original = stamp.original;
        Stamp reverted = stamp.reverted;
        if (original != null && original.pending() && original.parent == null) {
            sequence.revoke(stamp);
            return false;
        }
        List<Run> runs = original == null && reverted == null ? List.of() : stamp.inOrder();
        if (original != null && stamp.edit instanceof SequenceEdit.Insert insert) {
            JsonObject properties = Sequence.withPending(original, stamp.order);
            stamp.edit = new SequenceEdit.Insert(insert.position(), insert.content(), insert.length(), properties);
            for (Run run : runs) {
                run.oldProperties = properties;
                run.sequencedProperties = properties;
            }
        } else if (reverted != null && reverted.pending() && !runs.isEmpty()
                && stamp.edit instanceof SequenceEdit.Annotate annotate) {
            Run annotated = runs.get(0);
            // A later copy has had the reverted values from its beginning.
            while (annotated.insertion.order > reverted.order && annotated.insertion.original != null) {
                annotated = annotated.insertion.original;
            }
            JsonObject before = Sequence.withPending(annotated, reverted.order);
            JsonObject.Builder values = JsonObject.builder();
            for (int i = 0; i < annotate.values().size(); i++) {
                JsonValue value = before.get(annotate.values().name(i));
                values.put(annotate.values().name(i), value == null ? JsonNull.NULL : value);
            }
            stamp.edit = new SequenceEdit.Annotate(annotate.start(), annotate.end(), values.build(), JsonObject.EMPTY);
        }
        for (Run run : runs) {
            JsonObject shown = Sequence.withPending(run);
            if (!shown.equals(run.properties)) {
                sequence.show(run, shown);
            }
        }
        return true;
    }

    /** Must be called before edits are discarded. */
    protected final void discarding(List<Stamp> stamps) {
        for (Stamp stamp : stamps) {
            for (Run run : stamp.inOrder()) {
                if (run.copy != null && run.firstRemoval() == stamp) {
                    needless.add(run.copy.insertion);
                }
            }
        }
    }

    /** Returns whether edits from a store undo a withdrawn removal. For other edits, the undo stack knows that. */
    protected final boolean undoWithdrawn(List<Stamp> stamps) {
        for (Stamp stamp : stamps) {
            if (needless.contains(stamp)) {
                return true;
            }
        }
        return false;
    }

    @Override
    protected List<E> setAside(O operation) {
        return List.of();
    }

    @Override
    protected final List<E> putBack(O operation) {
        return List.of();
    }

    @Override
    protected void discard(O operation) {
        // The events stay in the queue.
        kernel.rollback(operation);
    }

    @Override
    protected List<E> finished(List<E> all) {
        return queue.take();
    }
}
