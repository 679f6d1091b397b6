package dev.thalweg.e2e.samples;

import static com.microsoft.playwright.assertions.PlaywrightAssertions.assertThat;
import static dev.thalweg.e2e.samples.Boards.awaitImage;
import static dev.thalweg.e2e.samples.Boards.button;
import static dev.thalweg.e2e.samples.Boards.card;
import static dev.thalweg.e2e.samples.Boards.check;
import static dev.thalweg.e2e.samples.Boards.description;
import static dev.thalweg.e2e.samples.Boards.notifications;
import static dev.thalweg.e2e.samples.Boards.status;
import static dev.thalweg.e2e.samples.Boards.submitLogin;
import static dev.thalweg.e2e.samples.Boards.unzip;
import static dev.thalweg.e2e.support.ThreadList.threadsOf;
import static org.assertj.core.api.Assertions.assertThat;

import com.microsoft.playwright.Browser;
import com.microsoft.playwright.Locator;
import com.microsoft.playwright.Page;
import com.microsoft.playwright.options.AriaRole;
import dev.thalweg.e2e.support.Samples;
import dev.thalweg.e2e.support.TestBrowser;
import dev.thalweg.testkit.process.ChildProcess;
import dev.thalweg.testkit.process.ProcessCommand;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.io.TempDir;

/** What users do with a card, on a board that 0.1.0 has stored. */
@Tag("interop")
class BoardCardsIT {
    private static final String COURSE = "Lay the course";

    @RegisterExtension
    final TestBrowser browser = new TestBrowser();

    private Page skipper;
    private Page pilot;

    @Test
    void isAssignedDuplicatedArchivedAndKeptOnTheDevice(@TempDir Path data) throws Exception {
        ProcessCommand.of("npm", "run", "--silent", "build").folder(Samples.install("samples/board")).run();
        Boards.unpack("e9a8f026d", data);
        browser.expect("40[13] .* at .*/(api|thalweg)/");
        browser.expect("net::ERR_|WebSocket|status of 50[03] "); // The backend is stopped.
        try (ChildProcess backend = Boards.start(data, "--board.archive-after=0s", "--board.archive-every=500ms")) {
            String address = backend.awaitLine("Open ");
            String other = Boards.request(address, "pilot", "boards", "{\"title\": \"Winter work\"}").body()
                    .split("\"", -1)[3];
            skipper = logIn(address, "skipper");
            pilot = logIn(address, "pilot");
            skipper.getByText("Regatta").click();
            assign();
            duplicate();
            showTheActivity();
            archive();

            // The device has this board already, and gets its new card without a visit.
            Boards.request(address, "pilot", "boards/" + other + "/cards",
                    "{\"column\": \"Doing\", \"title\": \"Varnish\", \"description\": \"Two coats.\"}");
            pilot.getByLabel("All boards").click();
            assertThat(pilot.getByText("All of them are on this device")).isVisible();
            pilot.evaluate("navigator.serviceWorker.ready.then(() => true)");
            backend.terminate();
        }
        pilot.reload();
        pilot.getByText("Winter work").click();
        card(pilot, "Varnish").click();
        assertThat(description(pilot)).hasText("Two coats.");
    }

    private Page logIn(String address, String user) {
        Page page = browser.visit(address, new Browser.NewContextOptions().setViewportSize(1280, 800));
        submitLogin(page, user, "Log in");
        assertThat(page.getByText("All of them are on this device")).isVisible();
        return page;
    }

    private void assign() throws IOException {
        card(skipper, COURSE).click();
        assertThat(description(skipper)).containsText("Use the yellow buoys.");
        awaitImage(skipper.getByAltText("Image 1"));
        assertThat(threadsOf(skipper).bodies()).hasText("We have only three, @skipper.");
        for (String name : List.of("pilot", "skipper", "pilot")) {
            skipper.getByLabel("Assignee").selectOption(name);
        }
        Locator entries = notifications(pilot, 2);
        assertThat(entries).containsText(new String[] {"skipper has assigned you this card", COURSE});
        check(pilot, "notifications");
        entries.first().click();
        assertThat(pilot.getByLabel("Card title")).hasValue(COURSE);
        assertThat(pilot.getByLabel("Assignee")).hasValue("pilot");
        button(pilot, "Close").click();
        assertThat(card(pilot, COURSE)).containsText("For pilot");
    }

    private void duplicate() {
        skipper.waitForFileChooser(() -> button(skipper, "Picture").click())
                .setFiles(Path.of(System.getProperty("thalweg.root"), "docs/console.png"));
        awaitImage(skipper.locator("thalweg-editor [data-attachment=loaded]"));
        skipper.locator("thalweg-editor img").click();
        button(skipper, "Alternative text").click();
        skipper.keyboard().type("The console\n");
        assertThat(skipper.getByAltText("The console")).isVisible();
        assertThat(status(skipper)).hasText("Saved");
        button(skipper, "Duplicate").click();
        assertThat(skipper.getByLabel("Card title")).hasValue(COURSE + " (copy)");
        assertThat(skipper.getByLabel("Assignee")).hasValue("");
        assertThat(threadsOf(skipper).bodies()).hasCount(0);
        description(skipper).getByText("yellow").click();
        skipper.keyboard().press("End");
        skipper.keyboard().type(" And a flag.");
        card(pilot, "(copy)").click();
        assertThat(description(pilot)).containsText("Use the yellow buoys. And a flag.");
        awaitImage(pilot.locator("thalweg-editor [data-attachment=loaded]"));
        awaitImage(pilot.getByAltText("Image 1"));
        button(pilot, "Close").click();
        card(pilot, "For pilot").click();
        assertThat(description(pilot)).containsText("yellow buoys");
        assertThat(description(pilot)).not().containsText("flag");
    }

    private void showTheActivity() throws IOException {
        pilot.getByText("Activity").click();
        Locator activity = pilot.locator("thalweg-history");
        assertThat(activity).containsText("skipper set Assignee of “Lay the course” to “pilot”");
        assertThat(activity).containsText("Board server added “Lay the course”");
        activity.scrollIntoViewIfNeeded();
        check(pilot, "activity");
        assertThat(activity).not().containsText(Pattern.compile("flag|Hoist"));
        button(pilot, "Close").click();
    }

    private void archive() throws IOException {
        skipper.getByLabel("Finished").check();
        assertThat(skipper.getByRole(AriaRole.DIALOG)).hasCount(0);
        assertThat(card(pilot, "(copy)")).hasCount(0);
        Locator entry = pilot.getByRole(AriaRole.DIALOG).getByRole(AriaRole.LINK);
        pilot.waitForCondition(() -> pilot.request().get(pilot.url().replaceFirst("/[^/]*#.*", "/api/boards/")
                + Boards.REGATTA + "/archive").text().contains("(copy)"));
        button(pilot, "Archive").click();
        assertThat(entry).containsText("And a flag.");
        check(pilot, "archive");
        assertThat(unzip(pilot.waitForDownload(entry::click).path())).containsOnlyKeys("card.md", "images/1.png",
                "images/2.png");
        button(pilot, "Close").click();
    }
}
