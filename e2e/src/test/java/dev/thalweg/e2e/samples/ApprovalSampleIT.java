package dev.thalweg.e2e.samples;

import static com.microsoft.playwright.assertions.PlaywrightAssertions.assertThat;
import static dev.thalweg.e2e.support.ThreadList.threadsOf;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.microsoft.playwright.Browser;
import com.microsoft.playwright.Dialog;
import com.microsoft.playwright.Locator;
import com.microsoft.playwright.Page;
import com.microsoft.playwright.Response;
import com.microsoft.playwright.Route;
import com.microsoft.playwright.options.AriaRole;
import com.microsoft.playwright.options.WaitUntilState;
import dev.thalweg.e2e.support.Axe;
import dev.thalweg.e2e.support.Samples;
import dev.thalweg.e2e.support.TestBrowser;
import dev.thalweg.testkit.process.ChildProcess;
import dev.thalweg.testkit.process.ProcessCommand;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.io.TempDir;

/** The script and the pages of the sample "approval", and with them the WebJar. The sample's own tests cover its rule. */
@Tag("interop")
class ApprovalSampleIT {
    private static final Path ROOT = Path.of(System.getProperty("thalweg.root"));
    private static final String PASSWORD = "only-for-this-test";
    private static final String REASON = "The old level no longer holds its calibration.";
    private static final String WORDS = ".thalweg-quote, .thalweg-name, .thalweg-body";
    /* Other labels can contain the names of the fields. */
    private static final Page.GetByLabelOptions EXACT = new Page.GetByLabelOptions().setExact(true);

    @RegisterExtension
    final TestBrowser browser = new TestBrowser();

    private static ProcessCommand command(Path data) throws Exception {
        // The WebJar is empty without these packages.
        Samples.install("integrations/js");
        return ProcessCommand.of(ROOT.resolve("samples/approval/run").toString(),
                "--approval.data=" + data, "--approval.password=" + PASSWORD,
                "--server.port=" + ChildProcess.freePort())
                .environment(Map.of("THALWEG_BUILT", "yes", "JAVA_TOOL_OPTIONS", "-XX:TieredStopAtLevel=1"))
                .limit(Duration.ofMinutes(4));
    }

    @Test
    void twoUsersFillInDiscussAndApproveARequest(@TempDir Path data) throws Exception {
        ProcessCommand run = command(data);
        browser.expect("net::ERR_|WebSocket|status of 50[03] "); // The backend is killed.
        try (ChildProcess sample = run.start()) {
            String address = sample.awaitLine("Open ");
            Page ada = logIn(address, "ada");
            createRequest(ada);
            Page grace = logIn(ada.url(), "grace");
            fillIn(ada, grace);
            editBeforeTheDocumentIsOpen(ada, grace);
            discuss(ada, grace);
            keepAReply(ada, grace);
            // The form has shown the rejections, and the users have corrected their values.
            List.of(ada, grace).forEach(page -> assertThat(page.locator("#connection")).hasText("Saved"));
            inspect(ada, "draft");
            approve(ada, grace);
            inspect(grace, "approved");
            assertThat(grace.request().get(grace.url()).text()).contains("<fieldset id=\"controls\" disabled");

            // The row is written after the lock.
            await().atMost(Duration.ofMinutes(1)).pollInSameThread().until(() -> {
                ada.navigate(address);
                return ada.locator("tr").last().innerText().contains("APPROVED");
            });
            assertThat(ada.locator("td")).hasText(new String[] {"Survey kit <2031>", "ada", "APPROVED", "€1,437.90"});
            inspect(ada, "list");
            ada.navigate("about:blank");

            // The control is disabled.
            grace.getByLabel("Price", EXACT).last().click(new Locator.ClickOptions().setForce(true));
            threadsOf(grace).add("@bob Is <b>this</b> the list price?");
            assertThat(grace.getByLabel("Price", EXACT).last()).hasAttribute("data-thalweg-threads", "1");
            // Events follow an edit after a second.
            grace.locator("#connection").evaluate("({ container }) => container.synced()");
            sample.kill();
            grace.navigate("about:blank");
        }
        try (ChildProcess sample = run.start()) {
            String address = sample.awaitLine("Open ");
            Page bob = logIn(address, "bob");
            bob.getByText("All requests").waitFor();
            await().atMost(Duration.ofMinutes(1)).pollInSameThread()
                    .until(() -> bob.request().get(address + "thalweg/inbox").text().contains("\"unread\":1"));
            bob.reload();
            button(bob, "Notifications, 1 unread").click();
            assertThat(bob.locator(".thalweg-entry bdi"))
                    .hasText(new String[] {"@bob Is <b>this</b> the list price?", "Survey kit <2031>"});
            inspect(bob, "inbox");
            bob.locator(".thalweg-entry").click();
            assertThat(bob.locator(".thalweg-thread[aria-current]")).containsText("the list price?");
            assertThat(bob.getByLabel("Price", EXACT).last()).hasAttribute("data-thalweg-threads", "1");
            bob.navigate("about:blank");
        }
    }

    @Test
    void aLogoutWarnsOfUnsavedWorkAndDeletesIt(@TempDir Path data) throws Exception {
        try (ChildProcess sample = command(data).start()) {
            String address = sample.awaitLine("Open ");
            Page page = logIn(address, "bob");
            button(page, "New request").click();
            assertThat(page.locator("#connection")).hasText("Saved");
            page.locator("[name=title]").fill("Unfinished");
            page.onDialog(Dialog::accept);
            page.navigate(address + "leave");
            assertThat(page.locator("#unsaved")).isVisible();
            button(page, "Log out").click();
            page.waitForURL("**/login?logout");
            assertThat(page.evaluate("sessionStorage.length")).isEqualTo(0);
        }
    }

    private Page logIn(String address, String user) {
        Page page = browser.visit(address, new Browser.NewContextOptions().setViewportSize(1180, 720));
        page.getByLabel("Username").fill(user);
        enter(page.getByLabel("Password"), PASSWORD);
        return page;
    }

    private static void createRequest(Page ada) {
        List<Response> responses = new ArrayList<>();
        ada.onResponse(responses::add);
        button(ada, "New request").click();
        assertThat(ada.locator("#connection")).hasText("Saved");
        assertThat(headers(responses, "/importmap.js")).containsEntry("cache-control", "no-cache")
                .containsEntry("content-encoding", "br").containsKey("etag").doesNotContainKey("last-modified");
        assertThat(headers(responses, "/thalweg-app.js")).containsEntry("content-encoding", "br")
                .containsEntry("cache-control", "max-age=31536000, public, immutable");
        assertThat(ada.locator("link[rel=modulepreload][href$='/forms/index.js']")).hasCount(1);
        // The history requests further tokens after the document has been loaded.
        assertThat(ada.evaluate("""
                () => performance.getEntriesByType("resource")
                    .filter((_, index, all) => index < all.findIndex(({ name }) => name.includes("/commits?")))
                    .filter(({ name }) => /thalweg.(service|token|full)/.test(name)).map((entry) => entry.initiatorType)
                """)).as("the page uses the responses that its links have requested")
                .isEqualTo(List.of("link", "link"));
    }

    private static Map<String, String> headers(List<Response> responses, String file) {
        return responses.stream().filter(response -> response.url().endsWith(file)).findFirst().orElseThrow()
                .allHeaders();
    }

    private static void fillIn(Page ada, Page grace) {
        button(ada, "Submit").click();
        assertThat(ada.getByLabel("Title", EXACT)).hasAccessibleDescription("Enter a title first.");
        enter(ada.getByLabel("Title", EXACT), "Survey kit <2031>");
        enter(ada.getByLabel("Needed by", EXACT), "2031-03-14");
        ada.locator("#reason").fill(REASON);
        addItem(ada, "Automatic level", "1", "1190.00");
        addItem(ada, "Levelling staff, 5 m", "2", "64.50");
        assertThat(grace.locator("#total")).hasText("Total: €1,319.00");
        addItem(grace, "Tripod", "1", "11890");
        assertThat(grace.getByLabel("Price", EXACT).last()).hasAccessibleDescription("The total is at most €10,000.");
        assertThat(ada.getByLabel("Price", EXACT).last()).hasValue("0.00");
        enter(grace.getByLabel("Price", EXACT).last(), "118.90");
        assertThat(ada.locator("#total")).hasText("Total: €1,437.90");
        askOnAPhone(ada, grace);
    }

    private static void askOnAPhone(Page ada, Page grace) {
        ada.setViewportSize(390, 720);
        Locator price = ada.getByLabel("Price", EXACT).first();
        price.fill("1290.00");
        enter(grace.getByLabel("Price", EXACT).first(), "1090.00");
        assertThat(ada.locator("#total")).hasText("Total: €1,337.90");
        price.press("Enter");
        assertThat(button(ada, "Discard my value")).isVisible();
        ada.screenshot(new Page.ScreenshotOptions()
                .setPath(TestBrowser.output().resolve("screenshots/approval-question.png")));
        assertThat(ada.evaluate("document.documentElement.scrollWidth")).isEqualTo(390);
        assertThat(ada.locator("#request").evaluate("form => form.scrollWidth - form.clientWidth")).isEqualTo(0);
        button(ada, "Discard my value").click();
        enter(price, "1190.00");
        assertThat(grace.locator("#total")).hasText("Total: €1,437.90");
        ada.setViewportSize(1180, 720);
    }

    private static void editBeforeTheDocumentIsOpen(Page ada, Page grace) {
        Page early = ada.context().newPage();
        List<Route> delayed = new ArrayList<>();
        early.route("**/schema.js", delayed::add);
        Response response = early.navigate(ada.url(), new Page.NavigateOptions().setWaitUntil(WaitUntilState.COMMIT));
        assertThat(response.headerValue("cache-control")).contains("no-store");
        assertThat(early.getByLabel("Title", EXACT)).hasValue("Survey kit <2031>");
        assertThat(early.locator("#reason")).hasValue(REASON);
        // Playwright would clear a date as a script does.
        early.getByLabel("Needed by", EXACT).focus();
        List.of("Backspace", "Tab", "Backspace", "Tab", "Backspace").forEach(early.keyboard()::press);
        early.locator("#reason").fill(REASON + " It is urgent.");
        early.getByLabel("Article", EXACT).nth(1).fill("Staff");

        early.waitForCondition(() -> !delayed.isEmpty());
        delayed.forEach(Route::resume);

        assertThat(grace.getByLabel("Needed by", EXACT)).hasValue("");
        assertThat(grace.locator("#reason")).hasValue(REASON + " It is urgent.");
        early.keyboard().type(", 4 m\n");
        assertThat(grace.getByLabel("Article", EXACT).nth(1)).hasValue("Staff, 4 m");
        assertThat(early.getByLabel("Article", EXACT)).hasCount(3);
        early.close();
    }

    private static void addItem(Page page, String article, String quantity, String price) {
        button(page, "Add item").click();
        enter(page.getByLabel("Article", EXACT).last(), article);
        enter(page.getByLabel("Quantity", EXACT).last(), quantity);
        enter(page.getByLabel("Price", EXACT).last(), price);
    }

    private static void discuss(Page ada, Page grace) {
        grace.locator("#reason").evaluate("text => (text.focus(), text.setSelectionRange(4, 13))");
        threadsOf(grace).add("Can it be repaired?");
        threadsOf(ada).reply(0, "The workshop says no.\n");
        assertThat(threadsOf(grace).threads().locator(WORDS))
                .hasText(new String[] {"old level", "grace", "Can it be repaired?", "ada", "The workshop says no."});
        grace.getByLabel("Price", EXACT).last().focus();
        assertThat(ada.locator(".thalweg-editor")).hasText("grace");
        assertThat(ada.locator("#history")).containsText("ada commented");
        Locator period = ada.locator(".thalweg-period > button").first();
        period.click();
        assertThat(ada.locator("#history")).containsText("grace changed Price of “Tripod” from 0.00 to 118.90");
        assertThat(button(ada, "Restore")).hasCount(0);
        period.click();
    }

    private static void keepAReply(Page ada, Page grace) {
        Locator quantity = ada.getByLabel("Quantity", EXACT).first();
        grace.getByLabel("Quantity", EXACT).first().click();
        threadsOf(grace).add("Why not two?");
        assertThat(quantity).hasAttribute("data-thalweg-threads", "1");
        threadsOf(ada).reply(-1, "One is");
        button(grace, "Resolve").last().click();
        assertThat(quantity).not().hasAttribute("data-thalweg-threads", "1");
        button(grace, "Resolved 1").click();
        threadsOf(grace).deleteLastComment();
        button(grace, "Open 1").click();
        assertThat(threadsOf(ada).threads()).hasCount(1);
        ada.keyboard().type(" enough.");
        button(ada, "Start a new thread").click();
        assertThat(grace.locator("article").last().locator(WORDS))
                .hasText(new String[] {"Automatic level · Quantity", "ada", "One is enough."});
        assertThat(quantity).hasAttribute("data-thalweg-threads", "1");
    }

    private static void approve(Page ada, Page grace) {
        button(ada, "Submit").click();
        assertThat(grace.locator("#reason")).isDisabled();
        assertThat(button(ada, "Approve")).hasCount(0);
        button(grace, "Approve").click();
        for (Page page : List.of(ada, grace)) {
            assertThat(page.locator("#connection")).containsText("Locked");
        }
        threadsOf(grace).add("Please order it this week.");
        assertThat(ada.locator(".thalweg-quote"))
                .hasText(new String[] {"Whole document", "old level", "Automatic level · Quantity"});
        assertThat(grace.locator("#history")).containsText("grace approved it");
    }

    private static void enter(Locator control, String text) {
        control.fill(text);
        control.press("Enter");
    }

    private static Locator button(Page page, String name) {
        return page.getByRole(AriaRole.BUTTON, new Page.GetByRoleOptions().setName(name));
    }

    private static void inspect(Page page, String state) throws IOException {
        page.screenshot(new Page.ScreenshotOptions()
                .setPath(TestBrowser.output().resolve("screenshots/approval-" + state + ".png")));
        Axe.findsNothingSerious(page, state);
    }
}
