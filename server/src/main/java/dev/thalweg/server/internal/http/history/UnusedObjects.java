package dev.thalweg.server.internal.http.history;

import dev.thalweg.json.ProtocolException;
import dev.thalweg.server.storage.DocumentKey;
import dev.thalweg.server.storage.ManagedStore;
import dev.thalweg.server.storage.StoreException;
import dev.thalweg.server.storage.Version;
import dev.thalweg.server.storage.internal.ObjectBatches;
import dev.thalweg.server.storage.internal.ObjectSet;
import dev.thalweg.server.storage.internal.StagedObjects;
import dev.thalweg.server.storage.internal.Versions;
import dev.thalweg.storage.GitTree;
import dev.thalweg.storage.SummaryNode;
import dev.thalweg.storage.internal.SummaryStore;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;

/** Deletes objects of one document at once, instead of leaving them to the retention. Blocks. */
/* The store refuses a deletion after a new commit, which may need the objects. The search is repeated then. */
final class UnusedObjects {
    private static final int PAGE = 1000;
    private static final int ATTEMPTS = 10;
    /* As for the retention: a client may attach an upload much later. */
    private static final double UPLOAD_MILLIS = (double) Duration.ofDays(1).toMillis();

    private final ManagedStore store;
    private final DocumentKey key;

    UnusedObjects(ManagedStore store, DocumentKey key) {
        this.store = store;
        this.key = key;
    }

    /**
     * Deletes the parts of a summary that no commit contains, except its attachments. The document may be open.
     *
     * @param tree of the summary
     */
    void deleteSummary(String tree) throws StoreException, ProtocolException {
        List<String> parts = new ArrayList<>(List.of(tree));
        for (SummaryStore.Listed part : new SummaryStore(new StagedObjects(store, key)).list(tree, true)) {
            if (!SummaryNode.Attachment.standsAt(part.path())) {
                parts.add(part.id());
            }
        }
        for (int attempt = 0; attempt < ATTEMPTS; attempt++) {
            // Also those that no ref leads to: one of them may be about to become the latest summary.
            Set<String> commits = Set.copyOf(store.commits(key));
            Version latest = Version.latest(store, key);
            ObjectSet used = new ObjectSet(store, key);
            used.addAll(commits);
            used.addAttachmentsAfter(latest == null ? 0 : latest.sequenceNumber());
            parts.removeAll(used.ids());
            if (delete(parts, commits)) {
                return;
            }
        }
    }

    /**
     * Deletes all objects that no summary, version or message needs, except recent uploads that were never used. The
     * document must be closed.
     *
     * @param oldest the sequence number after which messages are kept
     */
    void deleteAll(int oldest) throws StoreException, ProtocolException {
        for (int attempt = 0; attempt < ATTEMPTS; attempt++) {
            Set<String> commits = Set.copyOf(store.commits(key));
            ObjectSet used = new ObjectSet(store, key);
            List<String> roots = new ArrayList<>();
            Versions summaries = Versions.of(store, key);
            for (Version kept = summaries.next(); kept != null; kept = summaries.next()) {
                roots.add(kept.id());
            }
            roots.addAll(store.refs(key).values());
            used.addAll(roots);
            used.addAttachmentsAfter(oldest);
            if (delete(unused(used.ids()), commits)) {
                return;
            }
        }
        throw new StoreException("the named versions of " + key + " were changed " + ATTEMPTS + " times meanwhile");
    }

    /** Returns the ids of the objects that were uploaded within the last day. */
    static Set<String> recentUploads(ManagedStore store, DocumentKey key) throws StoreException {
        return new HashSet<>(store.uploads(key, recentSince()));
    }

    /** Returns the time from which on uploads are recent, in milliseconds since 1970. */
    static double recentSince() {
        return System.currentTimeMillis() - UPLOAD_MILLIS;
    }

    /* Blobs come first: after an interruption, only their trees tell that they are no pending uploads. */
    private List<String> unused(Set<String> used) throws StoreException {
        Set<String> pending = recentUploads(store, key);
        List<String> blobs = new ArrayList<>();
        List<String> others = new ArrayList<>();
        ObjectSet attached = new ObjectSet(store, key);
        attached.addAttachmentsAfter(-1);
        pending.removeAll(attached.ids());
        ObjectBatches batches = new ObjectBatches(store, key);
        List<String> page = store.objects(key, "", PAGE);
        while (!page.isEmpty()) {
            List<String> ids = page.stream().filter(id -> !used.contains(id)).toList();
            Set<String> ofBlobs = batches.blobs(ids);
            ids.forEach(id -> (ofBlobs.contains(id) ? blobs : others).add(id));
            page = store.objects(key, page.getLast(), PAGE);
        }
        Set<String> neverUsed = blobs.stream().filter(pending::contains).collect(Collectors.toCollection(HashSet::new));
        Deque<String> unread = new ArrayDeque<>(others);
        while (!unread.isEmpty() && !neverUsed.isEmpty()) {
            for (ObjectBatches.Found found : batches.take(unread)) {
                if (found.object() instanceof GitTree tree) {
                    tree.entries().forEach(entry -> neverUsed.remove(entry.id()));
                }
            }
        }
        blobs.removeAll(neverUsed);
        blobs.addAll(others);
        return blobs;
    }

    private boolean delete(List<String> ids, Set<String> commits) throws StoreException {
        int step = ObjectBatches.perDeletion(commits.size());
        for (int from = 0; from < ids.size(); from += step) {
            if (!store.deleteObjects(key, ids.subList(from, Math.min(from + step, ids.size())), commits)) {
                return false;
            }
        }
        return true;
    }
}
