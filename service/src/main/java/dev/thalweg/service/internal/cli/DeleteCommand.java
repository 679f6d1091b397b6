package dev.thalweg.service.internal.cli;

import dev.thalweg.embedded.internal.DataFolder;
import dev.thalweg.embedded.internal.Place;
import dev.thalweg.embedded.internal.Storage;
import dev.thalweg.server.auth.internal.DocumentIndex;
import dev.thalweg.server.storage.DocumentKey;
import dev.thalweg.server.storage.StoreException;
import dev.thalweg.service.internal.accounts.AccountOptions;
import dev.thalweg.service.internal.accounts.Accounts;
import dev.thalweg.service.internal.copy.AccountTables;
import java.io.IOException;
import java.nio.file.Files;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import javax.sql.DataSource;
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
            List<DocumentKey> deleted = new ArrayList<>();
            for (DocumentKey document : documents) {
                boolean existed = false;
                for (DocumentKey beside : DocumentIndex.beside(from.documents(), document)) {
                    existed |= from.documents().delete(beside);
                }
                existed |= from.documents().delete(document);
                existed |= localFirst.contains(document);
                System.out.println((existed ? "Deleted " : "There is no document ") + document);
                missing += existed ? 0 : 1;
                if (existed) {
                    deleted.add(document);
                    AuditArguments.record("delete", Map.of("store", place.toString(), "tenant", document.tenantId(),
                            "document", document.documentId()));
                }
            }
            if (!(place instanceof Place.Folder folder) || Files.exists(folder.path().resolve(DataFolder.ACCOUNTS))) {
                removeMembers(from.tables(), deleted);
            }
        }
        return missing == 0 ? 0 : 1;
    }

    private static void removeMembers(DataSource tables, List<DocumentKey> deleted) throws StoreException {
        try {
            try (Connection connection = tables.getConnection()) {
                if (AccountTables.count(connection, "account_document") == 0) {
                    return;
                }
            }
            try (Accounts accounts = Accounts.open(tables, AccountOptions.DEFAULT)) {
                for (DocumentKey document : deleted) {
                    accounts.documentDeleted(document.tenantId(), document.documentId());
                }
            }
        } catch (SQLException e) {
            throw new StoreException("cannot remove the members of the deleted documents: " + e.getMessage(), e);
        }
    }
}
