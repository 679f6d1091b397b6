package dev.thalweg.server.internal.session;

import dev.thalweg.driver.DocumentService.StoredSummary;
import dev.thalweg.json.ProtocolException;
import dev.thalweg.server.storage.DocumentKey;
import dev.thalweg.server.storage.StoreException;
import dev.thalweg.server.storage.Version;
import dev.thalweg.server.storage.internal.ObjectBatches;
import dev.thalweg.server.storage.internal.ServerStore;
import dev.thalweg.server.storage.internal.StagedObjects;
import dev.thalweg.storage.GitCommit;
import dev.thalweg.storage.GitObject;
import dev.thalweg.storage.GitTree;
import dev.thalweg.storage.ObjectInfo;
import dev.thalweg.storage.ProtocolState;
import dev.thalweg.storage.internal.ObjectStore;
import dev.thalweg.storage.internal.SummaryStore;
import java.util.HashMap;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.Executor;
import java.util.concurrent.atomic.AtomicBoolean;
import org.jspecify.annotations.Nullable;

/**
 * Limits how many documents are loaded at the same time, and so the memory that loads need. Small documents never wait
 * for large ones, and one document never takes all places. Thread-safe.
 */
/*
 * Nobody knows the size of a document before it has been read. So each load begins as a small one. If it turns out to be
 * large, it drops what it has read, waits for a place among the large ones, and begins again. A load that waits therefore
 * holds no memory.
 */
public final class Loads {
    /** Why a document is loaded. Each purpose has places of its own, so that none waits for another. */
    public enum Purpose {
        /** For the replica that checks its edits. */
        EDITS(2),
        /** For a client, or to check a client's summary. */
        READING(2),
        /** For a request about its history. One tenant has two of these at a time, so a place is left for the others. */
        HISTORY(3);

        private final int largeLoads;

        Purpose(int largeLoads) {
            this.largeLoads = largeLoads;
        }
    }

    /**
     * Reads a document. It may be ended by an unchecked exception and called again, so it must store nothing. It must
     * not wait for another load.
     *
     * @param <T> the result
     * @param <X> what it throws besides
     */
    @FunctionalInterface
    public interface Work<T extends @Nullable Object, X extends Exception> {
        /** Does the work, and reports to the load what it reads. */
        T run(Load load) throws StoreException, ProtocolException, X;
    }

    private static final class NotSmall extends RuntimeException {
        private static final long serialVersionUID = 1L;

        NotSmall() {
            super(null, null, false, false);
        }
    }

    /* Passes the failure of a batch through the code that reads a summary. */
    private static final class BatchFailure extends RuntimeException {
        private static final long serialVersionUID = 1L;

        private final StoreException failure;

        BatchFailure(StoreException failure) {
            super(null, null, false, false);
            this.failure = failure;
        }
    }

    /**
     * What a load has read of the latest summary of a document.
     *
     * @param objects by id. The next summary shares most of them
     * @param bytes   what reading them has counted for the load
     */
    private record Cached(Map<String, GitObject> objects, long bytes) {}

    private static final int SMALL_LOADS = 8;
    /* Estimates in bytes: what an object takes besides its content, and what a byte takes when it has been decoded. */
    private static final int PER_OBJECT = 400;
    private static final int PER_BYTE = 4;

    private final ServerStore store;
    private final Executor threads;
    private final long smallBytes;
    private final long cacheBytes;
    private final Map<Purpose, Places> small = new HashMap<>();
    private final Map<Purpose, Places> large = new HashMap<>();
    private final MemoryCache<DocumentKey, Cached> summaries;

    /**
     * @param threads run each task at once, however many others are running
     * @param heap    the bytes of the heap, from which the limits follow
     */
    public Loads(ServerStore store, Executor threads, long heap) {
        this.store = store;
        this.threads = threads;
        smallBytes = heap / 128;
        cacheBytes = heap / 16;
        summaries = new MemoryCache<>(cacheBytes);
        for (Purpose purpose : Purpose.values()) {
            small.put(purpose, new Places(SMALL_LOADS, SMALL_LOADS / 2));
            large.put(purpose, new Places(purpose.largeLoads, 1));
        }
    }

    /** Returns threads on which a load can wait without delaying other work. */
    public Executor threads() {
        return threads;
    }

    /** Waits for a place, and does some work. */
    public <T extends @Nullable Object, X extends Exception> T run(Purpose purpose, DocumentKey document,
            Work<T, X> work) throws StoreException, ProtocolException, X {
        try (Load load = begin(purpose, document)) {
            return load.<T, X>run(work);
        }
    }

    /** Returns a load for a caller that holds its result for a while. It has no place yet. */
    public Load begin(Purpose purpose, DocumentKey document) {
        return new Load(purpose, document);
    }

    /**
     * Returns the objects of a document, of which those of the summary that was loaded last come from memory. The caller
     * must only follow commits, which come from the store: then it reaches nothing that has been erased or deleted. It
     * cannot find out whether an object is still stored.
     */
    public SummaryStore remembered(DocumentKey document) {
        Cached cached = summaries.get(document);
        return new SummaryStore(new RememberedObjects(new StagedObjects(store, document),
                cached == null ? Map.of() : cached.objects()));
    }

    /** Does the same as {@link Version#latest}, with the {@link #remembered} objects. Blocks. */
    public @Nullable Version latest(DocumentKey document) throws StoreException, ProtocolException {
        SummaryStore objects = remembered(document);
        String id = store.ref(document, document.documentId());
        if (id == null || !(objects.objects().get(id) instanceof GitCommit commit)
                || !(objects.objects().get(commit.tree()) instanceof GitTree root)) {
            return null;
        }
        GitTree.Entry protocol = root.entry(ProtocolState.FOLDER);
        if (protocol == null) {
            throw new ProtocolException("the summary " + id + " has no " + ProtocolState.FOLDER);
        }
        return new Version(id, commit, ProtocolState.read(objects.read(protocol.id())));
    }

    /** One load of a document. One thread at a time uses it, but any can close it. */
    public final class Load implements AutoCloseable {
        private final Purpose purpose;
        private final DocumentKey document;
        private final AtomicBoolean hasLargePlace = new AtomicBoolean();
        private boolean limited;
        private long bytes;

        private Load(Purpose purpose, DocumentKey document) {
            this.purpose = purpose;
            this.document = document;
        }

        /** Waits for a place, and does the work. A large load keeps its place until it is closed. Call this once. */
        public <T extends @Nullable Object, X extends Exception> T run(Work<T, X> work)
                throws StoreException, ProtocolException, X {
            places(small).take(document);
            limited = true;
            try {
                return work.run(this);
            } catch (NotSmall e) {
                // It begins again below.
            } finally {
                limited = false;
                places(small).release(document);
            }
            places(large).take(document);
            hasLargePlace.set(true);
            return work.run(this);
        }

        /** Notes that stored data of a length in bytes or characters has been read, and will be decoded. */
        public void read(long length) {
            bytes += PER_BYTE * length;
            holds(bytes);
        }

        /** Notes the estimated memory in bytes of what has been loaded so far. */
        public void holds(long estimate) {
            if (limited && estimate > smallBytes) {
                throw new NotSmall();
            }
        }

        /** Reads the tree of a commit. That of the latest summary can use objects that an earlier load has read. */
        public <T> T summary(String commit, Reading<T> reading) throws StoreException, ProtocolException {
            StagedObjects stored = new StagedObjects(store, document);
            // Only that one is known to be complete. A client's commit could name objects that have been erased.
            if (!commit.equals(store.ref(document, document.documentId()))) {
                return reading.from(counting(stored));
            }
            Cached earlier = Objects.requireNonNullElse(summaries.get(document), new Cached(Map.of(), 0));
            // A summary has about the size of the previous one, so a large load need not find that out again.
            holds(earlier.bytes());
            long before = bytes;
            CachedObjects objects = new CachedObjects(this, stored, earlier.objects(),
                    new ReadAhead(new ObjectBatches(store, document), earlier.objects()::containsKey));
            try {
                T result = reading.from(new SummaryStore(objects));
                summaries.put(document, new Cached(objects.used, bytes - before), objects.size);
                return result;
            } catch (BatchFailure e) {
                throw e.failure;
            }
        }

        /** Reads the summary of a commit that is stored. Attachments are represented by their ids. */
        public StoredSummary summary(String id, GitCommit commit) throws StoreException, ProtocolException {
            return new StoredSummary(id, summary(id, objects -> objects.readWithoutAttachments(commit.tree())));
        }

        /** Returns objects whose reading counts for this load, and none of which come from the memory of other loads. */
        public SummaryStore counting(ObjectStore objects) {
            return new SummaryStore(new CachedObjects(this, objects, Map.of(), null));
        }

        /** Returns whether it has a place among the large loads. */
        public boolean isLarge() {
            return hasLargePlace.get();
        }

        private Places places(Map<Purpose, Places> bySize) {
            return Objects.requireNonNull(bySize.get(purpose));
        }

        @Override
        public void close() {
            if (hasLargePlace.getAndSet(false)) {
                places(large).release(document);
            }
        }
    }

    /**
     * Reads objects of a summary.
     *
     * @param <T> the result
     */
    @FunctionalInterface
    public interface Reading<T> {
        /** Does so. */
        T from(SummaryStore objects) throws ProtocolException;
    }

    /* One that was damaged may have been repaired since. */
    private static @Nullable GitObject intact(Map<String, GitObject> objects, String id) {
        GitObject object = objects.get(id);
        return object != null && !(object instanceof GitCommit) && object.id().equals(id) ? object : null;
    }

    /** See {@link #remembered}. */
    private record RememberedObjects(ObjectStore stored, Map<String, GitObject> known) implements ObjectStore {
        @Override
        public @Nullable GitObject get(String id) {
            GitObject object = intact(known, id);
            return object != null ? object : stored.get(id);
        }

        @Override
        public @Nullable ObjectInfo info(String id) {
            return stored.info(id);
        }

        @Override
        public @Nullable String ref(String name) {
            return stored.ref(name);
        }

        @Override
        public void put(GitObject object) {
            stored.put(object);
        }

        @Override
        public void setRef(String name, String commitId) {
            stored.setRef(name, commitId);
        }
    }

    /** The objects of a document, for reading. */
    private final class CachedObjects implements ObjectStore {
        final Map<String, GitObject> used = new HashMap<>();
        long size;
        private final Load load;
        private final ObjectStore stored;
        private final Map<String, GitObject> earlier;
        private final @Nullable ReadAhead ahead;

        CachedObjects(Load load, ObjectStore stored, Map<String, GitObject> earlier, @Nullable ReadAhead ahead) {
            this.ahead = ahead;
            this.load = load;
            this.stored = stored;
            this.earlier = earlier;
        }

        @Override
        public @Nullable GitObject get(String id) {
            GitObject known = inMemory(id);
            GitObject object = known != null ? known : stored.get(id);
            if (object != null) {
                if (ahead != null) {
                    ahead.expect(id, object);
                }
                int length = object.body().length;
                load.read(length + PER_OBJECT / PER_BYTE);
                if (size <= cacheBytes && used.put(id, object) == null) {
                    size += PER_OBJECT + (object instanceof GitTree ? PER_BYTE : 1) * (long) length;
                }
            }
            return object;
        }

        @Override
        public @Nullable ObjectInfo info(String id) {
            GitObject known = inMemory(id);
            return known != null ? ObjectInfo.of(known) : stored.info(id);
        }

        private @Nullable GitObject inMemory(String id) {
            GitObject cached = intact(earlier, id);
            GitObject known = cached != null ? cached : used.get(id);
            if (known != null || ahead == null) {
                return known;
            }
            try {
                GitObject object = ahead.get(id);
                load.holds(PER_BYTE * ahead.heldBytes());
                return object;
            } catch (StoreException e) {
                throw new BatchFailure(e);
            }
        }

        @Override
        public @Nullable String ref(String name) {
            return stored.ref(name);
        }

        @Override
        public void put(GitObject object) {
            throw new UnsupportedOperationException("a load stores nothing");
        }

        @Override
        public void setRef(String name, String commitId) {
            throw new UnsupportedOperationException("a load stores nothing");
        }
    }
}
