package dev.thalweg.eventgraph;

import dev.thalweg.eventgraph.internal.TextHost;
import dev.thalweg.json.ProtocolException;
import java.util.List;
import java.util.Map;

/**
 * The part of {@link EventDocument} that depends only on the events and is the same for texts, lists and tables.
 *
 * @param <C> the type of a change
 */
abstract class AbstractEventDocument<C> extends TextHost.Owner implements EventDocument<C> {
    final EventStore store;

    AbstractEventDocument(EventStore store) {
        this.store = store;
    }

    EventStore store() {
        return store;
    }

    @Override
    public String agent() {
        return store.agent();
    }

    @Override
    public EventGraph graph() {
        return store.graph();
    }

    @Override
    public int waiting() {
        return store.waiting();
    }

    @Override
    public List<EventId> version() {
        return store.version();
    }

    @Override
    public Map<String, Integer> versionVector() {
        return store.versionVector();
    }

    @Override
    public byte[] encode() {
        return encode(false);
    }

    @Override
    public byte[] encodeFrom(int localVersion) {
        return store.encodeFrom(localVersion);
    }

    /**
     * Encodes the events that a replica with the given version vector lacks.
     *
     * @param vector the number of events that the replica has of each agent
     */
    public byte[] encodeSince(Map<String, Integer> vector) {
        return store.encodeSince(vector);
    }

    @Override
    public Batch read(byte[] bytes) throws ProtocolException {
        EventFormat.Contents contents = store.read(bytes);
        Batch batch = contents.batch();
        batch.waiting = contents.waiting();
        return batch;
    }
}
