package dev.thalweg.service.internal.levee;

import static dev.thalweg.server.internal.http.route.Permission.ANYONE;

import dev.thalweg.server.http.HttpEndpoint.Request;
import dev.thalweg.server.http.HttpEndpoint.Response;
import dev.thalweg.server.internal.http.route.RouteTable;
import dev.thalweg.service.internal.accounts.Accounts;
import dev.thalweg.service.internal.accounts.RedirectLogin;
import dev.thalweg.service.internal.console.Console;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;

/** Levee's routes for logging in with GitHub and other providers. */
final class ProviderLogins {
    static final String PATH = "/auth";
    /* Levee always has this provider, but it may lack the configuration. */
    private static final String GITHUB = "github";

    private final RedirectLogin logins;

    ProviderLogins(Accounts accounts) {
        logins = accounts.redirectLogin(PATH, Console.PAGES + "/");
    }

    void addTo(RouteTable<LeveeRoutes.Handler> table) {
        table.add("GET", "/{provider}", ANYONE, call -> respond(call, false))
                .add("GET", "/{provider}/callback", ANYONE, call -> respond(call, true));
    }

    private CompletionStage<Response> respond(LeveeRoutes.Call call, boolean returns) {
        Request request = call.request();
        String provider = call.match().parameter("provider");
        if (!logins.knows(provider) && !(returns && provider.equals(GITHUB))) {
            return CompletableFuture.completedFuture(provider.equals(GITHUB)
                    ? Answers.error(500, "oauth_not_configured", "The service has no login with GitHub")
                    : Answers.error(404, "unknown_provider", "There is no login provider '" + provider + "'"));
        }
        return Answers.later(() -> returns ? completed(logins.complete(request, provider))
                : logins.start(provider, request.query().get("redirect_url")));
    }

    private static Response completed(RedirectLogin.Result result) {
        return switch (result) {
            case RedirectLogin.Result.Redirect redirect -> redirect.response();
            case RedirectLogin.Result.Failure failure -> Answers.error(401, switch (failure.problem()) {
                case UNKNOWN_LOGIN -> "state_invalid";
                case REJECTED -> "oauth_failed";
                case FAILED -> "auth_failed";
            }, failure.message());
        };
    }
}
