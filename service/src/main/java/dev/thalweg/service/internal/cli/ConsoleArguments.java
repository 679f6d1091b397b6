package dev.thalweg.service.internal.cli;

import dev.thalweg.embedded.internal.Shutdown;
import dev.thalweg.embedded.internal.Shutdown.Part;
import dev.thalweg.jvm.journal.QueuedJournal;
import dev.thalweg.server.ServerSettings;
import dev.thalweg.server.ThalwegServer;
import dev.thalweg.server.storage.ManagedStore;
import dev.thalweg.service.internal.accounts.Accounts;
import dev.thalweg.service.internal.accounts.Database;
import dev.thalweg.service.internal.console.ConnectedClients;
import dev.thalweg.service.internal.console.Console;
import dev.thalweg.service.internal.console.OtherNodes;
import java.net.URI;
import java.sql.SQLException;
import java.time.Duration;
import java.util.Set;
import java.util.function.IntSupplier;
import javax.sql.DataSource;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;

/** The option for the web console, and the link that is printed until there is an administrator. */
final class ConsoleArguments {
    @Option(names = "--no-console", description = "Switches the web console off.")
    private boolean off;

    private @Nullable Accounts accounts;
    private @Nullable Console console;

    /** Returns whether the service has a console, if it has accounts. */
    boolean enabled() {
        return !off;
    }

    /**
     * Adds the console to the settings of a service.
     *
     * @param configured ids of the tenants in the configuration
     * @param shutdown receives the console
     */
    ServerSettings addTo(ServerSettings settings, Accounts all, ManagedStore documents, Set<String> configured,
            Shutdown shutdown) {
        if (off) {
            return settings;
        }
        Console added = new Console(all, documents, configured);
        shutdown.add(Part.CONSOLE, added);
        accounts = all;
        console = added;
        return added.addTo(settings);
    }

    /** Returns the clients that the console observes, or null without a console. */
    @Nullable
    ConnectedClients clients() {
        return console == null ? null : console.clients();
    }

    /** Called when the service has opened the journal of local-first documents. */
    void read(QueuedJournal journal) {
        if (console != null) {
            console.read(journal);
        }
    }

    /** Called when the service has started. */
    void started(ThalwegServer server) {
        if (console != null) {
            console.observe(server);
        }
    }

    /** Called if the service is a node of a cluster. */
    void share(DataSource tables, IntSupplier nodes) throws SQLException {
        if (console != null) {
            console.share(new OtherNodes(Database.open(tables), nodes, Duration.ofSeconds(3)));
        }
    }

    /**
     * Prints the address of the console, with a code for the first administrator if there is none. The command
     * {@code console-link} uses the same address from now on.
     *
     * @param publicUrl the address of the service in browsers, or null if it is the other one
     */
    void printLink(@Nullable URI publicUrl, String address) throws SQLException {
        if (accounts == null) {
            return;
        }
        String url = publicUrl == null ? address : publicUrl.toString();
        accounts.saveAddress(url);
        System.out.println(accounts.hasAdministrator() ? "The console is at " + page(url)
                : "Open this link within " + Accounts.CODE_TIME.toMinutes() + " minutes to administer the service: "
                        + link(url, accounts.newCode()));
    }

    /** Returns the address of the console of a service. */
    static String page(String url) {
        return url + (url.endsWith("/") ? "" : "/") + "console/";
    }

    /** Returns a link with a one-time code. Browsers do not send the part after '#' to servers. */
    static String link(String url, String code) {
        return page(url) + "#code=" + code;
    }
}
