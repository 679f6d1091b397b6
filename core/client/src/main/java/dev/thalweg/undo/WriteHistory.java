package dev.thalweg.undo;

import dev.thalweg.json.JsonValue;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/** The stack of writes to one location, such as a key or cell. {@link KeyedTracker} explains how it is used. */
final class WriteHistory {
    final String location;
    /** The write on top of the stack. */
    Write top;
    /** The number of this client's pending operations on the location. */
    int pending;
    /** The number of parts and scheduled repairs that refer to the history. */
    int references;
    /** The number of repairs since this client's last edit. */
    int repairs;
    /** The client id of the last remote writer. */
    String lastRemoteClient = "";
    /** Whether the last local operation was an undo, a repair, or the redo of an acknowledged write. */
    boolean restoredByUndo;
    /** The first write while it is pending, if it was made before the channel was tracked. */
    @Nullable
    Write untracked;
    /** Whether another write has taken the place of the first one. */
    boolean displaced;
    /** The part of the latest acknowledged write of a step that {@linkplain Step#compacts compacts}. */
    @Nullable
    Part acknowledged;

    /** A write. Writes are compared by identity, because their values may be equal. */
    static final class Write {
        @Nullable
        JsonValue value;
        /** The write that this one replaced; null if this is a remote write. */
        @Nullable
        Write below;
        /** The step that contains the write, or null if this is a remote write. */
        final @Nullable Step step;
        /** The {@link Step#turn} in which it was made. */
        int turn;
        /** The operation while it is pending. */
        @Nullable
        Object operation;
        /** Whether its operation is being withdrawn, or has been. */
        boolean withdrawing;
        /** Once the write has been withdrawn, the one that was below it. */
        @Nullable
        Write successor;

        Write(@Nullable JsonValue value, @Nullable Write below, @Nullable Step step) {
            this.value = value;
            this.below = below;
            this.step = step;
        }

        /** Returns a write, or the one that has taken its place if it was withdrawn. */
        static @Nullable Write remaining(@Nullable Write write) {
            Write remaining = write;
            while (remaining != null && remaining.successor != null) {
                remaining = remaining.successor;
            }
            return remaining;
        }
    }

    /** Creates a history with the visible value as its only write. */
    WriteHistory(String location, @Nullable JsonValue seen) {
        this.location = location;
        this.top = new Write(seen, null, null);
    }

    /** Adds a remote write: on top, or below this client's pending writes if there are any. */
    void addRemote(Write theirs) {
        displaced = true;
        if (top.operation == null) {
            top = theirs;
        } else {
            insertBelowPending(theirs);
        }
    }

    /**
     * Replaces the {@link #untracked} write if it has a withdrawn value. The undos that write it again are corrected.
     *
     * @return false if it has another value
     */
    boolean withdrawUntracked(@Nullable JsonValue withdrawn, @Nullable JsonValue sequenced) {
        Write first = untracked;
        if (first == null || !Objects.equals(first.value, withdrawn)) {
            return false;
        }
        first.withdrawing = true;
        first.below = new Write(sequenced, null, null);
        replace(first, first.below);
        untracked = null;
        return true;
    }

    /** Removes a write from the stack, wherever it is. */
    void remove(Write write) {
        write.successor = write.below;
        replace(write, write.below);
    }

    /** Puts the later writes, or the top if there are none, on another write than they were made on. */
    void replace(Write assumed, @Nullable Write actual) {
        if (top == assumed && actual != null) {
            top = actual;
            return;
        }
        for (Write above = top; above != null && above != actual; above = above.below) {
            if (above.below == assumed) {
                above.below = actual;
                return;
            }
        }
    }

    /** Inserts a remote write below the oldest pending write of this client. */
    void insertBelowPending(Write theirs) {
        Write token = top;
        while (token.below != null && token.below.operation != null) {
            token = token.below;
        }
        token.below = theirs;
    }
}
