package dev.thalweg.storage.internal;

import dev.thalweg.storage.GitObject;
import dev.thalweg.storage.ObjectInfo;
import org.jspecify.annotations.Nullable;

/**
 * Stores git objects and refs. Objects and refs must be readable as soon as the method that stores them returns; a
 * store that cannot guarantee this throws an exception.
 */
public interface ObjectStore {
    /** Returns the object with this id, or null. */
    @Nullable
    GitObject get(String id);

    /**
     * Returns the type and size of an object, or null. Stores that can do so without reading the object should override
     * this method.
     */
    default @Nullable ObjectInfo info(String id) {
        GitObject object = get(id);
        return object == null ? null : ObjectInfo.of(object);
    }

    /** Stores an object. Has no effect if it exists. */
    void put(GitObject object);

    /** Returns the commit id of a ref, or null. The ref of a document is its id. */
    @Nullable
    String ref(String name);

    /** Sets the commit id of a ref. */
    void setRef(String name, String commitId);
}
