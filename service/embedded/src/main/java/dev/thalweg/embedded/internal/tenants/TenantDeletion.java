package dev.thalweg.embedded.internal.tenants;

import dev.thalweg.embedded.internal.ServiceParts;
import dev.thalweg.embedded.internal.tenants.StoredTenant.State;
import dev.thalweg.journals.internal.StreamNames;
import dev.thalweg.jvm.internal.SafeLog;
import dev.thalweg.server.ThalwegServer;
import dev.thalweg.server.auth.internal.FollowedStream;
import dev.thalweg.server.internal.ServerAccess;
import dev.thalweg.server.storage.DocumentKey;
import dev.thalweg.server.storage.StoreException;
import dev.thalweg.server.storage.internal.ServerStore;
import java.io.IOException;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import javax.sql.DataSource;

/** Removes the data of the tenants that are marked for deletion. Thread-safe. */
/*
 * Each step can be repeated, so any instance continues a deletion, and several may work on it at once. Each checks the
 * registry between finding a document and deleting it, and the id becomes free only a second after the last document is
 * gone. That keeps a slower instance from the documents of a new tenant with the same id.
 */
public final class TenantDeletion implements AutoCloseable {
    private static final System.Logger LOG = SafeLog.of(TenantDeletion.class);
    private static final String REASON = "The tenant is being deleted";
    /* Within this time, all instances have disconnected the clients of the tenant. */
    private static final int SETTLE_MILLIS = 4 * FollowedStream.POLL_MILLIS;
    private static final int RESUME_SECONDS = 5;
    private static final int WAIT_SECONDS = 30;
    /* A journal in a folder is rewritten after each group of writes with deletions, so they are made concurrently. */
    private static final int CONCURRENT = 64;

    /** Lets the projections see that the documents of a tenant are gone, and removes its feeds. */
    @FunctionalInterface
    public interface FeedRemoval {
        /** Blocks. */
        void remove(String tenantId) throws StoreException, InterruptedException;
    }

    private final TenantRegistry registry;
    private final ThalwegServer server;
    private final ServiceParts parts;
    private final FeedRemoval feeds;
    private final Set<StoredTenant> running = ConcurrentHashMap.newKeySet();
    private final CountDownLatch closed = new CountDownLatch(1);

    /** Starts nothing yet. */
    public TenantDeletion(TenantRegistry registry, ThalwegServer server, ServiceParts parts, FeedRemoval feeds) {
        this.registry = registry;
        this.server = server;
        this.parts = parts;
        this.feeds = feeds;
    }

    /** Continues a deletion in the background, unless it ends within a few seconds. */
    public void supervise(StoredTenant tenant) {
        Thread.ofVirtual().name("thalweg-tenant-deletion").start(() -> {
            boolean failing = false;
            try {
                while (!closed.await(RESUME_SECONDS, TimeUnit.SECONDS) && isPending(tenant)) {
                    try {
                        if (!running.contains(tenant)) {
                            run(tenant);
                        }
                    } catch (IOException | StoreException | RuntimeException e) {
                        if (!failing && closed.getCount() > 0) {
                            LOG.log(System.Logger.Level.WARNING, "The deletion of the tenant {0} is repeated until it"
                                    + " succeeds: {1}", tenant.id(), e.getMessage());
                        }
                        failing = true;
                    }
                }
            } catch (InterruptedException e) {
                Thread.currentThread().interrupt();
            }
        });
    }

    /** Returns when a tenant that is marked for deletion is gone. */
    public void run(StoredTenant tenant) throws IOException, StoreException, InterruptedException {
        running.add(tenant);
        try {
            deleteDocuments(tenant);
            do {
                Thread.sleep(SETTLE_MILLIS);
            } while (deleteDocuments(tenant));
            if (continues(tenant)) {
                // The log and the health tell of versions that remain.
                var _ = ServerStore.of(parts.store()).externalBlobs().purge(tenant.id(), null);
                deleteNames(tenant.id());
            }
            if (continues(tenant)) {
                feeds.remove(tenant.id());
            }
            if (continues(tenant)) {
                ServerAccess.forgetRevocations(server, tenant.id());
                registry.update(() -> isPending(tenant) ? tenant.with(State.DELETED) : null);
            }
        } finally {
            running.remove(tenant);
        }
    }

    private boolean isPending(StoredTenant tenant) {
        return tenant.equals(registry.find(tenant.id()));
    }

    private boolean continues(StoredTenant tenant) throws IOException {
        if (closed.getCount() == 0) {
            throw new IOException("the service has stopped");
        }
        registry.refresh();
        return isPending(tenant);
    }

    /* Returns whether there were any. */
    private boolean deleteDocuments(StoredTenant tenant) throws IOException, StoreException, InterruptedException {
        String id = tenant.id();
        for (boolean found = false;; found = true) {
            List<String> localFirst = parts.index().localFirst(id, "", CONCURRENT);
            List<DocumentKey> next = parts.store().documents(new DocumentKey(id, ""), 1).stream()
                    .filter(key -> key.tenantId().equals(id)).toList();
            if ((next.isEmpty() && localFirst.isEmpty()) || !continues(tenant)) {
                return found;
            }
            List<CompletableFuture<?>> pending = new ArrayList<>();
            localFirst.forEach(name -> pending.add(server.deleteLocalFirst(new DocumentKey(id, name))));
            for (DocumentKey key : next) {
                await(server.disconnect(key, REASON));
                if (continues(tenant)) {
                    parts.store().delete(key);
                    // A client that has connected meanwhile would keep the document in memory.
                    pending.add(server.disconnect(key, REASON));
                }
            }
            await(CompletableFuture.allOf(pending.toArray(CompletableFuture[]::new)));
        }
    }

    private static void await(CompletableFuture<?> step) throws IOException, InterruptedException {
        try {
            step.get(WAIT_SECONDS, TimeUnit.SECONDS);
        } catch (ExecutionException e) {
            throw new IOException(e.getMessage(), e);
        } catch (TimeoutException e) {
            throw new IOException("a document was not deleted within " + WAIT_SECONDS + " s", e);
        }
    }

    /* A journal in a database keeps an empty row with the name of each deleted local-first document. */
    private void deleteNames(String id) throws StoreException {
        DataSource tables = parts.tables();
        if (tables != null) {
            try {
                StreamNames.deleteUnused(tables, id + "/");
            } catch (SQLException e) {
                throw new StoreException("cannot delete the names of local-first documents: " + e.getMessage(), e);
            }
        }
    }

    /** Ends the deletions at their next step. They continue after the next start, or on another instance. */
    @Override
    public void close() {
        closed.countDown();
    }
}
