package dev.thalweg.server.storage;

import dev.thalweg.server.storage.internal.sqlite.SqliteDocuments;
import java.nio.file.Path;
import org.jspecify.annotations.Nullable;

/** Stores documents in a SQLite database. */
public abstract class SqliteStore implements ManagedStore {
    /** For Thalweg's implementation. */
    protected SqliteStore() {}

    /**
     * Opens the store in a folder, which is created if it is missing. Only one process at a time can use a folder.
     *
     * @throws StoreException also if the previous process crashed and its {@code appends.log} is missing or damaged
     */
    public static SqliteStore open(Path directory) throws StoreException {
        return SqliteDocuments.open(directory);
    }

    /**
     * Opens the store in a folder for reading, even if a service uses it. Writes fail. Messages that a service writes
     * afterwards can be read a second later.
     *
     * @throws StoreException if the folder has no documents
     */
    public static SqliteStore openForReading(Path directory) throws StoreException {
        return SqliteDocuments.openForReading(directory);
    }

    /** Returns the subfolder for the journal of local-first documents, or null if the store was opened for reading. */
    public abstract @Nullable Path localFirstFolder();
}
