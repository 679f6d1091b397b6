package dev.thalweg.embedded;

import static dev.thalweg.embedded.Libraries.require;

import dev.thalweg.embedded.internal.DoubtfulSettings;
import dev.thalweg.embedded.internal.Place;
import dev.thalweg.embedded.internal.ServiceParts;
import dev.thalweg.embedded.internal.Shutdown;
import dev.thalweg.embedded.internal.Storage;
import dev.thalweg.server.ResourceLimits;
import dev.thalweg.server.storage.StoreException;
import dev.thalweg.service.internal.postgres.PostgresDatabase;
import dev.thalweg.service.internal.postgres.PostgresSettings;
import dev.thalweg.service.internal.postgres.PostgresUrl;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import javax.sql.DataSource;
import org.jspecify.annotations.Nullable;

/** Where an embedded service keeps its documents, and how it opens that. */
final class StorageChoice {
    /** Keeps them in memory. */
    static final StorageChoice MEMORY = new StorageChoice(null, false);

    private static final String FLYWAY = "org.flywaydb.database.postgresql.PostgreSQLDatabaseType";

    private interface Opener {
        Storage open() throws StoreException;
    }

    private final @Nullable Opener durable;
    private final boolean shareable;

    private StorageChoice(@Nullable Opener durable, boolean shareable) {
        this.durable = durable;
        this.shareable = shareable;
    }

    static StorageChoice folder(Path folder) {
        DoubtfulSettings.requireExpanded(folder);
        if (!Files.exists(folder)) {
            // A URL must not become a new folder.
            var _ = Place.Folder.named(folder.toString());
        }
        return new StorageChoice(() -> Storage.folder(folder), false);
    }

    /** Chooses PostgreSQL with a pool of its own. */
    static StorageChoice postgres(String url, @Nullable String user, @Nullable String password) {
        PostgresUrl parsed = PostgresUrl.parse(url);
        PostgresSettings database = new PostgresSettings(parsed.jdbc(), user,
                password == null ? parsed.password() : password);
        return new StorageChoice(() -> {
            require("PostgreSQL", Map.of(FLYWAY, "org.flywaydb:flyway-database-postgresql",
                    "com.zaxxer.hikari.HikariDataSource", "com.zaxxer:HikariCP"));
            return Storage.database(database);
        }, true);
    }

    /** Chooses PostgreSQL with the application's pool. */
    static StorageChoice postgres(DataSource source) {
        return new StorageChoice(() -> {
            require("PostgreSQL", Map.of(FLYWAY, "org.flywaydb:flyway-database-postgresql"));
            return Storage.database(PostgresDatabase.open(source));
        }, true);
    }

    /** Returns whether the instances of a cluster can share it. */
    boolean isShareable() {
        return shareable;
    }

    ServiceParts open(Shutdown shutdown, ResourceLimits limits, boolean clustered) throws StoreException, IOException {
        return durable == null ? ServiceParts.inMemory(shutdown, limits)
                : ServiceParts.on(durable.open(), shutdown, limits, clustered, journal -> {});
    }
}
