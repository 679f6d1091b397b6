package dev.thalweg.dds.internal;

import org.jspecify.annotations.Nullable;

/** The edits with which the service has given one data structure an earlier state. */
public final class Restore {
    /** What the container knows about the client that makes a restore. */
    public interface Author {
        /** Returns the sequence number of the earlier state, or 0 if that is unknown. */
        int point();

        /** Returns the last edit that it reverts if it restores only one place of the data structure; otherwise 0. */
        int last();

        /** Returns whether this client's user has asked for the restore, so that it is a step of the undo stacks. */
        boolean own();

        /** Returns whether another client belongs to this client's user. */
        boolean isSameUser(String clientId);
    }

    /** Its client. */
    public final Author author;
    /** The id of that client. */
    public final String clientId;
    /** The edits after this one and up to {@link #to} are those that it has reverted. */
    final int from;
    /** The last sequence number that it has seen. */
    public final int to;
    /** The sequence number of its first operation on the data structure. */
    final int sequenceNumber;
    /** The newest edit that undoes or redoes it. */
    @Nullable
    Undoable latest;
    /** Whether another client of the user may have undone it. */
    boolean contested;

    Restore(Author author, OperationContext context, int from) {
        this.author = author;
        this.from = from;
        clientId = context.clientId();
        sequenceNumber = context.sequenceNumber();
        to = context.referenceSequenceNumber();
    }

    /** Returns whether the restore has reverted the edit with a sequence number. */
    public boolean reverts(int sequenceNumber) {
        return from < sequenceNumber && sequenceNumber <= (isPartial() ? author.last() : to);
    }

    /** Returns whether the restore was made without the edit with a sequence number. */
    public boolean isConcurrentTo(int sequenceNumber) {
        return sequenceNumber > to;
    }

    boolean isPartial() {
        return author.last() > 0;
    }

    boolean undone() {
        while (latest != null && latest.rolledBack) {
            latest = latest.previous;
        }
        return latest != null && latest.undoes;
    }
}
