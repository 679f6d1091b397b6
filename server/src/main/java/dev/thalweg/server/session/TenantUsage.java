package dev.thalweg.server.session;

import dev.thalweg.jvm.internal.SafeLog;
import dev.thalweg.server.Limit;
import dev.thalweg.server.ResourceLimits;
import dev.thalweg.server.storage.DocumentStore;
import dev.thalweg.server.storage.LoggedMessage;
import dev.thalweg.server.storage.ManagedStore;
import dev.thalweg.server.storage.StoreException;
import dev.thalweg.server.storage.StoreWrite;
import dev.thalweg.storage.GitObject;
import java.util.List;
import java.util.Locale;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentMap;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/**
 * Compares what tenants have stored with their quotas. The store is measured when a tenant first writes, and then every
 * ten minutes, because documents can be deleted and other services can share the store. In between, own writes are
 * added. Thread-safe.
 */
public final class TenantUsage {
    private static final System.Logger LOG = SafeLog.of(TenantUsage.class);
    private static final long INTERVAL = TimeUnit.MINUTES.toNanos(10);

    private static final class Entry {
        long documents;
        long bytes;
        long measured;
        boolean measuring;
    }

    private final DocumentStore store;
    private final ResourceLimits limits;
    private final Executor workers;
    private final ConcurrentMap<String, Entry> entries = new ConcurrentHashMap<>();

    /**
     * @param store quotas have no effect unless it is a {@link ManagedStore}
     * @param workers threads that may block
     */
    public TenantUsage(DocumentStore store, ResourceLimits limits, Executor workers) {
        this.store = store;
        this.limits = limits;
        this.workers = workers;
    }

    /**
     * Returns the reason why a tenant cannot store more at the moment, or null if it can. Returns immediately.
     *
     * @param creates whether the tenant wants to create a document
     */
    @Nullable
    String full(String tenantId, boolean creates) {
        long maxBytes = limits.get(Limit.TENANT_BYTES, tenantId);
        long maxDocuments = limits.get(Limit.TENANT_DOCUMENTS, tenantId);
        if (maxBytes == Limit.NONE && maxDocuments == Limit.NONE || !(store instanceof ManagedStore managed)) {
            return null;
        }
        Entry entry = entries.computeIfAbsent(tenantId, absent -> new Entry());
        synchronized (entry) {
            if (!entry.measuring && (entry.measured == 0 || System.nanoTime() - entry.measured > INTERVAL)) {
                entry.measuring = true;
                workers.execute(() -> measure(managed, tenantId, entry));
            }
            return entry.bytes >= maxBytes ? reason(tenantId, entry.bytes, "bytes", maxBytes)
                    : creates && entry.documents >= maxDocuments
                            ? reason(tenantId, entry.documents, "documents", maxDocuments)
                            : null;
        }
    }

    private static String reason(String tenantId, long used, String unit, long quota) {
        return String.format(Locale.ROOT, "The tenant '%s' has stored %,d %s; its quota is %,d", tenantId, used, unit,
                quota);
    }

    private void measure(ManagedStore managed, String tenantId, Entry entry) {
        ManagedStore.Usage usage = null;
        try {
            usage = managed.usage(tenantId);
        } catch (StoreException | RuntimeException e) {
            LOG.log(System.Logger.Level.WARNING, "Cannot measure what a tenant has stored: {0}", e.getMessage());
        }
        synchronized (entry) {
            if (usage != null) {
                // Some of what was written meanwhile is missing until the next time, but nothing is counted twice.
                entry.documents = usage.documents();
                entry.bytes = usage.bytes();
            }
            entry.measured = Math.max(1, System.nanoTime());
            entry.measuring = false;
        }
    }

    /**
     * Called after writes have succeeded.
     *
     * @param started {@link System#nanoTime} before they were made
     */
    void written(List<StoreWrite> writes, long started) {
        if (entries.isEmpty()) {
            return;
        }
        for (StoreWrite write : writes) {
            Entry entry = entries.get(write.document().tenantId());
            if (entry != null) {
                long bytes = switch (write) {
                    case StoreWrite.Create create -> size(create.objects());
                    case StoreWrite.Put put -> size(put.objects());
                    case StoreWrite.Append append -> length(append.messages());
                    case StoreWrite.SetRef ref -> 0;
                };
                synchronized (entry) {
                    // A measurement that ended during the write may include it.
                    if (entry.measured == 0 || entry.measured - started < 0) {
                        entry.documents += write instanceof StoreWrite.Create ? 1 : 0;
                        entry.bytes += bytes;
                    }
                }
            }
        }
    }

    /** Called after the store has copied objects of some size. */
    void copied(String tenantId, long bytes) {
        Entry entry = entries.get(tenantId);
        if (entry != null) {
            synchronized (entry) {
                entry.bytes += bytes;
            }
        }
    }

    private static long size(List<GitObject> objects) {
        return objects.stream().mapToLong(object -> object.body().length).sum();
    }

    private static long length(List<LoggedMessage> messages) {
        return messages.stream().mapToLong(message -> message.json().length()).sum();
    }
}
