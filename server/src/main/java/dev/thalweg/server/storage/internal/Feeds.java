package dev.thalweg.server.storage.internal;

import dev.thalweg.server.storage.DocumentKey;
import dev.thalweg.server.storage.StoreException;
import java.util.List;

/**
 * The feeds of a store. A feed has a name, and knows which documents of its tenant were created, changed or deleted since
 * its consumer last handled them. Blocks. Thread-safe.
 */
/*
 * A write only notes that its document has changed. A poll turns these notes into a new mark in the entry of each feed.
 * The consumer reads a document after it has received a mark, and then hands that mark back. An entry is pending while
 * its mark differs from the last one handed back, so a change during the handling is never lost. Marks are times that
 * never repeat, which also tell for how long a document has been left alone.
 *
 * A feed can be extended to all tenants. The extension is one further feed for all the others together, so its cost does
 * not depend on their number, and the first tenant keeps its positions. Its ids have the form "tenant/document".
 */
public interface Feeds {
    /** For how many milliseconds a poll keeps other consumers away. */
    long LEASE_MILLIS = 6000;
    /** A document that is edited without a pause is listed after this many milliseconds. */
    int MAX_WAIT_MILLIS = 10_000;
    /** The maximum number of entries in a page. */
    int PAGE = 500;

    /** The tenant of the extensions. No real tenant has this id. */
    String OTHERS = "";

    /** Returns the id that a document has in an extension. The name of an extension has the same form. */
    static String qualified(String tenant, String id) {
        return tenant + "/" + id;
    }

    /** Returns the document with an id in a feed of a tenant, or of {@link #OTHERS}. */
    static DocumentKey document(String tenant, String id) {
        int slash = id.indexOf('/');
        return tenant.equals(OTHERS) ? new DocumentKey(id.substring(0, slash), id.substring(slash + 1))
                : new DocumentKey(tenant, id);
    }

    /** Returns the text that follows all ids of a tenant in an extension, and precedes those of the next tenant. */
    static String endOf(String tenant) {
        return tenant + (char) ('/' + 1);
    }

    /** A store that has feeds. */
    interface Store {
        /** Returns its feeds. */
        Feeds feeds();
    }

    /**
     * A document in a feed.
     *
     * @param mark identifies its last change
     * @param created the time of creation of the document that was last handled under this id, or 0. If it is
     *        negative, it is minus the time of a late report, which only a later mark makes up for
     * @param position the last sequence number of that document that was handled
     */
    record Entry(String id, long mark, double created, int position) {}

    /**
     * The request of a consumer.
     *
     * @param consumer differs for each process
     * @param handled entries with the mark that was listed, and their new position
     * @param after the last id of the previous page, or empty
     * @param pauseMillis for how long a document must have been unchanged
     * @param release whether the consumer stops, so that another one can continue at once
     * @param started when the consumer has started, which a new feed stores
     * @param now milliseconds since 1970, like {@code started}
     */
    record Poll(String tenant, String name, String consumer, List<Entry> handled, String after, int pauseMillis,
            boolean release, long started, long now) {
        /** Returns the highest mark that is due. A mark can be ahead of the clock, which matters without a pause. */
        public long dueMark() {
            return pauseMillis == 0 ? Long.MAX_VALUE : now - pauseMillis;
        }

        /** Returns the same request for the extension of its feed. */
        public Poll ofOthers(List<Entry> entries) {
            return new Poll(OTHERS, qualified(tenant, name), consumer, entries, "", pauseMillis, release, started, now);
        }
    }

    /**
     * The response to a consumer.
     *
     * @param active whether it is the one that handles the feed
     * @param entries pending ones whose pause is over, sorted by id; none unless it is active
     * @param backlog the number of all pending entries on the first page, and otherwise -1
     * @param started when the first consumer of the feed has started; 0 if a release did not store that
     */
    record Page(boolean active, List<Entry> entries, long backlog, long started) {}

    /**
     * Stores what a consumer has handled, and returns what it has to handle next. A new feed starts with all documents.
     * What a consumer has handled after another one took over becomes pending again, because it may have overwritten
     * something newer.
     */
    Page poll(Poll poll) throws StoreException;

    /** The responses for a feed and for its extension, whose entries are not sorted. */
    record Pages(Page first, Page others) {}

    /**
     * Polls a feed together with its extension, which has the same active consumer. Other tenants with a slash in their
     * ids are left out.
     *
     * @param handled entries of the extension
     * @param scan selects the next ones
     */
    Pages pollAll(Poll poll, List<Entry> handled, FairScan scan) throws StoreException;

    /**
     * Returns whether a document of a tenant is pending in an extension that has a consumer, or has only just lost it.
     *
     * @param now milliseconds since 1970
     */
    boolean isPending(String tenant, long now) throws StoreException;

    /** Deletes a feed with its extension, and returns whether it existed. */
    boolean delete(String tenant, String name) throws StoreException;

    /** Deletes all feeds of a tenant. Its entries in extensions remain until they are handled. */
    void deleteAll(String tenant) throws StoreException;
}
