package dev.thalweg.server;

import dev.thalweg.server.storage.DocumentKey;
import dev.thalweg.server.storage.DocumentStore;
import dev.thalweg.server.storage.LoggedMessage;
import dev.thalweg.server.storage.StoreException;
import dev.thalweg.server.storage.StoreWrite;
import dev.thalweg.storage.GitObject;
import java.util.List;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/** A real store whose writes can be delayed, made to fail, and dropped. */
final class FaultyStore implements DocumentStore {
    private final DocumentStore store;
    private volatile @Nullable CountDownLatch context;
    private volatile CountDownLatch held = new CountDownLatch(1);
    private volatile boolean failing;
    private volatile int losingAfter = Integer.MAX_VALUE;
    private volatile boolean damaged;
    private volatile int writes;
    private volatile @Nullable GitObject dropped;

    FaultyStore(DocumentStore store) {
        this.store = store;
    }

    void hold() {
        held = new CountDownLatch(1);
        context = new CountDownLatch(1);
    }

    void awaitHeld() throws InterruptedException {
        if (!held.await(20, TimeUnit.SECONDS)) {
            throw new AssertionError("nothing was written");
        }
    }

    void release() {
        CountDownLatch closed = context;
        context = null;
        if (closed != null) {
            closed.countDown();
        }
    }

    void failNextAppend() {
        failing = true;
    }

    /** Makes the next message that is read on its own invalid. */
    void damageOneMessage() {
        damaged = true;
    }

    /** Acknowledges the next write of an object without storing it. */
    void dropOnce(GitObject object) {
        dropped = object;
    }

    void lose() {
        losingAfter = 0;
    }

    void loseAfterAppends(int count) {
        losingAfter = count;
    }

    int writes() {
        return writes;
    }

    @Override
    public void write(List<StoreWrite> group) throws StoreException {
        writes++;
        CountDownLatch closed = context;
        if (closed != null) {
            held.countDown();
            try {
                // A test that fails during a delay must not block the build.
                boolean released = closed.await(20, TimeUnit.SECONDS);
                if (!released) {
                    throw new StoreException("the disk hangs");
                }
            } catch (InterruptedException e) {
                throw new StoreException("interrupted", e);
            }
        }
        boolean appends = group.stream().anyMatch(StoreWrite.Append.class::isInstance);
        if (appends && failing) {
            failing = false;
            throw new StoreException("the disk is full");
        }
        if (dropped instanceof GitObject object && group.getFirst() instanceof StoreWrite.Put put
                && put.objects().getFirst().id().equals(object.id())) {
            dropped = null;
            store.write(group.subList(1, group.size()));
        } else if (losingAfter > 0) {
            store.write(group);
        }
        if (appends && losingAfter > 0 && losingAfter < Integer.MAX_VALUE) {
            losingAfter--;
        }
    }

    @Override
    public @Nullable Header header(DocumentKey document) throws StoreException {
        return store.header(document);
    }

    @Override
    public List<LoggedMessage> messages(DocumentKey document, int after, int before, int limit)
            throws StoreException {
        List<LoggedMessage> messages = store.messages(document, after, before, limit);
        if (damaged && limit == 1 && !messages.isEmpty()) {
            damaged = false;
            return List.of(new LoggedMessage(messages.get(0).sequenceNumber(), false, "{"));
        }
        return messages;
    }

    @Override
    public List<LoggedMessage> quorumMessages(DocumentKey document, int after, int before) throws StoreException {
        return store.quorumMessages(document, after, before);
    }

    @Override
    public @Nullable GitObject object(DocumentKey document, String id) throws StoreException {
        return store.object(document, id);
    }

    @Override
    public @Nullable String ref(DocumentKey document, String name) throws StoreException {
        return store.ref(document, name);
    }

    @Override
    public boolean durable() {
        return true;
    }

    @Override
    public void close() throws StoreException {
        release();
        store.close();
    }
}
