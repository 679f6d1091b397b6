package dev.thalweg.service.internal.retention;

import dev.thalweg.server.storage.DocumentKey;
import dev.thalweg.server.storage.LoggedMessage;
import dev.thalweg.server.storage.ManagedStore;
import dev.thalweg.server.storage.StoreException;
import dev.thalweg.server.storage.internal.ObjectBatches;
import dev.thalweg.server.storage.internal.ObjectNames;
import dev.thalweg.storage.GitCommit;
import dev.thalweg.storage.GitTree;
import java.util.ArrayDeque;
import java.util.Collection;
import java.util.Deque;
import java.util.HashSet;
import java.util.List;
import java.util.Objects;
import java.util.Set;

/** The objects of a document that are still needed. Parents of commits are not included. */
final class Reachable {
    private static final int PAGE = 1000;
    private static final int PAGE_CHARACTERS = 1024 * 1024;

    private final ManagedStore store;
    private final DocumentKey document;
    private final Pause pause;
    private final Set<String> commits;
    private final double uploadedSince;
    private final Set<String> ids = new HashSet<>();
    /* Operations contain the ids of attached blobs, which are in no summary yet. */
    private final ObjectNames names = new ObjectNames();
    /* The last message that was searched for ids. */
    private int searched;

    /**
     * @param summarized the sequence number of the latest summary
     * @param commits those that exist; messages name them as the predecessors of summaries, which does not keep them
     * @param uploadedSince the time from which on uploads are needed, in milliseconds since 1970
     */
    Reachable(ManagedStore store, DocumentKey document, Pause pause, int summarized, Set<String> commits,
            double uploadedSince) {
        this.searched = summarized;
        this.commits = commits;
        this.uploadedSince = uploadedSince;
        this.store = store;
        this.document = document;
        this.pause = pause;
    }

    /** Adds objects and everything below them. */
    void add(Collection<String> roots) throws StoreException, InterruptedException {
        Deque<String> trees = new ArrayDeque<>();
        for (String root : roots) {
            if (ids.add(root)) {
                trees.add(root);
            }
        }
        ObjectBatches batches = new ObjectBatches(store, document);
        while (!trees.isEmpty()) {
            for (ObjectBatches.Found found : Objects.requireNonNull(pause.after(() -> batches.take(trees)))) {
                if (found.object() instanceof GitCommit commit && ids.add(commit.tree())) {
                    trees.add(commit.tree());
                } else if (found.object() instanceof GitTree tree) {
                    for (GitTree.Entry entry : tree.entries()) {
                        if (ids.add(entry.id()) && entry.folder()) {
                            trees.add(entry.id());
                        }
                    }
                }
            }
        }
    }

    /** Adds what clients have uploaded or referred to since the last call: in refs, and in messages. */
    void catchUp() throws StoreException, InterruptedException {
        add(store.refs(document).values());
        addAny(store.uploads(document, uploadedSince));
        Set<String> named = new HashSet<>();
        while (true) {
            int from = searched;
            List<LoggedMessage> page = pause
                    .after(() -> store.page(document, from, Integer.MAX_VALUE, PAGE, PAGE_CHARACTERS));
            if (page == null || page.isEmpty()) {
                break;
            }
            for (LoggedMessage message : page) {
                named.addAll(names.all(message));
                searched = message.sequenceNumber();
            }
        }
        named.removeAll(commits);
        addAny(named);
    }

    /* Blobs have no parts, so they are not read: they can be large, and in a bucket. */
    private void addAny(Collection<String> roots) throws StoreException, InterruptedException {
        List<String> added = roots.stream().filter(id -> !ids.contains(id)).toList();
        for (int from = 0; from < added.size(); from += ObjectBatches.SIZE) {
            ids.addAll(new ObjectBatches(store, document)
                    .blobs(added.subList(from, Math.min(from + ObjectBatches.SIZE, added.size()))));
        }
        add(added);
    }

    boolean contains(String id) {
        return ids.contains(id);
    }
}
