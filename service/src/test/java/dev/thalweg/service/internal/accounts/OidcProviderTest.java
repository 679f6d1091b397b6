package dev.thalweg.service.internal.accounts;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.abort;

import dev.thalweg.service.internal.accounts.TestService.Reply;
import dev.thalweg.testkit.peers.NotInstalledException;
import dev.thalweg.testkit.peers.NpmProject;
import dev.thalweg.testkit.process.ChildProcess;
import dev.thalweg.testkit.process.ProcessCommand;
import java.net.CookieManager;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandlers;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Logs in with the npm package oidc-provider, at two services that share a database. */
@Tag("processes")
@Tag("deep")
class OidcProviderTest {
    /* The address of a load balancer. It receives no requests: the test chooses a node for each. */
    private static final String SITE = "http://127.0.0.1:9/";
    private static final String PAGE = SITE + "page";
    private static final String SECRET = "a secret that is long enough for HMAC with SHA-256";
    private static final List<String> ALGORITHMS = List.of("rs256", "ps256", "es256", "hs256");

    @TempDir
    Path folder;

    @Test
    void eachStepCanReachAnotherNode() throws Exception {
        Path project;
        try {
            project = NpmProject.install("e2e/login");
        } catch (NotInstalledException e) {
            project = abort(e.getMessage());
        }
        try (ChildProcess provider = ProcessCommand.of("node", "provider.mjs", SITE + "api/accounts/callback", SECRET)
                .folder(project).start()) {
            AccountOptions options = options(provider.awaitLine("issuer "));
            try (TestService one = new TestService(folder, options);
                    TestService other = new TestService(folder, options)) {
                for (String id : ALGORITHMS) {
                    Reply begun = begin(one, id);
                    Map<String, String> result = land(begun, other);
                    assertThat(result).as(id).containsOnlyKeys("login");
                    String body = "{'code':'" + result.get("login") + "','ticket':'" + begun.text("ticket") + "'}";
                    // This provider has the name only at its UserInfo endpoint.
                    assertThat(one.call("POST", "/login/complete", "", body).is(200).body().object("user")
                            .string("name")).isEqualTo("Grace Hopper");
                    other.call("POST", "/login/complete", "", body).is(401);
                }
                assertThat(land(begin(one, "no-profile"), other).get("login-error"))
                        .startsWith("The login with no-profile failed: invalid_scope (");
                assertThat(land(begin(one, "other-secret"), other).get("login-error"))
                        .startsWith("The login with other-secret failed: invalid_client (");
                assertThat(land(begin(one, "unassigned"), other).get("login-error"))
                        .endsWith("access_denied (not assigned to this application)");
            }
        }
    }

    private static AccountOptions options(String issuer) {
        List<LoginProvider> providers = new ArrayList<>();
        for (List<String> ids : List.of(ALGORITHMS, List.of("no-profile", "other-secret", "unassigned"))) {
            // The provider's own issuer has no slash at its end.
            ids.forEach(id -> providers.add(new LoginProvider.OpenId(id, URI.create(issuer + "/"), id, SECRET)));
        }
        return AccountOptions.DEFAULT.withRegistration(true).withProxies(URI.create(SITE), 0).withProviders(providers,
                Set.of(URI.create(PAGE)));
    }

    private static Reply begin(TestService node, String id) throws Exception {
        return node.call("POST", "/login/" + id, "", "{'redirect':'" + PAGE + "'}").is(200);
    }

    /* Follows redirects as a new browser does, and returns the parameters that the page receives. */
    private static Map<String, String> land(Reply begun, TestService node) throws Exception {
        try (HttpClient browser = HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1)
                .cookieHandler(new CookieManager()).build()) {
            String url = begun.text("url");
            while (!url.startsWith(PAGE)) {
                URI target = URI.create(url.startsWith(SITE) ? node.address() + url.substring(SITE.length()) : url);
                HttpResponse<String> response = browser.send(HttpRequest.newBuilder(target).build(),
                        BodyHandlers.ofString());
                url = target.resolve(response.headers().firstValue("location")
                        .orElseThrow(() -> new AssertionError(target + ": " + response.body()))).toString();
            }
            return TestProvider.parameters(url.substring(PAGE.length() + 1));
        }
    }
}
