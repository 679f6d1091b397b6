package dev.thalweg.container.internal.device;

import dev.thalweg.container.internal.MessageDecoder;
import dev.thalweg.container.internal.PendingBatch;
import dev.thalweg.container.internal.StoredOperation;
import dev.thalweg.json.JsonCasts;
import dev.thalweg.json.JsonObject;
import dev.thalweg.json.JsonValue;
import dev.thalweg.json.JsonWriter;
import dev.thalweg.json.ProtocolException;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** A batch in a {@link StoredCopy}. */
/*
 * Its id is ORIGIN_[NUMBER]. Each opening has a random origin and numbers its batches, so that consecutive ones can be
 * sent as one, with the id of the first and their count.
 */
public final class StoredBatch {
    public final String id;
    /** The sequence number of the state to which the operations apply, after the batches before this one. */
    public final int at;
    /** The reference sequence number with which they can be sent. */
    final int reference;
    /** See {@link PendingBatch#seen}. */
    final int seen;
    public final List<StoredOperation> operations;

    public StoredBatch(String id, int at, int reference, int seen, List<StoredOperation> operations) {
        this.seen = seen;
        this.id = id;
        this.at = at;
        this.reference = reference;
        this.operations = operations;
    }

    static StoredBatch of(PendingBatch batch, int at) {
        List<StoredOperation> operations = new ArrayList<>(batch.operations.size());
        batch.operations.forEach(operation -> operations.add(StoredOperation.of(operation)));
        return new StoredBatch(String.valueOf(batch.batchId), at, batch.reference, batch.seen, operations);
    }

    static StoredBatch read(JsonValue value) throws ProtocolException {
        JsonObject json = JsonCasts.object(value, "batch");
        List<StoredOperation> operations = new ArrayList<>();
        for (JsonValue operation : json.array("operations").values()) {
            operations.add(StoredOperation.read(operation));
        }
        int reference = json.integer("reference", 0, Integer.MAX_VALUE);
        return new StoredBatch(json.string("id"), json.integer("at", 0, Integer.MAX_VALUE), reference,
                json.optionalInteger("seen", -1, Integer.MAX_VALUE, reference), operations);
    }

    void write(JsonWriter writer) {
        writer.beginObject().name("id").string(id).name("at").number(at).name("reference").number(reference);
        if (seen != reference) {
            writer.name("seen").number(seen);
        }
        writer.name("operations").beginArray();
        operations.forEach(operation -> operation.write(writer));
        writer.endArray().endObject();
    }

    /** Returns the batch for another state, with other operations. */
    public StoredBatch movedTo(int sequenceNumber, List<StoredOperation> others) {
        return new StoredBatch(id, sequenceNumber, sequenceNumber, seen, others);
    }

    /** Returns the part of an id that all batches of an opening have in common. */
    public static String origin(String id) {
        return id.substring(0, id.lastIndexOf('[') + 1);
    }

    /** Returns how many batches after the first one its origin made the second, or -1 if it did not. */
    public static int distance(@Nullable String first, @Nullable String second) {
        return first == null || second == null || !origin(first).equals(origin(second)) ? -1
                : Math.max(-1, number(second) - number(first));
    }

    /** Returns whether a message with these marks contains a batch. */
    public static boolean contains(MessageDecoder.Marks marks, @Nullable String id) {
        int distance = distance(marks.batchId(), id);
        return distance >= 0 && distance < marks.batchCount();
    }

    private static int number(String id) {
        int number = 0;
        for (int i = id.lastIndexOf('[') + 1; i < id.length() - 1; i++) {
            number = 10 * number + id.charAt(i) - '0';
        }
        return number;
    }
}
