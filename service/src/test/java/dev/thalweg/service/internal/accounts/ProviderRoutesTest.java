package dev.thalweg.service.internal.accounts;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.junit.jupiter.api.Assertions.assertDoesNotThrow;

import com.nimbusds.jose.JWSAlgorithm;
import com.nimbusds.jose.JWSHeader;
import com.nimbusds.jose.crypto.MACSigner;
import com.nimbusds.jwt.JWTClaimsSet;
import com.nimbusds.jwt.SignedJWT;
import com.nimbusds.oauth2.sdk.id.Issuer;
import com.nimbusds.openid.connect.sdk.SubjectType;
import com.nimbusds.openid.connect.sdk.op.OIDCProviderMetadata;
import com.nimbusds.openid.connect.sdk.validators.IDTokenValidator;
import dev.thalweg.service.internal.accounts.TestService.Reply;
import dev.thalweg.testkit.process.ChildProcess;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpClient.Redirect;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandlers;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.Date;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Logs in with providers on the loopback interface. */
class ProviderRoutesTest {
    private static final String PAGE = "http://localhost:9/page?a=b";
    private static final HttpClient BROWSER = HttpClient.newBuilder().followRedirects(Redirect.NEVER).build();

    @TempDir
    Path folder;

    private TestProvider provider;
    private TestService service;

    @BeforeEach
    void start() throws Exception {
        provider = new TestProvider();
        open(true);
    }

    private void open(boolean registration) throws Exception {
        int port = ChildProcess.freePort();
        URI address = URI.create(provider.address());
        service = new TestService(folder, AccountOptions.DEFAULT.withRegistration(registration)
                .withProxies(URI.create("http://127.0.0.1:" + port), 0)
                .withProviders(List.of(
                        new LoginProvider.OpenId("oidc", address, TestProvider.CLIENT, TestProvider.SECRET),
                        new LoginProvider.GitHub("github", address, address, TestProvider.CLIENT, TestProvider.SECRET)),
                        Set.of(URI.create(PAGE))),
                port);
    }

    @AfterEach
    void stop() throws Exception {
        service.close();
        provider.close();
    }

    private static String follow(String url) throws Exception {
        HttpResponse<String> response = BROWSER.send(HttpRequest.newBuilder(URI.create(url)).build(),
                BodyHandlers.ofString());
        return response.headers().firstValue("location").orElseGet(response::body);
    }

    private Reply begin(String id) throws Exception {
        return service.call("POST", "/login/" + id, "", "{'redirect':'" + PAGE + "'}").is(200);
    }

    /* Returns the parameters that the page receives in the fragment. */
    private static Map<String, String> land(Reply begun) throws Exception {
        String page = follow(follow(begun.text("url")));
        assertThat(page).startsWith(PAGE + "#");
        return TestProvider.parameters(page.substring(PAGE.length() + 1));
    }

    private Reply complete(String code, String ticket) throws Exception {
        return service.call("POST", "/login/complete", "", "{'code':'" + code + "','ticket':'" + ticket + "'}");
    }

    private String userName(String id) throws Exception {
        Reply begun = begin(id);
        Reply session = complete(land(begun).get("login"), begun.text("ticket")).is(200);
        assertThat(session.text("session")).startsWith("ses_");
        return session.body().object("user").string("name") + " " + session.body().object("user").string("id");
    }

    @Test
    void logsInWithOpenIdConnect() throws Exception {
        String first = userName("oidc");
        assertThat(first).startsWith("Ada Lovelace ");
        assertThat(userName("oidc")).isEqualTo(first);
    }

    @Test
    void logsInWithGitHub() throws Exception {
        String first = userName("github");
        assertThat(first).startsWith("ada ");
        assertThat(userName("github")).isEqualTo(first).isNotEqualTo(userName("oidc"));
    }

    @Test
    void aCodeWorksOnceAndOnlyWhereTheLoginStarted() throws Exception {
        Reply begun = begin("oidc");
        String code = land(begun).get("login");
        complete(code, begin("oidc").text("ticket")).is(401);
        complete(code, begun.text("ticket")).is(401);
        Reply late = begin("oidc");
        String lateCode = land(late).get("login");
        service.advance(Duration.ofMinutes(1).toMillis());
        complete(lateCode, late.text("ticket")).is(401);
    }

    @Test
    void rejectsOtherRedirectsAndUnknownLogins() throws Exception {
        assertThat(service.call("POST", "/login/oidc", "", "{'redirect':'https://evil.example/'}").is(403)
                .text("message")).contains("https://evil.example/");
        service.call("POST", "/login/oidc", "", "{'redirect':'" + PAGE + "&c=d'}").is(403);
        assertThat(service.call("POST", "/login/other", "", "{}").is(404).text("message")).contains("oidc, github");
        service.call("GET", "/callback?code=1&state=2", "", "").is(400);
        assertThatThrownBy(() -> AccountOptions.DEFAULT.withProviders(
                List.of(new LoginProvider.GitHub("id", "secret")), Set.of())).hasMessageContaining("public URL");
    }

    @Test
    void rejectsTokensOfAnotherLogin() throws Exception {
        provider.forgedNonce = "other";
        assertThat(land(begin("oidc"))).containsEntry("login-error", "The login with oidc failed");
    }

    @Test
    void passesErrorsOfProvidersOn() throws Exception {
        provider.otherSecret = true;
        assertThat(land(begin("github"))).containsEntry("login-error",
                "The login with github failed: incorrect_client_credentials (Wrong secret)");
        Map.of("error=access_denied", "The login was cancelled", "error=invalid_scope",
                "The login with oidc failed: invalid_scope", "code=1&iss=other",
                "The login with oidc failed: the response is from the issuer other").forEach((query, message) -> {
                    assertThat(assertDoesNotThrow(() -> returned(query))).containsEntry("login-error", message);
                });
    }

    private Map<String, String> returned(String query) throws Exception {
        String state = TestProvider.parameters(URI.create(begin("oidc").text("url")).getRawQuery()).get("state");
        return TestProvider.parameters(follow(service.address() + "api/accounts/callback?state=" + state + "&" + query)
                .substring(PAGE.length() + 1));
    }

    @Test
    void namesAnIssuerThatDiffersFromTheConfiguredOne() throws Exception {
        service.close();
        provider.issuerPath = "/{tenantid}/v2.0";
        open(true);
        assertThat(service.call("POST", "/login/oidc", "", "{'redirect':'" + PAGE + "'}").is(502).text("message"))
                .contains("its issuer is " + provider.address() + "/{tenantid}/v2.0", "directory");
        provider.issuerPath = "";
        assertThat(userName("oidc")).startsWith("Ada Lovelace ");
    }

    @Test
    void aLockedUserCannotLogInWithAProvider() throws Exception {
        String id = userName("oidc").substring("Ada Lovelace ".length());
        Reply begun = begin("oidc");
        String code = land(begun).get("login");
        service.call("PUT", "/users/" + id + "/lock", TestService.ADMINISTRATOR, "").is(200);
        complete(code, begun.text("ticket")).is(401);
        assertThat(land(begin("oidc")).get("login-error")).startsWith("This account is locked");
    }

    /* Opens the accounts with one provider, and closes them. */
    private void configure(LoginProvider only, Map<String, String> sameUsers) throws Exception {
        Accounts.open(SqliteAccountStoreTest.sqlite(folder), AccountOptions.DEFAULT.withProxies(URI.create(PAGE), 0)
                .withProviders(List.of(only), Set.of()).withSameUsers(sameUsers)).close();
    }

    private static LoginProvider openId(String name, String issuer) {
        return new LoginProvider.OpenId(name, URI.create(issuer), TestProvider.CLIENT, TestProvider.SECRET);
    }

    @Test
    void anotherIssuerNeedsAnotherNameOrAConfirmation() throws Exception {
        String first = provider.address();
        String second = first + "/second";
        userName("oidc");
        userName("github");
        configure(openId("oidc", first + "/"), Map.of());
        configure(openId("renamed", second), Map.of());
        for (String name : List.of("oidc", "github")) {
            assertThatThrownBy(() -> configure(openId(name, second), Map.of(name, first + "/third")))
                    .hasMessageContainingAll("had the issuer " + first, "--login-same-users " + name + "=" + second);
        }

        configure(openId("oidc", second), Map.of("oidc", second + "/"));

        configure(openId("oidc", second), Map.of());
        assertThatThrownBy(() -> configure(openId("oidc", first), Map.of("oidc", second)))
                .hasMessageContaining("had the issuer " + second);
    }

    @Test
    void theIssuerOfAProviderWithoutAccountsCanBeCorrected() throws Exception {
        userName("github");
        configure(openId("oidc", provider.address() + "/common"), Map.of());
        configure(openId("oidc", provider.address()), Map.of());

        userName("oidc");

        assertThatThrownBy(() -> configure(openId("oidc", provider.address() + "/common"), Map.of()))
                .hasMessageContaining("had the issuer " + provider.address() + ",");
    }

    /* The tokens are signed with the client's secret, so no keys are requested from these issuers. */
    @ParameterizedTest
    @CsvSource({"https://accounts.google.com, https://accounts.google.com, true",
        "https://accounts.google.com, accounts.google.com, true", "https://accounts.google.com, login.example, false",
        "https://login.example, login.example, false", "https://login.example, accounts.google.com, false"})
    void onlyGoogleHasTwoSpellingsOfItsIssuer(String issuer, String inToken, boolean accepted) throws Exception {
        String secret = "s".repeat(32);
        OIDCProviderMetadata known = new OIDCProviderMetadata(new Issuer(issuer), List.of(SubjectType.PUBLIC),
                URI.create(provider.address()));
        known.setIDTokenJWSAlgs(List.of(JWSAlgorithm.HS256));
        SignedJWT token = new SignedJWT(new JWSHeader(JWSAlgorithm.HS256),
                new JWTClaimsSet.Builder().issuer(inToken).audience("thalweg").subject("ada").issueTime(new Date())
                        .expirationTime(Date.from(Instant.now().plusSeconds(600))).build());
        token.sign(new MACSigner(secret));
        IDTokenValidator validator = new ProviderClient(
                new LoginProvider.OpenId("oidc", URI.create(issuer), "thalweg", secret), URI.create(PAGE))
                .validator(known, token);
        if (accepted) {
            assertThat(validator.validate(token, null).getSubject().getValue()).isEqualTo("ada");
        } else {
            assertThatThrownBy(() -> validator.validate(token, null)).hasMessageContaining("iss");
        }
    }

    @Test
    void newUsersNeedAnInvitationWhenRegistrationIsOff() throws Exception {
        service.close();
        open(false);
        assertThat(land(begin("github"))).containsEntry("login-error", "Registration needs an invitation");
        service.tenant("acme", service.user("Bob"), "owner");
        String invitation = service.call("POST", "/tenants/acme/invitations", service.login("Bob"), "{'role':'member'}")
                .is(201).text("invitation");
        Reply begun = service.call("POST", "/login/github", "", "{'redirect':'" + PAGE + "','invitation':'" + invitation
                + "'}").is(200);
        String session = complete(land(begun).get("login"), begun.text("ticket")).is(200).text("session");
        assertThat(service.call("GET", "/tenants/acme", session, "").is(200).text("role")).isEqualTo("member");
        assertThat(userName("github")).startsWith("ada ");
    }
}
