package dev.thalweg.service.internal.retention;

import dev.thalweg.server.ResourceLimits;
import dev.thalweg.server.ServerMonitor;
import dev.thalweg.server.ThalwegServer;
import dev.thalweg.server.internal.ServerAccess;
import dev.thalweg.server.internal.session.SummaryControl;
import dev.thalweg.server.storage.DocumentKey;
import dev.thalweg.server.storage.DocumentStore;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * Lets a server write the summaries of its documents from their replicas. Thalweg's clients then write none, except of
 * documents with operations that the server cannot apply. It need not be one of the server's monitors.
 */
public final class ServiceSummaries implements ServerMonitor, AutoCloseable {
    /**
     * When summaries are written.
     *
     * @param idleMillis time after the last client has left
     * @param maxOperations operations after which one is written although clients are connected; up to ten times as many
     *                      if summaries of the document are large
     * @param waitMillis the time that storing it may take
     */
    public record Times(long idleMillis, int maxOperations, long waitMillis) {
        /** Returns the times that the limits of a service contain. */
        public static Times of(ResourceLimits limits) {
            SummaryControl.Times times = SummaryControl.Times.of(limits);
            return new Times(times.idleMillis(), times.operations(), times.waitMillis());
        }
    }

    private final Times times;
    private volatile @Nullable SummaryControl control;

    /** Does nothing until {@link #start}. */
    public ServiceSummaries(Times times) {
        this.times = times;
    }

    /**
     * Starts to write summaries.
     *
     * @param documents the store of that server
     */
    public void start(ThalwegServer started, DocumentStore documents) {
        SummaryControl summaries = ServerAccess.replicas(started).summaries();
        summaries.start(new SummaryControl.Times(times.idleMillis(), times.maxOperations(), times.waitMillis()));
        control = summaries;
    }

    /** Returns the documents that need a client of the Fluid Framework, with the reasons. */
    public Map<DocumentKey, String> waiting() {
        SummaryControl summaries = control;
        return summaries == null ? Map.of() : summaries.waiting();
    }

    /** Starts no further summary. */
    @Override
    public void close() {
        SummaryControl summaries = control;
        if (summaries != null) {
            summaries.stop();
        }
    }
}
