package dev.thalweg.e2e.samples;

import static com.microsoft.playwright.assertions.PlaywrightAssertions.assertThat;
import static dev.thalweg.e2e.samples.Articles.await;
import static dev.thalweg.e2e.samples.Articles.awaitStart;
import static dev.thalweg.e2e.samples.Articles.rename;
import static dev.thalweg.e2e.samples.Articles.status;
import static dev.thalweg.e2e.samples.Articles.title;
import static dev.thalweg.e2e.samples.Articles.write;
import static org.assertj.core.api.Assertions.assertThat;

import com.microsoft.playwright.Keyboard;
import com.microsoft.playwright.Page;
import com.microsoft.playwright.Route;
import dev.thalweg.e2e.support.TestBrowser;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/** A page of {@code e2e/articles} that nobody uses, in a session with a timeout of a few seconds. */
@Tag("interop")
class UnattendedIT {
    private static final int TIMEOUT_SECONDS = 8;
    private static final String PAUSED = "Paused until you return";
    /* An inbox, and a client of the page's own with a local-first text. */
    private static final String ADD_OTHERS = """
            async () => {
                const folder = performance.getEntriesByType("resource").map(({ name }) => name)
                    .find((name) => name.endsWith("/thalweg-app.js")).replace("thalweg-app.js", "");
                const [{ backendOptions }, { ThalwegClient }, { openText }] = await Promise.all(
                    ["backend/index.js", "thalweg-app.js", "thalweg-local.js", "inbox/index.js"].map((file) => import(folder + file)));
                const options = await backendOptions("/press/thalweg");
                globalThis.client = new ThalwegClient(options);
                globalThis.notes = await openText(`notes-${Date.now()}`, options);
                document.body.append(document.createElement("thalweg-inbox"));
            }""";
    private static final String DISTURB = """
            () => {
                dispatchEvent(new Event("online"));
                document.dispatchEvent(new Event("visibilitychange"));
                document.body.click();
                client.open("other").catch(() => {});
                document.body.append(Object.assign(document.createElement("div"), { id: "later" }));
                const tag = document.createElement("thalweg-document");
                tag.setAttribute("name", document.querySelector("thalweg-document").getAttribute("name").replace("article", "counted"));
                document.getElementById("later").append(tag);
            }""";

    @RegisterExtension
    final TestBrowser browser = new TestBrowser();
    private final List<String> requests = new ArrayList<>();
    private Articles articles;
    private String id;
    private String session;
    private Page page;

    @BeforeEach
    void open() throws Exception {
        articles = Articles.shared();
        id = articles.create();
        browser.expect("status of 401 ");
        page = articles.open(browser, "ada", "plain", id);
        session = page.request().get(articles.address() + "/rows/session/timeout/" + TIMEOUT_SECONDS).text();
        page.onRequest(request -> requests.add(request.url()));
        page.onWebSocket(socket -> requests.add(socket.url()));
        page.addInitScript(
                """
                globalThis.events = [];
                ["pause", "resume"].forEach((name) => addEventListener(`thalweg-${name}`, () => events.push(name)));""");
        page.reload();
        awaitStart(page);
    }

    private boolean hasExpired() {
        return articles.get("/rows/session/" + session + "/expired").equals("true");
    }

    private void awaitRenewals(int count, Runnable meanwhile) {
        requests.clear();
        page.waitForCondition(() -> {
            meanwhile.run();
            return requests.stream().filter(url -> url.contains("/token?")).count() >= count;
        });
    }

    @Test
    void itSendsWhatItCanLetsTheSessionEndAndAsksForALogin() {
        page.route("**/inbox?*",
                route -> route.fulfill(new Route.FulfillOptions().setBody("{\"unread\":0,\"upTo\":0,\"marks\":[]}")));
        page.evaluate(ADD_OTHERS);
        page.evaluate(
                """
                addEventListener("thalweg-pause", () =>
                    document.querySelector("thalweg-document").container.initialObjects.teaser.insertText(0, "At the last moment"))""");
        title(page).fill("Unfinished");

        assertThat(status(page)).containsText(PAUSED);
        assertThat(articles.row(id)).startsWith("Floods|At the last moment|");
        await(page, "notes.session.connectionState !== 'connected'");
        requests.clear();
        page.evaluate(DISTURB);
        page.waitForCondition(this::hasExpired);
        assertThat(requests).isEmpty();

        page.evaluate("document.getElementById('later').remove()");
        page.mouse().move(5, 5);
        assertThat(status(page)).containsText("Your session has ended");
        assertThat(status(page)).containsText("Unfinished");
        assertThat(requests).anyMatch(url -> url.contains("/inbox?"));
    }

    @Test
    void itReconnectsAtItsNextUseIfAnotherTabHasKeptTheSession() {
        page.waitForCondition(() -> keepSession() && status(page).innerText().contains(PAUSED));
        // Only the use can now explain an early attempt.
        page.evaluate("void document.querySelector('thalweg-document').container"
                + ".on('reconnectScheduled', (event) => (globalThis.delay = event.delayMillis))");
        page.waitForCondition(() -> keepSession() && page.evaluate("globalThis.delay > 7000").equals(true));

        page.mouse().move(5, 5);

        assertThat(page.evaluate(
                """
                () => new Promise((resolve) => setTimeout(() => resolve(performance.getEntriesByType("resource")
                    .some(({ name, startTime }) => name.includes("/token?") && performance.now() - startTime < 4000)), 3000))"""))
                .isEqualTo(true);
        rename(page, "Back again");
        articles.awaitRow(page, id, "Back again|");
        assertThat(page.evaluate("events.slice(0, 2)")).isEqualTo(List.of("pause", "resume"));
    }

    private boolean keepSession() {
        page.waitForTimeout(200);
        return page.request().get(articles.address() + "/thalweg/service").ok();
    }

    @Test
    void workThatCannotBeSentStaysInTheTabAndDoesNotDelayThePause() {
        page.onDialog(question -> question.accept());
        page.evaluate(
                """
                const send = WebSocket.prototype.send;
                void (WebSocket.prototype.send = function (frame) { String(frame).includes("submitOp") || send.call(this, frame); });""");
        write(page, " overnight");

        assertThat(status(page)).containsText(PAUSED);
        page.waitForCondition(this::hasExpired);
        page.mouse().move(5, 5);
        assertThat(status(page)).containsText("Your session has ended");
        assertThat(articles.row(id)).doesNotContain("overnight");

        articles.logIn(page, "ada");
        page.reload();
        articles.awaitRow(page, id, "overnight");
    }

    @Test
    void aUserWhoTypesOnlyInAFrameKeepsTheSession() {
        page.evaluate(
                "void document.body.append(Object.assign(document.createElement('iframe'), { srcdoc: '<input>' }))");
        page.frameLocator("iframe").locator("input").click();

        awaitRenewals(4, () -> page.keyboard().type("a", new Keyboard.TypeOptions().setDelay(200)));

        assertThat(hasExpired()).isFalse();
        assertThat(page.evaluate("events")).isEqualTo(List.of());
    }

    @Test
    void aWallDisplayStaysConnected() {
        page.evaluate(
                "document.head.insertAdjacentHTML('beforeend', '<meta name=thalweg-session content=keep-alive>')");

        awaitRenewals(4, () -> {});

        assertThat(hasExpired()).isFalse();
        assertThat(page.evaluate("events")).isEqualTo(List.of());
        assertThat(status(page)).hasAttribute("data-thalweg-state", "saved");
    }
}
