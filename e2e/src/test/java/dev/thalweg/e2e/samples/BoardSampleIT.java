package dev.thalweg.e2e.samples;

import static com.microsoft.playwright.assertions.PlaywrightAssertions.assertThat;
import static dev.thalweg.e2e.samples.Boards.addCard;
import static dev.thalweg.e2e.samples.Boards.addComment;
import static dev.thalweg.e2e.samples.Boards.assertCards;
import static dev.thalweg.e2e.samples.Boards.awaitAnnouncement;
import static dev.thalweg.e2e.samples.Boards.awaitImage;
import static dev.thalweg.e2e.samples.Boards.button;
import static dev.thalweg.e2e.samples.Boards.card;
import static dev.thalweg.e2e.samples.Boards.check;
import static dev.thalweg.e2e.samples.Boards.column;
import static dev.thalweg.e2e.samples.Boards.description;
import static dev.thalweg.e2e.samples.Boards.enter;
import static dev.thalweg.e2e.samples.Boards.moveWithKeys;
import static dev.thalweg.e2e.samples.Boards.notices;
import static dev.thalweg.e2e.samples.Boards.notifications;
import static dev.thalweg.e2e.samples.Boards.restore;
import static dev.thalweg.e2e.samples.Boards.screenshot;
import static dev.thalweg.e2e.samples.Boards.select;
import static dev.thalweg.e2e.samples.Boards.status;
import static dev.thalweg.e2e.samples.Boards.submitLogin;
import static dev.thalweg.e2e.samples.Boards.unzip;
import static dev.thalweg.e2e.support.ThreadList.threadsOf;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import com.microsoft.playwright.Browser;
import com.microsoft.playwright.Locator;
import com.microsoft.playwright.Mouse;
import com.microsoft.playwright.Page;
import com.microsoft.playwright.options.AriaRole;
import com.microsoft.playwright.options.BoundingBox;
import com.microsoft.playwright.options.ColorScheme;
import com.microsoft.playwright.options.FilePayload;
import dev.thalweg.container.RejectedEdit;
import dev.thalweg.dds.map.SharedMap;
import dev.thalweg.e2e.support.Samples;
import dev.thalweg.e2e.support.TestBrowser;
import dev.thalweg.json.JsonValue;
import dev.thalweg.schema.DocumentType;
import dev.thalweg.testkit.async.Futures;
import dev.thalweg.testkit.process.ChildProcess;
import dev.thalweg.testkit.process.ProcessCommand;
import java.io.IOException;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.io.TempDir;

/**
 * The board with three users: its owner and an editor on laptops, and a guest on a phone. With
 * {@code -Dthalweg.board=FOLDER}, it tests a copy of the sample.
 */
@Tag("interop")
class BoardSampleIT {
    private static final Path ROOT = Path.of(System.getProperty("thalweg.root"));
    private static final String NOTES = "Write the release notes";

    @RegisterExtension
    final TestBrowser browser = new TestBrowser();

    private String address;
    private String board;
    private Page owner;
    private Page editor;
    private Page guest;

    /* It builds and starts the sample twice, and each time may take two minutes. */
    @Test
    @Timeout(600)
    void threeUsersShareABoard(@TempDir Path data) throws Exception {
        String copy = System.getProperty("thalweg.board");
        Path folder = copy == null ? Samples.install("samples/board") : Path.of(copy);
        Files.createDirectory(data.resolve("documents"));
        for (String file : List.of("accounts.mv.db", "documents/documents.sqlite")) {
            Files.copy(ROOT.resolve("e2e/released/data/a47e5cbc/board").resolve(file), data.resolve(file));
        }
        // The history of the released board must not expire.
        ProcessCommand run = ProcessCommand.of(folder.resolve("run").toString(), "--board.data=" + data,
                "--thalweg.embedded.retention=36500d",
                "--server.port=" + ChildProcess.freePort())
                .environment(Map.of("THALWEG_BUILT", "yes", "JAVA_TOOL_OPTIONS", "-XX:TieredStopAtLevel=1"))
                .limit(Duration.ofMinutes(2));
        browser.expect("4(0[0139]|22) .* at .*/(api|thalweg|deltas|repos|documents)/");
        browser.expect("net::ERR_|WebSocket|status of 50[03] "); // The backend is stopped.
        try (ChildProcess sample = run.start()) {
            address = sample.awaitLine("Open ");
            assertThat(Files.readString(folder.resolve("dist/main.js")).contains("doc_insert"))
                    .as("the bundle has the module of local-first documents, which it does not use").isFalse();
            logInAndShare();
            dragAndUndo();
            describeAndAttach();
            limitAColumn();
            comment();
            useTheBackend();
            suggest();
            restoreAVersion();
            addCard(owner, "Later", "Team lunch");
            addCard(owner, "To do", "Search");
            enter(owner.getByLabel("New column"), "Someday");
            assertThat(column(editor, "Someday")).isVisible();
            // The service worker must have the page before the network goes away.
            for (Page page : List.of(editor, guest)) {
                page.evaluate("navigator.serviceWorker.ready.then(() => true)");
            }
            sample.terminate();
        }
        editOffline();
        // With another key, the pages need new tokens at once, as they do after a longer time offline.
        try (ChildProcess sample = run.environment(Map.of("THALWEG_KEY", UUID.randomUUID().toString())).start()) {
            sample.awaitLine("Open ");
            receiveOfflineEdits();
            getWorkBack();
            changeAccess();
            openAReleasedBoard();
        }
    }

    private void logInAndShare() throws IOException {
        owner = browser.visit(address, new Browser.NewContextOptions().setViewportSize(1280, 640));
        submitLogin(owner, "owner", "Log in");
        assertThat(owner.getByRole(AriaRole.ALERT)).hasText("Wrong name or password.");
        check(owner, "login");
        submitLogin(owner, "owner", "Create account");
        editor = browser.visit(address, new Browser.NewContextOptions().setViewportSize(1280, 640));
        submitLogin(editor, "editor", "Create account");
        guest = browser.visit(address,
                new Browser.NewContextOptions().setViewportSize(390, 760).setIsMobile(true).setHasTouch(true));
        submitLogin(guest, "guest", "Create account");
        assertThat(editor.getByText("Your boards")).isVisible();
        assertThat(guest.getByText("Your boards")).isVisible();

        enter(owner.getByLabel("New board"), "Spring release");
        for (String title : List.of("Write the release notes", "Test on phones", "Use a <dialog> for cards")) {
            addCard(owner, "To do", title);
        }
        board = owner.url().substring(owner.url().indexOf("#/") + 2);
        button(owner, "Share").click();
        enter(owner.getByLabel("Name of the user"), "nobody");
        assertThat(owner.getByRole(AriaRole.ALERT)).hasText("There is no user nobody.");
        share("editor", "editor");
        share("guest", "viewer");
        check(owner, "share");
        button(owner, "Close").click();
        for (Page page : List.of(editor, guest)) {
            page.reload();
            page.getByText("Spring release").click();
            assertCards(page, "To do", "Write the release notes", "Test on phones", "Use a <dialog> for cards");
        }
        assertThat(owner.locator("thalweg-people li")).hasCount(3);
        assertThat(status(guest)).hasText("View only");
        assertThat(guest.getByLabel("New card")).hasCount(0);
    }

    private void dragAndUndo() {
        Locator dragged = card(owner, "Test on phones");
        BoundingBox from = dragged.boundingBox();
        BoundingBox to = column(owner, "Doing").boundingBox();
        owner.mouse().move(from.x + 100, from.y + 20);
        owner.mouse().down();
        owner.mouse().move(from.x + 120, from.y + 20, new Mouse.MoveOptions().setSteps(2));
        awaitAnnouncement(owner, "You have lifted");
        owner.mouse().move(to.x + 100, to.y + 60, new Mouse.MoveOptions().setSteps(4));
        awaitAnnouncement(owner, "You have moved the item from position 2\\s+in list");
        owner.mouse().up();
        assertCards(editor, "Doing", "Test on phones");

        moveWithKeys(editor, card(editor, "Write the release notes"), "ArrowDown");
        assertCards(owner, "To do", "Use a <dialog> for cards", "Write the release notes");
        moveWithKeys(editor, editor.getByLabel("Move Doing"), "ArrowRight");
        assertThat(owner.locator(".column").last()).hasAttribute("aria-label", "Doing");
        enter(owner.getByLabel("New column"), "Later");
        assertThat(column(editor, "Later")).isVisible();

        // Undo reverts only the user's own edits.
        editor.keyboard().press("Control+z");
        assertThat(owner.locator(".column").nth(1)).hasAttribute("aria-label", "Doing");
        button(editor, "Undo").click();
        assertCards(owner, "To do", "Write the release notes", "Use a <dialog> for cards");
        assertCards(owner, "Doing", "Test on phones");
        assertThat(column(owner, "Later")).isVisible();
    }

    private void describeAndAttach() throws IOException {
        card(owner, "Write the release notes").press("Enter");
        description(owner).click();
        for (String words : List.of("Mention ", "offline")) {
            owner.keyboard().type(words);
            owner.keyboard().press("Control+b");
        }
        owner.keyboard().type(" editing.");
        assertThat(card(editor, "Write the release notes").getByLabel("owner")).isVisible();
        card(editor, "Write the release notes").click();
        assertThat(description(editor)).containsText("Mention offline editing.");
        // A click below the text puts the caret at its end, which the editor notices later.
        description(editor).click();
        editor.waitForFunction("document.querySelector('.tiptap').editor.state.selection.from === 25");
        editor.keyboard().type("\n- Thank the testers");
        assertThat(description(owner).getByRole(AriaRole.LISTITEM)).containsText("Thank the testers");
        assertThat(description(owner).locator(".thalweg-caret")).hasCount(1);

        Locator upload = editor.getByLabel("Attach an image");
        upload.setInputFiles(new FilePayload("notes.png", "image/png", "no image".getBytes(UTF_8)));
        assertThat(editor.locator("footer").getByRole(AriaRole.ALERT)).containsText("notes.png is not an image");
        upload.setInputFiles(ROOT.resolve("docs/demo.png"));
        card(guest, "Write the release notes").tap();
        for (Page page : List.of(owner, guest)) {
            awaitImage(page.getByAltText("Image 1"));
        }
        assertThat(description(guest)).hasAttribute("contenteditable", "false");
        check(owner, "card");
        check(guest, "card-phone");
        for (Page page : List.of(owner, guest)) {
            page.keyboard().press("Escape");
            assertThat(page.getByRole(AriaRole.DIALOG)).hasCount(0);
        }
    }

    private void limitAColumn() throws IOException {
        button(editor, "Close").click();
        assertThat(editor.getByLabel("Limit of Doing")).hasCount(0);
        owner.getByLabel("Limit of Doing").selectOption("1");
        assertThat(column(editor, "Doing").locator(".count")).hasText("1 of 1");
        moveWithKeys(editor, card(editor, "Use a <dialog> for cards"), "ArrowRight");
        assertThat(notices(editor)).containsText("“Doing” would have 2 cards, and its limit is 1.");
        for (Page page : List.of(editor, owner)) {
            assertCards(page, "Doing", "Test on phones");
        }
        check(editor, "rule");
        button(editor, "Dismiss").click();
        assertThat(notices(editor)).hasCount(0);
        var refused = request("editor", "boards/" + board + "/cards", "{\"column\": \"Doing\", \"title\": \"More\"}");
        assertThat(refused.statusCode()).isEqualTo(409);
        assertThat(refused.body()).contains("its limit is 1");
        assertRejected("editor", "limits", "Only the owner sets limits.");
        owner.getByLabel("Limit of Doing").selectOption("");
        assertThat(column(editor, "Doing").locator(".count")).hasText("1");
        owner.getByLabel("Limit of Done").selectOption("4");
    }

    private void comment() throws IOException {
        button(owner, "Share").click();
        share("guest", "commenter");
        button(owner, "Close").click();
        assertThat(status(guest)).containsText("Comments only");
        assertThat(guest.getByLabel("New card")).hasCount(0);
        assertRejected("guest", "limits", "You may not edit the part 'limits'");
        assertRejected("guest", "comments", "comment");
        card(guest, NOTES).tap();
        assertThat(description(guest)).hasAttribute("contenteditable", "false");
        addComment(guest, "strong", "Also on <b>phones</b>?");
        assertThat(card(owner, NOTES)).containsText("1 open thread");

        card(editor, NOTES).click();
        assertThat(editor.locator(".thalweg-comment")).hasText("offline");
        assertThat(threadsOf(editor).bodies()).hasText("Also on <b>phones</b>?");
        assertThat(button(editor, "Edit comment")).hasCount(0);
        threadsOf(editor).reply(0, "Yes, everywhere.\n");
        button(guest, "Edit comment").click();
        threadsOf(guest).input().fill("Also on phones?");
        threadsOf(guest).button("Save").click();
        for (Page page : List.of(editor, guest)) {
            assertThat(threadsOf(page).bodies()).hasText(new String[] {"Also on phones?", "Yes, everywhere."});
        }
        select(editor, "li p").fill("And the translators.");
        check(editor, "comments");
        check(guest, "comments-phone");
        button(editor, "Send").click();
        assertThat(threadsOf(guest).threads()).hasCount(2);
        threadsOf(editor).reply(-1, "Half");
        button(guest, "Resolve").last().click();
        assertThat(threadsOf(editor).threads().last()).containsText("Resolved by guest");
        assertThat(threadsOf(editor).input()).hasValue("Half");
        assertThat(threadsOf(editor).input()).isFocused();
        button(editor, "Cancel").click();
        assertThat(editor.locator(".thalweg-comment")).hasText("offline");
        List.of("Resolved 1", "Reopen", "Open 2").forEach(name -> button(editor, name).click());
        assertThat(card(owner, NOTES)).containsText("2 open threads");
        assertThat(threadsOf(guest).threads()).hasCount(2);
        threadsOf(guest).reply(-1, "Ask @ow");
        threadsOf(guest).element().getByRole(AriaRole.OPTION).click();
        guest.keyboard().type("or @nobody?");
        threadsOf(editor).deleteLastComment();
        assertThat(threadsOf(guest).element()).containsText("This thread was deleted.");
        button(guest, "Start a new thread").click();
        assertThat(threadsOf(editor).bodies().last()).hasText("Ask @owner or @nobody?");
        followAMention();
        threadsOf(guest).deleteLastComment();
        assertThat(threadsOf(guest).threads()).hasCount(1);
        button(guest, "Close").click();
    }

    private void followAMention() {
        Page home = owner.context().newPage();
        home.navigate(address);
        Locator mention = notifications(home, 1);
        assertThat(mention).containsText("guest");
        mention.click();
        assertThat(home.getByLabel("Card title")).hasValue(NOTES);
        home.close();
    }

    private void suggest() throws IOException {
        String title = "Build 1.4 has passed";
        button(owner, "Share").click();
        share("guest", "reviewer");
        button(owner, "Close").click();
        assertThat(status(guest)).containsText("Suggestions only");
        assertThat(guest.getByLabel("New card")).hasCount(0);
        card(guest, title).tap();
        assertThat(guest.getByLabel("Suggest changes")).isChecked();
        assertThat(guest.getByLabel("Suggest changes")).isDisabled();
        typeOver(guest, 1, 8, "Sign");
        assertThat(card(owner, title)).containsText("1 suggestion");
        card(editor, title).click();
        editor.getByLabel("Suggest changes").check();
        typeOver(editor, 27, 27, " Soon.");
        for (Page page : List.of(editor, guest)) {
            assertThat(threadsOf(page).bodies()).hasText(new String[] {"Replace Publish with Sign", "Add Soon."});
        }
        assertThat(button(guest, "Accept")).hasCount(0);
        assertThat(button(guest, "Decline")).hasCount(1);
        assertThat(editor.locator(".thalweg-insertion")
                .evaluateAll("all => new Set(all.map((each) => getComputedStyle(each).backgroundImage)).size"))
                .as("the colours of two authors").isEqualTo(2);
        discussSuggestions();
        check(editor, "suggestions");
        check(guest, "suggestions-phone");
        threadsOf(guest).reply(-1, "When?");
        button(editor, "Decline").last().click();
        assertThat(guest.getByText("This suggestion was accepted or declined.")).isVisible();
        assertThat(threadsOf(guest).input()).hasValue("When?");
        button(guest, "Cancel").click();
        button(editor, "Accept").click();
        assertThat(threadsOf(guest).suggestions()).hasCount(0);
        assertThat(description(guest)).containsText("Sign the checksums.");
        assertThat(description(guest)).not().containsText(Pattern.compile("Publish|Soon"));
        // The replies stay as a thread.
        assertThat(threadsOf(guest).bodies()).hasText(new String[] {"Why <b>sign</b>?", "It is safer."});
        button(guest, "Resolve").click();
        acceptAllFormats();
        button(editor, "Close").click();
        button(guest, "Close").click();
        button(owner, "Share").click();
        share("guest", "commenter");
        button(owner, "Close").click();
        assertThat(status(guest)).containsText("Comments only");
    }

    private void discussSuggestions() {
        threadsOf(editor).reply(0, "Why <b>sign</b>?\n");
        assertThat(threadsOf(guest).bodies().nth(1)).hasText("Why <b>sign</b>?");
        threadsOf(guest).reply(0, "It is safer.");
        button(guest, "Send").click();
        editor.reload();
        assertThat(threadsOf(editor).bodies()).containsText(new String[] {"Why <b>sign</b>?", "It is safer."});
        assertThat(threadsOf(editor).threads()).hasCount(0);
        threadsOf(editor).suggestions().first().focus();
        for (String step : List.of("ArrowDown Add", "ArrowUp Replace")) {
            editor.keyboard().press(step.split(" ")[0]);
            assertThat(editor.locator(".thalweg-thread[aria-current]")).containsText(step.split(" ")[1]);
        }
    }

    private void acceptAllFormats() throws IOException {
        selectRange(guest, 1, 5);
        guest.keyboard().press("Control+b");
        selectRange(guest, 6, 9);
        description(guest)
                .evaluate("(element) => { element.editor.commands.setLink({ href: '/keys' }); }");
        guest.keyboard().press("Control+Alt+2");
        assertThat(editor.locator(".thalweg-body > div")).containsText(new String[] {
            "Change Sign the checksums. from paragraph to heading, level 2", "Format Sign as bold",
            "Format the as link /keys"});
        assertThat(guest.getByText("Accept all")).hasCount(0);
        check(editor, "suggested-formats");
        editor.getByText("Accept all").click();
        assertThat(threadsOf(guest).suggestions()).hasCount(0);
        assertThat(description(guest).locator("h2 a")).hasAttribute("href", "/keys");
    }

    /** Selects positions of the open description, and types. */
    private static void typeOver(Page page, int from, int to, String text) {
        selectRange(page, from, to);
        page.keyboard().type(text);
    }

    private static void selectRange(Page page, int from, int to) {
        description(page).evaluate("(element, [from, to]) => { element.editor.view.focus();"
                + " element.editor.commands.setTextSelection({ from, to }); }", List.of(from, to));
    }

    private void restoreAVersion() throws IOException {
        button(owner, "History").click();
        enter(owner.getByLabel("Name of the version"), "Before the review");
        assertThat(owner.locator("thalweg-history")).containsText("Before the review");
        button(owner, "Close").click();
        card(editor, "Build 1.4 has passed").click();
        addComment(editor, "em", "Which algorithm?");
        button(editor, "Close").click();
        card(editor, NOTES).click();
        button(editor, "Delete card").click();
        addCard(editor, "Later", "Celebrate");
        assertCards(owner, "Later", "Celebrate");
        owner.getByLabel("Limit of Done").selectOption("5");
        assertThat(column(editor, "Done").locator(".count")).hasText("1 of 5");

        button(guest, "History").click();
        guest.locator(".thalweg-period > button").first().click();
        assertThat(guest.locator("thalweg-history")).containsText("editor removed “Write the release notes”");
        assertThat(guest.locator(".preview")).containsText("Celebrate");
        guest.getByText("Before the review").click();
        assertThat(guest.locator(".preview")).containsText(NOTES);
        assertThat(button(guest, "Restore this version")).hasCount(0);
        check(guest, "history-phone");
        button(guest, "Close").click();
        button(editor, "History").click();
        editor.getByText("Before the review").click();
        assertThat(editor.locator(".preview")).containsText("Mention offline editing. Thank the testers");
        assertThat(editor.locator(".thalweg-steps li").first()).isVisible();
        check(editor, "history");
        assertThat(editor.locator("thalweg-history")).containsText("created the document");
        button(editor, "Restore this version").click();
        button(editor, "Cancel").click();
        assertCards(guest, "Later", "Celebrate");
        restore(editor);
        assertCards(guest, "To do", NOTES, "Use a <dialog> for cards");
        assertThat(card(guest, "Celebrate")).hasCount(0);
        // Limits and comments stay, also those from after the version.
        assertThat(column(guest, "Done").locator(".count")).hasText("1 of 5");
        assertThat(card(guest, "Build 1.4 has passed")).containsText("1 open thread");
        card(guest, NOTES).tap();
        assertThat(guest.locator(".thalweg-comment")).hasText("offline");
        awaitImage(guest.getByAltText("Image 1"));
        button(guest, "Close").click();
        button(owner, "History").click();
        assertThat(owner.locator("thalweg-history")).containsText("editor restored an earlier version");
        button(owner, "Close").click();
    }

    /** The released sample had neither comments nor limits, and a viewer is the first to open its board. */
    private void openAReleasedBoard() {
        editor.waitForCondition(() -> request("reader", "search?query=blue+river", null).body().contains("the logo"));
        for (String user : List.of("reader", "planner")) {
            button(editor, "Log out").click();
            submitLogin(editor, user, "Log in");
            editor.getByText("Winter release").click();
            card(editor, "Draw the logo").click();
            assertThat(description(editor)).hasText("A blue river.");
            awaitImage(editor.getByAltText("Image 1"));
            if (user.equals("reader")) {
                button(editor, "Close").click();
                editor.getByLabel("All boards").click();
            }
        }
        addComment(editor, "strong", "Or green?");
        button(editor, "Close").click();
        button(editor, "History").click();
        editor.locator(".thalweg-period > [aria-expanded]").last().click();
        restore(editor);
        assertThat(editor.locator(".card")).hasCount(0);
        assertThat(editor.getByRole(AriaRole.ALERT)).hasCount(0);
    }

    private void useTheBackend() throws Exception {
        assertThat(request("guest", "search?query=checksums", null).body()).isEqualTo("[]");
        String card = """
                {"column": "Done", "title": "Build 1.4 has passed", "description": "Publish the *checksums*."}""";
        String cards = "boards/" + board + "/cards";
        assertThat(request("guest", cards, card).statusCode()).isEqualTo(403);
        assertThat(request("editor", cards, card.replace("Done", "Gone")).body()).contains("There is no column Gone.");
        assertThat(request("editor", cards, card).statusCode()).isEqualTo(200);
        assertCards(guest, "Done", "Build 1.4 has passed");
        assertThat(status(owner)).hasText("Saved");
        check(owner, "laptop");
        check(guest, "phone");

        card(owner, "Test on phones").click();
        owner.waitForFileChooser(() -> button(owner, "Picture").click())
                .setFiles(ROOT.resolve("docs/console.png"));
        card(guest, "Test on phones").tap();
        awaitImage(guest.locator(".tiptap [data-attachment=loaded]"));
        button(guest, "Close").click();
        button(owner, "Close").click();
        Map<String, byte[]> files = unzip(owner.waitForDownload(() -> owner.getByText("Export").click()).path());
        assertThat(files).containsOnlyKeys("board.md", "images/1.png", "images/2.png");
        assertThat(files.get("images/2.png")).isEqualTo(Files.readAllBytes(ROOT.resolve("docs/console.png")));
        assertThat(files.get("images/1.png")).isEqualTo(Files.readAllBytes(ROOT.resolve("docs/demo.png")));
        assertThat(new String(files.get("board.md"), UTF_8)).isEqualTo("""
                # Spring release

                ## To do

                ### Write the release notes

                Mention **offline** editing.

                - Thank the testers

                ![Image 1](images/1.png)

                ### Use a \\<dialog\\> for cards

                ## Doing

                ### Test on phones

                ![](images/2.png)

                ## Done

                ### Build 1.4 has passed

                Publish the *checksums*.

                ## Later

                """);
        // The backend learns of edits shortly after they are stored.
        owner.waitForCondition(() -> request("guest", "search?query=checksums", null).body().contains("Build 1.4"));
        owner.getByLabel("All boards").click();
        enter(owner.getByLabel("Search cards"), "CHECKSUMS");
        assertThat(owner.getByLabel("Results").getByRole(AriaRole.LINK)).hasCount(1);
        check(owner, "search");
        owner.getByText("Build 1.4 has passed").click();
        assertThat(description(owner).locator("em")).hasText("checksums");
        button(owner, "Close").click();
        button(editor, "Close").click();
    }

    private void editOffline() {
        assertThat(status(editor)).hasText("Offline");
        // Each user deletes a card that the other one edits.
        card(editor, "Team lunch").click();
        button(editor, "Delete card").click();
        card(owner, "Team lunch").click();
        description(owner).pressSequentially("At noon");
        button(owner, "Close").click();
        card(editor, "Search").click();
        enter(editor.getByLabel("Card title"), "Full search");
        button(editor, "Close").click();
        card(owner, "Search").click();
        button(owner, "Delete card").click();
        addCard(editor, "Later", "Plan the next one");
        card(editor, "Plan the next one").click();
        description(editor).pressSequentially("Written offline");
        editor.getByLabel("Attach an image").setInputFiles(ROOT.resolve("docs/console.png"));
        awaitImage(editor.getByAltText("Image 1"));
        button(editor, "Close").click();
        assertThat(editor.getByRole(AriaRole.DIALOG)).hasCount(0);
        assertThat(status(editor)).hasText("Offline, saved on this device");
        editor.reload();
        assertCards(editor, "Later", "Plan the next one");
        assertThat(editor.getByRole(AriaRole.DIALOG)).hasCount(0);
        assertThat(status(editor)).hasText("Offline, saved on this device");
        // The commenter has the image of another user, and comments, after a reload without the server.
        guest.reload();
        card(guest, NOTES).tap();
        awaitImage(guest.getByAltText("Image 1"));
        addComment(guest, "li p", "Written on the train.");
        button(guest, "Close").click();
        assertThat(status(guest)).containsText("Offline, saved on this device");
        screenshot(editor, "offline");
        // One user deletes the column to which another one adds a card.
        button(editor, "Delete Someday").click();
        addCard(owner, "Someday", "Order <b>cake</b>");
        card(owner, "Order <b>cake</b>").click();
        description(owner).pressSequentially("With lemon");
        button(owner, "Close").click();
        // One user renames the card that another one moves.
        moveWithKeys(editor, card(editor, "Test on phones"), "ArrowRight");
        card(owner, "Test on phones").click();
        enter(owner.getByLabel("Card title"), "Test on tablets");
        button(owner, "Close").click();
        assertThat(status(owner)).hasText("Offline, saved on this device");
        // The login expires while this edit is unsent.
        owner.context().clearCookies();
    }

    private void receiveOfflineEdits() {
        // The deletions arrive before the owner's edits.
        editor.locator("thalweg-people li").first().waitFor();
        assertThat(status(editor)).hasText("Saved");
        submitLogin(owner, "owner", "Log in");
        for (Page page : List.of(owner, editor, guest)) {
            page.locator("thalweg-people li").first().waitFor();
        }
        assertThat(status(editor)).hasText("Saved");
        assertThat(notices(owner).first()).containsText("editor has changed “Full search”");
        assertThat(button(owner, "Keep")).isVisible();
        button(owner, "Remove anyway").click();
        assertThat(card(editor, "Full search")).hasCount(0);
        assertThat(column(guest, "Done")).containsText("Test on tablets");
        assertThat(column(guest, "Doing").locator(".card")).hasCount(0);
        assertThat(card(owner, NOTES)).containsText("2 open threads");
        card(owner, "Plan the next one").click();
        assertThat(description(owner)).hasText("Written offline");
        awaitImage(owner.getByAltText("Image 1"));
        button(owner, "Delete card").click();
        assertThat(card(guest, "Plan the next one")).hasCount(0);
        button(owner, "Undo").click();
        assertCards(guest, "Later", "Plan the next one");
        undoAcrossTheBoardAndADescription();
    }

    private void getWorkBack() throws IOException {
        Locator returned = notices(owner);
        assertThat(returned).containsText(" has deleted what you were editing");
        check(owner, "returned");
        assertThat(status(owner)).hasText("Some changes were not saved");
        owner.reload();
        for (String words : List.of("Team lunch", "At noon", "Order <b>cake</b>", "With lemon")) {
            assertThat(returned).containsText(words);
        }
        button(owner, "Dismiss").click();
        assertThat(returned).hasCount(0);
        assertThat(status(owner)).hasText("Saved");
        assertThat(notices(editor)).hasCount(0);
    }

    private void undoAcrossTheBoardAndADescription() {
        addCard(owner, "Doing", "Mistake");
        card(owner, "Mistake").click();
        card(guest, "Mistake").tap();
        description(owner).pressSequentially("x");
        assertThat(description(guest)).containsText("x");
        button(owner, "Close").click();
        button(owner, "Undo").click();
        assertThat(description(guest)).not().containsText("x");
        card(owner, "Mistake").click();
        description(owner).press("Control+Shift+z");
        assertThat(description(guest)).containsText("x");
        button(guest, "Close").click();
        description(owner).press("Control+z");
        description(owner).press("Control+z");
        assertThat(card(guest, "Mistake")).hasCount(0);
        assertThat(owner.getByRole(AriaRole.DIALOG)).hasCount(0);
    }

    private void changeAccess() throws IOException {
        button(owner, "Share").click();
        share("guest", "editor");
        addCard(guest, "To do", "From the phone");
        assertThat(card(editor, "From the phone")).isVisible();
        guest.emulateMedia(new Page.EmulateMediaOptions().setColorScheme(ColorScheme.DARK));
        check(guest, "phone-dark");
        button(owner, "Remove guest").click();
        assertThat(guest.getByRole(AriaRole.ALERT)).hasText("This board is not shared with you.");
        assertThat(editor.locator("thalweg-people li")).hasCount(2);
        assertThat(request("guest", "boards/" + board + "/export", null).statusCode()).isEqualTo(403);
        assertThat(request("guest", "search?query=checksums", null).body()).isEqualTo("[]");

        editor.getByLabel("All boards").click();
        button(editor, "Log out").click();
        submitLogin(editor, "guest", "Log in");
        assertThat(editor.getByText("Your boards")).isVisible();
        assertThat(editor.getByText("Spring release")).hasCount(0);
    }

    private void share(String name, String role) {
        assertThat(owner.locator("dialog li").last()).containsText("owner");
        owner.getByLabel("Role").selectOption(role.toUpperCase(Locale.ROOT));
        enter(owner.getByLabel("Name of the user"), name);
        assertThat(owner.getByRole(AriaRole.LISTITEM)
                .filter(new Locator.FilterOptions().setHas(owner.getByLabel("Remove " + name)))
                .locator("small")).hasText(role);
        assertThat(owner.getByLabel("Name of the user")).isEmpty();
    }

    /** Writes to a map of the board with the token of a user, but without the page. */
    private void assertRejected(String user, String part, String reason) {
        try (var client = Boards.client(address, user, board)) {
            var type = DocumentType.of(parts -> parts.object(part, SharedMap.TYPE));
            var document = Futures.join(client.openExisting(board, type));
            var rejected = new CompletableFuture<RejectedEdit>();
            document.onRejectedEdit(rejected::complete);
            document.edit(map -> map.set("a/b", JsonValue.of(9)));
            assertThat(Futures.join(rejected).reason()).contains(reason);
        }
    }

    private HttpResponse<String> request(String user, String path, String body) {
        return Boards.request(address, user, path, body);
    }
}
