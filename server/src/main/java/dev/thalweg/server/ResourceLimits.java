package dev.thalweg.server;

import dev.thalweg.sync.SyncLimits;
import java.util.EnumMap;
import java.util.HashMap;
import java.util.Map;

/** The values of all {@linkplain Limit limits} of a service. Immutable; each {@code with} returns a changed copy. */
public final class ResourceLimits {
    /** Every limit has its default value. */
    public static final ResourceLimits DEFAULT = new ResourceLimits(new EnumMap<>(Limit.class), Map.of());

    /* Values that differ from their defaults. */
    private final Map<Limit, Long> changed;
    private final Map<String, Map<Limit, Long>> tenants;

    private ResourceLimits(Map<Limit, Long> changed, Map<String, Map<Limit, Long>> tenants) {
        this.changed = changed;
        this.tenants = tenants;
    }

    /** Returns the value of a limit, which is at least 1. */
    public long get(Limit limit) {
        return changed.getOrDefault(limit, limit.defaultValue());
    }

    /** Returns the value of a limit for one tenant. */
    public long get(Limit limit, String tenantId) {
        Long own = tenants.isEmpty() ? null : tenants.getOrDefault(tenantId, Map.of()).get(limit);
        return own == null ? get(limit) : own;
    }

    /** Returns the value of a limit, or {@link Integer#MAX_VALUE} if it is larger. */
    public int getInt(Limit limit) {
        return (int) Math.min(Integer.MAX_VALUE, get(limit));
    }

    /**
     * Returns a copy with another value of one limit.
     *
     * @throws IllegalArgumentException if the value is below 1
     */
    public ResourceLimits with(Limit limit, long value) {
        return new ResourceLimits(changed(changed, limit, value), tenants);
    }

    /**
     * Returns a copy with another value of a {@linkplain Limit#isQuota quota} for one tenant.
     *
     * @throws IllegalArgumentException if the value is below 1, or the limit is no quota
     */
    public ResourceLimits with(String tenantId, Limit quota, long value) {
        if (!quota.isQuota()) {
            throw new IllegalArgumentException(quota.label() + " is the same for all tenants");
        }
        Map<String, Map<Limit, Long>> all = new HashMap<>(tenants);
        all.put(tenantId, changed(tenants.getOrDefault(tenantId, Map.of()), quota, value));
        return new ResourceLimits(changed, Map.copyOf(all));
    }

    private static Map<Limit, Long> changed(Map<Limit, Long> before, Limit limit, long value) {
        if (value < 1) {
            throw new IllegalArgumentException(limit.label() + " must be at least 1, was " + value);
        }
        Map<Limit, Long> values = new EnumMap<>(Limit.class);
        values.putAll(before);
        values.put(limit, value);
        return values;
    }

    /** Returns a copy with the limits of a {@code SyncLimits}. */
    public ResourceLimits with(SyncLimits limits) {
        return with(Limit.MAX_PUSH, limits.maxPush()).with(Limit.MAX_PULL, limits.maxPull())
                .with(Limit.MAX_RECORDS, limits.maxRecords());
    }

    /** Returns the limits that {@code SyncLimits} contains. */
    public SyncLimits sync() {
        return new SyncLimits(getInt(Limit.MAX_PUSH), getInt(Limit.MAX_PULL), getInt(Limit.MAX_RECORDS));
    }

    @Override
    public boolean equals(Object other) {
        return other instanceof ResourceLimits that && changed.equals(that.changed)
                && tenants.equals(that.tenants);
    }

    @Override
    public int hashCode() {
        return 31 * changed.hashCode() + tenants.hashCode();
    }

    @Override
    public String toString() {
        StringBuilder text = new StringBuilder();
        for (Limit limit : Limit.values()) {
            text.append(text.isEmpty() ? "" : ", ").append(limit.label()).append('=').append(get(limit));
        }
        return text.toString();
    }
}
