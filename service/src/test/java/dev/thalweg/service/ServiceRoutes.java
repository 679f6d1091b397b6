package dev.thalweg.service;

import static org.assertj.core.api.Assertions.assertThat;

import dev.thalweg.server.ServerOptions;
import dev.thalweg.server.ServerSettings;
import dev.thalweg.server.internal.http.rest.HealthRoute;
import dev.thalweg.server.internal.http.rest.RestRoutes;
import dev.thalweg.server.internal.http.rest.SyncRoutes;
import dev.thalweg.server.internal.http.route.DeclaredRoutes;
import dev.thalweg.server.internal.http.route.Route;
import dev.thalweg.server.storage.internal.MemoryStore;
import dev.thalweg.service.internal.ApiDocument;
import dev.thalweg.service.internal.accounts.AccountOptions;
import dev.thalweg.service.internal.accounts.Accounts;
import dev.thalweg.service.internal.console.Console;
import dev.thalweg.service.internal.levee.LeveeAccounts;
import dev.thalweg.service.internal.operations.Metrics;
import dev.thalweg.service.internal.webhooks.WebhookOptions;
import dev.thalweg.service.internal.webhooks.Webhooks;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.sqlite.SQLiteDataSource;

/** Collects the declarations from the route tables of a service with all parts. */
public final class ServiceRoutes {
    private ServiceRoutes() {}

    /**
     * Returns the routes on the port of clients, with their complete paths.
     *
     * @param folder for a database, which is not used otherwise
     */
    public static List<Route> declared(Path folder) throws Exception {
        SQLiteDataSource database = new SQLiteDataSource();
        database.setUrl("jdbc:sqlite:" + folder.resolve("routes.sqlite"));
        List<Route> all = new ArrayList<>(HealthRoute.routes());
        all.addAll(RestRoutes.routes());
        all.addAll(SyncRoutes.routes());
        try (MemoryStore store = new MemoryStore(1_000_000);
                Metrics metrics = new Metrics();
                Accounts accounts = Accounts.open(database, AccountOptions.DEFAULT);
                Webhooks webhooks = Webhooks.open(database, store, WebhookOptions.DEFAULT, metrics);
                Console console = new Console(accounts, store, Set.of())) {
            ServerSettings settings = ServerSettings.of(ServerOptions.DEFAULT).withEndpoint(ApiDocument.PATH,
                    new ApiDocument());
            settings = console.addTo(accounts.addTo(settings, Map.of(Webhooks.PATH, webhooks.endpoint())));
            LeveeAccounts.addTo(settings, accounts, store, null).endpoints().forEach((prefix, endpoint) -> {
                assertThat(endpoint).as(prefix).isInstanceOf(DeclaredRoutes.class);
                ((DeclaredRoutes) endpoint).routes().forEach(route -> all.add(route.below(prefix)));
            });
        }
        return all;
    }
}
