package dev.thalweg.e2e.samples;

import static com.microsoft.playwright.assertions.PlaywrightAssertions.assertThat;
import static dev.thalweg.e2e.samples.CustomersSampleIT.awaitSaved;
import static dev.thalweg.e2e.samples.CustomersSampleIT.button;
import static dev.thalweg.e2e.samples.CustomersSampleIT.control;
import static dev.thalweg.e2e.samples.CustomersSampleIT.enter;
import static org.assertj.core.api.Assertions.assertThat;

import com.microsoft.playwright.Browser;
import com.microsoft.playwright.Locator;
import com.microsoft.playwright.Page;
import dev.thalweg.e2e.support.Samples;
import dev.thalweg.e2e.support.TestBrowser;
import dev.thalweg.testkit.process.ChildProcess;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.io.TempDir;

/** Releases of the sample "customers", built with the current libraries, continue with their tables and documents. */
@Tag("gate")
class ReleasedCustomersIT {
    private static final String PASSWORD = "only-for-this-test";

    @RegisterExtension
    final TestBrowser browser = new TestBrowser();

    @Test
    void findsTheRowsThatItsFormHasAdded(@TempDir Path folder) throws Exception {
        try (ChildProcess sample = start("6f37161b", folder)) {
            String address = sample.awaitLine("Open ");
            Page ada = logIn(address);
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

    @Test
    void continuesItsLabelsAndNotes(@TempDir Path folder) throws Exception {
        try (ChildProcess sample = start("44f21930", folder)) {
            String address = sample.awaitLine("Open ");
            Page ada = logIn(address);
            assertThat(control(ada, "Trade")).isChecked();
            assertThat(control(ada, "Direct debit")).isChecked();
            assertThat(control(ada, "Notes")).hasValue("Call Mina\nabout the <invoice>");

            control(ada, "Trade").uncheck();
            control(ada, "Charity").check();
            // The hook adds up the labels that the table has.
            assertThat(ada.locator("output[name=discount]")).hasText("12");
            control(ada, "Notes").press("Control+End");
            control(ada, "Notes").pressSequentially(" today");
            awaitSaved(ada);
            Page list = ada.context().newPage();
            list.navigate(address);
            button(list, "Run the nightly job").click();
            assertThat(control(ada, "Notes")).hasValue("Late fee charged.\nCall Mina\nabout the <invoice> today");
            ada.navigate("about:blank");
        }
    }

    @Test
    void continuesItsDescriptionAndReturnsTheWordsForARemovedRow(@TempDir Path folder) throws Exception {
        // The sample does not serve this picture of the description.
        browser.expect("/boats/heron.png");
        try (ChildProcess sample = start("7fbaaf8b", folder)) {
            String address = sample.awaitLine("Open ");
            Page ada = logIn(address);
            Locator text = ada.locator("#description [role=textbox]");
            assertThat(text.getByText("their rates")).hasAttribute("href", "https://example.org/rates");
            assertThat(text.locator("td")).hasText(new String[] {"Heron", "0.4"});
            assertThat(text.getByAltText("Heron")).hasAttribute("src", "/boats/heron.png");

            text.getByText("Pays monthly").click();
            ada.keyboard().press("End");
            ada.keyboard().type(" in arrears");
            awaitSaved(ada);
            assertThat(ada.request().get(ada.url()).text()).contains("<b>rivers and canals</b>",
                    "<li>Pays monthly in arrears</li>");

            ada.navigate(address);
            ada.evaluate("stored => void Object.assign(sessionStorage, JSON.parse(stored))",
                    Files.readString(ReleasedSample.DATA.resolve("7fbaaf8b/browser/session-storage.json")));
            ada.navigate(address + "customers/1");
            assertThat(ada.locator("main")).containsText("Mina Patel junior, on Fridays");
            ada.navigate("about:blank");
        }
    }

    private ChildProcess start(String release, Path folder) throws IOException {
        // The WebJar is empty without these packages.
        Samples.install("integrations/js");
        // On a busy machine, the first query can exceed its time limit.
        browser.expect("status of 503 ");
        return ReleasedSample.copy(release, "customers", ReleasedSample.DATA.resolve(release + "/customers"), folder)
                .start("org.example.customers.CustomersApplication", PASSWORD);
    }

    private Page logIn(String address) {
        Page page = browser.visit(address + "customers/1", new Browser.NewContextOptions());
        control(page, "Username").fill("ada");
        enter(page, "Password", PASSWORD);
        awaitSaved(page);
        return page;
    }
}
