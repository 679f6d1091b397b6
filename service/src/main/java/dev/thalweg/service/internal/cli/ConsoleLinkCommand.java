package dev.thalweg.service.internal.cli;

import dev.thalweg.embedded.internal.DataFolder;
import dev.thalweg.embedded.internal.Place;
import dev.thalweg.embedded.internal.Storage;
import dev.thalweg.server.storage.StoreException;
import dev.thalweg.service.internal.accounts.AccountOptions;
import dev.thalweg.service.internal.accounts.Accounts;
import java.io.IOException;
import java.net.URI;
import java.sql.SQLException;
import java.util.Map;
import javax.sql.DataSource;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code console-link}: prints a link with which the operator becomes an administrator. */
@Command(name = "console-link", mixinStandardHelpOptions = true, sortOptions = false, description = "Prints a link to the web console with which an administrator can set a new password. It is valid once and for ten minutes. The service can be running.")
final class ConsoleLinkCommand extends AdminCommand {
    private static final String DEFAULT_URL = "http://127.0.0.1:7070";

    @Parameters(index = "0", paramLabel = "STORE", description = "Folder of a service, or URL of its database.")
    private String store = "";

    @Option(names = "--public-url", paramLabel = "URL", description = "The address of the service in browsers. Default: the one that it printed at its last start.")
    private @Nullable URI publicUrl;

    @Override
    int run() throws StoreException, IOException {
        Place place = place(store);
        if (place instanceof Place.Folder folder) {
            DataFolder.requireNoBackup(folder.path());
            DataFolder.requireUsed(folder.path());
            return print(place, Storage.accounts(folder.path()));
        }
        try (Storage database = Storage.existing(place)) {
            return print(place, database.tables());
        }
    }

    private int print(Place place, DataSource tables) throws StoreException {
        try (Accounts accounts = Accounts.open(tables, AccountOptions.DEFAULT)) {
            String code = accounts.newCode();
            AuditArguments.record("console-link", Map.of("store", place.toString()));
            String url = publicUrl == null ? accounts.savedAddress() : publicUrl.toString();
            System.out.println(ConsoleArguments.link(url == null ? DEFAULT_URL : url, code));
            return 0;
        } catch (SQLException e) {
            throw new StoreException("the accounts cannot be changed: " + e.getMessage(), e);
        }
    }
}
