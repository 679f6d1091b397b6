package dev.thalweg.e2e.samples;

import static com.microsoft.playwright.assertions.PlaywrightAssertions.assertThat;
import static dev.thalweg.e2e.samples.Articles.await;
import static dev.thalweg.e2e.samples.Articles.awaitSockets;
import static dev.thalweg.e2e.samples.Articles.awaitStart;
import static dev.thalweg.e2e.samples.Articles.leave;
import static dev.thalweg.e2e.samples.Articles.rename;
import static dev.thalweg.e2e.samples.Articles.status;
import static dev.thalweg.e2e.samples.Articles.title;
import static dev.thalweg.e2e.samples.Articles.write;
import static dev.thalweg.e2e.samples.CustomersSampleIT.button;
import static dev.thalweg.e2e.samples.CustomersSampleIT.control;
import static dev.thalweg.e2e.support.ThreadList.threadsOf;
import static org.assertj.core.api.Assertions.assertThat;

import com.microsoft.playwright.Page;
import com.microsoft.playwright.Route;
import dev.thalweg.e2e.support.TestBrowser;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The element {@code thalweg-document} in pages that Turbo or htmx replace. */
@Tag("interop")
class DocumentNavigationIT {
    private static Articles articles;

    @RegisterExtension
    final TestBrowser browser = new TestBrowser();
    private final String id = articles.create();

    @BeforeAll
    static void start() throws Exception {
        articles = Articles.shared();
    }

    private Page open(String user, String library) {
        return articles.open(browser, user, library, id);
    }

    private String sent() {
        return articles.get("/rows/" + id + "/sent");
    }

    @ParameterizedTest
    @ValueSource(strings = {"turbo", "htmx2", "htmx4"})
    void leavingSavesTheLastKeysAndBackWritesNothing(String library) {
        Page bob = open("bob", "plain");
        Page ada = articles.user(browser, "ada");
        ada.navigate(articles.address() + "/" + library + "/list?id=" + id);
        ada.click("#edit");
        awaitStart(ada);
        rename(ada, "Droughts");
        control(ada, "New source").fill("Gauge");
        button(ada, "Add source").click();
        write(ada, " again");
        leave(ada);
        articles.awaitRow(ada, id, "Droughts||<p>The river rose again</p>|Gauge");
        awaitSockets(ada, 0);
        assertThat(status(ada)).hasText("");

        rename(bob, "Floods");
        articles.awaitRow(bob, id, "Floods|");
        ada.goBack();
        awaitStart(ada);
        assertThat(title(ada)).hasValue("Floods");
        control(ada, "Teaser").pressSequentially("Wet");
        write(ada, " today");
        articles.awaitRow(ada, id, "Floods|Wet|<p>The river rose again today</p>|Gauge");
        assertThat(control(ada, "Source")).hasCount(1);
        awaitSockets(ada, 1);
        // No visit has loaded the page again.
        assertThat(ada.evaluate("sockets.length >= 2")).isEqualTo(true);
    }

    @ParameterizedTest
    @ValueSource(strings = {"plain", "turbo", "htmx2", "htmx4"})
    void aSubmissionWaitsForEditsAndCanBeCancelled(String library) {
        // That is how htmx 2 reports every cancelled request.
        browser.expect("htmx:(sendAbort|afterRequest)");
        Page page = open("ada", library);
        title(page).fill("Forbidden");
        button(page, "Send").click();
        page.locator("dialog").getByText("Cancel").click();
        assertThat(sent()).isEmpty();

        articles.hold(id);
        rename(page, "Slow news");
        write(page, " again");
        button(page, "Send").click();
        Articles.awaitSaving(page);
        assertThat(sent()).isEmpty();
        articles.release(id);
        assertThat(page.locator("h1")).hasText("All articles");
        assertThat(sent()).isEqualTo("printer: Slow news||<p>The river rose again</p>|");
    }

    @ParameterizedTest
    @ValueSource(strings = {"turbo", "htmx2"})
    void valuesThatWaitForAButtonStopASearchOnlyIfItWouldReplaceThem(String library) {
        browser.expect("htmx:(sendAbort|afterRequest)");
        Page page = articles.open(browser, "ada", library, id + "&variant=dialog");
        page.route("**/search*", route -> route.fulfill(new Route.FulfillOptions().setContentType("text/html")
                .setBody("<turbo-frame id=found>One source</turbo-frame>")));
        page.evaluate("""
                () => {
                    const search = (name, target) => `<form action="/search" hx-get="/search" hx-target="#${target}"
                        data-turbo-frame="${target}"><button>${name}</button></form>`;
                    const [main, form] = [document.querySelector("main"), document.querySelector("#article")];
                    main.insertAdjacentHTML("beforeend", search("Find", "found") + search("Replace", "_top").replace("#_top", "main"));
                    form.insertAdjacentHTML("beforeend", "<turbo-frame id=found></turbo-frame>");
                    globalThis.htmx?.process(main);
                    document.querySelector("dialog").show();
                }""");
        title(page).fill("Droughts");
        control(page, "New source").fill("Gauge");
        button(page, "Find").press("Enter");
        assertThat(page.locator("#article")).containsText("One source");
        assertThat(title(page)).hasValue("Droughts");
        assertThat(control(page, "New source")).hasValue("Gauge");

        button(page, "Replace").press("Enter");
        assertThat(page.locator(".thalweg-unsaved")).isVisible();
    }

    @Tag("deep")
    @ParameterizedTest
    @ValueSource(strings = "htmx4")
    void valuesThatWaitForAButtonStopASearchOnlyIfItWouldReplaceThemInHtmx4(String library) {
        valuesThatWaitForAButtonStopASearchOnlyIfItWouldReplaceThem(library);
    }

    @ParameterizedTest
    @ValueSource(strings = {"htmx2", "htmx4"})
    void aSwappedFormIsBoundOnTheSameSocket(String library) {
        Page page = open("ada", library);
        write(page, " again");
        page.evaluate("globalThis.swapped = document.forms[0]");
        page.click("#swap");
        await(page, "!swapped.isConnected");
        awaitStart(page);
        rename(page, "Droughts");
        write(page, " today");
        articles.awaitRow(page, id, "Droughts||<p>The river rose again today</p>");
        awaitSockets(page, 1);
    }

    @ParameterizedTest
    @ValueSource(strings = {"turbo", "htmx4"})
    void aMorphWithOlderHtmlChangesNothing(String library) {
        Page page = open("ada", library);
        String older = page.request().get(page.url()).text();
        rename(page, "Droughts");
        control(page, "Teaser").pressSequentially("Dry");
        control(page, "New source").fill("Gauge");
        button(page, "Add source").click();
        articles.awaitRow(page, id, "Droughts|Dry|<p>The river rose</p>|Gauge");
        page.route(page.url(),
                route -> route.fulfill(new Route.FulfillOptions().setContentType("text/html").setBody(older)));
        String rendered = page.locator("#rendered").textContent();
        page.evaluate("globalThis.morphed = document.forms[0]");
        page.evaluate(switch (library) {
            case "turbo" -> "() => Turbo.visit(location.href, { action: 'replace' })";
            case "htmx4" -> "() => htmx.ajax('GET', location.href, { target: 'body', swap: 'innerMorph' })";
            default -> """
                    (html) => void Idiomorph.morph(document.body, new DOMParser().parseFromString(html, "text/html").body.innerHTML,
                        { morphStyle: "innerHTML" })""";
        }, older);
        assertThat(page.locator("#rendered")).not().hasText(rendered);
        assertThat(page.evaluate("morphed.isConnected")).isEqualTo(true);

        assertThat(status(page)).hasText("Saved");
        assertThat(title(page)).hasValue("Droughts");
        assertThat(control(page, "Teaser")).hasValue("Dry");
        assertThat(control(page, "Source")).hasValue("Gauge");
        assertThat(threadsOf(page).button("Add comment")).isVisible();
        write(page, " again");
        articles.awaitRow(page, id, "Droughts|Dry|<p>The river rose again</p>|Gauge");
    }

    @Tag("deep")
    @ParameterizedTest
    @ValueSource(strings = "htmx2")
    void aMorphWithOlderHtmlChangesNothingWithIdiomorph(String library) {
        aMorphWithOlderHtmlChangesNothing(library);
    }

    @Test
    void aFrameOpensAndClosesItsDocument() {
        Page page = articles.user(browser, "ada");
        page.navigate(articles.address() + "/turbo/frame?id=" + id);
        page.click("#open");
        await(page, Articles.STARTED);
        write(page, " again");
        page.click("#close");
        articles.awaitRow(page, id, "rose again");
        awaitSockets(page, 0);
    }

    @Test
    void aDocumentThatIsLeftOfflineIsTakenOverAndSaved() {
        browser.expect("Failed to load resource|WebSocket");
        Page page = open("ada", "turbo");
        page.route("**/press/thalweg/**", Route::abort);
        page.evaluate("(globalThis.left = document.querySelector('thalweg-document').container).disconnect()");
        write(page, " again");
        leave(page);
        assertThat(status(page)).containsText("Unsaved: article-" + id);
        page.goBack();
        await(page, "document.querySelector('thalweg-document')?.container === left");
        write(page, " today");
        leave(page);

        page.unrouteAll();
        page.evaluate("left.connect()");
        articles.awaitRow(page, id, "rose again today");
        awaitSockets(page, 0);
    }

    @Test
    void theNextUserOfAPageGetsNeitherTheDocumentNorTheWorkOfTheLastOne() {
        Page page = open("ada", "turbo");
        // An unsent comment keeps the document open.
        title(page).click();
        threadsOf(page).button("Add comment").click();
        threadsOf(page).input().pressSequentially("Between us");
        leave(page);
        assertThat(page.locator("body")).containsText("Between us");

        articles.logIn(page, "viewer");
        page.click("#edit");
        await(page, "document.querySelector('thalweg-document')?.container?.user.id === 'viewer'");
        assertThat(title(page)).isDisabled();
        assertThat(page.locator("body")).not().containsText("Between us");
        assertThat(threadsOf(page).input()).hasCount(0);
    }

    @Test
    void aLostLoginIsExplainedAndTheUserCanTryAgain() {
        browser.expect("status of 401 ");
        Page page = open("ada", "turbo");
        leave(page);
        awaitSockets(page, 0);
        // Turbo prefetches the link under the pointer, and that answer would replace the cookie of the login.
        page.mouse().move(0, 0);
        page.context().clearCookies();
        page.goBack();
        assertThat(page.locator("body")).containsText("This document could not be opened");
        assertThat(title(page)).not().isEditable();
        assertThat(page.locator("[contenteditable=true]")).hasCount(0);

        articles.logIn(page, "ada");
        button(page, "Try again").click();
        awaitStart(page);
        assertThat(page.locator("thalweg-history")).isVisible();
        rename(page, "Droughts");
        articles.awaitRow(page, id, "Droughts|");
    }
}
