package dev.thalweg.sync.internal;

import dev.thalweg.eventgraph.Batch;
import dev.thalweg.eventgraph.DocumentKind;
import dev.thalweg.eventgraph.EventDocument;
import dev.thalweg.eventgraph.EventRun;
import dev.thalweg.json.ProtocolException;
import dev.thalweg.sync.SyncState;
import java.util.Collection;
import java.util.List;
import java.util.Map;

/** Adapts an {@link EventDocument} to the interfaces of hubs and sessions. */
public final class EventReplica<C> implements PersistedDocument<C> {
    private final EventDocument<C> document;
    private double memory;

    public EventReplica(EventDocument<C> document) {
        this.document = document;
    }

    public EventDocument<C> document() {
        return document;
    }

    @Override
    public DocumentKind kind() {
        return document.kind();
    }

    @Override
    public String agent() {
        return document.agent();
    }

    @Override
    public int size() {
        return document.graph().size();
    }

    @Override
    public int waiting() {
        return document.waiting();
    }

    @Override
    public double memory() {
        return memory;
    }

    @Override
    public SyncState state() {
        return new SyncState(document.kind(), document.version(), document.versionVector());
    }

    @Override
    public Map<String, Integer> versionVector() {
        return document.versionVector();
    }

    @Override
    public List<EventRun> eventsSince(Map<String, Integer> vector, int limit) {
        return document.eventsSince(vector, limit);
    }

    @Override
    public List<EventRun> eventsFrom(int size) {
        return document.eventsFrom(size);
    }

    @Override
    public Collection<String> identifiers() {
        return document.versionVector().keySet();
    }

    @Override
    public byte[] encode() {
        return document.encode();
    }

    @Override
    public byte[] encodeFrom(int size) {
        return document.encodeFrom(size);
    }

    @Override
    public Ready<C> read(List<EventRun> runs) throws ProtocolException {
        return ready(document.read(runs));
    }

    @Override
    public Ready<C> read(byte[] bytes) throws ProtocolException {
        return ready(document.read(bytes));
    }

    private Ready<C> ready(Batch batch) {
        return () -> {
            int before = size() + waiting();
            var merged = document.merge(batch);
            // Duplicates take no additional memory.
            memory += size() + waiting() > before ? batch.memory() : 0;
            return merged;
        };
    }
}
