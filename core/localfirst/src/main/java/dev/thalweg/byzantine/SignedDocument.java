package dev.thalweg.byzantine;

import dev.thalweg.eventgraph.EventId;
import dev.thalweg.json.JsonValue;
import dev.thalweg.json.ProtocolException;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * A document whose events are distributed as signed entries. Implemented by {@code SignedTables} and
 * {@link SignedText}.
 */
public interface SignedDocument {
    /**
     * Consecutive events of one agent, each the only parent of the next.
     *
     * @param first the id of the first event
     * @param parents the parents of the first event
     * @param events the number of events
     * @param content their operations
     */
    record Stretch(EventId first, List<EventId> parents, int events, JsonValue content) {
        /** Copies the list. */
        public Stretch {
            parents = List.copyOf(parents);
        }
    }

    /** Returns the agent whose edits are made on this replica. */
    String agent();

    /** Returns the agent's events from a sequence number on, divided so that each part fits into an entry. */
    List<Stretch> since(int first);

    /**
     * Merges events whose parents are all present. Must depend only on the events and their ancestors, so that all
     * replicas come to the same result.
     *
     * @throws ProtocolException if the events are invalid; the document is unchanged then
     */
    void merge(Stretch stretch) throws ProtocolException;

    /** Creates an empty document of the same kind and for the same agent. */
    SignedDocument empty();

    /**
     * Puts a certificate into the content of the agent's first entry, where replicas that do not know certificates ignore it.
     * Called before edits.
     *
     * @return whether that has added an event
     */
    boolean certify(Certificate certificate);

    /** Returns the certificate in the content of an agent's first entry, or null. */
    @Nullable
    Certificate certificate(JsonValue content);

    /** Translates ids of events. */
    @FunctionalInterface
    interface Names {
        /**
         * Returns the other id of an event.
         *
         * @throws ProtocolException if the event does not exist
         */
        EventId of(EventId event) throws ProtocolException;
    }

    /**
     * Replaces the ids of events in content. Signed content refers to events by entry, because the event graph uses
     * other ids for the events of an author who equivocates.
     *
     * @throws ProtocolException if the content refers to an event that does not exist
     */
    default JsonValue rename(JsonValue content, Names names) throws ProtocolException {
        return content;
    }
}
