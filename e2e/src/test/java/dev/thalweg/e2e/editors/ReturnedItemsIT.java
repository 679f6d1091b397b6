package dev.thalweg.e2e.editors;

import static com.microsoft.playwright.assertions.PlaywrightAssertions.assertThat;
import static org.assertj.core.api.Assertions.assertThat;

import dev.thalweg.e2e.support.DocumentedProgram;
import java.io.IOException;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** What a page learns of the items of returned work, and what they leave out. */
@Tag("interop")
class ReturnedItemsIT extends CompleteForms {
    private static final String CARD = " autocomplete=cc-number data-thalweg-bound";
    private static final String ROWS = """
            <form><ul data-rows="lines"><template><li><input name="article" aria-label="Article"%s>
                <input name="count" aria-label="Count"> <button type="button" data-remove>Remove</button></li></template></ul>
            <p data-new-row="lines"><input name="article" aria-label="New article"%s>
                <input name="count" value="1"> <button type="button" data-add="lines">Add</button></p>%s</form>""";

    @Test
    void theDialogOfTheManualRepeatsARemovalAndShowsARejectedValue() throws IOException {
        String program = DocumentedProgram.partsIn("js").stream()
                .filter(part -> part.page().equals("rejected-edits.md") && part.text().contains("watchReturnedWork"))
                .findFirst().orElseThrow().text();
        assertThat(program.lines()).hasSizeLessThan(16);
        show("<dialog><p></p><button>Again</button><button>Close</button></dialog>");
        ada.evaluate("""
                () => {
                    const [request, dialog] = [container, document.querySelector("dialog")];
                    const [message, again, close] = dialog.children;
                    %s
                }""".formatted(program.replaceFirst("import .*", "")));
        setOnline(false);
        ada.evaluate("order.lines.removeAt(0)");
        store(order -> order.array("lines", Line.class).get(0).set("count", 2));
        setOnline(true);
        assertThat(ada.locator("dialog p")).containsText("has edited what this change would remove");
        assertThat(ada.locator(".thalweg-notice")).hasCount(0);
        button("Again").click();
        awaitStored(Order::lines, List.of());

        ada.evaluate("order.title = 'No. #1'");
        assertThat(ada.locator("dialog p")).hasText("No number signs: No. #1");
        button("Close").click();
        assertThat(ada.locator("dialog")).isHidden();
        awaitSaved();
    }

    @Test
    void aSaveThatRemovesWhatAJobHasEditedNamesNoUser() throws IOException {
        show(ROWS.formatted("", "", "<button data-thalweg-save>Save</button>"));
        setOnline(false);
        button("Remove").click();
        button("Save").click();
        store(order -> order.array("lines", Line.class).get(0).set("count", 2));
        setOnline(true);
        assertThat(errors()).containsText("What you removed was edited in the meantime");
    }

    @Test
    void aNewRowReturnsWithoutItsSecret() throws IOException {
        show(ROWS.formatted(CARD, CARD, ""));
        assertKeepsNoSecret(() -> add(USED + " hunter2"));
        assertThat(labelled("New article")).hasValue(USED + " hunter2");
    }

    @Test
    void soDoesOneIntoWhichThePageHasPutAPassword() throws IOException {
        show(ROWS.formatted(" type=password", " type=password", ""));
        assertKeepsNoSecret(() -> ada.evaluate("order.lines.insertAtEnd({ article: 'used hunter2', count: 1 })"));
    }

    @Test
    void neitherARemovalNorAnotherValueOfItsRowTellsASecret() throws IOException {
        store(order -> order.array("lines", Line.class).get(0).set("article", "hunter2"));
        storeCity(INVALID);
        show(ROWS.formatted(CARD, CARD, ""));
        assertKeepsNoSecret(() -> ada.evaluate("order.lines[0].count = 2"));
        assertKeepsNoSecret(() -> button("Remove").click());
    }

    @Test
    void anUndoAndARedoReturnWithoutTheSecret() throws IOException {
        show("<form><input name=title" + CARD + "></form>");
        ada.evaluate("void (window.undo = new UndoRedoStackManager(container)).track(container.initialObjects.order)");
        for (String secret : List.of("hunter2", "hunter22", "hunter222")) {
            enter(field("title"), secret);
        }
        ada.evaluate("undo.undoOperation()");
        awaitStored(Order::title, "hunter22");
        storeCity(INVALID);
        assertKeepsNoSecret(() -> ada.evaluate("undo.redoOperation()"));
        assertKeepsNoSecret(() -> ada.evaluate("undo.undoOperation()"));
    }

    @Test
    void soDoesAFieldThatAPasswordManagerHasFilled() throws IOException {
        show("password");
        assertKeepsNoSecret(() -> {
            ada.locator("#status").click();
            ada.locator("input").evaluate("""
                    (input) => {
                        Reflect.set(HTMLInputElement.prototype, "value", "#hunter2", input);
                        input.dispatchEvent(new Event("input", { bubbles: true }));
                    }""");
        });
    }

    /* Looks at the tab while an edit is pending, and at everything after its rejection. */
    private void assertKeepsNoSecret(Runnable edit) {
        String look = """
                (dispatchEvent(new Event("pagehide")), dispatchEvent(new Event("pageshow")),
                    JSON.stringify([seen, sessionStorage, document.querySelector("thalweg-status").textContent]))""";
        setOnline(false);
        ada.evaluate("""
                void container.watchReturnedWork((all) => (window.seen = [...window.seen ?? [],
                    ...all.flatMap(({ items }) => items).map(({ edits, target }) => [edits, target])]))""");
        edit.run();
        assertThat(ada.evaluate("window.before = seen.length, container.dirty")).isEqualTo(true);
        assertThat((String) ada.evaluate(look)).doesNotContain("hunter");
        setOnline(true);
        ada.waitForFunction("!container.dirty && seen.length > before");
        assertThat((String) ada.evaluate(look)).doesNotContain("hunter");
    }
}
