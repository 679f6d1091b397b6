package dev.thalweg.service.internal.backup;

import dev.thalweg.embedded.internal.DataFolder;
import dev.thalweg.embedded.internal.Place;
import dev.thalweg.journals.SqlJournal;
import dev.thalweg.jvm.journal.BlockingJournal;
import dev.thalweg.jvm.journal.JournalWrite;
import dev.thalweg.server.storage.StoreException;
import dev.thalweg.server.storage.internal.FolderLock;
import dev.thalweg.server.storage.internal.PrivateFolder;
import dev.thalweg.service.internal.accounts.Database;
import dev.thalweg.service.internal.copy.AccountTables;
import dev.thalweg.service.internal.copy.Streams;
import dev.thalweg.service.internal.postgres.OtherServices;
import dev.thalweg.service.internal.postgres.PostgresDatabase;
import dev.thalweg.service.internal.postgres.PostgresStore;
import dev.thalweg.service.internal.postgres.SharedTransaction;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.List;

/**
 * Creates the data of a service from a backup. The target gets all of it or nothing, and must have no documents, users or
 * tenants of its own.
 */
public final class Restore {
    private static final String UNFINISHED = "restore.part";

    private final Path backup;
    private final Manifest manifest;
    private final Snapshot snapshot;
    private final Place target;
    private final Report report;

    private Restore(Path backup, Manifest manifest, Snapshot snapshot, Place target, Report report) {
        this.backup = backup;
        this.manifest = manifest;
        this.snapshot = snapshot;
        this.target = target;
        this.report = report;
    }

    /** Checks a backup and restores it. A target that has exactly its data already is not changed. */
    public static void run(Path backup, Place target, Report report) throws StoreException, IOException, SQLException {
        Manifest manifest = Manifest.read(backup);
        try (Snapshot snapshot = Snapshot.open(new Place.Folder(backup), report)) {
            if (report.status() != 0) {
                throw new StoreException("Nothing was restored, because the backup is damaged. Use another one, or"
                        + " the command copy with --accounts to save what can still be read");
            }
            if (!manifest.equals(snapshot.manifest())) {
                throw new StoreException("The backup was replaced just now. Run the command again");
            }
            Restore restore = new Restore(backup, manifest, snapshot, target, report);
            boolean changed = switch (target) {
                case Place.Folder folder -> restore.toFolder(folder.path());
                case Place.Database database -> restore.toDatabase(database);
            };
            manifest.damage().forEach(damage -> report.damaged("in the source of the backup: " + damage));
            report.say((changed ? "Restored the backup of " : "The target already has the backup of ")
                    + manifest.created() + ": " + manifest.contents());
        }
    }

    /* Returns false if the target has the data of the backup, and throws if it has other data. */
    private boolean isEmpty(ServiceData existing) throws StoreException, IOException, SQLException {
        Contents contents = existing.contents();
        if (contents.isEmpty()) {
            return true;
        }
        if (contents.equals(manifest.contents()) && snapshot.all(Snapshot.TEMPORARY).isSame(existing)) {
            return false;
        }
        throw notEmpty(contents.toString());
    }

    private StoreException notEmpty(String contents) {
        return new StoreException("Nothing was restored, because " + target + " has " + contents
                + ". Restore to a new folder, database or schema, or move this data away first");
    }

    private boolean toFolder(Path folder) throws StoreException, IOException, SQLException {
        DataFolder.requireNoBackup(folder);
        PrivateFolder.requireOwned(folder);
        PrivateFolder.prepare(folder);
        FolderLock lock = DataFolder.lock(folder);
        try (lock) {
            Path unfinished = folder.resolve(UNFINISHED);
            DataFolder.delete(unfinished);
            DataFolder.finishRestore(folder);
            if (!isEmpty(folder)) {
                return false;
            }
            try {
                for (String name : manifest.files().keySet()) {
                    Path file = unfinished.resolve(name);
                    PrivateFolder.prepare(file.resolve("..").normalize());
                    Files.copy(manifest.folder(backup).resolve(name), file);
                    // The files of a backup may be write-protected.
                    var _ = file.toFile().setWritable(true);
                }
                List<String> problems = manifest.check(unfinished);
                if (!problems.isEmpty()) {
                    throw new StoreException("Nothing was restored, because " + problems.get(0));
                }
                DataFolder.publish(unfinished, folder.resolve(DataFolder.RESTORED));
            } finally {
                DataFolder.delete(unfinished);
            }
            DataFolder.finishRestore(folder);
            return true;
        }
    }

    private boolean isEmpty(Path folder) throws StoreException, IOException, SQLException {
        if (Files.notExists(folder.resolve(DataFolder.DOCUMENTS))) {
            for (String name : List.of(DataFolder.ACCOUNTS, DataFolder.LOCAL_FIRST)) {
                if (Files.exists(folder.resolve(name))) {
                    throw notEmpty(name);
                }
            }
            return true;
        }
        Report damage = new Report(line -> {
        });
        try (Snapshot existing = Snapshot.open(target, damage)) {
            ServiceData data = existing.all(Snapshot.TEMPORARY);
            existing.checkStructure();
            if (damage.status() != 0) {
                throw notEmpty("damaged data (" + damage.damage().get(0) + ")");
            }
            return isEmpty(data);
        }
    }

    private boolean toDatabase(Place.Database place) throws StoreException, IOException, SQLException {
        try (PostgresDatabase database = PostgresDatabase.open(place.settings())) {
            // These create their tables, which a service can also use if they stay empty.
            SqlJournal.postgresql(database.pool()).close();
            var _ = Database.open(database.pool());
            try (SharedTransaction transaction = SharedTransaction.begin(database.pool());
                    Statement statement = transaction.connection().createStatement();
                    PostgresStore documents = new PostgresStore(database, transaction);
                    BlockingJournal journal = SqlJournal.postgresql(transaction.source())) {
                Connection connection = transaction.connection();
                requireNoService(database);
                statement.execute("LOCK TABLE document, thalweg_stream, account_user, account_tenant"
                        + " IN EXCLUSIVE MODE");
                if (!isEmpty(new ServiceData(documents, journal, connection))) {
                    return false;
                }
                // A service that has outlived its database must not mistake a document for another one with its key.
                statement.execute("SELECT setval(pg_get_serial_sequence('document', 'key'),"
                        + " (extract(epoch FROM clock_timestamp()) * 1000000)::bigint)");
                for (String stream : Streams.all(journal)) {
                    var unusedResults = journal.write(List.of(new JournalWrite.Delete(stream)));
                }
                ServiceData from = snapshot.all(Snapshot.TEMPORARY);
                if (from.accounts() != null) {
                    var unusedUsers = AccountTables.replace(from.accounts(), connection);
                }
                from.copyDocuments(documents, journal, report);
                requireNoService(database);
                transaction.commit();
                return true;
            }
        }
    }

    /* It would keep documents, tenants and its id in memory. */
    private void requireNoService(PostgresDatabase database) throws SQLException, StoreException {
        List<String> running = OtherServices.running(database.pool());
        if (!running.isEmpty()) {
            throw new StoreException("Nothing was restored, because a service uses " + target + ": "
                    + String.join(", ", running) + ". Stop all services first");
        }
    }
}
