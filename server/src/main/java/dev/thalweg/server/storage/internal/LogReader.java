package dev.thalweg.server.storage.internal;

import dev.thalweg.server.storage.DocumentKey;
import dev.thalweg.server.storage.DocumentStore;
import dev.thalweg.server.storage.LoggedMessage;
import dev.thalweg.server.storage.StoreException;
import java.util.Collections;
import java.util.Iterator;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Iterates over a range of a document's log, and holds one page of it in memory. Blocks. */
public final class LogReader {
    /** The end of a range that includes all stored messages. */
    public static final int END = Integer.MAX_VALUE - 1;

    private static final int PAGE = 2000;
    private static final int PAGE_CHARACTERS = 4 * 1024 * 1024;

    private final DocumentStore store;
    private final DocumentKey document;
    private final int last;
    private int limit = PAGE;
    /* The sequence number at which the pages so far end. */
    private int fetched;
    private Iterator<LoggedMessage> page = Collections.emptyIterator();

    /**
     * Creates a reader, which has not read anything yet.
     *
     * @param after exclusive
     * @param last  inclusive
     */
    public LogReader(DocumentStore store, DocumentKey document, int after, int last) {
        this.store = store;
        this.document = document;
        this.last = Math.min(last, END);
        fetched = after;
    }

    /** Limits the first page to a number of messages, for a caller that is likely to stop early. */
    public LogReader firstPage(int messages) {
        limit = messages;
        return this;
    }

    /** Returns the next stored message, or null at the end. Messages that have been deleted are skipped. */
    public @Nullable LoggedMessage next() throws StoreException {
        if (!page.hasNext()) {
            page = nextPage().iterator();
        }
        return page.hasNext() ? page.next() : null;
    }

    /** Returns the messages after the last page that was read, or none at the end. */
    public List<LoggedMessage> nextPage() throws StoreException {
        if (fetched >= last) {
            return List.of();
        }
        List<LoggedMessage> messages = store.page(document, fetched, last + 1,
                (int) Math.min(limit, (long) last - fetched), PAGE_CHARACTERS);
        fetched = messages.isEmpty() ? last : messages.getLast().sequenceNumber();
        limit = PAGE;
        return messages;
    }
}
