package dev.thalweg.server.internal.http.quota;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.function.ToLongFunction;

/** Shares an amount, for example of bytes, among tenants. Each of them can use only a part of it. Thread-safe. */
public final class Quota {
    private static final class Waiter {
        final String tenant;
        final long amount;
        final Runnable granted;

        Waiter(String tenant, long amount, Runnable granted) {
            this.tenant = tenant;
            this.amount = amount;
            this.granted = granted;
        }
    }

    private final long total;
    private final long perTenant;
    private final ToLongFunction<String> quotas;
    private final Map<String, Long> taken = new HashMap<>();
    private final List<Waiter> waiters = new ArrayList<>();
    private long sum;

    /** @param perTenant the maximum for one tenant */
    Quota(long total, long perTenant) {
        this(total, perTenant, tenant -> total);
    }

    /**
     * @param perTenant the maximum for one tenant
     * @param quotas returns a lower maximum for some tenants
     */
    Quota(long total, long perTenant, ToLongFunction<String> quotas) {
        this.total = total;
        this.quotas = quotas;
        this.perTenant = Math.min(total, perTenant);
    }

    /** Returns the maximum for one tenant. */
    public long perTenant() {
        return perTenant;
    }

    /** Returns the maximum for a certain tenant. */
    public long of(String tenant) {
        return Math.min(perTenant, quotas.applyAsLong(tenant));
    }

    /** Returns the amount that is in use. */
    public synchronized long taken() {
        return sum;
    }

    /**
     * Takes an amount unless that exceeds the available one.
     *
     * @return whether it was taken
     */
    public synchronized boolean take(String tenant, long amount) {
        long own = taken.getOrDefault(tenant, 0L);
        if (amount > of(tenant) - own || amount > total - sum) {
            return false;
        }
        taken.put(tenant, own + amount);
        sum += amount;
        return true;
    }

    /**
     * Takes an amount, immediately or as soon as others have released theirs.
     *
     * @param granted called when it was taken, on any thread
     * @return cancels the request; its result is false if the amount was taken already
     */
    public Withdrawal await(String tenant, long amount, Runnable granted) {
        Waiter waiter = new Waiter(tenant, amount, granted);
        boolean taken;
        synchronized (this) {
            taken = take(tenant, amount);
            if (!taken) {
                waiters.add(waiter);
            }
        }
        if (taken) {
            granted.run();
        }
        return () -> withdraw(waiter);
    }

    /** Cancels a request for an amount. */
    public interface Withdrawal {
        boolean withdraw();
    }

    private synchronized boolean withdraw(Waiter waiter) {
        return waiters.remove(waiter);
    }

    /** Releases an amount. */
    public void release(String tenant, long amount) {
        List<Waiter> granted = new ArrayList<>();
        synchronized (this) {
            sum -= amount;
            taken.merge(tenant, -amount, (own, less) -> own + less == 0 ? null : own + less);
            // All waiting requests are considered, so that a large one does not delay small ones.
            for (Iterator<Waiter> each = waiters.iterator(); each.hasNext();) {
                Waiter waiter = each.next();
                if (take(waiter.tenant, waiter.amount)) {
                    each.remove();
                    granted.add(waiter);
                }
            }
        }
        granted.forEach(waiter -> waiter.granted.run());
    }
}
