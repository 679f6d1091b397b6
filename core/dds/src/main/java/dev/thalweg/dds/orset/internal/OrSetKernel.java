package dev.thalweg.dds.orset.internal;

import dev.thalweg.crdt.ORSet;
import dev.thalweg.dds.SetEvent;
import dev.thalweg.dds.internal.SetKernel;
import dev.thalweg.dds.internal.Withdrawal;
import dev.thalweg.json.JsonValue;
import dev.thalweg.json.ProtocolException;
import java.util.Collection;
import java.util.Set;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/** The state machine of an observed-remove set. */
public final class OrSetKernel extends SetKernel<ORSet, OrSetOperation> {
    private final String replica;

    public OrSetKernel(String replica, ORSet sequenced) {
        super(sequenced);
        this.replica = replica;
    }

    /**
     * Returns an operation that adds an element. It is not redundant if the set already contains the element, because
     * it protects the element from concurrent removals.
     */
    public OrSetOperation add(String element) {
        return new OrSetOperation.Add(element, seen().add(replica, element));
    }

    /** Returns an operation that removes an element, or null if the set does not contain it. */
    public @Nullable OrSetOperation remove(String element) {
        return seen().contains(element) ? new OrSetOperation.Remove(element, seen().remove(element)) : null;
    }

    @Override
    public OrSetOperation read(JsonValue contents) throws ProtocolException {
        return OrSetOperation.read(contents);
    }

    /* A removal may name the dot of a removed addition instead of the one that this has replaced. */
    @Override
    public Withdrawal<OrSetOperation, SetEvent> withdrawal() {
        return new Withdrawal<>(this) {
            @Override
            protected @Nullable OrSetOperation again(OrSetOperation operation) {
                for (OrSetOperation lost : removed) {
                    if (operation instanceof OrSetOperation.Remove && lost.element().equals(operation.element())) {
                        return OrSetKernel.this.remove(operation.element());
                    }
                }
                return operation;
            }
        };
    }

    /* The delta of another implementation may also remove other elements that its author had seen. */
    @Override
    protected Collection<String> touched(OrSetOperation operation, ORSet before) {
        Set<String> elements = new TreeSet<>(before.affectedElements(operation.delta()));
        elements.add(operation.element());
        return elements;
    }
}
