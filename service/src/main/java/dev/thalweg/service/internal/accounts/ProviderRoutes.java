package dev.thalweg.service.internal.accounts;

import com.nimbusds.oauth2.sdk.GeneralException;
import dev.thalweg.json.JsonObject;
import dev.thalweg.json.JsonValue;
import dev.thalweg.json.ProtocolException;
import dev.thalweg.server.http.HttpEndpoint.Request;
import dev.thalweg.server.http.HttpEndpoint.Response;
import dev.thalweg.service.internal.accounts.AccountStore.User;
import dev.thalweg.service.internal.accounts.OneTimeSecrets.Purpose;
import java.io.IOException;
import java.net.URI;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.sql.SQLException;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.function.LongSupplier;

/**
 * Routes for logging in with a {@link LoginProvider}:
 *
 * <ol>
 * <li>A page posts {@code {"redirect"}} to {@code login/PROVIDER}. It remembers the returned {@code ticket} and opens
 * the returned {@code url}.
 * <li>The provider sends the user to {@code callback}, which redirects to the page with {@code #login=CODE}, or with
 * {@code #login-error=MESSAGE}.
 * <li>The page posts {@code {"code", "ticket"}} to {@code login/complete} and receives a session, as for a login with a
 * password.
 * </ol>
 *
 * <p>The code is valid for a minute, once, and only with the ticket, so that nobody can be logged in to an account of
 * someone else. Each step can reach another node.
 */
final class ProviderRoutes implements AutoCloseable {
    private final AccountStore store;
    private final OneTimeSecrets secrets;
    private final AccountOptions options;
    private final ProviderUsers users;
    private final LoginThrottle throttle;
    private final Callers callers;
    private final Map<String, ProviderClient> clients = new LinkedHashMap<>();
    /* Waiting for a provider must not occupy the threads of other routes. */
    private final ExecutorService threads = Executors.newVirtualThreadPerTaskExecutor();

    ProviderRoutes(AccountStore store, OneTimeSecrets secrets, AccountOptions options, Callers callers,
            LoginThrottle throttle, LongSupplier clock) {
        this.store = store;
        this.secrets = secrets;
        this.options = options;
        users = new ProviderUsers(store, options, clock);
        this.callers = callers;
        this.throttle = throttle;
        for (LoginProvider provider : options.providers()) {
            ProviderClient client = new ProviderClient(provider, options.address(Accounts.PATH + "/callback"));
            clients.put(provider.id(), client);
            threads.execute(client::check);
        }
    }

    /** Starts a login. */
    CompletionStage<Response> start(Request request, String provider)
            throws AccountException, ProtocolException {
        ProviderClient client = clients.get(provider);
        if (client == null) {
            throw new AccountException(404, "There is no login provider '" + provider + "'; the providers are "
                    + String.join(", ", clients.keySet()));
        }
        JsonObject body = request.json();
        String redirect = body.string("redirect");
        URI allowed = allowed(options, redirect);
        String invitation = body.optionalString("invitation");
        String ticket = Secrets.secret("");
        ProviderClient.Attempt attempt = ProviderClient.Attempt.create();
        return CompletableFuture.supplyAsync(() -> Responses.attempt(() -> {
            URI page = client.loginPage(attempt);
            new StartedLogin(provider, attempt, allowed, invitation == null ? null : Secrets.hash(invitation),
                    Secrets.hash(ticket)).store(secrets, Purpose.LOGIN);
            return Responses.ok(JsonObject.builder().put("url", page.toString()).put("ticket", ticket));
        }), threads);
    }

    /** Returns the page to which a user wants to return, or throws if the operator has not allowed it. */
    static URI allowed(AccountOptions options, String page) throws AccountException {
        return options.redirects().stream().filter(uri -> uri.toString().equals(page)).findAny()
                .orElseThrow(() -> new AccountException(403, "The operator has not allowed redirects to " + page));
    }

    /** Receives a user from the provider. */
    CompletionStage<Response> callback(Request request) throws AccountException, SQLException {
        StartedLogin login = StartedLogin.take(secrets, Purpose.LOGIN, request);
        ProviderClient client = login == null ? null : clients.get(login.provider());
        if (login == null || client == null) {
            throw new AccountException(400, "This login has expired; start again");
        }
        Map<String, String> query = request.query();
        // With a description, the provider may have refused the user for a reason that they need to know.
        if (!query.containsKey("code") && !query.containsKey("error_description")
                && query.getOrDefault("error", "access_denied").equals("access_denied")) {
            return CompletableFuture.completedFuture(failure(login, "The login was cancelled"));
        }
        return CompletableFuture.supplyAsync(() -> {
            try {
                return redirect(login, "login", finish(login, client.profile(login.attempt(), query)));
            } catch (AccountException e) {
                return failure(login, String.valueOf(e.getMessage()));
            } catch (IOException | GeneralException | ProtocolException | SQLException | RuntimeException e) {
                return failure(login, client.failed(e));
            }
        }, threads);
    }

    private static Response failure(StartedLogin login, String message) {
        return redirect(login, "login-error", message);
    }

    /* The value is in the fragment, which browsers do not send to servers. */
    private static Response redirect(StartedLogin login, String name, String value) {
        return new Response(303, Map.of(), "").withHeader("location", login.page() + "#" + name + "="
                + URLEncoder.encode(value, StandardCharsets.UTF_8).replace("+", "%20"))
                .withHeader("referrer-policy", "no-referrer");
    }

    /* Finds or creates the user, and returns the code for the page. */
    private String finish(StartedLogin login, ProviderClient.Profile profile) throws AccountException, SQLException {
        User user = users.find(login.provider(), profile, login.invitationHash());
        String code = Secrets.secret("");
        secrets.add(Purpose.LOGIN_CODE, code, user.id(), JsonObject.of("ticket", JsonValue.of(login.ticketHash())));
        return code;
    }

    /** Returns the user who logged in, for whom a session can be started. */
    User complete(Request request) throws AccountException, ProtocolException, SQLException {
        JsonObject body = request.json();
        String ticket = Secrets.hash(body.string("ticket"));
        LoginThrottle.Attempt attempt = throttle.start(null, callers.address(request));
        OneTimeSecrets.Entry login = secrets.take(Purpose.LOGIN_CODE, body.string("code"));
        String userId = login != null && login.contents().string("ticket").equals(ticket) ? login.userId() : null;
        User user = userId == null ? null : store.user(userId);
        if (user == null) {
            throw new AccountException(401, "This login has expired or was started elsewhere; start again");
        }
        attempt.succeeded();
        return user;
    }

    /** Returns the ids of all providers. */
    List<String> ids() {
        return List.copyOf(clients.keySet());
    }

    @Override
    public void close() {
        threads.shutdownNow();
    }
}
