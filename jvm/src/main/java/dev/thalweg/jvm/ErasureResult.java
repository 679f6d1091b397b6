package dev.thalweg.jvm;

import dev.thalweg.json.JsonObject;
import dev.thalweg.json.ProtocolException;
import java.util.List;

/** What {@link ThalwegClient#eraseHistory(String, int)} has done. */
public final class ErasureResult {
    private final int oldest;
    private final List<NamedVersion> deletedVersions;

    private ErasureResult(int oldest, List<NamedVersion> deletedVersions) {
        this.oldest = oldest;
        this.deletedVersions = deletedVersions;
    }

    static ErasureResult read(JsonObject json) throws ProtocolException {
        return new ErasureResult(HistoryJson.point(json, "oldest"),
                HistoryJson.list(json, "deletedVersions", NamedVersion::read));
    }

    /** Returns the point at which the history now begins. It is later than the requested one if edits overlap that. */
    public int oldest() {
        return oldest;
    }

    /** Returns the named versions that this request has deleted, the latest point first. */
    public List<NamedVersion> deletedVersions() {
        return deletedVersions;
    }

    @Override
    public String toString() {
        return "ErasureResult[oldest=" + oldest + ", deletedVersions=" + deletedVersions + "]";
    }
}
