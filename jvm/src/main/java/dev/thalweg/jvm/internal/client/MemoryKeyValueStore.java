package dev.thalweg.jvm.internal.client;

import dev.thalweg.jvm.InMemoryService;
import dev.thalweg.platform.Outcome;
import dev.thalweg.platform.Subscription;
import dev.thalweg.replication.internal.KeyValueStore;
import java.util.List;
import java.util.NavigableMap;
import java.util.TreeMap;
import java.util.concurrent.Executor;

/** Holds the local-first documents of an {@link InMemoryService}. */
public final class MemoryKeyValueStore implements KeyValueStore {
    private final NavigableMap<String, Entry> entries = new TreeMap<>();
    private final Executor thread;
    private long writes;

    public MemoryKeyValueStore(Executor thread) {
        this.thread = thread;
    }

    @Override
    public void list(String from, String to, int limit, Outcome<List<Entry>> outcome) {
        thread.execute(() -> outcome.succeeded(entries.subMap(from, to).values().stream().limit(limit).toList()));
    }

    @Override
    public void commit(String key, String stamp, List<Entry> changes, Outcome<Boolean> outcome) {
        thread.execute(() -> {
            Entry current = entries.get(key);
            boolean met = key.isEmpty() || stamp.equals(current == null ? "" : current.stamp());
            if (met) {
                changes.forEach(this::apply);
            }
            outcome.succeeded(met);
        });
    }

    private void apply(Entry change) {
        if (change.value() == null) {
            entries.remove(change.key());
        } else {
            entries.put(change.key(), new Entry(change.key(), change.value(), Long.toString(++writes)));
        }
    }

    /* Only one service uses it, which knows its own changes. */
    @Override
    public Subscription watch(List<String> keys, Runnable changed) {
        return () -> {};
    }
}
