package dev.thalweg.e2e.editors;

import static com.microsoft.playwright.assertions.PlaywrightAssertions.assertThat;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;

import com.microsoft.playwright.Locator;
import com.microsoft.playwright.Page;
import com.microsoft.playwright.options.AriaRole;
import com.microsoft.playwright.options.FilePayload;
import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import dev.thalweg.dds.string.SharedString;
import dev.thalweg.e2e.support.Axe;
import dev.thalweg.protocol.Scopes;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import org.assertj.core.api.Assertions;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A page has a Send button in a form of its own, whose controller reads the order from the service. */
@Tag("interop")
class SubmissionsIT extends OrderForms {
    private static final String WAITING = "not saved yet";
    private static final String FAILED = "has not been sent";

    /** A request, with the title and the notes that the service had when it arrived. */
    private record Received(String request, String body, String title, String notes) {}

    private final List<Received> received = new CopyOnWriteArrayList<>();
    private final List<String> dialogs = new CopyOnWriteArrayList<>();
    private HttpServer controller;
    private Page ada;

    @BeforeEach
    void show() throws IOException {
        controller = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
        controller.createContext("/orders", this::receive);
        controller.start();
        ada = open("plain", "Ada", Scopes.ALL);
        browser.onDialog(ada, dialog -> {
            dialogs.add(dialog.type());
            dialog.accept();
        });
        ada.evaluate("""
                (url) => document.body.insertAdjacentHTML("beforeend", `<form id="send" method="post" action="${url}/send">
                    <input name="action" value="mail" aria-label="Way"> <input name="scan" type="file" aria-label="Scan">
                    <button name="copies" value="1">Send</button>
                    <button formaction="${url}/file" formenctype="multipart/form-data" name="copies" value="2">File</button>
                    <button formmethod="get">Search</button>
                </form>`)""", "http://127.0.0.1:" + controller.getAddress().getPort() + "/orders");
    }

    private void receive(HttpExchange exchange) throws IOException {
        try (exchange) {
            String request = exchange.getRequestMethod() + " " + exchange.getRequestURI();
            String body = new String(exchange.getRequestBody().readAllBytes(), UTF_8);
            received.add(service.client("controller").read(id, TYPE, parts -> {
                Order order = parts.order().root().value();
                return new Received(request, body, order.title(),
                        parts.objects().find(order.notes(), SharedString.TYPE).orElseThrow().getText());
            }).join());
            exchange.getResponseHeaders().add("Content-Type", "text/html");
            exchange.sendResponseHeaders(200, 0);
            exchange.getResponseBody().write("<h1>Done</h1>".getBytes(UTF_8));
        }
    }

    @AfterEach
    void stopController() {
        controller.stop(0);
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void anOfflineEditArrivesBeforeTheValuesOfTheClick(boolean withStore) throws IOException {
        ada.evaluate("""
                async (withStore) => {
                    bind(window.edited = await openAgain(withStore ? { store: "orders" } : {}));
                    await edited.connected();
                    edited.disconnect();
                    window.calls = [];
                    addEventListener("formdata", ({ formData }) => formData.append("call", calls.push("formdata")), true);
                    document.forms.send.addEventListener("submit", (event) => (calls.push("submit"), event.stopPropagation()));
                }""", withStore);
        control(ada, "scan").setInputFiles(new FilePayload("slip.txt", "text/plain", "Signed".getBytes(UTF_8)));
        type(control(ada, "title"), "Spades");
        button("File").click();
        ada.evaluate("document.forms.send.reset(), document.forms.send.elements.action.value = 'fax'");
        assertThat(question()).containsText(WAITING);
        Axe.findsNothingSerious(ada, "held submission");
        assertEquals(List.of("submit", "formdata"), ada.evaluate("calls"));

        ada.evaluate("void edited.connect()");

        Received request = awaitRequest();
        assertEquals("POST /orders/file Spades", request.request() + " " + request.title());
        Assertions.assertThat(request.body()).containsSubsequence("\"action\"\r\n\r\nmail\r\n",
                "filename=\"slip.txt\"\r\nContent-Type: text/plain\r\n\r\nSigned\r\n", "\"copies\"\r\n\r\n2\r\n",
                "\"call\"\r\n\r\n2\r\n").containsOnlyOnce("\"call\"");
        assertEquals(List.of(), dialogs);
    }

    @Test
    void aDoubleClickSendsOnce() {
        ada.evaluate("container.disconnect()");
        type(control(ada, "title"), "Spades");
        button("Send").dblclick();
        ada.evaluate("void container.connect()");

        assertEquals(new Received("POST /orders/send", "action=mail&scan=&copies=1", "Spades", "ring\r\nfirst"),
                awaitRequest());
    }

    @Test
    void theValueThatIsBeingTypedIsWrittenFirst() {
        type(control(ada, "title"), "Spades");
        ada.evaluate("document.forms.send.requestSubmit(document.querySelector('[formmethod]'))");

        assertEquals(new Received("GET /orders/send?action=mail&scan=", "", "Spades", "ring\r\nfirst"), awaitRequest());
        assertEquals(List.of(), dialogs);
    }

    @Test
    void theKeysOfATypingIntervalAreSentFirst() {
        ada.evaluate("""
                async () => {
                    const edited = await openAgain({ typingInterval: 10_000 });
                    await edited.connected();
                    bind(edited);
                    // Only the click can now end the interval.
                    const start = setTimeout;
                    window.setTimeout = (task, millis) => (millis > 5000 ? 0 : start(task, millis));
                }""");
        control(ada, "notes").press("Control+End");
        ada.keyboard().type(" thing");
        button("Send").click();

        assertEquals("ring\r\nfirst thing", awaitRequest().notes());
    }

    @Test
    void aDeferredEditCanBeLeftBehind() {
        browser.expect("WebSocket");
        type(control(ada, "title"), UNDECIDED);
        button("Send").click();
        assertThat(question()).containsText(WAITING);
        ada.keyboard().press("Escape");
        assertThat(question()).hasCount(0);
        assertThat(button("Send")).isFocused();

        button("Search").click();
        button("Send anyway").click();

        assertEquals(new Received("GET /orders/send?action=mail&scan=", "", "Tools", "ring\r\nfirst"), awaitRequest());
        assertEquals(List.of(), dialogs);
    }

    @Test
    void aRejectionStopsTheSubmissionButNotTheNextOne() {
        ada.evaluate("container.disconnect()");
        type(control(ada, "title"), "Spades #2");
        button("Send").click();
        ada.evaluate("void container.connect()");
        assertThat(question()).containsText(FAILED);
        button("Cancel").click();
        assertThat(ada.locator(".thalweg-error")).hasText("No number signs");
        assertEquals(List.of(), received);

        button("Send").click();

        assertEquals("Tools", awaitRequest().title());
        // The rejected value is still in its control.
        assertEquals(List.of("beforeunload"), dialogs);
    }

    @Test
    void aRejectionDuringTheClickStopsIt() {
        ada.evaluate("void container.onRejectedEdit(() => (window.isRejected = true))");
        type(control(ada, "title"), "Spades #2");
        button("Send").hover();
        // However slow the machine is, the press does not time out.
        ada.evaluate("""
                () => {
                    const start = setTimeout;
                    window.setTimeout = (task, millis) => (millis === 1000 ? 0 : start(task, millis));
                }""");
        ada.mouse().down();
        ada.waitForFunction("window.isRejected");
        ada.mouse().up();

        assertThat(question()).containsText(FAILED);
        assertEquals(List.of(), received);
    }

    @Test
    void aValueThatCannotBeWrittenStopsTheSubmission() {
        type(control(ada, "budget"), "12x");
        button("Send").click();
        assertThat(question()).containsText(FAILED);
        button("Send anyway").click();

        assertEquals("POST /orders/send", awaitRequest().request());
        assertEquals(List.of(), dialogs);
    }

    @ParameterizedTest
    @ValueSource(strings = {"draft", "closed", "submit()"})
    void someSubmissionsLeaveAtOnce(String kind) {
        ada.evaluate("async (kind) => kind === 'draft' ? bind(await openDraft()) : container.disconnect()", kind);
        enter(control(ada, "title"), "Spades");
        ada.evaluate("(kind) => kind === 'closed' && container.close({ discard: true })", kind);
        ada.evaluate("(kind) => document.forms.send[kind === 'submit()' ? 'submit' : 'requestSubmit']()", kind);

        assertEquals("Tools", awaitRequest().title());
        assertEquals(kind.equals("closed") ? List.of() : List.of("beforeunload"), dialogs);
    }

    @Test
    void submissionsThatStayInThePageNeitherWaitNorEndTheQuestionOnLeaving() {
        ada.evaluate("""
                () => {
                    container.disconnect();
                    document.forms.send.insertAdjacentHTML("beforeend", `<button formtarget="frame">Preview</button>
                        <iframe name="frame"></iframe>
                        <button formmethod="dialog">Close</button><button id="own">Own</button>`);
                    document.body.appendChild(Object.assign(document.createElement("dialog"), { open: true })).append(document.forms.send);
                    addEventListener("submit", (event) => event.submitter.id === "own" && event.preventDefault());
                }""");
        enter(control(ada, "title"), "Spades");
        button("Own").click();
        button("Preview").click();
        assertThat(ada.frameLocator("iframe").locator("h1")).hasText("Done");
        button("Close").click();
        assertThat(ada.locator("dialog[open]")).hasCount(0);

        ada.reload();

        assertEquals(List.of("beforeunload"), dialogs);
        assertEquals(List.of("Tools"), received.stream().map(Received::title).toList());
    }

    private Received awaitRequest() {
        assertThat(ada.locator("h1")).hasText("Done");
        Assertions.assertThat(received).hasSize(1);
        return received.getFirst();
    }

    private Locator question() {
        return ada.locator(".thalweg-unsaved");
    }

    private Locator button(String name) {
        return ada.getByRole(AriaRole.BUTTON, new Page.GetByRoleOptions().setName(name).setExact(true));
    }
}
