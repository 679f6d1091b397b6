package dev.thalweg.replication.internal;

import static dev.thalweg.replication.internal.LargeValues.END;
import static dev.thalweg.replication.internal.LargeValues.digits;

import dev.thalweg.bytes.Utf8;
import dev.thalweg.bytes.internal.Hex;
import dev.thalweg.bytes.internal.Sha256;
import dev.thalweg.json.JsonCasts;
import dev.thalweg.json.JsonObject;
import dev.thalweg.json.JsonValue;
import dev.thalweg.json.ProtocolException;
import dev.thalweg.platform.Failure;
import dev.thalweg.platform.Outcome;
import dev.thalweg.replication.JournalEntry;
import dev.thalweg.replication.JournalLimits;
import dev.thalweg.replication.StreamExtent;
import dev.thalweg.replication.internal.KeyValueStore.Entry;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * A journal in a store with small values and commits. {@code docs/specifications/key-value-journal.md} specifies its
 * keys. An instance remembers the streams that it has used, so it is meant for those of one document.
 *
 * <p>Not thread-safe. The store must call outcomes on the same thread, and only after the call has returned.
 */
/*
 * Every change takes effect with one commit that replaces the stream's head, on the condition that nobody else has
 * replaced it. Parts of large values are written before, under a random name, and unused keys are deleted afterwards. So
 * a crash leaves only keys that nothing refers to. They begin with a version, and disappear with the next truncation or
 * snapshot beyond it.
 */
public final class KeyValueJournal implements SharedJournal {
    private static final String HEADS = "head/";
    private static final int PAGE = 100;
    private static final int PAGE_BYTES = 4 * 1024 * 1024;
    private static final int UNLOADED = -1;
    private static final StreamExtent REPLACED = new StreamExtent(Integer.MAX_VALUE, Integer.MAX_VALUE);

    private final KeyValueStore store;
    private final LargeValues values;
    private final Supplier<String> random;
    private final int maxTail;
    private final Map<String, Stream> streams = new HashMap<>();
    private final ArrayDeque<Runnable> calls = new ArrayDeque<>();
    private boolean busy;

    /**
     * Creates a journal.
     *
     * @param random returns a new UUID
     * @param maxTail the bytes of records that the head of a stream collects before they get a key, so that most appends
     *                change only one value; at most 32,000
     */
    public KeyValueJournal(KeyValueStore store, Supplier<String> random, int maxTail) {
        this.maxTail = maxTail;
        this.store = store;
        this.random = random;
        values = new LargeValues(store);
    }

    /** Returns a short name of a stream that can be part of a key. */
    public static String hash(String stream) {
        return Hex.encode(Sha256.digest(Utf8.encode(stream)));
    }

    /** Returns the key that each change of a stream replaces. */
    public static String headKey(String stream) {
        return HEADS + hash(stream);
    }

    /** Returns whether there are calls without an outcome. */
    public boolean isBusy() {
        return busy;
    }

    private <T extends @Nullable Object> void enqueue(Outcome<T> outcome, Consumer<Outcome<T>> call) {
        calls.add(() -> call.accept(new Outcome<T>() {
            @Override
            public void succeeded(T value) {
                next();
                outcome.succeeded(value);
            }

            @Override
            public void failed(Failure failure) {
                next();
                outcome.failed(failure);
            }
        }));
        if (!busy) {
            next();
        }
    }

    private void next() {
        Runnable call = calls.poll();
        busy = call != null;
        if (call != null) {
            call.run();
        }
    }

    private Stream stream(String name) {
        Stream stream = streams.get(name);
        if (stream == null) {
            stream = new Stream(JournalLimits.name(name));
            streams.put(name, stream);
        }
        return stream;
    }

    @Override
    public void append(String name, int expected, List<byte[]> records, Outcome<StreamExtent> outcome) {
        Stream stream = stream(name);
        JournalLimits.records(expected, records);
        List<byte[]> copy = List.copyOf(records);
        enqueue(outcome, done -> stream.append(expected, copy, done));
    }

    @Override
    public void read(String name, int after, int limit, Outcome<List<JournalEntry>> outcome) {
        Stream stream = stream(name);
        JournalLimits.page(after, limit);
        enqueue(outcome, done -> stream.read(after, Math.min(limit, PAGE), done));
    }

    @Override
    public void extent(String name, Outcome<StreamExtent> outcome) {
        Stream stream = stream(name);
        enqueue(outcome, stream::extent);
    }

    @Override
    public void truncate(String name, int upTo, Outcome<StreamExtent> outcome) {
        Stream stream = stream(name);
        JournalLimits.version(upTo);
        enqueue(outcome, done -> stream.truncate(upTo, done));
    }

    @Override
    public void save(String name, int version, byte[] snapshot, Outcome<StreamExtent> outcome) {
        Stream stream = stream(name);
        JournalLimits.version(version);
        JournalLimits.record(snapshot);
        enqueue(outcome, done -> stream.save(version, snapshot, done));
    }

    @Override
    public void snapshot(String name, Outcome<@Nullable JournalEntry> outcome) {
        enqueue(outcome, stream(name)::load);
    }

    @Override
    public void delete(String name, Outcome<StreamExtent> outcome) {
        enqueue(outcome, stream(name)::delete);
    }

    @Override
    public void streams(String prefix, Outcome<List<String>> outcome) {
        JournalLimits.prefix(prefix);
        enqueue(outcome, done -> names(HEADS, prefix, new ArrayList<>(), done));
    }

    private void names(String from, String prefix, List<String> names, Outcome<List<String>> outcome) {
        store.list(from, HEADS + END, PAGE, Outcome.then(outcome, heads -> {
            try {
                for (Entry entry : heads) {
                    String name = StreamHead.read(entry).name;
                    if (!name.isEmpty() && name.startsWith(prefix)) {
                        names.add(name);
                    }
                }
            } catch (ProtocolException e) {
                outcome.failed(Failure.permanent(500, "the head of a stream cannot be read: " + e.getMessage()));
                return;
            }
            if (heads.isEmpty()) {
                names.sort(String::compareTo);
                outcome.succeeded(names);
            } else {
                names(heads.get(heads.size() - 1).key() + END, prefix, names, outcome);
            }
        }));
    }

    /* Returns an outcome for deleting unused keys after a change, which has succeeded whether or not that does. */
    private static Outcome<Boolean> succeedingAnyway(StreamHead head, Outcome<StreamExtent> outcome) {
        return new Outcome<>() {
            @Override
            public void succeeded(Boolean value) {
                outcome.succeeded(head.extent());
            }

            @Override
            public void failed(Failure failure) {
                outcome.succeeded(head.extent());
            }
        };
    }

    private final class Stream {
        private final String name;
        private final String key;
        private final String data;
        /* The generation that was loaded last. */
        private int loaded = UNLOADED;
        /* The head that extent has read. An append usually follows, and its commit fails if this is out of date. */
        private @Nullable StreamHead recent;

        Stream(String name) {
            this.name = name;
            key = headKey(name);
            data = "data/" + hash(name) + "/";
        }

        private String keys(StreamHead head, String kind) {
            return data + digits(head.generation) + "/" + kind + "/";
        }

        private String snapshotParts(StreamHead head, int version, String id) {
            return keys(head, "snapshot") + digits(version) + "/" + id + "/";
        }

        private String recordParts(StreamHead head, int version, String id) {
            return keys(head, "parts") + digits(version) + "/" + id + "/";
        }

        boolean isReplaced(StreamHead head) {
            return loaded != UNLOADED && loaded != head.generation;
        }

        private Failure replaced() {
            return Failure.permanent(STALE, "stream " + name + " was deleted by another process");
        }

        void head(Outcome<?> failure, Consumer<StreamHead> then) {
            store.list(key, key + END, 1, Outcome.then(failure, found -> {
                StreamHead head;
                try {
                    head = found.isEmpty() ? new StreamHead() : StreamHead.read(found.get(0));
                } catch (ProtocolException e) {
                    failure.failed(Failure.permanent(500,
                            "the head of stream " + name + " cannot be read: " + e.getMessage()));
                    return;
                }
                then.accept(head);
            }));
        }

        /** @param again called if another process has replaced the head */
        private void commit(StreamHead head, List<Entry> others, Outcome<?> failure, Runnable again, Runnable then) {
            List<Entry> changes = new ArrayList<>(others);
            changes.add(Entry.set(key, head.encode()));
            store.commit(key, head.stamp, changes,
                    Outcome.then(failure, (Boolean done) -> (done ? then : again).run()));
        }

        void extent(Outcome<StreamExtent> outcome) {
            head(outcome, head -> {
                recent = head;
                outcome.succeeded(isReplaced(head) ? REPLACED : head.extent());
            });
        }

        void append(int expected, List<byte[]> records, Outcome<StreamExtent> outcome) {
            StreamHead known = recent;
            recent = null;
            if (known != null && known.version == expected && known.generation == loaded) {
                append(known, expected, records, outcome);
            } else {
                head(outcome, head -> append(head, expected, records, outcome));
            }
        }

        private void append(StreamHead head, int expected, List<byte[]> records, Outcome<StreamExtent> outcome) {
            if (isReplaced(head) || expected != ANY && expected != head.version) {
                outcome.failed(isReplaced(head) ? replaced() : JournalLimits.stale(name, head.version, expected));
                return;
            }
            byte[] batch = RecordBatch.encode(head.version, records);
            List<Entry> batches = new ArrayList<>();
            Runnable finish = () -> commit(head, batches, outcome, () -> append(expected, records, outcome),
                    () -> outcome.succeeded(head.extent()));
            if (head.tailRecords > 0 && head.tail.length + batch.length > maxTail) {
                batches.add(batch(head, head.tail));
                head.tail = new byte[0];
                head.tailRecords = 0;
            }
            head.name = name;
            head.version += records.size();
            if (batch.length <= maxTail) {
                head.addToTail(batch, records.size());
                finish.run();
                return;
            }
            Consumer<byte[]> commit = value -> {
                batches.add(batch(head, value));
                finish.run();
            };
            if (batch.length <= KeyValueStore.MAX_VALUE) {
                commit.accept(batch);
                return;
            }
            // A batch that is small enough for one value begins with a zero byte, JSON does not.
            String id = random.get();
            values.write(recordParts(head, head.version, id), batch, outcome, () -> commit.accept(
                    Utf8.encode(JsonObject.builder().put("parts", id).put("length", batch.length).build().toJson())));
        }

        /* Returns the entry of a batch that ends with the last record of the stream. */
        private Entry batch(StreamHead head, byte[] value) {
            return Entry.set(keys(head, "records") + digits(head.version), value);
        }

        void read(int after, int limit, Outcome<List<JournalEntry>> outcome) {
            head(outcome, head -> {
                int before = Math.max(after, head.truncated);
                if (isReplaced(head) || before >= head.version) {
                    outcome.succeeded(List.of());
                    return;
                }
                String records = keys(head, "records");
                String end = records + digits(Math.max(before, head.version - head.tailRecords) + 1);
                store.list(records + digits(before + 1), end, limit, Outcome.then(outcome, found -> {
                    List<Entry> batches = new ArrayList<>(found);
                    if (head.tailRecords > 0 && found.size() < limit) {
                        batches.add(batch(head, head.tail));
                    }
                    new Page(head, before, limit, batches, outcome).read(0);
                }));
            });
        }

        /** Reads the records of some batches. */
        private final class Page {
            private final StreamHead head;
            private final int before;
            private final int limit;
            private final List<Entry> batches;
            private final Outcome<List<JournalEntry>> outcome;
            private final List<JournalEntry> entries = new ArrayList<>();
            private int bytes;
            private boolean damaged;

            Page(StreamHead head, int before, int limit, List<Entry> batches, Outcome<List<JournalEntry>> outcome) {
                this.head = head;
                this.before = before;
                this.limit = limit;
                this.batches = batches;
                this.outcome = outcome;
            }

            void read(int from) {
                for (int i = from; i < batches.size() && entries.size() < limit && bytes < PAGE_BYTES; i++) {
                    String found = batches.get(i).key();
                    int last = Integer.parseInt(found.substring(found.lastIndexOf('/') + 1));
                    byte[] value = batches.get(i).bytes();
                    if (value.length > 0 && value[0] == '{' && readParts(value, last, i + 1)) {
                        return;
                    }
                    add(value, last);
                }
                if (batches.isEmpty()) {
                    add(null, head.version);
                }
                if (!damaged) {
                    outcome.succeeded(entries);
                    return;
                }
                // Another process may have deleted the keys in the meantime.
                head(outcome, now -> {
                    if (now.truncated == head.truncated && now.generation == head.generation) {
                        outcome.succeeded(entries);
                    } else {
                        Stream.this.read(before, limit, outcome);
                    }
                });
            }

            private boolean readParts(byte[] reference, int last, int next) {
                try {
                    JsonObject json = JsonCasts.object(JsonValue.parse(Utf8.decode(reference)), "a reference");
                    values.read(recordParts(head, last, json.string("parts")),
                            json.integer("length", 0, Integer.MAX_VALUE), Outcome.then(outcome, batch -> {
                                add(batch, last);
                                read(next);
                            }));
                    return true;
                } catch (ProtocolException e) {
                    return false;
                }
            }

            private void add(byte @Nullable [] batch, int last) {
                List<JournalEntry> records = batch == null ? List.of() : RecordBatch.decode(batch, last);
                bytes += batch == null ? 0 : batch.length;
                int first = last - records.size() + 1;
                for (int version = before + entries.size() + 1; version <= last && entries.size() < limit; version++) {
                    damaged |= version < first;
                    entries.add(version < first ? new JournalEntry.Damaged(version, "it is missing or incomplete")
                            : records.get(version - first));
                }
            }
        }

        void truncate(int upTo, Outcome<StreamExtent> outcome) {
            head(outcome, head -> {
                if (isReplaced(head) || upTo > head.version) {
                    outcome.failed(isReplaced(head) ? replaced() : JournalLimits.stale(name, head.version, upTo));
                } else if (upTo <= head.truncated) {
                    outcome.succeeded(head.extent());
                } else {
                    head.truncated = upTo;
                    Outcome<Boolean> cleaned = succeedingAnyway(head, outcome);
                    commit(head, List.of(), outcome, () -> truncate(upTo, outcome),
                            () -> clean(head, "records", upTo + 1,
                                    cleaned,
                                    () -> clean(head, "parts", upTo + 1, cleaned, () -> cleaned.succeeded(true))));
                }
            });
        }

        private void clean(StreamHead head, String kind, int before, Outcome<?> failure, Runnable then) {
            values.delete(keys(head, kind), keys(head, kind) + digits(before), failure, then);
        }

        void save(int version, byte[] snapshot, Outcome<StreamExtent> outcome) {
            head(outcome, head -> {
                String id = random.get();
                if (maySave(head, head.generation, version, outcome)) {
                    values.write(snapshotParts(head, version, id), snapshot, outcome,
                            () -> publish(head, version, id, snapshot, outcome));
                }
            });
        }

        private boolean maySave(StreamHead head, int generation, int version, Outcome<?> outcome) {
            if (isReplaced(head) || head.generation != generation) {
                outcome.failed(replaced());
            } else if (head.snapshotVersion > version) {
                outcome.failed(JournalLimits.stale(name, head.snapshotVersion, version));
            } else {
                return true;
            }
            return false;
        }

        /** @param first the head when the parts were written */
        private void publish(StreamHead first, int version, String id, byte[] snapshot,
                Outcome<StreamExtent> outcome) {
            int checksum = JournalLimits.checksum(version, snapshot);
            head(outcome, head -> {
                if (head.generation != first.generation) {
                    String parts = snapshotParts(first, version, id);
                    values.delete(parts, parts + END, outcome, () -> outcome.failed(replaced()));
                    return;
                }
                if (!maySave(head, first.generation, version, outcome)) {
                    return;
                }
                String previous = snapshotParts(head, head.snapshotVersion, head.snapshot);
                head.name = name;
                head.snapshot = id;
                head.snapshotVersion = version;
                head.snapshotLength = snapshot.length;
                head.snapshotChecksum = checksum;
                Outcome<Boolean> cleaned = succeedingAnyway(head, outcome);
                commit(head, List.of(), outcome, () -> publish(first, version, id, snapshot, outcome),
                        () -> values.delete(previous, previous + END, cleaned,
                                () -> clean(head, "snapshot", version, cleaned, () -> cleaned.succeeded(true))));
            });
        }

        void load(Outcome<@Nullable JournalEntry> outcome) {
            head(outcome, head -> {
                loaded = head.generation;
                if (head.deleting) {
                    finishDeletion(head, outcome, () -> load(outcome));
                } else if (head.snapshot.isEmpty()) {
                    outcome.succeeded(null);
                } else {
                    values.read(snapshotParts(head, head.snapshotVersion, head.snapshot), head.snapshotLength,
                            Outcome.then(outcome, bytes -> loaded(head, bytes, outcome)));
                }
            });
        }

        private void loaded(StreamHead head, byte @Nullable [] snapshot, Outcome<@Nullable JournalEntry> outcome) {
            if (snapshot != null) {
                outcome.succeeded(JournalLimits.entry(head.snapshotVersion, snapshot, head.snapshotChecksum));
                return;
            }
            head(outcome, now -> {
                if (now.snapshot.equals(head.snapshot)) {
                    outcome.succeeded(new JournalEntry.Damaged(head.snapshotVersion, "a part of it is missing"));
                } else {
                    load(outcome);
                }
            });
        }

        void delete(Outcome<StreamExtent> outcome) {
            head(outcome, head -> {
                if (isReplaced(head)) {
                    outcome.succeeded(StreamExtent.EMPTY);
                    return;
                }
                StreamHead empty = new StreamHead();
                empty.stamp = head.stamp;
                empty.generation = head.generation + 1;
                empty.deleting = true;
                commit(empty, List.of(), outcome, () -> delete(outcome), () -> {
                    loaded = UNLOADED;
                    finishDeletion(empty, outcome, () -> outcome.succeeded(StreamExtent.EMPTY));
                });
            });
        }

        private void finishDeletion(StreamHead deleted, Outcome<?> failure, Runnable then) {
            values.delete(data, data + digits(deleted.generation), failure, () -> head(failure, head -> {
                if (head.generation != deleted.generation || !head.deleting) {
                    then.run();
                } else {
                    head.deleting = false;
                    commit(head, List.of(), failure, () -> finishDeletion(deleted, failure, then), then);
                }
            }));
        }
    }
}
