package dev.thalweg.e2e.editors;

import static com.microsoft.playwright.assertions.PlaywrightAssertions.assertThat;
import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import com.microsoft.playwright.Browser;
import com.microsoft.playwright.Locator;
import com.microsoft.playwright.Page;
import com.microsoft.playwright.Request;
import com.microsoft.playwright.options.AriaRole;
import dev.thalweg.dds.string.SharedString;
import dev.thalweg.e2e.support.Axe;
import dev.thalweg.e2e.support.EditorPages;
import dev.thalweg.e2e.support.Samples;
import dev.thalweg.e2e.support.StaticServer;
import dev.thalweg.e2e.support.StockClient;
import dev.thalweg.e2e.support.StockDocument;
import dev.thalweg.e2e.support.TestBrowser;
import dev.thalweg.json.JsonObject;
import dev.thalweg.json.JsonValue;
import dev.thalweg.jvm.ThalwegClient;
import dev.thalweg.jvm.TokenIssuer;
import dev.thalweg.jvm.comments.CommentThread;
import dev.thalweg.jvm.comments.Comments;
import dev.thalweg.jvm.comments.InternalThreads;
import dev.thalweg.protocol.Scopes;
import dev.thalweg.richtext.word.WordFiles;
import dev.thalweg.schema.DocumentType;
import dev.thalweg.server.ServerOptions;
import dev.thalweg.server.ThalwegServer;
import dev.thalweg.server.storage.internal.MemoryStore;
import dev.thalweg.testkit.process.ProcessCommand;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.zip.DataFormatException;
import java.util.zip.Inflater;
import java.util.zip.ZipInputStream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/** Ada, of the staff, discusses an offer that the customer Bob has open. */
@Tag("interop")
class InternalNotesIT {
    private static final String TENANT = "tinylicious";
    /* That of Fluid's development client. */
    private static final String KEY = "12345";
    private static final List<String> STAFF = List.of(Scopes.READ, Scopes.WRITE, Scopes.INTERNAL);
    private static final Pattern BASE64 = Pattern.compile("[A-Za-z0-9+/]{16,}");

    private record Offer(SharedString text, Comments comments) {
        static final DocumentType<Offer> TYPE = DocumentType
                .of(parts -> new Offer(parts.object("text", SharedString.TYPE), Comments.in(parts, "comments")));
    }

    private static ThalwegServer service;
    private static ThalwegClient backend;
    private static StaticServer pages;

    @RegisterExtension
    final TestBrowser browser = new TestBrowser();
    private final String id = UUID.randomUUID().toString();

    @BeforeAll
    static void start() throws Exception {
        service = ThalwegServer.start(ServerOptions.DEFAULT.withAddress("127.0.0.1", 0), new MemoryStore());
        backend = ThalwegClient.at(service.address(), new TokenIssuer(TENANT, KEY).provider(user("backend"), STAFF));
        pages = EditorPages.serve("internal");
    }

    @AfterAll
    static void stop() throws Exception {
        for (AutoCloseable each : new AutoCloseable[] {pages, backend, service}) {
            if (each != null) {
                each.close();
            }
        }
    }

    @Test
    void inNode() throws IOException {
        ProcessCommand.of("node", "--preserve-symlinks", "internal.test.mjs")
                .folder(Samples.install("e2e/editors"))
                .environment(Map.of("SERVICE_URL", service.address(), "SERVICE_KEY", KEY))
                .limit(Duration.ofMinutes(10)).run();
    }

    @Test
    void theCustomerReceivesAndStoresNothingOfIt() throws IOException {
        List<byte[]> frames = new ArrayList<>();
        List<Request> requests = new ArrayList<>();
        Page bob = visit();
        bob.onWebSocket(socket -> socket.onFrameReceived(
                frame -> frames.add(frame.text() == null ? frame.binary() : frame.text().getBytes(UTF_8))));
        bob.onRequestFinished(requests::add);
        // These events sometimes lack a response that the page has read, so the page keeps a copy of each.
        bob.evaluate("() => { const original = fetch; window.bodies = []; window.fetch = async (...args) => {"
                + " const response = await original(...args);"
                + " bodies.push(response.clone().text().catch(String)); return response; }; }");
        browser.expect("404");
        open(bob, "bob", Scopes.ALL);
        Page ada = visit();
        open(ada, "ada", STAFF);

        ada.getByLabel("Cost").fill("SECRETcost");
        ada.getByLabel("Supplier").fill("SECRETsupplier");
        comment(ada, "900 euros");
        assertThat(radio(ada, "Internal")).isChecked();
        Axe.findsNothingSerious(ada, "the composer");
        ada.keyboard().type("SECRETwords\n");
        card(ada, "SECRETwords").getByText("Reply").click();
        assertThat(card(ada, "SECRETwords").locator(".thalweg-composer .thalweg-audience")).hasText("Internal");
        ada.keyboard().type("SECRETreply\n");
        ada.getByLabel("Title").press("Control+Alt+m");
        ada.keyboard().type("SECRETfield\n");
        ada.getByLabel("Name").press("Control+Alt+m");
        radio(ada, "Everyone").check();
        ada.locator(".thalweg-thread select").selectOption("Tent");
        assertThat(radio(ada, "Everyone")).isChecked();
        ada.locator("textarea").fill("PUBLICrow");
        ada.locator("textarea").press("Enter");
        comment(bob, "30 days");
        assertThat(bob.locator(".thalweg-audience")).hasCount(0);
        bob.keyboard().type("PUBLICwords\n");
        card(ada, "PUBLICwords").click();
        card(ada, "PUBLICwords").getByText("Reply").click();
        assertThat(radio(ada, "Everyone")).isChecked();
        ada.keyboard().type("PUBLICreply\n");

        // Going to an internal thread and back leaves the caret, which Bob sees, where it was.
        ada.evaluate("select('Payment')");
        card(ada, "SECRETwords").click();
        ada.keyboard().press("Escape");
        ada.evaluate("() => editor.commands.selectThread(threads.comments[2].threads()[0].id)");
        assertThat(ada.evaluate("editor.state.selection.to")).isEqualTo(1 + "Payment".length());
        assertThat(ada.locator(".thalweg-internal")).hasText("900 euros");
        assertThat(ada.locator(".thalweg-thread[data-internal]")).hasCount(2);
        ada.screenshot(new Page.ScreenshotOptions().setPath(TestBrowser.output().resolve("screenshots/internal.png")));
        ada.evaluate("async () => { await container.synced(); await beside.container.synced(); }");
        assertThat(ada.evaluate("beside.container.initialObjects.costs.get('tent')")).isEqualTo("SECRETcost");
        assertThat(card(bob, "PUBLICwords")).containsText("PUBLICreply");
        assertThat(bob.locator(".thalweg-thread")).hasCount(2);

        String history = (String) bob.evaluate("async () => { await container.stored();"
                + " return JSON.stringify([await client.history(container.id),"
                + " await client.changes(container.id, 0, container.sequenceNumber)]); }");
        List<byte[]> stored = ((List<?>) bob.evaluate("storage()")).stream()
                .map(each -> Base64.getDecoder().decode((String) each)).toList();
        List<byte[]> responses = new ArrayList<>();
        List.copyOf(requests).stream().filter(request -> request.url().startsWith(service.address()))
                .map(Request::response).filter(response -> response.status() == 200)
                .forEach(response -> responses.add((response.url() + response.text()).getBytes(UTF_8)));
        String bodies = (String) bob.evaluate("async () => (await Promise.all(bodies)).join()");
        assertThat(bodies).contains("PUBLICreply");
        responses.add(bodies.getBytes(UTF_8));
        byte[] word = WordFiles.of(Offer.TYPE, Offer::text).withComments(Offer::comments).export(backend, id).join()
                .bytes();
        List<CommentThread> internal = InternalThreads.read(backend, id).join();
        assertThat(internal).extracting(CommentThread::quote).containsExactlyInAnyOrder("900 euros", "Title");
        List<String> secrets = new ArrayList<>(List.of("SECRET", "thalweg#", "thalweg%23", "doc:internal", "places"));
        internal.forEach(thread -> secrets.add(thread.id()));
        for (var source : Map.of("frames", frames, "responses", responses, "store", stored, "history",
                List.of(history.getBytes(UTF_8)), "Word", List.of(word)).entrySet()) {
            StringBuilder all = new StringBuilder();
            for (byte[] bytes : source.getValue()) {
                decode(bytes, 3, all);
            }
            assertThat(all.indexOf("PUBLICreply")).as("a public reply in the " + source.getKey()).isNotNegative();
            assertThat(secrets).as(source.getKey()).noneMatch(secret -> all.indexOf(secret) >= 0);
        }
        assertThat(history.split("\"kind\":\"interval\"", -1)).as("one anchor, that of Bob").hasSize(2);
        assertThat(requests).noneMatch(request -> request.url().contains("thalweg%23"));
    }

    /* Appends bytes as text, and whatever they have in ZIP, Deflate or base64. */
    private static void decode(byte[] bytes, int depth, StringBuilder all) throws IOException {
        String text = new String(bytes, ISO_8859_1).replace("\0", "");
        all.append(text).append('\n');
        if (depth == 0) {
            return;
        }
        try (ZipInputStream zip = new ZipInputStream(new ByteArrayInputStream(bytes))) {
            while (zip.getNextEntry() != null) {
                decode(zip.readAllBytes(), depth - 1, all);
            }
        }
        for (Matcher run = BASE64.matcher(text); run.find();) {
            String digits = run.group();
            decode(Base64.getDecoder().decode(digits.length() % 4 == 1 ? digits + "A" : digits), depth - 1, all);
        }
        byte[] inflated = new byte[bytes.length < 40 ? 0 : 40 * bytes.length];
        for (int header = 0; inflated.length > 0 && header < 32; header++) {
            Inflater inflater = new Inflater(true);
            try {
                inflater.setInput(bytes, header, bytes.length - header);
                int length = inflater.inflate(inflated);
                if (inflater.finished()) {
                    decode(Arrays.copyOf(inflated, length), depth - 1, all);
                }
            } catch (DataFormatException expected) {
                // No compressed data begins here.
            } finally {
                inflater.end();
            }
        }
    }

    @Test
    void anInternalDraftOffersNoCustomerAndIsNamedInTheStatus() {
        browser.expect("404");
        open(visit(), "bob", Scopes.ALL);
        open(visit(), "bea", STAFF);
        Page ada = visit();
        open(ada, "ada", STAFF);
        ada.waitForFunction("[container, beside.container].every(each =>"
                + " each.audience.members().some(member => member.id === 'bea'))");
        ada.evaluate("() => document.body.append(Object.assign(document.createElement('thalweg-status'),"
                + " { container, titleOf: id => id === container.id ? 'Camp' : undefined }))");
        Locator offered = ada.locator(".thalweg-picker [role=option]");

        comment(ada, "900 euros");
        ada.keyboard().type("@b");
        assertThat(offered).containsText(new String[] {"bea"});
        assertThat(offered).hasCount(1);
        assertThat(ada.locator("thalweg-status")).containsText("Unsaved: Internal · Camp");

        radio(ada, "Everyone").check();
        ada.locator("textarea").fill("");
        ada.keyboard().type("@b");
        assertThat(offered).containsText(new String[] {"bea", "bob"});
    }

    @Test
    void offlineAllThreadsAreListedAndNewOnesAreSentLater() {
        browser.expect("404|ERR_INTERNET_DISCONNECTED|WebSocket");
        Page ada = visit();
        open(ada, "ada", STAFF);
        comment(ada, "900 euros");
        ada.keyboard().type("First\n");
        ada.evaluate("async () => { editor.commands.insertContentAt(1, 'Draft. '); await container.synced();"
                + " await beside.container.synced(); await beside.close(); await container.close(); }");

        ada.reload();
        ada.waitForFunction("window.start !== undefined && (window.isOffline = true)");
        ada.context().setOffline(true);
        open(ada, "ada", STAFF);
        assertThat(ada.locator(".thalweg-internal")).hasText("900 euros");
        comment(ada, "30 days");
        ada.keyboard().type("Second\n");
        assertThat(ada.locator(".thalweg-thread[data-internal]")).hasCount(2);
        ada.evaluate("async () => { await beside.close(); await container.close(); }");

        ada.context().setOffline(false);
        ada.reload();
        ada.waitForFunction("window.start !== undefined");
        assertThat((List<?>) ada.evaluate("options => sendUnsent(options)", options("ada", STAFF))).isEmpty();
        assertThat(words()).containsExactly("30 days", "900 euros");
    }

    @Test
    void fluidsClientEditsTheTextMeanwhile() throws Exception {
        browser.expect("404");
        Page ada = visit();
        open(ada, "ada", STAFF);
        comment(ada, "is 900 euros");
        ada.keyboard().type("Too high\n");
        ada.evaluate("async () => { await beside.container.synced(); await container.close(); }");

        try (StockClient fluid = StockClient.start(service.port(), "internal-notes")) {
            StockDocument offer = fluid.open(id, Map.of("text", "string", "order", "tree", "comments", "map"), "2");
            offer.connected();
            int at = InternalThreads.read(backend, id).join().getFirst().from() + "is ".length();
            offer.call("text", "replaceText", at, at + 1, "1,2");
            offer.call("text", "insertText", 1, "Draft. ");
            offer.saved();
            assertThat(words()).containsExactly("is 1,200 euros");

            ada.reload();
            open(ada, "ada", STAFF);
            assertThat(ada.locator(".thalweg-internal")).hasText("is 1,200 euros");
            offer.call("text", "insertText", at + "Draft. ".length(), "now ");
            assertThat(ada.locator(".thalweg-internal")).hasText("is now 1,200 euros");
        }
    }

    /* Returns the words of the internal threads, as Java finds them. */
    private List<String> words() {
        List<CommentThread> threads = InternalThreads.read(backend, id).join();
        return backend.<Offer, List<String>>read(id, Offer.TYPE, offer -> threads.stream()
                .map(thread -> offer.text().getText(thread.from(), thread.to())).toList()).join();
    }

    private Page visit() {
        return browser.visit(pages.address("/internal.html"),
                new Browser.NewContextOptions().setViewportSize(1100, 900));
    }

    private void open(Page page, String user, List<String> scopes) {
        page.waitForFunction("window.start !== undefined");
        page.evaluate("options => start(options)", options(user, scopes));
    }

    /* The backend signs a token for every id, but only those of the staff have the scope. */
    private Map<String, Object> options(String user, List<String> scopes) {
        TokenIssuer issuer = new TokenIssuer(TENANT, KEY);
        String internal = "thalweg#internal:" + id;
        return Map.of("url", service.address(), "id", id, "tokens",
                Map.of(id, issuer.sign(id, user(user), Scopes.ALL), internal,
                        issuer.sign(internal, user(user), scopes)));
    }

    private static JsonObject user(String name) {
        return JsonObject.of("id", JsonValue.of(name), "name", JsonValue.of(name));
    }

    private static void comment(Page page, String words) {
        page.evaluate("words => select(words)", words);
        page.keyboard().press("Control+Alt+m");
        assertThat(page.locator("textarea")).isFocused();
    }

    private static Locator card(Page page, String body) {
        return page.locator(".thalweg-thread", new Page.LocatorOptions().setHasText(body));
    }

    private static Locator radio(Page page, String name) {
        return page.getByRole(AriaRole.RADIO, new Page.GetByRoleOptions().setName(name));
    }
}
