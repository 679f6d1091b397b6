package dev.thalweg.replication.eventsourcing;

import dev.thalweg.json.CompactJson;
import dev.thalweg.json.JsonObject;
import dev.thalweg.json.JsonValue;
import dev.thalweg.json.ProtocolException;
import dev.thalweg.platform.Failure;
import dev.thalweg.platform.Outcome;
import dev.thalweg.replication.Journal;
import dev.thalweg.replication.JournalEntry;
import dev.thalweg.replication.JournalLimits;
import dev.thalweg.replication.StreamExtent;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/** The records of all entities of a kind, in the order in which a node has stored them. */
final class KindLog {
    /*
     * This is a write-ahead log: a record counts as durable when it is here, and is then copied to the stream of its entity,
     * from which the entity is opened. An opening of the log repeats the copies that a crash may have prevented.
     *
     * Each record names the opening that wrote it, and so does the offset after it. A journal that was restored or emptied
     * has records of another opening in that place, and so has the journal of another node.
     *
     * So each event is stored twice. In return, a command waits for one write: journals have no transactions across
     * streams, so a log of pointers would need two writes in turn. Projections and other nodes read one stream, and
     * nodes compare one offset instead of a version vector for each entity.
     */
    /** The offset before the first record. */
    static final String START = "";
    /** The code of a {@link Failure} because an offset is not of this log. */
    static final int FOREIGN = 409;

    private static final int PAGE = 256;
    private static final int RUN_DIGITS = 12;

    private final Journal journal;
    private final String name;
    private final String self;
    private final String run;
    private final Owner owner;
    private final WriteQueue<Item> writes = new WriteQueue<>(this::write);
    /* The versions after which the batches begin that are being copied. */
    private final TreeSet<Integer> copying = new TreeSet<>();
    private int version;
    private String first = START;
    private String end = START;
    private JsonObject saved = JsonObject.EMPTY;
    private boolean closed;

    /** The kind. */
    interface Owner {
        /** Called when there are new records. */
        void appended();

        /** Called for a damaged record. */
        void damaged(String what);

        /** Called when a write has failed. */
        void broken(Failure failure);
    }

    /**
     * A record of an entity.
     *
     * @param version its version in the stream of the entity, or 0 if it was there before
     */
    record Item(String entity, int version, JsonObject record) {}

    /**
     * Consecutive items.
     *
     * @param offsets the offset after each
     */
    record Page(List<Item> items, List<String> offsets, String next, boolean more) {}

    /** @param uuid a random one */
    KindLog(Journal journal, String prefix, String self, String uuid, Owner owner) {
        this.journal = journal;
        this.self = self;
        this.owner = owner;
        name = JournalLimits.name("kind:" + prefix + ":" + self);
        run = uuid.substring(Math.max(0, uuid.length() - RUN_DIGITS));
    }

    String name() {
        return name;
    }

    /** Returns the offset before the first record that is not deleted. */
    String first() {
        return first;
    }

    /** Returns the offset after the last durable record. */
    String end() {
        return end;
    }

    /** Returns the number of records that wait to be written. */
    int backlog() {
        return writes.size();
    }

    /** Returns the number of records before an offset, or -1 if it is malformed. */
    static int count(String offset) {
        try {
            return offset.equals(START) ? 0
                    : Math.max(-1, Integer.parseInt(offset.substring(0, Math.max(0, offset.indexOf('-')))));
        } catch (NumberFormatException e) {
            return -1;
        }
    }

    /**
     * Opens the log.
     *
     * @param outcome receives what was last passed to {@link #save}, or an empty object
     */
    void open(Outcome<JsonObject> outcome) {
        journal.extent(name, Outcome.then(outcome, extent -> journal.snapshot(name, Outcome.then(outcome, snapshot -> {
            version = extent.version();
            first = extent.truncated() == 0 ? START : extent.truncated() + "-";
            int copied = extent.truncated();
            try {
                if (snapshot != null) {
                    saved = Records.decode(snapshot);
                    first = saved.string("first");
                    copied = snapshot.version();
                }
            } catch (ProtocolException e) {
                owner.damaged("its snapshot is damaged: " + e.getMessage());
            }
            end = first;
            // The last record is read in any case, for its offset.
            redo(Math.max(count(first), Math.min(copied, version - 1)),
                    Outcome.then(outcome, nothing -> outcome.succeeded(saved)));
        }))));
    }

    private void redo(int after, Outcome<@Nullable Void> outcome) {
        if (after >= version) {
            outcome.succeeded(null);
            return;
        }
        journal.read(name, after, PAGE, Outcome.then(outcome, entries -> {
            List<Item> items = new ArrayList<>();
            for (JournalEntry entry : entries) {
                end = offset(entry);
                try {
                    items.add(item(Records.decode(entry)));
                } catch (ProtocolException e) {
                    owner.damaged("record " + entry.version() + " is damaged: " + e.getMessage());
                }
            }
            items.removeIf(item -> item.version == 0);
            int next = entries.isEmpty() ? version : entries.get(entries.size() - 1).version();
            Latch<StreamExtent> all = new Latch<>(items.size(), Outcome.then(outcome, nothing -> redo(next, outcome)));
            items.forEach(item -> copy(List.of(item), new Outcome<>() {
                @Override
                public void succeeded(StreamExtent extent) {
                    all.succeeded(extent);
                }

                @Override
                public void failed(Failure failure) {
                    if (failure.code() == Journal.STALE) {
                        all.succeeded(StreamExtent.EMPTY);
                    } else {
                        all.failed(failure);
                    }
                }
            }));
        }));
    }

    private static Item item(JsonObject json) throws ProtocolException {
        return new Item(json.string("entity"), json.integer("version", 0, Integer.MAX_VALUE), json.object("record"));
    }

    private static String offset(JournalEntry entry) {
        try {
            return entry.version() + "-" + Records.decode(entry).string("run");
        } catch (ProtocolException e) {
            return entry.version() + "-";
        }
    }

    /** Appends items, possibly none, and reports when these and all earlier ones are durable. */
    void append(List<Item> items, Outcome<@Nullable Void> done) {
        writes.add(items, done);
    }

    private void write(List<Item> items, Outcome<@Nullable Void> done) {
        List<byte[]> records = new ArrayList<>(items.size());
        Map<String, List<Item>> byEntity = new HashMap<>();
        for (Item item : items) {
            records.add(CompactJson.encode(JsonObject.builder().put("entity", item.entity).put("version", item.version)
                    .put("run", run).put("record", item.record).build()));
            if (item.version > 0) {
                byEntity.computeIfAbsent(item.entity, any -> new ArrayList<>()).add(item);
            }
        }
        int before = version;
        journal.append(name, before, records, Outcome.then(orBroken(done), extent -> {
            if (closed) {
                done.failed(Failure.permanent(0, name + " was closed"));
                return;
            }
            version = extent.version();
            end = version + "-" + run;
            copying.add(before);
            Latch<StreamExtent> copies = new Latch<>(byEntity.size(),
                    Outcome.then(orBroken(Outcome.ignored()), nothing -> copying.remove(before)));
            byEntity.values().forEach(ofEntity -> copy(ofEntity, copies));
            try {
                done.succeeded(null);
            } finally {
                owner.appended();
            }
        }));
    }

    private void copy(List<Item> ofEntity, Outcome<StreamExtent> outcome) {
        Item head = ofEntity.get(0);
        journal.append(Records.stream(head.entity, self), head.version - 1,
                ofEntity.stream().map(item -> CompactJson.encode(item.record)).toList(), outcome);
    }

    private Outcome<@Nullable Void> orBroken(Outcome<@Nullable Void> outcome) {
        return new Outcome<>() {
            @Override
            public void succeeded(@Nullable Void nothing) {
                outcome.succeeded(null);
            }

            @Override
            public void failed(Failure failure) {
                try {
                    owner.broken(failure);
                } finally {
                    outcome.failed(failure);
                }
            }
        };
    }

    /**
     * Reads the items after an offset: at least one if there is one, and further ones within both limits.
     *
     * @param outcome fails with {@link #FOREIGN}, or with {@link Records#GONE} if the next record is deleted or damaged
     */
    void read(String offset, int maxItems, int maxBytes, Outcome<Page> outcome) {
        int count = count(offset);
        if (offset.equals(end)) {
            outcome.succeeded(new Page(List.of(), List.of(), end, false));
        } else if (count < 0) {
            outcome.failed(Failure.permanent(FOREIGN, "the offset " + JsonValue.of(offset).toJson()
                    + " is malformed: it must be EntityKind.START, or come from an event or a page"));
        } else if (count < count(first)) {
            outcome.failed(deleted());
        } else if (count > version || count == count(first) && !offset.equals(first)) {
            outcome.failed(foreign(offset));
        } else {
            new Reading(offset, maxItems, maxBytes, outcome).next(offset.equals(first) ? count : count - 1);
        }
    }

    private Failure deleted() {
        return Failure.permanent(Records.GONE, "the events of " + name + " before offset " + first + " were deleted");
    }

    private Failure foreign(String offset) {
        return Failure.permanent(FOREIGN, "offset " + offset + " is not of " + name
                + ": it is of another node, or the journal was restored or emptied");
    }

    private final class Reading {
        private final int maxItems;
        private final int maxBytes;
        private final Outcome<Page> outcome;
        private final int upTo = version;
        private final List<Item> items = new ArrayList<>();
        private final List<String> offsets = new ArrayList<>();
        private String next;
        private int count;
        private int bytes;

        Reading(String offset, int maxItems, int maxBytes, Outcome<Page> outcome) {
            this.maxItems = maxItems;
            this.maxBytes = maxBytes;
            this.outcome = outcome;
            next = offset;
            count = count(offset);
        }

        void next(int after) {
            journal.read(name, after, Math.min(PAGE - 1, maxItems - items.size()) + 1,
                    Outcome.then(outcome, entries -> {
                        if (entries.isEmpty() || entries.get(0).version() > count + 1) {
                            end(deleted());
                            return;
                        }
                        for (JournalEntry entry : entries) {
                            if (!take(entry)) {
                                return;
                            }
                        }
                        if (count == upTo || items.size() == maxItems) {
                            end(null);
                        } else {
                            next(count);
                        }
                    }));
        }

        /* Returns false if reading has ended. */
        private boolean take(JournalEntry entry) {
            if (entry.version() == count) {
                // The opening of a damaged record is unknown.
                boolean matches = offset(entry).equals(next) || entry instanceof JournalEntry.Damaged;
                if (!matches) {
                    end(foreign(next));
                }
                return matches;
            }
            bytes += entry instanceof JournalEntry.Intact intact ? intact.bytes().length : 0;
            if (count == upTo || items.size() == maxItems || !items.isEmpty() && bytes > maxBytes) {
                end(null);
                return false;
            }
            try {
                JsonObject json = Records.decode(entry);
                String offset = entry.version() + "-" + json.string("run");
                items.add(item(json));
                offsets.add(offset);
                next = offset;
                count++;
                return true;
            } catch (ProtocolException e) {
                end(Failure.permanent(Records.GONE, "record " + entry.version() + " of " + name + " is damaged; the "
                        + "later ones follow offset " + offset(entry) + ": " + e.getMessage()));
                return false;
            }
        }

        private void end(@Nullable Failure failure) {
            if (failure != null && items.isEmpty()) {
                outcome.failed(failure);
            } else {
                outcome.succeeded(new Page(items, offsets, next, count < upTo));
            }
        }
    }

    /**
     * Stores the state of the kind, unless nothing has changed.
     *
     * @param deletable an offset of this log, before which the records are deleted if they have been copied
     */
    void save(JsonObject state, String deletable, Outcome<@Nullable Void> outcome) {
        int copied = copying.isEmpty() ? version : copying.first();
        boolean deletes = count(deletable) > count(first) && count(deletable) <= copied;
        first = deletes ? deletable : first;
        JsonObject all = state.with("first", JsonValue.of(first)).with("copied", JsonValue.of(copied));
        if (closed || all.equals(saved)) {
            outcome.succeeded(null);
            return;
        }
        saved = all;
        int upTo = count(first);
        Outcome<@Nullable Void> done = orBroken(outcome);
        journal.save(name, copied, CompactJson.encode(all), Outcome.then(done, extent -> {
            if (extent.truncated() < upTo) {
                journal.truncate(name, upTo, Outcome.then(done, truncated -> done.succeeded(null)));
            } else {
                done.succeeded(null);
            }
        }));
    }

    void close(Failure reason) {
        closed = true;
        writes.close(reason);
    }
}
