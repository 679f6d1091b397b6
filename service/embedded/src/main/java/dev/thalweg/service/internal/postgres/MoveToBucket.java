package dev.thalweg.service.internal.postgres;

import dev.thalweg.server.storage.DocumentKey;
import dev.thalweg.server.storage.ManagedStore;
import dev.thalweg.server.storage.StoreException;
import dev.thalweg.server.storage.internal.ObjectBatches;
import dev.thalweg.server.storage.internal.ObjectSet;
import dev.thalweg.storage.GitBlob;
import dev.thalweg.storage.GitCommit;
import dev.thalweg.storage.GitTree;
import dev.thalweg.storage.SummaryNode;
import java.util.ArrayDeque;
import java.util.Collection;
import java.util.Deque;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Consumer;
import java.util.function.IntConsumer;
import java.util.function.Predicate;

/** Moves the attachments of a document from the database to the bucket, including those of its history. Blocks. */
public record MoveToBucket(ManagedStore store, PostgresAttachments external) {
    private static final String FOLDER = ".blobs";

    /**
     * @param moved receives the size of each moved attachment in bytes
     * @param damaged receives the ids of those that do not match their ids, and stay
     */
    public void run(DocumentKey document, IntConsumer moved, Consumer<String> damaged) throws StoreException {
        Set<String> ids = attachments(document);
        external.keys().locations(document).forEach(location -> ids.remove(location.id()));
        for (String id : ids) {
            if (store.object(document, id) instanceof GitBlob blob) {
                if (!blob.id().equals(id)) {
                    damaged.accept(id);
                } else if (blob.body().length > 0 && external.move(document, blob)) {
                    moved.accept(blob.body().length);
                }
            }
        }
    }

    /* Only operations and summaries tell attachments from the blobs that are needed to open a document. */
    private Set<String> attachments(DocumentKey document) throws StoreException {
        ObjectSet attached = new ObjectSet(store, document);
        attached.addAttachmentsAfter(-1);
        Set<String> roots = parts(document, store.commits(document), entry -> false);
        Set<String> folders = parts(document, roots, entry -> entry.folder() && entry.name().equals(FOLDER));
        Set<String> ids = parts(document, folders,
                entry -> !entry.folder() && SummaryNode.Attachment.standsAt(FOLDER + "/" + entry.name()));
        ids.addAll(attached.ids());
        return ids;
    }

    /* Returns the trees of commits, and the selected entries of trees. */
    private Set<String> parts(DocumentKey document, Collection<String> ids, Predicate<GitTree.Entry> selected)
            throws StoreException {
        Set<String> parts = new TreeSet<>();
        ObjectBatches batches = new ObjectBatches(store, document);
        for (Deque<String> unread = new ArrayDeque<>(ids); !unread.isEmpty();) {
            for (ObjectBatches.Found found : batches.take(unread)) {
                if (found.object() instanceof GitCommit commit) {
                    parts.add(commit.tree());
                } else if (found.object() instanceof GitTree tree) {
                    tree.entries().stream().filter(selected).forEach(entry -> parts.add(entry.id()));
                }
            }
        }
        return parts;
    }
}
