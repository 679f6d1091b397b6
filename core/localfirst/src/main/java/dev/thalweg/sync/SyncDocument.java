package dev.thalweg.sync;

import dev.thalweg.eventgraph.DocumentKind;
import dev.thalweg.eventgraph.EventDocument;
import dev.thalweg.eventgraph.EventRun;
import dev.thalweg.eventgraph.Merged;
import dev.thalweg.json.ProtocolException;
import dev.thalweg.sync.internal.EventReplica;
import java.util.List;
import java.util.Map;

/**
 * A document that can be synchronized with a hub: the events of an {@link EventDocument} or the signed entries of a
 * {@link SignedPeer}.
 *
 * @param <C> the type of a change
 */
public interface SyncDocument<C> {
    /** Returns the kind of the document. */
    DocumentKind kind();

    /** Returns the agent: the id of this replica. */
    String agent();

    /** Returns the number of events. */
    int size();

    /** Returns the version vector to send to a hub. For signed documents, its keys are positions in logs. */
    Map<String, Integer> versionVector();

    /**
     * Returns events that a replica with the given version vector lacks, dependencies first.
     *
     * @param limit the largest number of events, at least 1
     */
    List<EventRun> eventsSince(Map<String, Integer> vector, int limit);

    /** Returns the events after the first {@code size} ones, in the order in which this replica received them. */
    List<EventRun> eventsFrom(int size);

    /**
     * Events that have been decoded and can be merged.
     *
     * @param <C> the type of a change
     */
    @FunctionalInterface
    interface Ready<C> {
        /**
         * Merges the events.
         *
         * @throws ProtocolException if they cannot be merged; the document is unchanged then
         */
        Merged<C> merge() throws ProtocolException;
    }

    /**
     * Decodes events.
     *
     * @throws ProtocolException if they are not valid events of this kind of document
     */
    Ready<C> read(List<EventRun> runs) throws ProtocolException;

    /**
     * Returns an adapter for a document.
     *
     * @param <C> the type of a change
     */
    static <C> SyncDocument<C> of(EventDocument<C> document) {
        return new EventReplica<>(document);
    }
}
