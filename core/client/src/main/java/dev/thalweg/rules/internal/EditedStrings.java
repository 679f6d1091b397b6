package dev.thalweg.rules.internal;

import dev.thalweg.container.Resolved;
import dev.thalweg.container.internal.replica.ContainerReplica;
import dev.thalweg.container.internal.replica.ReplicaOperation;
import dev.thalweg.dds.Handle;
import dev.thalweg.dds.SharedObject;
import dev.thalweg.dds.internal.ChannelDriver;
import dev.thalweg.dds.sequence.internal.Inspector;
import dev.thalweg.dds.sequence.internal.Sequence;
import org.jspecify.annotations.Nullable;

/** Finds the strings that operations edit, before these are applied. */
final class EditedStrings {
    private EditedStrings() {}

    /** Returns the sequence of the string that an operation edits, or null if it edits no string that exists already. */
    static @Nullable Sequence of(ContainerReplica replica, ReplicaOperation operation) {
        String path = operation.path();
        return path != null && replica.container().resolve(new Handle(path)) instanceof Resolved.Structure found
                ? of(found.object())
                : null;
    }

    /** Returns the sequence of a data structure, or null if that is no string. */
    static @Nullable Sequence of(SharedObject<?, ?> object) {
        return ChannelDriver.positional(object) instanceof Inspector.Source string ? string.sequence() : null;
    }
}
