package dev.thalweg.service.internal.postgres;

import java.util.Objects;
import java.util.Properties;
import org.jspecify.annotations.Nullable;
import org.postgresql.Driver;

/**
 * How to connect to a PostgreSQL database.
 *
 * @param url for example {@code jdbc:postgresql://db.example.org/thalweg}, without a password. A URL that begins with
 *            {@code postgres://} or {@code postgresql://} is converted to this form. All parameters of the driver are
 *            supported; {@code currentSchema} selects the schema, by default {@code thalweg}
 * @param user the user, or null for that of the URL or the operating system
 * @param password the password, or null if the server requires none or it is in {@code ~/.pgpass}
 */
public record PostgresSettings(String url, @Nullable String user, @Nullable String password) {
    /**
     * Checks the URL.
     *
     * @throws IllegalArgumentException if it is not the URL of a PostgreSQL database or contains a password
     */
    public PostgresSettings {
        PostgresUrl parsed = PostgresUrl.parse(url);
        if (parsed.password() != null) {
            throw new IllegalArgumentException("The URL of the database must not contain the password,"
                    + " because other users of the machine could see it");
        }
        url = parsed.jdbc();
    }

    /** Returns the parameters of the URL. */
    Properties parameters() {
        return Objects.requireNonNull(Driver.parseURL(url, null));
    }

    /** Returns the URL, without the password. */
    @Override
    public String toString() {
        return PostgresUrl.withoutPassword(url);
    }
}
