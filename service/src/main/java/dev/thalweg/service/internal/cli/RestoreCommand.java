package dev.thalweg.service.internal.cli;

import dev.thalweg.embedded.internal.Place;
import dev.thalweg.server.storage.StoreException;
import dev.thalweg.service.internal.backup.Report;
import dev.thalweg.service.internal.backup.Restore;
import java.io.IOException;
import java.sql.SQLException;
import java.util.Map;
import picocli.CommandLine.Command;
import picocli.CommandLine.Parameters;

/** {@code restore}: creates the data of a service from a backup. */
@Command(name = "restore", mixinStandardHelpOptions = true, sortOptions = false, description = "Checks a backup and restores all of it, or nothing. The target must have no documents, users or tenants, and no service may use it meanwhile.", footer = RestoreCommand.DETAILS)
final class RestoreCommand extends AdminCommand {
    static final String DETAILS = """

            The command never overwrites or merges data. After a failure or a kill, run it again. If the target \
            already has exactly the data of the backup, it ends with status 0.""";

    @Parameters(index = "0", paramLabel = "BACKUP", description = "Folder that was written by backup.")
    private String backup = "";

    @Parameters(index = "1", paramLabel = "TARGET", description = "Folder for the service, which is created if it is missing, or URL of its database.")
    private String target = "";

    @Override
    int run() throws StoreException, IOException, SQLException {
        Place.Folder from = Place.Folder.named(backup);
        Place to = place(target);
        AuditArguments.record("restore", Map.of("source", from.toString(), "target", to.toString()));
        Report report = report();
        Restore.run(from.path(), to, report);
        return report.status();
    }
}
