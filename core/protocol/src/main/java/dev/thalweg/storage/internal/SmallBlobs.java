package dev.thalweg.storage.internal;

import dev.thalweg.storage.GitBlob;
import dev.thalweg.storage.SummaryNode;
import java.util.HashMap;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * Selects the blobs that are included in a response with a tree: small ones up to a total size, without attachment
 * blobs.
 */
public final class SmallBlobs {
    /** The maximum size of a small blob in bytes. */
    private static final int SMALL = 64 * 1024;
    /** The maximum total size in bytes. */
    private static final int TOGETHER = 16 * 1024 * 1024;
    /** The total size in bytes up to which larger blobs of data structures are included, such as a long text. */
    private static final int WITH_LARGER = 2 * 1024 * 1024;

    private final Map<String, GitBlob> blobs = new HashMap<>();
    private int size;

    /** Returns whether a blob of the tree should be included and has not been yet. */
    boolean wants(String path, String id, int length) {
        int total = length <= SMALL ? TOGETHER : path.contains(".channels/") ? WITH_LARGER : 0;
        return length <= total - size && !SummaryNode.Attachment.standsAt(path)
                && !blobs.containsKey(id);
    }

    /** Adds a blob. */
    void add(String id, GitBlob blob) {
        blobs.put(id, blob);
        size += blob.body().length;
    }

    /** Removes and returns a blob, so that it is included only once. */
    @Nullable
    GitBlob take(String id) {
        return blobs.remove(id);
    }
}
