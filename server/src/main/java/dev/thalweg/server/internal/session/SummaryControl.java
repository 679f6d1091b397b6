package dev.thalweg.server.internal.session;

import dev.thalweg.server.Limit;
import dev.thalweg.server.ResourceLimits;
import dev.thalweg.server.storage.DocumentKey;
import java.util.HashMap;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/** Whether and when a service writes summaries itself. It writes none before {@link #start}. Thread-safe. */
public final class SummaryControl {
    /**
     * When summaries are written.
     *
     * @param idleMillis time after the last client has left
     * @param operations the number after which one is due while clients are connected, unless it would be large
     * @param waitMillis the time that storing it may take
     */
    public record Times(long idleMillis, int operations, long waitMillis) {
        /** Returns the times that the limits of a service contain. */
        public static Times of(ResourceLimits limits) {
            return new Times(limits.get(Limit.SUMMARY_IDLE_TIME), limits.getInt(Limit.SUMMARY_OPERATIONS),
                    limits.get(Limit.SUMMARY_TIME));
        }
    }

    /** Why the service cannot summarize a document, and its latest summary then. Only another one can change that. */
    private record Waiting(String reason, String summary) {}

    private final Map<DocumentKey, Waiting> waiting = new ConcurrentHashMap<>();
    private volatile @Nullable Times times;
    private volatile boolean keepsHistory = true;
    private volatile Predicate<DocumentKey> reserved = document -> false;

    /** Starts to write summaries. */
    public void start(Times when) {
        times = when;
    }

    /** Leaves further summaries to the clients. */
    public void stop() {
        times = null;
    }

    /** Returns when summaries are written, or null if never. */
    public @Nullable Times times() {
        return times;
    }

    /** Notes that old operations are deleted, which is possible only if a summary covers them. */
    public void deleteHistory() {
        keepsHistory = false;
    }

    /** Returns whether all operations and summaries are kept. */
    public boolean keepsHistory() {
        return keepsHistory;
    }

    /** Sets the documents for which no summary of a client is stored. The predicate is called on any thread. */
    public void reserve(Predicate<DocumentKey> documents) {
        reserved = documents;
    }

    /** Returns whether only the service may write the summaries of a document. */
    public boolean reserved(DocumentKey document) {
        return reserved.test(document);
    }

    /** Returns the documents that need a summary of a client, with the reasons. */
    public Map<DocumentKey, String> waiting() {
        Map<DocumentKey, String> reasons = new HashMap<>();
        waiting.forEach((document, entry) -> reasons.put(document, entry.reason()));
        return Map.copyOf(reasons);
    }

    /** Returns the commit that was the latest when a document was found unreadable, or null if it does not wait. */
    public @Nullable String waitsSince(DocumentKey document) {
        Waiting entry = waiting.get(document);
        return entry == null ? null : entry.summary();
    }

    /** Notes that the service cannot read a document from its latest summary on. */
    public void unreadable(DocumentKey document, String summary, String reason) {
        waiting.put(document, new Waiting(reason, summary));
    }

    /** Notes that a document has a new summary, or was closed because it is deleted or moves to another node. */
    public void forget(DocumentKey document) {
        waiting.remove(document);
    }
}
