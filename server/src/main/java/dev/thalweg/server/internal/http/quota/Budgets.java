package dev.thalweg.server.internal.http.quota;

import dev.thalweg.server.Limit;
import dev.thalweg.server.ResourceLimits;
import dev.thalweg.server.internal.session.TenantLimits;

/** The amounts that all clients of a service share. */
public final class Budgets {
    private final ResourceLimits limits;
    private final long share;
    private final Quota sockets;
    private final TenantRates rates;
    private final Quota requests;
    private final Quota memory;
    private final Quota bucketMemory;
    private final Quota anonymousMemory;
    private final Quota messageMemory;

    /** @param several whether there are several tenants, each of which gets only a part */
    public Budgets(ResourceLimits limits, TenantLimits quotas, boolean several) {
        this.limits = limits;
        share = several ? Math.min(100, limits.get(Limit.TENANT_SHARE)) : 100;
        long open = Math.min(limits.get(Limit.MAX_SOCKETS), OpenFiles.forConnections() / 4 * 3);
        sockets = new Quota(open, part(open), tenant -> quotas.get(Limit.TENANT_SOCKETS, tenant));
        rates = new TenantRates(quotas);
        requests = quota(limits.get(Limit.MAX_REQUESTS));
        memory = quota(limits.get(Limit.REQUEST_MEMORY));
        bucketMemory = quota(Math.max(1, limits.get(Limit.REQUEST_MEMORY) / 2));
        long anonymous = limits.get(Limit.ANONYMOUS_MEMORY);
        anonymousMemory = new Quota(anonymous, anonymous);
        long messages = limits.get(Limit.REQUEST_MEMORY) / 2;
        messageMemory = new Quota(messages, messages);
    }

    private Quota quota(long total) {
        return new Quota(total, part(total));
    }

    /** Returns the part of an amount that one tenant can use, at least 1. */
    public long part(long total) {
        return Math.max(1, (long) (total / 100.0 * share));
    }

    public ResourceLimits limits() {
        return limits;
    }

    /** Returns the quota of WebSockets with a valid token. */
    public Quota sockets() {
        return sockets;
    }

    /** Returns the limits for messages of all clients of a tenant. */
    public TenantRates rates() {
        return rates;
    }

    /** Returns the quota of requests with a valid token that are being received or answered. */
    public Quota requests() {
        return requests;
    }

    /** Returns the quota of bytes for these requests. */
    public Quota memory() {
        return memory;
    }

    /** Returns the part of that for requests that wait for the bucket. The rest opens documents while that is slow. */
    public Quota bucketMemory() {
        return bucketMemory;
    }

    /** Returns the quota of bytes for requests without a token. */
    public Quota anonymousMemory() {
        return anonymousMemory;
    }

    /** Returns the quota of bytes for the values in the messages of sockets, while these are being handled. */
    public Quota messageMemory() {
        return messageMemory;
    }
}
