package dev.thalweg.e2e.demo;

import static com.microsoft.playwright.assertions.PlaywrightAssertions.assertThat;
import static org.assertj.core.api.Assertions.assertThat;

import com.microsoft.playwright.Locator;
import dev.thalweg.e2e.support.DemoPage;
import dev.thalweg.e2e.support.EditorPages;
import dev.thalweg.e2e.support.OneTarget;
import dev.thalweg.e2e.support.Snapshot;
import dev.thalweg.e2e.support.TestBrowser;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.params.Parameter;
import org.junit.jupiter.params.ParameterizedClass;

/** The demo's panel of {@code SharedString}: typing, pending characters, cursors, undo, input methods and the race. */
@ParameterizedClass
@OneTarget("wasm-gc")
class StringPanelIT {
    private static final Map<String, String> SEED = Map.of("notice", "The ferry leaves at six.");

    @RegisterExtension
    final TestBrowser browser = new TestBrowser();

    @Parameter
    String target;

    private DemoPage demo;

    @BeforeEach
    void open() {
        demo = browser.open("target=" + target, "");
        demo.converges();
        demo.pick("text");
        demo.converges(SEED);
    }

    private Locator in(String client, String selector) {
        return demo.client(client).root().locator(selector);
    }

    private void showsCaret(String client, String of, int position) {
        demo.shows(shown -> assertThat(in(client, "[data-caret=" + of + "][data-position='" + position + "']").count())
                .as("the cursor of %s at %d", of, position).isOne());
    }

    @Tag("slow")
    @Test
    void typedTextIsPendingUntilItIsSequencedAndCursorsFollowIt() {
        showsCaret("b", "A", 24);
        demo.client("a").toggleLink();
        in("a", "textarea").press("Control+End");
        in("a", "textarea").pressSequentially(" <b>😀");
        in("b", "textarea").press("Control+Home");
        in("b", "textarea").pressSequentially("Today: ");
        assertThat(in("a", ".text-pending")).hasText(" <b>😀");
        assertThat(in("a", ".text-pending")).hasCSS("color", "rgb(189, 0, 115)");
        demo.screenshot("text-pending-" + target);

        demo.client("a").toggleLink();
        demo.converges(Map.of("notice", "Today: The ferry leaves at six. <b>😀"));
        assertThat(in("a", ".text-pending")).hasCount(0);
        assertThat(in("a", "textarea")).hasValue("Today: The ferry leaves at six. <b>😀");
        showsCaret("a", "B", 7);
        showsCaret("b", "A", 37);

        // The remote edit has not moved the caret of B.
        in("b", "textarea").press("Backspace");
        demo.converges(Map.of("notice", "Today:The ferry leaves at six. <b>😀"));
        showsCaret("b", "A", 36);
    }

    /* Edits as a script does, so that the focus stays in the other text area. */
    private void insertAtB(int index, String words) {
        in("b", "textarea").evaluate("""
                (area, [index, words]) => {
                    area.setRangeText(words, index, index, "end");
                    area.dispatchEvent(new Event("input"));
                }""", List.of(index, words));
    }

    @Test
    @Tag("slow")
    void aSelectionKeepsItsWordsAndUndoRevertsOnlyOwnTyping() {
        Locator area = in("a", "textarea");
        area.focus();
        area.evaluate("area => area.setSelectionRange(4, 9, 'backward')");
        insertAtB(4, "last ");
        assertThat(area).hasValue("The last ferry leaves at six.");
        assertThat(area.evaluate("area => [area.selectionStart, area.selectionEnd, area.selectionDirection]"))
                .isEqualTo(List.of(9, 14, "backward"));
        area.page().keyboard().insertText("boat");
        demo.converges(Map.of("notice", "The last boat leaves at six."));
        insertAtB(0, "Today: ");
        assertThat(area).hasValue("Today: The last boat leaves at six.");

        area.press("Control+z");
        demo.converges(Map.of("notice", "Today: The last ferry leaves at six."));
        area.press("Control+Shift+Z");
        demo.converges(Map.of("notice", "Today: The last boat leaves at six."));
        // This is what the browser's menu sends.
        assertThat(area.evaluate(
                "area => area.dispatchEvent(new InputEvent('beforeinput', { inputType: 'historyUndo', cancelable: true }))"))
                .as("whether the browser would undo, too").isEqualTo(false);
        area.pressSequentially("!");
        demo.converges(Map.of("notice", "Today: The last ferry! leaves at six."));
    }

    @Test
    @Tag("slow")
    void aRemoteEditDoesNotEndAComposition() {
        Locator area = in("a", "textarea");
        area.press("Control+End");
        EditorPages.compose(area.page(), "k");
        demo.converges(Map.of("notice", "The ferry leaves at six.k"));
        insertAtB(0, "Today: ");
        demo.converges(Map.of("notice", "Today: The ferry leaves at six.k"));
        EditorPages.compose(area.page(), "かわ");
        demo.converges(Map.of("notice", "Today: The ferry leaves at six.かわ"));
        assertThat(area).hasValue("The ferry leaves at six.かわ");
        area.page().keyboard().insertText("川");
        assertThat(area).hasValue("Today: The ferry leaves at six.川");
        demo.converges(Map.of("notice", "Today: The ferry leaves at six.川"));
        area.press("Control+z");
        demo.converges(Map.of("notice", "Today: The ferry leaves at six."));
    }

    @Test
    @Tag("slow")
    void theLaterInsertionComesFirst() {
        demo.race();
        Snapshot raced = demo.convergesWithResult("A and B edited notice");
        assertThat(raced.log()).anyMatch(line -> line.endsWith("insert \"last \" at 4 · A"))
                .anyMatch(line -> line.endsWith("insert \"slow \" at 4 · B"));
        boolean aWasLater = raced.log().get(0).endsWith("· A");
        demo.converges(Map.of("notice", "The " + (aWasLater ? "last slow" : "slow last") + " ferry leaves at six."));
        showsCaret("b", "A", aWasLater ? 9 : 14);
        demo.screenshot("text-" + target);
        demo.reset();
        demo.converges(SEED);
        assertThat(in("b", "textarea")).hasValue(SEED.get("notice"));
    }
}
