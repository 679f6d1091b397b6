package dev.thalweg.service.internal.console;

import dev.thalweg.jvm.events.DocumentEdited;
import dev.thalweg.server.ServerMonitor;
import dev.thalweg.server.ThalwegServer;
import dev.thalweg.server.storage.DocumentKey;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.concurrent.atomic.LongAdder;
import org.HdrHistogram.Histogram;
import org.HdrHistogram.Recorder;
import org.jspecify.annotations.Nullable;

/** Measurements of the last hour, for the charts of the console. */
final class Activity implements ServerMonitor {
    static final int INTERVAL_SECONDS = 5;

    private static final int SAMPLES = 3600 / INTERVAL_SECONDS;
    /* Longer times count as this one. */
    private static final long MAX_NANOS = 60_000_000_000L;
    private static final double MILLI = 1e6;

    /**
     * Measurements of an interval. Latencies are in milliseconds, 0 without operations.
     *
     * @param time end of the interval in milliseconds since 1970
     * @param documents of both kinds in memory
     * @param operations per second; the edits that arrive together for a local-first document count as one
     * @param memory used part of the heap in megabytes
     */
    record Sample(long time, int clients, int documents, double operations, double p50, double p99, double write,
            double memory) {}

    /** @param full the reason why clients cannot write at the moment, or null if they can */
    record Recent(List<Sample> samples, @Nullable String full) {}

    private final LongAdder operations = new LongAdder();
    private final Recorder latency = new Recorder(MAX_NANOS, 2);
    private final Recorder writes = new Recorder(MAX_NANOS, 2);
    private final Deque<Sample> samples = new ArrayDeque<>();
    private long measured = System.nanoTime();
    private @Nullable String full;

    @Override
    public void broadcast(DocumentKey document, int count, long nanos) {
        operations.add(count);
        latency.recordValue(Math.clamp(nanos, 0, MAX_NANOS));
    }

    @Override
    public void edited(DocumentEdited edits) {
        if (edits.localFirst()) {
            operations.increment();
        }
    }

    @Override
    public void stored(long nanos, boolean succeeded) {
        writes.recordValue(Math.clamp(nanos, 0, MAX_NANOS));
    }

    /** Ends an interval. */
    synchronized void sample(ThalwegServer server) {
        long now = System.nanoTime();
        double seconds = Math.max(1, now - measured) / 1e9;
        measured = now;
        full = server.full();
        Histogram times = latency.getIntervalHistogram();
        Runtime runtime = Runtime.getRuntime();
        samples.add(new Sample(System.currentTimeMillis(), server.clients(),
                server.documents() + server.syncDocuments().size(),
                round(operations.sumThenReset() / seconds), percentile(times, 50), percentile(times, 99),
                percentile(writes.getIntervalHistogram(), 50),
                round((runtime.totalMemory() - runtime.freeMemory()) / (1024.0 * 1024))));
        if (samples.size() > SAMPLES) {
            samples.remove();
        }
    }

    private static double percentile(Histogram times, double percentile) {
        return times.getTotalCount() == 0 ? 0 : round(times.getValueAtPercentile(percentile) / MILLI);
    }

    private static double round(double value) {
        return Math.round(value * 100) / 100.0;
    }

    /** Returns the samples that were added after a time in milliseconds since 1970. */
    synchronized Recent since(double time) {
        return new Recent(samples.stream().filter(sample -> sample.time() > time).toList(), full);
    }
}
