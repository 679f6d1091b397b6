package dev.thalweg.e2e.manual;

import static com.microsoft.playwright.assertions.PlaywrightAssertions.assertThat;
import static dev.thalweg.e2e.support.ThreadList.threadsOf;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import com.microsoft.playwright.Browser;
import com.microsoft.playwright.Locator;
import com.microsoft.playwright.Page;
import dev.thalweg.e2e.support.Axe;
import dev.thalweg.e2e.support.StaticServer;
import dev.thalweg.e2e.support.TestBrowser;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/** The live examples of docs/elements.md. The screenshot {@code example-all.png} is the picture of the README. */
@Tag("interop")
class ElementExamplesIT {
    private static final Path SITE = Path.of(System.getProperty("thalweg.root"), "web", "target", "site");

    @RegisterExtension
    final TestBrowser browser = new TestBrowser();

    @Test
    void theyShowWhatThreeUsersHaveDone() throws IOException {
        assumeTrue(Files.exists(SITE.resolve("docs/example.html")), "the site was built without npm");
        try (StaticServer host = StaticServer.of(SITE)) {
            Page page = browser.visit(browser.server().address("/docs/example.html"),
                    new Browser.NewContextOptions().setViewportSize(1120, 800).setDeviceScaleFactor(1.5));
            page.locator("thalweg-history").waitFor();
            assertThat(page.locator("thalweg-history")).containsText("Bob changed Sandbags from 400 to 650");
            assertThat(page.locator("thalweg-status")).hasText("Saved");
            assertThat(threadsOf(page).bodies()).hasText(new String[] {"@Ada Is that early enough?",
                "Yes, the crest is due at nine.", "Replace mill with school"});
            assertThat(page.locator(".thalweg-caret-name")).hasText("Bob");
            inspect(page, "all");
            threadsOf(page).button("Accept").click();
            assertThat(page.locator(".tiptap li").last()).not().containsText("mill");
            page.getByText("First draft").click();
            page.getByText("Restore this version").click();
            page.locator(".thalweg-period .thalweg-primary").click();
            assertThat(page.getByLabel("Sandbags")).hasValue("400");

            // Only the history needs the Java service.
            String address = host.address("/docs/example.html");
            page.setViewportSize(688, 600);
            page.navigate(address + "?element=status");
            page.getByLabel("Offline").check();
            page.getByText("Make a forbidden edit").click();
            assertThat(page.locator(".thalweg-state")).containsText("Offline, keep this page open");
            page.getByLabel("Offline").uncheck();
            assertThat(page.locator(".thalweg-work")).hasText("The ford stays open.");
            inspect(page, "status");
            page.getByText("Dismiss").click();

            page.navigate(address + "?element=editor");
            Locator editors = page.locator("thalweg-editor");
            editors.first().locator("h2").click();
            page.keyboard().press("End");
            editors.first().getByLabel("Italic").click();
            page.keyboard().type(" B");
            assertThat(editors.last().locator("h2 em")).hasText(" B");
            inspect(page, "editor");

            page.navigate(address + "?element=people");
            page.getByText("Add a guest").click(new Locator.ClickOptions().setClickCount(4));
            assertThat(page.locator("summary")).hasText("+2");
            page.getByText("Remove a guest").click();
            assertThat(page.locator("summary")).hasText("+1");

            browser.expect("40[45].* at .*/api/demo/token");
            page.navigate(address + "?element=history");
            assertThat(page.locator("thalweg-history")).containsText("First draft");
            assertThat(page.getByText("Without the Java service")).isVisible();
        }
    }

    private static void inspect(Page page, String name) throws IOException {
        Axe.findsNothingSerious(page, name);
        page.locator("main").screenshot(new Locator.ScreenshotOptions()
                .setPath(TestBrowser.output().resolve("screenshots/example-" + name + ".png")));
    }
}
