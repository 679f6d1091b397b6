package dev.thalweg.spring.internal.rows.transaction;

/**
 * How long a link waits for a transaction. The link must decide on an edit before the service gives up on it, so
 * {@link #millis} and {@link #commitMillis} together must stay below the service's limit. They are nine tenths of it.
 *
 * @param millis until the commit must have begun
 */
public record TimeLimit(long millis) {
    /** Returns the limit for the time that the service gives each check. */
    public static TimeLimit within(long checkMillis) {
        return new TimeLimit(checkMillis * 4 / 5);
    }

    /** Returns how much longer an edit waits for a commit that has begun. */
    long commitMillis() {
        return millis / 8;
    }

    /** Returns how much longer a late transaction has for its rollback, before its connection is closed. No edit waits. */
    long rollbackMillis() {
        return millis / 2;
    }
}
