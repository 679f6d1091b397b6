package dev.thalweg.embedded.internal;

import dev.thalweg.server.storage.AttachmentStore;
import dev.thalweg.service.internal.postgres.PostgresSettings;
import dev.thalweg.service.internal.postgres.PostgresUrl;
import java.nio.file.Path;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/** Where a service stores its data. Its text has no password, so that it can be logged. */
public sealed interface Place {
    /** A folder. */
    record Folder(Path path) implements Place {
        /*
         * A URL with any scheme or none, also in quotes or with the slashes that Path leaves, a connection string of psql,
         * or a folder of another machine as scp names it.
         */
        private static final Pattern DATABASE = Pattern.compile("(?is)[\\s\"']*([a-z][a-z0-9+.-]+:/.*|jdbc:.*"
                + "|([\\w.-]+@)?[\\w.-]{2,}:([/~]|\\d{4,5}/).*"
                + "|[^/\\\\]+:[^/\\\\]*@.*|(host|hostaddr|dbname|user|password|service)\\s*=.*)");

        /**
         * Returns the folder that an operator has named.
         *
         * @throws IllegalArgumentException if the name is empty or looks like the address of a database
         */
        public static Folder named(String name) {
            if (name.isBlank()) {
                throw new IllegalArgumentException("The name of a folder must not be empty");
            }
            if (DATABASE.matcher(name).matches()) {
                throw new IllegalArgumentException("'" + PostgresUrl.masked(name)
                        + "' is not the name of a folder. Where a database is possible, it must be like"
                        + " postgresql://db.example.org/thalweg. If you mean a folder, write ./ before its name");
            }
            return new Folder(Path.of(name));
        }

        @Override
        public String toString() {
            return path.toString();
        }
    }

    /** A PostgreSQL database, with the bucket of its attachments or null. */
    record Database(PostgresSettings settings, @Nullable AttachmentStore bucket) implements Place {
        public Database(PostgresSettings settings) {
            this(settings, null);
        }

        @Override
        public String toString() {
            return PostgresUrl.withoutPassword(settings.url());
        }
    }
}
