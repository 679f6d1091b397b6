package dev.thalweg.service.internal.accounts;

import static dev.thalweg.service.internal.accounts.TestService.ADMINISTRATOR;
import static dev.thalweg.service.internal.accounts.TestService.PASSWORD;
import static org.assertj.core.api.Assertions.assertThat;

import dev.thalweg.json.JsonObject;
import dev.thalweg.service.internal.accounts.TestService.Reply;
import java.lang.reflect.Proxy;
import java.net.URI;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.Duration;
import java.util.List;
import javax.sql.DataSource;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.sqlite.SQLiteDataSource;

/** Resets passwords with one-time codes, and changes names. */
class PasswordResetsTest {
    private static final String NEW = "battery staple";

    @TempDir
    Path folder;

    private TestService service;
    private String ada;

    @BeforeEach
    void start() throws Exception {
        service = new TestService(folder,
                AccountOptions.DEFAULT.withProxies(URI.create("https://example.org/docs"), 0));
        ada = service.user("Ada");
    }

    @AfterEach
    void stop() throws Exception {
        service.close();
    }

    private Reply issue(String token) throws Exception {
        return service.call("POST", "/users/" + ada + "/password-reset", token, "");
    }

    private Reply use(String code, String password) throws Exception {
        return service.call("POST", "/password-reset", "", "{'code':'" + code + "','password':'" + password + "'}");
    }

    private Reply login(String password) throws Exception {
        return service.call("POST", "/login", "", "{'email':'ada@example.org','password':'" + password + "'}");
    }

    @Test
    void aCodeSetsThePasswordOnceAndGrantsNothing() throws Exception {
        service.tenant("acme", ada, "viewer");
        String session = service.login("Ada");
        issue(session).is(403);
        Reply issued = issue(ADMINISTRATOR).is(201);
        String code = issued.text("code");
        assertThat(issued.text("link")).isEqualTo("https://example.org/docs/console/#reset=" + code);
        JsonObject before = service.call("GET", "/me", session, "").is(200).body();
        service.call("POST", "/login/code", "", "{'code':'" + code + "'}").is(401);
        service.call("POST", "/login/complete", "", "{'code':'" + code + "','ticket':''}").is(401);
        use(service.newCode(), NEW).is(401);

        assertThat(use(code, "short").is(400).text("message")).contains("10 to 200");
        assertThat(use(code, NEW).is(200).text("email")).isEqualTo("ada@example.org");
        use(code, "a third password").is(401);
        service.call("GET", "/me", session, "").is(401);
        login(PASSWORD).is(401);
        assertThat(service.call("GET", "/me", login(NEW).is(200).text("session"), "").body()).isEqualTo(before);
    }

    @Test
    void aCodeEndsWithANewerOneWithThePasswordWithTimeAndWithTheUser() throws Exception {
        String replaced = issue(ADMINISTRATOR).text("code");
        String outdated = issue(ADMINISTRATOR).text("code");
        use(replaced, NEW).is(401);
        service.call("POST", "/password", service.login("Ada"),
                "{'current':'" + PASSWORD + "','password':'" + PASSWORD + "'}").is(200);
        use(outdated, NEW).is(401);
        String late = issue(ADMINISTRATOR).text("code");
        service.advance(Duration.ofDays(1).toMillis());
        use(late, NEW).is(401);
        String orphan = issue(ADMINISTRATOR).text("code");
        service.call("DELETE", "/users/" + ada, ADMINISTRATOR, "").is(200);
        issue(ADMINISTRATOR).is(404);
        service.user("Ada");
        use(orphan, NEW).is(401);
        login(PASSWORD).is(200);

        ada = service.call("POST", "/login/code", "", "{'code':'" + service.newCode() + "'}").is(200).body()
                .object("user").string("id");
        assertThat(issue(ADMINISTRATOR).is(409).text("message")).contains("no password");
    }

    @Test
    void codesAndInvitationsEndWithTheRightsOfTheirAdministrator() throws Exception {
        service.tenant("acme");
        for (String method : List.of("PATCH", "DELETE")) {
            String name = "Bea" + method;
            String bea = service.user(name);
            service.call("PATCH", "/users/" + bea, ADMINISTRATOR, "{'administrator':true}").is(200);
            String session = service.login(name);
            use(issue(session).text("code"), PASSWORD).is(200);
            String code = issue(session).text("code");
            String invitation = service.call("POST", "/tenants/acme/invitations", session,
                    "{'role':'member','document':'plan'}").is(201).text("invitation");

            service.call(method, "/users/" + bea, ADMINISTRATOR, "{'administrator':false}").is(200);

            use(code, NEW).is(401);
            service.call("POST", "/join", service.login("Ada"), "{'invitation':'" + invitation + "'}").is(404);
        }
    }

    @Test
    void aLoginFailsIfThePasswordIsReplacedWhileItIsChecked() throws Exception {
        try (Connection connection = SqliteAccountStoreTest.sqlite(folder).getConnection();
                Statement statement = connection.createStatement()) {
            statement.execute("CREATE TRIGGER reset BEFORE INSERT ON account_session"
                    + " BEGIN UPDATE account_user SET password = 'replaced'; END");
            login(PASSWORD).is(401);
            try (ResultSet sessions = statement.executeQuery("SELECT id FROM account_session")) {
                assertThat(sessions.next()).isFalse();
            }
        }
    }

    @Test
    void aChangeDoesNotOverwriteAResetThatHappensWhileItIsChecked() throws Exception {
        String session = service.login("Ada");
        DataSource plain = SqliteAccountStoreTest.sqlite(folder);
        String code = issue(ADMINISTRATOR).text("code");
        SQLiteDataSource late = new SQLiteDataSource() {
            @Override
            public Connection getConnection() throws SQLException {
                Connection connection = plain.getConnection();
                return (Connection) Proxy.newProxyInstance(getClass().getClassLoader(),
                        new Class<?>[] {Connection.class}, (proxy, method, arguments) -> {
                            if (method.getName().equals("prepareStatement")
                                    && arguments[0].toString().startsWith("UPDATE account_user SET password")) {
                                use(code, NEW).is(200);
                            }
                            return method.invoke(connection, arguments);
                        });
            }
        };

        try (TestService other = new TestService(late, AccountOptions.DEFAULT, 0)) {
            other.call("POST", "/password", session, "{'current':'" + PASSWORD + "','password':'a third password'}")
                    .is(401);
        }

        login("a third password").is(401);
        login(NEW).is(200);
    }

    @Test
    void usersChangeOnlyTheirName() throws Exception {
        service.tenant("acme", ada, "member");
        String session = service.login("Ada");
        assertThat(service.call("PATCH", "/me", session, "{'name':' '}").is(400).text("message")).contains("1 to 100");
        JsonObject changed = service.call("PATCH", "/me", session, "{'name':' Ada King ','administrator':true}").is(200)
                .body();
        assertThat(changed).isEqualTo(service.call("GET", "/me", session, "").body());
        assertThat(changed.object("user").optionalBool("administrator", true)).isFalse();
        assertThat(service.call("POST", "/tenants/acme/token", session, "{'document':'plan'}").is(200).body()
                .object("user").string("name")).isEqualTo("Ada King");
    }
}
