package dev.thalweg.service.internal.accounts;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.thalweg.server.http.HttpEndpoint.Request;
import dev.thalweg.server.http.HttpEndpoint.Response;
import dev.thalweg.service.internal.accounts.RedirectLogin.Problem;
import dev.thalweg.service.internal.accounts.RedirectLogin.Result;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse.BodyHandlers;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Logs in with a provider on the loopback interface. */
class RedirectLoginTest {
    private static final String PAGE = "http://localhost:9/page?a=b";

    @TempDir
    Path folder;

    private TestProvider provider;
    private TestService service;
    private RedirectLogin logins;

    @BeforeEach
    void start() throws Exception {
        provider = new TestProvider();
        open(true);
    }

    private void open(boolean registration) throws Exception {
        URI address = URI.create(provider.address());
        service = new TestService(folder, AccountOptions.DEFAULT.withRegistration(registration)
                .withProxies(URI.create("https://docs.example.org"), 0)
                .withProviders(List.of(new LoginProvider.GitHub("github", address, address, TestProvider.CLIENT,
                        TestProvider.SECRET)), Set.of(URI.create(PAGE))));
        logins = service.accounts().redirectLogin("/auth", "/console/");
    }

    @AfterEach
    void stop() throws Exception {
        service.close();
        provider.close();
    }

    private static String header(Response response, String name) {
        return response.headers().get(name).get(0);
    }

    /* Returns what the browser sends when the provider redirects it. */
    private static Request returning(Response started) throws Exception {
        String callback = HttpClient.newHttpClient().send(HttpRequest.newBuilder(URI.create(header(started,
                "location"))).build(), BodyHandlers.ofString()).headers().firstValue("location").orElseThrow();
        assertThat(callback).startsWith("https://docs.example.org/auth/github/callback?");
        assertThat(header(started, "set-cookie")).contains("HttpOnly; SameSite=Lax; Secure");
        return request(TestProvider.parameters(callback.substring(callback.indexOf('?') + 1)),
                header(started, "set-cookie").split(";", 2)[0]);
    }

    private static Request request(Map<String, String> query, String cookie) {
        return new Request("GET", List.of("github", "callback"), query, Map.of("cookie", cookie), "", "127.0.0.1");
    }

    @Test
    void thePageReceivesASessionToken() throws Exception {
        Result result = logins.complete(returning(logins.start("github", PAGE)), "github");
        assertThat(result).isInstanceOfSatisfying(Result.Redirect.class, redirect -> {
            String location = header(redirect.response(), "location");
            assertThat(location).startsWith(PAGE + "&token=ses_");
            assertThat(header(redirect.response(), "referrer-policy")).isEqualTo("no-referrer");
        });
        String location = header(((Result.Redirect) result).response(), "location");
        String token = location.substring(location.indexOf("ses_"));
        assertThat(service.call("GET", "/me", token, "").is(200).body().object("user").string("name"))
                .isEqualTo("ada");
        // URLs may end up in logs and histories.
        assertThat(service.call("GET", "/sessions", token, "").is(200).body().array("sessions").toJson())
                .satisfies(sessions -> assertThat(Long.parseLong(sessions.replaceAll(".*\"expires\":(\\d+).*", "$1")))
                        .isLessThanOrEqualTo(System.currentTimeMillis() + 900_000));
    }

    @Test
    void theServicesOwnPageUsesACookie() throws Exception {
        Result result = logins.complete(returning(logins.start("github", null)), "github");
        assertThat(result).isInstanceOfSatisfying(Result.Redirect.class, redirect -> {
            assertThat(header(redirect.response(), "location")).isEqualTo("https://docs.example.org/console/");
            assertThat(header(redirect.response(), "set-cookie")).startsWith("thalweg-session=ses_");
        });
    }

    @Test
    void aLoginWorksOnceInTheSameBrowserAndInTime() throws Exception {
        Request request = returning(logins.start("github", PAGE));
        assertThat(logins.complete(request(request.query(), "thalweg-login=other"), "github"))
                .isEqualTo(new Result.Failure(Problem.UNKNOWN_LOGIN, "This login was started elsewhere; start again"));
        Result expired = new Result.Failure(Problem.UNKNOWN_LOGIN, "This login has expired; start again");
        assertThat(logins.complete(request, "github")).isEqualTo(expired);
        Request late = returning(logins.start("github", PAGE));
        service.advance(Duration.ofMinutes(10).toMillis());
        assertThat(logins.complete(late, "github")).isEqualTo(expired);
    }

    @Test
    void reportsWhatFailed() throws Exception {
        assertThatThrownBy(() -> logins.start("github", "https://other.example.org/"))
                .hasMessageContaining("https://other.example.org/");
        assertThatThrownBy(() -> logins.start("other", PAGE)).hasMessageContaining("'other'");
        Request request = returning(logins.start("github", PAGE));
        String state = request.query().get("state");
        assertThat(logins.complete(request(Map.of("state", state, "error", "access_denied"), ""), "github"))
                .isEqualTo(new Result.Failure(Problem.REJECTED, "access_denied"));
        Request forged = returning(logins.start("github", PAGE));
        assertThat(logins.complete(request(Map.of("state", forged.query().get("state"), "code", "wrong"),
                forged.headers().get("cookie")), "github"))
                .isEqualTo(new Result.Failure(Problem.FAILED,
                        "The login with github failed: invalid_request (incorrect request)"));
    }

    @Test
    void aLoginIsCompletedByAnotherService() throws Exception {
        Request request = returning(logins.start("github", PAGE));
        service.close();
        open(true);
        assertThat(logins.complete(request, "github")).isInstanceOfSatisfying(Result.Redirect.class,
                redirect -> assertThat(header(redirect.response(), "location")).startsWith(PAGE + "&token=ses_"));
    }

    @Test
    void newUsersNeedAnInvitationWhenRegistrationIsOff() throws Exception {
        service.close();
        open(false);
        assertThat(logins.complete(returning(logins.start("github", PAGE)), "github"))
                .isInstanceOfSatisfying(Result.Redirect.class, redirect -> assertThat(header(redirect.response(),
                        "location")).isEqualTo(PAGE + "&error=not_authorized"));
    }
}
