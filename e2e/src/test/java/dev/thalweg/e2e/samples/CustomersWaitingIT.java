package dev.thalweg.e2e.samples;

import static com.microsoft.playwright.assertions.PlaywrightAssertions.assertThat;
import static dev.thalweg.e2e.samples.CustomersSampleIT.awaitSaved;
import static dev.thalweg.e2e.samples.CustomersSampleIT.button;
import static dev.thalweg.e2e.samples.CustomersSampleIT.control;
import static dev.thalweg.e2e.samples.CustomersSampleIT.enter;
import static org.assertj.core.api.Assertions.assertThat;

import com.microsoft.playwright.Browser;
import com.microsoft.playwright.Dialog;
import com.microsoft.playwright.Locator;
import com.microsoft.playwright.Page;
import com.microsoft.playwright.WebSocketRoute;
import dev.thalweg.e2e.support.Samples;
import dev.thalweg.e2e.support.TestBrowser;
import dev.thalweg.testkit.process.ChildProcess;
import dev.thalweg.testkit.process.ProcessCommand;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.io.TempDir;

/** Work in the sample "customers" that cannot be saved yet: words in the editor of an invalid row, and an unfinished value. */
@Tag("interop")
class CustomersWaitingIT {
    private static final Path ROOT = Path.of(System.getProperty("thalweg.root"));
    private static final String PASSWORD = "only-for-this-test";
    private static final String WAITS = "This is saved when the marked fields are corrected.";
    private static final String CONTAINER = "document.querySelector('thalweg-document').container";
    private static final String RECORD_STATES = """
            globalThis.states = [];
            new MutationObserver((records) => states.push(...records.map(({ target }) => target.dataset.thalwegState)))
                .observe(document, { subtree: true, attributeFilter: ["data-thalweg-state"] });""";

    private static ChildProcess sample;
    private static String address;

    @RegisterExtension
    final TestBrowser browser = new TestBrowser();

    @BeforeAll
    static void start(@TempDir Path data) throws Exception {
        // The WebJar is empty without these packages.
        Samples.install("integrations/js");
        sample = ProcessCommand.of(ROOT.resolve("samples/customers/run").toString(), "--customers.data=" + data,
                "--customers.password=" + PASSWORD, "--customers.job=-", "--server.port=" + ChildProcess.freePort())
                .environment(Map.of("THALWEG_BUILT", "yes", "JAVA_TOOL_OPTIONS", "-XX:TieredStopAtLevel=1"))
                .limit(Duration.ofMinutes(5)).start();
        address = sample.awaitLine("Open ");
    }

    @AfterAll
    static void stop() {
        if (sample != null) {
            sample.close();
        }
    }

    @BeforeEach
    void expectSlowQueries() {
        // On a busy machine, the first query can exceed its time limit.
        browser.expect("status of 503 ");
    }

    @Test
    void theWordsOfTwoUsersWaitInTheirEditors() {
        Page ada = logIn(3, "ada");
        Page bob = logIn(3, "bob");
        editor(ada).pressSequentially("Wrong");
        assertThat(note(ada)).hasText(WAITS);
        button(ada, "Discard my value").click();
        assertThat(editor(ada)).hasText("");
        awaitSaved(ada);

        ada.evaluate(CONTAINER + ".disconnect()");
        editor(ada).pressSequentially("Sand");
        ada.keyboard().press("Enter");
        ada.keyboard().press("Control+b");
        ada.keyboard().type("Grit");
        ada.evaluate(CONTAINER + ".connect()");
        assertThat(note(ada)).hasText(WAITS);
        ada.waitForFunction("!" + CONTAINER + ".dirty");
        ada.keyboard().press("Backspace");
        ada.keyboard().type("nd");
        assertThat(editor(ada).locator("p")).hasText(new String[] {"Sand", "Grind"});
        assertThat(ada.locator("#status")).hasText("Not saved yet");
        editor(bob).pressSequentially("Clay");
        assertThat(note(bob)).hasText(WAITS);

        enter(bob, "City", "Derby");
        enter(bob, "Phone", "0115 496 0123");
        for (Page page : List.of(ada, bob)) {
            List.of("Sand", "Grind", "Clay").forEach(word -> assertThat(editor(page)).containsText(word));
            awaitSaved(page);
            assertThat(page.locator("form .thalweg-error:not(:empty)")).hasCount(0);
        }
        assertThat(ada.request().get(address + "customers/3").text()).containsOnlyOnce("Sand").containsOnlyOnce("Clay")
                .containsPattern("<(b|strong)>Grind</").doesNotContain("Wrong");
    }

    @Test
    void anUnfinishedValueIsBackAfterAReloadWithoutAConnection() {
        Page ada = logIn(2, "ada");
        ada.onDialog(Dialog::accept);
        ada.addInitScript(RECORD_STATES);
        control(ada, "City").fill("Bat");
        ada.reload();
        assertThat(ada.locator("#status")).hasText("Not saved yet");
        assertThat(control(ada, "City")).hasValue("Bat");
        assertThat(ada.evaluate("states.includes('saved')")).isEqualTo(false);

        browser.expect("WebSocket");
        ada.routeWebSocket(Pattern.compile("."), WebSocketRoute::close);
        ada.reload();
        assertThat(control(ada, "City")).hasValue("Bat");
        assertThat(ada.locator("#status")).containsText("Offline, keep this page open");
    }

    private Page logIn(int customer, String user) {
        Page page = browser.visit(address + "customers/" + customer, new Browser.NewContextOptions());
        control(page, "Username").fill(user);
        enter(page, "Password", PASSWORD);
        awaitSaved(page);
        return page;
    }

    private static Locator editor(Page page) {
        return page.locator("#description .ProseMirror");
    }

    private static Locator note(Page page) {
        return page.locator(".ProseMirror + .thalweg-error");
    }
}
