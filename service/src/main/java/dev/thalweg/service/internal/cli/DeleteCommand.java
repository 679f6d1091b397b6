package dev.thalweg.service.internal.cli;

import dev.thalweg.server.storage.DocumentKey;
import dev.thalweg.server.storage.StoreException;
import dev.thalweg.service.internal.Place;
import dev.thalweg.service.internal.Storage;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.Set;
import picocli.CommandLine.Command;
import picocli.CommandLine.Parameters;

/** {@code delete}: deletes documents permanently. */
@Command(name = "delete", mixinStandardHelpOptions = true, sortOptions = false, description = "Deletes documents permanently, with their history. Backups still contain them. Stop the service before, because it may have a service document in memory.")
final class DeleteCommand extends AdminCommand {
    @Parameters(index = "0", paramLabel = "STORE", description = "Folder of a service, or URL of its database.")
    private String store = "";

    @Parameters(index = "1..*", arity = "1..*", paramLabel = "TENANT/ID", description = "The service documents or local-first documents.")
    private List<String> names = List.of();

    @Override
    int run() throws StoreException, IOException {
        List<DocumentKey> documents = names.stream().map(AdminCommand::document).toList();
        int missing = 0;
        Place place = place(store);
        try (Storage from = Storage.existing(place)) {
            Set<DocumentKey> localFirst = LocalFirstDeletion.run(from.journal(), documents);
            for (DocumentKey document : documents) {
                boolean existed = from.documents().delete(document);
                existed |= localFirst.contains(document);
                System.out.println((existed ? "Deleted " : "There is no document ") + document);
                missing += existed ? 0 : 1;
                if (existed) {
                    AuditArguments.record("delete", Map.of("store", place.toString(), "tenant", document.tenantId(),
                            "document", document.documentId()));
                }
            }
        }
        return missing == 0 ? 0 : 1;
    }
}
