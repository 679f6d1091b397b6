package dev.thalweg.e2e.samples;

import static com.microsoft.playwright.assertions.PlaywrightAssertions.assertThat;
import static dev.thalweg.e2e.samples.CustomersSampleIT.button;
import static dev.thalweg.e2e.samples.CustomersSampleIT.control;
import static dev.thalweg.e2e.samples.CustomersSampleIT.enter;
import static dev.thalweg.e2e.support.ThreadList.threadsOf;

import com.microsoft.playwright.Browser;
import com.microsoft.playwright.Page;
import dev.thalweg.e2e.support.Samples;
import dev.thalweg.e2e.support.TestBrowser;
import dev.thalweg.testkit.process.ChildProcess;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.io.TempDir;

/** The sample "approval" of release 36d8e4bc, whose page has its own script, works with the current libraries. */
@Tag("interop")
class ReleasedApprovalIT {
    private static final String PASSWORD = "only-for-this-test";

    @RegisterExtension
    final TestBrowser browser = new TestBrowser();

    @Test
    void sharesARequestAndNotifiesOfAMention(@TempDir Path folder) throws Exception {
        // The WebJar is empty without these packages.
        Samples.install("integrations/js");
        // On a busy machine, the first query can exceed its time limit.
        browser.expect("status of 503 ");
        try (ChildProcess sample = ReleasedSample
                .copy("36d8e4bc", "approval", Files.createDirectory(folder.resolve("empty")), folder)
                .start("org.example.approval.ApprovalApplication", PASSWORD)) {
            String address = sample.awaitLine("Open ");
            Page ada = logIn(address, "ada");
            button(ada, "New request").click();
            assertThat(ada.locator("#connection")).hasText("Saved");
            enter(ada, "Title", "Echo sounder");
            control(ada, "Title").click();
            threadsOf(ada).add("@bob Which model?");

            Page bob = logIn(address, "bob");
            bob.waitForCondition(
                    () -> bob.request().get(address + "thalweg/inbox?entries=true").text().contains("Which model?"));
            bob.locator(".thalweg-bell").click();
            bob.locator("a.thalweg-entry").click();
            assertThat(control(bob, "Title")).hasValue("Echo sounder");
            assertThat(bob.locator(".thalweg-thread[aria-current]")).containsText("Which model?");
            List.of(ada, bob).forEach(page -> page.navigate("about:blank"));
        }
    }

    private Page logIn(String address, String user) {
        Page page = browser.visit(address, new Browser.NewContextOptions());
        control(page, "Username").fill(user);
        enter(page, "Password", PASSWORD);
        page.locator(".thalweg-bell").waitFor();
        return page;
    }
}
