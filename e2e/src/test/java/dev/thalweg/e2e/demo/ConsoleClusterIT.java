package dev.thalweg.e2e.demo;

import static com.microsoft.playwright.assertions.PlaywrightAssertions.assertThat;
import static dev.thalweg.e2e.demo.ConsoleFixture.PASSWORD;
import static dev.thalweg.e2e.demo.ConsoleFixture.TYPE;
import static dev.thalweg.e2e.demo.ConsoleFixture.click;
import static dev.thalweg.e2e.demo.ConsoleFixture.confirm;
import static dev.thalweg.e2e.demo.ConsoleFixture.fill;
import static dev.thalweg.e2e.demo.ConsoleFixture.heading;
import static dev.thalweg.e2e.demo.ConsoleFixture.row;
import static dev.thalweg.e2e.demo.ConsoleFixture.set;
import static dev.thalweg.e2e.demo.ConsoleFixture.value;
import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.abort;

import com.microsoft.playwright.Browser.NewContextOptions;
import com.microsoft.playwright.Page;
import com.microsoft.playwright.options.AriaRole;
import dev.thalweg.dds.map.SharedMap;
import dev.thalweg.driver.ServiceEndpoint;
import dev.thalweg.e2e.support.TestBrowser;
import dev.thalweg.fakes.InstalledProgram;
import dev.thalweg.jvm.InsecureTokenProvider;
import dev.thalweg.jvm.SharedDocument;
import dev.thalweg.jvm.ThalwegClient;
import dev.thalweg.service.Main;
import dev.thalweg.testkit.peers.NotInstalledException;
import dev.thalweg.testkit.peers.NpmProject;
import dev.thalweg.testkit.process.ChildProcess;
import dev.thalweg.testkit.process.ProcessCommand;
import io.zonky.test.db.postgres.embedded.EmbeddedPostgres;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.io.TempDir;

/**
 * The console of two nodes on PostgreSQL, behind nginx with TLS, which alternates between them. Users log in with the
 * npm package oidc-provider.
 */
@Tag("slow")
class ConsoleClusterIT {
    private static final Duration LIMIT = Duration.ofMinutes(3);
    private static final String SECRET = "a secret that is long enough for HMAC with SHA-256";

    @TempDir
    Path folder;

    @RegisterExtension
    final TestBrowser browser = new TestBrowser();

    private final Deque<AutoCloseable> started = new ArrayDeque<>();

    private <T extends AutoCloseable> T closing(T part) {
        started.push(part);
        return part;
    }

    @AfterEach
    void stop() throws Exception {
        while (!started.isEmpty()) {
            started.pop().close();
        }
    }

    private String startProvider(String site) throws Exception {
        try {
            return closing(ProcessCommand.of("node", "provider.mjs", site + "api/accounts/callback", SECRET)
                    .folder(NpmProject.install("e2e/login")).start()).awaitLine("issuer ");
        } catch (NotInstalledException e) {
            return abort(e.getMessage());
        }
    }

    private ChildProcess startNode(int port, EmbeddedPostgres postgres, String site, String issuer) throws Exception {
        ChildProcess node = ProcessCommand.java(List.of("--enable-native-access=ALL-UNNAMED", "-Xmx256m",
                "-XX:TieredStopAtLevel=1", "-cp", System.getProperty("java.class.path"), Main.class.getName(), "--port",
                String.valueOf(port), "--metrics", "off", "--database",
                "postgresql://127.0.0.1:" + postgres.getPort() + "/postgres", "--cluster",
                "127.0.0.1:" + ChildProcess.freePort(), "--cluster-heartbeat-pause", "20000", "--public-url", site,
                "--proxies", "1", "--login", "company=rs256@" + issuer))
                .environment(Map.of("THALWEG_DATABASE_USER", "postgres", "THALWEG_LOGIN_SECRET_COMPANY", SECRET))
                .limit(LIMIT).start();
        started.push(node::kill);
        node.awaitLine("http://");
        return node;
    }

    /* Uses the configuration of the manual. */
    private void startProxy(int port, int first, int second) throws Exception {
        ProcessCommand.of(InstalledProgram.find("openssl"), "req", "-x509", "-newkey", "rsa:2048", "-nodes", "-subj",
                "/CN=test", "-out", "cert.pem", "-keyout", "key.pem").folder(folder).run();
        String manual = Files.readString(Path.of(System.getProperty("thalweg.root"), "docs/operating/deployment.md"));
        int start = manual.indexOf("server {");
        String server = manual.substring(start, manual.indexOf("```", start))
                .replace("listen 443", "listen 127.0.0.1:" + port).replace("/etc/thalweg", folder.toString())
                .replace("127.0.0.1:7070", "nodes");
        Path file = Files.writeString(folder.resolve("nginx.conf"), """
                daemon off; master_process off; pid nginx.pid; error_log stderr; events {}
                http {
                  access_log off; client_body_temp_path body; proxy_temp_path proxy; fastcgi_temp_path fastcgi;
                  uwsgi_temp_path uwsgi; scgi_temp_path scgi;
                  upstream nodes { server 127.0.0.1:%d; server 127.0.0.1:%d; }
                  %s
                }
                """.formatted(first, second, server));
        closing(ProcessCommand.of(InstalledProgram.find("nginx"), "-e", "stderr", "-p", folder.toString(), "-c",
                file.toString()).start()).awaitPort(port);
    }

    private Page visit(String address) {
        return browser.visit(address, new NewContextOptions().setIgnoreHTTPSErrors(true));
    }

    @Test
    void anAdministratorInvitesWatchesAndLocksAUserOfTheProvider() throws Exception {
        browser.expect("status of 401");
        int[] ports = {ChildProcess.freePort(), ChildProcess.freePort(), ChildProcess.freePort()};
        String site = "https://127.0.0.1:" + ports[0] + "/";
        startProxy(ports[0], ports[1], ports[2]);
        String issuer = startProvider(site);
        EmbeddedPostgres postgres = closing(
                EmbeddedPostgres.builder().setPort(ChildProcess.freePort()).setPGStartupWait(LIMIT).start());
        ChildProcess first = startNode(ports[1], postgres, site, issuer);
        startNode(ports[2], postgres, site, issuer);

        Page page = visit(first.awaitLine("Open this link within 10 minutes to administer the service: "));
        fill(page, Map.of("Email", "ada@example.org", "Password", PASSWORD));
        click(page, "Continue");
        assertThat(page.locator(".stamp")).containsText("In service");
        assertThat(page.context().cookies()).singleElement().matches(cookie -> cookie.secure && cookie.httpOnly);
        page.navigate(site + "console/#/tenants");
        fill(page, Map.of("Name", "Acme", "Id", "acme"));
        click(page, "Create tenant");
        page.getByLabel("Invite as").selectOption("admin");
        click(page, "Invite");
        Page grace = visit(page.locator("[data-secret]").textContent());
        click(grace, "Continue with company");
        assertThat(heading(grace)).hasText("Documents");
        assertThat(row(page, "Members", "Grace Hopper")).containsText("admin");

        click(page, "Show keys");
        String key = page.locator("[data-secret='Newer key']").textContent();
        for (int node = 1; node <= 2; node++) {
            SharedDocument<SharedMap> survey = closing(ThalwegClient.at(
                    ServiceEndpoint.at("http://127.0.0.1:" + ports[node], "acme"),
                    new InsecureTokenProvider(key, "Ben " + node))).open("survey", TYPE).get(60, TimeUnit.SECONDS);
            set(survey, "weir", node);
            grace.navigate(site + "console/#/documents/acme/survey");
            assertThat(value(grace, "weir")).hasText(String.valueOf(node));
        }
        grace.navigate(site + "console/#/clients");
        assertThat(grace.getByRole(AriaRole.ROWHEADER)).hasText(new String[] {"Ben 2", "Ben 1"});

        page.navigate(site + "console/#/users");
        confirm(row(page, "Users", "Grace Hopper"), "Lock…", "Lock account");
        assertThat(heading(grace)).hasText("Sign in");
        click(grace, "Continue with company");
        assertThat(grace.getByText("This account is locked")).isVisible();
    }
}
