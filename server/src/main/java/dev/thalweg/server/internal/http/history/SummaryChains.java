package dev.thalweg.server.internal.http.history;

import dev.thalweg.history.internal.HistoryException;
import dev.thalweg.json.ProtocolException;
import dev.thalweg.server.internal.http.history.SummaryChain.Link;
import dev.thalweg.server.storage.DocumentKey;
import dev.thalweg.server.storage.StoreException;
import dev.thalweg.server.storage.internal.Commits;
import dev.thalweg.server.storage.internal.ServerStore;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/** Lists the summaries of documents. Each names only the one before it, so the lists are cached. Thread-safe; blocks. */
final class SummaryChains {
    /* Of all documents together; about 20 MB. */
    private static final int MAX_CACHED = 200_000;

    /* An id can be used again after its document was deleted. */
    private record Document(DocumentKey key, double created) {}

    private final ServerStore store;
    /* The least recently used one first. */
    private final Map<Document, List<Link>> cached = new LinkedHashMap<>(16, 0.75f, true);
    private int size;

    SummaryChains(ServerStore store) {
        this.store = store;
    }

    /** Returns the summaries that a document has. The latest one can be read. */
    SummaryChain of(DocumentKey key, double created) throws StoreException, ProtocolException, HistoryException {
        Document document = new Document(key, created);
        List<Link> links = get(document);
        // The retention deletes the oldest ones.
        if (!links.isEmpty() && store.objectInfo(key, links.getFirst().commit) == null) {
            links = List.of();
        }
        String latest = store.ref(key, key.documentId());
        if (links.isEmpty() || !links.getLast().commit.equals(latest)) {
            links = extend(links, new Commits(store, key, latest));
            put(document, links);
        }
        SummaryChain chain = new SummaryChain(store, key, links);
        if (links.isEmpty() || chain.get(links.size() - 1).point() == SummaryChain.MISSING) {
            throw new HistoryException(404, "The document " + key.documentId() + " has no summary");
        }
        return chain;
    }

    /* After an erasure, the commits do not lead to the known ones. */
    private static List<Link> extend(List<Link> known, Commits commits) throws StoreException {
        List<Link> links = new ArrayList<>();
        for (Commits.Entry entry = commits.next(); entry != null; entry = commits.next()) {
            if (!known.isEmpty() && entry.id().equals(known.getLast().commit)) {
                links.addAll(known.reversed());
                break;
            }
            links.add(new Link(entry));
        }
        return List.copyOf(links.reversed());
    }

    private synchronized List<Link> get(Document document) {
        return cached.getOrDefault(document, List.of());
    }

    private synchronized void put(Document document, List<Link> chain) {
        List<Link> before = cached.put(document, chain);
        size += chain.size() - (before == null ? 0 : before.size());
        for (Iterator<List<Link>> eldest = cached.values().iterator(); size > MAX_CACHED && cached.size() > 1;) {
            size -= eldest.next().size();
            eldest.remove();
        }
    }
}
