package dev.thalweg.service.internal.cli;

import dev.thalweg.embedded.internal.Place;
import dev.thalweg.embedded.internal.Storage;
import dev.thalweg.server.storage.DocumentKey;
import dev.thalweg.server.storage.StoreException;
import dev.thalweg.service.internal.backup.Repair;
import dev.thalweg.service.internal.backup.Report;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import picocli.CommandLine.Command;
import picocli.CommandLine.Parameters;

/** {@code repair}: rebuilds documents that clients cannot load. */
@Command(name = "repair", mixinStandardHelpOptions = true, sortOptions = false, description = "Rebuilds damaged service documents from their last good summary and the operations since. They keep their ids, members and history.", footer = RepairCommand.DETAILS)
final class RepairCommand extends AdminCommand {
    static final String DETAILS = """

            The command stores the result as a new summary, and checks that summary. The damaged summaries are then \
            not listed as versions. An invalid operation is left out and printed. The other operations of its batch \
            are kept.

            The command leaves a document unchanged and ends with status 1 if retention has deleted its last intact \
            summary, or if later operations change data that only Fluid's clients know. It still repairs the other \
            documents. It also ends with status 1 if an attachment or an earlier version stays damaged.""";

    @Parameters(index = "0", paramLabel = "STORE", description = "Folder of a stopped service, or URL of a database.")
    private String store = "";

    @Parameters(index = "1..*", arity = "1..*", paramLabel = "TENANT/ID", description = "The service documents that verify has named.")
    private List<String> names = List.of();

    @Override
    int run() throws StoreException, IOException {
        List<DocumentKey> documents = names.stream().map(AdminCommand::document).toList();
        Report report = report();
        Place place = place(store);
        try (Storage storage = Storage.existing(place)) {
            for (DocumentKey document : documents) {
                if (new Repair(storage.documents(), document).run(report)) {
                    AuditArguments.record("repair", Map.of("store", place.toString(), "tenant", document.tenantId(),
                            "document", document.documentId()));
                }
            }
        }
        return report.status();
    }
}
