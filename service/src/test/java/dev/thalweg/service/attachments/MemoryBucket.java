package dev.thalweg.service.attachments;

import dev.thalweg.server.storage.AttachmentStore;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentNavigableMap;
import java.util.concurrent.ConcurrentSkipListMap;

/** A bucket in memory, whose calls a test can delay or fail. */
final class MemoryBucket implements AttachmentStore {
    interface Fault {
        void occur(String step, String key) throws IOException, InterruptedException;
    }

    static final Fault NONE = (step, key) -> {};
    static final Fault DOWN = (step, key) -> {
        throw new IOException("connection refused");
    };

    final ConcurrentNavigableMap<String, byte[]> objects = new ConcurrentSkipListMap<>();
    /** The keys of which a bucket with versioning would have noncurrent versions. */
    final Set<String> versions = ConcurrentHashMap.newKeySet();
    volatile boolean mayDeleteVersions = true;
    volatile Fault fault = NONE;

    List<String> attachments() {
        return objects.keySet().stream().filter(key -> key.startsWith("attachment-")).toList();
    }

    /** Causes a fault at one step, for attachments only. */
    void at(String chosen, Fault added) {
        fault = (step, key) -> (step.equals(chosen) && key.startsWith("attachment-") ? added : NONE).occur(step, key);
    }

    private void step(String name, String key) throws IOException {
        try {
            fault.occur(name, key);
        } catch (InterruptedException e) {
            throw new IOException("interrupted", e);
        }
    }

    @Override
    public void put(String key, byte[] bytes) throws IOException {
        step("put", key);
        objects.put(key, bytes.clone());
        step("stored", key);
    }

    @Override
    public InputStream open(String key) throws IOException {
        step("open", key);
        byte[] bytes = objects.get(key);
        return bytes == null ? null : new ByteArrayInputStream(bytes);
    }

    @Override
    public boolean copy(String source, String target) throws IOException {
        step("copy", source);
        return objects.compute(target, (key, none) -> objects.get(source)) != null;
    }

    @Override
    public void delete(String key) throws IOException {
        step("delete", key);
        if (objects.remove(key) != null && key.startsWith("attachment-")) {
            versions.add(key);
        }
    }

    @Override
    public boolean erase(String key) throws IOException {
        delete(key);
        if (mayDeleteVersions) {
            versions.remove(key);
        }
        return mayDeleteVersions;
    }

    @Override
    public List<String> list(String after) throws IOException {
        step("list", after);
        return objects.tailMap(after, false).keySet().stream().limit(2).toList();
    }
}
