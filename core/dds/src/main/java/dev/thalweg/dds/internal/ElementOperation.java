package dev.thalweg.dds.internal;

import dev.thalweg.crdt.Lattice;
import dev.thalweg.json.JsonObject;
import dev.thalweg.json.JsonValue;

/**
 * Adds an element to a lattice-based set, or removes one.
 *
 * @param <S> the lattice
 */
public interface ElementOperation<S extends Lattice<S>> extends DeltaOperation<S> {
    /** Returns the element. It makes logs readable and is used to validate the delta. */
    String element();

    /**
     * Returns the encoded operation.
     *
     * @param type the operation's type on the wire
     */
    default JsonValue toJson(String type) {
        return JsonObject.builder().put("type", type).put("element", element()).put("delta", delta().toJson()).build();
    }
}
