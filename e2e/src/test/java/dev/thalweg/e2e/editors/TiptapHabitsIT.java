package dev.thalweg.e2e.editors;

import static com.microsoft.playwright.assertions.PlaywrightAssertions.assertThat;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.microsoft.playwright.Browser;
import com.microsoft.playwright.Locator;
import com.microsoft.playwright.Page;
import dev.thalweg.e2e.support.EditorPages;
import dev.thalweg.e2e.support.StaticServer;
import dev.thalweg.e2e.support.TestBrowser;
import java.io.IOException;
import java.util.List;
import java.util.regex.Pattern;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Tiptap can be unmounted and mounted with Thalweg's extensions, and the stylesheet does not slow it down. */
@Tag("interop")
class TiptapHabitsIT {
    private static final Pattern RESTYLED = Pattern.compile("\"elementCount\":\\s*(\\d+)");
    private static StaticServer pages;

    @RegisterExtension
    final TestBrowser browser = new TestBrowser();

    private Page page;

    @BeforeAll
    static void bundle() throws IOException {
        pages = EditorPages.serve("habits");
    }

    @AfterAll
    static void stop() {
        if (pages != null) {
            pages.close();
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"", "await service.settled();"})
    void undoKeepsItsStepsAndInputMethodsWork(String pause) {
        start("<p>one</p>", "div");
        type(" two");
        awaitText("one two");
        page.evaluate("async () => { ada.editor.unmount(); bob.editor.commands.insertContentAt(1, 'zero '); " + pause
                + " ada.editor.mount(ada.element); }");
        awaitText("zero one two");

        type(" ");
        EditorPages.compose(page, "さ");
        page.evaluate("async () => void (bob.editor.commands.insertContentAt(1, '0'), await bob.container.synced())");
        assertEquals("zero one two さ", page.evaluate("ada.editor.getText()"), "the new element holds remote edits");
        EditorPages.commit(page, "三");
        awaitText("0zero one two 三");
        page.evaluate("async () => { ada.editor.unmount(); " + pause + " ada.editor.mount(ada.element); }");
        page.locator("#ada .tiptap").focus();
        for (int step = 0; step < 3 && (Boolean) page.evaluate("ada.editor.can().undo()"); step++) {
            page.keyboard().press("ControlOrMeta+z");
        }
        awaitText("0zero one");
        page.keyboard().press("ControlOrMeta+y");
        assertThat(page.locator("#bob .tiptap")).containsText("two");
    }

    @Test
    void anUnmountedEditorFollowsTheTextUntilItIsDestroyed() {
        start("<p>one</p>", "div");
        type("!");
        assertThat(page.locator("#bob .thalweg-caret")).hasCount(1);
        page.evaluate("() => void (ada.editor.unmount(), bob.editor.commands.insertContentAt(1, 'zero '))");
        assertThat(page.locator("#bob .thalweg-caret")).hasCount(0);
        awaitText("zero one!");
        page.evaluate("ada.editor.commands.insertContentAt(10, ' two')");
        awaitText("zero one! two");

        page.evaluate("""
                async () => {
                    ada.editor.destroy();
                    bob.editor.commands.insertContentAt(1, "0");
                    await service.settled();
                }""");
        assertEquals("zero one! two", page.evaluate("ada.editor.state.doc.textContent"));
    }

    @Test
    void commentsAndSuggestionsAreUpToDateAfterAMount() {
        start("<p>one two six</p>", "div");
        page.evaluate("bob.editor.chain().setTextSelection({ from: 1, to: 4 }).addComment('Gone').run()");
        assertThat(shown("comment")).hasText("one");
        page.evaluate("""
                async () => {
                    ada.editor.unmount();
                    bob.comments.delete(bob.comments.threads()[0].id);
                    bob.editor.chain().setTextSelection({ from: 5, to: 8 }).addComment("Stays").run();
                    bob.suggestions.suggesting = true;
                    bob.editor.commands.insertContentAt(1, "zero ");
                    await service.settled();
                    ada.editor.mount(ada.element);
                }""");
        assertThat(shown("comment")).hasText("two");
        assertThat(shown("insertion")).hasText("zero");

        page.evaluate("ada.editor.chain().setTextSelection({ from: 14, to: 17 }).addComment('Mine').run()");
        assertThat(page.locator("#bob .thalweg-comment")).hasText(new String[] {"two", "six"});
        page.evaluate("ada.editor.commands.acceptSuggestion(ada.suggestions.list()[0].id)");
        page.evaluate("() => void (ada.suggestions.suggesting = true)");
        type("!");
        assertThat(page.locator("#bob .thalweg-insertion")).hasText("!");
    }

    @ParameterizedTest
    @ValueSource(strings = {"", "await service.settled();", "release(); await arrived();"})
    void anUploadArrivesOnceAndPicturesAreShown(String meanwhile) {
        start("<p>one</p>", "div");
        page.evaluate("upload(ada, 31)");
        assertThat(page.locator("#ada progress")).hasCount(1);
        page.evaluate("""
                async () => {
                    const arrived = () => new Promise((resolve) => bob.editor.on("update", resolve));
                    ada.editor.unmount();
                    %s
                    ada.editor.mount(ada.element);
                    release();
                }""".formatted(meanwhile));
        assertThat(page.locator("#ada img[src]")).hasJSProperty("naturalWidth", 31);
        assertThat(page.locator("#ada progress")).hasCount(0);

        page.evaluate("upload(ada, 32).then(() => release())");
        page.waitForFunction("""
                [...document.querySelectorAll("img[src]")].map((each) => each.naturalWidth).join() === "31,32,31,32"
                """);
    }

    @ParameterizedTest
    @ValueSource(strings = {"div", "thalweg-editor"})
    void enterRestylesOnlyAFewElements(String tag) {
        start("<p>Some words</p>".repeat(300) + "<h2>Notes</h2><ul><li><p>One</p><p>Two</p></li></ul>", tag);
        // WordKit has such a rule. It lets all other selectors for siblings affect the blocks.
        page.addStyleTag(new Page.AddStyleTagOptions().setContent(".tiptap p + h2 { margin-top: 2em }"));
        page.evaluate(
                "() => void (bob.editor.destroy(), ada.editor.view.focus(), ada.editor.commands.setTextSelection(5))");
        String frame = "new Promise((resolve) => requestAnimationFrame(() => setTimeout(resolve)))";
        page.evaluate(frame);
        Browser chromium = page.context().browser();
        chromium.startTracing(page, new Browser.StartTracingOptions().setCategories(List.of("devtools.timeline")));
        page.keyboard().press("Enter");
        page.evaluate(frame);
        int restyled = RESTYLED.matcher(new String(chromium.stopTracing(), UTF_8)).results()
                .mapToInt(each -> Integer.parseInt(each.group(1))).sum();
        assertTrue(restyled > 0 && restyled < 30, restyled + " elements");
    }

    private void start(String html, String tag) {
        page = browser.visit(pages.address("/habits.html"), new Browser.NewContextOptions());
        page.evaluate("([html, tag]) => start(html, tag)", List.of(html, tag));
    }

    /** Types at the end of Ada's editor. */
    private void type(String text) {
        page.evaluate("() => void (ada.editor.view.focus(), ada.editor.commands.setTextSelection(1000))");
        page.keyboard().type(text);
    }

    private Locator shown(String highlight) {
        return page.locator("#ada .thalweg-" + highlight);
    }

    private void awaitText(String text) {
        page.waitForFunction("text => [ada, bob].every(({ editor }) => editor.getText() === text)", text);
    }
}
