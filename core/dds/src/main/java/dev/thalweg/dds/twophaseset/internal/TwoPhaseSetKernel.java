package dev.thalweg.dds.twophaseset.internal;

import dev.thalweg.crdt.TwoPhaseSet;
import dev.thalweg.dds.internal.RetainingKernel;
import dev.thalweg.dds.internal.SetKernel;
import dev.thalweg.json.JsonValue;
import dev.thalweg.json.ProtocolException;
import org.jspecify.annotations.Nullable;

/** The state machine of a two-phase set. */
public final class TwoPhaseSetKernel extends SetKernel<TwoPhaseSet, TwoPhaseSetOperation> implements RetainingKernel {
    public TwoPhaseSetKernel(TwoPhaseSet sequenced) {
        super(sequenced);
    }

    /** Returns an operation that adds an element, or null if it was added before. */
    public @Nullable TwoPhaseSetOperation add(String element) {
        return seen().added().contains(element) ? null : new TwoPhaseSetOperation.Add(element, seen().add(element));
    }

    /** Returns an operation that removes an element, or null if it was removed before. */
    public @Nullable TwoPhaseSetOperation remove(String element) {
        return seen().removed().contains(element) ? null
                : new TwoPhaseSetOperation.Remove(element, seen().remove(element));
    }

    /* Only they keep an element from being added again. */
    @Override
    public int removedEntries() {
        return sequencedState().removed().elements().size();
    }

    @Override
    public TwoPhaseSetOperation read(JsonValue contents) throws ProtocolException {
        return TwoPhaseSetOperation.read(contents);
    }
}
