package dev.thalweg.service.internal.copy;

import dev.thalweg.embedded.internal.export.ObjectGraph;
import dev.thalweg.json.JsonCasts;
import dev.thalweg.json.JsonValue;
import dev.thalweg.json.ProtocolException;
import dev.thalweg.platform.internal.Throwables;
import dev.thalweg.sequencing.internal.SequencerCheckpoint;
import dev.thalweg.server.storage.DocumentKey;
import dev.thalweg.server.storage.DocumentStore.Header;
import dev.thalweg.server.storage.LoggedMessage;
import dev.thalweg.server.storage.ManagedStore;
import dev.thalweg.server.storage.StoreException;
import dev.thalweg.server.storage.Version;
import dev.thalweg.server.storage.internal.NamedVersion;
import dev.thalweg.server.storage.internal.NamedVersions;
import dev.thalweg.server.storage.internal.ObjectBatches;
import dev.thalweg.server.storage.internal.ServerStore;
import dev.thalweg.storage.GitCommit;
import dev.thalweg.storage.GitObject;
import dev.thalweg.storage.GitTree;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Deque;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** Reads a service document in pages, and collects descriptions of its damaged parts. */
public final class DocumentReader {
    private static final int PAGE = 2000;
    private static final int PAGE_SIZE = 4 * 1024 * 1024;

    /** Receives a page that is not empty. */
    @FunctionalInterface
    public interface Sink<T> {
        /** Takes the page. */
        void accept(List<T> page) throws StoreException;
    }

    private final ManagedStore store;
    private final DocumentKey document;
    /* How many objects are still read one by one, to find the one that a batch could not decode. */
    private int singly;
    private final Set<String> damage = new LinkedHashSet<>();

    /** Creates a reader of one document. */
    public DocumentReader(ManagedStore store, DocumentKey document) {
        this.store = store;
        this.document = document;
    }

    /** Returns the documents of a store. */
    public static List<DocumentKey> documents(ManagedStore store) throws StoreException {
        List<DocumentKey> documents = new ArrayList<>();
        List<DocumentKey> page;
        do {
            page = store.documents(documents.isEmpty() ? null : documents.getLast(), PAGE);
            documents.addAll(page);
        } while (!page.isEmpty());
        return documents;
    }

    /** Returns the damage that has been found so far. */
    public List<String> damage() {
        return List.copyOf(damage);
    }

    /** Reads the whole document, and returns its damage. */
    public List<String> verify() throws StoreException {
        List<String> ids = ids();
        readObjects(ids, page -> {
        });
        checkSummary(ids);
        checkNamedVersions(store.ref(document, NamedVersions.REF), ids);
        Header header = store.header(document);
        var _ = readMessages(deleted(), header == null ? 0 : header.headSequenceNumber(), page -> {
        });
        return damage();
    }

    /** Returns the ids of the objects that do not match their checksums. */
    public List<String> damagedObjects() throws StoreException {
        List<String> damaged = new ArrayList<>();
        for (String id : ids()) {
            if (object(id) == null && store.objectInfo(document, id) != null) {
                damaged.add(id);
            }
        }
        return damaged;
    }

    /** Returns the ids of all objects. */
    public List<String> ids() throws StoreException {
        List<String> ids = new ArrayList<>();
        List<String> page;
        do {
            page = store.objects(document, ids.isEmpty() ? "" : ids.getLast(), PAGE);
            ids.addAll(page);
        } while (page.size() == PAGE);
        return ids;
    }

    /** Returns the number of messages that were deleted from the beginning of the log. */
    public int deleted() throws StoreException {
        List<LoggedMessage> first = store.messages(document, -1, Integer.MAX_VALUE, 1);
        return first.isEmpty() ? 0 : first.get(0).sequenceNumber() - 1;
    }

    /** Reads objects, without those that do not match their ids. */
    public void readObjects(Collection<String> ids, Sink<GitObject> sink) throws StoreException {
        List<GitObject> page = new ArrayList<>();
        long bytes = 0;
        Deque<String> unread = new ArrayDeque<>(ids);
        while (!unread.isEmpty()) {
            for (GitObject object : take(unread)) {
                page.add(object);
                bytes += object.body().length;
            }
            if (bytes >= PAGE_SIZE) {
                sink.accept(page);
                page = new ArrayList<>();
                bytes = 0;
            }
        }
        if (!page.isEmpty()) {
            sink.accept(page);
        }
    }

    /* Removes some ids from a queue, and returns their intact objects. */
    private List<GitObject> take(Deque<String> ids) throws StoreException {
        if (singly == 0) {
            try {
                List<GitObject> objects = new ArrayList<>();
                for (ObjectBatches.Found found : new ObjectBatches(store, document).take(ids)) {
                    GitObject object = found.object();
                    if (object != null && object.id().equals(found.id())) {
                        objects.add(object);
                    } else if (object != null) {
                        noteDamaged(found.id());
                    } else if (ServerStore.of(store).externalBlobs().hasBucket()
                            && store.objectInfo(document, found.id()) != null) {
                        damage.add("the attachment " + found.id() + " is missing or damaged in the bucket");
                    }
                }
                return objects;
            } catch (StoreException e) {
                requireUndecodable(e);
                singly = ObjectBatches.SIZE;
            }
        }
        singly--;
        GitObject object = object(ids.remove());
        return object == null ? List.of() : List.of(object);
    }

    private @Nullable GitObject object(String id) throws StoreException {
        try {
            GitObject object = store.object(document, id);
            if (object == null || object.id().equals(id)) {
                return object;
            }
        } catch (StoreException e) {
            requireUndecodable(e);
        }
        noteDamaged(id);
        return null;
    }

    private void noteDamaged(String id) {
        damage.add("the object " + id + " does not match its checksum");
    }

    /* Other failures, such as a lost connection, say nothing about the document. */
    private static void requireUndecodable(StoreException failure) throws StoreException {
        for (Throwable cause : Throwables.causes(failure)) {
            if (cause instanceof ProtocolException) {
                return;
            }
        }
        throw failure;
    }

    /**
     * Reads messages, including those that cannot be decoded.
     *
     * @param after exclusive
     * @param last inclusive
     * @return false if one is missing; the later ones are not read then
     */
    public boolean readMessages(int after, int last, Sink<LoggedMessage> sink) throws StoreException {
        for (int at = after; at < last;) {
            List<LoggedMessage> page = store.page(document, at, last + 1, PAGE, PAGE_SIZE);
            if (page.isEmpty() || page.getLast().sequenceNumber() != at + page.size()) {
                for (int i = 0; i < page.size() && page.get(i).sequenceNumber() == at + 1; i++) {
                    at++;
                }
                damage.add("the operation " + (at + 1) + " is missing");
                return false;
            }
            page.forEach(this::check);
            sink.accept(page);
            at += page.size();
        }
        return true;
    }

    private void check(LoggedMessage message) {
        try {
            if (message.read().sequenceNumber() != message.sequenceNumber()) {
                damage.add("the operation " + message.sequenceNumber() + " contains another sequence number");
            }
        } catch (ProtocolException e) {
            damage.add("the operation " + message.sequenceNumber() + " cannot be read: " + e.getMessage());
        }
    }

    /**
     * Checks that the latest summary is complete, and that the log continues it.
     *
     * @param ids of all objects
     */
    public void checkSummary(List<String> ids) throws StoreException {
        String latest = store.ref(document, document.documentId());
        if (latest == null) {
            damage.add("it has no summary");
            return;
        }
        String missing = trees(latest, new HashSet<>(ids)).missing(latest);
        if (missing != null) {
            damage.add("its latest summary lacks the object " + missing);
            return;
        }
        try {
            checkLog(Version.latest(store, document), store.header(document));
        } catch (ProtocolException e) {
            damage.add("its latest summary or checkpoint cannot be read: " + e.getMessage());
        }
    }

    /**
     * Checks that the named versions are complete.
     *
     * @param list their commit, or null
     * @param ids of all objects
     */
    public void checkNamedVersions(@Nullable String list, List<String> ids) throws StoreException {
        if (list == null) {
            return;
        }
        ObjectGraph graph = trees(list, new HashSet<>(ids));
        String missing = graph.missing(list);
        if (missing == null) {
            return;
        }
        List<String> found = new ArrayList<>();
        try {
            for (NamedVersion version : NamedVersions.read(store, document).all()) {
                String lost = graph.missing(version.tree());
                if (lost != null) {
                    found.add("its named version " + JsonValue.of(version.name()).toJson() + " (" + version.id()
                            + ") lacks the object " + lost);
                }
            }
        } catch (ProtocolException e) {
            found.clear();
        } catch (StoreException e) {
            requireUndecodable(e);
        }
        damage.addAll(found.isEmpty() ? List.of("the list of its named versions lacks the object " + missing) : found);
    }

    private ObjectGraph trees(String commit, Set<String> stored) throws StoreException {
        ObjectGraph graph = new ObjectGraph();
        Set<String> seen = new HashSet<>();
        Deque<String> trees = new ArrayDeque<>(List.of(commit));
        while (!trees.isEmpty()) {
            GitObject object = seen.add(trees.element()) ? object(trees.element()) : null;
            trees.remove();
            if (object instanceof GitCommit root) {
                graph.add(root);
                trees.add(root.tree());
            } else if (object instanceof GitTree tree) {
                graph.add(tree);
                for (GitTree.Entry entry : tree.entries()) {
                    if (entry.folder()) {
                        trees.add(entry.id());
                    } else if (stored.contains(entry.id())) {
                        graph.addBlob(entry.id());
                    }
                }
            }
        }
        return graph;
    }

    private void checkLog(@Nullable Version summary, @Nullable Header header) throws StoreException, ProtocolException {
        if (summary == null || header == null) {
            return;
        }
        if (deleted() > summary.sequenceNumber()) {
            damage.add("the operation " + (summary.sequenceNumber() + 1) + " is missing");
        }
        // The creator of a document chooses the sequence number of its first summary.
        int known = summary.commit().parents().isEmpty() ? 0 : summary.sequenceNumber();
        if (header.checkpoint() != null) {
            known = Math.max(known, SequencerCheckpoint
                    .read(JsonCasts.object(JsonValue.parse(header.checkpoint()), "checkpoint")).sequenceNumber());
        }
        if (known > header.headSequenceNumber()) {
            damage.add("the operation " + (header.headSequenceNumber() + 1) + " is missing");
        }
    }
}
