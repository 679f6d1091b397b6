package dev.thalweg.replication.internal;

import dev.thalweg.bytes.Utf8;
import dev.thalweg.json.JsonCasts;
import dev.thalweg.json.JsonObject;
import dev.thalweg.json.JsonValue;
import dev.thalweg.json.ProtocolException;
import dev.thalweg.replication.JournalLimits;
import dev.thalweg.replication.StreamExtent;
import java.util.Arrays;

/** The value that says which keys belong to a stream of a {@link KeyValueJournal}. Each change replaces it. */
final class StreamHead {
    /* A head without a tail has the earlier format, which earlier releases can read. */
    private static final int FORMAT = 1;
    private static final int WITH_TAIL = 2;

    /** The stamp of the value from which this was read; empty if there was none. */
    String stamp = "";
    /** Empty after a deletion. */
    String name = "";
    /** The number of deletions. */
    int generation;
    /** Whether keys of earlier generations may be left. */
    boolean deleting;
    int truncated;
    int version;
    /** The random name of the snapshot's parts; empty if there is no snapshot. */
    String snapshot = "";
    int snapshotVersion;
    int snapshotLength;
    int snapshotChecksum;
    /** A batch with the last records, which have no key of their own yet, and their number. */
    byte[] tail = new byte[0];
    int tailRecords;

    static StreamHead read(KeyValueStore.Entry entry) throws ProtocolException {
        byte[] bytes = entry.bytes();
        int end = 0;
        while (end < bytes.length && bytes[end] != '\n') {
            end++;
        }
        JsonObject json = JsonCasts.object(JsonValue.parse(Utf8.decode(Arrays.copyOf(bytes, end))), "a head");
        json.integer("format", FORMAT, WITH_TAIL);
        StreamHead head = new StreamHead();
        head.stamp = entry.stamp();
        head.name = json.string("name");
        head.generation = json.integer("generation", 0, Integer.MAX_VALUE - 1);
        head.deleting = json.optionalBool("deleting", false);
        head.version = json.integer("version", 0, Integer.MAX_VALUE - 1);
        head.truncated = json.integer("truncated", 0, head.version);
        head.tailRecords = json.optionalInteger("tail", 0, head.version, 0);
        head.tail = Arrays.copyOfRange(bytes, Math.min(end + 1, bytes.length), bytes.length);
        JsonObject snapshot = json.optionalObject("snapshot");
        if (snapshot != null) {
            head.snapshot = snapshot.string("parts");
            head.snapshotVersion = snapshot.integer("version", 0, Integer.MAX_VALUE);
            head.snapshotLength = snapshot.integer("length", 0, JournalLimits.MAX_RECORD);
            head.snapshotChecksum = snapshot.integer("checksum", Integer.MIN_VALUE, Integer.MAX_VALUE);
        }
        return head;
    }

    byte[] encode() {
        JsonObject.Builder json = JsonObject.builder().put("format", tailRecords == 0 ? FORMAT : WITH_TAIL)
                .put("name", name).put("generation", generation).put("truncated", truncated).put("version", version);
        if (deleting) {
            json.put("deleting", true);
        }
        if (!snapshot.isEmpty()) {
            json.put("snapshot", JsonObject.builder().put("parts", snapshot).put("version", snapshotVersion)
                    .put("length", snapshotLength).put("checksum", snapshotChecksum).build());
        }
        return tailRecords == 0 ? Utf8.encode(json.build().toJson())
                : joined(Utf8.encode(json.put("tail", tailRecords).build().toJson() + "\n"), tail);
    }

    /** Appends a batch of records to the tail. */
    void addToTail(byte[] batch, int records) {
        tail = joined(tail, batch);
        tailRecords += records;
    }

    private static byte[] joined(byte[] first, byte[] second) {
        byte[] both = Arrays.copyOf(first, first.length + second.length);
        System.arraycopy(second, 0, both, first.length, second.length);
        return both;
    }

    StreamExtent extent() {
        return new StreamExtent(truncated, version);
    }
}
