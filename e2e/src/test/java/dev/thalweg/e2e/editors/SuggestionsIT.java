package dev.thalweg.e2e.editors;

import static org.assertj.core.api.Assertions.assertThat;

import com.microsoft.playwright.Browser;
import com.microsoft.playwright.Mouse;
import com.microsoft.playwright.Page;
import com.microsoft.playwright.TimeoutError;
import dev.thalweg.dds.string.SharedString;
import dev.thalweg.e2e.support.EditorPages;
import dev.thalweg.e2e.support.Seeds;
import dev.thalweg.e2e.support.StaticServer;
import dev.thalweg.e2e.support.TestBrowser;
import dev.thalweg.embedded.EmbeddedService;
import dev.thalweg.json.JsonObject;
import dev.thalweg.json.JsonValue;
import dev.thalweg.jvm.SharedDocument;
import dev.thalweg.jvm.TokenIssuer;
import dev.thalweg.jvm.comments.Comments;
import dev.thalweg.protocol.Scopes;
import dev.thalweg.richtext.RichTexts;
import dev.thalweg.schema.DocumentType;
import java.io.IOException;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** {@code thalweg/suggestions}: all commands in Node.js, and an editor and a reviewer in browsers. */
@Tag("interop")
class SuggestionsIT {
    private static final String TENANT = "tinylicious";
    private static final String KEY = "a key for tests, with at least 32 bytes";
    private static final String LEASE = """
            The rent is due on Monday.

            Pets are never allowed.

            Two keys are provided. Copies cost extra.

            Tea is free.

            | Room | Size |
            | --- | --- |
            | Attic | 12 |

            Signed in May.
            """;
    private static final DocumentType<Lease> TYPE = DocumentType
            .of(parts -> new Lease(parts.object("body", SharedString.TYPE), Comments.in(parts, "comments")));

    private record Lease(SharedString body, Comments comments) {}

    @RegisterExtension
    final TestBrowser browser = new TestBrowser();

    @ParameterizedTest
    @ValueSource(strings = {
        "suggestions", "suggestions-editing", "suggestions-review", "suggestions-keys", "extensions", "undone-cells",
        "suggestions-countering", "suggestions-undo", "cells",
        "catching-up", "counter-offers", "imported-text"
    })
    void inNode(String test) throws IOException {
        EditorPages.runInNode(test);
    }

    @Test
    @Tag("random")
    void randomCommandsInNode() throws IOException {
        EditorPages.runInNode("suggestions-random");
    }

    /** The sessions of {@link #randomSessionsWithRealKeys} in jsdom. */
    @Test
    @Tag("deep")
    void randomSessionsInNode() throws IOException {
        EditorPages.runInNode("review-random");
    }

    @Test
    @Tag("random")
    void randomSessionsWithRealKeys() throws IOException {
        try (StaticServer pages = EditorPages.serve("review")) {
            Page page = browser.visit(pages.address("/review.html"),
                    new Browser.NewContextOptions().setViewportSize(800, 1200));
            for (int seed = 1; seed <= Integer.getInteger("thalweg.review.seeds", Seeds.scaled(1)); seed++) {
                Object command = page.evaluate("seed => start(seed)", seed);
                while (perform(page, (List<?>) command)) {
                    command = page.evaluate("() => next()");
                }
            }
        }
    }

    /* Returns whether the session goes on. */
    private static boolean perform(Page page, List<?> command) {
        String argument = (String) command.get(1);
        switch ((String) command.get(0)) {
            case "type" -> page.keyboard().type(argument);
            case "press" -> page.keyboard().press(argument);
            case "drag" -> {
                double[] points = Arrays.stream(argument.split(" ")).mapToDouble(Double::parseDouble).toArray();
                page.mouse().move(points[0], points[1]);
                page.mouse().down();
                page.mouse().move(points[2], points[3], new Mouse.MoveOptions().setSteps(4));
                page.mouse().up();
            }
            case "done" -> {
                return false;
            }
            default -> throw new AssertionError(argument);
        }
        return true;
    }

    @Test
    void anEditorAndAReviewer() throws Exception {
        try (StaticServer pages = EditorPages.serve("suggestions");
                EmbeddedService service = EmbeddedService.builder().inMemory().tenant(TENANT, KEY).port(0)
                        .rule(Comments.rule("comments", id -> true)).start()) {
            service.client("backend")
                    .open("lease", TYPE, lease -> RichTexts.setMarkdown(lease.body().collaborative(), LEASE)).join()
                    .close();
            String original = markdown(service);
            Browser.NewContextOptions size = new Browser.NewContextOptions().setViewportSize(1000, 620);
            Page ada = browser.visit(pages.address("/suggestions.html"), size);
            Page bob = browser.visit(pages.address("/suggestions.html"), size);
            open(service, ada, "Ada", false);
            open(service, bob, "Bob", false);
            assertThat(bob.locator("label input").isChecked()).isTrue();

            String suggested = suggestWithKeys(ada, bob);

            // Without a connection, also after loading the page again.
            bob.evaluate("() => container.disconnect()");
            select(bob, "in |May|");
            bob.keyboard().type("June");
            bob.evaluate("() => container.stored()");
            bob.reload();
            open(service, bob, "Bob", true);
            select(bob, "|Attic");
            bob.evaluate("() => editor.chain().addRowAfter().goToNextCell().goToNextCell().run()");
            bob.keyboard().type("Cellar");
            bob.evaluate("""
                    () => {
                        suggestions.comment(suggestions.list()[0].id, comments, "Pay day");
                        return container.stored();
                    }""");
            bob.reload();
            open(service, bob, "Bob", false);
            suggested += "; Bob: +Cellar¶¶; Bob: -May +June";
            await(suggested, ada, bob);
            ada.evaluate("() => suggestions.comment(suggestions.list()[0].id, comments, 'Agreed')");
            bob.getByText("Ada: Agreed").waitFor();

            // An editor can switch.
            ada.locator("label input").check();
            select(ada, "|Signed");
            ada.keyboard().type("Not ");
            await(suggested.replace("Bob: -May", "Ada: +Not ; Bob: -May"), ada, bob);
            ada.locator("label input").uncheck();
            assertThat(ada.evaluate("highlighted('deletion')"))
                    .isEqualTo("Bob: Monday; Bob: never ; Bob: Tea; Bob: May");
            assertThat(bob.evaluate("highlighted('format')")).isEqualTo("Bob: rent");
            assertThat(markdown(service)).isEqualTo(original);
            screenshot(ada, "suggestions-editor");
            screenshot(bob, "suggestions-reviewer");

            decide(ada, bob);
            screenshot(ada, "suggestions-decided");
            assertThat(markdown(service)).contains("The **rent** is due on Friday.",
                    "Pets are never allowed, if *quiet*.",
                    "\n- Copies cost", "抹茶 is free.", "|Cellar||", "\nSigned in June.");
        }
    }

    /* Returns the list of the suggestions. */
    private static String suggestWithKeys(Page ada, Page bob) {
        select(bob, "|rent|");
        press(bob, "ControlOrMeta+b");
        select(bob, "|Monday|");
        bob.keyboard().type("Fry");
        press(bob, "Backspace");
        bob.keyboard().type("iday");
        // The second Backspace and the first Delete pass struck letters.
        select(bob, "are ne|v|er");
        press(bob, "Backspace", "Backspace", "Backspace");
        press(bob, "Delete", "Delete", "Delete");
        select(bob, "allowed|");
        bob.evaluate("() => editor.view.pasteHTML('<p>, if <i>quiet</i></p>')");
        String words = "Bob: bold; Bob: -Monday +Friday; Bob: -never ; Bob: +, if quiet";
        await(words, ada, bob);

        select(bob, "|Tea");
        press(bob, "Backspace");
        await(words + "; Bob: -¶", ada, bob);
        press(bob, "ControlOrMeta+z");
        await(words, ada, bob);
        select(bob, "provided. |");
        press(bob, "Enter");
        bob.keyboard().type("- ");

        select(bob, "|Tea|");
        for (String draft : List.of("m", "ま", "まっちゃ")) {
            EditorPages.compose(bob, draft);
        }
        EditorPages.commit(bob, "抹茶");
        String all = words + "; Bob: +¶; Bob: -Tea +抹茶";
        await(all, ada, bob);
        bob.waitForFunction("() => highlighted('insertion').endsWith('Bob: 抹茶')");
        return all;
    }

    private static void decide(Page ada, Page bob) {
        assertThat(bob.locator("button:enabled", new Page.LocatorOptions().setHasText("Accept")).count()).isZero();
        assertThat(bob.evaluate("""
                () => {
                    text.insertText(1, "No. ");
                    return container.synced().catch(error => error.status);
                }""")).isEqualTo(403);

        click(ada, "Friday", "Accept");
        click(ada, "Not", "Decline");
        bob.waitForFunction("() => !/Friday|Not/.test(listed())");
        ada.evaluate("() => editor.view.focus()");
        press(ada, "ControlOrMeta+z");
        bob.waitForFunction("() => listed().includes('Ada: +Not')");
        select(ada, "No|t ");
        ada.waitForFunction("() => window.selected.length === 1");
        ada.evaluate("() => editor.commands.declineSuggestion()");
        click(bob, "never", "Decline");
        ada.waitForFunction("() => !listed().includes('never')");

        // The reviewer withdraws a replacement that the editor has accepted meanwhile.
        bob.evaluate("() => container.synced().then(() => container.disconnect())");
        click(bob, "June", "Decline");
        ada.evaluate("() => { suggestions.acceptAll(); return container.synced(); }");
        bob.evaluate("() => container.connect()");
        bob.waitForFunction("() => rejected.length === 2 && editor.getText().includes('Signed in June.')");
        await("", ada, bob);
        assertThat(bob.evaluate("editor.getHTML()")).isEqualTo(ada.evaluate("editor.getHTML()"));
        assertThat(ada.evaluate("rejected")).isEqualTo(List.of());
        assertThat(ada.locator("[data-suggestion]").count()).isZero();
    }

    /* Bob may only suggest and comment. */
    private static void open(EmbeddedService service, Page page, String name, boolean offline) {
        String token = new TokenIssuer(TENANT, KEY).sign("lease",
                JsonObject.of("id", JsonValue.of(name), "name", JsonValue.of(name)),
                name.equals("Bob") ? List.of(Scopes.READ, "part:suggest:body", "part:write:comments") : Scopes.ALL);
        page.evaluate("options => start(options)",
                Map.of("url", service.address(), "token", token, "name", name, "offline", offline));
        if (!offline) {
            page.evaluate("() => container.connected()");
        }
    }

    private static String markdown(EmbeddedService service) {
        try (SharedDocument<Lease> document = service.client("backend").openExisting("lease", TYPE).join()) {
            return document.read(lease -> RichTexts.toMarkdown(lease.body().collaborative()));
        }
    }

    private static void select(Page page, String pattern) {
        page.evaluate("pattern => select(pattern)", pattern);
    }

    private static void press(Page page, String... keys) {
        for (String key : keys) {
            page.keyboard().press(key);
        }
    }

    private static void click(Page page, String words, String button) {
        page.locator("ol > li", new Page.LocatorOptions().setHasText(words)).getByText(button).click();
    }

    private static void await(String suggestions, Page... pages) {
        for (Page page : pages) {
            try {
                page.waitForFunction("expected => listed() === expected", suggestions);
            } catch (TimeoutError e) {
                assertThat(page.evaluate("listed()")).isEqualTo(suggestions);
            }
        }
    }

    private static void screenshot(Page page, String name) {
        page.screenshot(
                new Page.ScreenshotOptions().setPath(TestBrowser.output().resolve("screenshots/" + name + ".png")));
    }
}
