package dev.thalweg.e2e.module;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import com.google.gson.JsonArray;
import com.google.gson.JsonObject;
import com.microsoft.playwright.BrowserContext;
import com.microsoft.playwright.Page;
import com.microsoft.playwright.PlaywrightException;
import dev.thalweg.e2e.support.StaticServer;
import dev.thalweg.e2e.support.TestBrowser;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.concurrent.atomic.AtomicBoolean;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.io.TempDir;

/** Stores of tabs that lack what browsers offer only in secure contexts. */
@Tag("interop")
@Tag("deep")
class WithoutWebLocksIT {
    private static final Path ROOT = Path.of(System.getProperty("thalweg.root"));
    /* The documents are disconnected before they can send anything. */
    private static final String OPEN = """
            async ({ url, id }) => {
                globalThis.thalweg = await import("/module/thalweg-full.js");
                const { openText } = await import("/module/thalweg-local.js");
                const { InsecureTokenProvider, SharedCounter, SharedString, ThalwegClient } = thalweg;
                const options = { url, tokenProvider: new InsecureTokenProvider("12345", "Ada"), store: "tabs" };
                const initialObjects = { votes: SharedCounter, notes: SharedString };
                globalThis.board = await new ThalwegClient(options).open(id, { initialObjects });
                board.disconnect();
                Object.assign(globalThis, board.initialObjects, await openText(`${id}-text`, options));
                session.disconnect();
                globalThis.unsent = [];
                board.onUnsentEdit((edit) => unsent.push(edit));
                await board.stored();
                return `${navigator.locks} ${notes.getText()}`;
            }""";
    private static final String EDIT = """
            async (letter) => {
                votes.increment(1);
                notes.insertText(0, letter);
                text.insert(0, letter);
                await Promise.all([board.stored(), session.stored()]);
            }""";
    private static final String CONNECT = "() => { board.connect(); session.connect(); }";
    /* Whether a tab has each letter once, and has neither been closed nor lost an edit. */
    private static final String HAS = """
            (letters) => [notes.getText(), text.text].every((all) => [...all].sort().join("") === letters)
                && votes.value === letters.length && !board.dirty && !session.dirty && unsent.length === 0
                && board.connectionState === "connected" && session.connectionState === "connected"
            """;

    @RegisterExtension
    final TestBrowser browser = new TestBrowser();
    private final String id = UUID.randomUUID().toString();
    private BrowserContext context;
    private StaticServer pages;

    @BeforeEach
    void start(@TempDir Path profile) throws Exception {
        pages = StaticServer.of(ROOT.resolve("web/target"));
        context = browser.withProfile(profile);
    }

    @AfterEach
    void end() throws Exception {
        context.close();
        pages.close();
    }

    @Test
    void openTabsKeepTheirOwnEdits() {
        List<Page> tabs = List.of(tab(), tab(), tab());
        for (int i = 0; i < tabs.size(); i++) {
            assertThat(open(tabs.get(i))).isEmpty();
            tabs.get(i).evaluate(EDIT, "abc".substring(i, i + 1));
        }
        tabs.forEach(tab -> tab.evaluate(CONNECT));
        tabs.forEach(tab -> tab.waitForFunction(HAS, "abc"));
    }

    @Test
    void aTabThatDoesNotRespondKeepsItsEdits() {
        Page suspended = tab();
        open(suspended);
        suspended.evaluate(EDIT, "a");
        var debugger = context.newCDPSession(suspended);
        debugger.send("Debugger.enable");
        debugger.send("Debugger.pause");
        Page second = tab();
        assertThat(open(second)).isEmpty();
        second.evaluate(EDIT, "b");
        second.evaluate(CONNECT);
        second.evaluate("() => board.synced()");
        debugger.detach();
        suspended.evaluate(CONNECT);
        List.of(suspended, second).forEach(tab -> tab.waitForFunction(HAS, "ab"));
    }

    @Test
    void editsOfClosedReloadedAndCrashedTabsAreSentOnce() {
        Page remaining = tab();
        Page closed = tab();
        Page crashed = tab();
        List.of(remaining, closed, crashed).forEach(this::open);
        closed.evaluate(EDIT, "a");
        crashed.evaluate(EDIT, "b");
        closed.close();
        remaining.evaluate(CONNECT);
        remaining.waitForFunction("notes.getText() === 'a'");

        crash(crashed);
        Page later = tab();
        open(later);
        later.evaluate(EDIT, "c");
        later.reload();
        open(later);
        later.evaluate(CONNECT);
        List.of(remaining, later).forEach(tab -> tab.waitForFunction(HAS, "abc"));

        later.close();
        remaining.evaluate("() => thalweg.clearStore('tabs', { force: true })");
        await().pollInSameThread().atMost(Duration.ofSeconds(60)).untilAsserted(
                () -> assertThat(remaining.evaluate("async () => (await indexedDB.databases()).length")).isEqualTo(0));
    }

    @Test
    void persistentStorageIsRequestedWhereItExists() {
        String request = "async () => (await import('/module/thalweg-local.js')).requestPersistentStorage()";
        assertThat(tab().evaluate(request)).isEqualTo(false);
        Page secure = context.newPage();
        secure.navigate(pages.address("/module/package.json"));
        assertThat(secure.evaluate(request)).isEqualTo(false);
        JsonObject grant = new JsonObject();
        JsonArray permissions = new JsonArray();
        permissions.add("durableStorage");
        grant.add("permissions", permissions);
        context.newCDPSession(secure).send("Browser.grantPermissions", grant);
        assertThat(secure.evaluate(request)).isEqualTo(true);
    }

    private Page tab() {
        Page page = context.newPage();
        page.addInitScript("delete Navigator.prototype.locks; delete Navigator.prototype.storage;");
        page.navigate(pages.address("/module/package.json"));
        return page;
    }

    /** Opens both documents, and returns the string of the service document. */
    private String open(Page page) {
        String opened = (String) page.evaluate(OPEN, Map.of("url", browser.server().address(""), "id", id));
        assertThat(opened).startsWith("undefined ");
        return opened.substring("undefined ".length());
    }

    private static void crash(Page page) {
        AtomicBoolean crashed = new AtomicBoolean();
        page.onCrash(same -> crashed.set(true));
        assertThatThrownBy(() -> page.navigate("chrome://crash")).isInstanceOf(PlaywrightException.class);
        page.context().waitForCondition(crashed::get);
    }
}
