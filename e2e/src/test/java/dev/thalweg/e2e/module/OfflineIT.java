package dev.thalweg.e2e.module;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.microsoft.playwright.BrowserContext;
import com.microsoft.playwright.Page;
import dev.thalweg.e2e.support.ServiceProcess;
import dev.thalweg.e2e.support.StaticServer;
import dev.thalweg.e2e.support.StockClient;
import dev.thalweg.e2e.support.StockDocument;
import dev.thalweg.e2e.support.TestBrowser;
import dev.thalweg.json.JsonValue;
import dev.thalweg.testkit.process.ProcessCommand;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.io.TempDir;

/** Service documents in the stores of browsers and of Node.js. */
@Tag("interop")
class OfflineIT {
    private static final Path ROOT = Path.of(System.getProperty("thalweg.root"));
    private static final String OPEN = """
            async ({ url, id }) => {
                globalThis.thalweg = await import("/module/thalweg-full.js");
                const { InsecureTokenProvider, SharedCounter, SharedMap, SharedString, ThalwegClient } = thalweg;
                const client = new ThalwegClient({ url, tokenProvider: new InsecureTokenProvider("12345", "Ada") });
                const initialObjects = { votes: SharedCounter, notes: SharedString, files: SharedMap };
                globalThis.board = await client.open(id, { initialObjects }, { store: "boards" });
                Object.assign(globalThis, board.initialObjects);
                return `${votes.value} ${notes.getText()}`;
            }""";

    @RegisterExtension
    final TestBrowser browser = new TestBrowser();

    @Test
    void twoTabsEditOfflineAndARestartedBrowserSendsEachEditOnce(@TempDir Path profile, @TempDir Path data)
            throws Exception {
        try (ServiceProcess service = ServiceProcess.start(data);
                StaticServer pages = StaticServer.of(ROOT.resolve("web/target"));
                StockClient fluid = StockClient.start(service.port(), "offline")) {
            Map<String, String> objects = Map.of("votes", "counter", "notes", "string", "files", "map");
            StockDocument created = fluid.create(objects, "2");
            created.call("notes", "insertText", 0, "agenda");
            Map<String, String> where = Map.of("url", service.address(""), "id", created.attach());
            created.connected();
            created.disconnect();

            try (BrowserContext before = browser.withProfile(profile)) {
                Page first = tab(before, pages);
                Page second = tab(before, pages);
                for (Page page : new Page[] {first, second}) {
                    assertThat(page.evaluate(OPEN, where)).isEqualTo("0 agenda");
                    page.evaluate("async () => { await board.connected(); await board.stored(); }");
                }
                service.close();
                first.evaluate("() => { votes.increment(1); notes.insertText(0, 'first '); return board.stored(); }");
                second.evaluate("""
                        async () => {
                            votes.increment(10);
                            notes.insertText(6, " second");
                            files.set("photo", await board.uploadBlob(new TextEncoder().encode("pixels")));
                            await board.stored();
                        }""");
            }

            try (BrowserContext after = browser.withProfile(profile)) {
                Page page = tab(after, pages);
                assertThat(page.evaluate(OPEN, where)).isEqualTo("11 first agenda second");
                assertThat(page.evaluate("() => thalweg.clearStore('boards').catch((error) => error.status)"))
                        .isEqualTo(409);
                service.restart();
                created.call("notes", "insertText", 3, "-");
                created.connect();
                page.evaluate("() => { board.disconnect(); board.connect(); return board.synced(); }");
                page.waitForFunction("notes.getText() === 'first age-nda second'");
                await().atMost(Duration.ofSeconds(60)).untilAsserted(() -> {
                    assertThat(created.call("notes", "getText")).isEqualTo(JsonValue.of("first age-nda second"));
                    assertThat(created.state("votes")).isEqualTo(JsonValue.of(11));
                    assertThat(created.call("files", "has", "photo")).isEqualTo(JsonValue.of(true));
                });
                assertThat(created.download("files", "photo")).isEqualTo("pixels");

                page.evaluate("() => board.stored()");
                tab(after, pages).evaluate("async () => (await import('/module/thalweg.js')).clearStore('boards')");
                page.waitForFunction("board.disposed");
            }
        }
    }

    private static Page tab(BrowserContext context, StaticServer pages) {
        Page page = context.newPage();
        page.navigate(pages.address("/module/package.json"));
        return page;
    }

    @Test
    void aFolderOfNodeIsCopiedDamagedAndCleared(@TempDir Path folder) throws Exception {
        assertThat(ProcessCommand.of("node", "e2e/module/offline.mjs", "web/target/module/thalweg-full.js",
                browser.server().address(""), folder.toString()).folder(ROOT).run().lines())
                .containsExactly("killed", "copied", "damaged", "expired", "discarded", "handed over", "cleared");
    }
}
