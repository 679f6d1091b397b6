package dev.thalweg.e2e.editors;

import static com.microsoft.playwright.assertions.PlaywrightAssertions.assertThat;
import static org.junit.jupiter.api.Assertions.assertEquals;

import com.microsoft.playwright.Locator;
import com.microsoft.playwright.Route;
import com.microsoft.playwright.options.KeyboardModifier;
import java.io.IOException;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Links, searches and a page's own requests wait for edits. {@link SubmissionsIT} has the submissions. */
@Tag("interop")
class WaitingLinksIT extends SavingForms {
    /** The referrer of each request for the list. */
    private final List<String> requests = new CopyOnWriteArrayList<>();

    @BeforeEach
    void showForm() throws IOException {
        show("<form>" + FIELDS + """
                <ul data-rows="lines"><template><li><input name="count" aria-label="Count"></li></template></ul>
                <p data-new-row="lines"><input name="article" aria-label="New article"></p></form>
                <a id="list" href="list" referrerpolicy="no-referrer"><b>List</b></a>
                <form action="list" role="search"><button>Search</button></form>
                <form action="list"><button>Send</button></form>""");
        ada.context().route("**/list*", route -> {
            requests.add(route.request().headers().getOrDefault("referer", ""));
            route.fulfill(new Route.FulfillOptions().setContentType("text/html").setBody("<h1>List</h1>"));
        });
    }

    private void typeOffline(String title) {
        ada.evaluate("container.disconnect()");
        type(field("title"), title);
    }

    private void awaitList(String... questions) {
        assertThat(ada.locator("h1")).hasText("List");
        assertEquals(List.of(questions), dialogs);
    }

    @Test
    void aLinkWaitsAndIsFollowedOnce() {
        ada.evaluate(
                "addEventListener('click', () => (sessionStorage.clicks = Number(sessionStorage.clicks ?? 0) + 1), true)");
        typeOffline("Spades");
        ada.locator("#list").dblclick();
        assertThat(question()).containsText("The link will open");
        ada.evaluate("void container.connect()");

        awaitList();
        assertEquals("Spades", backend.read(parts -> parts.order().root().value().title()));
        assertEquals(List.of(""), requests);
        assertEquals("2", ada.evaluate("sessionStorage.clicks"));
    }

    @Test
    void afterARejectionTheUserStaysOrLeavesAnyway() {
        typeOffline("Spades #2");
        ada.click("#list");
        ada.evaluate("void container.connect()");
        assertThat(question()).containsText("has not been opened");
        button("Cancel").click();

        typeOffline("Spades");
        ada.click("#list");
        button("Leave anyway").click();
        awaitList();
        assertEquals(1, requests.size());
    }

    @Test
    void theBrowserAsksIfWaitingCannotHelp() {
        type(field("budget"), "12x");
        ada.click("#list");

        awaitList("beforeunload");
    }

    @Test
    void otherClicksAreNotHeld() {
        typeOffline("Spades");
        ada.evaluate("""
                () => {
                    document.body.insertAdjacentHTML("afterbegin", `<nav><a href="#end">1</a> <a href="list" target="_blank">2</a>
                        <a href="list" download>3</a> <a href="javascript:void 0">4</a>
                        <span contenteditable><a href="list">5</a></span> <a href="list" id="own">6</a></nav>`);
                    document.querySelector("#own").onclick = (event) => event.preventDefault();
                    window.clicks = [];
                    addEventListener("click", (event) => clicks.push(event), true);
                }""");
        ada.locator("nav a").all().forEach(Locator::click);
        ada.locator("#list").click(new Locator.ClickOptions().setModifiers(List.of(KeyboardModifier.CONTROL)));
        assertEquals(List.of(false, false, false, false, false, true, false),
                ada.evaluate("clicks.map((event) => event.defaultPrevented)"));

        assertEquals(true, ada.evaluate("container.connect(), whenSaved()"));
        assertEquals(true, ada.evaluate("new Promise((done) => setTimeout(() => done(location.hash === '#end')))"));
    }

    @Test
    void withAStoreLinksAndSearchesLeaveAtOnce() {
        String address = ada.url();
        ada.evaluate("sessionStorage.setItem('store', 'orders')");
        for (Locator way : List.of(ada.locator("#list"), button("Search"))) {
            ada.navigate(address);
            assertThat(ada.locator("#status")).hasText("connected");
            typeOffline("Spades " + requests.size());
            button("Send").click();
            button("Cancel").click();
            way.click();
            awaitList();
        }
    }

    @Test
    void aFilledNewRowStopsARequest() {
        field("article").fill("hose");
        button("Send").click();
        assertThat(question()).containsText("has not been sent");
        button("Cancel").click();
        ada.evaluate("void whenSaved().then((saved) => (window.outcome = saved))");
        button("Send anyway").click();

        ada.waitForFunction("window.outcome === true");
        assertEquals(List.of(), requests);
    }

    @Test
    void theQuestionHasTheTextsOfAnyOpenDocument() {
        ada.evaluate("""
                async () => {
                    const next = await client.openExisting(id, schema);
                    const form = document.body.appendChild(document.createElement("form"));
                    bindForm(form, { container: next, value: next.initialObjects.extras, describe: ({ code }) => `Own ${code}` });
                }""");
        type(field("budget"), "12x");
        button("Send").click();

        assertThat(question()).containsText("Own send-failed");
    }
}
