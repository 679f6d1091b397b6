package dev.thalweg.e2e.samples;

import static com.microsoft.playwright.assertions.PlaywrightAssertions.assertThat;
import static dev.thalweg.e2e.samples.CustomersSampleIT.awaitSaved;
import static dev.thalweg.e2e.samples.CustomersSampleIT.button;
import static dev.thalweg.e2e.samples.CustomersSampleIT.control;
import static dev.thalweg.e2e.samples.CustomersSampleIT.enter;

import com.microsoft.playwright.Browser;
import com.microsoft.playwright.Page;
import dev.thalweg.e2e.support.Samples;
import dev.thalweg.e2e.support.TestBrowser;
import dev.thalweg.testkit.process.ChildProcess;
import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.io.TempDir;

/** The sample "customers" of release 6f37161b, built with the current libraries, continues with its tables and documents. */
@Tag("gate")
class ReleasedCustomersIT {
    private static final String PASSWORD = "only-for-this-test";

    @RegisterExtension
    final TestBrowser browser = new TestBrowser();

    @Test
    void findsTheRowsThatItsFormHasAdded(@TempDir Path folder) throws Exception {
        // The WebJar is empty without these packages.
        Samples.install("integrations/js");
        // On a busy machine, the first query can exceed its time limit.
        browser.expect("status of 503 ");
        try (ChildProcess sample = ReleasedSample
                .copy("6f37161b", "customers", ReleasedSample.DATA.resolve("6f37161b/customers"), folder)
                .start("org.example.customers.CustomersApplication", PASSWORD)) {
            String address = sample.awaitLine("Open ");
            Page ada = browser.visit(address + "customers/1", new Browser.NewContextOptions());
            control(ada, "Username").fill("ada");
            enter(ada, "Password", PASSWORD);
            awaitSaved(ada);
            assertThat(control(ada, "Email")).hasValue("office@aire.example");

            enter(ada, "Credit limit", "-1");
            assertThat(control(ada, "Credit limit")).hasAccessibleDescription("must be greater than or equal to 0");
            enter(ada, "Credit limit", "2500");
            enter(ada, "Email", "Desk@Aire.example");
            awaitSaved(ada);
            Page list = ada.context().newPage();
            list.navigate(address);
            assertThat(list.locator("tr").nth(1)).containsText("Aire Surveying Hull +44 113 496 0100 2500.00");
            button(list, "Run the nightly job").click();
            assertThat(control(ada, "Email")).hasValue("desk@aire.example");
            // Without its stored key, a refresh would have replaced the row, and the thread would have lost its field.
            assertThat(control(ada, "Email")).hasAttribute("data-thalweg-threads", "1");

            button(ada, "Remove").click();
            assertThat(control(ada, "Email")).hasCount(0);
            ada.navigate("about:blank");
        }
    }
}
