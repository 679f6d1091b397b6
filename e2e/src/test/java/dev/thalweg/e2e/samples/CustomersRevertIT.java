package dev.thalweg.e2e.samples;

import static com.microsoft.playwright.assertions.PlaywrightAssertions.assertThat;
import static dev.thalweg.e2e.samples.CustomersSampleIT.awaitSaved;
import static dev.thalweg.e2e.samples.CustomersSampleIT.button;
import static dev.thalweg.e2e.samples.CustomersSampleIT.control;
import static dev.thalweg.e2e.samples.CustomersSampleIT.enter;

import com.microsoft.playwright.Browser;
import com.microsoft.playwright.Locator;
import com.microsoft.playwright.Page;
import dev.thalweg.e2e.support.Samples;
import dev.thalweg.e2e.support.TestBrowser;
import dev.thalweg.testkit.process.ChildProcess;
import dev.thalweg.testkit.process.ProcessCommand;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.io.TempDir;

/** In the sample "customers", Ada takes back her sentence and her tick after Bob has added his. */
@Tag("interop")
class CustomersRevertIT {
    private static final Path ROOT = Path.of(System.getProperty("thalweg.root"));
    private static final String PASSWORD = "only-for-this-test";
    private static final String TAKE_BACK = "Take back this change";

    @RegisterExtension
    final TestBrowser browser = new TestBrowser();

    @Test
    void theWorkOfOthersStays(@TempDir Path data) throws Exception {
        // The WebJar is empty without these packages.
        Samples.install("integrations/js");
        // On a busy machine, the first query can exceed its time limit.
        browser.expect("status of (503|401) ");
        try (ChildProcess sample = ProcessCommand.of(ROOT.resolve("samples/customers/run").toString(),
                "--customers.data=" + data, "--customers.password=" + PASSWORD, "--customers.job=-",
                "--server.port=" + ChildProcess.freePort())
                .environment(Map.of("THALWEG_BUILT", "yes", "JAVA_TOOL_OPTIONS", "-XX:TieredStopAtLevel=1"))
                .limit(Duration.ofMinutes(5)).start()) {
            String address = sample.awaitLine("Open ") + "customers/1";
            Page ada = logIn(address, "ada");
            Page bob = logIn(address, "bob");
            Locator notes = bob.locator("textarea[name=notes]");
            String first = notes.inputValue();
            type(ada, "Control+End", " Pays late.");
            control(ada, "Charity").check();
            assertThat(control(bob, "Charity")).isChecked();
            type(bob, "Control+Home", "Call first. ");
            control(bob, "Direct debit").check();
            assertThat(notes).hasValue("Call first. " + first + " Pays late.");
            assertThat(line(ada, "Direct debit")).isVisible();

            takeBack(ada, "wrote “Pays late.”");
            assertThat(notes).hasValue("Call first. " + first);
            assertThat(line(ada, "removed “Pays late.”")).isVisible();
            takeBack(ada, "added “Charity”");
            assertThat(control(bob, "Charity")).not().isChecked();
            assertThat(control(bob, "Direct debit")).isChecked();

            assertThat(line(ada, "removed “Charity”")).isVisible();
            open(ada);
            assertThat(line(ada, "Total discount").first()).isVisible();
            assertThat(line(ada, "Total discount").getByLabel(TAKE_BACK)).hasCount(0);
        }
    }

    private static void type(Page page, String place, String words) {
        page.locator("textarea[name=notes]").press(place);
        page.keyboard().type(words);
        awaitSaved(page);
    }

    private static Locator line(Page page, String words) {
        return page.locator(".thalweg-steps > li", new Page.LocatorOptions().setHasText(words));
    }

    private static void open(Page page) {
        page.locator(".thalweg-period > button[aria-expanded=false]").first().click();
    }

    private static void takeBack(Page page, String words) {
        open(page);
        line(page, words).getByLabel(TAKE_BACK).click();
        assertThat(page.locator(".thalweg-card .thalweg-difference")).hasCount(1);
        button(page, "Restore").click();
        assertThat(page.locator(".thalweg-result")).hasText("The change was taken back.");
    }

    private Page logIn(String address, String user) {
        Page page = browser.visit(address, new Browser.NewContextOptions().setViewportSize(1280, 900));
        control(page, "Username").fill(user);
        enter(page, "Password", PASSWORD);
        awaitSaved(page);
        return page;
    }
}
