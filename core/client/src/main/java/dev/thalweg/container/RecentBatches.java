package dev.thalweg.container;

import dev.thalweg.json.JsonArray;
import dev.thalweg.json.JsonCasts;
import dev.thalweg.json.JsonValue;
import dev.thalweg.json.ProtocolException;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * The ids of the batches in the collaboration window, to detect duplicates. A resubmitted batch contains its id. The id
 * of other batches is {@code clientId_[csn]}, with the client sequence number of the first message; it is computed only
 * while the window contains a resubmitted batch.
 */
final class RecentBatches {
    /** Precedes the number of the repetition in an id. */
    static final String REPETITION = "+again";

    private record Batch(int sequenceNumber, String clientId, int csn, @Nullable String explicitId) {
        String id() {
            return explicitId == null ? RecentBatches.id(clientId, csn) : explicitId;
        }
    }

    private final ArrayDeque<Batch> batches = new ArrayDeque<>();
    /* The sequence numbers of all batches by id, but empty while there is no explicit id and thus no duplicate. */
    private final Map<String, Integer> byId = new HashMap<>();
    /* The number of batches with an explicit id. */
    private int explicit;

    /** Returns the id of a batch that was not resubmitted. */
    static String id(String clientId, int csn) {
        return clientId + "_[" + csn + "]";
    }

    /** Returns the id of the batch that repeats the cancelled operations of another one. All clients derive the same. */
    static String repetition(String id) {
        int end = id.lastIndexOf('_');
        int mark = id.lastIndexOf(REPETITION);
        int count = mark < 0 ? 0 : Integer.parseInt(id.substring(mark + REPETITION.length(), end));
        return id.substring(0, mark < 0 ? end : mark) + REPETITION + (count + 1) + id.substring(end);
    }

    /** Loads the batches from a summary. */
    void load(@Nullable String text) throws ProtocolException {
        if (text == null) {
            return;
        }
        for (JsonValue value : JsonCasts.array(JsonValue.parse(text), ".recentBatchInfo").values()) {
            JsonArray pair = JsonCasts.array(value, ".recentBatchInfo");
            if (pair.size() != 2) {
                throw new ProtocolException(".recentBatchInfo: expected pairs");
            }
            int sequenceNumber = JsonCasts.integer(pair.get(0), ".recentBatchInfo", 0, Integer.MAX_VALUE);
            add(new Batch(sequenceNumber, "", 0, JsonCasts.string(pair.get(1), ".recentBatchInfo")));
        }
    }

    /**
     * Adds a batch.
     *
     * @param explicitId the id in its metadata, or null
     * @return the sequence number of the previous batch with the same id, or -1 if there is none
     */
    int note(int sequenceNumber, String clientId, int csn, @Nullable String explicitId) {
        return add(new Batch(sequenceNumber, clientId, csn, explicitId));
    }

    /**
     * Returns whether another client has sent a batch after a sequence number in the collaboration window.
     *
     * @param ownId the explicit id of a batch of the client, or null
     */
    boolean hasOtherAfter(int sequenceNumber, String clientId, @Nullable String ownId) {
        for (Iterator<Batch> older = batches.descendingIterator(); older.hasNext();) {
            Batch batch = older.next();
            if (batch.sequenceNumber() <= sequenceNumber) {
                return false;
            }
            // A summary has only the ids. These begin with the client, or with what its other batches begin with.
            String origin = StoredBatch.origin(batch.id());
            boolean own = !batch.clientId().isEmpty() ? batch.clientId().equals(clientId)
                    : origin.equals(clientId + "_[") || ownId != null && origin.equals(StoredBatch.origin(ownId));
            if (!own) {
                return true;
            }
        }
        return false;
    }

    /** Removes the batches that all clients have processed. */
    void minimum(int minimumSequenceNumber) {
        while (!batches.isEmpty() && batches.getFirst().sequenceNumber() < minimumSequenceNumber) {
            Batch old = batches.removeFirst();
            if (old.explicitId() != null && --explicit == 0) {
                byId.clear();
            } else if (explicit > 0) {
                byId.remove(old.id());
            }
        }
    }

    /** Returns the batches in the summary format, or null if there are none. */
    @Nullable
    String write() {
        if (batches.isEmpty()) {
            return null;
        }
        List<JsonValue> pairs = new ArrayList<>(batches.size());
        for (Batch batch : batches) {
            pairs.add(JsonArray.of(JsonValue.of(batch.sequenceNumber()), JsonValue.of(batch.id())));
        }
        return new JsonArray(pairs).toJson();
    }

    /* Returns the sequence number of the previous batch with the same id, or -1. */
    private int add(Batch batch) {
        if (batch.explicitId() != null && explicit++ == 0) {
            for (Batch earlier : batches) {
                byId.put(earlier.id(), earlier.sequenceNumber());
            }
        }
        batches.add(batch);
        Integer before = explicit == 0 ? null : byId.put(batch.id(), batch.sequenceNumber());
        return before == null ? -1 : before;
    }
}
