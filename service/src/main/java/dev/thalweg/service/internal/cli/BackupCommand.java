package dev.thalweg.service.internal.cli;

import dev.thalweg.embedded.internal.DoubtfulSettings;
import dev.thalweg.embedded.internal.Place;
import dev.thalweg.server.storage.StoreException;
import dev.thalweg.service.internal.backup.Backup;
import dev.thalweg.service.internal.backup.Report;
import java.io.IOException;
import java.sql.SQLException;
import java.util.Map;
import picocli.CommandLine.Command;
import picocli.CommandLine.Parameters;

/** {@code backup}: saves all data of a service. */
@Command(name = "backup", mixinStandardHelpOptions = true, sortOptions = false, description = "Saves all documents, accounts, keys and webhooks as they are at one moment. The source is only read, and a service can use it meanwhile. The previous backup in the folder remains until the new one is complete.", footer = BackupCommand.DETAILS)
final class BackupCommand extends AdminCommand {
    static final String DETAILS = """

            The backup has both kinds of documents with their history, named versions and attachments, the records of \
            deletions, users with their sessions, tenants with their keys, and webhooks. Only its owner can open its \
            folder. The service can delete old data meanwhile.

            The disk needs space for the previous backup, the new one, and another copy of a folder's local-first \
            documents. After a failure or a kill, run the command again.

            The previous backup is not replaced if the source is another service, has no accounts although the backup \
            has some, or has new damage. The command then ends with status 1, so that a nightly job with the wrong \
            source destroys nothing. A service is recognized by its id, which copy and restore keep.

            To transfer a backup to a mounted disk, give that backup as the source. The copy has the time of the \
            original, and does not replace a later backup.""";

    @Parameters(index = "0", paramLabel = "SOURCE", description = "Folder of a service, or URL of its database.")
    private String source = "";

    @Parameters(index = "1", paramLabel = "BACKUP", description = "A new or empty folder, or one with an earlier backup of this service.")
    private String backup = "";

    @Override
    int run() throws StoreException, IOException, SQLException {
        Place from = place(source);
        Place.Folder to = Place.Folder.named(backup);
        DoubtfulSettings.checkPath(to.path());
        AuditArguments.record("backup", Map.of("source", from.toString(), "target", to.toString()));
        Report report = report();
        Backup.write(from, to.path(), report);
        return report.status();
    }
}
