package dev.thalweg.service.internal.accounts;

import dev.thalweg.json.JsonCasts;
import dev.thalweg.json.JsonObject;
import dev.thalweg.json.JsonValue;
import dev.thalweg.json.ProtocolException;
import dev.thalweg.service.internal.accounts.Database.Transaction;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.time.Duration;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;

/**
 * Secrets that are valid once and for a limited time. Their hashes are in the database, so that any node accepts a
 * secret that another one has issued. Thread-safe. Blocks.
 */
final class OneTimeSecrets {
    /** Anyone can start logins. Those that nobody completes are forgotten when there are this many newer ones. */
    static final int MAX_ANONYMOUS = 10_000;

    /** What a secret is for. It is valid for nothing else. */
    enum Purpose {
        /** The state of a login that is at its provider, from {@link ProviderRoutes}. */
        LOGIN("login", Duration.ofMinutes(10)),
        /** The same, from {@link RedirectLogin}. */
        REDIRECT_LOGIN("redirect-login", Duration.ofMinutes(10)),
        /** The code that a page exchanges for a session. */
        LOGIN_CODE("login-code", Duration.ofMinutes(1)),
        /** The code in a link with which a user sets a new password. */
        PASSWORD_RESET("password-reset", Duration.ofDays(1));

        private final String stored;
        private final Duration time;

        Purpose(String stored, Duration time) {
            this.stored = stored;
            this.time = time;
        }

        /** Returns how long a secret is valid. */
        Duration time() {
            return time;
        }
    }

    /** What was stored with a secret. */
    record Entry(@Nullable String userId, JsonObject contents) {}

    private final Database database;
    private final LongSupplier clock;
    private final int maxAnonymous;
    private final AtomicInteger additions = new AtomicInteger();

    /** @param maxAnonymous {@link #MAX_ANONYMOUS} except in tests */
    OneTimeSecrets(Database database, LongSupplier clock, int maxAnonymous) {
        this.maxAnonymous = maxAnonymous;
        this.database = database;
        this.clock = clock;
    }

    /**
     * Stores a secret, and removes those that have expired.
     *
     * @param userId with whom the secret is deleted, or null
     * @return when it expires, in milliseconds since 1970
     */
    long add(Purpose purpose, String secret, @Nullable String userId, JsonObject contents) throws SQLException {
        long now = clock.getAsLong();
        long expires = now + purpose.time.toMillis();
        // Without a transaction, so that nodes hold no locks for which they could wait on each other.
        return database.run(work -> {
            work.update("DELETE FROM account_secret WHERE expires <= ?", now);
            work.update("INSERT INTO account_secret (hash, purpose, user_id, contents, expires) VALUES (?, ?, ?, ?, ?)",
                    Secrets.hash(secret), purpose.stored, userId, contents.toJson(), expires);
            // The limit may be exceeded by a hundredth, because applying it reads all those rows.
            if (userId == null && additions.incrementAndGet() % Math.max(1, maxAnonymous / 100) == 0) {
                work.update("DELETE FROM account_secret WHERE user_id IS NULL AND expires <= (SELECT expires FROM"
                        + " account_secret WHERE user_id IS NULL ORDER BY expires DESC LIMIT 1 OFFSET ?)",
                        maxAnonymous);
            }
            return expires;
        });
    }

    /** Invalidates the secrets of a user. */
    void remove(Purpose purpose, String userId) throws SQLException {
        database.run(work -> remove(work, purpose, userId));
    }

    static int remove(Transaction work, Purpose purpose, String userId) throws SQLException {
        return work.update("DELETE FROM account_secret WHERE purpose = ? AND user_id = ?", purpose.stored, userId);
    }

    /** Invalidates the links with which other users reset their passwords, if a user has issued them. */
    static void removeIssuedBy(Transaction work, String userId) throws SQLException {
        for (Entry link : work.list(OneTimeSecrets::entry, "SELECT user_id, contents FROM account_secret"
                + " WHERE purpose = ?", Purpose.PASSWORD_RESET.stored)) {
            if (link.userId() != null && JsonValue.of(userId).equals(link.contents().get(PasswordResets.ISSUER))) {
                remove(work, Purpose.PASSWORD_RESET, link.userId());
            }
        }
    }

    /** Reads a secret without using it. Returns null if it has expired, was used, or never existed. */
    @Nullable
    Entry read(Purpose purpose, String secret) throws SQLException {
        return database.run(work -> work.first(OneTimeSecrets::entry,
                "SELECT user_id, contents FROM account_secret WHERE hash = ? AND purpose = ? AND expires > ?",
                Secrets.hash(secret), purpose.stored, clock.getAsLong()));
    }

    /** Uses a secret. Returns null if it has expired, was used, or never existed. */
    @Nullable
    Entry take(Purpose purpose, String secret) throws SQLException {
        return database.run(work -> work.first(OneTimeSecrets::entry,
                "DELETE FROM account_secret WHERE hash = ? AND purpose = ? AND expires > ? RETURNING user_id, contents",
                Secrets.hash(secret), purpose.stored, clock.getAsLong()));
    }

    private static Entry entry(ResultSet row) throws SQLException {
        try {
            return new Entry(row.getString(1), JsonCasts.object(JsonValue.parse(row.getString(2)), "contents"));
        } catch (ProtocolException e) {
            throw new SQLException("a row of account_secret is damaged", e);
        }
    }
}
