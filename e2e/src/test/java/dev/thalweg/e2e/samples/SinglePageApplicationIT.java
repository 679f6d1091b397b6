package dev.thalweg.e2e.samples;

import static com.microsoft.playwright.assertions.PlaywrightAssertions.assertThat;
import static dev.thalweg.e2e.samples.Articles.await;
import static dev.thalweg.e2e.samples.Articles.body;
import static dev.thalweg.e2e.samples.Articles.status;
import static dev.thalweg.e2e.samples.Articles.write;
import static dev.thalweg.e2e.samples.CustomersSampleIT.control;
import static dev.thalweg.e2e.support.ThreadList.threadsOf;
import static org.assertj.core.api.Assertions.assertThat;

import com.microsoft.playwright.Browser;
import com.microsoft.playwright.Locator;
import com.microsoft.playwright.Page;
import com.microsoft.playwright.Request;
import com.microsoft.playwright.Route;
import dev.thalweg.e2e.support.Samples;
import dev.thalweg.e2e.support.StaticServer;
import dev.thalweg.e2e.support.TestBrowser;
import dev.thalweg.testkit.process.ChildProcess;
import dev.thalweg.testkit.process.ProcessCommand;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/** The page of the guide, built with Vite from the packed package, with a resource server on another origin. */
@Tag("interop")
class SinglePageApplicationIT {
    private static final Path ROOT = Path.of(System.getProperty("thalweg.root"));
    private static StaticServer site;
    private static Articles shop;

    @RegisterExtension
    final TestBrowser browser = new TestBrowser();
    private final String id = shop.get("/test/rows/new");

    @BeforeAll
    static void start() throws Exception {
        Path project = Samples.install("e2e/spa");
        ProcessCommand.of(project.resolve("prepare").toString()).limit(Duration.ofMinutes(4)).run();
        site = StaticServer.of(project.resolve("target/site"), Map.of("Content-Security-Policy", "script-src 'self'"));
        int port = ChildProcess.freePort();
        shop = new Articles(Articles.start("org.example.shop.Shop", port, "--server.servlet.context-path=",
                "--shop.origin=" + site.address("")).process(), "http://127.0.0.1:" + port);
    }

    @AfterAll
    static void stop() {
        site.close();
        shop.close();
    }

    private Page visit(String framework, String query) {
        // On a busy machine, the first query can exceed its time limit.
        browser.expect("status of 503 ");
        // Angular's compiler evaluates the template.
        return browser.visit(site.address("/" + framework + ".html?api=" + shop.address() + query),
                new Browser.NewContextOptions().setBypassCSP(framework.equals("angular")));
    }

    private Page user(String name) {
        Page page = visit("react", "");
        assertThat(page.locator("h1")).hasText("Please log in");
        logIn(page, name);
        return page;
    }

    private static void logIn(Page page, String name) {
        page.evaluate("(name) => logIn(name)", name);
        assertThat(page.locator("header")).hasCount(1);
    }

    private static void logOut(Page page) {
        page.evaluate("logOut()");
        assertThat(page.locator("h1")).hasText("Please log in");
    }

    private static void go(Page page, String path) {
        page.evaluate("(path) => go(path)", path);
    }

    private static Page open(Page page, String product) {
        go(page, "/products/" + product);
        await(page, Articles.STARTED + " && document.querySelector('thalweg-document').container.id === 'product-"
                + product + "'");
        return page;
    }

    private static void awaitRow(Page page, String product, String part) {
        page.waitForCondition(() -> shop.get("/test/rows/" + product).contains(part));
    }

    private static Locator name(Page page) {
        return control(page, "Name");
    }

    @Test
    void theGuideHasTheSecurityRulesOfTheTestedBackend() throws IOException {
        String rules = Files.readString(ROOT.resolve("docs/single-page-applications.md"))
                .replaceFirst("(?s).*?class Security \\{\n(.*?)}\n```.*", "$1");
        assertThat(ROOT.resolve("e2e/articles/src/main/java/org/example/shop/Shop.java")).content()
                .contains(rules);
    }

    @Test
    void twoUsersEditAndUploadWithTokensThatChange() throws IOException {
        Page ada = open(user("ada"), id);
        Page ben = open(user("ben"), id);
        name(ada).fill("Valve");
        name(ada).press("Enter");
        control(ben, "Price").fill("7.5");
        control(ben, "Price").press("Enter");
        write(ben, " and small");
        awaitRow(ada, id, "Valve|7.50|<p>Quiet and small</p>");
        assertThat(name(ben)).hasValue("Valve");
        assertThat(body(ada)).containsText("and small");
        assertThat(ada.locator("thalweg-history")).containsText("ben");

        List<Request> requests = new ArrayList<>();
        ada.onRequest(requests::add);
        logIn(ada, "ada");
        DocumentElementIT.upload(ada);
        awaitRow(ada, id, "src=\"" + shop.address() + "/pictures/");
        await(ben, "document.querySelector('thalweg-editor img[src]')?.naturalWidth === 30");
        Object token = ada.evaluate("accessToken()");
        assertThat(requests)
                .filteredOn(request -> request.method().equals("POST") && request.url().endsWith("/pictures"))
                .singleElement().returns("Bearer " + token, request -> request.headerValue("Authorization"));
        assertThat(requests).noneMatch(request -> request.url().contains("/csrf"));
        assertThat(browser.console()).noneMatch(line -> line.startsWith("warning"));
    }

    @Test
    void theTokenIsNotSentToAnotherOrigin() throws IOException {
        browser.expect("status of 404 |upload must be a URL|must respond with the status 201");
        Page page = open(user("ada"), id);
        List<Request> requests = new ArrayList<>();
        page.onRequest(requests::add);
        page.evaluate("document.querySelector('thalweg-inbox').path = '/elsewhere'");
        page.evaluate("document.querySelector('thalweg-editor').upload = '/uploads'");
        DocumentElementIT.upload(page);
        page.waitForCondition(() -> requests.stream().filter(each -> each.url().startsWith(site.address("")))
                .map(each -> each.url().replaceAll("\\?.*", "")).toList()
                .containsAll(List.of(site.address("/elsewhere/inbox"), site.address("/uploads"))));
        assertThat(requests).filteredOn(request -> request.url().startsWith(site.address("")))
                .allMatch(request -> !request.headers().containsKey("authorization"));
    }

    @Test
    void theRouterFollowsANotificationToItsThreadAlsoInTheOpenRecord() {
        Page grace = open(user("grace"), id);
        grace.evaluate("globalThis.stayed = true");
        Page ada = open(user("ada"), id);
        await(ada, "document.querySelector('thalweg-document').container.audience.members().length > 1");
        for (String field : List.of("Name", "Price")) {
            control(grace, field).click();
            threadsOf(grace).add("About the " + field);
        }
        go(grace, "/");
        assertThat(threadsOf(ada).threads()).hasCount(2);
        for (int i = 0; i < 2; i++) {
            threadsOf(ada).threads().nth(i).click();
            threadsOf(ada).threads().nth(i).getByText("Reply", new Locator.GetByTextOptions().setExact(true)).click();
            ada.keyboard().type("Answer " + i + "\n");
        }
        Locator bell = grace.locator("thalweg-inbox > button");
        grace.waitForCondition(() -> {
            grace.evaluate("document.dispatchEvent(new Event('visibilitychange'))");
            grace.waitForTimeout(500);
            return bell.innerText().equals("2");
        });
        for (int i = 0; i < 2; i++) {
            bell.click();
            grace.locator("thalweg-inbox a").filter(new Locator.FilterOptions().setHasText("Answer " + i)).click();
            assertThat(grace.locator(".thalweg-thread[aria-current]")).containsText("Answer " + i);
        }
        assertThat(bell).hasAccessibleName("Notifications");
        assertThat(grace.evaluate("stayed")).isEqualTo(true);
    }

    @Test
    void aRouteChangeWhileTypingSavesTheTextAndReturnsTheUnfinishedValue() {
        String next = shop.get("/test/rows/new");
        Page page = open(user("ada"), id);
        write(page, " and small");
        name(page).fill("Unfinished");
        open(page, next);
        assertThat(name(page)).hasValue("Pump");
        assertThat(status(page)).containsText("Unfinished");
        write(page, " too");
        awaitRow(page, next, "Pump|null|<p>Quiet too</p>");
        awaitRow(page, id, "Pump|null|<p>Quiet and small</p>");

        browser.expect("Failed to load resource");
        page.route("**/thalweg/token?*", Route::abort);
        open(page, id);
        assertThat(name(page)).hasValue("Unfinished");
        name(page).press("Enter");
        awaitRow(page, id, "Unfinished|");
    }

    @Test
    void theNextUserGetsNothingOfThePreviousOneWhoGetsItBack() {
        browser.expect("status of 403 ");
        Page page = open(user("ada"), id);
        name(page).fill("Secret");
        go(page, "/");
        assertThat(status(page)).containsText("Secret");
        logOut(page);
        page.evaluate("""
                new MutationObserver(() => globalThis.leaked ||= document.body.innerText.includes("Secret")
                    || [...document.querySelectorAll("input")].some(({ value }) => value === "Secret"))
                    .observe(document.body, { subtree: true, childList: true, characterData: true })""");

        logIn(page, "nora");
        go(page, "/products/" + id);
        assertThat(status(page)).containsText("no longer have access");
        logOut(page);
        logIn(page, "ben");
        open(page, id);
        assertThat(name(page)).hasValue("Pump");
        assertThat(status(page)).hasText("Saved");
        assertThat(page.evaluate("document.querySelector('thalweg-document').container.user.id")).isEqualTo("ben");
        go(page, "/");
        logOut(page);
        assertThat(page.evaluate("leaked")).isEqualTo(false);

        logIn(page, "ada");
        assertThat(status(page)).containsText("Secret");
    }

    @Test
    void vueOpensAndSavesARow() {
        Page page = visit("vue", "&user=ada&id=" + id);
        rename(page);
        write(page, " and small");
        awaitRow(page, id, "<p>Quiet and small</p>");
    }

    @Test
    void angularOpensAndSavesARowAndImportsTheEditorLater() {
        Page page = visit("angular", "&user=ada&id=" + id);
        rename(page);
        assertThat(browser.console()).anyMatch(line -> line.contains("until the page imports thalweg/editor"));
        page.evaluate("loadEditor()");
        write(page, " and small");
        awaitRow(page, id, "<p>Quiet and small</p>");
    }

    @Test
    void aComponentInADialogOutsideTheTagWaitsForSaveInASecondTag() {
        Page page = visit("angular", "&user=ada&id=" + id);
        assertThat(page.locator("h1")).hasText("Pump");
        page.getByText("Rename").click();
        assertThat(page.locator("#dialog form")).hasAttribute("data-thalweg-live", "");
        Locator title = page.getByLabel("New title");
        title.press("End");
        title.pressSequentially("s");
        page.getByText("Cancel").click();
        assertThat(title).hasValue("Pump");
        assertThat(name(page)).hasValue("Pump");

        title.press("End");
        title.pressSequentially("kin");
        title.press("Tab");
        page.getByText("Misplaced").click();
        page.waitForCondition(() -> browser.console().toString().contains("is in no bound form"));
        assertThat(name(page)).hasValue("Pump");
        page.locator("#dialog [data-thalweg-save]").click();
        awaitRow(page, id, "Pumpkin|");
        assertThat(title).hasCount(0);
        assertThat(browser.console()).filteredOn(line -> line.contains("is in no bound form")).hasSize(1);
    }

    private void rename(Page page) {
        assertThat(page.locator("h1")).hasText("Pump");
        name(page).fill("Valve");
        name(page).press("Enter");
        awaitRow(page, id, "Valve|");
    }
}
