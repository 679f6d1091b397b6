package dev.thalweg.service.internal.accounts;

import com.nimbusds.oauth2.sdk.GeneralException;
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
import java.util.Map;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;

/**
 * Logs users in with a {@link LoginProvider} by redirects alone, for pages that are written for other services: the
 * page to which the user returns receives the session token as the parameter {@code token} of its URL. Blocks.
 */
public final class RedirectLogin {
    private static final String COOKIE = "thalweg-login";
    /* URLs may end up in logs and histories. */
    private static final long URL_SESSION_MILLIS = 900_000;

    private final OneTimeSecrets secrets;
    private final AccountOptions options;
    private final ProviderUsers users;
    private final Sessions sessions;
    private final Callers callers;
    private final String home;
    private final Map<String, ProviderClient> clients = new LinkedHashMap<>();

    /** Why a login failed. */
    public enum Problem {
        /** It has expired, or it was not started in this browser. */
        UNKNOWN_LOGIN,
        /** The provider rejected it, or the user cancelled it. */
        REJECTED,
        /** The provider does not respond as expected. */
        FAILED
    }

    /** The result of a login: a redirect to the page, or a problem. */
    public sealed interface Result {
        /** Sends the browser to the page, which receives {@code token}, or {@code error} if the user has no access. */
        record Redirect(Response response) implements Result {}

        /** @param message of the provider, or one for users */
        record Failure(Problem problem, String message) implements Result {}
    }

    /**
     * @param path of the routes, to which {@code /PROVIDER/callback} is appended for the provider
     * @param home path of the service's own page
     */
    RedirectLogin(AccountStore store, OneTimeSecrets secrets, AccountOptions options, Callers callers,
            LongSupplier clock, String path, String home) {
        this.home = home;
        this.options = options;
        this.callers = callers;
        this.secrets = secrets;
        users = new ProviderUsers(store, options, clock);
        sessions = new Sessions(store, options, clock);
        for (LoginProvider provider : options.providers()) {
            clients.put(provider.id(),
                    new ProviderClient(provider, options.address(path + "/" + provider.id() + "/callback")));
        }
    }

    /** Returns whether the service has a provider. */
    public boolean knows(String provider) {
        return clients.containsKey(provider);
    }

    /**
     * Returns a redirect to the page of a provider.
     *
     * @param page to which the user returns, one of those that the operator allows; null for the service's own
     * @throws AccountException if the page is not allowed, or if the provider does not respond
     */
    public Response start(String provider, @Nullable String page) throws AccountException {
        ProviderClient client = clients.get(provider);
        if (client == null) {
            throw new AccountException(404, "There is no login provider '" + provider + "'");
        }
        URI allowed = page == null ? null : ProviderRoutes.allowed(options, page);
        ProviderClient.Attempt attempt = ProviderClient.Attempt.create();
        String ticket = Secrets.secret("");
        URI login = client.loginPage(attempt);
        try {
            new StartedLogin(provider, attempt, allowed, null, Secrets.hash(ticket)).store(secrets,
                    Purpose.REDIRECT_LOGIN);
        } catch (SQLException e) {
            throw Responses.unavailable(e);
        }
        return redirect(login.toString()).withHeader("set-cookie",
                cookie(ticket, Purpose.REDIRECT_LOGIN.time().toSeconds()));
    }

    /** Receives a user from a provider. */
    public Result complete(Request request, String provider) throws SQLException {
        StartedLogin login = StartedLogin.take(secrets, Purpose.REDIRECT_LOGIN, request);
        ProviderClient client = clients.get(provider);
        if (login == null || client == null || !login.provider().equals(provider)) {
            return new Result.Failure(Problem.UNKNOWN_LOGIN, "This login has expired; start again");
        }
        if (!request.query().containsKey("code")) {
            String error = request.query().getOrDefault("error", "The login was cancelled");
            return new Result.Failure(Problem.REJECTED, request.query().getOrDefault("error_description", error));
        }
        // Otherwise a page could log its visitors in to an account of someone else.
        String ticket = Callers.cookie(request, COOKIE);
        if (ticket == null || !login.ticketHash().equals(Secrets.hash(ticket))) {
            return new Result.Failure(Problem.UNKNOWN_LOGIN, "This login was started elsewhere; start again");
        }
        try {
            User user = users.find(provider, client.profile(login.attempt(), request.query()), null);
            URI page = login.page();
            Sessions.Started session = page == null ? sessions.start(request, user)
                    : sessions.start(request, user, URL_SESSION_MILLIS);
            return new Result.Redirect((page == null
                    ? callers.withCookie(request, redirect(options.address(home).toString()), session.token())
                    : redirect(with(page, "token", session.token()))).withHeader("set-cookie", cookie("", 0)));
        } catch (AccountException e) {
            URI page = login.page() == null ? options.address(home) : login.page();
            return new Result.Redirect(redirect(with(page, "error", "not_authorized")));
        } catch (IOException | GeneralException | ProtocolException e) {
            return new Result.Failure(Problem.FAILED, client.failed(e));
        }
    }

    private static Response redirect(String url) {
        return new Response(302, Map.of(), "").withHeader("location", url).withHeader("referrer-policy",
                "no-referrer");
    }

    private static String with(URI page, String name, String value) {
        return page + (page.getRawQuery() == null ? "?" : "&") + name + "="
                + URLEncoder.encode(value, StandardCharsets.UTF_8);
    }

    /* Browsers must send it when the provider's page redirects to this service. */
    private String cookie(String ticket, long seconds) {
        URI url = options.publicUrl();
        return COOKIE + "=" + ticket + "; Path=/; Max-Age=" + seconds + "; HttpOnly; SameSite=Lax"
                + (url != null && "https".equalsIgnoreCase(url.getScheme()) ? "; Secure" : "");
    }
}
