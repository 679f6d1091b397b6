package dev.thalweg.container.internal.format;

import dev.thalweg.json.JsonArray;
import dev.thalweg.json.JsonCasts;
import dev.thalweg.json.JsonValue;
import dev.thalweg.json.ProtocolException;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * The ids of the batches in the collaboration window, to detect duplicates. A resubmitted batch contains its id. The id
 * of other batches is {@code clientId_[csn]}, with the client sequence number of the first message; it is computed only
 * while the window contains a resubmitted batch.
 *
 * <p>The last batch of each recent origin outlasts the window, and the service keeps these in its summaries. A client that
 * has missed deleted messages learns from them which of its batches have arrived.
 */
public final class RecentBatches {
    private static final int MAX_ORIGINS = 100;
    private static final String NEVER_SENT = "_[-1]";

    private record Batch(int sequenceNumber, String clientId, int csn, @Nullable String explicitId) {
        String id() {
            return explicitId == null ? BatchIds.id(clientId, csn) : explicitId;
        }

        String origin() {
            return explicitId == null ? clientId : RecentBatches.origin(explicitId);
        }
    }

    private final ArrayDeque<Batch> batches = new ArrayDeque<>();
    /* The sequence numbers of all batches by id, but empty while there is no explicit id and thus no duplicate. */
    private final Map<String, Integer> byId = new HashMap<>();
    /* By origin, oldest first. */
    private final Map<String, Batch> last = new LinkedHashMap<>();
    /* The number of batches with an explicit id. */
    private int explicit;

    /** Loads the batches from a summary. */
    public void load(@Nullable String text) throws ProtocolException {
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
    public int note(int sequenceNumber, String clientId, int csn, @Nullable String explicitId) {
        return add(new Batch(sequenceNumber, clientId, csn, explicitId));
    }

    /**
     * Returns whether another client has sent a batch after a sequence number in the collaboration window.
     *
     * @param ownId the explicit id of a batch of the client, or null
     */
    public boolean hasOtherAfter(int sequenceNumber, String clientId, @Nullable String ownId) {
        for (Iterator<Batch> older = batches.descendingIterator(); older.hasNext();) {
            Batch batch = older.next();
            if (batch.sequenceNumber() <= sequenceNumber) {
                return false;
            }
            // A summary has only the ids. These begin with the client, or with what its other batches begin with.
            String origin = BatchIds.origin(batch.id());
            boolean own = !batch.clientId().isEmpty() ? batch.clientId().equals(clientId)
                    : origin.equals(clientId + "_[") || ownId != null && origin.equals(BatchIds.origin(ownId));
            if (!own) {
                return true;
            }
        }
        return false;
    }

    /** Returns whether a batch, or a later one of its origin, is known to have been sequenced. */
    public boolean has(@Nullable String id) {
        Batch batch = id == null ? null : last.get(origin(id));
        return batch != null && BatchIds.distance(id, batch.id()) >= 0;
    }

    /** Returns whether a later batch of the same origin has been sequenced after a sequence number. */
    public boolean isPassed(@Nullable String id, int after) {
        Batch batch = id == null ? null : last.get(origin(id));
        return batch != null && batch.sequenceNumber() > after && BatchIds.distance(id, batch.id()) > 0;
    }

    /** Returns the sequence number of the last batch of each recent origin, by the id of that batch. */
    public Map<String, Integer> lastOfOrigins() {
        Map<String, Integer> numbers = new HashMap<>();
        last.values().forEach(batch -> numbers.put(batch.id(), batch.sequenceNumber()));
        return numbers;
    }

    private static String origin(String id) {
        return id.substring(0, Math.max(0, id.lastIndexOf('_')));
    }

    /** Removes the batches that all clients have processed. */
    public void minimum(int minimumSequenceNumber) {
        while (last.size() > MAX_ORIGINS && last.values().iterator().next().sequenceNumber() < minimumSequenceNumber) {
            last.remove(last.keySet().iterator().next());
        }
        while (!batches.isEmpty() && batches.getFirst().sequenceNumber() < minimumSequenceNumber) {
            Batch old = batches.removeFirst();
            if (old.explicitId() != null && --explicit == 0) {
                byId.clear();
            } else if (explicit > 0) {
                byId.remove(old.id());
            }
        }
    }

    /**
     * Returns the batches in the summary format, or null if there are none.
     *
     * @param withOrigins whether the last batches of origins before the window are included
     */
    public @Nullable String write(boolean withOrigins) {
        List<Batch> all = new ArrayList<>(last.values());
        all.removeIf(batch -> !withOrigins
                || !batches.isEmpty() && batch.sequenceNumber() >= batches.getFirst().sequenceNumber());
        all.addAll(batches);
        if (all.isEmpty()) {
            return null;
        }
        List<JsonValue> pairs = new ArrayList<>(all.size());
        for (Batch batch : all) {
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
        // Without a store, each batch that was made offline has an origin of its own. The next one stands for it.
        Batch previous = batches.peekLast();
        if (previous != null && previous.explicitId() != null && previous.id().endsWith(NEVER_SENT)
                && !batch.clientId().isEmpty() && batch.clientId().equals(previous.clientId())) {
            last.remove(previous.origin());
        }
        last.remove(batch.origin());
        last.put(batch.origin(), batch);
        batches.add(batch);
        Integer before = explicit == 0 ? null : byId.put(batch.id(), batch.sequenceNumber());
        return before == null ? -1 : before;
    }
}
