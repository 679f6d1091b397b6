package dev.thalweg.service.internal.accounts;

import static org.assertj.core.api.Assertions.assertThat;

import dev.thalweg.json.JsonArray;
import dev.thalweg.json.JsonObject;
import dev.thalweg.json.JsonString;
import dev.thalweg.json.JsonValue;
import dev.thalweg.replication.MemoryJournal;
import dev.thalweg.server.ServerOptions;
import dev.thalweg.server.ServerSettings;
import dev.thalweg.server.ThalwegServer;
import dev.thalweg.server.auth.Tenants;
import dev.thalweg.server.storage.internal.MemoryStore;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandlers;
import java.nio.file.Path;
import java.sql.SQLException;
import java.util.Locale;
import java.util.Map;
import java.util.concurrent.atomic.AtomicLong;
import javax.sql.DataSource;

/** A service with accounts on a free port, whose clock a test can advance. */
final class TestService implements AutoCloseable {
    static final String ADMINISTRATOR = "administrator-key-with-32-letters";
    static final String PASSWORD = "correct horse";

    /* Logins are quicker with less memory. */
    private static final int HASH_KIB = 256;

    private static final HttpClient HTTP = HttpClient.newHttpClient();

    private final AtomicLong ahead = new AtomicLong();
    private final Accounts accounts;
    private final ThalwegServer server;

    /** A response with its decoded body. */
    record Reply(int status, JsonObject body, HttpResponse<String> response) {
        String text(String name) {
            assertThat(body.get(name)).as(body.toJson()).isInstanceOf(JsonString.class);
            return ((JsonString) body.get(name)).value();
        }

        /** Checks the status and returns this. */
        Reply is(int expected) {
            assertThat(status).as(body.toJson()).isEqualTo(expected);
            return this;
        }
    }

    TestService(Path folder, AccountOptions options) throws Exception {
        this(folder, options, 0);
    }

    TestService(Path folder, AccountOptions options, int port) throws Exception {
        this(SqliteAccountStoreTest.sqlite(folder), options, port);
    }

    TestService(DataSource database, AccountOptions options, int port) throws Exception {
        accounts = Accounts.open(database, options.withAdministratorKey(ADMINISTRATOR), HASH_KIB,
                () -> System.currentTimeMillis() + ahead.get());
        ServerOptions plain = ServerOptions.DEFAULT.withAddress("127.0.0.1", port)
                .withTenants(Tenants.of(Map.of("fixed/eu", "a-fixed-key")));
        server = ThalwegServer.start(accounts.addTo(ServerSettings.of(plain)), new MemoryStore(),
                outcomes -> new MemoryJournal());
    }

    String address() {
        return server.address();
    }

    Accounts accounts() {
        return accounts;
    }

    String newCode() throws SQLException {
        return accounts.newCode();
    }

    void advance(long millis) {
        ahead.addAndGet(millis);
    }

    /**
     * Sends a request.
     *
     * @param token of a session, or empty
     * @param body JSON with apostrophes instead of quotation marks, or empty
     * @param headers additional names and values
     */
    Reply call(String method, String path, String token, String body, String... headers) throws Exception {
        HttpRequest.Builder request = HttpRequest.newBuilder(URI.create(address() + "api/accounts" + path))
                .method(method, body.isEmpty() ? BodyPublishers.noBody()
                        : BodyPublishers.ofString(body.replace('\'', '"')));
        if (!token.isEmpty()) {
            request.header("Authorization", "Bearer " + token);
        }
        if (headers.length > 0) {
            request.headers(headers);
        }
        HttpResponse<String> response = HTTP.send(request.build(), BodyHandlers.ofString());
        return new Reply(response.statusCode(), (JsonObject) JsonValue.parse(response.body()), response);
    }

    /** Creates a user with {@link #PASSWORD} and returns their id. */
    String user(String name) throws Exception {
        return call("POST", "/users", ADMINISTRATOR, "{'email':'" + email(name) + "','name':'" + name
                + "','password':'" + PASSWORD + "'}").is(201).text("id");
    }

    static String email(String name) {
        return name.toLowerCase(Locale.ROOT) + "@example.org";
    }

    /** Logs in and returns the token of the session. */
    String login(String name) throws Exception {
        return call("POST", "/login", "", "{'email':'" + email(name) + "','password':'" + PASSWORD + "'}").is(200)
                .text("session");
    }

    /** Creates a tenant with members and returns its keys. */
    JsonArray tenant(String id, String... usersAndRoles) throws Exception {
        JsonArray keys = call("POST", "/tenants", ADMINISTRATOR, "{'id':'" + id + "'}").is(201).body().array("keys");
        for (int i = 0; i < usersAndRoles.length; i += 2) {
            call("POST", "/tenants/" + id + "/members", ADMINISTRATOR,
                    "{'user':'" + usersAndRoles[i] + "','role':'" + usersAndRoles[i + 1] + "'}").is(201);
        }
        return keys;
    }

    @Override
    public void close() throws Exception {
        server.close();
        accounts.close();
    }
}
