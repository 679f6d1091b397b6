package dev.thalweg.service.internal.postgres;

/** Has the current user and password of a database. */
@FunctionalInterface
public interface LoginSource {
    /**
     * Reads them again, after the server has refused a login.
     *
     * @throws IllegalArgumentException if their file cannot be read or is invalid
     */
    PostgresSettings read();
}
