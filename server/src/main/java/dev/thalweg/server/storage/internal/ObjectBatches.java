package dev.thalweg.server.storage.internal;

import dev.thalweg.server.storage.DocumentKey;
import dev.thalweg.server.storage.DocumentStore;
import dev.thalweg.server.storage.StoreException;
import dev.thalweg.storage.GitObject;
import dev.thalweg.storage.ObjectInfo;
import java.util.Collection;
import java.util.Collections;
import java.util.Deque;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** Reads many objects of a document with few round trips. A store that is no {@link Store} is asked for each. Blocks. */
public record ObjectBatches(DocumentStore store, DocumentKey document) {
    /** The number of ids in a request. */
    public static final int SIZE = 1000;

    /** A store whose requests cross a network. */
    public interface Store {
        /** Returns the batched reads of a document. */
        Queries batches(DocumentKey document);
    }

    /** Each of these is one round trip. */
    public interface Queries {
        /** See {@link ObjectBatches#first}. */
        List<Found> first(List<String> ids) throws StoreException;

        /** Returns those of some ids that belong to blobs, without reading these. */
        List<String> blobs(List<String> ids) throws StoreException;

        /** Returns a commit and its ancestors, the latest first, as far as they exist. */
        List<Commits.Entry> commits(String latest, int limit) throws StoreException;
    }

    /** @param object null if it is not stored */
    public record Found(String id, @Nullable GitObject object) {}

    /** Returns whether the requests cross a network, so that reading several objects at once saves time. */
    public boolean areRemote() {
        return queries() != null;
    }

    private @Nullable Queries queries() {
        return ServerStore.of(store).batches(document);
    }

    /** Reads the first of some objects, in order: at least one, and otherwise at most a few megabytes. */
    public List<Found> first(Collection<String> ids) throws StoreException {
        Queries remote = queries();
        if (remote != null) {
            return remote.first(ids.stream().limit(SIZE).toList());
        }
        String id = ids.iterator().next();
        return List.of(new Found(id, store.object(document, id)));
    }

    /** Does the same, and removes these ids from a queue. */
    public List<Found> take(Deque<String> ids) throws StoreException {
        List<Found> found = first(ids);
        found.forEach(_ -> ids.remove());
        return found;
    }

    /** Returns those of at most {@link #SIZE} ids that belong to blobs. */
    public Set<String> blobs(List<String> ids) throws StoreException {
        Queries remote = queries();
        if (remote != null && !ids.isEmpty()) {
            return Set.copyOf(remote.blobs(ids));
        }
        Set<String> blobs = new HashSet<>();
        for (String id : ids) {
            ObjectInfo info = store.objectInfo(document, id);
            if (info != null && info.kind().equals("blob")) {
                blobs.add(id);
            }
        }
        return Collections.unmodifiableSet(blobs);
    }

    /**
     * Returns how many objects one transaction should delete. Each compares all commits of the document, so with a fixed
     * number the total time would be quadratic in its age.
     */
    public static int perDeletion(int commits) {
        return Math.max(200, commits / 2);
    }
}
