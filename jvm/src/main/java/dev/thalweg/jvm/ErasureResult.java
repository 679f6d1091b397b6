package dev.thalweg.jvm;

import dev.thalweg.json.JsonObject;
import dev.thalweg.json.ProtocolException;
import dev.thalweg.jvm.internal.client.HistoryJson;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/** What {@link ThalwegClient#eraseHistory(String, int)} has done. */
public final class ErasureResult {
    private final int oldest;
    private final List<NamedVersion> deletedVersions;
    private final Map<String, Integer> retainedEntries;
    private final int retainedAttachments;

    private ErasureResult(int oldest, List<NamedVersion> deletedVersions, Map<String, Integer> retainedEntries,
            int retainedAttachments) {
        this.retainedAttachments = retainedAttachments;
        this.oldest = oldest;
        this.deletedVersions = deletedVersions;
        this.retainedEntries = retainedEntries;
    }

    static ErasureResult read(JsonObject json) throws ProtocolException {
        Map<String, Integer> retained = new TreeMap<>();
        JsonObject counts = json.optionalObject("retainedEntries");
        for (int i = 0; counts != null && i < counts.size(); i++) {
            retained.put(counts.name(i), counts.integer(counts.name(i), 0, Integer.MAX_VALUE));
        }
        return new ErasureResult(HistoryJson.point(json, "oldest"),
                HistoryJson.list(json, "deletedVersions", NamedVersion::read), Collections.unmodifiableMap(retained),
                retainedIn(json));
    }

    static int retainedIn(JsonObject response) throws ProtocolException {
        return response.optionalInteger("retainedAttachments", 0, Integer.MAX_VALUE, 0);
    }

    /** Returns the point at which the history now begins. It is later than the requested one if edits overlap that. */
    public int oldest() {
        return oldest;
    }

    /** Returns the named versions that this request has deleted, the latest point first. */
    public List<NamedVersion> deletedVersions() {
        return deletedVersions;
    }

    /**
     * Returns the numbers of removed entries that have stayed because merging needs them, such as the removed elements of a
     * two-phase set. Each data structure with such entries is named by the key of its part, or else by its path.
     */
    public Map<String, Integer> retainedEntries() {
        return retainedEntries;
    }

    /**
     * Returns the number of erased attachments of which a bucket with versioning keeps earlier versions, because the
     * service may not delete these. Repeat the erasure when it may.
     */
    public int retainedAttachments() {
        return retainedAttachments;
    }

    @Override
    public String toString() {
        return "ErasureResult[oldest=" + oldest + ", deletedVersions=" + deletedVersions + ", retainedEntries="
                + retainedEntries + ", retainedAttachments=" + retainedAttachments + "]";
    }
}
