package dev.thalweg.embedded;

import java.util.function.LongSupplier;

/** What a tenant has stored in service documents, in the units of its {@link TenantQuota}. Thread-safe. */
public final class StorageUsage {
    private final long documents;
    private final long bytes;
    private final LongSupplier search;
    /* Negative until it is known. */
    private volatile long unusedAttachmentBytes = -1;

    StorageUsage(long documents, long bytes, LongSupplier search) {
        this.search = search;
        this.documents = documents;
        this.bytes = bytes;
    }

    /** Returns the number of service documents. */
    public long documents() {
        return documents;
    }

    /** Returns their approximate size with history and attachments, before compression. */
    public long bytes() {
        return bytes;
    }

    /**
     * Returns how many of these bytes belong to attachments that only the history holds: neither a document nor a named
     * version uses them. {@link dev.thalweg.jvm.Cleanup} removes them, but not in the first day after their upload.
     * The first call measures this, for which it loads each document that has attachments. The result is no part of
     * {@link #equals}.
     *
     * @throws dev.thalweg.jvm.ServiceException like {@link Tenant#usage()}
     */
    public long unusedAttachmentBytes() {
        if (unusedAttachmentBytes < 0) {
            unusedAttachmentBytes = search.getAsLong();
        }
        return unusedAttachmentBytes;
    }

    @Override
    public boolean equals(Object other) {
        return other instanceof StorageUsage that && documents == that.documents && bytes == that.bytes;
    }

    @Override
    public int hashCode() {
        return Long.hashCode(31 * documents + bytes);
    }

    @Override
    public String toString() {
        return "StorageUsage[documents=" + documents + ", bytes=" + bytes + "]";
    }
}
