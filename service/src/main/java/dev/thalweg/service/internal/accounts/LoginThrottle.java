package dev.thalweg.service.internal.accounts;

import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;

/**
 * Limits failed logins. Each account and each address has a number of attempts, which are restored one by one; a
 * successful login restores its own. Thread-safe.
 */
/*
 * Counts are kept in memory only: after a restart everyone has all attempts again, which does not help much with
 * guessing a password.
 */
final class LoginThrottle {
    /** The attempts for one account: 10, and then one per minute. */
    static final Rate ACCOUNT = new Rate(10, 60_000);
    /** The attempts from one address: 50, and then one per 10 s. Many users can share an address. */
    static final Rate ADDRESS = new Rate(50, 10_000);

    /* About 100 bytes each. */
    private static final int MAX_ENTRIES = 100_000;

    /**
     * A number of attempts.
     *
     * @param attempts without a pause
     * @param restoreMillis time until one more is available
     */
    record Rate(int attempts, long restoreMillis) {}

    /* The time at which all attempts are available again. Later entries replace those that were used first. */
    private final Map<String, Long> full = new LinkedHashMap<>(16, 0.75f, true) {
        private static final long serialVersionUID = 1L;

        @Override
        protected boolean removeEldestEntry(Map.Entry<String, Long> eldest) {
            return size() > MAX_ENTRIES;
        }
    };
    private final LongSupplier clock;

    /** @param clock returns milliseconds since 1970 */
    LoginThrottle(LongSupplier clock) {
        this.clock = clock;
    }

    /** An attempt to log in. */
    interface Attempt {
        /** Restores the attempt, because it was successful. */
        void succeeded();
    }

    /**
     * Starts an attempt, which counts as failed until it succeeds. So attempts at the same time are limited, too.
     *
     * @param account or null if only the address counts
     * @throws AccountException if there were too many for this account or from this address
     */
    synchronized Attempt start(@Nullable String account, String address) throws AccountException {
        Map<String, Rate> keys = new HashMap<>();
        keys.put("address " + network(address), ADDRESS);
        if (account != null) {
            keys.put("account " + account, ACCOUNT);
        }
        long wait = 0;
        for (Map.Entry<String, Rate> key : keys.entrySet()) {
            wait = Math.max(wait, wait(key.getKey(), key.getValue()));
        }
        if (wait > 0) {
            long seconds = (wait + 999) / 1000;
            throw new AccountException(429, "Too many failed logins; try again in " + seconds + " s", seconds);
        }
        keys.forEach((key, rate) -> add(key, rate.restoreMillis()));
        return () -> {
            synchronized (this) {
                keys.forEach((key, rate) -> add(key, -rate.restoreMillis()));
            }
        };
    }

    /* Returns the milliseconds until there is another attempt, or at most 0. */
    private long wait(String key, Rate rate) {
        return full.getOrDefault(key, 0L) - clock.getAsLong() - (rate.attempts() - 1) * rate.restoreMillis();
    }

    private void add(String key, long millis) {
        long now = clock.getAsLong();
        long then = Math.max(now, full.getOrDefault(key, 0L)) + millis;
        if (then > now) {
            full.put(key, then);
        } else {
            full.remove(key);
        }
    }

    /* One customer usually gets all IPv6 addresses with the same first half. */
    private static String network(String address) {
        if (address.indexOf(':') < 0) {
            return address;
        }
        String[] groups = address.split(":", -1);
        StringBuilder network = new StringBuilder();
        for (int i = 0; i < 4 && i < groups.length && (i == 0 || !groups[i].isEmpty()); i++) {
            network.append(groups[i]).append(':');
        }
        return network.toString();
    }
}
