package dev.thalweg.service.internal.accounts;

import static dev.thalweg.service.internal.accounts.TestService.ADMINISTRATOR;
import static dev.thalweg.service.internal.accounts.TestService.PASSWORD;
import static org.assertj.core.api.Assertions.assertThat;

import dev.thalweg.service.internal.accounts.AccountStore.User;
import dev.thalweg.service.internal.accounts.TestService.Reply;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.Statement;
import java.time.Duration;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Takes rights, sessions and accounts from users. */
class WithdrawnRightsTest {
    private static final String NEW = "battery staple";

    @TempDir
    Path folder;

    private TestService service;
    private String ada;
    private String bob;

    @BeforeEach
    void start() throws Exception {
        service = new TestService(folder, AccountOptions.DEFAULT);
        ada = service.user("Ada");
        bob = service.user("Bob");
        service.tenant("acme", ada, "owner", bob, "admin");
    }

    @AfterEach
    void stop() throws Exception {
        service.close();
    }

    private Reply administer(String method, String path, String body) throws Exception {
        return service.call(method, path, ADMINISTRATOR, body);
    }

    private Reply login(String password) throws Exception {
        return service.call("POST", "/login", "", "{'email':'bob@example.org','password':'" + password + "'}");
    }

    private Reply reset(String code) throws Exception {
        return service.call("POST", "/password-reset", "", "{'code':'" + code + "','password':'" + NEW + "'}");
    }

    private String invite(String session, String more) throws Exception {
        return service.call("POST", "/tenants/acme/invitations", session, "{'role':'member'" + more + "}").is(201)
                .text("invitation");
    }

    private Reply join(String invitation) throws Exception {
        return service.call("POST", "/join", service.login("Ada"), "{'invitation':'" + invitation + "'}");
    }

    @Test
    void aDemotedAdminKeepsOnlyTheInvitationsToTheirOwnDocuments() throws Exception {
        String session = service.login("Bob");
        service.call("POST", "/tenants/acme/token", session, "{'document':'own'}").is(200);
        String toTenant = invite(session, "");
        String toOther = invite(session, ",'document':'other'");
        String toOwn = invite(session, ",'document':'own'");
        invite(ADMINISTRATOR, "");

        administer("PATCH", "/tenants/acme/members/" + bob, "{'role':'member'}").is(200);

        assertThat(administer("GET", "/tenants/acme/invitations", "").body().toJson()).contains(
                "\"issuer\":{\"name\":\"administrator key\"}", "\"issuer\":{\"id\":\"" + bob + "\",\"name\":\"Bob\"}");
        join(toTenant).is(404);
        join(toOther).is(404);
        join(toOwn).is(200);
    }

    @Test
    void invitationsExpireAfterSevenDays() throws Exception {
        String early = invite(ADMINISTRATOR, "");
        String late = invite(ADMINISTRATOR, "");
        String lateToDocument = invite(ADMINISTRATOR, ",'document':'plan'");
        service.advance(Duration.ofDays(7).minusHours(1).toMillis());
        join(early).is(200);
        service.advance(Duration.ofHours(1).toMillis());
        join(late).is(404);
        join(lateToDocument).is(404);
    }

    @Test
    void anAdministratorEndsAllSessionsOfAUser() throws Exception {
        String laptop = service.login("Bob");
        String phone = service.login("Bob");
        administer("DELETE", "/users/" + bob + "/sessions", "").is(200);
        service.call("GET", "/me", laptop, "").is(401);
        service.call("GET", "/me", phone, "").is(401);
        login(PASSWORD).is(200);
    }

    @Test
    void aLockEndsWhatTheUserHasAndHasIssuedAlsoForTheTimeAfterIt() throws Exception {
        administer("PATCH", "/users/" + bob, "{'administrator':true}").is(200);
        String session = service.login("Bob");
        String token = service.call("POST", "/tenants/acme/token", session, "{}").is(200).text("token");
        String invitation = invite(session, ",'document':'plan'");
        String adasLink = service.call("POST", "/users/" + ada + "/password-reset", session, "").is(201).text("code");
        String ownLink = administer("POST", "/users/" + bob + "/password-reset", "").is(201).text("code");
        service.call("GET", "/tenants/acme/documents", token, "").is(200);
        service.call("PUT", "/users/" + bob + "/lock", session, "").is(409);

        administer("PUT", "/users/" + bob + "/lock", "").is(200);

        assertThat(service.call("GET", "/tenants/acme/documents", token, "").status()).isIn(401, 403);
        assertThat(login(PASSWORD).is(403).text("message")).contains("locked");
        assertThat(login(NEW).is(401).text("message")).doesNotContain("locked");
        administer("POST", "/users/" + bob + "/password-reset", "").is(409);
        assertThat(service.accounts().hasAdministrator()).isFalse();

        administer("DELETE", "/users/" + bob + "/lock", "").is(200);

        service.call("GET", "/me", session, "").is(401);
        reset(ownLink).is(401);
        reset(adasLink).is(401);
        join(invitation).is(404);
        login(PASSWORD).is(200);
    }

    @Test
    void aStolenAccountReturnsToItsUserWithoutTheOldPassword() throws Exception {
        administer("PUT", "/users/" + bob + "/lock", "").is(200);
        String code = administer("POST", "/users/" + bob + "/password-reset", "{'unlock':true}").is(201).text("code");
        for (int i = 0; i < LoginThrottle.ACCOUNT.attempts(); i++) {
            login(PASSWORD).is(401);
        }
        login(PASSWORD).is(429);
        assertThat(service.call("POST", "/password-reset/account", "", "{'code':'" + code + "'}").is(200).text("email"))
                .isEqualTo("bob@example.org");
        reset(code).is(200);
        login(NEW).is(200);
    }

    @Test
    void theOperatorsLinkUnlocksAnAccount() throws Exception {
        administer("PUT", "/users/" + bob + "/lock", "").is(200);
        String session = service.call("POST", "/login/code", "", "{'code':'" + service.newCode()
                + "','email':'bob@example.org','password':'" + NEW + "'}").is(200).text("session");
        service.call("GET", "/users", session, "").is(200);
    }

    private String files() throws Exception {
        try (Stream<Path> all = Files.list(folder)) {
            StringBuilder text = new StringBuilder();
            for (Path file : all.toList()) {
                text.append(Files.readString(file, StandardCharsets.ISO_8859_1));
            }
            return text.toString();
        }
    }

    @Test
    void aDeletedUserLeavesTheFile() throws Exception {
        assertThat(administer("DELETE", "/users/" + ada, "").is(409).text("message")).contains("only owner of 'acme'");
        assertThat(files()).contains("bob@example.org");
        administer("DELETE", "/users/" + bob, "").is(200);
        assertThat(files()).doesNotContain("bob@example.org").contains("ada@example.org");
    }

    @Test
    void theNextStartErasesWhatADeletionHasLeft() throws Exception {
        Database tables = Database.open(SqliteAccountStoreTest.sqlite(folder));
        AccountStore store = new SqlAccountStore(tables, new RevocationStore(tables, () -> 0));
        store.addUser(new User("u1", "Cem", "cem@example.org", 0), null, null, null, 0);
        try (Connection connection = SqliteAccountStoreTest.sqlite(folder).getConnection();
                Statement statement = connection.createStatement()) {
            statement.execute("PRAGMA secure_delete = OFF");
            statement.execute("DELETE FROM account_user WHERE id = 'u1'");
        }
        administer("DELETE", "/users/" + bob, "").is(200);
        service.close();
        assertThat(files()).contains("cem@example.org");

        service = new TestService(folder, AccountOptions.DEFAULT);

        assertThat(files()).doesNotContain("cem@example.org");
    }
}
