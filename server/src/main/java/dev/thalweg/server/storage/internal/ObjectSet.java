package dev.thalweg.server.storage.internal;

import dev.thalweg.server.storage.DocumentKey;
import dev.thalweg.server.storage.DocumentStore;
import dev.thalweg.server.storage.LoggedMessage;
import dev.thalweg.server.storage.StoreException;
import dev.thalweg.storage.GitCommit;
import dev.thalweg.storage.GitObject;
import dev.thalweg.storage.GitTree;
import java.util.ArrayDeque;
import java.util.Collections;
import java.util.Deque;
import java.util.HashSet;
import java.util.List;
import java.util.Set;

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
        Deque<String> unread = new ArrayDeque<>(List.of(root));
        while (!unread.isEmpty()) {
            String id = unread.remove();
            GitObject object = opened.contains(id) ? null : store.object(document, id);
            if (object instanceof GitCommit commit) {
                unread.add(commit.tree());
            } else if (object instanceof GitTree tree) {
                for (GitTree.Entry entry : tree.entries()) {
                    (entry.folder() ? unread : ids).add(entry.id());
                }
            }
            ids.add(id);
            opened.add(id);
        }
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
