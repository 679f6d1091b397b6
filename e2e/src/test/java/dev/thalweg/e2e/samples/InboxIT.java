package dev.thalweg.e2e.samples;

import static com.microsoft.playwright.assertions.PlaywrightAssertions.assertThat;
import static dev.thalweg.e2e.support.ThreadList.threadsOf;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.microsoft.playwright.Browser;
import com.microsoft.playwright.Locator;
import com.microsoft.playwright.Page;
import com.microsoft.playwright.Route;
import com.microsoft.playwright.options.AriaRole;
import com.microsoft.playwright.options.BoundingBox;
import com.microsoft.playwright.options.ColorScheme;
import dev.thalweg.e2e.support.Axe;
import dev.thalweg.e2e.support.Samples;
import dev.thalweg.e2e.support.TestBrowser;
import dev.thalweg.e2e.support.WebDriver;
import dev.thalweg.testkit.process.ChildProcess;
import dev.thalweg.testkit.process.ProcessCommand;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The element {@code thalweg-inbox} in the sample "approval", under a context path. */
@Tag("interop")
class InboxIT {
    private static final String PASSWORD = "only-for-this-test";
    private static final Pattern ROUTE = Pattern.compile("/thalweg/inbox\\?");

    private ChildProcess sample;
    private String address;

    @RegisterExtension
    final TestBrowser browser = new TestBrowser();

    @BeforeEach
    void start(@TempDir Path data) throws IOException {
        Samples.install("integrations/js");
        sample = ProcessCommand.of(Path.of(System.getProperty("thalweg.root"), "samples/approval/run").toString(),
                "--approval.data=" + data, "--approval.password=" + PASSWORD, "--server.servlet.context-path=/app",
                "--server.port=" + ChildProcess.freePort())
                .environment(Map.of("THALWEG_BUILT", "yes", "JAVA_TOOL_OPTIONS", "-XX:TieredStopAtLevel=1"))
                .limit(Duration.ofMinutes(10)).start();
        address = sample.awaitLine("Open ") + "app/";
    }

    @AfterEach
    void stop() throws IOException {
        if (sample != null) {
            sample.close();
        }
    }

    @Test
    void theBellLeadsToAThreadWhichIsReadOnceItsEndWasVisible() throws IOException {
        Page ada = logIn(address, "ada");
        createRequest(ada, "Survey kit <2031>");
        comment(ada, "Title",
                "@bob Is <b>this</b> title clear enough for the auditors, who will read it next spring without any of us?");
        comment(ada, "Needed by", "@bob Can we wait?");
        for (int i = 1; i <= 5; i++) {
            ada.keyboard().type("Reason " + i + "\n");
        }
        Page bob = logIn(address, "bob");
        awaitEntries(bob, "Can we wait?");
        List<String> requests = new ArrayList<>();
        bob.onRequest(request -> requests.add(request.url()));
        bob.onWebSocket(socket -> requests.add("socket"));
        // A variable of the page replaces the browser's.
        bob.addInitScript("globalThis.origin = { lat: 48, lng: 10 }");
        bob.reload();
        Page other = browser.beside(bob);
        assertThat(bell(other)).hasAccessibleName("Notifications, 2 unread");

        bell(bob).press("Enter");
        assertThat(bob.locator(".thalweg-headline"))
                .hasText(new String[] {"\u2068ada\u2069 mentioned you", "\u2068ada\u2069 mentioned you"});
        assertThat(entries(bob).last()).containsText("Is <b>this</b> title");
        assertThat(requests).noneMatch(url -> url.matches("socket|.*/thalweg(-\\w+)?\\.js|.*/token.*"));
        inspect(bob, "list");
        bob.keyboard().press("Escape");
        assertThat(bell(bob)).isFocused();
        assertThat(entries(bob)).hasCount(0);
        bob.keyboard().press("Space");
        assertThat(entries(bob)).hasCount(2);
        bob.keyboard().press("End");
        assertThat(entries(bob).last()).isFocused();
        String link = (String) entries(bob).first().evaluate("link => link.href");
        // The other thread is below the window.
        bob.setViewportSize(1180, 420);
        bob.keyboard().press("Enter");

        assertThat(bob.locator(".thalweg-thread[aria-current]")).containsText("title clear enough");
        assertThat(bell(other)).hasAccessibleName("Notifications, 1 unread");
        Locator unread = bob.locator(".thalweg-thread[data-thalweg-unread]");
        assertThat(unread.locator(".thalweg-body")).hasCount(6);
        assertThat(unread).hasAttribute("aria-description", "Unread");
        inspect(bob, "marks");
        unread.locator(".thalweg-body").last().scrollIntoViewIfNeeded();
        assertThat(unread).hasCount(0);
        assertThat(bell(other)).hasAccessibleName("Notifications");

        // A reply that arrives out of sight is counted without a poll.
        bob.evaluate("scrollTo(0, 0)");
        ada.keyboard().type("One more\n");
        assertThat(bell(bob)).hasAccessibleName("Notifications, 1 unread");
        assertThat(logIn(link, "bob").locator(".thalweg-thread[aria-current]")).containsText("Can we wait?");
    }

    @Test
    void anIdlePageStopsAskingAndALostSessionShowsNothing() throws IOException {
        browser.expect("status of (401|503) ");
        Page ada = logIn(address, "ada");
        createRequest(ada, "Tripod");
        comment(ada, "Title", "@grace Please approve");
        Page grace = logIn(address, "grace");
        awaitEntries(grace, "Please approve");
        grace.clock().install();
        grace.addInitScript("""
                window.polls = 0;
                const send = fetch;
                window.fetch = (url, options) => (polls += url.includes("/inbox?") ? 1 : 0, send(url, options));""");
        grace.reload();
        assertThat(bell(grace)).hasAccessibleName("Notifications, 1 unread");

        grace.clock().runFor("30:00");
        assertThat((Integer) grace.evaluate("polls")).as("the first request, and one for each of five minutes")
                .isBetween(5, 6);
        grace.evaluate("polls = 0");
        grace.mouse().move(300, 300);
        assertThat(grace.evaluate("polls")).isEqualTo(1);

        grace.route(ROUTE, route -> route.fulfill(new Route.FulfillOptions().setStatus(503)));
        bell(grace).click();
        assertThat(grace.locator(".thalweg-inbox-notice")).hasText("The notifications are unavailable at present.");
        inspect(grace, "failed");
        grace.unroute(ROUTE);
        button(grace, "Try again").click();
        button(grace, "Mark all read").click();
        assertThat(bell(grace)).hasAccessibleName("Notifications");
        assertThat(entries(grace)).hasCount(1);

        grace.context().clearCookies();
        grace.clock().runFor("01:01");
        assertThat(grace.locator(".thalweg-inbox-notice")).hasText("Log in again to see your notifications.");
        assertThat(entries(grace)).hasCount(0);
        grace.navigate(address + "login");
        enterPassword(grace, "grace");
        assertThat(grace.locator("h1")).hasText("All requests");
    }

    @Test
    void aBellKeepsItsCountAfterA503AndAsksAgainBeforeItsNextPoll() {
        browser.expect("status of 503 ");
        Page ada = logIn(address, "ada");
        createRequest(ada, "Tripod");
        comment(ada, "Title", "@grace First");
        Page grace = logIn(address, "grace");
        awaitEntries(grace, "First");
        grace.clock().install();
        grace.reload();
        assertThat(bell(grace)).hasAccessibleName("Notifications, 1 unread");
        grace.clock().pauseAt(System.currentTimeMillis() + 30_000);
        comment(ada, "Needed by", "@grace Second");
        awaitEntries(grace, "Second");

        grace.route(ROUTE, route -> route.fulfill(new Route.FulfillOptions().setStatus(503)));
        grace.evaluate("document.dispatchEvent(new Event('visibilitychange'))");
        assertThat(grace.locator(".thalweg-inbox-notice")).hasText("The notifications are unavailable at present.");
        assertThat(bell(grace)).hasAccessibleName("Notifications, 1 unread");
        grace.unroute(ROUTE);
        grace.clock().runFor(15_000);
        assertThat(bell(grace)).hasAccessibleName("Notifications, 2 unread");
    }

    @Test
    void aLinkToAnInternalNoteDoesNotSayThatItWasDeleted() {
        Page ada = logIn(address, "ada");
        createRequest(ada, "Tripod");
        assertThat(ada.locator("#connection")).hasText("Saved");
        String link = ada.url() + "?thalweg-thread=elsewhere";

        ada.navigate(link + "&thalweg-internal=true");
        assertThat(ada.locator("thalweg-threads")).containsText("an internal note, which this page does not show");
        ada.navigate(link);
        assertThat(ada.locator("thalweg-threads")).containsText("This thread was deleted");
    }

    @Test
    void theListFitsAPhoneInGermanAndInDarkMode() throws IOException {
        Page ada = logIn(address, "ada");
        bell(ada).click();
        assertThat(ada.locator("thalweg-inbox .thalweg-empty")).containsText("No notifications");
        inspect(ada, "empty");
        ada.keyboard().press("Escape");
        createRequest(ada, "Vermessungsausrüstung für die Baustelle an der Talbrücke, zweiter Bauabschnitt");
        Page grace = logIn(ada.url(), "grace");
        ada.navigate(address);
        assertThat(grace.locator("#connection")).hasText("Saved");
        comment(grace, "Title", "Reicht ein Stativ? " + "Donaudampfschifffahrt".repeat(6));
        comment(grace, "Needed by", "@ada Geht auch Freitag?");
        awaitEntries(ada, "Freitag");
        ada.reload();
        ada.setViewportSize(360, 640);
        ada.emulateMedia(new Page.EmulateMediaOptions().setColorScheme(ColorScheme.DARK));
        ada.evaluate("""
                () => {
                    const inbox = document.querySelector("thalweg-inbox");
                    [inbox.lang, inbox.style.colorScheme] = ["de", "dark"];
                    inbox.style.setProperty("--thalweg-accent", "initial");
                }""");
        bell(ada).click();

        assertThat(bell(ada)).hasAccessibleName("Benachrichtigungen, 2 ungelesen");
        assertThat(entries(ada).last()).containsText("hat kommentiert");
        BoundingBox list = ada.getByRole(AriaRole.DIALOG).boundingBox();
        assertThat(List.of(list.x, list.x + list.width)).containsExactly(8.0, 352.0);
        assertThat(ada.locator(".thalweg-entries").evaluate("list => list.scrollWidth - list.clientWidth"))
                .isEqualTo(0);
        inspect(ada, "phone");
    }

    @ParameterizedTest
    @ValueSource(strings = {"geckodriver", "WebKitWebDriver"})
    @Tag("deep")
    void theKeyboardLeadsToAThreadInOtherBrowsers(String program) throws Exception {
        Page ada = logIn(address, "ada");
        createRequest(ada, "Tripod");
        comment(ada, "Title", "@bob First");
        comment(ada, "Needed by", "@bob Second");
        awaitEntries(logIn(address, "bob"), "Second");
        try (WebDriver bob = WebDriver.start(program)) {
            bob.open(address);
            bob.evaluate("(username.value = 'bob', password.value = '" + PASSWORD + "', password.focus(), '')");
            bob.press("Enter");
            until(bob, "document.querySelector('.thalweg-badge')?.textContent === '2'");
            bob.evaluate("(document.querySelector('.thalweg-bell').focus(), '')");
            bob.press("Enter");
            until(bob, "document.querySelectorAll('.thalweg-entry').length === 2");
            until(bob, """
                    (({ left, right, top, bottom }) => left >= 0 && right <= innerWidth && top > 30 && bottom - top > 150)(
                        document.activeElement.getBoundingClientRect())""");
            bob.press("Tab");
            bob.press("Tab");
            bob.press("Enter");
            until(bob, "document.querySelector('.thalweg-thread[aria-current]')?.textContent.includes('Second')");
            bob.evaluate("(document.querySelector('.thalweg-thread').scrollIntoView(), '')");
            until(bob, "document.querySelector('.thalweg-badge')?.textContent === ''"
                    + " && fetch('../thalweg/inbox').then((response) => response.json()).then(({ unread }) => unread === 0)");
        }
    }

    private static void until(WebDriver driver, String condition) {
        await(condition).atMost(Duration.ofMinutes(1)).pollInSameThread().ignoreExceptions()
                .untilAsserted(() -> assertThat(driver.evaluate("Promise.resolve(" + condition + ").then(String)"))
                        .isEqualTo("true"));
    }

    private Page logIn(String url, String user) {
        Page page = browser.visit(url, new Browser.NewContextOptions().setViewportSize(1180, 720));
        enterPassword(page, user);
        return page;
    }

    private static void enterPassword(Page page, String user) {
        page.getByLabel("Username").fill(user);
        page.getByLabel("Password").fill(PASSWORD);
        page.getByLabel("Password").press("Enter");
        bell(page).waitFor();
    }

    private static void createRequest(Page page, String title) {
        button(page, "New request").click();
        assertThat(page.locator("#connection")).hasText("Saved");
        field(page, "Title").fill(title);
        field(page, "Title").press("Enter");
    }

    private static void comment(Page page, String field, String body) {
        field(page, field).click();
        threadsOf(page).add(body);
    }

    private void awaitEntries(Page page, String words) {
        await().atMost(Duration.ofMinutes(1)).pollInSameThread()
                .until(() -> page.request().get(address + "thalweg/inbox?entries=true").text().contains(words));
    }

    private static Locator field(Page page, String label) {
        return page.getByLabel(label, new Page.GetByLabelOptions().setExact(true));
    }

    private static Locator bell(Page page) {
        return page.locator(".thalweg-bell");
    }

    private static Locator entries(Page page) {
        return page.locator("a.thalweg-entry");
    }

    private static Locator button(Page page, String name) {
        return page.getByRole(AriaRole.BUTTON, new Page.GetByRoleOptions().setName(name));
    }

    private static void inspect(Page page, String state) throws IOException {
        page.screenshot(new Page.ScreenshotOptions()
                .setPath(TestBrowser.output().resolve("screenshots/inbox-" + state + ".png")));
        Axe.findsNothingSerious(page, state);
    }
}
