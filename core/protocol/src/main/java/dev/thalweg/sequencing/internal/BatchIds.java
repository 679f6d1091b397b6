package dev.thalweg.sequencing.internal;

import dev.thalweg.json.JsonObject;
import dev.thalweg.json.JsonString;
import dev.thalweg.json.ProtocolException;
import dev.thalweg.json.RawJson;
import java.util.ArrayDeque;
import java.util.HashMap;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * The ids of the batches that some writer may not have seen. Clients that share stored edits each drop the batches that
 * they see sequenced, so these are the only ids that one of them can send again.
 */
/*
 * They are not persisted. A service that restores a sequencer removes all writers, after which the minimum is the last
 * sequence number, and no message that refers to an earlier one is accepted.
 */
final class BatchIds {
    private record Batch(String id, int sequenceNumber) {}

    private final ArrayDeque<Batch> batches = new ArrayDeque<>();
    private final Map<String, Batch> byId = new HashMap<>();

    /** Returns the {@code batchId} in the metadata of a message, or null if it has none. */
    static @Nullable String of(@Nullable RawJson metadata) {
        try {
            return metadata != null && metadata.text().contains("batchId")
                    && metadata.value() instanceof JsonObject object && object.get("batchId") instanceof JsonString id
                            ? id.value()
                            : null;
        } catch (ProtocolException e) {
            return null;
        }
    }

    /** Returns the sequence number of the last batch with an id, or 0 if there was none since the minimum. */
    int sequencedAt(String id) {
        Batch batch = byId.get(id);
        return batch == null ? 0 : batch.sequenceNumber();
    }

    /** Removes the batches whose sequence numbers were taken back. */
    void removeAfter(int sequenceNumber) {
        while (!batches.isEmpty() && batches.getLast().sequenceNumber() > sequenceNumber) {
            byId.remove(batches.removeLast().id());
        }
    }

    /** Adds a batch, and removes those that all writers have seen. */
    void add(String id, int sequenceNumber, int minimum) {
        while (!batches.isEmpty() && batches.getFirst().sequenceNumber() <= minimum) {
            Batch seen = batches.removeFirst();
            if (sequencedAt(seen.id()) == seen.sequenceNumber()) {
                byId.remove(seen.id());
            }
        }
        Batch batch = new Batch(id, sequenceNumber);
        batches.add(batch);
        byId.put(id, batch);
    }
}
