package dev.thalweg.sync.internal;

import dev.thalweg.eventgraph.DocumentKind;
import dev.thalweg.json.ProtocolException;
import dev.thalweg.platform.Ids;
import dev.thalweg.platform.Outcome;
import dev.thalweg.sync.SyncDocument;
import org.jspecify.annotations.Nullable;

/**
 * A local-first document of any kind, as its store and its link use it.
 *
 * @param <C> the type of a change
 */
public interface Replica<C> {
    /** Returns a new replica name: 80 random bits. */
    static String newName(Ids ids) {
        String uuid = ids.uuid();
        return uuid.substring(0, Math.min(8, uuid.length())) + uuid.substring(Math.max(0, uuid.length() - 12));
    }

    /** Returns the kind of the document. */
    DocumentKind kind();

    /** Returns the name of the kind in the keys of a store. */
    default String storedKind() {
        return kind().label();
    }

    /** Returns the name of this replica. */
    String agent();

    /** Returns what a link exchanges. */
    SyncDocument<C> events();

    /** Returns the number of events. */
    int size();

    /** Returns the number of runs of events that wait for missing ones. */
    int waiting();

    /** Encodes all events, including those that wait. */
    byte[] encode();

    /** Encodes the events after the first {@code size} ones. There must be some. */
    byte[] encodeFrom(int size);

    /**
     * Merges encoded events from the store.
     *
     * @return the change; may be null before {@link #events} was called, because nothing displays the document yet
     */
    @Nullable
    C merge(byte[] events) throws ProtocolException;

    /** Returns the contents as text or JSON for the application to recover; empty if there are none. */
    String contents();

    /** Like {@link #contents}, for what the waiting events add. */
    String waitingContents();

    /** Returns an empty document of the same kind. */
    Replica<C> empty();

    /** Runs work that merges events: now, or when editors permit it. */
    default void whenMerging(Runnable work) {
        work.run();
    }

    /** Ends all delays of {@link #whenMerging}. */
    default void close() {}

    /** Returns how many of the first events the other end of a link has. */
    default int acknowledged(Link link) {
        return link.acknowledgedEvents();
    }

    /** Notes that the other end of the link has the same events. */
    default void exchanged(Link link) {}

    /** Returns whether there are local edits that are no events yet, because they must be signed. */
    default boolean hasUnsignedEdits() {
        return false;
    }

    /** Waits until the local edits have become events. */
    default void whenSigned(Outcome<Boolean> outcome) {
        outcome.succeeded(true);
    }

    /** Runs a task when the events that were received so far have been verified and applied. */
    default void whenVerified(Runnable task) {
        task.run();
    }
}
