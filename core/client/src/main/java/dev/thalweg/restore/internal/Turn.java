package dev.thalweg.restore.internal;

import dev.thalweg.container.Container;
import dev.thalweg.container.Quorum;
import org.jspecify.annotations.Nullable;

/**
 * Lets the restores of a document take effect one after the other. Each has its own client, and they edit in the
 * order in which these have joined the quorum. That order is the same on all nodes, and the edit of a client precedes
 * its leave.
 */
final class Turn {
    private final Container container;
    /* The connection on which the edit has been sent. */
    private @Nullable String latest;

    Turn(Container container) {
        this.container = container;
    }

    /** Returns whether a member of the quorum has joined for a restore. */
    static boolean restores(Quorum.@Nullable Member member) {
        return member != null && Restorer.CLIENT_TYPE.equals(member.client().type());
    }

    /** Returns whether all restores that have joined before this connection have left. */
    boolean isReached() {
        int joined = container.quorum().joinedAt(String.valueOf(container.clientId()));
        return container.quorum().members().values().stream()
                .noneMatch(member -> restores(member) && member.sequenceNumber() < joined);
    }

    /** Notes that the edit is sent on the current connection. */
    void sending() {
        latest = container.clientId();
    }

    /**
     * Returns whether the connection of the edit has left. If the edit was not stored until then, it must not be sent
     * again: other clients would take it for one that has seen their edits since. Ask after each message.
     */
    boolean isLost() {
        return latest != null && container.quorum().member(latest) == null;
    }

    /** Returns whether another restore has joined. */
    boolean hasOthers() {
        return container.quorum().members().entrySet().stream()
                .anyMatch(member -> restores(member.getValue()) && !member.getKey().equals(container.clientId()));
    }
}
