package dev.thalweg.jvm.journal;

import dev.thalweg.replication.StreamExtent;
import java.util.Arrays;

/** The offsets of a stream's entries in the file. */
final class StreamIndex {
    /** The offset of a lost entry. */
    static final long LOST = -1;

    /** The offset of the snapshot's entry, or {@link #LOST} if there is none. */
    long snapshot = LOST;
    int snapshotVersion;
    int snapshotSize;
    /** The size of the entry that defines the start of the stream, 0 if there is none. */
    int startSize;
    private int truncated;
    /* The records after `truncated`, starting at index `first`. */
    private long[] places = new long[4];
    private int[] sizes = new int[4];
    private int first;
    private int count;
    /* The offsets of the other entries: truncated records, replaced snapshots, and those without a body. */
    private long[] obsolete = {};
    private int obsoleteCount;

    StreamIndex(int truncated) {
        this.truncated = truncated;
    }

    int truncated() {
        return truncated;
    }

    int version() {
        return truncated + count;
    }

    StreamExtent extent() {
        return new StreamExtent(truncated, version());
    }

    void add(long place, int size) {
        if (first + count == places.length) {
            int room = 2 * count > places.length ? 2 * places.length : places.length;
            long[] movedPlaces = new long[room];
            int[] movedSizes = new int[room];
            System.arraycopy(places, first, movedPlaces, 0, count);
            System.arraycopy(sizes, first, movedSizes, 0, count);
            places = movedPlaces;
            sizes = movedSizes;
            first = 0;
        }
        places[first + count] = place;
        sizes[first + count++] = size;
    }

    /**
     * Marks missing records up to a version as lost.
     *
     * @return their number
     */
    int lose(int upTo) {
        int lost = 0;
        for (; version() < upTo; lost++) {
            add(LOST, 0);
        }
        return lost;
    }

    /** Returns the offset of a record's entry, or {@link #LOST}. */
    long place(int version) {
        return places[first + version - truncated - 1];
    }

    int size(int version) {
        return sizes[first + version - truncated - 1];
    }

    /** Returns the size of the entries of the records and the snapshot. */
    long bytes() {
        return snapshotSize + Arrays.stream(sizes, first, first + count).asLongStream().sum();
    }

    /**
     * Removes the records up to a version.
     *
     * @return the size of their entries in bytes
     */
    long drop(int upTo) {
        long bytes = 0;
        for (; truncated < upTo; truncated++, first++, count--) {
            bytes += sizes[first];
            addObsolete(places[first]);
        }
        return bytes;
    }

    /** Remembers the offset of an entry that is never read again, unless it is {@link #LOST}. */
    void addObsolete(long place) {
        if (place != LOST) {
            if (obsoleteCount == obsolete.length) {
                obsolete = Arrays.copyOf(obsolete, 2 * obsoleteCount + 2);
            }
            obsolete[obsoleteCount++] = place;
        }
    }

    /** Returns the offsets of the entries that are never read again. */
    long[] obsolete() {
        return Arrays.copyOf(obsolete, obsoleteCount);
    }
}
