package dev.thalweg.server.storage.internal;

import dev.thalweg.server.storage.DocumentKey;
import dev.thalweg.server.storage.DocumentStore;
import dev.thalweg.server.storage.LoggedMessage;
import dev.thalweg.server.storage.StoreException;
import dev.thalweg.server.storage.StoreWrite;
import dev.thalweg.storage.GitObject;
import dev.thalweg.storage.GitTree;
import dev.thalweg.storage.ObjectInfo;
import dev.thalweg.storage.ProtocolState;
import dev.thalweg.storage.SummaryNode;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.BiPredicate;
import org.jspecify.annotations.Nullable;

/**
 * A read-only view of a store for work on many summaries of one document. It holds the objects of some summaries, which it
 * reads level by level, and new objects that the caller has yet to store. All others come from the store. Not thread-safe.
 */
public final class ObjectBuffer implements DocumentStore {
    private static final int SUMMARIES = 250;
    /* No more is read ahead. Objects that large take longer to transfer than to request. */
    private static final long MAX_BYTES = 16L * 1024 * 1024;
    private static final int BYTES_PER_OBJECT = 200;
    /* Operations of other documents wait while new objects are written. These are at most 1,000. */
    private static final long ADDED_BYTES = 1000L * BYTES_PER_OBJECT;

    private final DocumentStore store;
    private final DocumentKey document;
    private final Map<String, GitObject> loaded = new HashMap<>();
    private final Map<String, ObjectInfo> infos = new HashMap<>();
    private final Map<String, GitObject> added = new LinkedHashMap<>();
    private long addedBytes;

    /** Creates an empty buffer. Only this document may be read through it. */
    public ObjectBuffer(DocumentStore store, DocumentKey document) {
        this.store = store;
        this.document = document;
    }

    /**
     * Replaces the loaded objects by those of the next summaries of a list, without their attachments.
     *
     * @param next the index of the summary that is needed now. Nothing happens if that has been loaded
     */
    public void readAhead(List<Commits.Entry> summaries, int next) throws StoreException {
        if (!loaded.containsKey(summaries.get(next).id())) {
            load(summaries.subList(next, Math.min(next + SUMMARIES, summaries.size())),
                    (path, entry) -> entry.folder() || !SummaryNode.Attachment.standsAt(path));
        }
    }

    private void load(List<Commits.Entry> summaries, BiPredicate<String, GitTree.Entry> wanted) throws StoreException {
        loaded.clear();
        infos.clear();
        // For each object, what precedes the names of its entries.
        Map<String, String> prefixes = new LinkedHashMap<>();
        for (Commits.Entry summary : summaries) {
            loaded.put(summary.id(), summary.commit());
            prefixes.put(summary.commit().tree(), "");
        }
        Deque<String> unread = new ArrayDeque<>(prefixes.keySet());
        long bytes = 0;
        while (!unread.isEmpty() && bytes < MAX_BYTES) {
            for (ObjectBatches.Found found : new ObjectBatches(store, document).take(unread)) {
                GitObject object = found.object();
                if (object != null) {
                    loaded.put(found.id(), object);
                    bytes += size(object);
                }
                if (object instanceof GitTree tree) {
                    for (GitTree.Entry entry : tree.entries()) {
                        String path = prefixes.get(found.id()) + entry.name();
                        if (wanted.test(path, entry) && prefixes.putIfAbsent(entry.id(), path + "/") == null) {
                            unread.add(entry.id());
                        }
                    }
                }
            }
        }
    }

    /* Loads only what a Version consists of. */
    void loadProtocols(List<Commits.Entry> summaries) throws StoreException {
        load(summaries, (path, entry) -> path.startsWith(ProtocolState.FOLDER));
    }

    private static long size(GitObject object) {
        return BYTES_PER_OBJECT + (long) object.body().length;
    }

    /** Adds new objects, which can be read at once. */
    public void add(List<GitObject> objects) {
        for (GitObject object : objects) {
            if (added.putIfAbsent(object.id(), object) == null) {
                addedBytes += size(object);
            }
        }
    }

    /** Returns whether the new objects are enough for one write. */
    public boolean isFull() {
        return addedBytes >= ADDED_BYTES;
    }

    /** Removes the new objects and returns them, so that the caller stores them. */
    public List<GitObject> takeAdded() {
        List<GitObject> objects = List.copyOf(added.values());
        added.clear();
        addedBytes = 0;
        return objects;
    }

    @Override
    public @Nullable GitObject object(DocumentKey key, String id) throws StoreException {
        GitObject known = loaded.containsKey(id) ? loaded.get(id) : added.get(id);
        return known != null ? known : store.object(key, id);
    }

    /* Each summary that is written asks for all its attachments. */
    @Override
    public @Nullable ObjectInfo objectInfo(DocumentKey key, String id) throws StoreException {
        GitObject known = added.get(id);
        ObjectInfo info = known != null ? ObjectInfo.of(known)
                : infos.containsKey(id) ? infos.get(id) : store.objectInfo(key, id);
        if (info != null) {
            infos.put(id, info);
        }
        return info;
    }

    @Override
    public void write(List<StoreWrite> group) {
        throw new UnsupportedOperationException("a buffer stores nothing");
    }

    @Override
    public @Nullable Header header(DocumentKey key) throws StoreException {
        return store.header(key);
    }

    @Override
    public List<LoggedMessage> messages(DocumentKey key, int after, int before, int limit) throws StoreException {
        return store.messages(key, after, before, limit);
    }

    @Override
    public List<LoggedMessage> quorumMessages(DocumentKey key, int after, int before) throws StoreException {
        return store.quorumMessages(key, after, before);
    }

    @Override
    public @Nullable String ref(DocumentKey key, String name) throws StoreException {
        return store.ref(key, name);
    }

    @Override
    public boolean durable() {
        return store.durable();
    }

    @Override
    public void close() {}
}
