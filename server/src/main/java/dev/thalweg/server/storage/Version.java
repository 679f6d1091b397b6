package dev.thalweg.server.storage;

import dev.thalweg.json.ProtocolException;
import dev.thalweg.server.storage.internal.StagedObjects;
import dev.thalweg.storage.GitCommit;
import dev.thalweg.storage.GitTree;
import dev.thalweg.storage.ProtocolState;
import dev.thalweg.storage.internal.SummaryStore;
import org.jspecify.annotations.Nullable;

/**
 * A stored summary of a document.
 *
 * @param id of its commit
 * @param state of the quorum; contains the last sequence number that the summary covers
 */
public record Version(String id, GitCommit commit, ProtocolState state) {
    /**
     * Returns the latest acknowledged summary, or null if there is no such document.
     *
     * @throws ProtocolException if it is damaged
     */
    public static @Nullable Version latest(DocumentStore store, DocumentKey document)
            throws StoreException, ProtocolException {
        String id = store.ref(document, document.documentId());
        return id == null ? null : read(store, document, id);
    }

    /** Returns the summary before this one, or null if there was none or it has been deleted. */
    public @Nullable Version previous(DocumentStore store, DocumentKey document)
            throws StoreException, ProtocolException {
        if (commit.parents().isEmpty()) {
            return null;
        }
        String parent = commit.parents().get(0);
        try {
            return read(store, document, parent);
        } catch (ProtocolException e) {
            if (isPartlyDeleted(store, document, parent)) {
                return null;
            }
            throw e;
        }
    }

    /* Retention deletes the objects of a summary in several transactions, and its commit last. */
    private static boolean isPartlyDeleted(DocumentStore store, DocumentKey document, String id) throws StoreException {
        if (!(store.object(document, id) instanceof GitCommit commit
                && store.object(document, commit.tree()) instanceof GitTree root)) {
            return true;
        }
        GitTree.Entry protocol = root.entry(ProtocolState.FOLDER);
        if (protocol == null) {
            return false;
        }
        if (!(store.object(document, protocol.id()) instanceof GitTree folder)) {
            return true;
        }
        for (GitTree.Entry entry : folder.entries()) {
            if (store.objectInfo(document, entry.id()) == null) {
                return true;
            }
        }
        return false;
    }

    /** Returns the last sequence number that it covers. */
    public int sequenceNumber() {
        return state.sequenceNumber();
    }

    private static @Nullable Version read(DocumentStore store, DocumentKey document, String id)
            throws StoreException, ProtocolException {
        if (!(store.object(document, id) instanceof GitCommit commit)) {
            return null;
        }
        if (!(store.object(document, commit.tree()) instanceof GitTree tree)) {
            return null;
        }
        GitTree.Entry protocol = tree.entry(ProtocolState.FOLDER);
        if (protocol == null) {
            throw new ProtocolException("the summary " + id + " has no " + ProtocolState.FOLDER);
        }
        try {
            return new Version(id, commit,
                    ProtocolState.read(new SummaryStore(new StagedObjects(store, document)).read(protocol.id())));
        } catch (StagedObjects.ReadFailure e) {
            throw new StoreException("cannot read the summary " + id + " of " + document, e);
        }
    }
}
