package dev.thalweg.e2e.editors;

import static com.microsoft.playwright.assertions.PlaywrightAssertions.assertThat;
import static org.assertj.core.api.Assertions.assertThat;

import com.microsoft.playwright.Locator;
import com.microsoft.playwright.options.BoundingBox;
import java.io.IOException;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Rows with the ids, forms and hidden inputs of ordinary pages. */
@Tag("interop")
class RowMarkupIT extends SavingForms {
    private void showTwoRows(String row, String rest) throws IOException {
        show("<form method=dialog><ul data-rows=lines><template><li>%s</li></template></ul>%s</form>".formatted(row,
                rest));
        ada.evaluate("void order.lines.push({ article: 'axe', count: 2 })");
        awaitSaved();
    }

    private Locator inRow(int index, String selector) {
        return ada.locator("[data-rows] > li").nth(index).locator(selector);
    }

    private static List<String> lines(Order order) {
        return order.lines().stream().map(line -> line.count() + " " + line.article()).toList();
    }

    private List<String> warnings() {
        return browser.console().stream().filter(line -> line.startsWith("warning")).toList();
    }

    @Test
    void aLabelActivatesAndNamesTheControlOfItsRow() throws IOException {
        showTwoRows("""
                <input type=checkbox id=dozen name=count value=12>
                <label for=dozen><b>Dozen</b> of <span></span> <a href="#sizes">sizes</a></label>
                <label for=text id=caption>Article</label> <input id=text name=article>""",
                "<label for=text>Title</label> <input id=text name=title>");
        inRow(1, "a").click();
        assertThat(inRow(1, "#dozen")).not().isChecked();
        inRow(1, "b").click();
        awaitStored(RowMarkupIT::lines, List.of("1 saw", "12 axe"));
        inRow(1, "#caption").click();
        assertThat(inRow(1, "#text")).isFocused();
        ada.click("form > label");
        assertThat(field("title")).isFocused();

        for (int row = 0; row < 2; row++) {
            assertThat(inRow(row, "#dozen")).hasAccessibleName("Dozen of sizes");
            assertThat(inRow(row, "#text")).hasAccessibleName("Article");
        }
        assertThat(field("title")).hasAccessibleName("Title");
        assertThat(warnings()).isEmpty();
    }

    @Test
    void theConsoleWarnsOnceOfAnotherReferenceToARepeatedId() throws IOException {
        showTwoRows("<button type=button data-bs-target=#more>More</button><p id=more>Details</p>", "");
        ada.evaluate("order.lines.push({ article: 'awl', count: 3 }), new Promise((resolve) => setTimeout(resolve))");
        ada.waitForCondition(() -> !warnings().isEmpty());
        assertThat(warnings()).singleElement().asString().contains("data-bs-target=\"#more\" refers to the first row");
    }

    @Test
    void saveAndResetCoverOnlyTheFormInsideARow() throws IOException {
        showTwoRows("""
                <input name=count aria-label=Count><form method=dialog><input name=article aria-label=Article>
                <button data-thalweg-save>Save</button> <button type=reset>Reset</button></form>""", "");
        enter(inRow(1, "[name=count]"), "5");
        awaitStored(RowMarkupIT::lines, List.of("1 saw", "5 axe"));

        type(inRow(0, "[name=article]"), "file");
        type(inRow(1, "[name=count]"), "many");
        type(inRow(1, "[name=article]"), "adze");
        inRow(1, "[type=reset]").click();
        assertThat(inRow(1, "[name=article]")).hasValue("axe");
        assertThat(inRow(1, "[name=count]")).hasValue("many");
        inRow(0, "[data-thalweg-save]").click();
        awaitStored(RowMarkupIT::lines, List.of("1 file", "5 axe"));
    }

    @Test
    void theDialogOfARowLeavesAloneWhatWaitsForTheOuterSaveButton() throws IOException {
        showTwoRows("""
                <button type=button onclick="this.nextElementSibling.showModal()">Edit</button>
                <dialog><form method=dialog><input name=article aria-label=Article>
                <button data-thalweg-save>Apply</button> <button formnovalidate>Cancel</button></form></dialog>""",
                "<input name=title aria-label=Title> <button data-thalweg-save>Save</button>");
        type(field("title"), "Spades");
        button("Edit").first().click();
        type(inRow(0, "input"), "file");
        button("Cancel").click();
        button("Edit").last().click();
        enter(inRow(1, "input"), "adze");
        assertThat(inRow(1, "dialog")).isHidden();
        assertThat(written()).startsWith("Tools,");

        button("Save").click();
        awaitStored(order -> order.title() + lines(order), "Spades[1 saw, 2 adze]");
        awaitSaved();
    }

    @Test
    void addResetsTheInputsOfAnAutocompleteAndARejectionFillsThemAgain() throws IOException {
        showTwoRows("<output name=article></output>", """
                <p data-new-row=lines><input id=search oninput="this.nextElementSibling.value = this.value.toUpperCase()">
                <input type=hidden name=article value=none data-thalweg-bound> <input name=count value=1>
                <button type=button data-add=lines>Add</button></p>""");
        Locator search = ada.locator("#search");
        Locator hidden = ada.locator("[type=hidden]");
        type(search, "#7");
        button("Add").click();
        assertThat(errors()).hasText("No number signs");
        assertThat(search).hasValue("#7");
        assertThat(hidden).hasValue("#7");

        type(search, "awl");
        button("Add").click();
        awaitStored(RowMarkupIT::lines, List.of("1 saw", "2 axe", "1 AWL"));
        assertThat(search).hasValue("");
        assertThat(hidden).hasValue("none");
        awaitSaved();
    }

    @Test
    void theStatusLeavesItsNeighbourUnderThePointerDuringAClick() throws IOException {
        show("<form>" + FIELDS + "</form>");
        ada.evaluate(
                """
                document.querySelector("thalweg-status").insertAdjacentHTML("afterend", "<a href='#left' id=leave>Log out</a>")""");
        Locator status = ada.locator("thalweg-status");
        type(field("title"), "Spades");
        assertThat(status).hasAttribute("data-thalweg-state", "unsaved");
        // The write and the status follow in the task of the press, or in the next one.
        ada.evaluate(
                """
                addEventListener("focusout", () => setTimeout(() => (globalThis.pressed = [order.title, leave.offsetLeft].join())))""");
        Object before = ada.evaluate("leave.offsetLeft");
        BoundingBox link = ada.locator("#leave").boundingBox();
        ada.mouse().move(link.x + link.width - 2, link.y + link.height / 2);
        ada.mouse().down();
        assertThat(ada.waitForFunction("globalThis.pressed").jsonValue()).isEqualTo("Spades," + before);
        ada.mouse().up();
        awaitSaved();
        assertThat(ada.evaluate("leave.offsetLeft")).isNotEqualTo(before);
    }
}
