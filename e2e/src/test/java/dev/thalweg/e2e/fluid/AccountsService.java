package dev.thalweg.e2e.fluid;

import static org.assertj.core.api.Assertions.assertThat;

import dev.thalweg.driver.ServiceEndpoint;
import dev.thalweg.json.JsonObject;
import dev.thalweg.json.JsonValue;
import dev.thalweg.jvm.SessionTokenProvider;
import dev.thalweg.jvm.ThalwegClient;
import dev.thalweg.replication.MemoryJournal;
import dev.thalweg.server.ServerOptions;
import dev.thalweg.server.ServerSettings;
import dev.thalweg.server.ThalwegServer;
import dev.thalweg.server.storage.internal.MemoryStore;
import dev.thalweg.service.internal.accounts.AccountOptions;
import dev.thalweg.service.internal.accounts.Accounts;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandlers;
import java.nio.file.Path;
import java.util.Locale;
import java.util.Map;
import java.util.function.UnaryOperator;
import org.sqlite.SQLiteDataSource;

/** A service with accounts on a free port, and one tenant with members. All users have the same password. */
final class AccountsService implements AutoCloseable {
    static final String PASSWORD = "correct horse";
    static final String KEY = "administrator-key-with-32-letters";

    private final String tenant;
    private final Accounts accounts;
    private final ThalwegServer server;

    private AccountsService(String tenant, Accounts accounts, ThalwegServer server) {
        this.tenant = tenant;
        this.accounts = accounts;
        this.server = server;
    }

    /**
     * Starts a service.
     *
     * @param folder of the accounts
     * @param members roles by name
     */
    static AccountsService start(Path folder, String tenant, Map<String, String> members) throws Exception {
        return start(folder, tenant, members, options -> options);
    }

    /** Starts a service with other options, for example with pages. */
    static AccountsService start(Path folder, String tenant, Map<String, String> members,
            UnaryOperator<ServerOptions> options) throws Exception {
        SQLiteDataSource database = new SQLiteDataSource();
        database.setUrl("jdbc:sqlite:" + folder.resolve("accounts.db"));
        Accounts accounts = Accounts.open(database, AccountOptions.DEFAULT.withAdministratorKey(KEY));
        ThalwegServer server = ThalwegServer.start(
                accounts.addTo(ServerSettings.of(options.apply(ServerOptions.DEFAULT.withAddress("127.0.0.1", 0)))),
                new MemoryStore(), outcomes -> new MemoryJournal());
        AccountsService service = new AccountsService(tenant, accounts, server);
        service.post("/tenants", "{'id':'" + tenant + "'}");
        for (Map.Entry<String, String> member : members.entrySet()) {
            String id = service.post("/users", "{'email':'" + email(member.getKey()) + "','name':'" + member.getKey()
                    + "','password':'" + PASSWORD + "'}").string("id");
            service.post("/tenants/" + tenant + "/members", "{'user':'" + id + "','role':'" + member.getValue()
                    + "'}");
        }
        return service;
    }

    static String email(String name) {
        return name.toLowerCase(Locale.ROOT) + "@example.org";
    }

    /** Returns the URL with a slash at its end. */
    String address() {
        return server.address();
    }

    int port() {
        return server.port();
    }

    /** Logs in and returns a client. */
    ThalwegClient client(String name) {
        return ThalwegClient.at(ServiceEndpoint.at(address(), tenant),
                SessionTokenProvider.login(address(), email(name), PASSWORD).join());
    }

    private JsonObject post(String path, String body) throws Exception {
        HttpResponse<String> response = HttpClient.newHttpClient().send(
                HttpRequest.newBuilder(URI.create(address() + "api/accounts" + path))
                        .header("Authorization", "Bearer " + KEY)
                        .POST(BodyPublishers.ofString(body.replace('\'', '"'))).build(),
                BodyHandlers.ofString());
        assertThat(response.statusCode()).as(response.body()).isEqualTo(201);
        return (JsonObject) JsonValue.parse(response.body());
    }

    @Override
    public void close() throws Exception {
        server.close();
        accounts.close();
    }
}
