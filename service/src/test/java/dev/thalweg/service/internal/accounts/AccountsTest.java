package dev.thalweg.service.internal.accounts;

import static dev.thalweg.service.internal.accounts.TestService.ADMINISTRATOR;
import static dev.thalweg.service.internal.accounts.TestService.PASSWORD;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.thalweg.driver.internal.Tokens;
import dev.thalweg.json.JsonArray;
import dev.thalweg.json.JsonObject;
import dev.thalweg.json.JsonValue;
import dev.thalweg.jvm.InsecureTokenProvider;
import dev.thalweg.protocol.Scopes;
import dev.thalweg.protocol.TokenClaims;
import dev.thalweg.service.internal.accounts.TestService.Reply;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse.BodyHandlers;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The routes of accounts at a real service. */
class AccountsTest {
    private static final String ADA = "{'email':' Ada@Example.org','password':'" + PASSWORD + "'}";

    @TempDir
    Path folder;

    private TestService service;

    @BeforeEach
    void start() throws Exception {
        service = new TestService(folder, AccountOptions.DEFAULT);
    }

    @AfterEach
    void stop() throws Exception {
        service.close();
    }

    private int documentStatus(String token) throws Exception {
        return HttpClient.newHttpClient().send(HttpRequest
                .newBuilder(URI.create(service.address() + "documents/acme/doc")).header("Authorization",
                        "Bearer " + token)
                .build(), BodyHandlers.ofString()).statusCode();
    }

    @Test
    void registrationIsOffByDefault() throws Exception {
        assertThat(service.call("GET", "", "", "").is(200).body().toJson())
                .isEqualTo("{\"registration\":false,\"providers\":[]}");
        assertThat(service.call("POST", "/register", "", ADA).is(403).text("message"))
                .isEqualTo("Registration needs an invitation");
    }

    @Test
    void registersLogsInAndOut() throws Exception {
        service.close();
        service = new TestService(folder, AccountOptions.DEFAULT.withRegistration(true));
        Reply registered = service.call("POST", "/register", "", ADA).is(201);
        String first = registered.text("session");
        JsonObject user = registered.body().object("user");
        assertThat(user.string("name")).isEqualTo("ada");
        assertThat(user.string("email")).isEqualTo("ada@example.org");
        service.call("POST", "/register", "", ADA).is(409);

        String second = service.call("POST", "/login", "", ADA).is(200).text("session");
        assertThat(service.call("GET", "/me", second, "").is(200).body().object("user")).isEqualTo(user);
        JsonArray sessions = service.call("GET", "/sessions", second, "").is(200).body().array("sessions");
        assertThat(sessions.values()).hasSize(2);
        service.call("POST", "/logout", second, "").is(200);
        Reply ended = service.call("GET", "/me", second, "").is(401);
        assertThat(ended.response().headers().firstValue("www-authenticate")).contains("Bearer");
        service.call("GET", "/me", first, "").is(200);
        service.advance(Duration.ofDays(30).toMillis());
        service.call("GET", "/me", first, "").is(401);
    }

    @Test
    void reportsInvalidInput() throws Exception {
        assertThat(service.call("POST", "/login", "", "{}").is(400).text("message")).isEqualTo("missing email");
        assertThat(service.call("POST", "/login", "", "nonsense").is(400).status()).isEqualTo(400);
        assertThat(service.call("POST", "/users", ADMINISTRATOR, "{'email':'ada@example.org','password':'short'}")
                .is(400).text("message")).isEqualTo("password must have from 10 to 200 characters, had 5");
        service.call("POST", "/users", ADMINISTRATOR, "{'email':'ada','password':'" + PASSWORD + "'}").is(400);
        assertThat(service.call("GET", "/nothing", "", "").is(404).text("message"))
                .isEqualTo("There is no route GET /api/accounts/nothing");
        assertThat(service.call("POST", "/tenants", ADMINISTRATOR, "{'id':'a/b'}").is(400).text("message"))
                .contains("'a/b'");
        assertThatThrownBy(() -> AccountOptions.DEFAULT.withAdministratorKey("short")).hasMessageContaining("32");
    }

    @Test
    void onlyTheAdministratorKeyManagesUsersAndTenants() throws Exception {
        String id = service.user("Ada");
        String ada = service.login("Ada");
        for (String path : List.of("/users", "/tenants")) {
            service.call("GET", path, "", "").is(401);
            service.call("GET", path, ADMINISTRATOR + "x", "").is(401);
            service.call("GET", path, ada, "").is(403);
            service.call("GET", path, ADMINISTRATOR, "").is(200);
        }
        service.call("POST", "/tenants", ada, "{'id':'acme'}").is(403);
        service.call("GET", "/me", ADMINISTRATOR, "").is(403);
        service.call("DELETE", "/users/" + id, ADMINISTRATOR, "").is(200);
        service.call("GET", "/me", ada, "").is(401);
    }

    @Test
    void aCodeMakesAnAdministrator() throws Exception {
        String bob = service.user("Bob");
        String code = service.newCode();
        String body = "{'code':'" + code + "','email':'ada@example.org','password':'";
        service.call("POST", "/login/code", "", body + "short'}").is(400);
        Reply entered = service.call("POST", "/login/code", "", body + PASSWORD + "'}").is(200);
        service.call("POST", "/login/code", "", body + PASSWORD + "'}").is(401);
        String ada = entered.text("session");
        service.tenant("acme", bob, "owner");
        service.call("GET", "/users", ada, "").is(200);
        service.call("GET", "/tenants/acme/keys", ada, "").is(200);
        service.call("POST", "/tenants", ada, "{'id':'beta'}").is(201);
        service.call("PATCH", "/users/" + bob, ada, "{'administrator':true}").is(200);
        service.call("GET", "/users", service.login("Bob"), "").is(200);
        service.call("PATCH", "/users/" + entered.body().object("user").string("id"), ada, "{'administrator':false}")
                .is(409);
        String late = service.newCode();
        service.advance(Accounts.CODE_TIME.toMillis());
        assertThat(service.call("POST", "/login/code", "", "{'code':'" + late + "'}").is(401).text("message"))
                .contains("console-link");
    }

    @Test
    void changingThePasswordEndsOtherSessions() throws Exception {
        service.user("Ada");
        String one = service.login("Ada");
        String two = service.login("Ada");
        service.call("POST", "/password", one, "{'current':'wrong password','password':'another horse'}").is(401);
        service.call("POST", "/password", one, "{'current':'" + PASSWORD + "','password':'another horse'}").is(200);
        service.call("GET", "/me", one, "").is(200);
        service.call("GET", "/me", two, "").is(401);
        service.call("POST", "/login", "", ADA).is(401);
        service.call("POST", "/login", "", ADA.replace(PASSWORD, "another horse")).is(200);
    }

    @Test
    void throttlesFailedLoginsOfAnAccount() throws Exception {
        service.user("Ada");
        service.user("Bob");
        for (int i = 0; i < 10; i++) {
            assertThat(service.call("POST", "/login", "", ADA.replace(PASSWORD, "wrong password")).is(401)
                    .text("message")).isEqualTo("Wrong email address or password");
        }
        Reply refused = service.call("POST", "/login", "", ADA).is(429);
        assertThat(refused.response().headers().firstValueAsLong("retry-after").orElse(0)).isBetween(1L, 60L);
        service.login("Bob");
        service.advance(60_000);
        service.login("Ada");
    }

    @Test
    void theCookieCountsOnlyForPagesOfTheService() throws Exception {
        service.user("Ada");
        String host = URI.create(service.address()).getAuthority();
        String wanted = ADA.replace("}", ",'cookie':true}");
        service.call("POST", "/login", "", wanted, "Origin", "https://evil.example").is(403);
        Reply reply = service.call("POST", "/login", "", wanted, "Origin", "http://" + host).is(200);
        assertThat(reply.body().has("session")).isFalse();
        String cookie = reply.response().headers().firstValue("set-cookie").orElseThrow();
        assertThat(cookie).contains("; Path=/; ", "; HttpOnly; SameSite=Strict").doesNotContain("Secure");
        assertThat(service.call("POST", "/login", "", wanted, "Origin", "https://" + host).is(200).response().headers()
                .firstValue("set-cookie").orElseThrow()).endsWith("; Secure");
        String pair = cookie.substring(0, cookie.indexOf(';'));
        service.call("GET", "/me", "", "", "Cookie", "a=b; " + pair).is(200);
        service.call("GET", "/me", "", "", "Cookie", pair, "Origin", "http://" + host).is(200);
        service.call("GET", "/me", "", "", "Cookie", pair, "Sec-Fetch-Site", "same-origin").is(200);
        service.call("POST", "/logout", "", "", "Cookie", pair, "Origin", "https://evil.example").is(401);
        service.call("POST", "/logout", "", "", "Cookie", pair, "Origin", "null").is(401);
        assertThat(service.call("GET", "/me", "", "", "Cookie", pair, "Sec-Fetch-Site", "cross-site").is(401)
                .text("message")).isEqualTo("Pages of other sites must send their token in the header Authorization");
        assertThat(service.call("POST", "/logout", "", "", "Cookie", pair).is(200).response().headers()
                .firstValue("set-cookie").orElseThrow()).startsWith("thalweg-session=; ").contains("Max-Age=0");
        service.call("GET", "/me", "", "", "Cookie", pair).is(401);
    }

    @Test
    void tenantsAreCreatedAndDeletedWhileTheServiceRuns() throws Exception {
        assertThat(documentStatus(new InsecureTokenProvider("some-key", "x").sign("acme", "doc"))).isEqualTo(401);
        JsonArray keys = service.tenant("acme");
        service.call("POST", "/tenants", ADMINISTRATOR, "{'id':'acme'}").is(409);
        // Documents of this tenant and of the fixed tenant "fixed/eu" would be stored under the same names.
        service.call("POST", "/tenants", ADMINISTRATOR, "{'id':'fixed'}").is(409);
        String[] tokens = keys.strings().stream().map(key -> new InsecureTokenProvider(key, "x").sign("acme", "doc"))
                .toArray(String[]::new);
        assertThat(documentStatus(tokens[0])).isEqualTo(404);
        assertThat(documentStatus(tokens[1])).isEqualTo(404);
        JsonArray next = service.call("POST", "/tenants/acme/keys", ADMINISTRATOR, "").is(200).body().array("keys");
        assertThat(next.strings().get(1)).isEqualTo(keys.strings().get(0));
        assertThat(documentStatus(tokens[0])).isEqualTo(404);
        assertThat(documentStatus(tokens[1])).isEqualTo(401);
        service.call("PATCH", "/tenants/acme", ADMINISTRATOR, "{'name':'Acme Ltd'}").is(200);
        assertThat(service.call("GET", "/tenants/acme", ADMINISTRATOR, "").is(200).text("name")).isEqualTo("Acme Ltd");
        service.call("DELETE", "/tenants/acme", ADMINISTRATOR, "").is(200);
        assertThat(documentStatus(tokens[0])).isEqualTo(401);
        service.call("GET", "/tenants/acme", ADMINISTRATOR, "").is(404);
        service.call("POST", "/tenants", ADMINISTRATOR, "{'id':'acme'}").is(409);
    }

    @Test
    void rolesLimitWhatMembersDo() throws Exception {
        String ada = service.user("Ada");
        String bob = service.user("Bob");
        String eve = service.user("Eve");
        service.tenant("acme", ada, "owner", bob, "admin", eve, "viewer");
        String asAda = service.login("Ada");
        String asBob = service.login("Bob");
        String asEve = service.login("Eve");
        service.call("GET", "/tenants/acme/members", asEve, "").is(200);
        service.call("GET", "/tenants/acme/keys", asBob, "").is(403);
        service.call("GET", "/tenants/acme/keys", asAda, "").is(200);
        service.call("POST", "/tenants/acme/invitations", asEve, "{'role':'viewer'}").is(403);
        service.call("POST", "/tenants/acme/invitations", asBob, "{'role':'admin'}").is(403);
        service.call("PATCH", "/tenants/acme/members/" + eve, asBob, "{'role':'admin'}").is(403);
        service.call("PATCH", "/tenants/acme/members/" + eve, asEve, "{'role':'member'}").is(403);
        service.call("DELETE", "/tenants/acme/members/" + ada, asBob, "").is(403);
        service.call("PATCH", "/tenants/acme/members/" + eve, asBob, "{'role':'member'}").is(200);
        service.call("PATCH", "/tenants/acme/members/" + eve, asBob, "{'role':'king'}").is(400);
        assertThat(service.call("DELETE", "/tenants/acme/members/" + ada, asAda, "").is(409).text("message"))
                .contains("no owner");
        service.call("DELETE", "/tenants/acme/members/" + eve, asEve, "").is(200);
        service.call("GET", "/tenants/acme", asEve, "").is(404);
        service.call("DELETE", "/tenants/acme", asBob, "").is(403);
    }

    @Test
    void invitationsCreateAccountsAndMembers() throws Exception {
        service.tenant("acme", service.user("Ada"), "owner");
        service.user("Bob");
        String asAda = service.login("Ada");
        String asBob = service.login("Bob");
        String invitation = service.call("POST", "/tenants/acme/invitations", asAda, "{'role':'member'}").is(201)
                .text("invitation");
        service.call("POST", "/join", asBob, "{'invitation':'" + invitation + "'}").is(200);
        assertThat(service.call("GET", "/me", asBob, "").body().array("tenants").toJson())
                .isEqualTo("[{\"id\":\"acme\",\"name\":\"acme\",\"role\":\"member\"}]");
        String eve = "{'email':'eve@example.org','password':'" + PASSWORD + "','invitation':'";
        service.call("POST", "/register", "", eve + invitation + "'}").is(404);
        Reply other = service.call("POST", "/tenants/acme/invitations", asAda, "{'role':'viewer'}").is(201);
        service.call("POST", "/register", "", eve + other.text("invitation") + "'}").is(201);
        Reply last = service.call("POST", "/tenants/acme/invitations", asAda, "{'role':'viewer'}").is(201);
        service.call("DELETE", "/tenants/acme/invitations/" + last.text("id"), asAda, "").is(200);
        service.call("POST", "/join", asBob, "{'invitation':'" + last.text("invitation") + "'}").is(404);
    }

    private TokenClaims claims(String session, String body) throws Exception {
        JsonObject claims = Tokens.claims(service.call("POST", "/tenants/acme/token", session, body).is(200)
                .text("token"));
        assertThat(claims).isNotNull();
        return TokenClaims.read(claims);
    }

    @Test
    void documentTokensFollowTheRole() throws Exception {
        String ada = service.user("Ada");
        service.tenant("acme", ada, "member", service.user("Eve"), "viewer");
        service.user("Bob");
        String asAda = service.login("Ada");
        TokenClaims claims = claims(asAda, "{'document':'doc'}");
        assertThat(claims.documentId()).isEqualTo("doc");
        assertThat(claims.scopes()).containsAll(Scopes.ALL).contains("summary:read").hasSize(Scopes.ALL.size() + 1);
        assertThat(claims.user()).isEqualTo(JsonObject.of("id", JsonValue.of(ada), "name", JsonValue.of("Ada")));
        assertThat(claims.expires() - claims.issuedAt()).isEqualTo(900);
        assertThat(claims(asAda, "{'document':'doc','role':'viewer'}").scopes()).containsExactly(Scopes.READ);
        assertThat(claims(service.login("Eve"), "{'document':'doc'}").scopes()).containsExactly(Scopes.READ);
        service.call("POST", "/tenants/acme/token", service.login("Eve"), "{'role':'member'}").is(403);
        service.call("POST", "/tenants/acme/token", service.login("Bob"), "{'document':'doc'}").is(404);
        service.call("POST", "/tenants/acme/token", "", "{'document':'doc'}").is(401);
        assertThat(claims(ADMINISTRATOR, "{'document':'doc','user':{'id':'7','name':'Eva'}}").user().toJson())
                .isEqualTo("{\"id\":\"7\",\"name\":\"Eva\"}");
    }
}
