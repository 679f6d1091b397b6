package dev.thalweg.server.http.internal.history;

import dev.thalweg.history.internal.HistoryException;
import dev.thalweg.history.internal.HistorySource.Base;
import dev.thalweg.json.JsonCasts;
import dev.thalweg.json.JsonValue;
import dev.thalweg.json.ProtocolException;
import dev.thalweg.server.storage.DocumentKey;
import dev.thalweg.server.storage.DocumentStore;
import dev.thalweg.server.storage.StoreException;
import dev.thalweg.storage.GitBlob;
import dev.thalweg.storage.GitCommit;
import dev.thalweg.storage.GitObject;
import dev.thalweg.storage.GitTree;
import dev.thalweg.storage.ProtocolState;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** Lists the summaries of documents. Each names only the one before it, so the lists are cached. Thread-safe; blocks. */
final class SummaryChains {
    /* Of all documents together; about 10 MB. */
    private static final int MAX_CACHED = 50_000;

    /* An id can be used again after its document was deleted. */
    private record Document(DocumentKey key, double created) {}

    private final DocumentStore store;
    /* The least recently used one first. */
    private final Map<Document, List<Base>> cached = new LinkedHashMap<>(16, 0.75f, true);
    private int size;

    SummaryChains(DocumentStore store) {
        this.store = store;
    }

    /** Returns the summaries that a document has, the oldest first. There is at least one. */
    List<Base> of(DocumentKey key, double created, StoredHistory request)
            throws StoreException, ProtocolException, HistoryException {
        Document document = new Document(key, created);
        List<Base> known = get(document);
        List<Base> added = new ArrayList<>();
        String id = store.ref(key, key.documentId());
        String last = known.isEmpty() ? "" : known.getLast().commit();
        while (id != null && !id.equals(last) && store.object(key, id) instanceof GitCommit commit
                && entry(key, entry(key, store.object(key, commit.tree()), ProtocolState.FOLDER),
                        "attributes") instanceof GitBlob attributes) {
            request.requireTime();
            added.add(new Base(id, JsonCasts
                    .object(JsonValue.parse(new String(attributes.body(), StandardCharsets.UTF_8)), "attributes")
                    .integer("sequenceNumber", 0, Integer.MAX_VALUE)));
            id = commit.parents().isEmpty() ? null : commit.parents().getFirst();
        }
        // Retention deletes the oldest ones.
        int first = last.equals(id) ? 0 : known.size();
        while (first < known.size() && store.objectInfo(key, known.get(first).commit()) == null) {
            first++;
        }
        if (first == 0 && added.isEmpty() && !known.isEmpty()) {
            return known;
        }
        List<Base> all = new ArrayList<>(known.subList(first, known.size()));
        all.addAll(added.reversed());
        if (all.isEmpty()) {
            throw new HistoryException(404, "The document " + key.documentId() + " has no summary");
        }
        put(document, all);
        return all;
    }

    /* Returns the object with a name in a tree, or null if either has been deleted. */
    private @Nullable GitObject entry(DocumentKey key, @Nullable GitObject tree, String name) throws StoreException {
        GitTree.Entry entry = tree instanceof GitTree folder ? folder.entry(name) : null;
        return entry == null ? null : store.object(key, entry.id());
    }

    private synchronized List<Base> get(Document document) {
        return cached.getOrDefault(document, List.of());
    }

    private synchronized void put(Document document, List<Base> chain) {
        List<Base> before = cached.put(document, chain);
        size += chain.size() - (before == null ? 0 : before.size());
        for (Iterator<List<Base>> eldest = cached.values().iterator(); size > MAX_CACHED && cached.size() > 1;) {
            size -= eldest.next().size();
            eldest.remove();
        }
    }
}
