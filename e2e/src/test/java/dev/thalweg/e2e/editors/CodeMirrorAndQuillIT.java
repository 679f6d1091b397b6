package dev.thalweg.e2e.editors;

import static com.microsoft.playwright.assertions.PlaywrightAssertions.assertThat;

import com.microsoft.playwright.Browser;
import com.microsoft.playwright.Locator;
import com.microsoft.playwright.Page;
import com.microsoft.playwright.TimeoutError;
import dev.thalweg.e2e.support.EditorPages;
import dev.thalweg.e2e.support.Seeds;
import dev.thalweg.e2e.support.StaticServer;
import dev.thalweg.e2e.support.TestBrowser;
import java.io.IOException;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import org.assertj.core.api.Assertions;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/**
 * The bindings of CodeMirror and Quill on both kinds of text. Their pages in {@code e2e/editors} have the same
 * functions, and contain the examples and the random tests.
 */
@Tag("interop")
class CodeMirrorAndQuillIT {
    private static final int SEEDS = Integer.getInteger("thalweg.editors.seeds", Seeds.scaled(1));
    private static final String NAME = "<img src=x onerror=alert(1)>";
    private static final Map<String, StaticServer> HOSTS = new HashMap<>();

    @RegisterExtension
    final TestBrowser browser = new TestBrowser();

    private Page page;

    @AfterAll
    static void stop() {
        HOSTS.values().forEach(StaticServer::close);
        HOSTS.clear();
    }

    private void open(String editor) throws IOException {
        if (!HOSTS.containsKey(editor)) {
            HOSTS.put(editor, EditorPages.serve(editor));
        }
        page = browser.visit(HOSTS.get(editor).address("/" + editor + ".html"), new Browser.NewContextOptions());
        page.waitForFunction("() => globalThis.tests");
    }

    private Object call(String function, Object... arguments) {
        return page.evaluate("([name, values]) => tests[name](...values)", List.of(function, List.of(arguments)));
    }

    @ParameterizedTest
    @CsvSource({"codemirror", "quill"})
    @Tag("random")
    void examplesAndRandomEditsOfThreeEditors(String editor) throws IOException {
        open(editor);
        for (String kind : List.of("local", "string")) {
            Assertions.assertThat(call("examples", kind)).as(kind).isEqualTo(List.of());
            Assertions.assertThat(call("random", kind, SEEDS)).as(kind).isEqualTo(List.of());
        }
    }

    @ParameterizedTest
    @CsvSource({"input", "textarea"})
    void theControlsOfFormsCatchUpLikeEditors(String control) throws IOException {
        open("controls");
        Assertions.assertThat(call("examples", control)).isEqualTo(List.of());
    }

    @ParameterizedTest
    @CsvSource({"codemirror,local", "codemirror,string", "quill,local", "quill,string"})
    void usersTypeComposeAndPaste(String editor, String kind) throws IOException {
        open(editor);
        String id = "editors-" + UUID.randomUUID();
        call("join", kind, browser.server().address(""), id, NAME, "ada");
        call("join", kind, browser.server().address(""), id, "Bob", "bob");
        Locator ada = page.locator("#ada [contenteditable=true]");
        Locator bob = page.locator("#bob");

        ada.click();
        page.keyboard().type("one twoo");
        press("Backspace", "ArrowLeft", "ArrowLeft", "ArrowLeft", "Enter");
        bothShow("one \ntwo");
        caretAt(5);
        assertThat(bob.locator(".thalweg-caret-name")).hasText(NAME);
        call("type", "bob", 0, "B ");
        bothShow("B one \ntwo");
        caretAt(7);
        press("Shift+End");
        assertThat(bob.locator(".thalweg-selection")).hasCount(1);
        caretAt(10);

        // The number of undo steps depends on the pauses between the keys.
        for (int i = 0; i < 10; i++) {
            press("Control+z");
        }
        bothShow("B ");
        for (int i = 0; i < 10; i++) {
            press("Control+Shift+Z");
        }
        bothShow("B one \ntwo");

        press("Control+End");
        EditorPages.compose(page, "に");
        call("type", "bob", 8, "\n");
        call("synced", "bob");
        // Ada looks at the candidates for so long that her text takes Bob's edit.
        page.waitForFunction("() => tests.shown()[1] === tests.shown()[3]");
        EditorPages.compose(page, "にほ");
        EditorPages.commit(page, "日本");
        bothShow("B one \nt\nwo日本");

        // A program's edit is not held back, like that of another user after a long composition.
        EditorPages.compose(page, "ご");
        call("store", "ada", "wo", "\n");
        EditorPages.commit(page, "語");
        bothShow("B one \nt\n\nwo日本語");

        ada.evaluate("(element, text) => { const data = new DataTransfer(); data.setData('text/plain', text);"
                + "element.dispatchEvent(new ClipboardEvent('paste', { clipboardData: data, bubbles: true,"
                + " cancelable: true })); }", "😀\r\nx\uFFFC");
        page.keyboard().type("!");
        bothShow("B one \nt\n\nwo日本語😀\nx!");

        call("leave", "ada");
        assertThat(bob.locator(".thalweg-caret")).hasCount(0);
    }

    @Test
    void quillsCaretPassesPlaceholders() throws IOException {
        open("quill");
        call("openPlaceholders");
        page.keyboard().type("a");
        // Past the mention, the line break, the end of the line, and the rule.
        for (String key : List.of("b", "c")) {
            press("ArrowRight", key);
        }
        press("ArrowRight", "ArrowRight");
        page.keyboard().type("de");
        Assertions.assertThat(call("storedText")).isEqualTo("\uFFFCa\uFFFCb\u2028c\n\uFFFC\n\uFFFCde\n");
        for (int i = 0; i < 7; i++) {
            press("Backspace");
        }
        Assertions.assertThat(call("storedText")).isEqualTo("\uFFFCa\uFFFCb\n");
    }

    private void press(String... keys) {
        for (String key : keys) {
            page.keyboard().press(key);
        }
    }

    /* Waits for both editors and both texts. */
    private void bothShow(String text) {
        try {
            page.waitForFunction("text => tests.shown().every(shown => shown === text)", text);
        } catch (TimeoutError e) {
            throw new AssertionError("expected " + text + ", but editors and texts have " + call("shown"), e);
        }
    }

    private void caretAt(int position) {
        page.waitForFunction("position => tests.caret('bob') === position", position);
    }
}
