package dev.thalweg.server.internal.session;

import java.util.HashMap;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;

/**
 * Limits what refused batches cost one document, for each user and for all together. Only users with such a batch in the
 * last minute wait, and for at most a minute. Not thread-safe.
 */
final class RefusalBudget {
    /** @param paidAt when all that the user's refused batches have cost is paid off */
    private record Debt(long refusedAt, long paidAt) {}

    private static final long MINUTE = TimeUnit.MINUTES.toNanos(1);
    /* What a reload counts at least for its user, so that small documents have a limit, too. */
    private static final long MIN_COST = TimeUnit.MILLISECONDS.toNanos(10);

    private final double share;
    private final LongSupplier clock;
    private final Map<String, Debt> debts = new HashMap<>();
    /* When what all users have cost is paid off. */
    private long paidAt;
    private long refusedAt;

    /** @param clock returns nanoseconds */
    RefusalBudget(long millisPerMinute, LongSupplier clock) {
        share = millisPerMinute / 60_000.0;
        this.clock = clock;
        paidAt = clock.getAsLong();
    }

    /** Returns the nanoseconds until the batches of a user are checked again. */
    long waitNanos(String user) {
        Debt debt = debts.isEmpty() ? null : debts.get(user);
        if (debt == null) {
            return 0;
        }
        long now = clock.getAsLong();
        // Others can keep the document's budget empty, so it binds a user only until the refusal is a minute old.
        long shared = Math.min(paidAt - now - MINUTE, debt.refusedAt() - now + MINUTE);
        return Math.max(0, Math.max(shared, debt.paidAt() - now - MINUTE));
    }

    /** Returns whether a batch of a user was refused in the last minute. */
    boolean hasRefused(String user) {
        Debt debt = debts.isEmpty() ? null : debts.get(user);
        return debt != null && clock.getAsLong() - debt.refusedAt() < MINUTE;
    }

    /** Returns whether a batch of any user was refused in the last minute. */
    boolean hasRefusedAny() {
        return !debts.isEmpty() && clock.getAsLong() - refusedAt < MINUTE;
    }

    /**
     * Counts a refused batch.
     *
     * @param reloadNanos the processor time that reloading the replica takes
     * @param lateNanos for which its check has blocked the document, if it was given up. It counts only for the user
     */
    void charge(String user, long reloadNanos, long lateNanos) {
        long now = clock.getAsLong();
        debts.values().removeIf(debt -> debt.paidAt() - now <= 0 && now - debt.refusedAt() >= MINUTE);
        Debt before = debts.get(user);
        debts.put(user, new Debt(now,
                later(before == null ? now : before.paidAt(), Math.max(reloadNanos + lateNanos, MIN_COST), now)));
        refusedAt = now;
        paidAt = later(paidAt, reloadNanos, now);
    }

    private long later(long paid, long cost, long now) {
        // Nobody waits for more than a minute, however slow the document is.
        return now + (long) Math.min(Math.max(0, paid - now) + cost / share, 2.0 * MINUTE);
    }
}
