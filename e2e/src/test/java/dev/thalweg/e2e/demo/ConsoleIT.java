package dev.thalweg.e2e.demo;

import static com.microsoft.playwright.assertions.PlaywrightAssertions.assertThat;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import com.microsoft.playwright.Browser.NewContextOptions;
import com.microsoft.playwright.Locator;
import com.microsoft.playwright.Page;
import com.microsoft.playwright.Route;
import com.microsoft.playwright.options.AriaRole;
import com.sun.net.httpserver.HttpServer;
import dev.thalweg.container.ChannelTypes;
import dev.thalweg.container.ConnectionState;
import dev.thalweg.container.Container;
import dev.thalweg.container.ContainerSchema;
import dev.thalweg.container.ContainerServices;
import dev.thalweg.container.SummaryReport;
import dev.thalweg.dds.map.SharedMap;
import dev.thalweg.dds.string.SharedString;
import dev.thalweg.driver.ServiceEndpoint;
import dev.thalweg.e2e.support.Axe;
import dev.thalweg.eventgraph.RichText;
import dev.thalweg.json.JsonObject;
import dev.thalweg.json.JsonValue;
import dev.thalweg.jvm.InsecureTokenProvider;
import dev.thalweg.jvm.SessionTokenProvider;
import dev.thalweg.jvm.SharedDocument;
import dev.thalweg.jvm.ThalwegClient;
import dev.thalweg.protocol.TokenClaims;
import dev.thalweg.schema.DocumentType;
import dev.thalweg.server.auth.internal.TokenSigner;
import dev.thalweg.testkit.process.ChildProcess;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.WebSocket;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** The web console of a service without tenants and users, from its first start, while clients edit documents. */
class ConsoleIT extends ConsoleFixture {
    @Tag("slow")
    @Test
    void theFirstLinkIsValidOnce() {
        Page page = console("overview");
        assertThat(page.locator(".stamp")).containsText("In service");
        assertThat(page.locator("[data-chart] svg")).hasCount(6);
        Page again = page(new NewContextOptions());
        again.navigate(link);
        assertThat(heading(again)).hasText("This link does not work");
        assertThat(again.locator(".lead")).containsText("expired or was used already");
        assertThat(again.locator(".lead")).not().containsText("restart");
    }

    @Tag("slow")
    @Test
    void theCommandPrintsALinkToThePortOfTheService() throws Exception {
        Page page = page(new NewContextOptions());
        try (ChildProcess command = program("console-link", folder.resolve("data").toString()).start()) {
            page.navigate(address + "console/#code=" + command.awaitLine(address + "console/#code="));
        }
        click(page, "Continue without an account");
        assertThat(heading(page)).hasText("Overview");
    }

    @Test
    void showsADocumentWhileAKeyIsReplaced() throws Exception {
        Page page = console("tenants");
        createTenant(page, "acme", "Acme");
        click(page, "Show keys");
        String newer = page.locator("[data-secret='Newer key']").innerText();
        String older = page.locator("[data-secret='Older key']").innerText();
        try (ThalwegClient client = client("acme", newer)) {
            SharedDocument<SharedMap> document = client.open("survey", TYPE).get(30, TimeUnit.SECONDS);
            set(document, "mill-race", 24);
            Page watching = browser.beside(page);
            watching.navigate(address + "console/#/documents/acme/survey");
            assertThat(value(watching, "mill-race")).hasText("24");
            set(document, "mill-race", 34);
            assertThat(value(watching, "mill-race")).hasText("34");

            click(page, "Replace the older key…");
            click(page, "Replace key");
            assertThat(page.locator("[data-secret='Older key']")).hasText(newer);
            set(document, "mill-race", 44);
            assertThat(value(watching, "mill-race")).hasText("44");
            assertThatThrownBy(() -> {
                try (ThalwegClient late = client("acme", older)) {
                    late.open("survey", TYPE).get(30, TimeUnit.SECONDS);
                }
            }).hasMessageContaining("401");
            try (ThalwegClient other = client("acme", page.locator("[data-secret='Newer key']").innerText())) {
                set(other.open("survey", TYPE).get(30, TimeUnit.SECONDS), "low-ford", 5);
            }
            assertThat(value(watching, "low-ford")).hasText("5");

            watching.getByRole(AriaRole.LINK, new Page.GetByRoleOptions().setName("Operations")).click();
            Locator newest = watching.locator(".log li",
                    new Page.LocatorOptions().setHasText("gauges: set low-ford = 5"));
            assertThat(newest).containsText("Ben");
            set(document, "kettle-run", 61);
            assertThat(watching.locator(".log")).containsText("gauges: set kettle-run = 61");
            watching.getByRole(AriaRole.LINK, new Page.GetByRoleOptions().setName("Clients").setExact(true)).last()
                    .click();
            assertThat(watching.getByRole(AriaRole.ROWHEADER)).hasText("Ben");
        }
    }

    @Tag("slow")
    @Test
    void sendsATestToAWebhook() throws Exception {
        BlockingQueue<String> received = new LinkedBlockingQueue<>();
        HttpServer receiver = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
        receiver.createContext("/", exchange -> {
            received.add(new String(exchange.getRequestBody().readAllBytes(), StandardCharsets.UTF_8));
            exchange.sendResponseHeaders(204, -1);
            exchange.close();
        });
        receiver.start();
        try {
            Page page = console("tenants");
            createTenant(page, "hooked", "Hooked");
            fill(page, Map.of("URL", "http://127.0.0.1:" + receiver.getAddress().getPort() + "/events"));
            click(page, "Add webhook");
            assertThat(page.locator("[data-secret]")).containsText("whsec_");
            click(page, "Send a test");
            assertThat(received.poll(30, TimeUnit.SECONDS)).contains("webhook.test");
            assertThat(page.getByRole(AriaRole.TABLE, new Page.GetByRoleOptions().setName("Deliveries")))
                    .containsText("204");
        } finally {
            receiver.stop(0);
        }
    }

    @Tag("slow")
    @Test
    void comparesTwoSummaries() throws Exception {
        try (ThalwegClient writer = client("tinylicious", "12345");
                ThalwegClient summarizer = ThalwegClient.at(ServiceEndpoint.at(address, "tinylicious"),
                        new InsecureTokenProvider("12345", "Sam"), ChannelTypes.of(SharedMap.TYPE),
                        ContainerServices.SUMMARIZER)) {
            SharedDocument<SharedMap> document = writer.open("compared", TYPE).get(30, TimeUnit.SECONDS);
            for (int value : new int[] {1, 2}) {
                set(document, "changed", value);
                set(document, value == 1 ? "removed" : "added", value);
                document.edit(map -> map.delete(value == 1 ? "none" : "removed"));
                document.synced().get(30, TimeUnit.SECONDS);
                SharedDocument<Container> opened = summarizer.openExisting("compared",
                        DocumentType.of(ContainerSchema.builder().build()))
                        .get(30, TimeUnit.SECONDS);
                await().until(() -> opened.connectionState() == ConnectionState.CONNECTED);
                opened.<SummaryReport>ask(Container::summarize).get(30, TimeUnit.SECONDS);
                opened.close();
            }
        }
        Page page = console("documents/tinylicious/compared/summaries");
        assertThat(page.locator("[data-change]")).hasCount(3);
        assertThat(page.locator("[data-change=changed]")).hasText("gaugeschanged12");
        assertThat(page.locator("[data-change=added]")).hasText("gaugesadded–2");
        assertThat(page.locator("[data-change=removed]")).hasText("gaugesremoved1removed");
    }

    @Tag("slow")
    @Test
    void showsTheHistoryAsText() throws Exception {
        DocumentType<SharedString> type = DocumentType.of(parts -> parts.object("notes", SharedString.TYPE));
        try (ThalwegClient ben = client("tinylicious", "12345");
                ThalwegClient other = ThalwegClient.at(ServiceEndpoint.at(address, "tinylicious"),
                        new InsecureTokenProvider("12345", MARKUP))) {
            SharedDocument<SharedString> his = ben.open("told", type).get(30, TimeUnit.SECONDS);
            for (String typed : List.of("<b>", "low", " water")) {
                his.edit(text -> text.insertText(text.getText().length(), typed));
                his.synced().get(30, TimeUnit.SECONDS);
            }
            ben.saveVersion("told", "<i>Draft").get(30, TimeUnit.SECONDS);
            SharedDocument<SharedString> theirs = other.open("told", type).get(30, TimeUnit.SECONDS);
            for (int i = 0; i < 201; i++) {
                theirs.edit(text -> text.insertText(0, "x"));
                theirs.synced().get(30, TimeUnit.SECONDS);
            }
        }
        Page page = console("documents/tinylicious/told/history");
        Locator periods = page.locator(".log li");
        assertThat(periods.locator("span")).hasText(new String[] {MARKUP, "<i>DraftBen", "created by Ben"});
        Locator changes = page.getByRole(AriaRole.TABLE, new Page.GetByRoleOptions().setName("Changes"))
                .locator("tbody tr");
        periods.first().click();
        assertThat(changes).hasCount(200);
        assertThat(changes.first()).containsText(MARKUP);
        click(page, "More changes");
        assertThat(changes).hasCount(201);
        periods.nth(1).click();
        assertThat(changes.locator("ins")).hasText(new String[] {"<b>low water"});
        assertThat(changes).containsText("notes at 0");
        assertThat(changes).containsText("Ben");
        assertThat(page.locator(".history :is(img, i, ins b)")).hasCount(0);
    }

    @Tag("slow")
    @Test
    void deletesADocumentAfterItsNameWasTyped() throws Exception {
        String id = "<script>alert(1)";
        try (ThalwegClient client = client("tinylicious", "12345")) {
            set(client.open(id, TYPE).get(30, TimeUnit.SECONDS), MARKUP, 1);
        }
        Page page = console("documents");
        page.getByLabel("Part of the name").fill("SCRIPT");
        assertThat(page.getByRole(AriaRole.ROWHEADER)).hasCount(1);
        assertThat(page.getByRole(AriaRole.ROWHEADER)).hasText(id);
        page.clock().install();
        page.getByRole(AriaRole.LINK, new Page.GetByRoleOptions().setName(id)).click();
        assertThat(page.locator(".object dt")).hasText(MARKUP);
        click(page, "Delete…");
        Locator word = page.getByLabel("Type the name to confirm");
        word.fill("another");
        click(page, "Delete document");
        assertThat(page.locator("dialog").getByRole(AriaRole.ALERT)).hasText("This is not '" + id + "'");
        word.fill(id);

        // The view repeats its requests, but must not while it waits for the response to the deletion.
        List<Route> deletions = new ArrayList<>();
        List<String> later = new ArrayList<>();
        page.route("**/api/console/documents/**", route -> {
            if (route.request().method().equals("DELETE")) {
                deletions.add(route);
            } else {
                if (!deletions.isEmpty()) {
                    later.add(route.request().url());
                }
                route.resume();
            }
        });
        click(page, "Delete document");
        page.waitForCondition(() -> !deletions.isEmpty());
        page.clock().runFor(60_000);
        deletions.get(0).resume();
        assertThat(heading(page)).hasText("Documents");
        page.getByLabel("Part of the name").fill("script");
        assertThat(page.getByText("No document matches.")).isVisible();
        assertThat(later).isEmpty();
    }

    @Tag("slow")
    @Test
    void deletesALocalFirstDocumentAndTellsItsClient() throws Exception {
        try (ThalwegClient client = client("tinylicious", "12345")) {
            SharedDocument<RichText> draft = client.openText("draft").get(30, TimeUnit.SECONDS);
            draft.edit(text -> text.insert(0, "Obsolete"));
            draft.synced().get(30, TimeUnit.SECONDS);
            Page page = console("local-first/tinylicious/draft");
            assertThat(page.locator(".object dd")).hasText("Obsolete");
            click(page, "Delete…");
            page.getByLabel("Type the name to confirm").fill("draft");
            click(page, "Delete document");
            assertThat(heading(page)).hasText("Documents");
            assertThatThrownBy(() -> draft.closed().get(60, TimeUnit.SECONDS)).hasMessageContaining("deleted");
        }
    }

    @Tag("slow")
    @Test
    void ownersSeeTheirTenantAndViewersNothing() {
        Page page = console("tenants");
        createTenant(page, "river-trust", MARKUP);
        createUser(page, MARKUP, "river-trust", "owner");
        createUser(page, "Eve", "river-trust", "viewer");

        Page owner = login(MARKUP);
        assertThat(heading(owner)).hasText("Documents");
        assertThat(owner.locator("#menu")).hasText("DocumentsClientsTenantsAccount");
        owner.navigate(address + "console/#/tenants");
        assertThat(owner.getByRole(AriaRole.ROWHEADER)).hasText(MARKUP + "river-trust");
        owner.navigate(address + "console/#/users");
        assertThat(heading(owner)).hasText("Documents");
        browser.expect("status of 40[34]");
        for (String route : List.of("accounts/users", "console/activity", "console/documents/tinylicious/any",
                "console/tenants/tinylicious/usage")) {
            assertThat(status(owner, route)).as(route).isIn(403, 404);
        }

        Page viewer = login("Eve");
        assertThat(heading(viewer)).hasText("Eve");
        assertThat(viewer.locator("#menu")).hasText("Account");
        assertThat(status(viewer, "console/documents")).isEqualTo(403);
    }

    @Tag("slow")
    @Test
    void aUserSetsAPasswordWithALinkAndChangesTheirName() {
        Page page = console("users");
        assertThat(page.getByRole(AriaRole.NOTE)).containsText("'tinylicious' is public");
        createUser(page, "Noor", "", "member");
        page.getByRole(AriaRole.ROW).filter(new Locator.FilterOptions().setHasText("Noor"))
                .getByText("Reset password…").click();
        click(page, "Create link");
        Page noor = page(new NewContextOptions());
        noor.navigate(page.locator("[data-secret]").textContent());
        fill(noor, Map.of("New password", "another " + PASSWORD));
        click(noor, "Set password");
        assertThat(heading(noor)).hasText("Noor");
        assertThat(noor.locator("#menu")).hasText("Account");
        fill(noor, Map.of("Your name", "Noor <b>Khan</b>"));
        click(noor, "Change name");
        assertThat(heading(noor)).hasText("Noor <b>Khan</b>");
    }

    @Tag("slow")
    @Test
    void closesAConnectionToALocalFirstDocument() throws Exception {
        try (ThalwegClient client = client("tinylicious", "12345")) {
            SharedDocument<RichText> soundings = client.openText("soundings").get(60, TimeUnit.SECONDS);
            soundings.edit(text -> text.insert(0, "3.2 m"));
            soundings.synced().get(60, TimeUnit.SECONDS);
            Page page = console("clients");
            Locator row = page.getByRole(AriaRole.ROW).filter(new Locator.FilterOptions().setHasText("soundings"));
            String since = row.locator("time").getAttribute("datetime");
            row.getByText("Close…").click();
            click(page, "Close connection");
            assertThat(row.locator("time")).not().hasAttribute("datetime", since);
            row.getByRole(AriaRole.LINK).click();
            assertThat(page.locator(".facts")).hasText("local-first document");
        }
    }

    @Tag("slow")
    @Test
    void sharesOneDocumentAndWithdrawsIt() throws Exception {
        Page page = console("tenants", new NewContextOptions().setBypassCSP(true));
        createTenant(page, "surveys", "Surveys");
        click(page, "Show keys");
        try (ThalwegClient client = client("surveys", page.locator("[data-secret='Newer key']").textContent())) {
            set(client.open("weir", TYPE).get(30, TimeUnit.SECONDS), "level", 3);
        }
        createUser(page, "Gus", "", "member");
        go(page, "documents/surveys/weir/access");
        page.getByLabel("Add a user").selectOption("Gus, gus@example.org");
        click(page, "Share");
        changeRole(page, "Gus", "viewer");
        assertThat(row(page, "Members of the document", "Gus")).containsText("viewer");
        click(page, "Invite");
        assertThat(page.locator("[data-secret]")).containsText("#invitation=");
        Axe.findsNothingSerious(page, "access");
        page.setViewportSize(390, 844);
        assertThat((Integer) page.evaluate("document.documentElement.scrollWidth")).isEqualTo(390);

        SessionTokenProvider gus = SessionTokenProvider.login(address, "gus@example.org", PASSWORD).get(30,
                TimeUnit.SECONDS);
        try (ThalwegClient guest = ThalwegClient.at(ServiceEndpoint.at(address, "surveys"), gus)) {
            SharedDocument<SharedMap> weir = guest.open("weir", TYPE).get(30, TimeUnit.SECONDS);
            await().atMost(Duration.ofSeconds(60)).until(weir::isReadOnly);
            click(page, "Remove…");
            click(page, "Remove member");
            assertThat(page.getByText("It is not shared with anyone else.")).isVisible();
            await().atMost(Duration.ofSeconds(60)).until(weir.closed()::isDone);
        }
    }

    /* The address of this connection would be resolved to the one that deletes the service document. */
    @Tag("slow")
    @Test
    void theIdOfAConnectionCannotSelectAnotherRoute() throws Exception {
        double now = System.currentTimeMillis() / 1000.0;
        String token = TokenSigner.sign(new TokenClaims("dotted", "tinylicious", List.of("doc:read"),
                JsonObject.of("id", JsonValue.of("ben")), now, now + 3600), "12345".getBytes(StandardCharsets.UTF_8));
        try (HttpClient http = HttpClient.newHttpClient()) {
            WebSocket socket = http.newWebSocketBuilder()
                    .buildAsync(URI.create(address.replace("http", "ws") + "ws?peer_id=.."),
                            new WebSocket.Listener() {})
                    .get(60, TimeUnit.SECONDS);
            try {
                socket.sendText("{\"type\":\"join\",\"kind\":\"text\",\"token\":\"" + token + "\"}", true)
                        .get(60, TimeUnit.SECONDS);
                Page page = console("clients");
                page.getByRole(AriaRole.ROW).filter(new Locator.FilterOptions().setHasText("dotted"))
                        .getByText("Close…").click();
                click(page, "Close connection");
                assertThat(page.getByRole(AriaRole.DIALOG)).containsText("cannot send the name '..'");
            } finally {
                socket.abort();
                http.shutdownNow();
            }
        }
    }

    private static int status(Page page, String route) {
        return (Integer) page.evaluate("async route => (await fetch('../api/' + route)).status", route);
    }

    @Test
    @Tag("slow")
    void axeFindsNothingSerious() throws Exception {
        try (ThalwegClient client = client("tinylicious", "12345")) {
            set(client.open("axe", TYPE).get(30, TimeUnit.SECONDS), "mill-race", 24);
            SharedDocument<RichText> notes = client.openText("notes").get(30, TimeUnit.SECONDS);
            notes.edit(text -> text.insert(0, "Minutes of the survey"));
            notes.synced().get(30, TimeUnit.SECONDS);
        }
        // The policy of the pages would not permit the checker.
        Page page = console("overview", new NewContextOptions().setBypassCSP(true));
        String document = "documents/tinylicious/axe";
        for (String view : List.of("overview", "documents", document, document + "/operations", document + "/summaries",
                document + "/history", "local-first/tinylicious/notes", "clients", "tenants", "users", "account")) {
            go(page, view);
            String current = view.startsWith("local") ? "documents" : view.replaceFirst("/.*", "");
            assertThat(page.locator("#menu [aria-current]")).hasText(
                    Character.toUpperCase(current.charAt(0)) + current.substring(1));
            if (view.startsWith("local")) {
                assertThat(page.locator(".object dd")).hasText("Minutes of the survey");
            }
            if (view.endsWith("history")) {
                // The other entry is the creation of the document.
                page.locator(".log button").first().click();
                assertThat(page.locator("ins")).hasText("24");
            }
            Axe.findsNothingSerious(page, view);
            page.setViewportSize(390, 844);
            assertThat((Integer) page.evaluate("document.documentElement.scrollWidth")).as("width of " + view)
                    .isEqualTo(390);
            page.setViewportSize(1280, 800);
        }
    }
}
