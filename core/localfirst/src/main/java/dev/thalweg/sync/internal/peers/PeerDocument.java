package dev.thalweg.sync.internal.peers;

import dev.thalweg.eventgraph.EventRun;
import dev.thalweg.json.JsonObject;
import dev.thalweg.json.JsonValue;
import dev.thalweg.json.ProtocolException;
import java.util.List;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** A document as peers exchange it. The entries and proofs of a signed document count as events here. */
interface PeerDocument {
    /** The largest number of events in an answer. */
    int PAGE_EVENTS = 5_000;
    /** The approximate size of an answer in characters, unless a single event is larger. */
    double PAGE_SIZE = 256 * 1024;

    /** Returns the latest events. */
    JsonValue heads();

    /** Returns whether this replica has the events of another one's {@link #heads}. */
    boolean contains(JsonValue heads) throws ProtocolException;

    /**
     * Returns a request for the events that this replica lacks.
     *
     * @param previous the request whose answer was not complete, or null
     * @param received the number of events in that answer
     */
    JsonObject request(@Nullable JsonObject previous, int received);

    /** Returns the first events for a request, dependencies first; none if there are no more. */
    List<EventRun> answer(JsonObject request) throws ProtocolException;

    /** Returns the events after the first {@code size} ones. */
    List<EventRun> eventsFrom(int size);

    /** Returns whether some of the events after the first {@code size} ones were made by this replica. */
    boolean hasOwnFrom(int size);

    /** Returns whether this replica has everything that some events depend on. */
    boolean isReady(List<EventRun> runs) throws ProtocolException;

    /**
     * Merges events that are ready, possibly later.
     *
     * @param merged is called once: with null, or with the reason why the events are invalid
     */
    void merge(List<EventRun> runs, Consumer<@Nullable String> merged);
}
