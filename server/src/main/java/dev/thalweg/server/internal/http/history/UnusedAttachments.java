package dev.thalweg.server.internal.http.history;

import dev.thalweg.container.internal.format.GarbageState;
import dev.thalweg.container.internal.replica.ContainerPast;
import dev.thalweg.container.internal.replica.ContainerReplica;
import dev.thalweg.dds.Handle;
import dev.thalweg.json.ProtocolException;
import dev.thalweg.server.internal.session.Replicas;
import dev.thalweg.server.storage.DocumentKey;
import dev.thalweg.server.storage.LoggedMessage;
import dev.thalweg.server.storage.ManagedStore;
import dev.thalweg.server.storage.StoreException;
import dev.thalweg.server.storage.Version;
import dev.thalweg.server.storage.internal.LogReader;
import dev.thalweg.server.storage.internal.NamedVersions;
import dev.thalweg.server.storage.internal.ObjectBatches;
import dev.thalweg.server.storage.internal.ObjectSet;
import dev.thalweg.server.storage.internal.Versions;
import dev.thalweg.storage.GitBlob;
import dev.thalweg.storage.GitCommit;
import dev.thalweg.storage.GitObject;
import dev.thalweg.storage.GitTree;
import dev.thalweg.storage.ObjectInfo;
import dev.thalweg.storage.SummaryNode;
import java.nio.charset.StandardCharsets;
import java.util.ArrayDeque;
import java.util.Collection;
import java.util.Deque;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** Finds the attachments of one document that only its history holds. It reads the store, on any node. Blocks. */
public record UnusedAttachments(Replicas replicas, ManagedStore store, DocumentKey key) {
    private static final String FOLDER = ".blobs";
    private static final int PAGE = 1000;

    /** Returns their size in all documents of a tenant, except those that the service cannot read. */
    public static long bytesOf(Replicas replicas, ManagedStore store, String tenant) throws StoreException {
        long bytes = 0;
        List<DocumentKey> page = page(store, new DocumentKey(tenant, ""));
        for (; !page.isEmpty(); page = page(store, page.getLast())) {
            for (DocumentKey key : page) {
                bytes += new UnusedAttachments(replicas, store, key).bytesIfReadable();
            }
        }
        return bytes;
    }

    /** Returns the next documents of the same tenant, or none at the end. */
    static List<DocumentKey> page(ManagedStore store, DocumentKey after) throws StoreException {
        return store.documents(after, PAGE).stream().filter(key -> key.tenantId().equals(after.tenantId())).toList();
    }

    private long bytesIfReadable() throws StoreException {
        try {
            ContainerPast present = present();
            return present == null ? 0 : bytes(unusedIn(present));
        } catch (ProtocolException unreadable) {
            return 0;
        }
    }

    /** Returns the total size of some objects. */
    long bytes(Collection<String> ids) throws StoreException {
        long bytes = 0;
        for (String id : ids) {
            ObjectInfo info = store.objectInfo(key, id);
            bytes += info == null ? 0 : info.size();
        }
        return bytes;
    }

    /**
     * Loads the latest state, or returns null if the document is gone or has never had attachments.
     *
     * @throws ProtocolException if the service cannot read all of it
     */
    @Nullable
    ContainerPast present() throws StoreException, ProtocolException {
        Version latest = Version.latest(store, key);
        ContainerReplica replica = latest != null && hasHadAttachments(latest) ? replicas.read(key) : null;
        if (replica == null) {
            return null;
        }
        ContainerPast present = replica.past();
        String refusal = present.forgetEdits(replica.sequenceNumber());
        if (refusal != null) {
            throw new ProtocolException(refusal);
        }
        return present;
    }

    /* This is much cheaper than loading the document. The state of the collection lists the removed ones. */
    private boolean hasHadAttachments(Version latest) throws StoreException {
        for (GitTree.Entry entry : entries(latest.commit().tree())) {
            if (entry.name().equals(FOLDER) && !entries(entry.id()).isEmpty()) {
                return true;
            }
            if (entry.name().equals(GarbageState.FOLDER) && namesAttachment(entry.id())) {
                return true;
            }
        }
        return !attachedAfter(latest.sequenceNumber()).isEmpty();
    }

    private boolean namesAttachment(String folder) throws StoreException {
        for (GitTree.Entry entry : entries(folder)) {
            if (store.object(key, entry.id()) instanceof GitBlob blob
                    && new String(blob.body(), StandardCharsets.UTF_8).contains(Handle.blob("").path())) {
                return true;
            }
        }
        return false;
    }

    private List<GitTree.Entry> entries(String tree) throws StoreException {
        return store.object(key, tree) instanceof GitTree found ? found.entries() : List.of();
    }

    private Set<String> attachedAfter(int sequenceNumber) throws StoreException {
        ObjectSet attached = new ObjectSet(store, key);
        attached.addAttachmentsAfter(sequenceNumber);
        return attached.ids();
    }

    /* Returns the stored ones that neither the latest state nor a named version uses. */
    private Set<String> unusedIn(ContainerPast present) throws StoreException {
        List<String> ids = present.unusedAttachments().stream().filter(GitObject::isId).toList();
        Set<String> stored = new TreeSet<>();
        for (int from = 0; from < ids.size(); from += ObjectBatches.SIZE) {
            stored.addAll(new ObjectBatches(store, key)
                    .blobs(ids.subList(from, Math.min(from + ObjectBatches.SIZE, ids.size()))));
        }
        String versions = stored.isEmpty() ? null : store.ref(key, NamedVersions.REF);
        if (versions != null) {
            ObjectSet named = new ObjectSet(store, key);
            named.add(versions);
            stored.removeAll(named.ids());
        }
        return stored;
    }

    /**
     * Returns those that have been unused since a time, without the uploads of the last day.
     *
     * @param present the result of {@link #present}
     * @param since milliseconds since 1970
     */
    Set<String> removable(ContainerPast present, double since) throws StoreException, ProtocolException {
        Set<String> ids = unusedIn(present);
        ids.removeAll(UnusedObjects.recentUploads(store, key));
        if (!ids.isEmpty()) {
            ids.retainAll(unusedSince(since));
        }
        if (!ids.isEmpty()) {
            ids.removeAll(partsOfSummaries());
        }
        return ids;
    }

    /*
     * Returns the attachments that nothing referred to at that time, and no operation since. None if the history begins
     * later.
     */
    private Set<String> unusedSince(double time) throws StoreException, ProtocolException {
        Versions summaries = Versions.of(store, key);
        Version base = summaries.next();
        while (base != null && base.commit().seconds() * 1000 > time) {
            base = summaries.next();
        }
        if (base == null) {
            return Set.of();
        }
        ErasurePoint start = ErasurePoint.find(store, key, base.sequenceNumber(), pointAt(time, base));
        ContainerPast past = new PastStates(replicas, key).load(base.id(), start.point(), start.lastEdit());
        LogReader later = new LogReader(store, key, start.point(), LogReader.END);
        for (LoggedMessage message = later.next(); message != null; message = later.next()) {
            past.keepWhatIsUsedBy(message.read());
        }
        Set<String> unused = past.unusedAttachments();
        unused.removeAll(attachedAfter(start.point()));
        return unused;
    }

    private int pointAt(double time, Version base) throws StoreException, ProtocolException {
        int point = base.sequenceNumber();
        LogReader log = new LogReader(store, key, point, LogReader.END);
        for (LoggedMessage next = log.next(); next != null && next.read().timestamp() <= time; next = log.next()) {
            point = next.sequenceNumber();
        }
        return point;
    }

    /* An attachment can have the same bytes as such a part, and is the same object then. */
    private Set<String> partsOfSummaries() throws StoreException {
        Set<String> roots = new HashSet<>();
        read(store.commits(key), object -> {
            if (object instanceof GitCommit commit) {
                roots.add(commit.tree());
            }
        });
        Set<String> parts = new HashSet<>();
        Set<String> tables = new HashSet<>();
        Set<String> folders = new HashSet<>();
        for (GitTree.Entry entry : entries(roots)) {
            (!entry.folder() ? parts : entry.name().equals(FOLDER) ? tables : folders).add(entry.id());
        }
        for (GitTree.Entry entry : entries(tables)) {
            if (!SummaryNode.Attachment.standsAt(FOLDER + "/" + entry.name())) {
                parts.add(entry.id());
            }
        }
        ObjectSet below = new ObjectSet(store, key);
        below.addAll(folders);
        parts.addAll(below.ids());
        return parts;
    }

    private Set<GitTree.Entry> entries(Collection<String> trees) throws StoreException {
        Set<GitTree.Entry> entries = new HashSet<>();
        read(trees, object -> entries.addAll(object instanceof GitTree tree ? tree.entries() : List.of()));
        return entries;
    }

    private void read(Collection<String> ids, Consumer<@Nullable GitObject> objects) throws StoreException {
        for (Deque<String> unread = new ArrayDeque<>(ids); !unread.isEmpty();) {
            new ObjectBatches(store, key).take(unread).forEach(found -> objects.accept(found.object()));
        }
    }
}
