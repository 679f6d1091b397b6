package dev.thalweg.restore.internal;

import dev.thalweg.container.internal.replica.ContainerReplica;
import dev.thalweg.container.internal.replica.SimulatedEdit;
import dev.thalweg.platform.internal.Reason;
import dev.thalweg.protocol.SequencedMessage;
import java.util.ArrayList;
import java.util.List;

/**
 * The difference of two states between which the edits are unknown: the edit that would restore the later one in the
 * earlier one.
 *
 * @param message  follows the earlier state
 * @param complete false if something differs that a restore leaves out
 */
public record Comparison(SequencedMessage message, boolean complete) {
    /** Compares two states. The earlier one is changed. */
    public static Comparison of(SimulatedEdit earlier, ContainerReplica later) {
        List<Reason> omitted = new ArrayList<>();
        SequencedMessage message = earlier.edit(() -> omitted.addAll(Structures.compare(later, earlier)),
                later.container());
        return new Comparison(message, omitted.isEmpty());
    }
}
