package dev.thalweg.server.storage.internal;

import dev.thalweg.server.storage.DocumentKey;
import dev.thalweg.server.storage.DocumentStore;
import dev.thalweg.server.storage.LoggedMessage;
import dev.thalweg.server.storage.StoreException;
import dev.thalweg.storage.GitCommit;
import dev.thalweg.storage.GitTree;
import java.util.ArrayDeque;
import java.util.Collection;
import java.util.Collections;
import java.util.Deque;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.function.Consumer;

/** The ids of some objects of a document, and of all below them. Parents of commits are not included. Blocks. */
public final class ObjectSet {
    private final DocumentStore store;
    private final DocumentKey document;
    private final Set<String> ids = new HashSet<>();
    /* The tree of a named version lists its commit like a blob, so an id can be known before it has been opened. */
    private final Set<String> opened = new HashSet<>();

    /** Creates an empty set. */
    public ObjectSet(DocumentStore store, DocumentKey document) {
        this.store = store;
        this.document = document;
    }

    /** Adds a commit or a tree with all below it. Objects that are missing are skipped. */
    public void add(String root) throws StoreException {
        addAll(List.of(root));
    }

    /** Does the same for many, with fewer requests. */
    public void addAll(Collection<String> roots) throws StoreException {
        // A failure must not leave an object marked whose parts are unread.
        Set<String> queued = new HashSet<>();
        Deque<String> unread = new ArrayDeque<>();
        Consumer<String> open = id -> {
            if (!opened.contains(id) && queued.add(id)) {
                ids.add(id);
                unread.add(id);
            }
        };
        roots.forEach(open);
        while (!unread.isEmpty()) {
            for (ObjectBatches.Found found : new ObjectBatches(store, document).take(unread)) {
                if (found.object() instanceof GitCommit commit) {
                    open.accept(commit.tree());
                } else if (found.object() instanceof GitTree tree) {
                    for (GitTree.Entry entry : tree.entries()) {
                        if (entry.folder()) {
                            open.accept(entry.id());
                        } else {
                            ids.add(entry.id());
                        }
                    }
                }
            }
        }
        opened.addAll(queued);
    }

    /** Adds the attachments that the messages after a sequence number add. */
    public void addAttachmentsAfter(int sequenceNumber) throws StoreException {
        ObjectNames names = new ObjectNames();
        LogReader log = new LogReader(store, document, sequenceNumber, LogReader.END);
        for (LoggedMessage message = log.next(); message != null; message = log.next()) {
            ids.addAll(names.attachments(message));
        }
    }

    /** Returns the ids, as a view. */
    public Set<String> ids() {
        return Collections.unmodifiableSet(ids);
    }
}
