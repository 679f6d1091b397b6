package dev.thalweg.e2e.module;

import static org.assertj.core.api.Assertions.assertThat;

import com.microsoft.playwright.BrowserContext;
import com.microsoft.playwright.Page;
import dev.thalweg.e2e.support.StaticServer;
import dev.thalweg.e2e.support.TestBrowser;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.UUID;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.io.TempDir;

/** The work in a browser's store when its page ends, and when another page lists and sends it. */
@Tag("interop")
class UnsentWorkIT {
    private static final Path ROOT = Path.of(System.getProperty("thalweg.root"));
    /* Its listener for pagehide precedes that of the store. */
    private static final String PAGE = """
            <!doctype html><input><a href="/module/package.json">Away</a><script type="module">
            import * as thalweg from "/module/thalweg-full.js";
            import * as stores from "/module/stores/index.js";
            const { InsecureTokenProvider, SchemaFactory, SharedCounter, SharedString, SharedTree } = thalweg;
            addEventListener("pagehide", () => globalThis.early?.());
            const factory = new SchemaFactory("list");
            const Item = factory.object("Item", { id: factory.identifier, title: factory.string });
            const configuration = new thalweg.TreeViewConfiguration({ schema: factory.array(Item) });
            const schema = { initialObjects: { keys: SharedCounter, notes: SharedString, tree: SharedTree } };
            const options = { url: "%s", tokenProvider: new InsecureTokenProvider("12345", "Ada") };
            const initialize = ({ tree }) => tree.viewWith(configuration).initialize([{ title: "Lamp" }]);
            const [client, other] = [{ ...options, store: "ada" }, options].map((all) => new thalweg.ThalwegClient(all));
            Object.assign(globalThis, stores, { thalweg, options, client, other, prefix: "%s-",
                async load(name, by = client) {
                    const container = await by.open(prefix + name, schema, { initialize });
                    const items = container.initialObjects.tree.viewWith(configuration).root;
                    return { container, items, ...container.initialObjects };
                },
                async offline(name) {
                    const opened = await load(name);
                    opened.container.disconnect();
                    await opened.container.stored();
                    return opened;
                },
                describe: (all) => all.map(({ kind, id, returned }) =>
                    `${kind} ${id.slice(prefix.length)}${returned ? " returned" : ""}`).sort(),
            });
            </script>""";

    @RegisterExtension
    final TestBrowser browser = new TestBrowser();
    private BrowserContext context;
    private StaticServer pages;
    private Page page;

    @BeforeEach
    void start(@TempDir Path profile, @TempDir Path site) throws Exception {
        Files.createSymbolicLink(site.resolve("module"), ROOT.resolve("web/target/module"));
        Files.writeString(site.resolve("page.html"), PAGE.formatted(browser.server().address(""), UUID.randomUUID()));
        pages = StaticServer.of(site);
        context = browser.withProfile(profile);
        page = context.newPage();
        visit();
    }

    @AfterEach
    void end() throws Exception {
        context.close();
        pages.close();
    }

    @Test
    void theLastEditsSurviveAReloadALinkAndAClosedTab() {
        List<Runnable> ways = List.of(page::reload, () -> {
            page.click("a");
            page.waitForURL("**/package.json");
        }, () -> {
            Page next = context.newPage();
            page.waitForClose(() -> page.close(new Page.CloseOptions().setRunBeforeUnload(true)));
            page = next;
        });
        for (int round = 0; round < ways.size(); round++) {
            assertThat(page.evaluate("""
                    async () => {
                        const { container, keys, notes } = await offline("order");
                        const write = (text) => {
                            keys.increment(1);
                            notes.insertText(notes.getLength(), text);
                        };
                        document.querySelector("input").oninput = ({ data }) => write(data);
                        globalThis.early = () => write("<");
                        addEventListener("pagehide", () => write(">"));
                        return `${container.user.name} ${notes.getText()}`;
                    }""")).isEqualTo("Ada " + "ab<>".repeat(round));
            page.locator("input").pressSequentially("ab");
            ways.get(round).run();
            visit();
        }
        assertThat(page.evaluate("async () => describe(await unsentDocuments(client))"))
                .isEqualTo(List.of("doc order"));
        assertThat(page.evaluate("() => sendUnsent(client)")).isEqualTo(List.of());
        page.evaluate("async () => { globalThis.order = await load('order', other); }");
        page.waitForFunction("order.keys.value === 12 && order.notes.getText() === 'ab<>'.repeat(3)");
        page.evaluate("() => thalweg.clearStore('ada')");
        assertThat(page.evaluate("localStorage.length")).isEqualTo(0);
    }

    /* As WebKit does it, now and then. */
    @Test
    void aPageFromTheBackForwardCacheStoresEditsWithoutTheEventAbort() {
        page.evaluate("""
                async () => {
                    const { container, notes } = await offline("order");
                    const { transaction } = IDBDatabase.prototype;
                    await new Promise((begun) => {
                        IDBDatabase.prototype.transaction = function (...parameters) {
                            IDBDatabase.prototype.transaction = transaction;
                            const result = transaction.apply(this, parameters);
                            result.addEventListener("abort", (event) => event.stopImmediatePropagation());
                            begun();
                            return result;
                        };
                        notes.insertText(0, "before");
                    });
                    ["pagehide", "pageshow"].forEach((type) => dispatchEvent(new PageTransitionEvent(type, { persisted: true })));
                    notes.insertText(6, " after");
                    container.stored().then(() => (globalThis.stored = true));
                }""");
        page.waitForFunction("globalThis.stored");
        page.reload();
        visit();
        assertThat(page.evaluate("async () => (await load('order')).notes.getText()")).isEqualTo("before after");
    }

    @Test
    void aListPageSendsAllDocumentsAndKeepsReturnedWork() {
        page.evaluate("""
                async () => {
                    const [kept, removed] = [await offline("kept"), await offline("removed"), await offline("read")];
                    const { openText } = await import("/module/thalweg-local.js");
                    const { text, session } = await openText(prefix + "diary", { ...options, store: "ada" });
                    session.disconnect();
                    text.insert(0, "Rain");
                    kept.items.insertAtEnd({ title: "Desk" });
                    kept.notes.insertText(0, "Oak");
                    removed.items[0].title = "Floor lamp";
                    const bob = await load("removed", other);
                    bob.items.insertAtStart({ title: "Chair" });
                    bob.items.removeAt(1);
                    await bob.container.synced();
                }""");
        page.reload();
        visit();
        List<String> all = List.of("doc kept", "doc removed", "text diary");
        assertThat(page.evaluate("async () => describe(await unsentDocuments(client))")).isEqualTo(all);
        // Without a connection, everything stays.
        assertThat(page.evaluate("""
                async () => {
                    const webSocket = class { send() {} close() {} addEventListener() {} };
                    const cut = new thalweg.ThalwegClient({ ...options, webSocket });
                    return describe(await sendUnsent(cut, { store: "ada", signal: AbortSignal.timeout(500) }));
                }""").toString()).contains("doc kept", "doc removed", "text diary");

        assertThat(page.evaluate("async () => describe(await sendUnsent(client))"))
                .isEqualTo(List.of("doc removed returned"));
        page.evaluate("""
                async () => {
                    globalThis.kept = await load("kept", other);
                    globalThis.diary = await (await import("/module/thalweg-local.js")).openText(prefix + "diary", options);
                }""");
        page.waitForFunction("""
                kept.items.map(({ title }) => title).join() === "Lamp,Desk" && kept.notes.getText() === "Oak"
                    && diary.text.text === "Rain"
                """);
        assertThat(page.evaluate("() => thalweg.clearStore('ada').catch(({ status }) => status)")).isEqualTo(409);

        page.reload();
        visit();
        assertThat(page.evaluate("""
                async () => {
                    const { container } = await load("removed");
                    const seen = [];
                    container.onReturnedWork(() => seen.push("listener"));
                    const work = await new Promise((resolve) => container.watchReturnedWork(([first]) => first && resolve(first)));
                    container.watchReturnedWork((all) => seen.push(all.length));
                    const { parts, nodes, words } = affectedBy(work);
                    work.dismiss();
                    return [...seen, ...parts, ...nodes.map(({ title }) => title), ...words].join();
                }""")).isEqualTo("listener,1,0,tree,Floor lamp,Floor lamp");
        assertThat(page.evaluate("() => unsentDocuments(client)")).isEqualTo(List.of());
        page.evaluate("() => thalweg.clearStore('ada')");
    }

    private void visit() {
        if (!page.url().endsWith("/page.html")) {
            page.navigate(pages.address("/page.html"));
        }
        page.waitForFunction("globalThis.load !== undefined");
    }
}
