package dev.thalweg.server.internal.session;

import dev.thalweg.server.Limit;
import dev.thalweg.server.ResourceLimits;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;

/** The quotas of tenants: those that were set while the service runs, or else those of its settings. Thread-safe. */
public final class TenantLimits {
    private final ResourceLimits settings;
    private final Map<String, Map<Limit, Long>> changed;

    public TenantLimits(ResourceLimits settings) {
        this(settings, new ConcurrentHashMap<>());
    }

    private TenantLimits(ResourceLimits settings, Map<String, Map<Limit, Long>> changed) {
        this.settings = settings;
        this.changed = changed;
    }

    /** Returns a view that falls back on other settings. */
    public TenantLimits withSettings(ResourceLimits other) {
        return new TenantLimits(other, changed);
    }

    /** Returns a quota of a tenant, or {@link Limit#NONE}. */
    public long get(Limit quota, String tenantId) {
        Long own = changed.getOrDefault(tenantId, Map.of()).get(quota);
        return own == null ? settings.get(quota, tenantId) : own;
    }

    /**
     * Replaces the quotas that were set for a tenant.
     *
     * @throws IllegalArgumentException if a value is below 1, or a limit is no quota
     */
    public void set(String tenantId, Map<Limit, Long> quotas) {
        quotas.forEach((quota, value) -> {
            var unusedButChecked = ResourceLimits.DEFAULT.with(tenantId, quota, value);
        });
        if (quotas.isEmpty()) {
            changed.remove(tenantId);
        } else {
            changed.put(tenantId, Map.copyOf(quotas));
        }
    }
}
