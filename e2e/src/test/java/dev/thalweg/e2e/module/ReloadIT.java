package dev.thalweg.e2e.module;

import static org.assertj.core.api.Assertions.assertThat;

import com.microsoft.playwright.Browser;
import com.microsoft.playwright.Dialog;
import com.microsoft.playwright.Page;
import dev.thalweg.e2e.support.BrowserControl;
import dev.thalweg.e2e.support.ResettingProxy;
import dev.thalweg.e2e.support.Seeds;
import dev.thalweg.e2e.support.StaticServer;
import dev.thalweg.e2e.support.TestBrowser;
import dev.thalweg.e2e.support.WebDriver;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.UUID;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

/** What a tab and a store keep of unsaved work, and for whom. */
class ReloadIT {
    private static final Path ROOT = Path.of(System.getProperty("thalweg.root"));
    private static final List<String> USERS = List.of("Ada", "Bob");

    @RegisterExtension
    final TestBrowser browser = new TestBrowser();
    private final String id = UUID.randomUUID().toString();
    private StaticServer pages;
    private ResettingProxy network;

    @BeforeEach
    void serve(@TempDir Path site) throws IOException {
        Files.createSymbolicLink(site.resolve("module"), ROOT.resolve("web/target/module"));
        Files.copy(ROOT.resolve("e2e/module/reload.html"), site.resolve("index.html"));
        pages = StaticServer.of(site);
        network = new ResettingProxy(browser.server().port());
        // Outages, and the first load of a document.
        browser.expect("WebSocket|Failed to load resource");
    }

    @AfterEach
    void stop() throws IOException {
        network.close();
        pages.close();
    }

    private Page tab() {
        Page page = browser.visit(pages.address("/index.html"), new Browser.NewContextOptions());
        page.onDialog(Dialog::accept);
        return page;
    }

    private String start(String user, String options) {
        return "start('%s', '%s', '%s', %s)".formatted(network.url(), id, user, options);
    }

    private Object open(Page page, String user) {
        return page.evaluate(start(user, "{}"));
    }

    private Object reload(Page page, String user) {
        page.reload();
        return open(page, user);
    }

    private static Page duplicate(Page page) {
        Page copy = page.waitForPopup(() -> page.evaluate("() => void window.open(location.href)"));
        copy.onDialog(Dialog::accept);
        copy.waitForFunction("window.start !== undefined");
        return copy;
    }

    private static void enterOffline(Page page, String word) {
        page.evaluate("word => (doc.disconnect(), enter(word))", word);
    }

    @Test
    void editsOfAnOutageAreSentOnce() throws Exception {
        reloadInAnOutage(BrowserControl.of(tab()));
    }

    @ParameterizedTest
    @ValueSource(strings = {"geckodriver", "WebKitWebDriver"})
    void otherEnginesSendThemOnce(String program) throws Exception {
        try (WebDriver driver = WebDriver.start(program)) {
            reloadInAnOutage(driver);
        }
    }

    private void reloadInAnOutage(BrowserControl page) throws Exception {
        page.open(pages.address("/index.html"));
        page.evaluate(start("Ada", "{}"));
        assertThat(page.evaluate("(enter('c'), saved())")).isEqualTo("c 1");
        network.refuse(true);
        network.cut();
        page.evaluate("enter('b')");
        page.evaluate("enter('a')");
        page.open(pages.address("/index.html?again"));
        network.refuse(false);

        assertThat(page.evaluate(start("Ada", "{}"))).isEqualTo("abc");
        assertThat(page.evaluate("saved()")).isEqualTo("abc 3");
        page.open(pages.address("/index.html?last"));
        page.evaluate(start("Ada", "{}"));
        assertThat(page.evaluate("saved()")).isEqualTo("abc 3");
    }

    @Test
    void thePageAsksOnlyForWorkThatNoStoreHas() {
        Page page = tab();
        open(page, "Ada");
        assertThat(page.evaluate("asks()")).isEqualTo(false);
        enterOffline(page, "a");
        assertThat(page.evaluate("asks()")).isEqualTo(true);
        assertThat(page.evaluate("doc.close().catch(error => error.message)")).asString().contains(id);
        assertThat(page.evaluate("[asks(), sessionStorage.length]")).isEqualTo(List.of(false, 0));

        page.evaluate(start("Ada", "{store: 'logs'}"));
        enterOffline(page, "b");
        assertThat(page.evaluate("doc.stored().then(() => [asks(), sessionStorage.length])"))
                .isEqualTo(List.of(false, 0));

        assertThat(page.evaluate("""
                async url => {
                    const { openText } = await import("/module/thalweg-local.js");
                    const { text, session } = await openText(crypto.randomUUID(), options(url, "Ada"));
                    const before = asks();
                    session.disconnect();
                    text.insert(0, "a");
                    return [before, asks(), await session.close().then(() => "closed", () => "lost"), asks()];
                }""", network.url())).isEqualTo(List.of(false, true, "lost", false));
    }

    @Test
    void anotherUserGetsNothingAndALogoutDeletesIt() {
        Page page = tab();
        open(page, "Ada");
        enterOffline(page, "a");
        assertThat(reload(page, "Bob")).isEqualTo("");
        assertThat(reload(page, "Ada")).isEqualTo("a");
        assertThat(page.evaluate("saved()")).isEqualTo("a 1");

        enterOffline(page, "b");
        page.waitForFunction("sessionStorage.length === 1");
        page.evaluate("() => sessionStorage.clear()");
        page.reload();
        assertThat(page.evaluate("sessionStorage.length")).isEqualTo(0);
    }

    @Test
    void aDuplicatedTabLeavesTheWorkAlone() {
        Page page = tab();
        open(page, "Ada");
        enterOffline(page, "a");
        page.waitForFunction("sessionStorage.length === 1");
        Page copy = duplicate(page);
        assertThat(open(copy, "Ada")).isEqualTo("");

        assertThat(reload(page, "Ada")).isEqualTo("a");
        page.evaluate("saved()");
        reload(copy, "Ada");
        assertThat(copy.evaluate("saved()")).isEqualTo("a 1");
    }

    @Test
    void returnedWorkSurvivesUntilItIsDismissed() {
        Page page = tab();
        open(page, "Ada");
        page.evaluate("""
                async url => {
                    const note = doc.create(thalweg.SharedString);
                    doc.initialObjects.notes.set("note", window.handle = note.handle);
                    await doc.synced();
                    doc.disconnect();
                    note.insertText(0, "Fog");
                    const other = await new thalweg.ThalwegClient(options(url, "Bob")).open(doc.id, schema);
                    other.initialObjects.notes.delete("note");
                    await other.close();
                    doc.connect();
                    await until(() => returned.length > 0);
                }""", network.url());

        reload(page, "Ada");
        assertThat(page.evaluate("""
                returned.map(({ document, edits }) =>
                    document.resolve({ type: "__fluid_handle__", url: edits[0].path }).object.getText())"""))
                .isEqualTo(List.of("Fog"));
        assertThat(page.evaluate("(returned[0].dismiss(), saved())")).isEqualTo(" 0");
    }

    @Test
    void aStoreOpensOnlyForItsUser() {
        Page page = tab();
        page.evaluate(start("Ada", "{store: 'logs'}"));
        enterOffline(page, "a");
        page.evaluate("doc.close()");
        String unreachable = "{store: 'logs', tokenProvider: {fetchToken: () => window.answer ?? Promise.reject('down')}}";
        String refusing = "{store: 'logs', tokenProvider: {fetchToken: () => Promise.reject({canRetry: false})}}";
        assertThat(page.evaluate(start("Eve", refusing) + ".catch(error => error.status)")).isEqualTo(403);

        assertThat(page.evaluate(start("Bob", unreachable))).isEqualTo("a");
        assertThat(page.evaluate("""
                id => new Promise(resolve => {
                    doc.on("closed", ({ status }) => resolve(status));
                    window.answer = options("", "Bob").tokenProvider.fetchToken({ tenantId: "tinylicious", documentId: id });
                })""", id)).isEqualTo(401);
        page.reload();
        assertThat(page.evaluate(start("Bob", "{store: 'logs'}"))).isEqualTo("");
        assertThat(page.evaluate("doc.connected().then(saved)")).isEqualTo(" 0");
        page.evaluate("doc.close()");
        assertThat(page.evaluate(start("Eve", unreachable) + ".catch(() => 'two users')")).isEqualTo("two users");

        page.evaluate(start("Cy", "{}"));
        page.evaluate(
                "url => new thalweg.ThalwegClient(options(url, 'Ada', {store: 'logs'})).open(doc.id + '-other').then(() => {})",
                network.url());
        page.waitForFunction("doc.initialObjects.log.getText() === 'a'");
    }

    @Test
    void aStoredTextOpensOnlyForItsUser() {
        assertThat(tab().evaluate("""
                async url => {
                    const { openText } = await import("/module/thalweg-local.js");
                    const name = crypto.randomUUID();
                    const visit = async (user, word) => {
                        const { text, session } = await openText(name, options(url, user, { store: "texts" }));
                        await session.synced();
                        const seen = text.text;
                        session.disconnect();
                        text.insert(0, word);
                        await session.close();
                        return seen;
                    };
                    return [await visit("Ada", "a"), await visit("Bob", "b"), await visit("Ada", "c"), [...await visit("Bob", "d")].sort().join("")];
                }""", network.url())).isEqualTo(List.of("", "", "a", "ab"));
    }

    @Test
    void aTextReportsAWrongAddressAndABlockedStore() {
        assertThat(tab().evaluate("""
                async url => {
                    const { openText } = await import("/module/thalweg-local.js");
                    const failure = ({ session }) => new Promise(resolve => session.on("failed", ({ message }) => resolve(message)));
                    const wrong = await openText("log", options(location.origin, "Ada")).catch(error => error.name);
                    await failure(await openText("log", options(location.origin, "Ada", { store: "texts" })));
                    indexedDB.open = () => {
                        throw new DOMException("denied", "SecurityError");
                    };
                    const opened = await openText(crypto.randomUUID(), options(url, "Ada", { store: "blocked" }));
                    const reason = await failure(opened);
                    opened.text.insert(0, "a");
                    await opened.session.synced();
                    return [wrong, reason.includes("cannot be stored"), await opened.session.stored().catch(() => "not stored")];
                }""", network.url())).isEqualTo(List.of("ThalwegError", true, "not stored"));
    }

    static IntStream seeds() {
        return IntStream.range(0, Seeds.scaled(2));
    }

    @Tag("random")
    @ParameterizedTest(name = "seed {0}")
    @MethodSource("seeds")
    void eachEntryIsStoredOnceOrShown(int seed) throws IOException {
        Random random = new Random(seed);
        Map<Page, String> users = new LinkedHashMap<>(Map.of(tab(), "Ada"));
        users.forEach(this::open);
        Map<String, String> authors = new HashMap<>();
        for (int step = 0; step < 40; step++) {
            Page page = new ArrayList<>(users.keySet()).get(random.nextInt(users.size()));
            int action = random.nextInt(12);
            if (action < 6 && page.evaluate("doc.disposed").equals(false)) {
                page.evaluate("word => enter(word)", "<" + step + ">");
                authors.put("<" + step + ">", users.get(page));
            } else if (action == 6) {
                network.refuse(true);
                network.cut();
            } else if (action == 7) {
                network.silence();
            } else if (action == 8 && users.size() < 3) {
                Page copy = duplicate(page);
                users.put(copy, users.get(page));
                restoreNetwork();
                open(copy, users.get(page));
            } else {
                users.put(page, action == 9 ? USERS.get(random.nextInt(USERS.size())) : users.get(page));
                page.reload();
                restoreNetwork();
                open(page, users.get(page));
                assertThat(page.evaluate("JSON.stringify(doc.unsentEdits)").toString()).satisfies(pending -> authors
                        .forEach((word, author) -> assertThat(pending.contains(word) ? author : users.get(page))
                                .isEqualTo(users.get(page))));
            }
        }
        restoreNetwork();
        StringBuilder shown = new StringBuilder();
        for (Page page : users.keySet()) {
            for (String user : USERS) {
                reload(page, user);
                shown.append(
                        page.evaluate("doc.synced().then(() => JSON.stringify(returned.map(work => work.edits)))"));
            }
        }
        Page last = tab();
        String log = (String) open(last, "Cy");
        authors.keySet().forEach(word -> assertThat(Pattern.compile(word).matcher(log).results().count()).as(word)
                .isBetween(shown.indexOf(word) < 0 ? 1L : 0L, 1L));
        assertThat(last.evaluate("doc.initialObjects.count.value"))
                .isEqualTo((int) log.chars().filter(each -> each == '<').count());
    }

    private void restoreNetwork() throws IOException {
        network.cut();
        network.refuse(false);
    }
}
