package dev.thalweg.storage;

import dev.thalweg.bytes.Utf8;
import dev.thalweg.storage.internal.Blobs;
import org.jspecify.annotations.Nullable;

/** A git blob: an immutable byte sequence. */
public final class GitBlob implements GitObject {
    private final byte[] bytes;
    /* Computed on first access: objects read by their id need not be hashed. */
    private @Nullable String id;

    /**
     * Creates a blob.
     *
     * @param bytes not copied; must not be changed afterwards
     */
    public GitBlob(byte[] bytes) {
        this.bytes = bytes;
    }

    /** Creates a blob from text in UTF-8. */
    public static GitBlob of(String text) {
        return new GitBlob(Utf8.encode(text));
    }

    @Override
    public String id() {
        String known = id;
        if (known == null) {
            known = GitObject.id(kind(), bytes);
            id = known;
        }
        return known;
    }

    @Override
    public String kind() {
        return "blob";
    }

    @Override
    public byte[] body() {
        return bytes;
    }

    /** Returns this blob as part of a summary: as text if the bytes are valid UTF-8, otherwise as Base64. */
    public SummaryNode.Blob leaf() {
        String text = Utf8.decodeStrictly(bytes);
        return text == null ? new SummaryNode.Blob(Blobs.encode(bytes), true) : SummaryNode.Blob.of(text);
    }

    @Override
    public boolean equals(@Nullable Object other) {
        return other instanceof GitBlob that && that.id().equals(id());
    }

    @Override
    public int hashCode() {
        return id().hashCode();
    }

    @Override
    public String toString() {
        return "blob " + id();
    }
}
