package dev.thalweg.sync.internal;

import dev.thalweg.json.ProtocolException;
import dev.thalweg.sync.SyncDocument;
import dev.thalweg.sync.SyncState;
import java.util.Collection;

/**
 * A document that a hub persists in a journal.
 *
 * @param <C> the type of a change
 */
public interface PersistedDocument<C> extends SyncDocument<C> {
    /** Returns the number of runs of events that are pending because dependencies are missing. */
    int waiting();

    /** Returns the estimated memory of the document in bytes. */
    double memory();

    /** Returns the version of the document, for clients that request it. */
    SyncState state();

    /**
     * Returns the names by which the requests of this document's replicas can be recognized: its agents, or the entries
     * and log positions of a signed document.
     */
    Collection<String> identifiers();

    /** Encodes all events. */
    byte[] encode();

    /** Encodes the events after the first {@code size} ones. There must be some. */
    byte[] encodeFrom(int size);

    /**
     * Decodes the result of {@link #encode} or {@link #encodeFrom}.
     *
     * @throws ProtocolException if the bytes are damaged or of another kind of document
     */
    Ready<C> read(byte[] bytes) throws ProtocolException;
}
