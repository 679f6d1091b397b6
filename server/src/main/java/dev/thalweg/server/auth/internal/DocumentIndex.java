package dev.thalweg.server.auth.internal;

import dev.thalweg.protocol.internal.ReservedIds;
import dev.thalweg.replication.JournalLimits;
import dev.thalweg.replication.StreamExtent;
import dev.thalweg.server.storage.DocumentKey;
import dev.thalweg.server.storage.ManagedStore;
import dev.thalweg.server.storage.StoreException;
import dev.thalweg.server.storage.internal.LostDocuments;
import dev.thalweg.server.storage.internal.ServerStore;
import java.io.IOException;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.stream.Stream;

/** Tells which documents a service has. Blocks. */
public record DocumentIndex(ServerStore store, SharedJournal journal) {
    /* How many ids are read at once to pass the reserved ones, which follow each other. */
    private static final int RESERVED_PAGE = 5000;

    /** Returns the documents that are deleted with a shared one: those that can be beside it, and its lost ones. */
    public static List<DocumentKey> beside(ManagedStore store, DocumentKey shared) throws StoreException {
        return Stream.concat(
                ReservedIds.beside(shared.documentId()).stream().map(id -> new DocumentKey(shared.tenantId(), id)),
                LostDocuments.of(store, shared).stream()).toList();
    }

    /** Returns whether a local-first document exists. */
    public boolean hasLocalFirst(DocumentKey document) throws IOException {
        String stream;
        try {
            stream = JournalLimits.name(document.tenantId() + "/" + document.documentId());
        } catch (IllegalArgumentException e) {
            return false;
        }
        return journal.<StreamExtent>ask((open, outcome) -> open.extent(stream, outcome)).version() > 0;
    }

    /** An id, and which kinds of documents have it. */
    public record Listed(String id, boolean service, boolean localFirst) {}

    /**
     * Returns the first documents of both kinds that a tenant has after an id, without the reserved ones.
     *
     * @param managed the store
     */
    public List<Listed> documents(ManagedStore managed, String tenant, String after, int limit)
            throws StoreException, IOException {
        Deque<String> service = new ArrayDeque<>();
        for (DocumentKey last = new DocumentKey(tenant, after); service.size() < limit;) {
            int wanted = last.documentId().equals(after) ? limit : Math.max(limit, RESERVED_PAGE);
            List<DocumentKey> page = managed.documents(last, wanted).stream()
                    .filter(key -> key.tenantId().equals(tenant)).toList();
            page.stream().map(DocumentKey::documentId).filter(id -> !ReservedIds.isReserved(id)).forEach(service::add);
            if (page.size() < wanted || page.isEmpty()) {
                break;
            }
            last = page.getLast();
        }
        Deque<String> localFirst = new ArrayDeque<>(localFirst(tenant, after, limit));
        List<Listed> found = new ArrayList<>();
        while (found.size() < limit && !(service.isEmpty() && localFirst.isEmpty())) {
            int order = service.isEmpty() ? 1
                    : localFirst.isEmpty() ? -1 : service.getFirst().compareTo(localFirst.getFirst());
            found.add(new Listed(order <= 0 ? service.removeFirst() : localFirst.getFirst(), order <= 0, order >= 0));
            if (order >= 0) {
                localFirst.removeFirst();
            }
        }
        return found;
    }

    /** Returns the first ids of a tenant's local-first documents after an id. */
    public List<String> localFirst(String tenant, String after, int limit) throws IOException {
        String prefix = tenant + "/";
        return journal.<List<String>>ask((open, outcome) -> open.streams(prefix, prefix + after, limit, outcome))
                .stream().map(name -> name.substring(prefix.length())).toList();
    }
}
