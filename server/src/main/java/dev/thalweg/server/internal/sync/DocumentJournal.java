package dev.thalweg.server.internal.sync;

import dev.thalweg.platform.Failure;
import dev.thalweg.platform.Outcome;
import dev.thalweg.replication.Journal;
import dev.thalweg.replication.JournalEntry;
import dev.thalweg.replication.StreamExtent;
import java.util.Collections;
import java.util.List;
import java.util.concurrent.Executor;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * The shared journal as seen by one document: outcomes arrive in the document's own queue. All calls of the journal
 * hold a lock, because journals are not thread-safe.
 */
final class DocumentJournal implements Journal {
    private final Journal journal;
    private final Object lock;
    private final Executor outcomes;
    private final Supplier<@Nullable Failure> refusal;
    /* Calls without an outcome. Used in the document's queue only, like the fields below. */
    private int pending;
    /* Whether the document is being loaded, and the bytes read for that. */
    private boolean loading;
    private double bytes;

    /**
     * @param lock of the journal, held during each call
     * @param refusal returns why there is no memory to load a document, or null if there is some
     */
    DocumentJournal(Journal journal, Object lock, Executor outcomes, Supplier<@Nullable Failure> refusal) {
        this.refusal = refusal;
        this.journal = journal;
        this.lock = lock;
        this.outcomes = outcomes;
    }

    /** Returns whether there are calls without an outcome. */
    boolean isBusy() {
        return pending > 0;
    }

    /** Called before and after the document is loaded. */
    void loading(boolean begins) {
        loading = begins;
        bytes = 0;
    }

    /** Returns the number of bytes that have been read to load the document. */
    double bytes() {
        return bytes;
    }

    private void count(@Nullable JournalEntry entry) {
        bytes += loading && entry instanceof JournalEntry.Intact intact ? intact.bytes().length : 0;
    }

    /* Reads records, unless a document is being loaded for which there is no memory. */
    private <T extends @Nullable Object> void load(Outcome<T> outcome, Consumer<Outcome<T>> call,
            Consumer<T> counter) {
        Failure full = loading ? refusal.get() : null;
        if (full != null) {
            outcome.failed(full);
            return;
        }
        call(Outcome.then(outcome, value -> {
            counter.accept(value);
            outcome.succeeded(value);
        }), call);
    }

    private <T extends @Nullable Object> void call(Outcome<T> outcome, Consumer<Outcome<T>> call) {
        Outcome<T> back = new Outcome<>() {
            @Override
            public void succeeded(T value) {
                outcomes.execute(() -> {
                    pending--;
                    outcome.succeeded(value);
                });
            }

            @Override
            public void failed(Failure failure) {
                outcomes.execute(() -> {
                    pending--;
                    outcome.failed(failure);
                });
            }
        };
        pending++;
        try {
            synchronized (lock) {
                call.accept(back);
            }
        } catch (IllegalArgumentException e) {
            pending--;
            throw e;
        }
    }

    @Override
    public void append(String stream, int expected, List<byte[]> records, Outcome<StreamExtent> outcome) {
        call(outcome, back -> journal.append(stream, expected, records, back));
    }

    @Override
    public void read(String stream, int after, int limit, Outcome<List<JournalEntry>> outcome) {
        load(outcome, back -> journal.read(stream, after, limit, back), entries -> entries.forEach(this::count));
    }

    @Override
    public void extent(String stream, Outcome<StreamExtent> outcome) {
        call(outcome, back -> journal.extent(stream, back));
    }

    @Override
    public void truncate(String stream, int upTo, Outcome<StreamExtent> outcome) {
        call(outcome, back -> journal.truncate(stream, upTo, back));
    }

    @Override
    public void save(String stream, int version, byte[] snapshot, Outcome<StreamExtent> outcome) {
        call(Outcome.<StreamExtent>then(outcome, saved -> {
            if (saved.version() == 0 || saved.version() >= version) {
                outcome.succeeded(saved);
            } else {
                // A failover has lost records that the snapshot contains. Nothing could follow it without their versions.
                append(stream, saved.version(), Collections.nCopies(version - saved.version(), new byte[1]), outcome);
            }
        }), back -> journal.save(stream, version, snapshot, back));
    }

    @Override
    public void snapshot(String stream, Outcome<@Nullable JournalEntry> outcome) {
        this.<@Nullable JournalEntry>load(outcome, back -> journal.snapshot(stream, back), this::count);
    }

    @Override
    public void delete(String stream, Outcome<StreamExtent> outcome) {
        call(outcome, back -> journal.delete(stream, back));
    }

    @Override
    public void streams(String prefix, Outcome<List<String>> outcome) {
        call(outcome, back -> journal.streams(prefix, back));
    }
}
