package dev.thalweg.e2e.editors;

import static com.microsoft.playwright.assertions.PlaywrightAssertions.assertThat;
import static org.junit.jupiter.api.Assertions.assertEquals;

import com.microsoft.playwright.Locator;
import java.io.IOException;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Forms with {@code data-thalweg-save}. */
@Tag("interop")
class SaveButtonIT extends SavingForms {
    private static final String BUTTONS = "<button data-thalweg-save>Save</button> <button type=reset>Cancel</button>";
    private static final String ROWS = """
            <ul data-rows="lines"><template><li><input name="article" aria-label="Article">
            <button type="button" data-remove>Remove</button></li></template></ul>""";
    private static final String FORM = "<form>" + FIELDS + ROWS + BUTTONS + "</form>";
    private static final String DIALOG = "<dialog><form method=dialog>" + FIELDS + BUTTONS + "</form></dialog>";
    private static final String UNCHANGED = "Tools,Ulm,false";

    private void awaitSaves(int count) {
        ada.waitForFunction("saves === " + count);
    }

    private void openDialog() {
        ada.evaluate("document.querySelector('dialog').showModal()");
    }

    @Test
    void aSaveThatHasWaitedDoesNotTakeTheFocusFromAnotherControl() throws IOException {
        show("<form><fieldset data-thalweg-save>" + FIELDS + BUTTONS + "</fieldset>" + ROWS + "</form>");
        ada.evaluate("container.disconnect()");
        enter(field("title"), "Spades");
        enter(field("budget"), "x");
        type(field("article"), "ha");
        ada.evaluate("void container.connect()");

        assertThat(button("Save")).not().hasAttribute("aria-busy", "true");
        assertThat(field("article")).isFocused();
        assertEquals("saw", ada.evaluate("order.lines[0].article"));
    }

    @Test
    void changesWaitAndAreOneEdit() throws IOException {
        show(FORM);
        type(field("title"), "Spades");
        field("urgent").check();
        button("Cancel").click();
        assertThat(field("title")).hasValue("Tools");
        assertThat(field("urgent")).not().isChecked();
        awaitSaved();

        // The rule accepts neither of the first two alone.
        ada.evaluate("order.title = 'To Ulm'");
        type(field("title"), "To Bonn");
        type(field("address.city"), "Bonn");
        field("urgent").check();
        editElsewhere("order.budget = '7'");
        assertThat(field("budget")).hasValue("7");
        assertEquals("To Ulm,Ulm,false", written());
        field("title").press("Enter");

        awaitSaves(1);
        awaitStored(order -> List.of(order.title(), order.urgent()), List.of("To Bonn", true));
        assertEquals(List.of(), MISMATCHES);
        awaitSaved();
    }

    @Test
    void aRejectionReturnsAllValuesAndShowsItsReasonOnce() throws IOException {
        show(DIALOG);
        openDialog();
        type(field("budget"), "x");
        field("urgent").check();
        button("Save").click();
        assertThat(field("budget")).isFocused();
        assertEquals(UNCHANGED, written());

        type(field("budget"), "5001");
        button("Save").click();
        assertThat(errors()).hasText(TOO_MUCH);
        assertThat(field("budget")).hasAttribute("aria-invalid", "true");
        assertThat(field("urgent")).isChecked();

        type(field("budget"), "50");
        type(field("title"), "#1");
        button("Save").click();
        assertThat(errors()).hasText("No number signs");
        assertEquals(0, ada.evaluate("saves"));

        enter(field("title"), "First");
        assertThat(ada.locator("dialog")).isHidden();
        awaitStored(order -> order.title() + order.budget().orElse(null) + order.urgent(), "First50true");
        awaitSaved();
    }

    @Test
    void enterAnswersAQuestionWithoutSaving() throws IOException {
        show(FORM);
        type(field("title"), "Spades");
        field("urgent").check();
        editElsewhere("order.title = 'Rakes'");
        assertThat(button("Keep my value")).isVisible();
        button("Save").click();
        assertThat(field("title")).isFocused();

        ada.keyboard().press("Enter");
        assertThat(errors()).hasCount(0);
        assertEquals("Rakes,Ulm,false", written());
        ada.keyboard().press("Enter");
        awaitStored(Order::title, "Spades");
    }

    @Test
    void escapeAnswersAQuestionBeforeItClosesTheDialog() throws IOException {
        show(DIALOG);
        openDialog();
        field("urgent").check();
        type(field("title"), "Spades");
        editElsewhere("order.title = 'Rakes'");
        ada.keyboard().press("Enter");
        assertThat(button("Discard my value")).isVisible();

        ada.keyboard().press("Escape");
        assertThat(field("title")).hasValue("Rakes");
        assertThat(field("title")).isVisible();
        ada.keyboard().press("Escape");
        assertThat(field("urgent")).not().isChecked();
        awaitSaved();
    }

    @Test
    void theRejectionOfAnotherEditIsNotThatOfTheSave() throws IOException {
        show(DIALOG);
        openDialog();
        ada.evaluate("container.disconnect(); order.lines.push({ article: '#', count: 1 })");
        enter(field("title"), "Spades");
        assertThat(button("Save")).hasAttribute("aria-busy", "true");
        ada.evaluate("void container.connect()");

        awaitSaves(1);
        assertThat(ada.locator("dialog")).isHidden();
        awaitStored(Order::title, "Spades");
    }

    @Test
    void aSaveThatIsRejectedAfterClosingGoesToTheStatus() throws IOException {
        show(DIALOG);
        openDialog();
        ada.evaluate("container.disconnect()");
        enter(field("title"), "Spades #2");
        ada.evaluate("""
                () => new Promise((closed) => {
                    document.querySelector("dialog").onclose = closed;
                    document.querySelector("dialog").close();
                }).then(() => void container.connect())""");

        assertThat(ada.locator("thalweg-status")).containsText("No number signs");
        assertThat(field("title")).hasValue("Tools");
        assertEquals(0, ada.evaluate("saves"));
    }

    @Test
    void valuesReturnAfterAReloadWhenTheirDialogOpens() throws IOException {
        show(DIALOG);
        openDialog();
        type(field("title"), "Spades");
        field("address.city").fill("");
        field("urgent").check();
        ada.reload();
        assertEquals(List.of("beforeunload"), dialogs);
        assertThat(ada.locator("thalweg-status")).containsText("Spades");
        assertThat(ada.locator("thalweg-status")).containsText("Open the dialog again");

        openDialog();
        assertThat(errors()).hasCount(3);
        assertEquals(UNCHANGED, written());
        button("Save").click();
        awaitSaves(1);
        assertEquals("Spades,,true", written());
        awaitSaved();
    }

    @Test
    void aRemovalWaitsThroughAReloadAndARejectionAndCanBeUndone() throws IOException {
        show(FORM);
        Locator marked = ada.locator("[data-thalweg-removing]");
        button("Remove").click();
        button("Cancel").click();
        assertThat(marked).hasCount(0);
        button("Remove").click();
        ada.reload();
        assertThat(marked).hasCount(1);

        enter(field("title"), NEEDS_LINES);
        assertThat(errors()).hasText("At least one line");
        assertThat(marked).hasCount(1);
        enter(field("title"), "Empty");
        awaitStored(order -> order.lines().size(), 0);
        button("Undo").click();
        awaitStored(order -> order.lines().size(), 1);
    }

    @Test
    void theInnermostButtonCounts() throws IOException {
        show("""
                <form><input name="title" aria-label="Title">
                <fieldset data-thalweg-save><input name="urgent" type="checkbox" aria-label="Urgent"></fieldset>
                <ul data-rows="lines"><template><li><input name="article" aria-label="Article">%s</li></template></ul>
                </form>""".formatted(BUTTONS));
        field("urgent").check();
        type(field("article"), "axe");
        enter(field("title"), "Spades");
        awaitStored(Order::title, "Spades");
        assertEquals("saw", ada.evaluate("order.lines[0].article"));

        button("Save").click();
        awaitStored(order -> order.lines().getFirst().article(), "axe");
        assertEquals("Spades,Ulm,false", written());
        ada.locator("fieldset")
                .evaluate("(set) => set.insertAdjacentHTML('beforeend', '<button data-thalweg-save>Apply</button>')");
        button("Apply").click();
        awaitStored(Order::urgent, true);
    }

    @Test
    void otherButtonsNeverSave() throws IOException {
        show("<form>" + FIELDS + ROWS + BUTTONS + """
                <textarea name="notes" aria-label="Notes"></textarea> <button type="button" data-add="lines">Add</button>
                <button type="button" data-set="priority" value="HIGH">Hurry</button></form>
                <form action="index.html"><button>Send</button></form>""");
        assertThat(button("Add")).isDisabled();
        ada.waitForCondition(() -> browser.console().toString().contains("\"notes\" is saved with each keystroke"));
        type(field("title"), "Spades");
        button("Hurry").click();
        assertThat(errors()).containsText("has not been sent");
        button("Send").click();
        assertThat(question()).containsText("has not been sent");
        assertEquals("Tools LOW", ada.evaluate("container.synced().then(() => `${order.title} ${order.priority}`)"));
    }

    @Test
    void theValueOfAScriptIsSavedWithTheOthers() throws IOException {
        show("<form>" + FIELDS + BUTTONS
                + "<button type=button onclick=\"form.elements.title.value = 'A-18'\">Next</button></form>");
        button("Next").click();
        assertEquals(UNCHANGED, written());
        button("Save").click();
        awaitStored(Order::title, "A-18");
    }

    @Test
    void theFieldsOfComponentsWait() throws IOException {
        show("components");
        for (String action : List.of("Cancel", "Save")) {
            assertThat(ada.locator("#title")).hasValue("Tools");
            assertThat(ada.locator("#urgent")).not().isChecked();
            type(ada.locator("#title"), "Spades");
            ada.locator("#urgent").check();
            ada.locator("#priority").click();
            ada.locator("[data-value=HIGH]").click();
            assertThat(ada.locator("#priority")).hasText("HIGH");
            assertEquals(UNCHANGED + "LOW", written() + ada.evaluate("order.priority"));
            button(action).click();
        }
        awaitSaves(1);
        assertEquals("Spades,Ulm,trueHIGH", written() + ada.evaluate("order.priority"));
    }
}
