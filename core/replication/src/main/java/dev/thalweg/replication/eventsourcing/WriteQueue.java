package dev.thalweg.replication.eventsourcing;

import dev.thalweg.platform.Failure;
import dev.thalweg.platform.Outcome;
import dev.thalweg.platform.internal.ThrowableCollector;
import dev.thalweg.replication.JournalLimits;
import java.util.ArrayList;
import java.util.List;
import java.util.function.BiConsumer;
import org.jspecify.annotations.Nullable;

/**
 * Writes records in order, one batch at a time: those that are added during a write are written together afterwards. After a
 * failure, nothing more is written.
 *
 * @param <R> the type of records
 */
final class WriteQueue<R> {
    private final BiConsumer<List<R>, Outcome<@Nullable Void>> writer;
    private List<R> records = new ArrayList<>();
    private List<Outcome<@Nullable Void>> waiting = new ArrayList<>();
    private boolean writing;
    private boolean looping;
    private @Nullable Failure closed;

    /** @param writer writes a batch of 1 to {@link JournalLimits#MAX_RECORDS} records */
    WriteQueue(BiConsumer<List<R>, Outcome<@Nullable Void>> writer) {
        this.writer = writer;
    }

    /** Adds records, possibly none, and reports when these and all earlier ones are durable. */
    void add(List<R> added, Outcome<@Nullable Void> done) {
        if (closed != null) {
            done.failed(closed);
            return;
        }
        records.addAll(added);
        waiting.add(done);
        next();
    }

    /** Returns the number of records that wait for the current write. */
    int size() {
        return records.size();
    }

    /** Drops the records that are not being written yet. */
    void close(Failure reason) {
        closed = closed == null ? reason : closed;
        List<Outcome<@Nullable Void>> callers = waiting;
        records = new ArrayList<>();
        waiting = new ArrayList<>();
        ThrowableCollector.forEach(callers, caller -> caller.failed(reason));
    }

    /* A loop, not recursion: a journal in memory responds before the write returns. */
    private void next() {
        if (looping) {
            return;
        }
        looping = true;
        ThrowableCollector errors = new ThrowableCollector();
        while (!writing && !waiting.isEmpty()) {
            List<R> batch = records;
            List<Outcome<@Nullable Void>> callers = waiting;
            records = new ArrayList<>();
            waiting = new ArrayList<>();
            writing = true;
            errors.execute(batch, all -> write(all, callers));
        }
        looping = false;
        errors.rethrow();
    }

    private void write(List<R> batch, List<Outcome<@Nullable Void>> callers) {
        if (batch.isEmpty()) {
            try {
                ThrowableCollector.forEach(callers, caller -> caller.succeeded(null));
            } finally {
                writing = false;
                next();
            }
            return;
        }
        int count = Math.min(batch.size(), JournalLimits.MAX_RECORDS);
        writer.accept(batch.subList(0, count), new Outcome<>() {
            @Override
            public void succeeded(@Nullable Void nothing) {
                write(batch.subList(count, batch.size()), callers);
            }

            @Override
            public void failed(Failure failure) {
                waiting.addAll(0, callers);
                close(failure);
            }
        });
    }
}
