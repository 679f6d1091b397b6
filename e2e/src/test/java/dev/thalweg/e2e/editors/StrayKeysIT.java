package dev.thalweg.e2e.editors;

import static com.microsoft.playwright.assertions.PlaywrightAssertions.assertThat;
import static org.junit.jupiter.api.Assertions.assertEquals;

import com.microsoft.playwright.Dialog;
import com.microsoft.playwright.Locator;
import com.microsoft.playwright.Mouse;
import com.microsoft.playwright.Page;
import com.microsoft.playwright.options.BoundingBox;
import dev.thalweg.e2e.support.Axe;
import dev.thalweg.protocol.Scopes;
import java.io.IOException;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Ada types without looking, while another client, whose order is {@code theirs}, changes the form. */
@Tag("interop")
class StrayKeysIT extends OrderForms {
    private Page ada;

    @ParameterizedTest
    @ValueSource(strings = {"bindForm", "react", "vue", "angular"})
    void anArrivingValueKeepsTheSelection(String binding) throws IOException {
        show(binding);
        control(ada, "title").press("Tab");
        arrive("theirs.budget = '700'", control(ada, "budget"), "700");
        arrive("theirs.budget = '1700'", control(ada, "budget"), "1700");
        keys("450\t\t");
        arrive("theirs.lines[0].count = 28", control(ada, "count").first(), "28");
        keys("6\t");
        awaitLines("saw 6, axe 2, awl 3");
        awaitStored(order -> order.budget().toString(), "Optional[450]");

        control(ada, "title").press("End");
        ada.keyboard().press("ArrowLeft");
        arrive("theirs.title = 'Old Tools for Ulm'", control(ada, "title"), "Old Tools for Ulm");
        keys("-set\n");
        // She may have meant the earlier title, so the careful form asks.
        assertEquals("Old Tools for Ulm", ada.evaluate("order.title"));
        keys("\n");
        awaitStored(Order::title, "Old Tool-sets for Ulm");
    }

    @ParameterizedTest
    @ValueSource(strings = {"bindForm", "react", "indexes", "vue", "angular"})
    void keysForARemovedRowReachNoOtherRow(String binding) throws IOException {
        show(binding);
        type(control(ada, "article").nth(1), "Ham");
        ada.evaluate("theirs.lines.removeAt(1)");
        assertThat(notice()).containsText("This row was removed.");
        keys("mers\t40\t\n");
        assertThat(notice().locator("textarea")).hasValue("Hammers\n40\n\n");
        ada.keyboard().press("Escape");
        assertThat(notice()).hasCount(0);
        assertThat(ada.locator("thalweg-status .thalweg-work")).containsText("Hammers 40");
        awaitLines("saw 1, awl 3");

        // With only the keyboard, she goes on in the row that has followed.
        keys(binding.equals("indexes") ? "\t" : "\tdrill\t\t");
        assertThat(ada.locator("p button").last()).isFocused();
        awaitLines(binding.equals("indexes") ? "saw 1, awl 3" : "saw 1, drill 3");
        ada.evaluate("theirs.lines.removeAt(1)");
        assertThat(notice().locator("textarea")).isFocused();
        control(ada, "article").click();
        assertThat(notice()).hasCount(0);

        ada.locator("p button").press("Enter");
        awaitLines("");
        assertThat(notice()).hasCount(0);
    }

    @Test
    void keysForARemovedRowSurviveAReload() throws IOException {
        show("bindForm");
        control(ada, "article").last().click();
        ada.evaluate("document.forms[0].lang = 'de', theirs.lines.removeAt(2)");
        assertThat(notice()).containsText("Diese Zeile wurde entfernt.");
        Axe.findsNothingSerious(ada, "removed row");
        keys("<b>Pliers");
        ada.onDialog(Dialog::accept);
        ada.reload();
        assertThat(ada.locator("#status")).isVisible();
        ada.evaluate("show('bindForm')");
        assertThat(ada.locator("thalweg-status .thalweg-work")).containsText("<b>Pliers");
    }

    @ParameterizedTest
    @ValueSource(strings = {"bindForm", "react"})
    void aDoubleClickStaysInItsControl(String binding) throws IOException {
        show(binding);
        BoundingBox box = control(ada, "article").last().boundingBox();
        ada.mouse().move(box.x + 8, box.y + box.height / 2);
        ada.mouse().down();
        ada.mouse().up();
        ada.evaluate("theirs.lines.moveToIndex(0, 2)");
        assertThat(control(ada, "article").first()).hasValue("awl");
        ada.mouse().down(new Mouse.DownOptions().setClickCount(2));
        ada.mouse().up(new Mouse.UpOptions().setClickCount(2));
        keys("file\t");
        awaitLines("file 3, saw 1, axe 2");
    }

    private void show(String binding) throws IOException {
        ada = open("keys", "Ada", Scopes.ALL);
        ada.evaluate("theirs.lines.push({ article: 'axe', count: 2 }, { article: 'awl', count: 3 })");
        ada.evaluate("binding => show(binding)", binding);
        assertThat(control(ada, "article").last()).hasValue("awl");
    }

    private void arrive(String edit, Locator control, String value) {
        ada.evaluate(edit);
        assertThat(control).hasValue(value);
    }

    private void keys(String keys) {
        keys.chars().forEach(key -> ada.keyboard().press(key == '\t' ? "Tab" : Character.toString(key)));
    }

    private void awaitLines(String lines) {
        ada.evaluate("container.synced()");
        awaitStored(order -> order.lines().stream().map(line -> line.article() + " " + line.count())
                .collect(Collectors.joining(", ")), lines);
    }

    private Locator notice() {
        return ada.locator(".thalweg-removed");
    }
}
