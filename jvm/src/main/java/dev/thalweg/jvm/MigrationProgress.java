package dev.thalweg.jvm;

import java.util.Collections;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;

/** What one call of {@link ThalwegClient#migrate} has done so far. Immutable. */
public final class MigrationProgress {
    private final long changed;
    private final long unchanged;
    private final long remaining;
    private final SortedMap<String, String> failed;

    /** Creates a progress, for example in a test of a listener. */
    public MigrationProgress(long changed, long unchanged, long remaining, Map<String, String> failed) {
        this.changed = changed;
        this.unchanged = unchanged;
        this.remaining = remaining;
        this.failed = Collections.unmodifiableSortedMap(new TreeMap<>(failed));
    }

    /** Returns the number of documents that were edited or have got parts. */
    public long changed() {
        return changed;
    }

    /** Returns the number of documents that needed no change. */
    public long unchanged() {
        return unchanged;
    }

    /** Returns about how many documents are left, including those whose ids the migration will skip. It is 0 at the end. */
    public long remaining() {
        return remaining;
    }

    /**
     * Returns the reasons why documents were not migrated, by their ids. The next call tries them again. In a migration of
     * all tenants, the keys have the form {@code tenant/document}, or {@code tenant/} if its documents cannot be listed.
     */
    public SortedMap<String, String> failed() {
        return failed;
    }

    @Override
    public String toString() {
        return changed + " changed, " + unchanged + " unchanged, " + failed.size() + " failed, " + remaining
                + " remaining";
    }
}
