package dev.thalweg.e2e.samples;

import static com.microsoft.playwright.assertions.PlaywrightAssertions.assertThat;
import static dev.thalweg.e2e.support.ThreadList.threadsOf;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import com.microsoft.playwright.Locator;
import com.microsoft.playwright.Page;
import com.microsoft.playwright.options.AriaRole;
import dev.thalweg.driver.ServiceEndpoint;
import dev.thalweg.e2e.support.Axe;
import dev.thalweg.e2e.support.TestBrowser;
import dev.thalweg.jvm.ThalwegClient;
import dev.thalweg.testkit.process.ChildProcess;
import dev.thalweg.testkit.process.ProcessCommand;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.FileSystem;
import java.nio.file.FileSystems;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Base64;
import java.util.HashMap;
import java.util.Map;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import java.util.zip.ZipEntry;
import java.util.zip.ZipFile;

/** Uses the pages and the backend of {@code samples/board}. */
final class Boards {
    /** The id of the board "Regatta" of 0.1.0, which the user skipper owns and the user pilot may edit. */
    static final String REGATTA = "69a86e20-c189-4bb7-8126-54476cf7a4e6";

    private static final Path ROOT = Path.of(System.getProperty("thalweg.root"));
    private static final String PASSWORD = "only for this test";

    private Boards() {}

    /** Fills a folder with the data that a release of the sample has stored. */
    static void unpack(String release, Path data) throws IOException {
        try (FileSystem archive = FileSystems.newFileSystem(ReleasedSample.DATA.resolve(release).resolve("board.zip"));
                Stream<Path> files = Files.walk(archive.getPath("/"))) {
            for (Path file : files.filter(Files::isRegularFile).toList()) {
                Path copy = data.resolve(file.toString().substring(1));
                Files.createDirectories(copy.getParent());
                Files.copy(file, copy);
            }
        }
    }

    /** Starts the backend in the sample's folder, without building its page. The history of released boards does not expire. */
    static ChildProcess start(Path data, String... settings) throws IOException {
        return ProcessCommand.java(Stream.concat(Stream.of("-XX:TieredStopAtLevel=1", "-jar", "target/board.jar",
                "--board.data=" + data, "--thalweg.embedded.retention=36500d",
                "--server.port=" + ChildProcess.freePort()),
                Stream.of(settings)).toList()).folder(ROOT.resolve("samples/board")).limit(Duration.ofMinutes(4))
                .start();
    }

    /** Returns a client with the token that the page of a user would get. */
    static ThalwegClient client(String address, String user, String board) {
        String token = request(address, user, "../thalweg/token?document=" + board, null).body().split("\"", -1)[3];
        return ThalwegClient.at(ServiceEndpoint.at(address + "thalweg", "boards"),
                (wanted, outcome) -> outcome.succeeded(token));
    }

    /** Calls the REST API as a script would; with a body, by POST. */
    static HttpResponse<String> request(String address, String user, String path, String body) {
        HttpRequest.Builder request = HttpRequest.newBuilder(URI.create(address + "api/").resolve(path))
                .header("Authorization",
                        "Basic " + Base64.getEncoder().encodeToString((user + ":" + PASSWORD).getBytes(UTF_8)))
                .header("Content-Type", "application/json").timeout(Duration.ofMinutes(1));
        if (body != null) {
            request.POST(HttpRequest.BodyPublishers.ofString(body));
        }
        try (HttpClient client = HttpClient.newHttpClient()) {
            return client.sendAsync(request.build(), HttpResponse.BodyHandlers.ofString()).join();
        }
    }

    static void restore(Page page) {
        button(page, "Restore this version").click();
        button(page, "Restore").click();
        assertThat(page.locator(".thalweg-result")).hasText("The version was restored.");
        button(page, "Close").click();
    }

    static Locator description(Page page) {
        return page.getByRole(AriaRole.TEXTBOX, new Page.GetByRoleOptions().setName("Description").setExact(true));
    }

    /** Opens the list of the bell, until it has a number of entries. */
    static Locator notifications(Page page, int count) {
        Locator entries = page.locator("thalweg-inbox").getByRole(AriaRole.LINK);
        page.waitForCondition(() -> {
            page.keyboard().press("Escape");
            page.locator("thalweg-inbox .thalweg-bell").click();
            page.locator(".thalweg-inbox-panel:not([aria-busy])").waitFor();
            return entries.count() == count;
        });
        return entries;
    }

    static Locator status(Page page) {
        return page.locator("thalweg-status .thalweg-state");
    }

    static Locator notices(Page page) {
        return page.locator(".thalweg-notice");
    }

    static void submitLogin(Page page, String name, String action) {
        page.getByLabel("Password").fill(PASSWORD);
        page.getByLabel("Name").fill(name);
        button(page, action).click();
    }

    static void moveWithKeys(Page page, Locator handle, String key) {
        handle.press("Space");
        awaitAnnouncement(page, "You have lifted");
        page.keyboard().press(key);
        awaitAnnouncement(page, "You have moved");
        page.keyboard().press("Space");
        awaitAnnouncement(page, "You have dropped");
    }

    /** Waits for the announcement of a drag to screen readers. */
    static void awaitAnnouncement(Page page, String pattern) {
        assertThat(page.locator("[aria-live=assertive]")).containsText(Pattern.compile(pattern));
    }

    static void awaitImage(Locator image) {
        image.evaluate("image => image.decode()");
    }

    /** Comments on an element of the open description. */
    static void addComment(Page page, String selector, String text) {
        select(page, selector).fill(text);
        button(page, "Send").click();
        assertThat(threadsOf(page).bodies().filter(new Locator.FilterOptions().setHasText(text))).isVisible();
    }

    /** Returns the field for a comment. An editor that renders before it has noticed a selection resets it. */
    static Locator select(Page page, String selector) {
        page.waitForCondition(() -> {
            description(page).locator(selector).selectText();
            button(page, "Add comment").click();
            return page.locator("textarea[aria-label='New comment']").isVisible();
        });
        return threadsOf(page).input();
    }

    static Map<String, byte[]> unzip(Path file) throws IOException {
        Map<String, byte[]> files = new HashMap<>();
        try (ZipFile zip = new ZipFile(file.toFile())) {
            for (ZipEntry entry : zip.stream().toList()) {
                files.put(entry.getName(), zip.getInputStream(entry).readAllBytes());
            }
        }
        return files;
    }

    static void addCard(Page page, String column, String title) {
        Locator field = column(page, column).getByLabel("New card");
        enter(field, title);
        assertThat(field).isEmpty();
    }

    static void enter(Locator field, String text) {
        field.fill(text);
        field.press("Enter");
    }

    static void assertCards(Page page, String column, String... titles) {
        assertThat(column(page, column).locator(".card p")).hasText(titles);
    }

    static Locator column(Page page, String title) {
        return page.locator(".column[aria-label='" + title + "']");
    }

    static Locator card(Page page, String title) {
        return page.locator(".card").filter(new Locator.FilterOptions().setHasText(title));
    }

    static Locator button(Page page, String name) {
        return page.getByRole(AriaRole.BUTTON, new Page.GetByRoleOptions().setName(name).setExact(true));
    }

    static void check(Page page, String name) throws IOException {
        screenshot(page, name);
        Axe.findsNothingSerious(page, name);
        assertThat(page.evaluate("document.documentElement.scrollWidth")).isEqualTo(page.viewportSize().width);
    }

    static void screenshot(Page page, String name) {
        page.screenshot(new Page.ScreenshotOptions()
                .setPath(TestBrowser.output().resolve("screenshots/board-" + name + ".png")));
    }
}
