package dev.thalweg.dds.internal;

import dev.thalweg.dds.ChannelEvent;
import java.util.ArrayList;
import java.util.List;

/**
 * A kernel with operations on which no later operation depends, except for an undo. It can withdraw them alone
 * while they are the oldest pending ones, and the later ones can be sent without a resubmission.
 *
 * @param <O> the operations
 * @param <E> the events
 */
public interface IndependentKernel<O extends ChannelOperation, E extends ChannelEvent> extends Kernel<O, E> {
    /** Returns whether a pending operation is of that kind. */
    boolean isIndependent(O operation);

    /** Removes the oldest pending operation, which is of that kind. */
    List<E> dropOldest(O operation);

    /** Returns a withdrawal that must remove all its operations, which are the oldest pending ones. */
    default Withdrawal<O, E> withdrawalOfOldest() {
        return new Withdrawal<>(this) {
            @Override
            protected List<E> setAside(O operation) {
                return List.of();
            }

            @Override
            protected List<E> finished(List<E> all) {
                List<E> events = new ArrayList<>();
                for (int i = removed.size() - 1; i >= 0; i--) {
                    dropOldest(removed.get(i)).forEach(events::add);
                }
                return events;
            }
        };
    }
}
