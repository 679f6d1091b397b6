package dev.thalweg.service.internal;

import dev.thalweg.journals.SqlJournal;
import dev.thalweg.jvm.journal.BlockingJournal;
import dev.thalweg.jvm.journal.FileJournal;
import dev.thalweg.server.storage.ManagedStore;
import dev.thalweg.server.storage.PrivateFolder;
import dev.thalweg.server.storage.SqliteStore;
import dev.thalweg.server.storage.StoreException;
import dev.thalweg.service.copy.JournalSnapshot;
import dev.thalweg.service.postgres.PostgresDatabase;
import dev.thalweg.service.postgres.PostgresSettings;
import dev.thalweg.service.postgres.PostgresStore;
import java.io.IOException;
import java.nio.file.Path;
import javax.sql.DataSource;
import org.jspecify.annotations.Nullable;
import org.sqlite.SQLiteDataSource;

/** The documents of a service, in a folder or in a PostgreSQL database. */
public final class Storage implements AutoCloseable {
    /** Opens the journal when it is needed. */
    @FunctionalInterface
    private interface Opener {
        BlockingJournal open() throws IOException;
    }

    private final ManagedStore documents;
    private final Opener opener;
    private final DataSource tables;
    private final @Nullable PostgresDatabase database;
    private @Nullable BlockingJournal journal;

    private Storage(ManagedStore documents, Opener opener, DataSource tables, @Nullable PostgresDatabase database) {
        this.documents = documents;
        this.opener = opener;
        this.tables = tables;
        this.database = database;
    }

    /** Opens a folder, which is created if it is missing. Only one process can do this at a time. */
    public static Storage folder(Path folder) throws StoreException {
        try {
            PrivateFolder.requireOwned(folder);
        } catch (IOException e) {
            throw new StoreException(String.valueOf(e.getMessage()), e);
        }
        return new Storage(SqliteStore.open(folder), () -> {
            Path localFirst = folder.resolve("local-first");
            PrivateFolder.prepare(localFirst);
            return FileJournal.open(localFirst, (file, from, length, reason) -> System.err
                    .println(file + ", byte " + from + ": " + reason));
        }, accounts(folder), null);
    }

    /** Opens a folder for reading, even if a service uses it. */
    public static Storage readOnly(Path folder) throws StoreException {
        return new Storage(SqliteStore.openForReading(folder),
                () -> JournalSnapshot.open(folder.resolve("local-first")), accounts(folder), null);
    }

    private static DataSource accounts(Path folder) {
        SQLiteDataSource accounts = new SQLiteDataSource();
        accounts.setUrl("jdbc:sqlite:" + folder.resolve("accounts.sqlite"));
        return accounts;
    }

    /** Opens a database and creates missing tables. */
    public static Storage database(PostgresSettings settings) throws StoreException {
        PostgresDatabase database = PostgresDatabase.open(settings);
        return new Storage(new PostgresStore(database), () -> SqlJournal.postgresql(database.pool()),
                database.pool(), database);
    }

    /** Returns the service documents. */
    public ManagedStore documents() {
        return documents;
    }

    /** Returns the local-first documents. */
    public BlockingJournal journal() throws IOException {
        BlockingJournal opened = journal;
        if (opened == null) {
            opened = opener.open();
            journal = opened;
        }
        return opened;
    }

    /** Returns connections for the tables of accounts. */
    public DataSource tables() {
        return tables;
    }

    @Override
    public void close() throws StoreException, IOException {
        try {
            documents.close();
        } finally {
            closeOthers();
        }
    }

    private void closeOthers() throws IOException {
        try {
            if (journal != null) {
                journal.close();
            }
        } finally {
            if (database != null) {
                database.close();
            }
        }
    }
}
