package dev.thalweg.e2e.samples;

import static org.assertj.core.api.Assertions.assertThat;

import com.microsoft.playwright.Browser;
import com.microsoft.playwright.Page;
import com.microsoft.playwright.Route;
import com.microsoft.playwright.assertions.PlaywrightAssertions;
import dev.thalweg.e2e.support.TestBrowser;
import dev.thalweg.testkit.process.ChildProcess;
import dev.thalweg.testkit.process.ProcessCommand;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.io.TempDir;

/** Pages of a Spring application with several tenants, in which users, documents and stores have equal names. */
@Tag("interop")
class SpringTenantsIT {
    private static final Path ROOT = Path.of(System.getProperty("thalweg.root"));
    private static final String PAGE = """
            <!doctype html><html lang="en"><link rel="icon" href="data:,"><thalweg-status></thalweg-status>
            <form autocomplete="off"><input name="mail" type="email"></form>
            <script type="module">
            import { SchemaFactory, SharedMap, SharedTree, ThalwegClient, TreeViewConfiguration } from "/thalweg-full.js";
            import { backendOptions } from "/backend/index.js";
            import { bindForm } from "/forms/index.js";
            import * as stores from "/stores/index.js";
            import "/elements/index.js";
            const factory = new SchemaFactory("orders");
            const configuration = new TreeViewConfiguration({ schema: factory.object("Order", { mail: factory.string }) });
            const initialize = ({ tree }) => tree.viewWith(configuration).initialize({ mail: "" });
            Object.assign(globalThis, stores, { backendOptions, handedOver: [],
                async load(store, tenant, userId) {
                    const client = new ThalwegClient({ ...await backendOptions("/thalweg", { tenant }), store, userId });
                    const container = await client.open("order", { initialObjects: { map: SharedMap, tree: SharedTree } }, { initialize });
                    container.onUnsentEdit((edit) => void handedOver.push(edit));
                    return { client, container, ...container.initialObjects };
                },
                async show(store, tenant, userId) {
                    Object.assign(globalThis, await load(store, tenant, userId));
                    bindForm(document.forms[0], { container, value: tree.viewWith(configuration).root });
                    document.querySelector("thalweg-status").container = container;
                    globalThis.state = stores.statusStore(container);
                    state.subscribe(() => {});
                },
            });
            </script>""";

    private static ChildProcess application;
    private static String address;

    @RegisterExtension
    final TestBrowser browser = new TestBrowser();
    private Page page;

    @BeforeAll
    static void start(@TempDir Path site, @TempDir Path data) throws Exception {
        Files.writeString(site.resolve("page.html"), PAGE);
        int port = ChildProcess.freePort();
        address = "http://127.0.0.1:" + port;
        application = ProcessCommand.java(List.of("-XX:TieredStopAtLevel=1", "-XX:+UseSerialGC", "-jar",
                ROOT.resolve("e2e/instances/target/instances.jar").toString(), "organizations", "--server.port=" + port,
                "--thalweg.tenant=vendor", "--thalweg.key=the key with which this test signs tokens",
                "--thalweg.embedded.data=" + data, "--spring.web.resources.static-locations=" + site.toUri() + ","
                        + ROOT.resolve("web/target/module").toUri()))
                .limit(Duration.ofMinutes(10)).start();
        application.awaitLine("Ready");
    }

    @AfterAll
    static void stop() {
        application.close();
    }

    @BeforeEach
    void logIn() {
        browser.expect("Failed to load resource");
        page = browser.visit(address + "/login", new Browser.NewContextOptions());
        page.fill("#username", "ada");
        page.fill("#password", "secret");
        page.click("button");
        page.waitForURL(address + "/");
        page.navigate(address + "/page.html");
    }

    private void request(String path) {
        assertThat(page.request().get(address + path).status()).isEqualTo(200);
    }

    /** @param store an expression in JavaScript */
    private void switchTo(String tenant, String store) {
        request("/switch/" + tenant);
        page.reload();
        run("await show(" + store + ")");
        page.waitForFunction("container.connectionState === 'connected'");
    }

    private Object run(String statements) {
        return page.evaluate("async () => { " + statements + " }");
    }

    private void assertStatus(String text) {
        PlaywrightAssertions.assertThat(page.locator("thalweg-status")).containsText(text);
    }

    @Test
    void unsentWorkWaitsUntilItsUserReturnsToTheTenant() {
        switchTo("acme", "'ada'");
        Object cached = run("""
                map.set("logo", await container.uploadBlob(new Uint8Array([1])));
                await container.synced();
                container.disconnect();
                map.set("photo", await container.uploadBlob(new Uint8Array([2])));
                await container.stored();
                return map.get("logo");""");

        switchTo("globex", "'ada'");
        assertThat(run("await container.synced(); return map.size")).isEqualTo(0);
        assertThat(page.evaluate("(logo) => container.readBlob(logo).catch(({ status }) => status)", cached))
                .isEqualTo(404);
        assertThat(run("""
                map.set("price", 5);
                await container.close();
                return (await sendUnsent(client)).map(({ tenant, id }) => `${tenant} ${id}`);"""))
                .isEqualTo(List.of("acme order"));

        // A tab of the previous tenant that knows its user starts from the store, and then asks for a token.
        Page earlier = browser.beside(page);
        earlier.route("**/thalweg/service*", Route::abort);
        earlier.evaluate("show('ada', 'acme', 'ada')");
        earlier.waitForFunction("state.get().closed?.status === 401");
        assertThat(earlier.evaluate("container.close().then(() => handedOver)")).isEqualTo(List.of());
        earlier.close();

        switchTo("acme", "'ada'");
        run("await container.synced(); globalThis.fresh = await load()");
        page.waitForFunction("[...fresh.map.keys()].sort().join() === 'logo,photo'");
        assertThat(run("return [...await fresh.container.readBlob(fresh.map.get('photo'))]")).isEqualTo(List.of(2));
    }

    @Test
    void typedValuesStayWithTheirTenant() {
        page.onDialog(dialog -> dialog.accept());
        for (String store : List.of("'ada'", "undefined")) {
            switchTo("north", store);
            page.locator("input").pressSequentially("unfinished@");
            switchTo("south", store);
            PlaywrightAssertions.assertThat(page.locator("input")).hasValue("");
            switchTo("north", store);
            PlaywrightAssertions.assertThat(page.locator("input")).hasValue("unfinished@");
            page.locator("input").press("Escape");
        }
    }

    @Test
    void aSlowOrAbsentBackendDoesNotBringThePreviousTenantBack() {
        switchTo("east", "'ada'");
        request("/switch/west");
        assertThat(run("""
                const slow = (url, init) => new Promise((resolve) => setTimeout(resolve, 2200)).then(() => fetch(url, init));
                return (await backendOptions("/thalweg", { fetch: slow })).tenant;""")).isEqualTo("west");
        page.route("**/thalweg/service*", Route::abort);
        assertThat(run("return backendOptions().catch(String)")).asString().contains("pass the option tenant");
    }

    @Test
    void aGuestWorksInTwoTenantsOnOnePage() {
        request("/switch/partner");
        switchTo("supplier", "'ada'");
        assertThat(run("""
                const guest = await load("ada", "partner");
                guest.map.set("offer", 7);
                await guest.container.close();
                const { openText } = await import("/thalweg-local.js");
                const notes = await openText("notes", { ...await backendOptions("/thalweg", { tenant: "partner" }), store: "ada" });
                notes.session.disconnect();
                notes.text.insert(0, "Unsent");
                await notes.session.stored();
                return [map.size, await backendOptions("/thalweg", { tenant: "vendor" }).catch(({ status }) => status),
                    ...(await unsentDocuments(client)).map(({ tenant, id }) => `${tenant} ${id}`)];"""))
                .isEqualTo(List.of(0, 403, "partner notes"));
    }

    @Test
    void anUploadWaitsForSpaceWhileItsUserEdits() {
        switchTo("small", "'ada'");
        request("/quota/100000/1/10");
        run("""
                globalThis.other = await load();
                map.set("video", await container.uploadBlob(new Uint8Array(5_000_000)));
                map.set("title", "Later");""");
        page.waitForFunction("other.map.get('title') === 'Later'");
        assertStatus("storage is full");
        assertThat(run("const { quota, waiting } = state.get().full; return { quota, waiting }"))
                .isEqualTo(Map.of("quota", "storage", "waiting", true));
        assertThat(run("return other.client.open('second').catch(fullQuota)")).isEqualTo("documents");

        request("/quota/10000000/1/10");
        page.waitForFunction("!state.get().full && !container.dirty");
        assertStatus("Saved");
        assertThat(run("return (await (await load()).container.readBlob(map.get('video'))).length"))
                .isEqualTo(5_000_000);
    }

    @Test
    void aUserDiscardsAnUploadThatNeverFitsAndKeepsOtherEdits() {
        switchTo("narrow", "'ada'");
        request("/quota/100000/1/10");
        run("map.set('video', await container.uploadBlob(new Uint8Array(200_000)))");
        assertStatus("files are not uploaded");
        run("container.disconnect(); map.delete('video'); map.set('title', 'Unsent')");
        page.click("button:text-is('Discard')");
        page.click("button:text-is('Discard')");
        page.waitForFunction("!state.get().full && container.dirty");
        run("await container.stored()");

        switchTo("narrow", "'ada'");
        run("await container.synced(); globalThis.other = await load()");
        page.waitForFunction("[...other.map.keys()].join() === 'title'");

        run("await container.uploadBlob(new Uint8Array(200_000))");
        assertStatus("files are not uploaded");
        run("state.get().full.discardUploads()");
        assertStatus("Saved");
    }

    @Test
    void typedValuesOfAnEarlierReleaseReturnOnlyIfThereIsOneTenant() {
        page.onDialog(dialog -> dialog.accept());
        switchTo("old", "undefined");
        page.locator("input").pressSequentially("unfinished@");
        page.reload();
        run("""
                const [[key, record]] = Object.entries(sessionStorage).filter(([name]) => name.startsWith("thalweg/typed/"));
                sessionStorage.removeItem(key);
                sessionStorage.setItem('thalweg/typed/["ada","order"]/earlier', record);""");
        switchTo("new", "undefined");
        PlaywrightAssertions.assertThat(page.locator("input")).hasValue("");
        assertThat(run("return Object.keys(sessionStorage).join()")).asString().contains("/earlier");

        page.route("**/thalweg/service*", route -> route.fulfill(
                new Route.FulfillOptions().setBody(route.fetch().text().replace("multiTenant", "ignored"))));
        switchTo("old", "undefined");
        PlaywrightAssertions.assertThat(page.locator("input")).hasValue("unfinished@");
    }

    @Test
    void theStatusSaysWhatIsFull() {
        switchTo("tiny", "undefined");
        request("/quota/100000/1/10");
        assertThat(run("return container.uploadBlob(new Uint8Array(200_000)).catch(fullQuota)")).isEqualTo("storage");
        assertStatus("storage is full");
        run("await container.uploadBlob(new Uint8Array(1))");
        PlaywrightAssertions.assertThat(page.locator("thalweg-status")).not().containsText("full");

        run("map.set('text', Array.from({ length: 40_000 }, Math.random).join())");
        assertStatus("storage is full");
        run("state.get().deferred.discard()");
        page.waitForFunction("!state.get().full && !container.dirty");

        run("container.disconnect(); globalThis.other = await load()");
        page.waitForFunction("other.container.connectionState === 'connected'");
        request("/quota/100000/1/1");
        run("container.connect()");
        assertStatus("Too many");
    }
}
