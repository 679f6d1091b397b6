package dev.thalweg.server.storage.internal;

import dev.thalweg.server.storage.DocumentKey;
import dev.thalweg.server.storage.LoggedMessage;
import dev.thalweg.server.storage.ManagedStore;
import dev.thalweg.server.storage.StoreException;
import dev.thalweg.server.storage.StoreWrite;
import dev.thalweg.server.storage.StoreWrite.Append;
import dev.thalweg.server.storage.StoreWrite.Create;
import dev.thalweg.server.storage.StoreWrite.Put;
import dev.thalweg.server.storage.StoreWrite.SetRef;
import dev.thalweg.storage.GitCommit;
import dev.thalweg.storage.GitObject;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** Keeps documents in memory until the process ends. */
public final class MemoryStore implements ManagedStore, Feeds.Store, RefChange.Store, LogRewrite.Store, Renaming.Store {
    private static final class Document {
        final double created;
        final List<LoggedMessage> messages = new ArrayList<>();
        final List<LoggedMessage> quorumMessages = new ArrayList<>();
        final Map<String, GitObject> objects = new HashMap<>();
        final Map<String, String> refs = new HashMap<>();
        final Map<String, Double> uploads = new HashMap<>();
        /* The number of messages before the first one in the list. */
        int deleted;
        @Nullable
        String checkpoint;

        Document(double created) {
            this.created = created;
        }

        int head() {
            return deleted + messages.size();
        }
    }

    private static final Comparator<DocumentKey> ORDER = Comparator.comparing(DocumentKey::tenantId)
            .thenComparing(DocumentKey::documentId);
    /* The estimated overhead of a message or object in bytes. */
    private static final int ENTRY = 100;

    private final Map<DocumentKey, Document> documents = new HashMap<>();
    private final MemoryFeeds feeds = new MemoryFeeds(this, documents.keySet());
    private final long maxBytes;
    private volatile long bytes;

    /** Creates a store without a limit. */
    public MemoryStore() {
        this(Long.MAX_VALUE);
    }

    /** @param maxBytes approximate memory above which clients cannot add data */
    public MemoryStore(long maxBytes) {
        this.maxBytes = maxBytes;
    }

    @Override
    public @Nullable String full() {
        return bytes < maxBytes ? null
                : "The service's memory for documents is full: the limit is " + maxBytes + " bytes";
    }

    @Override
    public synchronized void write(List<StoreWrite> group) throws StoreException {
        check(group);
        for (StoreWrite write : group) {
            switch (write) {
                case Create create -> {
                    Document document = new Document(create.now());
                    documents.put(create.document(), document);
                    feeds.changed(create.document());
                    put(document, create.objects());
                    document.refs.put(create.document().documentId(), create.ref());
                }
                case Append append -> {
                    Document document = existing(append.document());
                    document.messages.addAll(append.messages());
                    feeds.changed(append.document());
                    for (LoggedMessage message : append.messages()) {
                        grow(message.json().length());
                        if (message.shapesQuorum()) {
                            document.quorumMessages.add(message);
                        }
                    }
                    if (append.checkpoint() != null) {
                        document.checkpoint = append.checkpoint();
                    }
                    if (append.ref() != null) {
                        document.refs.put(append.document().documentId(), append.ref());
                    }
                }
                case Put put -> {
                    Document document = existing(put.document());
                    put(document, put.objects());
                    double now = System.currentTimeMillis();
                    put.objects().forEach(object -> document.uploads.put(object.id(), now));
                }
                case SetRef ref -> existing(ref.document()).refs.put(ref.name(), ref.commit());
            }
        }
    }

    /*
     * Validates a complete group before anything is changed, including the sequence numbers and documents that it adds
     * itself.
     */
    private void check(List<StoreWrite> group) throws StoreException {
        Map<DocumentKey, Integer> heads = new HashMap<>();
        for (StoreWrite write : group) {
            DocumentKey key = write.document();
            Integer counted = heads.get(key);
            Document document = documents.get(key);
            int head = counted != null ? counted : document == null ? -1 : document.head();
            if (write instanceof Create) {
                if (head >= 0) {
                    throw new StoreException("document " + key + " exists already");
                }
                head = 0;
            } else if (head < 0) {
                throw new StoreException("unknown document " + key);
            }
            if (write instanceof Append append) {
                for (LoggedMessage message : append.messages()) {
                    if (message.sequenceNumber() != head + 1) {
                        throw new StoreException(
                                "document " + key + " has the sequence number " + head + ", cannot append "
                                        + message.sequenceNumber());
                    }
                    head++;
                }
            }
            heads.put(key, head);
        }
    }

    @Override
    public synchronized @Nullable Header header(DocumentKey key) {
        Document document = documents.get(key);
        return document == null ? null
                : new Header(document.created, document.head(), document.checkpoint);
    }

    @Override
    public synchronized List<LoggedMessage> messages(DocumentKey key, int after, int before, int limit) {
        Document document = documents.get(key);
        if (document == null) {
            return List.of();
        }
        int from = Math.max(0, after - document.deleted);
        long to = Math.min(Math.min(document.messages.size(), (long) from + limit),
                (long) before - 1 - document.deleted);
        return to <= from ? List.of() : List.copyOf(document.messages.subList(from, (int) to));
    }

    @Override
    public synchronized List<LoggedMessage> quorumMessages(DocumentKey key, int after, int before) {
        Document document = documents.get(key);
        List<LoggedMessage> found = new ArrayList<>();
        if (document != null) {
            for (LoggedMessage message : document.quorumMessages) {
                if (message.sequenceNumber() > after && message.sequenceNumber() < before) {
                    found.add(message);
                }
            }
        }
        return found;
    }

    @Override
    public synchronized @Nullable GitObject object(DocumentKey key, String id) {
        Document document = documents.get(key);
        return document == null ? null : document.objects.get(id);
    }

    @Override
    public synchronized @Nullable String ref(DocumentKey key, String name) {
        Document document = documents.get(key);
        return document == null ? null : document.refs.get(name);
    }

    @Override
    public synchronized Usage usage(String tenantId) {
        long count = 0;
        long size = 0;
        for (Map.Entry<DocumentKey, Document> entry : documents.entrySet()) {
            if (entry.getKey().tenantId().equals(tenantId)) {
                count++;
                size += entry.getValue().messages.stream().mapToLong(message -> message.json().length()).sum();
                size += entry.getValue().objects.values().stream().mapToLong(object -> object.body().length).sum();
            }
        }
        return new Usage(count, size);
    }

    @Override
    public synchronized List<DocumentKey> documents(@Nullable DocumentKey after, int limit) {
        return documents.keySet().stream().filter(key -> after == null || ORDER.compare(key, after) > 0).sorted(ORDER)
                .limit(limit).toList();
    }

    @Override
    public synchronized List<String> objects(DocumentKey key, String after, int limit) {
        Document document = documents.get(key);
        return document == null ? List.of()
                : document.objects.keySet().stream().filter(id -> id.compareTo(after) > 0).sorted().limit(limit)
                        .toList();
    }

    @Override
    public synchronized Map<String, String> refs(DocumentKey key) {
        Document document = documents.get(key);
        return document == null ? Map.of() : Map.copyOf(document.refs);
    }

    @Override
    @SuppressWarnings("NonAtomicVolatileUpdate") // only changed under the lock
    public synchronized boolean delete(DocumentKey key) {
        Document document = documents.remove(key);
        if (document == null) {
            return false;
        }
        feeds.changed(key);
        for (LoggedMessage message : document.messages) {
            bytes -= ENTRY + message.json().length();
        }
        for (GitObject object : document.objects.values()) {
            bytes -= ENTRY + object.body().length;
        }
        return true;
    }

    @Override
    public synchronized void rename(List<Renaming> renamings) throws StoreException {
        List<Renaming> existing = renamings.stream().filter(each -> documents.containsKey(each.document())).toList();
        for (Renaming renaming : existing) {
            if (documents.containsKey(renaming.target())) {
                throw new StoreException("document " + renaming.target() + " exists already");
            }
        }
        for (Renaming renaming : existing) {
            Document document = Objects.requireNonNull(documents.remove(renaming.document()));
            document.refs.put(renaming.newId(),
                    Objects.requireNonNull(document.refs.remove(renaming.document().documentId())));
            documents.put(renaming.target(), document);
            feeds.changed(renaming.document());
        }
    }

    @Override
    public synchronized int deleteMessages(DocumentKey key, int before, int limit) {
        Document document = documents.get(key);
        int count = document == null ? 0
                : Math.min(limit, Math.min(before - 1, document.head() - 1) - document.deleted);
        if (document == null || count <= 0) {
            return 0;
        }
        remove(document, count);
        return count;
    }

    @Override
    public synchronized void replaceLog(DocumentKey key, List<LoggedMessage> messages) throws StoreException {
        Document document = existing(key);
        int first = messages.get(0).sequenceNumber();
        if (first <= document.head()) {
            throw new StoreException("document " + key + " has the sequence number " + document.head()
                    + ", cannot continue with " + first);
        }
        remove(document, document.messages.size());
        document.deleted = first - 1;
        write(List.of(new Append(key, messages, null, null)));
    }

    @SuppressWarnings("NonAtomicVolatileUpdate") // only changed under the lock
    private void remove(Document document, int count) {
        List<LoggedMessage> oldest = document.messages.subList(0, count);
        for (LoggedMessage message : oldest) {
            bytes -= ENTRY + message.json().length();
        }
        oldest.clear();
        document.deleted += count;
        document.quorumMessages.removeIf(message -> message.sequenceNumber() <= document.deleted);
    }

    @Override
    public synchronized List<String> uploads(DocumentKey key, double since) {
        Document document = documents.get(key);
        return document == null ? List.of()
                : document.uploads.entrySet().stream().filter(upload -> upload.getValue() >= since)
                        .map(Map.Entry::getKey).toList();
    }

    @Override
    public synchronized void forgetUploads(DocumentKey key, double before) {
        Document document = documents.get(key);
        if (document != null) {
            document.uploads.values().removeIf(time -> time < before);
        }
    }

    @Override
    public synchronized List<String> commits(DocumentKey key) {
        Document document = documents.get(key);
        return document == null ? List.of()
                : document.objects.values().stream().filter(GitCommit.class::isInstance).map(GitObject::id).toList();
    }

    @Override
    public synchronized boolean deleteObjects(DocumentKey key, List<String> ids, Set<String> commits,
            double uploadedSince) {
        return uploads(key, uploadedSince).stream().noneMatch(ids::contains) && deleteObjects(key, ids, commits);
    }

    @Override
    public synchronized boolean deleteObjects(DocumentKey key, List<String> ids, Set<String> commits) {
        Document document = documents.get(key);
        if (document == null || !commits.containsAll(commits(key))) {
            return false;
        }
        ids.forEach(id -> removeObject(document, id));
        return true;
    }

    @SuppressWarnings("NonAtomicVolatileUpdate") // only changed under the lock
    private void removeObject(Document document, String id) {
        GitObject removed = document.objects.remove(id);
        document.uploads.remove(id);
        bytes -= removed == null ? 0 : ENTRY + removed.body().length;
    }

    @Override
    public synchronized boolean change(RefChange change) {
        Document document = documents.get(change.document());
        if (document == null || !Objects.equals(document.refs.get(change.name()), change.expected())
                || !document.objects.containsKey(change.target())) {
            return false;
        }
        document.refs.put(change.name(), change.target());
        change.unused().forEach(id -> removeObject(document, id));
        document.uploads.put(change.target(), 0.0);
        return true;
    }

    @Override
    @SuppressWarnings("NonAtomicVolatileUpdate") // only changed under the lock
    public synchronized boolean rewrite(LogRewrite rewrite) {
        Document document = documents.get(rewrite.document());
        if (document == null || document.head() != rewrite.head() || rewrite.ref() != null && !change(rewrite.ref())) {
            return false;
        }
        for (LoggedMessage message : rewrite.messages()) {
            int index = message.sequenceNumber() - document.deleted - 1;
            if (index >= 0) {
                bytes += message.json().length() - document.messages.set(index, message).json().length();
            }
        }
        document.quorumMessages.replaceAll(old -> document.messages.get(old.sequenceNumber() - document.deleted - 1));
        return true;
    }

    @Override
    public Feeds feeds() {
        return feeds;
    }

    @Override
    public boolean durable() {
        return false;
    }

    @Override
    public void close() {}

    private void put(Document document, List<GitObject> objects) {
        for (GitObject object : objects) {
            if (document.objects.putIfAbsent(object.id(), object) == null) {
                grow(object.body().length);
            }
        }
    }

    @SuppressWarnings("NonAtomicVolatileUpdate") // only changed under the lock
    private void grow(int content) {
        bytes += ENTRY + content;
    }

    private Document existing(DocumentKey key) throws StoreException {
        Document document = documents.get(key);
        if (document == null) {
            throw new StoreException("unknown document " + key);
        }
        return document;
    }
}
