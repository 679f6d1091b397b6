package dev.thalweg.container.internal.work;

import dev.thalweg.container.internal.edits.PendingBatch;
import dev.thalweg.container.internal.edits.StoredOperation;
import dev.thalweg.json.JsonCasts;
import dev.thalweg.json.JsonObject;
import dev.thalweg.json.JsonValue;
import dev.thalweg.json.JsonWriter;
import dev.thalweg.json.ProtocolException;
import java.util.ArrayList;
import java.util.List;

/** A batch in a {@link StoredCopy}. */
public final class StoredBatch {
    public final String id;
    /** The sequence number of the state to which the operations apply, after the batches before this one. */
    public final int at;
    /** The reference sequence number with which they can be sent. */
    public final int reference;
    /** See {@link PendingBatch#seen}. */
    public final int seen;
    public final List<StoredOperation> operations;

    public StoredBatch(String id, int at, int reference, int seen, List<StoredOperation> operations) {
        this.seen = seen;
        this.id = id;
        this.at = at;
        this.reference = reference;
        this.operations = operations;
    }

    public static StoredBatch of(PendingBatch batch, int at) {
        List<StoredOperation> operations = new ArrayList<>(batch.operations.size());
        batch.operations.forEach(operation -> operations.add(StoredOperation.of(operation)));
        return new StoredBatch(String.valueOf(batch.batchId), at, batch.reference, batch.seen, operations);
    }

    public static StoredBatch read(JsonValue value) throws ProtocolException {
        JsonObject json = JsonCasts.object(value, "batch");
        List<StoredOperation> operations = new ArrayList<>();
        for (JsonValue operation : json.array("operations").values()) {
            operations.add(StoredOperation.read(operation));
        }
        int reference = json.integer("reference", 0, Integer.MAX_VALUE);
        return new StoredBatch(json.string("id"), json.integer("at", 0, Integer.MAX_VALUE), reference,
                json.optionalInteger("seen", -1, Integer.MAX_VALUE, reference), operations);
    }

    public void write(JsonWriter writer) {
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
}
