package dev.thalweg.server.storage.internal;

import dev.thalweg.server.storage.DocumentKey;
import dev.thalweg.server.storage.DocumentStore;
import dev.thalweg.server.storage.StoreException;
import dev.thalweg.storage.GitCommit;
import java.util.Collections;
import java.util.Iterator;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Iterates over a commit and its ancestors, the latest first, until one is missing. Blocks. */
public final class Commits {
    /* Most callers stop early, so the pages start small. */
    private static final int FIRST_PAGE = 8;
    private static final int MAX_PAGE = 8192;

    /** A commit, and the id under which it is stored. */
    public record Entry(String id, GitCommit commit) {}

    private final ServerStore store;
    private final DocumentKey document;
    private @Nullable String next;
    private int limit = FIRST_PAGE;
    private Iterator<Entry> page = Collections.emptyIterator();

    /** @param latest null for no commits */
    public Commits(DocumentStore store, DocumentKey document, @Nullable String latest) {
        this.store = ServerStore.of(store);
        this.document = document;
        next = latest;
    }

    /** Returns the next commit, or null at the end. */
    public @Nullable Entry next() throws StoreException {
        if (!page.hasNext() && next != null) {
            page = read(next).iterator();
            limit = Math.min(4 * limit, MAX_PAGE);
        }
        Entry entry = page.hasNext() ? page.next() : null;
        next = entry == null || entry.commit().parents().isEmpty() ? null : entry.commit().parents().getFirst();
        return entry;
    }

    private List<Entry> read(String id) throws StoreException {
        ObjectBatches.Queries remote = store.batches(document);
        if (remote != null) {
            return remote.commits(id, limit);
        }
        return store.object(document, id) instanceof GitCommit commit ? List.of(new Entry(id, commit)) : List.of();
    }
}
