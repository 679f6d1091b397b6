package dev.thalweg.replication.data;

import dev.thalweg.json.CompactJson;
import dev.thalweg.json.JsonCasts;
import dev.thalweg.json.JsonLimits;
import dev.thalweg.json.JsonObject;
import dev.thalweg.json.JsonValue;
import dev.thalweg.json.ProtocolException;
import dev.thalweg.lz4.internal.PackedJson;
import dev.thalweg.platform.Failure;
import dev.thalweg.platform.Outcome;
import dev.thalweg.replication.Journal;
import dev.thalweg.replication.JournalEntry;
import dev.thalweg.replication.JournalLimits;
import dev.thalweg.replication.StreamExtent;
import dev.thalweg.replication.internal.JournalStream;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/** Persists the entries of durable keys in a journal stream. */
final class DataJournal {
    /*
     * A record contains an entry or a delta. The state is the merge of all records, so their order does not matter, and
     * a damaged record loses only its own content. Changes that arrive during a write are merged by key and written
     * together afterwards.
     *
     * A pruning round is a record, too, and every entry contains the round in which it was written, because entries of
     * different rounds must not be merged unconverted. If the record of a round is lost, earlier entries are unusable
     * and are fetched from other nodes.
     *
     * When the stream has become much larger than the state, the whole state is appended and everything before it is
     * truncated. After a crash in between, the stream contains both.
     *
     * Until a run has reached another node, its records have the time of its start in the member `alone`. They are its own
     * writes, which EarlyWrites needs again if the journal turns out to be an old backup. Any other record ends that series.
     */
    private static final int SPARE = 1000;
    private static final String ALONE = "alone";
    private static final JsonLimits LIMITS = new JsonLimits(Message.MAX_DEPTH, JournalLimits.MAX_RECORD);

    private final JournalStream stream;
    private final Predicate<Key<?>> durable;
    private final Store store;
    private final EarlyWrites earlyWrites;
    /* The start of this run until it has reached another node. */
    private @Nullable Double alone;
    private PruningRound currentRound = PruningRound.START;
    private Batch waiting = new Batch();
    private @Nullable Batch writing;
    private int storedKeys;
    /* The number of early writes that the last rewrite has kept. */
    private int early;
    private boolean closed;

    private static final class Batch {
        final Map<String, Entry<?>> entries = new LinkedHashMap<>();
        final List<JsonObject> horizons = new ArrayList<>();
        final List<Outcome<@Nullable Void>> callbacks = new ArrayList<>();
    }

    /** Receives recovered data. */
    interface Recovery {
        /**
         * Called for a recovered entry.
         *
         * @param tag the tag of the pruning round in which it was written
         */
        void recovered(Entry<?> entry, String tag) throws ProtocolException;

        /**
         * Called for a recovered pruning round.
         *
         * @param reset  whether the node discarded all earlier data
         * @param joined whether all earlier data remained unchanged
         */
        void recovered(PruningRound currentRound, boolean reset, boolean joined);

        /** Called for a damaged record. */
        void damaged(int version, String reason);
    }

    DataJournal(Journal journal, String stream, Predicate<Key<?>> durable, Store store, EarlyWrites earlyWrites) {
        this.stream = new JournalStream(journal, stream);
        this.durable = durable;
        this.store = store;
        this.earlyWrites = earlyWrites;
    }

    /**
     * Reads the stream.
     *
     * @param recovered called when all records have been read
     */
    void recover(Map<String, DataType<?>> types, Recovery recovery, Outcome<@Nullable Void> recovered) {
        stream.replay((entry, snapshot) -> {
            switch (entry) {
                case JournalEntry.Intact intact -> read(types, intact, recovery);
                case JournalEntry.Damaged damaged -> recovery.damaged(damaged.version(), damaged.reason());
            }
            return null;
        }, recovered);
    }

    private void read(Map<String, DataType<?>> types, JournalEntry.Intact record, Recovery recovery) {
        try {
            JsonObject json = JsonCasts.object(PackedJson.decode(record.bytes(), LIMITS), "record");
            if (!json.has(ALONE)) {
                earlyWrites.forgetRecovered();
            }
            if (json.has("horizon")) {
                recovery.recovered(PruningRound.read(json.object("horizon")), json.optionalBool("reset", false),
                        json.optionalBool("joined", false));
            } else {
                String tag = json.optionalString("h");
                Entry<?> entry = Entry.read(json, types);
                if (json.has(ALONE)) {
                    earlyWrites.recovered(entry, json.number(ALONE));
                }
                recovery.recovered(entry, tag == null ? PruningRound.START.tag() : tag);
            }
        } catch (ProtocolException e) {
            recovery.damaged(record.version(), String.valueOf(e.getMessage()));
        }
    }

    /**
     * Counts a changed or recovered key.
     *
     * @param isNew whether the key is new
     */
    void count(Key<?> key, boolean isNew) {
        storedKeys += isNew && durable.test(key) ? 1 : 0;
    }

    /** Counts the durable keys again after many changes. */
    void recount() {
        storedKeys = 0;
        for (Entry<?> entry : store.all()) {
            count(entry.key, true);
        }
    }

    /** Records a later round that removed none of the local data. */
    void join(PruningRound next) {
        currentRound = next;
        reachedOthers();
        waiting.horizons.add(JsonObject.of("horizon", next.toJson()).with("joined", JsonValue.of(true)));
    }

    /** Applies a pruning round to the pending changes and records it. */
    void prune(PruningRound next) {
        currentRound = next;
        reachedOthers();
        waiting.horizons.add(JsonObject.of("horizon", next.toJson()));
        for (Map.Entry<String, Entry<?>> each : new ArrayList<>(waiting.entries.entrySet())) {
            Entry<?> pruned = next.prune(each.getValue());
            if (pruned == null) {
                waiting.entries.remove(each.getKey());
            } else {
                waiting.entries.put(each.getKey(), pruned);
            }
        }
        recount();
    }

    /** Records that all earlier data was discarded. */
    void reset(PruningRound next) {
        currentRound = next;
        reachedOthers();
        waiting.entries.clear();
        waiting.horizons.clear();
        waiting.horizons.add(JsonObject.of("horizon", next.toJson()).with("reset", JsonValue.of(true)));
        storedKeys = 0;
    }

    /** Sets the round of the recovered data, and the time at which this run starts. */
    void recovered(PruningRound current, double now) {
        currentRound = current;
        alone = now;
        recount();
    }

    /** Records that later changes can come from other nodes. */
    void reachedOthers() {
        alone = null;
    }

    /** Adds a change, which the next {@link #sync} persists. */
    void changed(Entry<?> delta) {
        if (durable.test(delta.key)) {
            put(waiting.entries, delta);
        }
    }

    /* Entries with equal names have equal types. */
    @SuppressWarnings({"unchecked", "rawtypes"})
    private static void put(Map<String, Entry<?>> entries, Entry delta) {
        Entry<?> before = entries.get(delta.key.name());
        entries.put(delta.key.name(), before == null ? delta : delta.join(before));
    }

    /**
     * Persists all changes so far.
     *
     * @param outcome called when they are durable, immediately if they already are
     */
    void sync(Outcome<@Nullable Void> outcome) {
        Batch now = writing;
        if (waiting.entries.isEmpty() && waiting.horizons.isEmpty()) {
            if (now == null) {
                outcome.succeeded(null);
            } else {
                now.callbacks.add(outcome);
            }
            return;
        }
        waiting.callbacks.add(outcome);
        if (now == null) {
            write();
        }
    }

    /**
     * Writes the pending changes if no write is in progress, and otherwise after it. The stream is not truncated any
     * more, because it may get another writer.
     */
    void close() {
        closed = true;
        next();
    }

    private void write() {
        Batch batch = waiting;
        waiting = new Batch();
        writing = batch;
        List<byte[]> bytes = new ArrayList<>(batch.horizons.size() + batch.entries.size());
        for (JsonObject each : batch.horizons) {
            bytes.add(CompactJson.encode(each));
        }
        for (Entry<?> entry : batch.entries.values()) {
            bytes.add(record(entry, alone));
        }
        stream.append(bytes, new Outcome<>() {
            @Override
            public void succeeded(StreamExtent extent) {
                writing = null;
                complete(batch);
                next();
            }

            @Override
            public void failed(Failure failure) {
                /*
                 * The changes remain pending and are written with the next ones: callers that then request durability
                 * must get it.
                 */
                writing = null;
                waiting.horizons.addAll(0, batch.horizons);
                for (String name : batch.entries.keySet()) {
                    Entry<?> now = alone == null ? store.get(name) : batch.entries.get(name);
                    if (now != null) {
                        put(waiting.entries, now);
                    }
                }
                List<Outcome<@Nullable Void>> later = new ArrayList<>(waiting.callbacks);
                waiting.callbacks.clear();
                batch.callbacks.forEach(outcome -> outcome.failed(failure));
                later.forEach(outcome -> outcome.failed(failure));
            }
        });
    }

    private byte[] record(Entry<?> entry, @Nullable Double started) {
        JsonObject json = started == null ? entry.toJson()
                : entry.toJson().with(ALONE, JsonValue.of(started.doubleValue()));
        return PackedJson.encode(currentRound.number == 0 ? json : json.with("h", JsonValue.of(currentRound.tag())));
    }

    private void next() {
        if (writing != null) {
            return;
        }
        if (!waiting.entries.isEmpty() || !waiting.horizons.isEmpty()) {
            write();
        } else if (stream.records() > 2 * (storedKeys + early) + SPARE && !closed) {
            rewrite();
        }
    }

    private void rewrite() {
        Batch batch = new Batch();
        writing = batch;
        List<byte[]> bytes = new ArrayList<>();
        if (currentRound.number > 0 && currentRound.isKnown()) {
            bytes.add(CompactJson.encode(JsonObject.of("horizon", currentRound.toJson())));
        }
        for (Entry<?> entry : store.all()) {
            if (durable.test(entry.key)) {
                bytes.add(record(entry, null));
            }
        }
        early = 0;
        if (alone != null) {
            earlyWrites.forEach(alone, (write, started) -> {
                if (durable.test(write.key)) {
                    bytes.add(record(write, started));
                    early++;
                }
            });
        }
        if (bytes.isEmpty()) {
            rewritten(batch);
            return;
        }
        stream.rewrite(bytes, new Outcome<>() {
            @Override
            public void succeeded(StreamExtent extent) {
                rewritten(batch);
            }

            @Override
            public void failed(Failure failure) {
                rewritten(batch);
            }
        });
    }

    /*
     * Callers that waited during the rewrite had no changes. If it failed, it is attempted again after as many records.
     */
    private void rewritten(Batch batch) {
        writing = null;
        complete(batch);
        next();
    }

    private static void complete(Batch batch) {
        for (Outcome<@Nullable Void> outcome : batch.callbacks) {
            outcome.succeeded(null);
        }
    }
}
