package dev.thalweg.server.http.internal.history;

import dev.thalweg.json.ProtocolException;
import dev.thalweg.server.storage.DocumentKey;
import dev.thalweg.server.storage.ManagedStore;
import dev.thalweg.server.storage.StagedObjects;
import dev.thalweg.server.storage.StoreException;
import dev.thalweg.server.storage.Version;
import dev.thalweg.server.storage.internal.ObjectSet;
import dev.thalweg.storage.ObjectInfo;
import dev.thalweg.storage.SummaryNode;
import dev.thalweg.storage.SummaryStore;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;

/** Deletes objects of one document at once, instead of leaving them to the retention. Blocks. */
/* The store refuses a deletion after a new commit, which may need the objects. The search is repeated then. */
final class UnusedObjects {
    private static final int PAGE = 1000;
    private static final int PER_TRANSACTION = 200;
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
            for (String commit : commits) {
                used.add(commit);
            }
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
            for (Version kept = Version.latest(store, key); kept != null; kept = kept.previous(store, key)) {
                used.add(kept.id());
            }
            for (String target : store.refs(key).values()) {
                used.add(target);
            }
            used.addAttachmentsAfter(oldest);
            if (delete(unused(used.ids()), commits)) {
                return;
            }
        }
        throw new StoreException("the named versions of " + key + " were changed " + ATTEMPTS + " times meanwhile");
    }

    /** Returns the ids of the objects that were uploaded within the last day. */
    static Set<String> recentUploads(ManagedStore store, DocumentKey key) throws StoreException {
        return new HashSet<>(store.uploads(key, System.currentTimeMillis() - UPLOAD_MILLIS));
    }

    /* Blobs come first: after an interruption, only their trees tell that they are no pending uploads. */
    private List<String> unused(Set<String> used) throws StoreException {
        Set<String> pending = recentUploads(store, key);
        List<String> blobs = new ArrayList<>();
        List<String> others = new ArrayList<>();
        ObjectSet former = new ObjectSet(store, key);
        former.addAttachmentsAfter(-1);
        List<String> page = store.objects(key, "", PAGE);
        while (!page.isEmpty()) {
            for (String id : page) {
                ObjectInfo info = used.contains(id) ? null : store.objectInfo(key, id);
                if (info != null && info.kind().equals("blob")) {
                    blobs.add(id);
                } else if (info != null) {
                    others.add(id);
                    former.add(id);
                }
            }
            page = store.objects(key, page.getLast(), PAGE);
        }
        blobs.removeIf(id -> pending.contains(id) && !former.ids().contains(id));
        blobs.addAll(others);
        return blobs;
    }

    private boolean delete(List<String> ids, Set<String> commits) throws StoreException {
        for (int from = 0; from < ids.size(); from += PER_TRANSACTION) {
            if (!store.deleteObjects(key, ids.subList(from, Math.min(from + PER_TRANSACTION, ids.size())), commits)) {
                return false;
            }
        }
        return true;
    }
}
