package dev.thalweg.service.internal.cli;

import dev.thalweg.embedded.internal.Place;
import dev.thalweg.server.storage.StoreException;
import dev.thalweg.service.internal.backup.Copy;
import dev.thalweg.service.internal.backup.Report;
import java.io.IOException;
import java.sql.SQLException;
import java.util.Map;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code copy}: adds the documents of one folder or database to another. */
@Command(name = "copy", mixinStandardHelpOptions = true, sortOptions = false, description = "Copies all documents that the target does not have, or has in an older state. An interrupted copy continues when it is started again. A service can use the source meanwhile, but not the target. Documents that only the target has remain, so use backup for backups.", footer = CopyCommand.DETAILS)
final class CopyCommand extends AdminCommand {
    static final String DETAILS = """

            The accounts include the members of documents and the revocations. Without --accounts, the command says \
            that they were left out.

            A document in the target is not changed if it has another history, newer operations, or a version that \
            was saved or renamed there. The command lists such a document, and ends with status 1. It also lists the \
            documents that only the target has.""";

    @Parameters(index = "0", paramLabel = "SOURCE", description = "Folder of a service or of a backup, or URL of its database.")
    private String source = "";

    @Parameters(index = "1", paramLabel = "TARGET", description = "Folder of a service, or URL of its database; it is created if it is missing.")
    private String target = "";

    @Option(names = "--compare", description = "Compares all documents afterwards.")
    private boolean compare;

    @Option(names = "--accounts", description = "Also copies users, tenants, keys and webhooks. Those of the target are deleted.")
    private boolean accounts;

    @Override
    int run() throws StoreException, IOException, SQLException {
        Place from = place(source);
        Place to = place(target);
        AuditArguments.record("copy",
                Map.of("source", from.toString(), "target", to.toString(), "accounts", "" + accounts));
        Report report = report();
        Copy.run(from, to, accounts, compare, report);
        return report.status();
    }
}
