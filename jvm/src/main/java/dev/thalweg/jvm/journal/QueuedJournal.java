package dev.thalweg.jvm.journal;

import dev.thalweg.platform.Failure;
import dev.thalweg.platform.Outcome;
import dev.thalweg.replication.Journal;
import dev.thalweg.replication.JournalEntry;
import dev.thalweg.replication.JournalLimits;
import dev.thalweg.replication.StreamExtent;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.Executor;
import java.util.concurrent.LinkedBlockingQueue;
import org.jspecify.annotations.Nullable;

/**
 * Turns a {@link BlockingJournal} into an asynchronous {@link Journal}. Calls run on a separate thread, and outcomes
 * are called by an executor.
 */
/*
 * Calls are queued while the thread waits for the disk. All queued writes are then performed together (group commit),
 * so durability costs one fsync per group instead of one per write. A read causes earlier writes to be performed first
 * only if one of them changes the same stream. Extents are read in groups, too.
 *
 * If the journal permits it, streams are read on other threads, so that a slow read does not delay other streams. Later
 * calls for a stream that is being read wait until that has ended.
 */
public final class QueuedJournal implements Journal, AutoCloseable {
    private static final System.Logger LOG = System.getLogger(QueuedJournal.class.getName());
    private static final int MAX_GROUP = 4096;

    private sealed interface Job {
        record Write(JournalWrite write, Outcome<StreamExtent> outcome) implements Job {}

        /**
         * A read.
         *
         * @param stream the stream, or null for all streams
         */
        record Read(@Nullable String stream, Query<?> query) implements Job {}

        record Extent(String stream, Outcome<StreamExtent> outcome) implements Job {}

        /** A stream has been read on another thread. */
        record ReadEnded(String stream) implements Job {}

        record End() implements Job {}
    }

    @FunctionalInterface
    private interface Reading<T extends @Nullable Object> {
        T read() throws IOException;
    }

    /** @param large whether the result contains records */
    private record Query<T extends @Nullable Object>(Reading<T> reading, boolean large, Outcome<T> outcome) {}

    private final BlockingJournal journal;
    private final Executor outcomes;
    private final BlockingQueue<Job> queue = new LinkedBlockingQueue<>();
    private final Thread thread;
    private final @Nullable JournalReaders readers;
    /* Used by the thread only, like the fields below: streams that are being read, with the later calls for them. */
    private final Map<String, List<Job>> reading = new HashMap<>();
    /* Reads of all streams that wait for writes in these calls. */
    private final List<Job.Read> waiting = new ArrayList<>();
    private final List<Job.Write> group = new ArrayList<>();
    /* They precede the writes of the group, as far as these have the same streams. */
    private final List<Job.Extent> extents = new ArrayList<>();
    private boolean ending;
    private volatile boolean closed;

    /**
     * Starts the thread.
     *
     * @param journal  used only by this object from now on, and closed with it
     * @param outcomes calls outcomes one after another, on the client's thread
     */
    public QueuedJournal(BlockingJournal journal, Executor outcomes) {
        this.journal = journal;
        this.outcomes = outcomes;
        readers = journal.readers() == 0 ? null : new JournalReaders(journal.readers());
        thread = new Thread(this::work, "thalweg-journal");
        thread.setDaemon(true);
        thread.start();
    }

    @Override
    public void append(String stream, int expected, List<byte[]> records, Outcome<StreamExtent> outcome) {
        JournalLimits.name(stream);
        JournalLimits.records(expected, records);
        submit(new Job.Write(new JournalWrite.Append(stream, expected, List.copyOf(records)), outcome));
    }

    @Override
    public void read(String stream, int after, int limit, Outcome<List<JournalEntry>> outcome) {
        JournalLimits.name(stream);
        JournalLimits.page(after, limit);
        submit(new Job.Read(stream, new Query<>(() -> journal.read(stream, after, limit), true, outcome)));
    }

    @Override
    public void extent(String stream, Outcome<StreamExtent> outcome) {
        JournalLimits.name(stream);
        submit(new Job.Extent(stream, outcome));
    }

    @Override
    public void truncate(String stream, int upTo, Outcome<StreamExtent> outcome) {
        JournalLimits.name(stream);
        JournalLimits.version(upTo);
        submit(new Job.Write(new JournalWrite.Truncate(stream, upTo), outcome));
    }

    @Override
    public void save(String stream, int version, byte[] snapshot, Outcome<StreamExtent> outcome) {
        JournalLimits.name(stream);
        JournalLimits.version(version);
        JournalLimits.record(snapshot);
        submit(new Job.Write(new JournalWrite.Save(stream, version, snapshot), outcome));
    }

    @Override
    public void snapshot(String stream, Outcome<@Nullable JournalEntry> outcome) {
        JournalLimits.name(stream);
        submit(new Job.Read(stream, new Query<@Nullable JournalEntry>(() -> journal.snapshot(stream), true, outcome)));
    }

    @Override
    public void delete(String stream, Outcome<StreamExtent> outcome) {
        JournalLimits.name(stream);
        submit(new Job.Write(new JournalWrite.Delete(stream), outcome));
    }

    @Override
    public void streams(String prefix, Outcome<List<String>> outcome) {
        JournalLimits.prefix(prefix);
        submit(new Job.Read(null, new Query<>(() -> {
            List<String> names = new ArrayList<>(journal.streams(prefix));
            Collections.sort(names);
            return names;
        }, false, outcome)));
    }

    @Override
    public void streams(String prefix, String after, int limit, Outcome<List<String>> outcome) {
        JournalLimits.prefix(prefix);
        JournalLimits.prefix(after);
        submit(new Job.Read(null, new Query<>(() -> journal.streams(prefix, after, limit), false, outcome)));
    }

    /** Returns the approximate size of the records and snapshots of some streams. Other calls wait meanwhile. */
    public void bytes(List<String> streams, Outcome<Long> outcome) {
        List<String> names = streams.stream().map(JournalLimits::name).toList();
        submit(new Job.Read(null, new Query<>(() -> journal.bytes(names), false, outcome)));
    }

    /** Completes all earlier calls and closes the journal. Later calls fail. */
    @Override
    public void close() {
        synchronized (queue) {
            if (!closed) {
                closed = true;
                queue.add(new Job.End());
            }
        }
        boolean interrupted = false;
        while (thread.isAlive() && Thread.currentThread() != thread) {
            try {
                thread.join();
            } catch (InterruptedException e) {
                interrupted = true;
            }
        }
        if (interrupted) {
            Thread.currentThread().interrupt();
        }
    }

    private void submit(Job job) {
        synchronized (queue) {
            if (!closed) {
                queue.add(job);
                return;
            }
        }
        fail(job, Failure.permanent(0, "the journal is closed"));
    }

    private void work() {
        List<Job> jobs = new ArrayList<>();
        while (!ending || !reading.isEmpty()) {
            try {
                jobs.add(queue.take());
            } catch (InterruptedException e) {
                // Only close() may stop this thread.
                continue;
            }
            queue.drainTo(jobs, MAX_GROUP - 1);
            jobs.forEach(this::start);
            write(group);
            jobs.clear();
        }
        if (readers != null) {
            readers.stop();
        }
        try {
            journal.close();
        } catch (IOException e) {
            LOG.log(System.Logger.Level.ERROR, "the journal cannot be closed", e);
        }
    }

    private void start(Job job) {
        switch (job) {
            case Job.Write write -> {
                if (!defer(write.write.stream(), write)) {
                    group.add(write);
                }
            }
            case Job.Read read -> {
                if (read.stream == null ? !awaitsWrites(read) : !defer(read.stream, read)) {
                    if (affects(group, read.stream)) {
                        write(group);
                    }
                    read(read);
                }
            }
            case Job.Extent extent -> {
                if (!defer(extent.stream, extent)) {
                    if (affects(group, extent.stream)) {
                        write(group);
                    }
                    extents.add(extent);
                }
            }
            case Job.ReadEnded ended -> {
                List<Job> later = reading.remove(ended.stream);
                if (later != null) {
                    later.forEach(this::start);
                }
                List<Job.Read> retried = List.copyOf(waiting);
                waiting.clear();
                retried.forEach(this::start);
            }
            case Job.End end -> ending = true;
        }
    }

    private boolean defer(String stream, Job job) {
        List<Job> later = reading.get(stream);
        return later != null && later.add(job);
    }

    private boolean awaitsWrites(Job.Read read) {
        boolean pending = reading.values().stream().flatMap(List::stream).anyMatch(Job.Write.class::isInstance);
        return pending && waiting.add(read);
    }

    private void readExtents() {
        if (extents.isEmpty()) {
            return;
        }
        List<Job.Extent> jobs = List.copyOf(extents);
        extents.clear();
        try {
            List<StreamExtent> read = journal.extents(jobs.stream().map(Job.Extent::stream).toList());
            for (int i = 0; i < jobs.size(); i++) {
                Outcome<StreamExtent> outcome = jobs.get(i).outcome;
                StreamExtent extent = read.get(i);
                outcomes.execute(() -> outcome.succeeded(extent));
            }
        } catch (IOException | RuntimeException e) {
            jobs.forEach(job -> fail(job, unreadable(e)));
        }
    }

    private void read(Job.Read read) {
        readExtents();
        String stream = read.stream;
        if (readers == null || stream == null || !read.query.large) {
            read(read.query);
            return;
        }
        reading.put(stream, new ArrayList<>());
        readers.execute(stream, () -> {
            try {
                read(read.query);
            } finally {
                queue.add(new Job.ReadEnded(stream));
            }
        });
    }

    private static boolean affects(List<Job.Write> group, @Nullable String stream) {
        for (Job.Write job : group) {
            if (stream == null || job.write.stream().equals(stream)) {
                return true;
            }
        }
        return false;
    }

    private void write(List<Job.Write> group) {
        readExtents();
        if (group.isEmpty()) {
            return;
        }
        List<Job.Write> jobs = List.copyOf(group);
        group.clear();
        try {
            List<BlockingJournal.Written> written = journal.write(jobs.stream().map(Job.Write::write).toList());
            outcomes.execute(() -> {
                for (int i = 0; i < jobs.size(); i++) {
                    complete(jobs.get(i), written.get(i));
                }
            });
        } catch (IOException | RuntimeException e) {
            for (Job.Write job : jobs) {
                fail(job, Failure.temporary(0, "the journal failed: " + e.getMessage()));
            }
        }
    }

    private static void complete(Job.Write job, BlockingJournal.Written written) {
        if (written.stale() < 0) {
            job.outcome.succeeded(written.extent());
        } else {
            int expected = switch (job.write) {
                case JournalWrite.Append append -> append.expected();
                case JournalWrite.Truncate truncate -> truncate.upTo();
                case JournalWrite.Save save -> save.version();
                case JournalWrite.Delete delete -> ANY;
            };
            job.outcome.failed(JournalLimits.stale(job.write.stream(), written.stale(), expected));
        }
    }

    private <T extends @Nullable Object> void read(Query<T> query) {
        try {
            T value = query.reading.read();
            outcomes.execute(() -> query.outcome.succeeded(value));
        } catch (IOException | RuntimeException e) {
            outcomes.execute(() -> query.outcome.failed(unreadable(e)));
        }
    }

    private static Failure unreadable(Exception e) {
        return Failure.temporary(0, "the journal cannot be read: " + e.getMessage());
    }

    private void fail(Job job, Failure failure) {
        switch (job) {
            case Job.Write write -> outcomes.execute(() -> write.outcome.failed(failure));
            case Job.Read read -> outcomes.execute(() -> read.query.outcome.failed(failure));
            case Job.Extent extent -> outcomes.execute(() -> extent.outcome.failed(failure));
            case Job.ReadEnded ended -> {
            }
            case Job.End end -> {
            }
        }
    }
}
