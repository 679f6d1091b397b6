package dev.thalweg.server.storage.internal;

import dev.thalweg.server.storage.DocumentKey;
import dev.thalweg.server.storage.DocumentStore;
import dev.thalweg.server.storage.StoreException;
import dev.thalweg.storage.GitObject;
import dev.thalweg.storage.ObjectInfo;
import dev.thalweg.storage.internal.ObjectStore;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * The objects of one document, with new ones buffered until they are written together. Not thread-safe; reads block.
 */
public final class StagedObjects implements ObjectStore {
    /** Thrown when a read fails. The creator of the buffer must catch it. */
    public static final class ReadFailure extends RuntimeException {
        private static final long serialVersionUID = 1L;

        ReadFailure(StoreException cause) {
            super(cause.getMessage(), cause);
        }
    }

    private final DocumentStore store;
    private final DocumentKey document;
    private final Map<String, GitObject> staged = new LinkedHashMap<>();
    private final Map<String, String> refs = new LinkedHashMap<>();

    /** Creates an empty buffer. */
    public StagedObjects(DocumentStore store, DocumentKey document) {
        this.store = store;
        this.document = document;
    }

    @Override
    public @Nullable GitObject get(String id) {
        GitObject object = staged.get(id);
        if (object != null) {
            return object;
        }
        try {
            return store.object(document, id);
        } catch (StoreException e) {
            throw new ReadFailure(e);
        }
    }

    @Override
    public @Nullable ObjectInfo info(String id) {
        GitObject object = staged.get(id);
        if (object != null) {
            return ObjectInfo.of(object);
        }
        try {
            return store.objectInfo(document, id);
        } catch (StoreException e) {
            throw new ReadFailure(e);
        }
    }

    @Override
    public void put(GitObject object) {
        staged.putIfAbsent(object.id(), object);
    }

    @Override
    public @Nullable String ref(String name) {
        String ref = refs.get(name);
        if (ref != null) {
            return ref;
        }
        try {
            return store.ref(document, name);
        } catch (StoreException e) {
            throw new ReadFailure(e);
        }
    }

    @Override
    public void setRef(String name, String commitId) {
        refs.put(name, commitId);
    }

    /** Returns the new objects in the order in which they were added. */
    public List<GitObject> objects() {
        return new ArrayList<>(staged.values());
    }
}
