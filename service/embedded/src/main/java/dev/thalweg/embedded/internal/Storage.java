package dev.thalweg.embedded.internal;

import dev.thalweg.journals.SqlJournal;
import dev.thalweg.jvm.internal.SafeLog;
import dev.thalweg.jvm.journal.BlockingJournal;
import dev.thalweg.jvm.journal.FileJournal;
import dev.thalweg.server.storage.ManagedStore;
import dev.thalweg.server.storage.SqliteStore;
import dev.thalweg.server.storage.StoreException;
import dev.thalweg.server.storage.internal.FolderLock;
import dev.thalweg.server.storage.internal.PrivateFolder;
import dev.thalweg.service.internal.postgres.PoolUsage;
import dev.thalweg.service.internal.postgres.PostgresDatabase;
import dev.thalweg.service.internal.postgres.PostgresSettings;
import dev.thalweg.service.internal.postgres.PostgresStore;
import dev.thalweg.service.internal.postgres.Statistics;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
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

    /* Identifies the creation of the index among the advisory locks of a database. */
    private static final long INDEXING = 0x7468_616c_696e_6478L;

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

    /** Opens a folder or a database, and creates what is missing. */
    public static Storage open(Place place) throws StoreException {
        return switch (place) {
            case Place.Folder folder -> folder(folder.path());
            case Place.Database named -> {
                PostgresDatabase opened = PostgresDatabase.open(named.settings());
                opened.attachments().use(named.bucket());
                yield database(opened);
            }
        };
    }

    /** Opens a folder or a database that a service has used. */
    public static Storage existing(Place place) throws StoreException {
        switch (place) {
            case Place.Folder folder -> {
                prepare(folder.path());
                DataFolder.requireUsed(folder.path());
            }
            case Place.Database database -> PostgresDatabase.openForReading(database.settings()).close();
        }
        return open(place);
    }

    /** Opens a folder, which is created if it is missing. Only one process can do this at a time. */
    public static Storage folder(Path folder) throws StoreException {
        DoubtfulSettings.checkPath(folder);
        prepare(folder);
        return new Storage(SqliteStore.open(folder), () -> {
            Path localFirst = folder.resolve(DataFolder.LOCAL_FIRST);
            PrivateFolder.prepare(localFirst);
            return FileJournal.open(localFirst,
                    (file, from, length, reason) -> SafeLog.of(Storage.class)
                            .log(System.Logger.Level.WARNING, file + ", byte " + from + ": " + reason));
        }, accounts(folder), null);
    }

    private static void prepare(Path folder) throws StoreException {
        DataFolder.requireNoBackup(folder);
        try {
            PrivateFolder.requireOwned(folder);
            if (Files.exists(folder.resolve(DataFolder.RESTORED))) {
                FolderLock lock = DataFolder.lock(folder);
                try (lock) {
                    DataFolder.finishRestore(folder);
                }
            }
        } catch (IOException e) {
            throw new StoreException(String.valueOf(e.getMessage()), e);
        }
    }

    /** Returns connections for the accounts of a folder, which can be changed while a service uses it. */
    public static DataSource accounts(Path folder) {
        SQLiteDataSource accounts = new SQLiteDataSource();
        accounts.setUrl("jdbc:sqlite:" + folder.resolve(DataFolder.ACCOUNTS));
        return accounts;
    }

    /** Opens a database and creates missing tables. */
    public static Storage database(PostgresSettings settings) throws StoreException {
        return database(PostgresDatabase.open(settings));
    }

    /** Uses a database, and closes it in the end. */
    public static Storage database(PostgresDatabase database) throws StoreException {
        PostgresStore documents;
        try {
            documents = new PostgresStore(database);
        } catch (StoreException e) {
            database.close();
            throw e;
        }
        return new Storage(documents, () -> {
            SqlJournal journal = SqlJournal.postgresql(database.pool());
            indexNames(database.pool());
            Statistics.disable(database.pool());
            return journal;
        }, database.pool(), database);
    }

    /* Pages of local-first documents are sorted by code point, which the index of the journal may not be. */
    private static void indexNames(DataSource source) {
        try (Connection connection = source.getConnection(); Statement statement = connection.createStatement()) {
            try (ResultSet missing = statement
                    .executeQuery("SELECT 1 WHERE to_regclass('thalweg_stream_order') IS NULL")) {
                if (!missing.next()) {
                    return;
                }
            }
            statement.execute("DO $$ BEGIN PERFORM pg_advisory_xact_lock(" + INDEXING + "); CREATE INDEX IF NOT EXISTS"
                    + " thalweg_stream_order ON thalweg_stream (name COLLATE \"C\"); END $$");
        } catch (SQLException e) {
            SafeLog.of(Storage.class).log(System.Logger.Level.WARNING,
                    "Lists of documents may be slow, because an index cannot be created: {0}", e.getMessage());
        }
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

    /** Returns whether other processes can use the data at the same time. */
    public boolean shared() {
        return database != null;
    }

    /** Returns the use of the service's own pool of connections, or null without one. */
    public @Nullable PoolUsage poolUsage() {
        return database == null ? null : database.poolUsage();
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
