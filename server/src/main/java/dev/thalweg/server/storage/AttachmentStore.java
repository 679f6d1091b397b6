package dev.thalweg.server.storage;

import java.io.IOException;
import java.io.InputStream;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Object storage for the bytes of attachments, such as a prefix in an S3 bucket. The artifact {@code thalweg-s3} has an
 * implementation. The service chooses the keys, which consist of lowercase letters, digits and hyphens, and never stores
 * different bytes under one key.
 *
 * <p>Many threads call a store at the same time, and its methods may block. The service interrupts a call that takes too
 * long. The message of an {@link IOException} appears in the public health of the service, so addresses and other details
 * belong in its cause, which is logged.
 */
public interface AttachmentStore {
    /** Stores bytes. When it returns, they are durable, and all instances of the service can read them. */
    void put(String key, byte[] bytes) throws IOException;

    /** Returns the bytes of a key, or null only if the key certainly does not exist. The caller closes the stream. */
    @Nullable
    InputStream open(String key) throws IOException;

    /** Stores the bytes of one key under another one as well. Returns false if the source does not exist. */
    boolean copy(String source, String target) throws IOException;

    /** Deletes a key. It is no error if the key does not exist. */
    void delete(String key) throws IOException;

    /**
     * Deletes a key together with the earlier versions that the storage keeps of it. The default only calls
     * {@link #delete}, which suffices for storage without versions.
     *
     * @return false if the key is deleted, but versions may remain, for example because a permission is missing
     */
    default boolean erase(String key) throws IOException {
        delete(key);
        return true;
    }

    /**
     * Returns the next keys in ascending order, as many as is convenient. The result is empty only at the end.
     *
     * @param after exclusive, or an empty text to start with the first key
     */
    List<String> list(String after) throws IOException;
}
