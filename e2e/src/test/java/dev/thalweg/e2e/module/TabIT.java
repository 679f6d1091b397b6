package dev.thalweg.e2e.module;

import static com.microsoft.playwright.assertions.PlaywrightAssertions.assertThat;
import static org.junit.jupiter.api.Assertions.assertEquals;

import com.microsoft.playwright.Browser;
import com.microsoft.playwright.Dialog;
import com.microsoft.playwright.Locator;
import com.microsoft.playwright.Page;
import dev.thalweg.e2e.support.StaticServer;
import dev.thalweg.e2e.support.TestBrowser;
import dev.thalweg.embedded.EmbeddedService;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A tab answers for all of its work: that of documents which are not open, and that which does not fit into its storage. */
class TabIT {
    private static final Path ROOT = Path.of(System.getProperty("thalweg.root"));
    private static final String KEY = "a-key-for-tests-with-at-least-32-bytes";

    @RegisterExtension
    final TestBrowser browser = new TestBrowser();
    private EmbeddedService service;
    private StaticServer pages;
    private Page page;

    /* Ada has the document "first" open, and is offline. */
    @BeforeEach
    void start(@TempDir Path site) throws Exception {
        Files.createSymbolicLink(site.resolve("module"), ROOT.resolve("web/target/module"));
        Files.copy(ROOT.resolve("e2e/module/tab.html"), site.resolve("index.html"));
        pages = StaticServer.of(site);
        service = EmbeddedService.builder().inMemory().tenant("customers", KEY).port(0).start();
        // The first load of a document.
        browser.expect("Failed to load resource");
        page = browser.blank(new Browser.NewContextOptions());
        page.onDialog(Dialog::accept);
        visit("first", "ada");
        page.evaluate("doc.disconnect()");
    }

    @AfterEach
    void stop() throws Exception {
        page.navigate("about:blank");
        service.close();
        pages.close();
    }

    private void visit(String id, String user) {
        page.navigate(
                pages.address("/index.html?url=%s&key=%s&id=%s&user=%s".formatted(service.address(), KEY, id, user)));
        page.waitForFunction(id.isEmpty() ? "window.asks !== undefined" : "window.doc !== undefined");
    }

    private Locator status() {
        return page.locator("thalweg-status");
    }

    private void awaitSaved() {
        assertThat(status()).hasAttribute("data-thalweg-state", "saved");
        assertEquals(false, page.evaluate("asks()"));
    }

    private Object savedNotes() {
        return page.evaluate("openAs('bob', 'first').then(({ initialObjects }) => initialObjects.notes.getText())");
    }

    private void enter(String label, String value) {
        page.getByLabel(label).fill(value);
        page.getByLabel(label).blur();
    }

    /** Release 0.1.0 has written the same record without the flag. */
    @ParameterizedTest
    @ValueSource(strings = {"\"lost\":0,", ""})
    void anotherRouteSendsTheEditsForTheirAuthorOnly(String flag) {
        page.evaluate("type('Fog')");
        visit("second", "bob");
        awaitSaved();
        assertEquals("", savedNotes());
        page.evaluate("flag => Object.keys(sessionStorage).forEach(key => "
                + "sessionStorage[key] = sessionStorage[key].replace('\"lost\":0,', flag))", flag);

        visit("second", "ada");
        awaitSaved();
        assertEquals("Fog", savedNotes());
        assertEquals(0, page.evaluate("sessionStorage.length"));
    }

    @Test
    void aClientWithAUserIdNeedsNoDocumentToSendThem() {
        page.evaluate("type('Fog')");
        visit("", "");
        page.evaluate("() => void new thalweg.ThalwegClient({ ...options('ada'), userId: 'ada' })");
        page.waitForFunction("sessionStorage.length === 0");
        assertEquals("Fog", savedNotes());
    }

    @Test
    void aPageWithOnlyItsOwnTokenDoesNotTakeAnotherDocumentForDeleted() {
        page.evaluate("type('Fog')");
        visit("", "");

        page.evaluate("""
                async () => {
                    const { tokenProvider, ...rest } = options("ada");
                    const fetchToken = (request) => tokenProvider.fetchToken({ ...request, documentId: "second" });
                    const client = new thalweg.ThalwegClient({ ...rest, tokenProvider: { fetchToken } });
                    document.querySelector("thalweg-status").container = await client.open("second");
                }""");

        assertThat(status()).containsText("Open the document to send it.Fog");
        visit("first", "ada");
        awaitSaved();
        assertEquals("Fog", savedNotes());
    }

    @Test
    void workThatReturnsStaysInTheTabAndGoesBackToItsForm() {
        enter("City", "Goole");
        page.evaluate("type('Fog')");
        page.evaluate("""
                async () => {
                    const other = await openAs("bob", "first");
                    other.initialObjects.fields.set("city", "Selby");
                    await other.close();
                }""");

        visit("second", "ada");
        assertThat(status()).containsText("Goole");
        assertThat(status()).containsText("Unsaved: first");
        assertEquals(List.of(true, "Fog"), List.of(page.evaluate("asks()"), savedNotes()));

        visit("first", "ada");
        assertThat(page.getByLabel("City")).hasValue("Goole");
        page.getByText("Save my value").click();
        page.waitForFunction("!doc.dirty && doc.initialObjects.fields.get('city') === 'Goole'");
    }

    @Test
    void theNextStatusShowsTheWorkOfADeletedDocument() {
        page.evaluate("type('Call Mina')");
        enter("City", "Goole");
        enter("Count", "-17");
        service.client("backend").delete("first").join();
        visit("second", "bob");
        awaitSaved();

        visit("second", "ada");
        for (String text : List.of("It was deleted", "Call Mina", "Goole", "-17")) {
            assertThat(status()).containsText(text);
        }
        assertEquals(true, page.evaluate("asks()"));
        status().getByText("Discard").click();
        status().locator(".thalweg-danger").click();
        awaitSaved();
        assertEquals(0, page.evaluate("sessionStorage.length"));
    }

    @Test
    void aRefusedTokenNamesTheAuthorOfTheRecordsOfTheFirstRelease() throws IOException {
        visit("", "");
        page.evaluate("stored => void Object.assign(sessionStorage, JSON.parse(stored))",
                Files.readString(ROOT.resolve("e2e/released/data/e9a8f026d/browser/tab.json")));
        page.evaluate("""
                () => {
                    const fetchToken = () => Promise.reject({ canRetry: false, userId: window.user });
                    window.client = new thalweg.ThalwegClient({ ...options("ada"), tokenProvider: { fetchToken } });
                }""");
        String open = "user => (window.user = user, client.open('customer-1').catch(() => {}))";

        page.evaluate(open, "ada");
        for (String text : List.of("It was deleted", "2500", "Goole")) {
            assertThat(status()).containsText(text);
        }
        page.evaluate(open, "bob");
        page.waitForFunction("!asks()");
        assertThat(status()).not().containsText("Goole");
    }

    /** Unpacked, these keys would need a million characters. */
    @Test
    void consecutiveKeysNeedLittleRoom() {
        page.evaluate("keys => (fill(150_000), type(keys))", "Ring \"Mina\" at 007,},{<<< é😀. ".repeat(120));
        Object typed = page.evaluate("doc.initialObjects.notes.getText()");

        visit("first", "ada");
        awaitSaved();
        assertEquals(typed, savedNotes());
    }

    /** With little room, not even the first edit fits. */
    @ParameterizedTest
    @ValueSource(ints = {250, 2_000})
    void aFullTabSaysSoBeforeAndAfterTheReload(int room) {
        page.evaluate("room => (fill(room), type('x'.repeat(20)))", room);
        assertThat(status()).containsText("This tab is full");

        visit("first", "ada");
        assertThat(status()).containsText("the last changes before the reload are lost");
        status().getByText("Dismiss").click();
        awaitSaved();
    }
}
