package dev.thalweg.e2e.samples;

import static com.microsoft.playwright.assertions.PlaywrightAssertions.assertThat;
import static dev.thalweg.e2e.support.ThreadList.threadsOf;

import com.microsoft.playwright.Browser;
import com.microsoft.playwright.Dialog;
import com.microsoft.playwright.Locator;
import com.microsoft.playwright.Page;
import com.microsoft.playwright.assertions.LocatorAssertions.HasTextOptions;
import com.microsoft.playwright.options.AriaRole;
import dev.thalweg.e2e.support.Axe;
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

/** The sample "customers": a form that is linked to entities, beside pages and a job that write the same tables. */
@Tag("interop")
@Tag("gate")
class CustomersSampleIT {
    private static final Path ROOT = Path.of(System.getProperty("thalweg.root"));
    private static final String PASSWORD = "only-for-this-test";
    private static final String INVALID_PHONE = "must be a number such as +44 113 496 0100";

    @RegisterExtension
    final TestBrowser browser = new TestBrowser();

    private ChildProcess start(Path data) throws Exception {
        // The WebJar is empty without these packages.
        Samples.install("integrations/js");
        // A customer is deleted, and on a busy machine the first query can exceed its time limit.
        browser.expect("status of (40[134]|503) ");
        return ProcessCommand.of(ROOT.resolve("samples/customers/run").toString(),
                "--customers.data=" + data, "--customers.password=" + PASSWORD, "--customers.job=-",
                "--server.port=" + ChildProcess.freePort())
                .environment(Map.of("THALWEG_BUILT", "yes", "JAVA_TOOL_OPTIONS", "-XX:TieredStopAtLevel=1"))
                .limit(Duration.ofMinutes(5)).start();
    }

    @Test
    void twoUsersAndAJobWriteTheSameRows(@TempDir Path data) throws Exception {
        try (ChildProcess sample = start(data)) {
            String address = sample.awaitLine("Open ");
            Page ada = logIn(address + "customers/1", "ada");
            Page bob = logIn(address + "customers/1", "bob");
            Page list = bob.context().newPage();
            list.navigate(address);
            editBesideTheJob(ada, bob, list);
            writeNotes(ada, bob, list);
            tickLabels(ada, bob);
            addAContact(ada, bob);
            editTheContract(ada, bob);
            ada.screenshot(new Page.ScreenshotOptions()
                    .setPath(TestBrowser.output().resolve("screenshots/customers.png")));
            Axe.findsNothingSerious(ada, "form");
            bob.close();

            ada.navigate(address + "customers/3");
            correctAnOldRow(ada, list);
            list.onceDialog(Dialog::accept);
            button(list, "Delete").last().click();
            assertThat(control(ada, "City")).isDisabled();
            assertThat(ada.locator("#status")).containsText("This record does not exist or has been deleted.");
            ada.close();
        }
    }

    @Test
    void aLogoutWarnsOfUnsavedWorkAndDeletesIt(@TempDir Path data) throws Exception {
        try (ChildProcess sample = start(data)) {
            String address = sample.awaitLine("Open ");
            Page ada = logIn(address + "customers/1", "ada");
            enter(ada, "Credit limit", "plenty");
            ada.onDialog(Dialog::accept);
            ada.navigate(address + "leave");
            assertThat(ada.locator("#unsaved")).isVisible();
            button(ada, "Log out").click();
            ada.waitForURL("**/login?logout");
            ada.waitForFunction("sessionStorage.length === 0");
            ada.close();
        }
    }

    private static void editBesideTheJob(Page ada, Page bob, Page list) {
        enter(ada, "Credit limit", "-1");
        assertThat(control(ada, "Credit limit")).hasAccessibleDescription("must be greater than or equal to 0");
        enter(ada, "Credit limit", "1100.5");
        assertThat(control(bob, "Credit limit")).hasValue("1100.5");
        button(list, "Run the nightly job").click();
        enter(bob, "City", "York");
        assertThat(ada.locator("output[name=balance]")).hasText("1245.50");
        assertThat(control(ada, "Email")).hasValue("mina@aire.example");
        assertThat(control(ada, "City")).hasValue("York");
        assertRow(list, 1, "Aire Surveying York +44 113 496 0100 1100.50 1245.50");
        assertThat(ada.locator("#history")).containsText("Database");
    }

    private static void tickLabels(Page ada, Page bob) {
        control(ada, "Trade").check();
        control(bob, "Charity").check();
        assertThat(ada.locator("output[name=discount]")).hasText("15");
        control(ada, "Charity").uncheck();
        assertThat(bob.locator("output[name=discount]")).hasText("5");
        assertThat(control(bob, "Trade")).isChecked();
    }

    private static void editTheContract(Page ada, Page bob) {
        button(ada, "Edit contract…").click();
        control(ada, "End").fill("2031-01-31");
        control(ada, "Start").press("1");
        button(ada, "Cancel").click();
        awaitSaved(ada);
        button(ada, "Edit contract…").click();
        control(ada, "Start").fill("2031-05-01");
        button(ada, "Save").click();
        assertThat(ada.locator("#contract")).containsText("A contract needs a start, and an end after it");
        ada.screenshot(new Page.ScreenshotOptions().setPath(TestBrowser.output().resolve("screenshots/contract.png")));
        control(ada, "End").fill("2031-06-30");
        button(ada, "Save").click();
        assertThat(ada.locator("#contract")).isHidden();
        assertThat(bob.locator("output[name=contractEnd]")).hasText("2031-06-30");
    }

    private static void writeNotes(Page ada, Page bob, Page list) {
        String fee = "Late fee charged.\n";
        assertThat(control(ada, "Notes")).hasValue(fee);
        control(ada, "Notes").press("Control+End");
        control(ada, "Notes").pressSequentially("Call");
        assertThat(control(bob, "Notes")).hasValue(fee + "Call");
        control(bob, "Notes").press("Control+End");
        control(bob, "Notes").press("Home");
        control(ada, "Notes").pressSequentially(" Mina");
        control(bob, "Notes").pressSequentially("Today: ");
        awaitSaved(ada);
        awaitSaved(bob);
        // What the job reads from the column comes back to the forms.
        button(list, "Run the nightly job").click();
        assertThat(control(ada, "Notes")).hasValue(fee + fee + "Today: Call Mina");
        assertThat(control(bob, "Notes")).hasValue(fee + fee + "Today: Call Mina");
    }

    private static void addAContact(Page ada, Page bob) {
        enter(ada, "New name", "Jo <Lee>");
        assertThat(control(ada, "New email")).isFocused();
        assertThat(control(ada, "New email")).hasAttribute("aria-invalid", "true");
        assertThat(ada.locator("#status")).hasText("Not saved yet");

        // The browser accepts this address, and Bean Validation does not.
        enter(ada, "New email", "jo..lee@aire.example");
        assertThat(control(ada, "New email")).hasAccessibleDescription("must be a well-formed email address");
        assertThat(control(ada, "New name")).hasValue("Jo <Lee>");
        // The column is unique.
        enter(ada, "New email", "tom@avon.example");
        assertThat(ada.locator("tfoot .thalweg-error")).containsText("already");
        assertThat(control(bob, "Name")).hasCount(1);

        control(ada, "New email").fill("jo@aire.example");
        button(ada, "Add").click();
        assertThat(control(bob, "Name").last()).hasValue("Jo <Lee>");
        assertThat(control(ada, "New name")).hasValue("");
        assertThat(control(ada, "Company")).hasValue("Aire Surveying");
        awaitSaved(ada);

        control(bob, "Email").last().click();
        threadsOf(bob).add("Do invoices go to this address?");
        bob.onceDialog(Dialog::accept);
        button(bob, "Remove").first().click();
        assertThat(control(ada, "Email")).hasCount(1);
        assertThat(control(ada, "Email")).hasAttribute("data-thalweg-threads", "1");
        control(bob, "Phone").focus();
        assertThat(ada.locator(".thalweg-editor")).hasText("bob");
    }

    private static void correctAnOldRow(Page ada, Page list) {
        awaitSaved(ada);
        enter(ada, "City", "Derby");
        assertThat(control(ada, "Phone")).hasAccessibleDescription(INVALID_PHONE);
        assertThat(control(ada, "City")).not().hasAttribute("aria-invalid", "true");
        enter(ada, "Phone", "unknown");
        assertThat(control(ada, "Phone")).hasAccessibleDescription(INVALID_PHONE);
        assertThat(control(ada, "City"))
                .hasAccessibleDescription("This is saved when the marked fields are corrected.");
        enter(ada, "Phone", "0115 496 0123");
        awaitSaved(ada);
        assertRow(list, 3, "Trent Gravel Derby 0115 496 0123");
    }

    private Page logIn(String address, String user) {
        Page page = browser.visit(address, new Browser.NewContextOptions().setViewportSize(1180, 640));
        control(page, "Username").fill(user);
        enter(page, "Password", PASSWORD);
        awaitSaved(page);
        return page;
    }

    private static void assertRow(Page list, int row, String text) {
        list.reload();
        assertThat(list.locator("tr").nth(row)).containsText(text);
    }

    static void awaitSaved(Page page) {
        assertThat(page.locator("#status")).hasText("Saved", new HasTextOptions().setTimeout(60_000));
    }

    static void enter(Page page, String label, String text) {
        control(page, label).fill(text);
        control(page, label).press("Enter");
    }

    static Locator control(Page page, String label) {
        return page.getByLabel(label, new Page.GetByLabelOptions().setExact(true));
    }

    static Locator button(Page page, String name) {
        return page.getByRole(AriaRole.BUTTON, new Page.GetByRoleOptions().setName(name).setExact(true));
    }
}
