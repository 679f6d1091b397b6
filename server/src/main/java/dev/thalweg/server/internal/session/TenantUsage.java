package dev.thalweg.server.internal.session;

import dev.thalweg.platform.internal.Reason;
import dev.thalweg.server.Limit;
import dev.thalweg.server.ResourceLimits;
import dev.thalweg.server.storage.ManagedStore;
import dev.thalweg.server.storage.StoreException;
import dev.thalweg.server.storage.StoreWrite;
import dev.thalweg.server.storage.internal.ServerStore;
import dev.thalweg.storage.GitObject;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentMap;
import java.util.concurrent.Executor;
import org.jspecify.annotations.Nullable;

/** Compares what tenants have stored with their quotas. Only tenants that have one and write are measured. Thread-safe. */
public final class TenantUsage {
    private final ServerStore store;
    private final TenantLimits limits;
    private final Executor workers;
    private final ConcurrentMap<String, StorageMeter> meters = new ConcurrentHashMap<>();

    /**
     * @param store quotas have no effect unless it is a {@link ManagedStore}
     * @param workers threads that may block
     */
    public TenantUsage(ServerStore store, ResourceLimits limits, Executor workers) {
        this.store = store;
        this.limits = new TenantLimits(limits);
        this.workers = workers;
    }

    /** Returns the current quotas. */
    public TenantLimits limits() {
        return limits;
    }

    /** Replaces the quotas of a tenant; the settings apply to those that are missing. */
    public void setQuota(String tenantId, Map<Limit, Long> quotas) {
        limits.set(tenantId, quotas);
        if (quotas.isEmpty()) {
            meters.remove(tenantId);
        }
    }

    /** Measures what a tenant has stored. Blocks. */
    public ManagedStore.Usage measure(String tenantId) throws StoreException {
        ManagedStore managed = store.managed((_, message) -> new StoreException(message));
        StorageMeter meter = meters.get(tenantId);
        return meter == null ? managed.usage(tenantId) : meter.measure();
    }

    /** Reserves space within the quota of a tenant. Blocks. */
    public Reservation reserve(String tenantId, long bytes, int documents) {
        StorageMeter meter = meter(tenantId, documents > 0);
        return meter == null ? Reservation.UNLIMITED : meter.reserve(bytes, documents);
    }

    /**
     * Returns the meter of a tenant, or null if no quota applies to a write.
     *
     * @param creates whether the write creates a document
     */
    @Nullable
    StorageMeter meter(String tenantId, boolean creates) {
        boolean limited = limits.get(Limit.TENANT_BYTES, tenantId) != Limit.NONE
                || creates && limits.get(Limit.TENANT_DOCUMENTS, tenantId) != Limit.NONE;
        return limited && store.isManaged()
                ? meters.computeIfAbsent(tenantId,
                        id -> new StorageMeter(store.managed(), id, limits, workers, System::nanoTime))
                : null;
    }

    /** Returns the reason why a tenant cannot store more at the moment, or null if it can. Returns immediately. */
    @Nullable
    Reason full(String tenantId, boolean creates) {
        StorageMeter meter = meter(tenantId, creates);
        return meter == null ? null : meter.full(creates);
    }

    /**
     * Called after writes have succeeded.
     *
     * @param started {@link System#nanoTime} before they were made
     */
    void written(List<StoreWrite> writes, long started) {
        if (meters.isEmpty()) {
            return;
        }
        for (StoreWrite write : writes) {
            StorageMeter meter = meters.get(write.document().tenantId());
            if (meter != null) {
                meter.add(size(write), write instanceof StoreWrite.Create ? 1 : 0, started);
            }
        }
    }

    /** Called after the store has copied objects of some size. */
    void copied(String tenantId, long bytes) {
        StorageMeter meter = meters.get(tenantId);
        if (meter != null) {
            meter.add(bytes, 0, System.nanoTime());
        }
    }

    /** Returns the bytes that a write counts for. */
    public static long size(StoreWrite write) {
        return switch (write) {
            case StoreWrite.Create create -> size(create.objects());
            case StoreWrite.Put put -> size(put.objects());
            case StoreWrite.Append append -> append.messages().stream().mapToLong(each -> each.json().length()).sum();
            case StoreWrite.SetRef ref -> 0;
        };
    }

    private static long size(List<GitObject> objects) {
        return objects.stream().mapToLong(object -> object.body().length).sum();
    }
}
