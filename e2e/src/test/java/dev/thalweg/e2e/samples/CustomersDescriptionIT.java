package dev.thalweg.e2e.samples;

import static com.microsoft.playwright.assertions.PlaywrightAssertions.assertThat;
import static dev.thalweg.e2e.samples.CustomersSampleIT.awaitSaved;
import static dev.thalweg.e2e.samples.CustomersSampleIT.button;
import static dev.thalweg.e2e.samples.CustomersSampleIT.control;
import static dev.thalweg.e2e.samples.CustomersSampleIT.enter;
import static dev.thalweg.e2e.support.ThreadList.threadsOf;
import static org.assertj.core.api.Assertions.assertThat;

import com.microsoft.playwright.Browser;
import com.microsoft.playwright.Locator;
import com.microsoft.playwright.Page;
import com.microsoft.playwright.assertions.LocatorAssertions;
import com.microsoft.playwright.options.ColorScheme;
import com.microsoft.playwright.options.FilePayload;
import dev.thalweg.e2e.support.Axe;
import dev.thalweg.e2e.support.Samples;
import dev.thalweg.e2e.support.TestBrowser;
import dev.thalweg.testkit.process.ChildProcess;
import dev.thalweg.testkit.process.ProcessCommand;
import java.awt.image.BufferedImage;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Random;
import javax.imageio.ImageIO;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.io.TempDir;

/** The sample "customers" with the data of a release that had no description: the WebJar's editor, and the name tags. */
@Tag("interop")
class CustomersDescriptionIT {
    private static final Path ROOT = Path.of(System.getProperty("thalweg.root"));
    private static final String PASSWORD = "only-for-this-test";
    private static final String COVERED_BUTTONS = """
            [...document.querySelectorAll(".thalweg-editor")].flatMap((tag) => [...document.querySelectorAll("button")].filter((button) => {
                const [one, other] = [tag, button].map((each) => each.getBoundingClientRect());
                return one.left < other.right && other.left < one.right && one.top < other.bottom && other.top < one.bottom;
            })).map((button) => button.ariaLabel ?? button.textContent).join()""";

    @RegisterExtension
    final TestBrowser browser = new TestBrowser();

    @Test
    void twoUsersWriteADescriptionThatOtherCodeHasBegun(@TempDir Path data) throws Exception {
        // The WebJar is empty without these packages.
        Samples.install("integrations/js");
        // On a busy machine, the first query can exceed its time limit.
        browser.expect("status of (503|401|403|413|415) ");
        ReleasedSample.copy(ReleasedSample.DATA.resolve("6f37161b/customers"), data);
        Path job = Files.writeString(data.resolve("job.sql"), """
                update customer set description = '<p class="lead" onclick="steal()">Rivers</p><script>steal()</script><p>Canals</p>'
                where id = 1;""");
        try (ChildProcess sample = ProcessCommand.of(ROOT.resolve("samples/customers/run").toString(),
                "--customers.data=" + data, "--customers.password=" + PASSWORD, "--customers.job=-",
                "--spring.sql.init.data-locations=" + job.toUri(), "--server.port=" + ChildProcess.freePort())
                .environment(Map.of("THALWEG_BUILT", "yes", "JAVA_TOOL_OPTIONS", "-XX:TieredStopAtLevel=1"))
                .limit(Duration.ofMinutes(5)).start()) {
            String address = sample.awaitLine("Open ");
            Page ada = logIn(address + "customers/1", "ada");
            Page bob = logIn(address + "customers/1", "bob");
            assertThat(control(ada, "Email")).hasAttribute("data-thalweg-threads", "1");
            write(ada, bob);
            suggest(ada, bob);
            readDecision(bob, address);
            addPictures(ada, bob);
            assertThat(ada.request().get(address + "webjars/thalweg/THIRD-PARTY.txt").text())
                    .contains("== @tiptap/core", "== prosemirror-view", "== linkifyjs", "Permission is hereby granted");
            for (int width : List.of(1280, 390)) {
                ada.setViewportSize(width, 900);
                for (String field : List.of("Company", "City", "Name", "Email")) {
                    askAda(ada, bob, field, width);
                }
                assertThat(ada.evaluate("document.documentElement.scrollWidth")).isEqualTo(width);
            }
            ada.emulateMedia(new Page.EmulateMediaOptions().setColorScheme(ColorScheme.DARK));
            assertThat(ada.locator("#customer")).hasCSS("background-color", "rgb(31, 34, 40)");
            Axe.findsNothingSerious(ada, "dark");
            bob.context().clearCookies();
            // Spring Security responds with 403 if the error page is public, and otherwise with 401.
            upload(bob, "late.png", picture(), "log in again");
            List.of(ada, bob).forEach(page -> page.navigate("about:blank"));
        }
    }

    private static void write(Page ada, Page bob) throws IOException {
        text(ada).getByText("Rivers").click();
        ada.keyboard().press("End");
        button(ada, "Bold").click();
        ada.keyboard().type("ide");
        text(bob).getByText("Canals").dblclick(new Locator.DblclickOptions().setPosition(10, 10));
        threadsOf(bob).add("Which ones?");
        assertThat(text(ada).locator(".thalweg-comment")).hasText("Canals");
        assertThat(text(bob).locator("strong")).hasText("ide");
        awaitSaved(ada);
        assertThat(ada.request().get(ada.url()).text()).contains("<p>Rivers<strong>ide</strong></p>")
                .doesNotContain("steal");
        Axe.findsNothingSerious(ada, "description");
    }

    private static void suggest(Page ada, Page bob) {
        bob.getByLabel("Suggest changes").check();
        text(bob).press("ControlOrMeta+End");
        bob.keyboard().type(" too");
        assertThat(text(ada).locator(".thalweg-insertion")).hasText(" too");
        awaitSaved(bob);
        assertThat(ada.request().get(ada.url()).text()).doesNotContain("Canals too");
        button(ada, "Accept").click();
        ada.waitForCondition(() -> ada.request().get(ada.url()).text().contains("Canals too"));
        bob.getByLabel("Suggest changes").uncheck();
    }

    private static void readDecision(Page bob, String address) {
        bob.waitForCondition(
                () -> bob.request().get(address + "thalweg/inbox?entries=true").text().contains("decision"));
        bob.locator(".thalweg-bell").click();
        assertThat(bob.locator("a.thalweg-entry[href^='/customers/1']")).containsText("Your suggestions were reviewed");
        bob.keyboard().press("Escape");
    }

    private static void addPictures(Page ada, Page bob) throws IOException {
        text(ada).press("ControlOrMeta+End");
        upload(ada, "script.svg", "<svg onload='steal()'/>".getBytes(StandardCharsets.UTF_8), "format is not accepted");
        upload(ada, "large.png", noise(), "too large");
        upload(ada, "map.png", picture(), "");
        assertThat(text(bob).locator("img[src^='/customers/1/pictures/']")).hasJSProperty("naturalWidth", 120);
        awaitSaved(ada);
        assertThat(ada.request().get(ada.url()).text()).contains("<img src=\"/customers/1/pictures/");
        text(ada).locator("img[src]").click();
        button(ada, "Alternative text").click();
        ada.keyboard().type("A map\n");
    }

    private static void upload(Page page, String name, byte[] content, String message) {
        page.waitForFileChooser(button(page, "Picture")::click)
                .setFiles(new FilePayload(name, name.endsWith(".svg") ? "image/svg+xml" : "image/png", content));
        assertThat(page.locator(".thalweg-editor-bar > [role=alert]")).containsText(message,
                new LocatorAssertions.ContainsTextOptions().setIgnoreCase(true));
    }

    private static byte[] picture() throws IOException {
        return png(new BufferedImage(120, 40, BufferedImage.TYPE_INT_RGB));
    }

    /* The editor removes padding with the metadata, so the pixels must fill the 6 MB. */
    private static byte[] noise() throws IOException {
        BufferedImage image = new BufferedImage(2000, 1000, BufferedImage.TYPE_INT_RGB);
        image.setRGB(0, 0, 2000, 1000, new Random(1).ints(2_000_000).toArray(), 0, 2000);
        return png(image);
    }

    private static byte[] png(BufferedImage image) throws IOException {
        ByteArrayOutputStream bytes = new ByteArrayOutputStream();
        ImageIO.write(image, "png", bytes);
        return bytes.toByteArray();
    }

    /* Bob changes a field in which Ada is typing, and stays in it. */
    private static void askAda(Page ada, Page bob, String field, int width) {
        control(ada, field).fill("ada" + width + "@aire.example");
        enter(bob, field, "bob" + width + "@aire.example");
        awaitSaved(bob);
        ada.keyboard().press("Enter");
        assertThat(button(ada, "Discard my value")).isVisible();
        assertThat(ada.locator(".thalweg-editor")).hasText("bob");
        // A screenshot of the whole page would resize and scroll it, and could move the button during the click.
        ada.screenshot(new Page.ScreenshotOptions()
                .setPath(TestBrowser.output().resolve("screenshots/customers-" + field + "-" + width + ".png")));
        assertThat(ada.evaluate(COVERED_BUTTONS)).as("at %s, in %d pixels", field, width).isEqualTo("");
        button(ada, "Discard my value").click();
        assertThat(control(ada, field)).hasValue("bob" + width + "@aire.example");
        awaitSaved(ada);
    }

    private Page logIn(String address, String user) {
        Page page = browser.visit(address, new Browser.NewContextOptions().setViewportSize(1280, 900));
        control(page, "Username").fill(user);
        enter(page, "Password", PASSWORD);
        awaitSaved(page);
        assertThat(text(page)).isEditable();
        return page;
    }

    private static Locator text(Page page) {
        return page.locator("#description [role=textbox]");
    }
}
