package dev.thalweg.e2e.editors;

import static com.microsoft.playwright.assertions.PlaywrightAssertions.assertThat;
import static org.junit.jupiter.api.Assertions.assertEquals;

import com.microsoft.playwright.Browser;
import com.microsoft.playwright.Keyboard;
import com.microsoft.playwright.Page;
import com.microsoft.playwright.TimeoutError;
import dev.thalweg.e2e.support.EditorPages;
import dev.thalweg.e2e.support.StaticServer;
import dev.thalweg.e2e.support.TestBrowser;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** The bindings of ProseMirror and Tiptap: their merge results in Node.js, and keys and input methods in a browser. */
@Tag("interop")
class ProseMirrorIT {
    private static StaticServer pages;

    @RegisterExtension
    final TestBrowser browser = new TestBrowser();

    private Page page;

    @BeforeAll
    static void bundle() throws IOException {
        pages = EditorPages.serve("prosemirror");
    }

    @AfterAll
    static void stop() {
        if (pages != null) {
            pages.close();
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {
        "scenarios", "merging", "reading", "prosemirror", "cursors", "errors", "table-keys", "table-faults", "links"
    })
    void inNode(String test) throws IOException {
        EditorPages.runInNode(test);
    }

    private void start(String binding, String kind, String html) {
        page = browser.visit(pages.address("/prosemirror.html"), new Browser.NewContextOptions());
        page.evaluate("options => start(options)",
                Map.of("url", browser.server().address(""), "binding", binding, "kind", kind, "html", html));
    }

    private void awaitDocument(String content) {
        String expected = "doc(" + content.replace('\'', '"') + ")";
        try {
            page.waitForFunction("expected => shown() === expected", expected);
        } catch (TimeoutError e) {
            assertEquals(expected, page.evaluate("shown()"));
        }
    }

    /* The editor learns of a selection that the browser has moved only by a later event. */
    private void select(int anchor, int head) {
        page.evaluate("""
                ([anchor, head]) => {
                    const { view } = ada.editor;
                    view.focus();
                    const { tr, selection } = view.state;
                    view.dispatch(tr.setSelection(selection.constructor.create(tr.doc, anchor, head)));
                }""", List.of(anchor, head));
    }

    @Test
    void inputAfterTheDeletionOfItsRowGetsANewRow() {
        start("tiptap", "SharedString", "<table><tr><td>40<tr><td>7</table><p>End</p>");
        String content = "table(tableRow(tableCell(paragraph('40')))%s), paragraph('End')";
        Keyboard keyboard = page.keyboard();
        select(12, 13);
        keyboard.press("Control+c");
        Runnable deleteRow = () -> {
            page.evaluate("bob.editor.chain().setTextSelection(12).deleteRow().run()");
            awaitDocument(content.formatted(""));
        };
        Runnable compose = () -> {
            EditorPages.pressProcessKey(page);
            EditorPages.compose(page, "な");
            EditorPages.compose(page, "なな");
            EditorPages.commit(page, "7");
        };
        for (Runnable input : List.<Runnable>of(() -> keyboard.type("7"), () -> keyboard.insertText("7"),
                () -> keyboard.press("Control+v"), compose)) {
            deleteRow.run();
            keyboard.press("Backspace");
            input.run();
            awaitDocument(content.formatted(", tableRow(tableCell(paragraph('7')))"));
        }

        deleteRow.run();
        keyboard.press("End");
        keyboard.type("0");
        awaitDocument(content.formatted("").replace("40", "400"));
    }

    @ParameterizedTest
    @CsvSource({"prosemirror, SharedString", "tiptap, TextDocument"})
    void keysInputMethodsAndCursors(String binding, String kind) {
        start(binding, kind, "<p>one</p>");
        awaitDocument("paragraph('one')");
        Keyboard keyboard = page.keyboard();

        select(4, 4);
        keyboard.type(" twoo");
        keyboard.press("Backspace");
        keyboard.press("Enter");
        keyboard.type("six");
        awaitDocument("paragraph('one two'), paragraph('six')");
        assertEquals(0, page.evaluate("bob.writes"));

        select(1, 4);
        assertThat(page.locator("#bob .thalweg-selection")).hasText("one");
        assertThat(page.locator("#bob .thalweg-caret-name")).hasText("<i>ada</i>");
        assertThat(page.locator("#ada .thalweg-caret")).hasCount(0);

        // Bob splits and retypes the paragraph in which Ada is composing a word.
        select(8, 8);
        EditorPages.compose(page, "に");
        awaitDocument("paragraph('one twoに'), paragraph('six')");
        page.evaluate("""
                () => {
                    const { view } = bob.editor;
                    view.dispatch(view.state.tr.split(5).setBlockType(8, 8, view.state.schema.nodes.heading));
                    return bob.synced();
                }""");
        // Ada looks at the candidates for so long that her text takes Bob's edit.
        page.waitForFunction("() => ada.text.length === bob.text.length");
        EditorPages.compose(page, "にほ");
        EditorPages.commit(page, "日本");
        awaitDocument("paragraph('one '), heading('two日本'), paragraph('six')");
        keyboard.type("!");
        awaitDocument("paragraph('one '), heading('two日本!'), paragraph('six')");

        // How many steps there are depends on the pauses between the keys.
        for (int i = 0; i < 16; i++) {
            keyboard.press("Control+z");
        }
        awaitDocument("paragraph('one'), heading");
        for (int i = 0; i < 16; i++) {
            keyboard.press("Control+y");
        }
        page.waitForFunction(
                "() => !shown().includes(' but ') && shown().includes('two日本!') && shown().includes('six')");

        page.evaluate("() => { ada.editor.destroy(); ada.open(true); ada.writes = 0; }");
        assertThat(page.locator("#bob .thalweg-caret")).hasCount(0);
        assertThat(page.locator("#ada .ProseMirror")).hasAttribute("contenteditable", "false");
        assertThat(page.locator("#ada .ProseMirror")).containsText("two日本!");
    }

    @ParameterizedTest
    @CsvSource({"prosemirror, '', 0", "tiptap, '', 0", "tiptap, old, 0", "tiptap, old, 3"})
    void keysReachACodeBlockThatBeginsWithTheCaretOfAnotherUser(String binding, String code, int selected) {
        start(binding, "SharedString", "<pre><code>" + code + "</code></pre><p>end</p>");
        selectAtBobsCaret(selected);

        page.keyboard().type("new");

        page.waitForFunction("expected => bob.editor.view.state.doc.firstChild.textContent === expected",
                "new" + code.substring(selected));
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void aCompositionReplacesASelectionThatBeginsAtTheCaretOfAnotherUser(boolean all) {
        start("tiptap", "SharedString", all ? "<p>old</p><p>end</p>" : "<p>old</p>");
        selectAtBobsCaret(3);
        if (all) {
            page.keyboard().press("Control+a");
        }

        EditorPages.compose(page, "に");
        EditorPages.compose(page, "にほ");
        EditorPages.commit(page, "日本");

        awaitDocument("paragraph('日本')");
    }

    @ParameterizedTest
    @CsvSource({"4, true", "7, true", "7, false"})
    void aCompositionReplacesALineBesideTheCaretOfAnotherUser(int caret, boolean key) {
        start("tiptap", "SharedString", "<p>ab<br>old<br>cd</p>");
        page.waitForFunction("() => !shown().includes(' but ')");
        page.evaluate("caret => void bob.editor.chain().focus().setTextSelection(caret).run()", caret);
        page.waitForFunction("""
                caret => [...document.querySelectorAll('#ada .thalweg-caret')]
                    .some((each) => ada.editor.view.posAtDOM(each, 0) === caret)""", caret);
        select(4, 7);

        if (key) {
            EditorPages.pressProcessKey(page);
        }
        EditorPages.compose(page, "n");
        EditorPages.compose(page, "ni");
        EditorPages.commit(page, "你");

        page.waitForFunction("bob.editor.view.state.doc.textContent === 'ab你cd'");
        assertThat(page.locator("#ada .thalweg-caret")).hasCount(1);
    }

    private void selectAtBobsCaret(int length) {
        page.waitForFunction("() => !shown().includes(' but ')");
        page.evaluate("bob.editor.view.focus()");
        assertThat(page.locator("#ada .thalweg-caret")).hasCount(1);
        select(1, 1 + length);
        assertEquals(1, page.evaluate("ada.editor.view.posAtDOM(document.querySelector('#ada .thalweg-caret'), 0)"));
    }

    @Test
    void theCaretReturnsWithItsText() {
        start("tiptap", "SharedString", "<p>low tide</p>");
        select(7, 7);
        page.evaluate("bob.editor.commands.deleteRange({ from: 2, to: 9 })");
        awaitDocument("paragraph('l')");
        page.evaluate("bob.editor.commands.undo()");
        awaitDocument("paragraph('low tide')");

        page.keyboard().type("-");
        awaitDocument("paragraph('low ti-de')");
    }

    @Test
    void extensionsOfTiptap() {
        start("tiptap", "SharedString", "<div><p>one</p></div><pre><code>last</code></pre>");
        Keyboard keyboard = page.keyboard();

        // The extension TrailingNode adds its paragraph only after an edit of this user.
        page.locator("#bob p").click();
        select(4, 4);
        assertThat(page.locator("#bob .thalweg-caret")).hasCount(1);
        assertEquals(0, page.evaluate("ada.writes + bob.writes"));

        keyboard.press("Enter");
        keyboard.type("- tent");
        keyboard.press("Enter");
        keyboard.press("Tab");
        keyboard.press("Control+b");
        keyboard.type("pegs");
        String list = "bulletList(listItem(paragraph('tent'), bulletList(listItem(paragraph(bold('pegs'))))))";
        awaitDocument("paragraph('one'), " + list + ", codeBlock('last'), paragraph");

        select(1, 4);
        page.evaluate("html => { ada.editor.view.pasteHTML(html); }",
                "<table><tr><td>a\uFFFC</td><td><a href='/b'>b</a></td></tr></table>");
        page.waitForFunction("() => !shown().includes(' but ') && shown().includes('tableRow')");
        assertThat(page.locator("#bob td")).hasText(new String[] {"a", "b"});
        assertEquals(0, page.evaluate("bob.writes"));
        assertEquals(true, page.evaluate("ada.editor.can().undo() && ada.editor.commands.undo()"));
        assertThat(page.locator("#bob td")).hasCount(0);
    }
}
