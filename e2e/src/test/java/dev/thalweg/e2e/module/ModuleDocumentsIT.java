package dev.thalweg.e2e.module;

import static org.assertj.core.api.Assertions.assertThat;

import com.microsoft.playwright.Browser;
import com.microsoft.playwright.Page;
import dev.thalweg.e2e.support.Samples;
import dev.thalweg.e2e.support.ServiceProcess;
import dev.thalweg.e2e.support.TestBrowser;
import dev.thalweg.testkit.peers.NpmProject;
import dev.thalweg.testkit.process.ChildProcess;
import dev.thalweg.testkit.process.ProcessCommand;
import java.net.URI;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.io.TempDir;

/** Documents and texts that the ES modules open by name, in Node.js and in a browser. */
@Tag("interop")
class ModuleDocumentsIT {
    private static final Path ROOT = Path.of(System.getProperty("thalweg.root"));
    private static final String PROJECT = "samples/module";
    private static final String OPEN = """
            async ({ url, line, name = "tabs" }) => {
                const { clearStore, InsecureTokenProvider, openText } = await import("/module/thalweg-local.js");
                const tokenProvider = new InsecureTokenProvider("12345", "Ada");
                const { text, session } = await openText(name, { url, tokenProvider, store: "notes" });
                text.insert(text.length, line);
                Object.assign(globalThis, { text, session, clearStore });
                return text.text;
            }""";

    @RegisterExtension
    final TestBrowser browser = new TestBrowser();

    private List<String> run(String script, String module, String... more) throws Exception {
        ProcessCommand command = ProcessCommand.of("node", "e2e/module/" + script, "web/target/module/" + module,
                browser.server().address(""), more.length == 0 ? "" : more[0]);
        return command.folder(ROOT).run().lines().toList();
    }

    @Test
    void documentsInNode() throws Exception {
        assertThat(run("documents.mjs", "thalweg.js")).containsExactly("open", "edit", "undo", "changes", "presence",
                "signal", "url", "versions", "close");
    }

    @Test
    void documentsHaveAHistory() throws Exception {
        assertThat(run("points.mjs", "thalweg.js")).containsExactly("service", "memory");
        assertThat(run("changes-html.mjs", "thalweg-full.js")).containsExactly("html");
    }

    @Test
    void aClientThatAsksForSummariesWritesThem() throws Exception {
        assertThat(run("summaries.mjs", "thalweg-full.js", Samples.install(PROJECT).toString()))
                .containsExactly("on request");
    }

    @Test
    void theAppModuleKeepsTheStructuresThatItLacks(@TempDir Path folder) throws Exception {
        assertThat(run("app.mjs", "thalweg-app.js", folder.toString())).containsExactly("exports", "edits", "errors",
                "summaries", "drafts and history", "stores");
    }

    @Test
    void stringsInNode() throws Exception {
        assertThat(run("strings.mjs", "thalweg-full.js")).containsExactly("edit", "intervals", "options", "undo",
                "small module");
    }

    @Test
    void matricesInNode() throws Exception {
        assertThat(run("matrices.mjs", "thalweg-full.js")).containsExactly("edit", "errors", "undo", "first writer");
    }

    @Test
    void treesInNode() throws Exception {
        assertThat(run("trees.mjs", "thalweg-full.js")).containsExactly("read", "new nodes", "moves and events",
                "errors", "transactions and undo", "handles", "unknown tree", "upgrade", "small module");
    }

    @Test
    void releasesOfAnApplicationFollowEachOther(@TempDir Path folder) throws Exception {
        assertThat(run("releases.mjs", "thalweg-full.js", folder.toString())).containsExactly("added types",
                "older schema", "first write", "stale store", "added parts and fields");
    }

    @Test
    void keysWaitForTheTypingInterval() throws Exception {
        assertThat(run("typing-interval.mjs", "thalweg-full.js")).containsExactly("invalid values", "synced", "hidden",
                "left", "closed");
    }

    @Test
    void applicationsChooseTheStepsOfUndoAndCopyNodes() throws Exception {
        for (String module : List.of("thalweg-app.js", "thalweg-full.js")) {
            assertThat(run("steps.mjs", module)).containsExactly("drag", "stamp", "copy", "separate stack",
                    "local-first");
        }
    }

    @Test
    void oneUndoStackCoversTheDocument() throws Exception {
        assertThat(run("undo.mjs", "thalweg-full.js")).containsExactly("handles", "editors", "without the option");
        assertThat(run("undo-restore.mjs", "thalweg-full.js")).containsExactly("of another user", "own", "offline");
    }

    @Test
    void oneProgramSharesATreeWithFluidsClient() throws Exception {
        NpmProject.install("e2e/stock");
        String port = String.valueOf(URI.create(browser.server().address("")).getPort());
        assertThat(ProcessCommand.of("node", "e2e/stock/module-tree.mjs", "web/target/module/thalweg-full.js", port)
                .folder(ROOT).run().lines()).containsExactly("Fluid", "Thalweg", "added type");
    }

    @Test
    void fluidsClientEditsWhatIsUndone(@TempDir Path folder) throws Exception {
        NpmProject.install("e2e/stock");
        String port = String.valueOf(URI.create(browser.server().address("")).getPort());
        assertThat(ProcessCommand.of("node", "e2e/stock/undo.mjs", "web/target/module/thalweg-full.js",
                port, folder.resolve("store").toString()).folder(ROOT).run()
                .lines()).containsExactly("cancelled", "named", "crossed", "restored", "stored", "resubmitted");
    }

    @Test
    void bothTextsHaveOneInterface(@TempDir Path folder) throws Exception {
        assertThat(run("collaborative.mjs", "thalweg-full.js", folder.toString())).containsExactly("SharedString",
                "TextDocument", "store");
    }

    @Test
    void textsInAFolder(@TempDir Path folder) throws Exception {
        assertThat(run("stored.mjs", "thalweg-local.js", folder.toString())).containsExactly("offline", "one process",
                "crash", "other files");
    }

    @Test
    void foldersAreCopiedDamagedAndCleared(@TempDir Path folder) throws Exception {
        assertThat(run("stores.mjs", "thalweg-local.js", folder.toString())).containsExactly("copied", "opened twice",
                "tenants", "damaged", "cleared", "released");
    }

    @Test
    void callbacksCanThrowAnyValue() throws Exception {
        assertThat(run("thrown.mjs", "thalweg-full.js")).containsExactly("edits", "listeners", "initialize", "tokens",
                "local-first");
    }

    @Test
    void optionsAndNamesAreThoseOfTheOtherClients(@TempDir Path folder) throws Exception {
        assertThat(run("options.mjs", "thalweg-full.js", folder.toString())).containsExactly("openExisting", "store",
                "unsent", "session");
    }

    @Test
    void valuesThatJsonCannotRepresent() throws Exception {
        assertThat(run("values.mjs", "thalweg.js")).containsExactly("refused", "converted");
    }

    @Test
    void aServiceWithAnotherHistory(@TempDir Path folder) throws Exception {
        try (ServiceProcess empty = ServiceProcess.start(folder)) {
            assertThat(run("history.mjs", "thalweg.js", empty.address(""))).containsExactly("closed", "recreated");
        }
    }

    @Test
    void typesAreInferredFromTheSchema() throws Exception {
        Samples.install(PROJECT);
        assertThat(ProcessCommand
                .of("node", PROJECT + "/node_modules/typescript/bin/tsc", "--noEmit", "--strict", "--target",
                        "es2022", "--module", "nodenext", "--moduleResolution", "nodenext", "e2e/module/inferred.ts",
                        "e2e/module/inferred-tree.ts")
                .folder(ROOT)
                .run()).isEmpty();
    }

    @Test
    void tabsShareAStoredTextWithAndWithoutTheService() throws Exception {
        browser.expect("ERR_CONNECTION_REFUSED");
        String url = browser.server().address("");
        String unavailable = "http://127.0.0.1:" + ChildProcess.freePort();
        Page first = browser.builtPage("/module/package.json", new Browser.NewContextOptions());
        first.evaluate(OPEN, Map.of("url", unavailable, "line", "offline\n"));
        first.evaluate("() => { session.disconnect(); return session.close(); }");
        first.evaluate(OPEN, Map.of("url", url, "line", "first\n"));
        first.evaluate("() => session.synced()");
        Page second = browser.beside(first);
        second.evaluate(OPEN, Map.of("url", url, "line", "second\n"));
        second.evaluate("() => session.synced()");
        first.waitForFunction("() => text.text === 'offline\\nfirst\\nsecond\\n'");

        second.evaluate("() => { session.disconnect(); text.insert(text.length, 'last\\n'); return session.close(); }");
        second.close();
        first.reload();
        assertThat(first.evaluate(OPEN, Map.of("url", unavailable, "line", "")))
                .isEqualTo("offline\nfirst\nsecond\nlast\n");
    }

    private String open(Page page, String name, String line) {
        return (String) page.evaluate(OPEN, Map.of("url", browser.server().address(""), "name", name, "line", line));
    }

    @Test
    void theLastEditsOfAPageAreNotLost() {
        Page page = browser.builtPage("/module/package.json", new Browser.NewContextOptions());
        open(page, "reloads", "");
        String expected = "";
        for (int i = 0; i < 3; i++) {
            page.waitForResponse("**/package.json", () -> page.evaluate("""
                    () => {
                        session.disconnect();
                        addEventListener("pagehide", () => text.insert(text.length, "hide "));
                        text.insert(text.length, "turn ");
                        location.reload();
                    }"""));
            page.waitForFunction("() => !globalThis.session");
            expected += "turn hide ";
            assertThat(open(page, "reloads", "")).isEqualTo(expected);
        }
        page.waitForFunction("() => localStorage.length === 0");
    }

    @Test
    void aTabSendsTheEditsOfAClosedOneAndClearsTheStoreForAll() {
        Page first = browser.builtPage("/module/package.json", new Browser.NewContextOptions());
        Page second = browser.beside(first);
        for (Page page : List.of(first, second)) {
            open(page, "closed-tab", "");
            page.evaluate("() => session.disconnect()");
        }
        second.evaluate("() => { text.insert(0, 'offline'); return session.stored(); }");
        second.close();
        assertThat(first.evaluate("() => clearStore('notes').catch(error => error.status)")).isEqualTo(409);
        first.evaluate("() => { session.connect(); return session.synced(); }");

        Page third = browser.beside(first);
        open(third, "closed-tab", "");
        third.evaluate("() => session.synced()");
        first.evaluate("() => clearStore('notes')");
        third.waitForFunction("() => session.state === 'closed'");
        assertThat(first.evaluate("async () => (await indexedDB.databases()).length")).isEqualTo(0);
        assertThat(open(third, "closed-tab", "")).isEqualTo("offline");
    }
}
