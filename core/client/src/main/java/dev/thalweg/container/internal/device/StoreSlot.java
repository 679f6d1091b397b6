package dev.thalweg.container.internal.device;

import dev.thalweg.container.internal.edits.Outbox;
import dev.thalweg.container.internal.work.StoredCopy;
import dev.thalweg.driver.DocumentService.StoredSummary;
import dev.thalweg.json.ProtocolException;
import dev.thalweg.platform.Failure;
import dev.thalweg.platform.Outcome;
import dev.thalweg.replication.Journal;
import dev.thalweg.replication.JournalEntry;
import dev.thalweg.replication.JournalLimits;
import dev.thalweg.replication.StreamExtent;
import dev.thalweg.replication.internal.DeviceStore;
import dev.thalweg.replication.internal.DocumentLog;
import dev.thalweg.replication.internal.LogRecord;
import dev.thalweg.replication.internal.StoredState;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** The stream in which one client at a time keeps its {@link StoredCopy} of a document. */
/*
 * A claim tells other clients to leave the stream alone. Safety does not depend on it, because browsers lack locks
 * outside of secure contexts: every append names the version that it expects.
 *
 * The summary is a record and not the snapshot of the stream, which IndexedDB would rewrite with each append.
 *
 * The client writes a new summary when the changes are as large as the last one, or an eighth of that after a second
 * without changes, and at least 64 KiB. So a stream has at most about twice the size of the document, plus its unsent
 * edits and kept documents. A program that lacks a data structure of the document uses the service's summaries instead
 * of its own.
 */
final class StoreSlot {
    private static final int MIN_BYTES = 64 * 1024;

    final String stream;
    /** Whether it has only returned work, see {@link ReturnedSlot}. */
    final boolean forReturnedWork;
    /** What the stream had when it was read. */
    final StoredCopy copy = new StoredCopy();
    StoredState state = new StoredState();
    /** Whether a record was damaged. */
    boolean damaged;
    /** The size of the records after the summary, in bytes. */
    double recordBytes;

    private final DeviceStore store;
    private @Nullable Runnable claim;
    private int version;
    private int number;
    private double summaryBytes;
    /* What the stream has of which copy. */
    private @Nullable StoredCopy written;
    private int baseReplacements;
    private int batchReplacements;
    private int unsentReplacements;
    private int messages;
    /* This includes the withdrawn ones. */
    private int batches;
    private int withdrawn;
    private int rejected;
    private List<Integer> returnedEdits = List.of();
    /* The size of the first record after the summary, in bytes. */
    private double firstBytes;
    /* Takes note of a write that has failed, if the records that follow the known ones show that it took effect. */
    private @Nullable Consumer<List<JournalEntry>> inDoubt;
    /* Writes the records of the last write ahead, unless they are known to be in the stream. */
    private @Nullable Runnable unconfirmed;

    StoreSlot(DeviceStore store, String stream, boolean forReturnedWork) {
        this.store = store;
        this.forReturnedWork = forReturnedWork;
        this.stream = stream;
    }

    boolean isClaimed() {
        return claim != null;
    }

    /** Claims the slot if it is free, and then runs a task. */
    void claim(boolean patient, Runnable then) {
        store.claim(stream, patient, release -> {
            claim = release;
            then.run();
        });
    }

    void release() {
        Runnable held = claim;
        claim = null;
        if (held != null) {
            held.run();
        }
    }

    /** Reads the stream. The outcome receives false if a later version has written it. */
    void read(Outcome<Boolean> outcome) {
        DocumentLog.readRecords(store.journal, stream, 0, new ArrayList<>(), Outcome.then(outcome, entries -> {
            StoreFormat format = new StoreFormat(copy);
            for (JournalEntry entry : entries) {
                version = entry.version();
                try {
                    if (!(entry instanceof JournalEntry.Intact intact)) {
                        format.skip();
                        continue;
                    }
                    LogRecord record = new LogRecord(intact.bytes());
                    if (!format.read(record.contents)) {
                        outcome.succeeded(false);
                        return;
                    }
                    state = record.state;
                    summaryBytes = format.hadSummary ? intact.bytes().length : summaryBytes;
                    recordBytes = format.hadSummary ? 0 : recordBytes + intact.bytes().length;
                } catch (ProtocolException e) {
                    format.skip();
                }
            }
            number = format.number();
            damaged = format.isInterrupted();
            if (!damaged) {
                note(copy).run();
            }
            outcome.succeeded(true);
        }));
    }

    /**
     * Returns whether the records are so large that a new summary adds only a constant to the cost of each.
     *
     * @param idle whether nobody is editing, so that a faster opening is worth a larger constant
     */
    boolean needsSummary(StoredCopy source, boolean idle) {
        return source.baseReplacements == baseReplacements
                && recordBytes >= Math.max(MIN_BYTES, idle ? summaryBytes / 8 : summaryBytes);
    }

    /* Returns a task that notes that the stream has what a copy has now. */
    private Runnable note(StoredCopy source) {
        int[] counts = {source.baseReplacements, source.batchReplacements, source.unsentReplacements,
            source.messages.size(), source.batches.size() + source.withdrawn.size(), source.withdrawn.size(),
            source.rejected.size()};
        List<Integer> edits = source.returnedEdits();
        return () -> {
            written = source;
            baseReplacements = counts[0];
            batchReplacements = counts[1];
            unsentReplacements = counts[2];
            messages = counts[3];
            batches = counts[4];
            withdrawn = counts[5];
            rejected = counts[6];
            returnedEdits = edits;
        };
    }

    /** Returns whether the stream has all edits of the returned work of a copy, whose states have stayed the same. */
    boolean hasReturnedWorkOf(StoredCopy source) {
        return source == written && source.returnedEdits().equals(returnedEdits);
    }

    /**
     * Writes what the stream lacks of a copy, atomically. Call it only after the outcome of the previous call.
     *
     * @param outcome fails with {@link Journal#STALE} if another client has written or deleted the stream
     */
    void write(StoredCopy source, Outcome<Boolean> outcome) {
        resolveDoubt(outcome, () -> append(source, outcome));
    }

    /** Runs a task when it is known whether a failed write has taken effect. The outcome only receives a failure. */
    void resolveDoubt(Outcome<Boolean> outcome, Runnable then) {
        Consumer<List<JournalEntry>> failed = inDoubt;
        if (failed == null) {
            then.run();
            return;
        }
        DocumentLog.readRecords(store.journal, stream, version, new ArrayList<>(), Outcome.then(outcome, found -> {
            inDoubt = null;
            failed.accept(found);
            then.run();
        }));
    }

    /**
     * Writes what the stream lacks of a copy with {@link DeviceStore#writeAhead}, also during another write. If that does not
     * take effect, the next write fails with {@link Journal#STALE}.
     */
    void writeAhead(StoredCopy source) {
        if (unconfirmed != null) {
            unconfirmed.run();
        }
        append(source, null);
    }

    /* Without an outcome, the records are written ahead. */
    private void append(StoredCopy source, @Nullable Outcome<Boolean> outcome) {
        boolean reset = source.batchReplacements != batchReplacements || source.lastWithdrawn >= batches;
        // Each rejection can replace all batches, and brings no message that would make a new summary due.
        boolean whole = source != written || source.baseReplacements != baseReplacements
                || reset && !source.batches.isEmpty() && recordBytes > MIN_BYTES + 4 * (summaryBytes + firstBytes);
        reset |= whole;
        StoredSummary base = whole ? source.base : null;
        state.unsent = source.hasEdits();
        List<byte[]> records = new ArrayList<>();
        if (base != null) {
            records.add(LogRecord.encode("", state, StoreFormat.summary(number + 1, base, source.atStart)));
        }
        byte[] changes = LogRecord.encode("", state, StoreFormat.changes(number + records.size() + 1, source,
                whole ? 0 : messages, reset ? -1 : batches - source.withdrawn.size(),
                reset ? List.of() : Outbox.part(source.withdrawn, withdrawn, source.withdrawn.size()),
                reset ? 0 : rejected, whole || source.unsentReplacements != unsentReplacements ? null : returnedEdits));
        records.add(changes);
        int size = Math.max(changes.length, records.get(0).length);
        if (size > JournalLimits.MAX_RECORD) {
            if (outcome != null) {
                outcome.failed(Failure.permanent(0, "a record has " + size + " bytes, the limit is "
                        + JournalLimits.MAX_RECORD));
            }
            return;
        }
        Runnable note = note(source);
        int before = version;
        Runnable appended = () -> {
            if (version != before) {
                // They were written ahead meanwhile.
                return;
            }
            unconfirmed = null;
            version += records.size();
            number += records.size();
            if (base != null) {
                summaryBytes = records.get(0).length;
                recordBytes = 0;
                firstBytes = changes.length;
            }
            recordBytes += changes.length;
            note.run();
        };
        Runnable ahead = () -> {
            store.writeAhead(stream, before, records);
            appended.run();
        };
        if (outcome == null) {
            ahead.run();
            return;
        }
        unconfirmed = ahead;
        inDoubt = found -> {
            if (found.size() == records.size() && found.get(found.size() - 1) instanceof JournalEntry.Intact last
                    && Arrays.equals(last.bytes(), changes)) {
                appended.run();
            }
        };
        store.journal.append(stream, before, records, Outcome.then(outcome, extent -> {
            inDoubt = null;
            appended.run();
            if (!whole || before == 0) {
                outcome.succeeded(true);
            } else {
                store.journal.truncate(stream, before, DeviceStore.always(() -> outcome.succeeded(true)));
            }
        }));
    }

    /** Deletes the stream unless another client has written it, releases it, and runs a task. */
    void delete(Runnable then) {
        Outcome<StreamExtent> done = DeviceStore.always(() -> {
            release();
            then.run();
        });
        // After this record, a client that still uses the stream without a claim continues in another one.
        state.unsent = false;
        byte[] end = LogRecord.encode("", state,
                StoreFormat.changes(number + 1, new StoredCopy(), 0, -1, List.of(), 0, null));
        store.journal.append(stream, version, List.of(end),
                Outcome.then(done, extent -> store.journal.delete(stream, done)));
    }
}
