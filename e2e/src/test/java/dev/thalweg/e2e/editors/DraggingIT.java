package dev.thalweg.e2e.editors;

import static org.assertj.core.api.Assertions.assertThat;

import com.microsoft.playwright.Browser;
import com.microsoft.playwright.Mouse;
import com.microsoft.playwright.Page;
import dev.thalweg.e2e.support.EditorPages;
import dev.thalweg.e2e.support.StaticServer;
import dev.thalweg.e2e.support.TestBrowser;
import java.io.IOException;
import java.util.List;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** A user drags the second word of "low tide at noon" with the mouse, and another edits before the drop. */
@Tag("interop")
class DraggingIT {
    private static StaticServer pages;

    @RegisterExtension
    final TestBrowser browser = new TestBrowser();

    private Page page;

    @BeforeAll
    static void bundle() throws IOException {
        pages = EditorPages.serve("dragging");
    }

    @AfterAll
    static void stop() {
        if (pages != null) {
            pages.close();
        }
    }

    @ParameterizedTest
    @CsvSource(textBlock = """
            tiptap,     ti,  0, ck,  low at noon tickde
            codemirror, ti,  0, ck,  low at noon tickde
            textarea,   ti,  0, ck,  low tickde at noon
            tiptap,     low, 5, '',  low at noon
            codemirror, low, 5, '',  low at noon
            textarea,   low, 5, '',  low at noon
            tiptap,     lo,  0, ng,  longw at noon tide
            codemirror, lo,  0, ng,  longw at noon tide
            textarea,   lo,  0, ng,  longw at noon tide
            """)
    void theDropKeepsTheEdit(String editor, String after, int deleted, String inserted, String expected) {
        open(editor);

        drag();
        page.evaluate("edit => editor.edit(...edit)", List.of(after, deleted, inserted));
        drop("editor.point(editor.shown().length)");

        assertThat(page.evaluate("editor.texts()")).isEqualTo(List.of(expected, expected));
    }

    @Test
    void onlyUnchangedTextMovesToAnotherEditor() {
        open("tiptap");
        page.evaluate("openSecond()");

        drag();
        page.evaluate("editor.edit('ti', 0, 'ck')");
        drop("second.point()");
        assertThat(page.evaluate("second.shown()")).isEqualTo("");

        drag();
        page.evaluate("editor.edit('no', 0, 'o')");
        drop("second.point()");
        page.waitForFunction("() => editor.shown() === 'lowde at nooon'");
        assertThat(page.evaluate("second.shown().trim()")).isEqualTo("tick");
    }

    private void open(String editor) {
        page = browser.visit(pages.address("/dragging.html"), new Browser.NewContextOptions());
        page.evaluate("name => start(name)", editor);
    }

    private void drag() {
        page.evaluate("editor.select(3, 8)");
        moveTo("editor.point(5)", 1);
        page.mouse().down();
        // After a larger first step, the editors select text instead.
        moveTo("editor.point(7)", 8);
        page.waitForFunction("() => window.dragging");
    }

    private void drop(String point) {
        moveTo(point, 4);
        page.mouse().up();
        page.waitForFunction("() => !window.dragging");
    }

    private void moveTo(String expression, int steps) {
        List<?> point = (List<?>) page.evaluate(expression);
        page.mouse().move(((Number) point.get(0)).doubleValue(), ((Number) point.get(1)).doubleValue(),
                new Mouse.MoveOptions().setSteps(steps));
    }
}
