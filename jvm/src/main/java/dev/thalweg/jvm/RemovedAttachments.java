package dev.thalweg.jvm;

import dev.thalweg.json.JsonObject;
import dev.thalweg.json.ProtocolException;
import java.util.List;
import java.util.stream.Stream;

/**
 * What {@link Cleanup#removeUnusedAttachments(java.time.Duration)} has done. If the client had to repeat a request, the
 * numbers lack what the failed attempt has removed.
 */
public final class RemovedAttachments {
    static final RemovedAttachments NONE = new RemovedAttachments(0, 0, List.of());

    private final long count;
    private final long bytes;
    private final List<String> skippedDocuments;

    private RemovedAttachments(long count, long bytes, List<String> skippedDocuments) {
        this.count = count;
        this.bytes = bytes;
        this.skippedDocuments = skippedDocuments;
    }

    RemovedAttachments plus(JsonObject response) throws ProtocolException {
        return new RemovedAttachments(count + (long) response.number("attachments"),
                bytes + (long) response.number("bytes"),
                Stream.concat(skippedDocuments.stream(), response.optionalArray("skipped").strings().stream())
                        .toList());
    }

    /** Returns the number of removed attachments. */
    public long count() {
        return count;
    }

    /** Returns their total size in bytes. */
    public long bytes() {
        return bytes;
    }

    /** Returns the ids of the documents that keep all attachments, because the service cannot read them. */
    public List<String> skippedDocuments() {
        return skippedDocuments;
    }

    @Override
    public String toString() {
        return "RemovedAttachments[count=" + count + ", bytes=" + bytes + ", skippedDocuments=" + skippedDocuments
                + "]";
    }
}
