package dev.thalweg.e2e.module;

import static com.microsoft.playwright.assertions.PlaywrightAssertions.assertThat;
import static org.assertj.core.api.Assertions.assertThat;

import com.microsoft.playwright.Browser;
import com.microsoft.playwright.Locator;
import com.microsoft.playwright.Page;
import dev.thalweg.e2e.support.BrowserProgram;
import dev.thalweg.e2e.support.Samples;
import dev.thalweg.e2e.support.ServiceProcess;
import dev.thalweg.e2e.support.StaticServer;
import dev.thalweg.e2e.support.StockClient;
import dev.thalweg.e2e.support.StockDocument;
import dev.thalweg.e2e.support.TestBrowser;
import dev.thalweg.json.JsonArray;
import dev.thalweg.json.JsonObject;
import dev.thalweg.json.JsonValue;
import dev.thalweg.json.internal.CanonicalJson;
import dev.thalweg.testkit.process.ChildProcess;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.io.TempDir;

/**
 * Data stored by releases that only a browser or Fluid's own client can read. {@code e2e/released} covers the rest.
 */
@Tag("gate")
class ReleasedDataIT {
    private static final Path ROOT = Path.of(System.getProperty("thalweg.root"));
    private static final Path DATA = ROOT.resolve("e2e/released/data/5aa6ca1");
    private static final Path SECOND = DATA.resolveSibling("d129ae21");
    private static final Path THIRD = DATA.resolveSibling("a47e5cbc");
    private static final String READ_DEVICE = """
            async ({ url, online }) => {
                const { checkDevice } = await import("/e2e/released/devices.mjs");
                const full = await import("/web/target/module/thalweg-full.js");
                const local = await import("/web/target/module/thalweg-local.js");
                return JSON.stringify(await checkDevice(full, local, { url, store: "device" }, "browser", online));
            }""";
    private static final String READ_TEXT = """
            async ({ url, store, online }) => {
                const { InsecureTokenProvider, openText } = await import("/module/thalweg-local.js");
                const tokenProvider = new InsecureTokenProvider("12345", "reader");
                const { text, session } = await openText("log: browser", { url, tokenProvider, store: store || undefined });
                if (online) {
                    await session.synced();
                }
                session.disconnect();
                await session.close();
                return text.text;
            }""";

    @RegisterExtension
    final TestBrowser browser = new TestBrowser();

    /** Opens a page in a browser with the storage of the released pages. */
    private Page visit(String address, String state) throws IOException {
        return visit(address, DATA.resolve("browser").resolve(state));
    }

    private Page visit(String address, Path state) throws IOException {
        URI origin = URI.create(address).resolve("/");
        String stored = Files.readString(state).replace("\"http://localhost\"",
                "\"" + origin.getScheme() + "://" + origin.getAuthority() + "\"");
        return browser.visit(address, new Browser.NewContextOptions()
                .setStorageState(stored));
    }

    @Tag("slow")
    @Test
    void thePageHasItsTextAndTables() throws Exception {
        try (StaticServer host = StaticServer.of(ROOT.resolve("web/target/site"))) {
            Page page = visit(host.address("/local.html?target=js#draft=released"), "local.json");

            // Two replicas of one tab and one of another, all closed with offline edits, are merged.
            String merged = "Log 🌊 of the weir\nGauge 24, rising; ford dry. Closed tab. Only A. Only B. ";
            Locator editors = page.locator("[data-editors]");
            editors.scrollIntoViewIfNeeded();
            for (String side : List.of("a", "b")) {
                page.waitForFunction("""
                        ([side, text]) => document.querySelector(`[data-editor=${side}] .live .cm-editor`)
                          ?.thalwegView.state.doc.toString() === text""", List.of(side, merged));
                assertThat(editors.locator("[data-editor=" + side + "]")).hasAttribute("data-events", "677");
            }

            // The replicas of a table stay offline, each with edits that the other lacks.
            Locator table = page.locator("[data-table-sheet]");
            table.scrollIntoViewIfNeeded();
            assertThat(table).hasAttribute("data-state", "apart");
            assertThat(table.locator("[data-copy=a]")).hasAttribute("data-pending", "3");
            assertThat(table.locator("[data-copy=b]")).hasAttribute("data-pending", "3");
            assertThat(rows(page, "a")).isEqualTo("mill-race: 24 open Dora, pump-house: 18  , spillway: 42 shut Cleo");
            assertThat(rows(page, "b")).isEqualTo("mill-race: 24 open Emil, north-levee: 77 shut Bo, "
                    + "pump-house:  open , spillway: 42 shut Cleo");
        }
    }

    private static String rows(Page page, String copy) {
        return (String) page.evaluate("""
                copy => [...document.querySelectorAll(`[data-copy=${copy}] [data-row]`)].map((row) => row.dataset.row + ": "
                  + ["level", "gate", "keeper"].map((name) => row.querySelector(`[data-column=${name}]`).dataset.value).join(" "))
                  .sort().join(", ")""", copy);
    }

    @Tag("slow")
    @Test
    void theNotesOfTwoTabsAreMerged() throws Exception {
        try (ChildProcess sample = Samples.run("notes", List.of("--port", "0"))) {
            Page a = visit(sample.awaitLine("page ") + "?target=js", "notes.json");
            assertThat(a.locator("main")).hasAttribute("data-tab", "A");
            Page b = browser.beside(a);
            assertThat(b.locator("main")).hasAttribute("data-tab", "B");
            for (Page page : List.of(a, b)) {
                assertThat(page.locator("[data-note]")).hasCount(3);
                page.waitForFunction("""
                        () => [...document.querySelectorAll("[data-note]")].map((note) =>
                          ["title", "text"].map((name) => note.querySelector(`[data-field=${name}]`).value).join("/"))
                          .join() === "Rain/,Weir of the mill/Mend it,Gate 🛶/" """);
            }
        }
    }

    @Test
    void theJournalInTheBrowserHasEveryRecord() throws Exception {
        JsonArray entries = ((JsonObject) JsonValue.parse(Files.readString(DATA.resolve("manifest.json"))))
                .array("entries");
        // The same records were written to every kind of journal.
        JsonObject expected = entries.values().stream().map(JsonObject.class::cast)
                .filter(entry -> JsonValue.of("every record of a journal in SQLite").equals(entry.get("about")))
                .findFirst().orElseThrow().object("is");
        try (StaticServer host = StaticServer.of(TestBrowser.CONFORMANCE)) {
            Page page = visit(host.address("/conformance.js"), "journal.json");
            String read = BrowserProgram.load(page, "/conformance", "js").ask("stored", "journal");
            assertThat(CanonicalJson.of(JsonValue.parse(read))).isEqualTo(CanonicalJson.of(expected));
        }
    }

    @Tag("slow")
    @Test
    void theStoredTextHasTheUnsentEditsOfTwoTabs(@TempDir Path directory) throws Exception {
        browser.expect("/api/|/sync|WebSocket|40[45]");
        Path state = SECOND.resolve("browser/texts.json");
        String stored = "of the lock 🛶\nSent.\nNot sent by one tab.\nSent.\nNot sent by the other.\n";
        try (StaticServer host = StaticServer.of(ROOT.resolve("web/target"));
                ServiceProcess server = ServiceProcess.start(copy(SECOND.resolve("folder"), directory))) {
            String address = host.address("/module/package.json");
            assertThat(visit(address, state).evaluate(READ_TEXT,
                    Map.of("url", host.address(""), "store", "notes", "online", false))).isEqualTo("Log " + stored);

            // The service has an edit of another device. The second text has no store, so it shows what was sent.
            Page page = visit(address, state);
            for (String store : List.of("notes", "")) {
                assertThat(page.evaluate(READ_TEXT, Map.of("url", server.address(""), "store", store, "online", true)))
                        .isEqualTo("Log book " + stored);
            }
        }
    }

    @Test
    void theStoreHasTheUnsentEditsOfEveryKindOfDocument(@TempDir Path directory) throws Exception {
        browser.expect("offline");
        JsonObject production = (JsonObject) ((JsonObject) JsonValue
                .parse(Files.readString(THIRD.resolve("manifest.json"))))
                .array("production").get(0);
        try (StaticServer host = StaticServer.of(ROOT);
                ServiceProcess server = ServiceProcess.start(copy(THIRD.resolve("folder"), directory))) {
            // The same edits were made in Node.js and in the browser.
            List<JsonObject> entries = production.array("entries").values().stream().map(JsonObject.class::cast)
                    .filter(entry -> JsonValue.of("node").equals(entry.get("device"))).toList();
            assertThat(entries).hasSize(2);
            for (JsonObject entry : entries) {
                boolean online = entry.optionalBool("online", false);
                String read = (String) visit(host.address("/package.json"), THIRD.resolve("browser/device.json"))
                        .evaluate(
                                READ_DEVICE,
                                Map.of("url", online ? server.address("") : entry.string("address"), "online", online));
                assertThat(CanonicalJson.of(JsonValue.parse(read))).isEqualTo(CanonicalJson.of(entry.require("is")));
            }
        }
    }

    @Tag("interop")
    @Test
    void theFormHasTheLastEditsAndTheTypedValueOfAPageThatWasLeft(@TempDir Path directory) throws Exception {
        Path release = DATA.resolveSibling("ae5d505f");
        try (StaticServer host = StaticServer.of(ROOT);
                ServiceProcess server = ServiceProcess.start(copy(release.resolve("folder"), directory))) {
            Page bob = visit(host.address("/package.json"), release.resolve("browser/delivery.json"));
            Page ada = browser.visit(host.address("/package.json"), new Browser.NewContextOptions());
            String show = "async (given) => void await (await import('/e2e/released/delivery.mjs')).showDelivery(...given)";
            bob.evaluate(show, List.of(server.address(""), "bob", "device"));
            ada.evaluate(show, List.of(server.address(""), "ada"));

            // Both had created the address. Bob had also undone and redone that.
            for (Page page : List.of(bob, ada)) {
                assertThat(page.locator("[name=note]")).hasValue("Ring twice");
                assertThat(page.locator("[name='address.street']")).hasValue("Quay 4");
                assertThat(page.locator("[name='address.town']")).hasValue("Ulm");
            }
            assertThat(bob.locator("[name=mail]")).hasValue("bob at home");
            assertThat(ada.locator("[name=mail]")).hasValue("");
        }
    }

    @Tag("interop")
    @Test
    void aTypedValueOfATabReturnsToItsControlOrWithItsLabel(@TempDir Path directory) throws Exception {
        String stored = Files.readString(DATA.resolveSibling("2cd08630").resolve("browser/session-storage.json"));
        try (StaticServer host = StaticServer.of(ROOT);
                ServiceProcess server = ServiceProcess
                        .start(copy(DATA.resolveSibling("ae5d505f").resolve("folder"), directory))) {
            String show = """
                    async ([url, stored]) => {
                        Object.assign(sessionStorage, JSON.parse(stored));
                        window.container = await (await import("/e2e/released/delivery.mjs")).showDelivery(url, { id: "cy" });
                        window.store = (await import("/web/target/module/stores/index.js")).statusStore(container);
                        store.subscribe(() => {});
                    }""";
            Page first = browser.visit(host.address("/package.json"), new Browser.NewContextOptions());
            first.evaluate(show, List.of(server.address(""), stored));
            assertThat(first.locator("[name=mail]")).hasValue("cy at work");

            // Once the field has another value, the typed one does not replace it.
            first.locator("[name=mail]").fill("cy@example.org");
            first.locator("[name=mail]").blur();
            first.evaluate("() => container.synced()");
            Page second = browser.visit(host.address("/package.json"), new Browser.NewContextOptions());
            second.evaluate(show, List.of(server.address(""), stored));
            second.waitForFunction("store.get().returnedValues.length > 0");
            assertThat(second.evaluate("store.get().returnedValues.map(({ label, text }) => `${label}: ${text}`)"))
                    .isEqualTo(List.of("Mail address: cy at work"));
        }
    }

    @Tag("interop")
    @Test
    void aCarefulFormHasItsUnconfirmedValuesAndATextItsUnsentKeys(@TempDir Path directory) throws Exception {
        Path release = DATA.resolveSibling("44f21930");
        try (StaticServer host = StaticServer.of(ROOT);
                ServiceProcess server = ServiceProcess.start(copy(release.resolve("service"), directory))) {
            String show = """
                    async (given) => {
                        const container = await (await import("/e2e/released/invoice.mjs")).showInvoice(...given);
                        window.store = (await import("/web/target/module/stores/index.js")).statusStore(container);
                        store.subscribe(() => {});
                    }""";
            Page ada = browser.visit(host.address("/package.json"), new Browser.NewContextOptions());
            ada.evaluate(show, List.of(server.address(""), "ada"));
            assertThat(ada.locator("textarea")).hasValue("Sent in one batch.");
            Page bob = visit(host.address("/package.json"), release.resolve("browser/invoice.json"));
            bob.evaluate(show, List.of(server.address(""), "bob", "device"));

            // Bob had not finished the town. He was asked what the amount means, and whether to replace Ada's payee.
            assertThat(bob.locator("[name=town]")).hasValue("Bonn");
            assertThat(bob.locator("[name=amount]")).hasValue("1,500");
            bob.waitForFunction(
                    "store.get().returnedValues.some(({ name, text }) => name === 'payee' && text === 'Lock')");
            for (Page page : List.of(bob, ada)) {
                assertThat(page.locator("textarea")).hasValue("Sent in one batch. Only on the device.");
                assertThat(page.locator("[name=payee]")).hasValue("Weir");
            }
            assertThat(ada.locator("[name=town]")).hasValue("Ulm");

            bob.locator("[name=town]").press("Enter");
            assertThat(ada.locator("[name=town]")).hasValue("Bonn");
            assertThat(ada.locator("[name=amount]")).hasValue("20");
        }
    }

    @Test
    void theDemoSendsThePendingEditOfItsVisitor(@TempDir Path directory) throws Exception {
        Path release = DATA.resolveSibling("e9a8f026d");
        String tab = Files.readString(release.resolve("browser/demo-tab.json"));
        String id = ((JsonObject) JsonValue.parse(tab)).name(0).substring("thalweg-demo-visitor/".length());
        try (ServiceProcess server = ServiceProcess.start(copy(release.resolve("demo"), directory))) {
            Page page = visit(server.address("/health"), release.resolve("browser/demo.json"));
            page.evaluate("stored => void Object.assign(sessionStorage, JSON.parse(stored))", tab);
            page.navigate(server.address("/?latency=0&target=js#doc=" + id));

            // The service has 42.
            browser.demo(page, "[data-rig]").converges(Map.of("low-ford", "43"));
            page.navigate("about:blank");
        }
    }

    private static Path copy(Path from, Path directory) throws IOException {
        Path folder = directory.resolve("service");
        try (Stream<Path> files = Files.walk(from)) {
            for (Path file : files.toList()) {
                Files.copy(file, folder.resolve(from.relativize(file).toString()));
            }
        }
        return folder;
    }

    @Test
    @Tag("interop")
    void fluidsClientOpensTheReleasedDocument(@TempDir Path directory) throws Exception {
        Path folder = copy(DATA.resolve("service"), directory);
        JsonObject expected = (JsonObject) JsonValue.parse(Files.readString(DATA.resolve("module/stock.json")));
        try (ServiceProcess server = ServiceProcess.start(folder);
                StockClient client = StockClient.start(server.port(), "released")) {
            StockDocument document = client.open(expected.string("id"),
                    Map.of("map", "map", "text", "string", "matrix", "matrix", "tree", "fleet"), "2");
            // It loads the summary first, then the later edits.
            Awaitility.await().atMost(Duration.ofSeconds(30))
                    .untilAsserted(() -> assertThat(document.state("map")).isEqualTo(expected.get("map")));
            assertThat(((JsonObject) document.state("text")).get("text")).isEqualTo(expected.get("text"));
            assertThat(document.state("matrix")).isEqualTo(expected.get("cells"));
            assertThat(document.state("tree")).isEqualTo(expected.get("fleet"));
        }
    }
}
