package dev.thalweg.service.internal.backup;

import dev.thalweg.embedded.internal.DataFolder;
import dev.thalweg.embedded.internal.Place;
import dev.thalweg.journals.SqlJournal;
import dev.thalweg.jvm.journal.BlockingJournal;
import dev.thalweg.server.storage.ManagedStore;
import dev.thalweg.server.storage.StoreException;
import dev.thalweg.server.storage.internal.ReadOnlySqlite;
import dev.thalweg.server.storage.internal.sqlite.SqliteDocuments;
import dev.thalweg.service.internal.copy.AccountTables;
import dev.thalweg.service.internal.copy.JournalSnapshot;
import dev.thalweg.service.internal.postgres.PostgresDatabase;
import dev.thalweg.service.internal.postgres.PostgresStore;
import dev.thalweg.service.internal.postgres.SharedTransaction;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * The data in a folder, a backup or a database as it was at one moment, whatever a service writes or deletes later.
 * Nothing is written to the place. Not thread-safe.
 */
/*
 * A database is read in one transaction. A folder has three files, which no operation of a client spans. Its accounts are
 * read last, so that they contain the tenant of each document.
 */
public final class Snapshot implements AutoCloseable {
    /** The folder for temporary files that the system provides. */
    static final Path TEMPORARY = Path.of(System.getProperty("java.io.tmpdir"));

    private final Place place;
    private final Report report;
    private final Deque<AutoCloseable> resources = new ArrayDeque<>();
    private final List<ReadOnlySqlite> files = new ArrayList<>();
    private @Nullable ManagedStore documents;
    private @Nullable Manifest manifest;
    private @Nullable SharedTransaction transaction;
    private @Nullable Path folder;
    /* Whether the service of the folder was stopped normally, so that no write can be incomplete. */
    private boolean stopped;

    private Snapshot(Place place, Report report) {
        this.place = place;
        this.report = report;
    }

    /**
     * Opens a place that a service has used. The checksums of a backup are checked.
     *
     * @param report receives damage
     */
    public static Snapshot open(Place place, Report report) throws StoreException, IOException, SQLException {
        Snapshot snapshot = new Snapshot(place, report);
        try {
            snapshot.documents = switch (place) {
                case Place.Folder named -> snapshot.openFolder(named.path());
                case Place.Database database -> snapshot.openDatabase(database);
            };
            return snapshot;
        } catch (StoreException | IOException | SQLException | RuntimeException e) {
            try (snapshot) {
                throw e;
            }
        }
    }

    private <T extends AutoCloseable> T closedLater(T resource) {
        resources.push(resource);
        return resource;
    }

    private ManagedStore openDatabase(Place.Database place) throws StoreException, SQLException {
        PostgresDatabase database = closedLater(PostgresDatabase.openForReading(place.settings()));
        database.attachments().use(place.bucket());
        SharedTransaction reading = closedLater(SharedTransaction.snapshot(database.pool()));
        transaction = reading;
        return closedLater(new PostgresStore(database, reading));
    }

    private ManagedStore openFolder(Path named) throws StoreException, IOException, SQLException {
        Path data = named;
        if (DataFolder.isBackup(named)) {
            Manifest read = Manifest.read(named);
            manifest = read;
            data = read.folder(named);
            read.check(data).forEach(report::damaged);
        }
        DataFolder.requireUsed(data);
        folder = data;
        stopped = manifest != null || !ReadOnlySqlite.hasWriteAheadLog(data.resolve(DataFolder.DOCUMENTS));
        return closedLater(SqliteDocuments.snapshot(sqlite(data.resolve(DataFolder.DOCUMENTS))));
    }

    private ReadOnlySqlite sqlite(Path file) throws IOException, StoreException {
        try {
            ReadOnlySqlite opened = manifest == null ? ReadOnlySqlite.open(file) : ReadOnlySqlite.immutable(file);
            files.add(closedLater(opened));
            return opened;
        } catch (SQLException e) {
            throw new StoreException("cannot read " + file + ": " + e.getMessage(), e);
        }
    }

    /** Returns the service documents. */
    public ManagedStore documents() {
        return Objects.requireNonNull(documents);
    }

    /** Returns the description of a backup, or null for another place. */
    @Nullable
    Manifest manifest() {
        return manifest;
    }

    /**
     * Opens the other parts as well. This can be called once.
     *
     * @param temporary a folder with space for the local-first documents of a folder
     */
    ServiceData all(Path temporary) throws StoreException, IOException, SQLException {
        if (transaction != null) {
            Connection connection = transaction.connection();
            BlockingJournal journal = AccountTables.exists(connection, "thalweg_stream")
                    ? SqlJournal.postgresql(transaction.source())
                    : new EmptyJournal();
            return new ServiceData(documents(), closedLater(journal),
                    AccountTables.exist(connection) ? connection : null);
        }
        Path data = Objects.requireNonNull(folder);
        if (manifest == null) {
            checkParts(data);
        }
        BlockingJournal journal = closedLater(
                JournalSnapshot.open(data.resolve(DataFolder.LOCAL_FIRST), temporary, (description, incomplete) -> {
                    if (!incomplete || stopped) {
                        report.damaged(description);
                    }
                }));
        Path file = data.resolve(DataFolder.ACCOUNTS);
        Connection accounts = Files.notExists(file) ? null : sqlite(file).connection();
        try {
            return new ServiceData(documents(), journal,
                    accounts != null && AccountTables.exist(accounts) ? accounts : null);
        } catch (SQLException e) {
            throw new StoreException("cannot read " + file + ": " + e.getMessage(), e);
        }
    }

    /* A part that is lost would otherwise look like one that was never used. */
    private void checkParts(Path data) throws IOException {
        Path accounts = data.resolve(DataFolder.ACCOUNTS);
        Path localFirst = data.resolve(DataFolder.LOCAL_FIRST);
        // A service creates its journal before its accounts.
        boolean hasAccounts = Files.exists(accounts);
        String[] journal = localFirst.toFile().list();
        if ((hasAccounts || Files.isSymbolicLink(localFirst)) && (journal == null || journal.length == 0)) {
            report.damaged(localFirst + " is missing, empty or unreadable");
        }
        if (hasAccounts ? Files.size(accounts) == 0 : Files.isSymbolicLink(accounts)) {
            report.damaged(accounts + (hasAccounts ? " is empty" : " is a link to a missing file"));
        }
    }

    /** Does the same for a source, which must not be empty. */
    ServiceData source(Path temporary) throws StoreException, IOException, SQLException {
        ServiceData data = all(temporary);
        if (manifest != null) {
            manifest.damage().forEach(damage -> report.damaged("in the source of the backup: " + damage));
        } else if (!data.isUsed()) {
            throw new StoreException("No service has stored anything in " + place);
        }
        return data;
    }

    /** Reports damage in the structure of SQLite's files, which could hide rows from queries. */
    void checkStructure() {
        for (ReadOnlySqlite file : files) {
            file.damage().forEach(damage -> report.damaged(file.file() + ": " + damage));
        }
    }

    /** Throws if what was read may not be the state of one moment. */
    public void requireUnchanged() throws IOException {
        for (ReadOnlySqlite file : files) {
            file.requireUnchanged();
        }
    }

    @Override
    public void close() throws StoreException {
        Exception failure = null;
        while (!resources.isEmpty()) {
            try {
                resources.pop().close();
            } catch (Exception e) {
                failure = e;
            }
        }
        if (failure != null) {
            throw new StoreException("cannot close " + place + ": " + failure.getMessage(), failure);
        }
    }
}
