package dev.thalweg.web.local.editor;

import dev.thalweg.bytes.Utf8;
import dev.thalweg.eventgraph.TextDocument;
import dev.thalweg.json.JsonCasts;
import dev.thalweg.json.JsonObject;
import dev.thalweg.json.JsonValue;
import dev.thalweg.json.ProtocolException;
import dev.thalweg.platform.Failure;
import dev.thalweg.platform.Outcome;
import dev.thalweg.replication.Journal;
import dev.thalweg.replication.JournalEntry;
import dev.thalweg.replication.StreamExtent;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;

/**
 * Stores a replica of a text in a journal stream. Events are appended, and compacted into a snapshot from time to time.
 */
/*
 * The first byte of a record is its type, followed by encoded events or by the sharing state as JSON. Only the last
 * sharing state counts. A snapshot contains events only, so the sharing state is written again after it.
 */
final class ReplicaStorage {
    private static final int PAGE = 256;
    private static final byte EVENTS = 'e';
    private static final byte STANDING = 's';

    private final Journal journal;
    private final String stream;
    private final int maxRecords;
    private int records;
    private boolean compacting;
    private SharingState sharingState = SharingState.NEW;

    /**
     * The state of a replica besides its events.
     *
     * @param shared the number of its own events that another replica is known to have
     * @param online whether the user wants the replica to be online
     */
    record SharingState(int shared, boolean online) {
        static final SharingState NEW = new SharingState(0, true);

        byte[] toBytes() {
            String json = JsonObject.builder().put("shared", shared).put("online", online).build()
                    .toJson();
            return tagged(STANDING, Utf8.encode(json));
        }

        static SharingState read(byte[] bytes) throws ProtocolException {
            JsonObject json = JsonCasts.object(JsonValue.parse(Utf8.decode(bytes)), "a standing");
            return new SharingState(json.integer("shared", 0, Integer.MAX_VALUE), json.optionalBool("online", true));
        }
    }

    /**
     * The contents of a stream.
     *
     * @param whole whether the first element of {@code events} is a complete document
     * @param damage descriptions of the records that could not be read
     */
    record StoredReplica(boolean whole, List<byte[]> events, SharingState sharingState, List<String> damage) {
        StoredReplica {
            events = List.copyOf(events);
            damage = List.copyOf(damage);
        }

        /**
         * Merges the readable events into a new document.
         *
         * @param agent a new agent, not the one that wrote the stream
         */
        TextDocument readable(String agent) {
            TextDocument document = new TextDocument(agent);
            for (byte[] each : events) {
                try {
                    document.merge(each);
                } catch (ProtocolException e) {
                    // The damage has been reported already.
                }
            }
            return document;
        }

        /**
         * Returns the stored document.
         *
         * @param agent the agent for new edits
         */
        TextDocument document(String agent) throws ProtocolException {
            TextDocument document = whole ? TextDocument.load(agent, events.get(0)) : new TextDocument(agent);
            for (byte[] each : whole ? events.subList(1, events.size()) : events) {
                document.merge(each);
            }
            return document;
        }
    }

    /** @param maxRecords the number of records that triggers a compaction */
    ReplicaStorage(Journal journal, String stream, int maxRecords) {
        this.journal = journal;
        this.stream = stream;
        this.maxRecords = maxRecords;
    }

    /** Reads the stream. */
    void read(Outcome<StoredReplica> outcome) {
        journal.snapshot(stream, Outcome.then(outcome, entry -> {
            List<String> damage = new ArrayList<>();
            List<byte[]> events = new ArrayList<>();
            if (entry instanceof JournalEntry.Intact intact) {
                events.add(intact.bytes());
            } else if (entry instanceof JournalEntry.Damaged damaged) {
                damage.add("the snapshot: " + damaged.reason());
            }
            read(entry == null ? 0 : entry.version(), !events.isEmpty(), events, damage, outcome);
        }));
    }

    private void read(int after, boolean whole, List<byte[]> events, List<String> damage,
            Outcome<StoredReplica> outcome) {
        journal.read(stream, after, PAGE, Outcome.then(outcome, entries -> {
            int last = after;
            for (JournalEntry entry : entries) {
                last = entry.version();
                take(entry, events, damage);
            }
            if (entries.isEmpty()) {
                outcome.succeeded(new StoredReplica(whole, events, sharingState, damage));
            } else {
                read(last, whole, events, damage, outcome);
            }
        }));
    }

    private void take(JournalEntry entry, List<byte[]> events, List<String> damage) {
        records++;
        switch (entry) {
            case JournalEntry.Intact intact -> {
                byte[] bytes = intact.bytes();
                byte[] rest = bytes.length == 0 ? bytes : Arrays.copyOfRange(bytes, 1, bytes.length);
                if (bytes.length > 0 && bytes[0] == EVENTS) {
                    events.add(rest);
                } else {
                    try {
                        sharingState = SharingState.read(rest);
                    } catch (ProtocolException e) {
                        damage.add("record " + entry.version() + ": " + e.getMessage());
                    }
                }
            }
            case JournalEntry.Damaged damaged -> damage.add("record " + entry.version() + ": " + damaged.reason());
        }
    }

    /**
     * Appends events.
     *
     * @param outcome succeeds once they are durable
     */
    void save(byte[] events, Outcome<StreamExtent> outcome) {
        append(tagged(EVENTS, events), outcome);
    }

    /** Appends the sharing state if it changed. */
    void save(SharingState now) {
        if (!now.equals(sharingState)) {
            sharingState = now;
            append(now.toBytes(), Outcome.ignored());
        }
    }

    private void append(byte[] record, Outcome<StreamExtent> outcome) {
        records++;
        journal.append(stream, Journal.ANY, List.of(record), outcome);
    }

    /**
     * Replaces the records by a snapshot if there are too many. A failure has no consequences, except that the stream
     * remains long.
     *
     * @param extent the current extent of the stream
     * @param document contains at least the events of the stream
     */
    void compact(StreamExtent extent, TextDocument document) {
        if (records < maxRecords || compacting) {
            return;
        }
        compacting = true;
        records = 0;
        int version = extent.version();
        journal.save(stream, version, document.encode(true), new Outcome<>() {
            @Override
            public void succeeded(StreamExtent saved) {
                compacting = false;
                append(sharingState.toBytes(), Outcome.ignored());
                journal.truncate(stream, version, Outcome.ignored());
            }

            @Override
            public void failed(Failure failure) {
                compacting = false;
            }
        });
    }

    private static byte[] tagged(byte tag, byte[] bytes) {
        byte[] record = new byte[bytes.length + 1];
        record[0] = tag;
        System.arraycopy(bytes, 0, record, 1, bytes.length);
        return record;
    }
}
