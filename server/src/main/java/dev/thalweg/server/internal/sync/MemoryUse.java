package dev.thalweg.server.internal.sync;

import dev.thalweg.platform.Failure;
import dev.thalweg.server.Limit;
import dev.thalweg.server.ResourceLimits;
import java.util.HashMap;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * The estimated memory of loaded documents. Unused documents count in total only, because they are unloaded as soon as
 * others need their memory. Not thread-safe.
 */
final class MemoryUse {
    private static final double RETRY_MILLIS = 5000;

    private final double max;
    private final double maxTenant;
    private final double maxIdle;
    private final Map<String, Double> tenants = new HashMap<>();
    private double used;
    private double idle;

    MemoryUse(ResourceLimits limits) {
        max = limits.get(Limit.DOCUMENT_MEMORY);
        maxTenant = max * Math.min(100, limits.get(Limit.TENANT_SHARE)) / 100;
        maxIdle = limits.get(Limit.MAX_IDLE_MEMORY);
    }

    /** Adds or subtracts memory of documents in use. */
    void changeUsed(String tenantId, double by) {
        used += by;
        if (tenants.merge(tenantId, by, Double::sum) <= 0) {
            tenants.remove(tenantId);
        }
    }

    /** Adds or subtracts memory of unused documents. */
    void changeIdle(double by) {
        idle += by;
    }

    /** Returns whether unused documents must be unloaded. */
    boolean exceeded() {
        return idle > maxIdle || idle > 0 && used + idle > max;
    }

    /** Returns why no document of a tenant can be loaded or grow, or null if they can. */
    @Nullable
    Failure refusal(String tenantId) {
        if (used >= max) {
            return full("the documents in use take " + megabytes(used) + ", the limit of the service is "
                    + megabytes(max));
        }
        double own = tenants.getOrDefault(tenantId, 0.0);
        return own < maxTenant ? null
                : full("the tenant's documents in use take " + megabytes(own) + ", its limit is "
                        + megabytes(maxTenant));
    }

    private static Failure full(String reason) {
        return new Failure(503, "No memory for more events: " + reason, true, RETRY_MILLIS);
    }

    private static String megabytes(double bytes) {
        return Math.round(bytes / 100_000) / 10.0 + " MB";
    }
}
