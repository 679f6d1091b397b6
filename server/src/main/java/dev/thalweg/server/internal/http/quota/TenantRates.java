package dev.thalweg.server.internal.http.quota;

import dev.thalweg.server.Limit;
import dev.thalweg.server.internal.session.TenantLimits;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentMap;

/** Limits the messages per second of all clients of a tenant together. Thread-safe. */
public final class TenantRates {
    private record Rate(long perSecond, TokenBucket bucket) {}

    private final TenantLimits limits;
    private final ConcurrentMap<String, Rate> rates = new ConcurrentHashMap<>();

    TenantRates(TenantLimits limits) {
        this.limits = limits;
    }

    /** Returns 0 if a client may send a number of messages, or otherwise the seconds after which it can try again. */
    public double take(String tenantId, int count) {
        long rate = limits.get(Limit.TENANT_RATE, tenantId);
        if (rate >= Integer.MAX_VALUE) {
            return 0;
        }
        TokenBucket bucket = rates.compute(tenantId, (id, known) -> known != null && known.perSecond() == rate ? known
                : new Rate(rate, new TokenBucket((int) rate, (int) Math.min(Integer.MAX_VALUE, 2 * rate), now())))
                .bucket();
        synchronized (bucket) {
            return bucket.takeOrOwe(count, now()) ? 0 : bucket.retryAfterSeconds(1);
        }
    }

    /** Returns the reason for rejecting messages. */
    public String reason(String tenantId) {
        return "The clients of tenant '" + tenantId + "' send too many messages: its quota is "
                + limits.get(Limit.TENANT_RATE, tenantId) + " per second";
    }

    private static double now() {
        return System.nanoTime() / 1e6;
    }
}
