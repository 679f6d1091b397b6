package dev.thalweg.e2e.samples;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.microsoft.playwright.Browser;
import dev.thalweg.e2e.support.BrowserControl;
import dev.thalweg.e2e.support.Samples;
import dev.thalweg.e2e.support.TestBrowser;
import dev.thalweg.e2e.support.WebDriver;
import dev.thalweg.testkit.process.ChildProcess;
import dev.thalweg.testkit.process.ProcessCommand;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** In the sample "customers", a user fills in an invalid row with the keyboard, corrects it, and finds all of it rendered. */
@Tag("interop")
class CustomersInEachBrowserIT {
    private static final Path ROOT = Path.of(System.getProperty("thalweg.root"));
    private static final String PASSWORD = "only-for-this-test";
    private static final String WAITS = "This is saved when the marked fields are corrected.";
    private static final String STATUS = "document.querySelector('#status').textContent";

    @RegisterExtension
    final TestBrowser browser = new TestBrowser();

    @TempDir
    Path data;

    private BrowserControl page;

    @Test
    void inChromium() throws Exception {
        browser.expect("status of (404|503) ");
        run(BrowserControl.of(browser.blank(new Browser.NewContextOptions())));
    }

    @Tag("deep")
    @ParameterizedTest
    @ValueSource(strings = {"geckodriver", "WebKitWebDriver"})
    void inOtherEngines(String program) throws Exception {
        try (WebDriver driver = WebDriver.start(program)) {
            run(driver);
        }
    }

    private void run(BrowserControl control) throws Exception {
        page = control;
        // The WebJar is empty without these packages.
        Samples.install("integrations/js");
        try (ChildProcess sample = ProcessCommand.of(ROOT.resolve("samples/customers/run").toString(),
                "--customers.data=" + data, "--customers.password=" + PASSWORD, "--customers.job=-",
                "--server.port=" + ChildProcess.freePort())
                .environment(Map.of("THALWEG_BUILT", "yes", "JAVA_TOOL_OPTIONS", "-XX:TieredStopAtLevel=1"))
                .limit(Duration.ofMinutes(5)).start()) {
            page.open(sample.awaitLine("Open ") + "customers/3");
            type("#username", "ada");
            type("#password", PASSWORD);
            page.press("Enter");
            expect("location.pathname", "/customers/3");
            expect(STATUS, "Saved");
            fillInTheInvalidRow();
            correctIt();
            assertThat(page.evaluate("fetch('/customers/3').then((response) => response.text())"))
                    .containsPattern("value=\"1\"\\s+checked")
                    .contains("call</textarea>", "value=\"jo@trent.example\"", "value=\"al@trent.example\"",
                            "<p>sand</p>");
            assertThat(page.evaluate(
                    "fetch('/customers/9', { headers: { Accept: 'text/html' } }).then((response) => response.text())"))
                    .contains("its customer has been deleted");
        }
    }

    private void fillInTheInvalidRow() {
        type("[name=labels]", " ");
        expect(errorOf("[name=labels]"), WAITS);
        expect(errorOf("[name=city]"), "must not be blank");
        type("[name=notes]", "call");
        expect(errorOf("[name=notes]"), WAITS);
        type(".ProseMirror", "sa");
        expect("document.querySelector('.ProseMirror + .thalweg-error').textContent", WAITS);
        type(".ProseMirror", "nd");
        for (String name : List.of("jo", "al")) {
            type("tfoot [name=name]", name);
            type("tfoot [name=email]", name + "@trent.example");
            page.press("Enter");
            expect("document.querySelector('tfoot .thalweg-error').textContent",
                    name + ", " + name + "@trent.example: " + WAITS);
        }
        expect(STATUS, "Not saved yet");
    }

    private void correctIt() {
        type("[name=city]", "derby");
        page.press("Enter");
        expect(errorOf("[name=city]"), WAITS);
        type("[name=phone]", "01154960123");
        page.press("Enter");
        expect("document.querySelector('output[name=discount]').value", "5");
        expect(STATUS, "Saved");
        expect("document.querySelectorAll('.thalweg-error').length", "0");
    }

    private static String errorOf(String control) {
        return "document.getElementById(document.querySelector('" + control
                + "').getAttribute('aria-describedby'))?.textContent";
    }

    private void type(String control, String text) {
        execute("const control = document.querySelector('" + control + "'); control.focus(); control.select?.()");
        text.chars().forEach(key -> page.press(Character.toString(key)));
    }

    private void execute(String statements) {
        page.evaluate("(() => { " + statements + "; return ''; })()");
    }

    /* A script fails while the page is loading. */
    private void expect(String expression, String text) {
        await(expression).atMost(Duration.ofMinutes(1)).pollInSameThread().ignoreExceptions()
                .until(() -> page.evaluate("String(" + expression + ")"), text::equals);
    }
}
