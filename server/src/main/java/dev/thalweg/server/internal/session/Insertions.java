package dev.thalweg.server.internal.session;

import dev.thalweg.container.internal.replica.ContainerReplica;
import dev.thalweg.container.internal.replica.ReplicaObserver;
import dev.thalweg.container.internal.replica.ReplicaOperation;
import dev.thalweg.json.JsonArray;
import dev.thalweg.json.JsonObject;
import dev.thalweg.json.JsonValue;
import org.jspecify.annotations.Nullable;

/** Knows whether the latest operations of a replica have only inserted into sequences, and so have deleted nothing. */
public final class Insertions implements ReplicaObserver {
    /* The types of the operations of strings, and of the rows and columns of matrices. */
    private static final JsonValue INSERT = JsonValue.of(0);
    private static final JsonValue GROUP = JsonValue.of(3);

    /* The sequence number of the last operation that has done anything else, or of the summary that was loaded. */
    private int otherAt;

    private Insertions(ContainerReplica replica) {
        otherAt = replica.sequenceNumber();
        replica.observe(this);
    }

    /** Starts to follow a replica, unless that has happened. */
    static Insertions follow(ContainerReplica replica) {
        return replica.companion(Insertions.class, Insertions::new);
    }

    /** Returns whether all operations after a sequence number are known to be insertions. */
    public static boolean onlyAfter(ContainerReplica replica, int sequenceNumber) {
        return follow(replica).otherAt <= sequenceNumber;
    }

    @Override
    public void before(ReplicaOperation operation) {
        if (!inserts(operation.edit()) && !operation.type().equals("idAllocation")) {
            otherAt = operation.sequenceNumber();
        }
    }

    private static boolean inserts(@Nullable JsonValue value) {
        return value instanceof JsonObject edit && (INSERT.equals(edit.get("type")) && edit.has("seg")
                || GROUP.equals(edit.get("type")) && edit.get("ops") instanceof JsonArray members
                        && members.values().stream().allMatch(Insertions::inserts));
    }
}
