package dev.thalweg.container.internal.replica;

import dev.thalweg.protocol.internal.Reasons;

/** Why a batch was not applied completely. */
public record ReplicaProblem(Kind kind, String reason) {
    /** The problem of the kind {@link Kind#OUTDATED}. */
    static final ReplicaProblem OUTDATED = new ReplicaProblem(Kind.OUTDATED, Reasons.outdated().sentence());

    /** The kinds of problems. If a batch has several, it reports the last of this order. */
    public enum Kind {
        /** Other clients may understand it. The replica has ignored that part, as Thalweg's clients do. */
        UNKNOWN,
        /** It may bring back content that is back already, which its author can tell when it has caught up. */
        OUTDATED,
        /** It uses an id session or a batch id of another user who is connected. */
        FOREIGN,
        /** A recent batch has the same id. */
        DUPLICATE,
        /** It uses something that was {@linkplain ContainerReplica#collect removed}. */
        REMOVED,
        /** No correct client sends it. */
        MALFORMED
    }

    /** Returns whether the batch must not be stored. A replica that has applied it must be discarded then. */
    public boolean refuses() {
        return kind != Kind.UNKNOWN;
    }
}
