package dev.thalweg.dds.gset.internal;

import dev.thalweg.crdt.GSet;
import dev.thalweg.dds.internal.SetKernel;
import dev.thalweg.json.JsonValue;
import dev.thalweg.json.ProtocolException;
import org.jspecify.annotations.Nullable;

/** The state machine of a grow-only set. */
public final class GSetKernel extends SetKernel<GSet, GSetOperation> {
    public GSetKernel(GSet sequenced) {
        super(sequenced);
    }

    /** Returns an operation that adds an element, or null if the set already contains it. */
    public @Nullable GSetOperation add(String element) {
        return seen().contains(element) ? null : new GSetOperation.Add(element, seen().add(element));
    }

    @Override
    public GSetOperation read(JsonValue contents) throws ProtocolException {
        return GSetOperation.read(contents);
    }
}
