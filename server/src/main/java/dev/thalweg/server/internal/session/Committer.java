package dev.thalweg.server.internal.session;

import dev.thalweg.platform.internal.Reason;
import dev.thalweg.protocol.internal.Reasons;
import dev.thalweg.server.ResourceLimits;
import dev.thalweg.server.ServerMonitor;
import dev.thalweg.server.storage.DocumentKey;
import dev.thalweg.server.storage.StoreException;
import dev.thalweg.server.storage.StoreWrite;
import dev.thalweg.server.storage.internal.CopyingStore;
import dev.thalweg.server.storage.internal.ExternalBlobs;
import dev.thalweg.server.storage.internal.ServerStore;
import dev.thalweg.storage.GitBlob;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Writes to the store, in the order in which writes are submitted (group commit). */
/*
 * A durable store has one writer thread. While it waits for the disk, writes of all documents are collected for the
 * next transaction, so that durability costs one sync per group and not per operation. A group fails as a whole. It is
 * then written in halves, and these again, so that only the document with the invalid write receives an error. An
 * in-memory store needs no groups; the caller writes to it directly. So does a caller that may block, while the store is
 * idle: waking the writer thread would take longer than the rest of a keystroke. There is one write at a time.
 */
public final class Committer {
    /** Receives the result of a write, once, on the writing thread. */
    @FunctionalInterface
    public interface Completion {
        /** @param failure null when the write succeeded */
        void done(@Nullable StoreException failure);
    }

    private record Job(StoreWrite write, Completion completion) {}

    private static final int MAX_GROUP = 4096;

    private final ServerStore store;
    /* Its monitor also guards `writing` and `stopping`. */
    private final ArrayDeque<Job> queue = new ArrayDeque<>();
    private final @Nullable Thread thread;
    private final ServerMonitor monitor;
    private final TenantUsage usage;
    private final RecentMessages recent;
    private boolean writing;
    private boolean stopping;

    /** Starts the writer thread if the store is durable. */
    public Committer(ServerStore store) {
        this(store, ServerMonitor.NONE, new TenantUsage(store, ResourceLimits.DEFAULT, Runnable::run),
                new RecentMessages(0, 0));
    }

    /**
     * Starts the writer thread if the store is durable.
     *
     * @param monitor receives the time of each write
     * @param usage receives the sizes of writes, and knows the quotas
     * @param recent receives the stored messages
     */
    public Committer(ServerStore store, ServerMonitor monitor, TenantUsage usage, RecentMessages recent) {
        this.recent = recent;
        this.usage = usage;
        this.store = store;
        this.monitor = monitor;
        if (store.durable()) {
            thread = new Thread(this::work, "thalweg-committer");
            thread.start();
        } else {
            thread = null;
        }
    }

    /** Returns the reason why clients cannot add data at the moment, or null if they can. */
    public @Nullable String full() {
        return store.full();
    }

    /**
     * Returns the reason why a tenant cannot add data at the moment, or null if it can.
     *
     * @param creates whether it wants to create a document
     */
    public @Nullable Reason full(String tenantId, boolean creates) {
        String full = store.full();
        return full == null ? usage.full(tenantId, creates) : Reasons.busy(full);
    }

    /** Returns the quotas and the usage of tenants. */
    public TenantUsage usage() {
        return usage;
    }

    /** Tells the monitor that a document is about to be created. The monitor may block. */
    public void creating(DocumentKey document) {
        monitor.creating(document);
    }

    /**
     * Creates a document with objects of another one, on the calling thread.
     *
     * @param bytes the size of those objects
     */
    public void createCopy(CopyingStore copies, StoreWrite.Create create, DocumentKey source, Collection<String> ids,
            long bytes) throws StoreException {
        monitor.creating(create.document());
        copies.createCopy(create, source, ids);
        usage.written(List.of(create), System.nanoTime());
        usage.copied(create.document().tenantId(), bytes);
        monitor.created(create.document());
    }

    /** Stores an attachment in a bucket, on the calling thread, unless it returns false. */
    public boolean putExternal(ExternalBlobs blobs, DocumentKey document, GitBlob attachment) throws StoreException {
        boolean stored = blobs.put(document, attachment);
        if (stored) {
            usage.copied(document.tenantId(), attachment.body().length);
        }
        return stored;
    }

    /** Submits a write. */
    public void submit(StoreWrite write, Completion completion) {
        if (thread == null) {
            write(List.of(new Job(write, completion)));
            return;
        }
        synchronized (queue) {
            queue.add(new Job(write, completion));
            if (!writing) {
                queue.notifyAll();
            }
        }
    }

    /** Does the same, but may block: if the store is idle, the caller writes until no write is waiting. */
    void submitOrWrite(StoreWrite write, Completion completion) {
        if (thread == null || !beginIfIdle()) {
            submit(write, completion);
            return;
        }
        try {
            for (List<Job> group = List.of(new Job(write, completion)); !group.isEmpty(); group = waiting()) {
                write(group);
            }
        } finally {
            written();
        }
    }

    private List<Job> waiting() {
        synchronized (queue) {
            List<Job> group = new ArrayList<>();
            while (!queue.isEmpty() && group.size() < MAX_GROUP) {
                group.add(queue.remove());
            }
            return group;
        }
    }

    private boolean beginIfIdle() {
        synchronized (queue) {
            boolean idle = !writing && !stopping && queue.isEmpty();
            writing |= idle;
            return idle;
        }
    }

    private void written() {
        synchronized (queue) {
            writing = false;
            if (stopping || !queue.isEmpty()) {
                queue.notifyAll();
            }
        }
    }

    /**
     * Completes the submitted writes and stops.
     *
     * @return whether all were completed within {@code millis}
     */
    public boolean stop(long millis) throws InterruptedException {
        if (thread != null) {
            synchronized (queue) {
                stopping = true;
                queue.notifyAll();
            }
            thread.join(millis);
            return !thread.isAlive();
        }
        return true;
    }

    private void work() {
        for (List<Job> group = take(); !group.isEmpty(); group = take()) {
            write(group);
            written();
        }
    }

    /* Waits for the next group, which is empty at the end. */
    private List<Job> take() {
        synchronized (queue) {
            while (writing || queue.isEmpty() && !stopping) {
                try {
                    queue.wait();
                } catch (InterruptedException e) {
                    // Only stop() may end this thread.
                }
            }
            writing = true;
            return waiting();
        }
    }

    private void write(List<Job> group) {
        StoreException failure = attempt(group);
        if (failure == null || group.size() == 1) {
            for (Job job : group) {
                job.completion.done(failure);
            }
            return;
        }
        int half = group.size() / 2;
        write(group.subList(0, half));
        write(group.subList(half, group.size()));
    }

    private @Nullable StoreException attempt(List<Job> group) {
        List<StoreWrite> writes = new ArrayList<>(group.size());
        for (Job job : group) {
            writes.add(job.write);
        }
        long start = System.nanoTime();
        StoreException failure = null;
        try {
            store.write(writes);
        } catch (StoreException e) {
            failure = e;
        } catch (RuntimeException e) {
            failure = new StoreException("the store failed: " + e, e);
        }
        if (failure == null) {
            usage.written(writes, start);
            recent.written(writes);
            for (StoreWrite write : writes) {
                if (write instanceof StoreWrite.Create) {
                    monitor.created(write.document());
                }
            }
        }
        monitor.stored(System.nanoTime() - start, failure == null);
        return failure;
    }
}
