package dev.thalweg.e2e.samples;

import static com.microsoft.playwright.assertions.PlaywrightAssertions.assertThat;
import static dev.thalweg.e2e.samples.Articles.awaitStart;
import static dev.thalweg.e2e.samples.Articles.rename;
import static dev.thalweg.e2e.samples.Articles.status;
import static dev.thalweg.e2e.samples.Articles.title;
import static dev.thalweg.e2e.samples.Articles.write;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.microsoft.playwright.Browser;
import com.microsoft.playwright.Page;
import com.microsoft.playwright.options.Cookie;
import com.microsoft.playwright.options.RequestOptions;
import dev.thalweg.e2e.support.TestBrowser;
import dev.thalweg.testkit.process.ChildProcess;
import io.zonky.test.db.postgres.embedded.EmbeddedPostgres;
import java.net.CookieManager;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.Statement;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/** Logouts with remember-me, in two instances of {@code e2e/articles} that share PostgreSQL and their sessions. */
@Tag("interop")
class LogoutIT {
    private static final Duration WAIT = Duration.ofMinutes(1);
    private static final String ENDED = "Your session has ended";
    private static final String RECORD_ENDS = """
            () => {
                globalThis.ends = [];
                sockets.at(-1).addEventListener("close", () => ends.push(Date.now()));
                document.querySelector("thalweg-document").container.on("closed", () => ends.push(Date.now()));
            }""";
    private static EmbeddedPostgres postgres;
    /* A browser sends the same cookies to both ports. */
    private static Articles first;
    private static Articles second;

    @RegisterExtension
    final TestBrowser browser = new TestBrowser();
    private String id;

    @BeforeAll
    static void start() throws Exception {
        postgres = EmbeddedPostgres.builder().setPort(ChildProcess.freePort()).setPGStartupWait(Duration.ofMinutes(3))
                .start();
        first = instance("always");
        second = instance("never");
    }

    private static Articles instance(String createTables) throws Exception {
        return Articles.start("--spring.profiles.active=remember-me",
                "--spring.main.sources=org.springframework.session.jdbc.config.annotation.web.http"
                        + ".JdbcHttpSessionConfiguration",
                "--spring.datasource.url=jdbc:postgresql://127.0.0.1:" + postgres.getPort() + "/postgres",
                "--spring.datasource.username=postgres", "--spring.jpa.hibernate.ddl-auto=update",
                "--spring.sql.init.mode=" + createTables,
                "--spring.sql.init.schema-locations=classpath:org/springframework/session/jdbc/schema-postgresql.sql",
                "--thalweg.embedded.in-memory=false", "--thalweg.embedded.database.url=${spring.datasource.url}",
                "--thalweg.embedded.database.username=postgres", "--thalweg.embedded.cluster.heartbeat-pause=1m",
                "--thalweg.embedded.cluster.port=" + ChildProcess.freePort());
    }

    @AfterAll
    static void stop() throws Exception {
        try (EmbeddedPostgres database = postgres; Articles one = first; Articles other = second) {
            // They are closed in the opposite order.
        }
    }

    @BeforeEach
    void create() {
        browser.expect("status of (401|403|503) ");
        id = first.create();
    }

    @Test
    void aLogoutClosesItsPagesOnBothInstancesAndLeavesTheOtherDeviceConnected() {
        Page laptop = device(first);
        Page phone = device(first);
        Page tab = browser.beside(laptop);
        open(tab, second);
        Page logout = logoutPage(laptop, second);
        List.of(laptop, tab).forEach(page -> page.evaluate(RECORD_ENDS));
        Object sockets = phone.evaluate("sockets.length");

        write(laptop, " at night");
        logout.locator("button").click();
        logout.waitForURL("**/login?logout");
        Object loggedOut = logout
                .evaluate("performance.timeOrigin + performance.getEntriesByType('navigation')[0].redirectEnd");
        for (Page closed : List.of(laptop, tab)) {
            Articles.await(closed, "ends.length === 2");
            System.out.println("Milliseconds from the logout until the socket and the document have closed: "
                    + closed.evaluate("start => ends.map((end) => Math.round(end - start))", loggedOut));
        }

        rename(phone, "From the phone");
        first.awaitRow(phone, id, "From the phone||<p>The river rose at night</p>");
        assertThat(phone.evaluate("sockets.length")).as("it has not reconnected").isEqualTo(sockets);
        for (Page closed : List.of(laptop, tab)) {
            assertThat(status(closed)).containsText(ENDED);
            assertThat(title(closed)).not().isEditable();
            assertThat(title(closed)).hasValue("Floods");
        }
        assertLoggedOut(laptop);
    }

    @Test
    void whatCouldNotBeSentIsShown() {
        Page laptop = device(first);
        Page logout = logoutPage(laptop, second);
        laptop.evaluate("sockets.forEach((socket) => (socket.send = () => {}))");
        write(laptop, " by two metres");
        title(laptop).fill("Unfinished title");

        logout.locator("button").click();

        assertThat(status(laptop)).containsText(ENDED);
        assertThat(status(laptop)).containsText("by two metres");
        assertThat(status(laptop)).containsText("Unfinished title");
        assertThat(first.row(id)).startsWith("Floods||<p>The river rose</p>");
        assertLoggedOut(laptop);
    }

    @Test
    void aLogoutFormInThePageWaitsForItsEdits() {
        Page laptop = device(second);
        laptop.evaluate("document.getElementById('send').action = '/press/logout'");
        List.of(first, second).forEach(instance -> instance.hold(id));
        title(laptop).fill("Slow to save");

        laptop.locator("#send button").click();
        Articles.awaitSaving(laptop);
        List.of(first, second).forEach(instance -> instance.release(id));
        laptop.waitForURL("**/login?logout");

        assertThat(first.row(id)).startsWith("Slow to save|");
        assertLoggedOut(laptop);
    }

    @Test
    void aLogoutWhileTheFirstTokenIsPreparedLeavesNone() throws Exception {
        Session ada = new Session();
        // The first query or logout of an instance can take longer than a token may wait for its row.
        Session warmUp = new Session();
        await().atMost(WAIT).until(() -> warmUp.askForToken().join().statusCode() == 200);
        warmUp.logOut().join();
        try (Connection holder = postgres.getPostgresDatabase().getConnection();
                Statement sql = holder.createStatement()) {
            holder.setAutoCommit(false);
            sql.execute("lock table article");
            var token = ada.askForToken();
            awaitWaiting(sql, "relation");
            ada.logOut().join();
            holder.commit();

            assertThat(token.join().statusCode()).isEqualTo(401);
        }
    }

    @Test
    void aLogoutThatHasReadItsSessionBeforeTheFirstTokenEndsThatToken() throws Exception {
        Session ada = new Session();
        try (Connection holder = postgres.getPostgresDatabase().getConnection();
                Statement sql = holder.createStatement()) {
            sql.execute("""
                    create function hold() returns trigger language plpgsql
                      as 'begin perform pg_advisory_xact_lock(7); return null; end';
                    create trigger hold before delete on spring_session execute function hold();
                    select pg_advisory_lock(7)""");
            var logout = ada.logOut();
            awaitWaiting(sql, "advisory");
            String token = await().atMost(WAIT)
                    .until(() -> ada.askForToken().join(), response -> response.statusCode() == 200).body()
                    .replaceFirst(".*\"token\":\"([^\"]+)\".*", "$1");
            assertThat(ada.statusWith(token)).isEqualTo(200);
            sql.execute("select pg_advisory_unlock(7)");
            logout.join();
            sql.execute("drop function hold cascade");

            await().atMost(WAIT).until(() -> ada.statusWith(token) == 403);
        }
    }

    private static void awaitWaiting(Statement sql, String lock) {
        await().atMost(WAIT).pollInterval(Duration.ofMillis(10)).until(() -> {
            try (ResultSet found = sql
                    .executeQuery("select from pg_locks where not granted and locktype = '" + lock + "'")) {
                return found.next();
            }
        });
    }

    /** A login without a token. Its requests can overlap, unlike those of Playwright. */
    private final class Session {
        private final HttpClient http = HttpClient.newBuilder().cookieHandler(new CookieManager()).build();
        private final String csrf;

        Session() {
            send(post("/login", "username=ada&password=secret&_csrf=" + csrfOf("/login"))).join();
            csrf = csrfOf("/logout");
        }

        CompletableFuture<HttpResponse<String>> askForToken() {
            return send(request(first, "/thalweg/token?document=article-" + id));
        }

        CompletableFuture<HttpResponse<String>> logOut() {
            return send(post("/logout", "_csrf=" + csrf));
        }

        int statusWith(String token) {
            return send(request(first, "/thalweg/documents/north/article-" + id).header("Authorization",
                    "Bearer " + token)).join().statusCode();
        }

        private String csrfOf(String page) {
            return send(request(second, page)).join().body()
                    .replaceFirst("(?s).*name=\"_csrf\"[^>]* value=\"([^\"]+)\".*", "$1");
        }

        private HttpRequest.Builder post(String path, String form) {
            return request(second, path).header("Content-Type", "application/x-www-form-urlencoded")
                    .POST(HttpRequest.BodyPublishers.ofString(form));
        }

        private static HttpRequest.Builder request(Articles instance, String path) {
            return HttpRequest.newBuilder(URI.create(instance.address() + path)).version(HttpClient.Version.HTTP_1_1);
        }

        private CompletableFuture<HttpResponse<String>> send(HttpRequest.Builder request) {
            return http.sendAsync(request.build(), HttpResponse.BodyHandlers.ofString());
        }
    }

    /* Returns a page with the article, in a browser in which Ada has ticked "Remember me". */
    private Page device(Articles instance) {
        Page page = browser.blank(new Browser.NewContextOptions());
        page.context().addInitScript(Articles.COUNT_SOCKETS);
        page.navigate(instance.address() + "/plain/article?id=" + id);
        page.getByLabel("Username").fill("ada");
        page.getByLabel("Password").fill("secret");
        page.locator("[name=remember-me]").check();
        page.locator("button").click();
        awaitStart(page);
        assertThat(cookies(page)).contains("SESSION", "remember-me");
        return page;
    }

    private void open(Page page, Articles instance) {
        page.navigate(instance.address() + "/plain/article?id=" + id);
        awaitStart(page);
    }

    private Page logoutPage(Page beside, Articles instance) {
        Page page = browser.beside(beside);
        page.navigate(instance.address() + "/logout");
        return page;
    }

    private void assertLoggedOut(Page page) {
        assertThat(cookies(page)).doesNotContain("remember-me");
        for (Articles instance : List.of(first, second)) {
            assertThat(page.request().get(instance.address() + "/thalweg/token?document=article-" + id,
                    RequestOptions.create().setMaxRedirects(0)).status()).isEqualTo(401);
        }
    }

    private static List<String> cookies(Page page) {
        return page.context().cookies().stream().map((Cookie cookie) -> cookie.name).toList();
    }
}
