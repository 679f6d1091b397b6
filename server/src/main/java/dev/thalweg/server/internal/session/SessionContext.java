package dev.thalweg.server.internal.session;

import dev.thalweg.server.ResourceLimits;
import dev.thalweg.server.ServerMonitor;
import java.util.concurrent.Executor;
import java.util.function.LongSupplier;

/**
 * The components that all sessions of a service share.
 *
 * @param limits per document
 * @param committer persists messages
 * @param summaries validates uploaded summaries
 * @param workers threads that may block
 * @param clock returns milliseconds since 1970
 * @param monitor receives latencies and errors
 * @param blockSize that is announced to clients
 * @param replicas memory, threads and checks for the replicas of documents
 */
record SessionContext(ResourceLimits limits, Committer committer, Summaries summaries, Executor workers,
        LongSupplier clock, ServerMonitor monitor, int blockSize, Replicas replicas) {
    double now() {
        return clock.getAsLong();
    }
}
