package dev.thalweg.embedded;

/** What a tenant has stored in service documents, in the units of its {@link TenantQuota}. Immutable. */
public final class StorageUsage {
    private final long documents;
    private final long bytes;

    StorageUsage(long documents, long bytes) {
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
