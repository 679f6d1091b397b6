package dev.thalweg.jvm.internal;

import java.time.Instant;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.Nullable;

/**
 * One consumer of a feed, in which the service lists the documents that have changed since they were reported as handled.
 * One consumer of a name is active at a time. Thread-safe.
 */
public interface FeedReader {
    /**
     * Identifies a document.
     *
     * @param tenant {@link #OWN} for the tenant of the client
     */
    record DocumentId(String tenant, String id) {
        /** Stands for the tenant of the client, whose id may be unknown. */
        public static final String OWN = "";

        /** Returns the key of a document in the tenant of the client. */
        public static DocumentId own(String id) {
            return new DocumentId(OWN, id);
        }

        /** Returns whether the document is in the tenant of the client. */
        public boolean isOwn() {
            return tenant.equals(OWN);
        }

        @Override
        public String toString() {
            return isOwn() ? id : id + " of the tenant " + tenant;
        }
    }

    /** A document in the feed, and how far it has been handled. */
    record Entry(DocumentId key, double mark, double created, int sequenceNumber) {
        /** Returns the id of the document. */
        public String id() {
            return key.id();
        }
    }

    /**
     * The response to a poll.
     *
     * @param next the id after which the entries of the client's own tenant continue, or null
     * @param backlog negative if the service has not counted it
     * @param started when the first consumer of the feed has started, or the epoch if that is unknown
     */
    record Page(boolean active, List<Entry> entries, @Nullable String next, long backlog, Instant started) {}

    /**
     * Reports entries as handled, and returns a page of the pending ones.
     *
     * @param release whether this consumer stops, so that another one can continue at once
     */
    CompletableFuture<Page> poll(List<Entry> handled, String after, boolean release);
}
