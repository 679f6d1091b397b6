package dev.thalweg.e2e.editors;

import static com.microsoft.playwright.assertions.PlaywrightAssertions.assertThat;

import com.microsoft.playwright.Browser;
import com.microsoft.playwright.Page;
import com.microsoft.playwright.TimeoutError;
import com.microsoft.playwright.options.AriaRole;
import dev.thalweg.dds.string.SharedString;
import dev.thalweg.e2e.support.Axe;
import dev.thalweg.e2e.support.EditorPages;
import dev.thalweg.e2e.support.StaticServer;
import dev.thalweg.e2e.support.TestBrowser;
import dev.thalweg.embedded.EmbeddedService;
import dev.thalweg.json.JsonObject;
import dev.thalweg.json.JsonValue;
import dev.thalweg.jvm.TokenIssuer;
import dev.thalweg.protocol.Scopes;
import dev.thalweg.richtext.RichTexts;
import dev.thalweg.schema.DocumentType;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import org.assertj.core.api.Assertions;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/** {@code thalweg/word/tiptap}: all commands in Node.js, and an editor and a reviewer in browsers. */
@Tag("interop")
class ClausesIT {
    private static final String TENANT = "tinylicious";
    private static final String KEY = "a key for tests, with at least 32 bytes";
    private static final DocumentType<SharedString> TYPE = DocumentType
            .of(parts -> parts.object("text", SharedString.TYPE));

    @RegisterExtension
    final TestBrowser browser = new TestBrowser();

    @Test
    void inNode() throws IOException {
        EditorPages.runInNode("clauses");
    }

    @Test
    @Tag("random")
    void randomSessionsInNode() throws IOException {
        EditorPages.runInNode("clauses-random");
    }

    @Test
    void anEditorAndAReviewer() throws Exception {
        try (StaticServer pages = EditorPages.serve("clauses");
                EmbeddedService service = EmbeddedService.builder().inMemory().tenant(TENANT, KEY).port(0).start()) {
            Browser.NewContextOptions size = new Browser.NewContextOptions().setViewportSize(1000, 760);
            Page ada = browser.visit(pages.address("/clauses.html"), size);
            Page bob = browser.visit(pages.address("/clauses.html"), size);
            open(service, ada, "Ada");
            open(service, bob, "Bob");

            press(ada, "|See @|");
            ada.evaluate("() => editor.commands.addComment('Which one?')");
            press(bob, "Rent|", "Enter");
            bob.keyboard().type("Deposit");
            press(bob, "Deposit|", "Tab", "Tab", "Shift+Tab", "Shift+Tab", "End");
            bob.keyboard().type(", see ");
            bob.getByText("Reference").click();
            bob.keyboard().type("pets");
            Axe.findsNothingSerious(bob, "clause picker");
            bob.keyboard().press("Enter");
            bob.keyboard().press("Control+Alt+f");
            bob.keyboard().type("Two rents");
            bob.keyboard().press("Alt+Enter");
            bob.keyboard().type(".");
            await("1. Rent / +2. Deposit, see <3>^1. / 2.1 Pay monthly^2 despite <4> / 3. Pets / 4. Keys"
                    + " / See <3> and <2.1> / +1 Two rents / 2 By transfer", ada, bob);
            assertThat(ada.locator(".thalweg-quote")).hasText("See 3");
            assertThat(ada.locator("thalweg-threads ins").first()).containsText("[clause] Deposit, see [reference 3]");
            Assertions.assertThat(ada.locator(".tiptap").ariaSnapshot()).contains("3. Pets");

            press(ada, "Keys|", "Shift+Home", "Control+x");
            press(ada, "|Pets", "Control+v");
            await("1. Rent / +2. Deposit, see <4>^1. / 2.1 Pay monthly^2 despite <3> / 3. Keys / 4. Pets"
                    + " / See <4> and <2.1> / +1 Two rents / 2 By transfer", ada, bob);
            assertThat(bob.locator(".thalweg-quote")).hasText("See 4");
            assertThat(bob.locator("thalweg-threads ins").first()).containsText("[reference 4]");
            press(bob, "Ke|ys", "Tab");
            assertThat(ada.locator("thalweg-threads")).containsText("clause at level 2");
            ada.screenshot(new Page.ScreenshotOptions()
                    .setPath(TestBrowser.output().resolve("screenshots/clauses.png")));

            ada.evaluate("() => suggestions.declineAll()");
            String declined = "1. Rent / 1.1 Pay monthly^1 despite <2> / 2. Keys / 3. Pets / See <3> and <1.1>"
                    + " / 1 By transfer";
            await(declined, ada, bob);
            bob.reload();
            open(service, bob, "Bob");
            await(declined, bob);
            Assertions.assertThat(service.client("backend")
                    .read("lease", TYPE, text -> RichTexts.toPlainText(text.collaborative())).join())
                    .containsSubsequence("1.1 Pay monthly[1] despite 2", "2. Keys", "See 3 and 1.1", "[1] By transfer");

            ada.locator(".thalweg-note").dblclick();
            ada.keyboard().type("Only ");
            ada.getByRole(AriaRole.BUTTON, new Page.GetByRoleOptions().setName("Go to")).click();
            ada.keyboard().type("!");
            // Quill knows no clauses.
            ada.evaluate("() => quillAfter('Keys')");
            ada.keyboard().type("\nLocks");
            ada.evaluate("() => quillAfter('See')");
            ada.keyboard().type("n");
            await("1. Rent / 1.1 Pay monthly^1! despite <2> / 2. Keys / 3. Locks / 4. Pets / Seen <4> and <1.1>"
                    + " / 1 Only By transfer", ada, bob);
            Assertions.assertThat(List.of(ada.evaluate("problems"), bob.evaluate("problems")))
                    .containsOnly(List.of());
        }
    }

    private static void open(EmbeddedService service, Page page, String name) {
        String token = new TokenIssuer(TENANT, KEY).sign("lease",
                JsonObject.of("id", JsonValue.of(name), "name", JsonValue.of(name)),
                name.equals("Bob") ? List.of(Scopes.READ, "part:suggest:text", "part:write:comments") : Scopes.ALL);
        page.evaluate("options => start(options).then(() => container.connected())",
                Map.of("url", service.address(), "token", token, "name", name, "id", "lease"));
    }

    private static void press(Page page, String pattern, String... keys) {
        page.evaluate("pattern => select(pattern)", pattern);
        for (String key : keys) {
            page.keyboard().press(key);
        }
    }

    private static void await(String expected, Page... pages) {
        for (Page page : pages) {
            try {
                page.waitForFunction("expected => shown() === expected", expected);
            } catch (TimeoutError e) {
                Assertions.assertThat(page.evaluate("shown()")).isEqualTo(expected);
            }
        }
    }
}
