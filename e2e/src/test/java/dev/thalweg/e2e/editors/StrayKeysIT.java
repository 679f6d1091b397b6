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
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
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
    @ValueSource(strings = {"bindForm", "react"})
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
        // She may have meant the earlier title, so the form asks.
        assertEquals("Old Tools for Ulm", ada.evaluate("order.title"));
        keys("\n");
        awaitStored(Order::title, "Old Tool-sets for Ulm");
    }

    @Tag("deep")
    @ParameterizedTest
    @ValueSource(strings = {"vue", "angular"})
    void anArrivingValueKeepsTheSelectionInOtherFrameworks(String binding) throws IOException {
        anArrivingValueKeepsTheSelection(binding);
    }

    @Test
    void aChangeCountsAsSeenAfterAPause() throws IOException {
        show("bindForm");
        control(ada, "title").press("End");
        arrive("theirs.title = 'Old Tools'", control(ada, "title"), "Old Tools");
        keys("!\n");
        assertThat(error()).hasText("Just before you typed, this was changed to “Old Tools”.");
        ada.keyboard().press("Escape");

        arrive("theirs.title = 'New Tools', theirs.lines.moveToIndex(0, 2)", control(ada, "article").first(), "awl");
        pause();
        keys("?\t\tfile\n");
        awaitLines("file 3, saw 1, axe 2");
        awaitStored(Order::title, "New Tools?");
    }

    @ParameterizedTest
    @ValueSource(strings = {"bindForm", "react"})
    void tabDoesNotOverwriteARowThatHasJustArrived(String binding) throws IOException {
        show(binding);
        ada.evaluate("theirs.lines.removeAt(2)");
        assertThat(control(ada, "article")).hasCount(2);
        control(ada, "count").first().click();
        ada.keyboard().press("Control+a");
        keys("8");
        arrive("theirs.lines.insertAt(1, { article: 'file', count: 4 })", control(ada, "article").nth(1), "file");
        keys("\t\tadze\t50\n");
        awaitLines("saw 8, file 4, axe 2");
        assertThat(control(ada, "article").nth(1)).hasValue("adze");
        // This answers the question.
        keys("\n");
        awaitLines("saw 8, file 50, axe 2");
    }

    @Tag("deep")
    @ParameterizedTest
    @ValueSource(strings = {"vue", "angular"})
    void tabDoesNotOverwriteARowThatHasJustArrivedInOtherFrameworks(String binding) throws IOException {
        tabDoesNotOverwriteARowThatHasJustArrived(binding);
    }

    @Test
    void onlyRowsAtAnotherDistanceAreQuestioned() throws IOException {
        show("bindForm");
        control(ada, "count").nth(1).click();
        arrive("theirs.lines.removeAt(0)", control(ada, "article").first(), "axe");
        keys("\t\tdrill\n");
        awaitLines("axe 2, drill 3");

        arrive("theirs.lines.insertAt(1, { article: 'file', count: 4 })", control(ada, "article").nth(1), "file");
        ada.keyboard().press("Shift+Tab");
        List<String> questions = new CopyOnWriteArrayList<>();
        browser.onDialog(ada, dialog -> {
            questions.add(dialog.message());
            dialog.dismiss();
        });
        keys("\n");
        assertEquals(List.of("This row has only just been added or moved here. Are you sure?"), questions);
        ada.keyboard().press("Shift+Tab");
        keys("9\n");
        assertThat(error()).hasText("This row has only just been added or moved here. It has the value “4”.");
        awaitLines("axe 2, file 4, drill 3");
    }

    @ParameterizedTest
    @ValueSource(strings = {"bindForm", "react", "vue", "angular"})
    void aRowThatThePageRemovesLaterOpensNoNotice(String binding) throws IOException {
        show(binding);
        control(ada, "article").first().click();
        ada.evaluate("order.lines.removeAt(0)");
        assertThat(control(ada, "article")).hasCount(2);
        ada.locator("p button").first().focus();
        ada.evaluate("order.lines.removeAt(0)");
        awaitLines("awl 3");
        assertThat(notice()).hasCount(0);
    }

    @Test
    void aRejectedRowWithTheFocusOpensTheNotice() throws IOException {
        show("bindForm");
        ada.evaluate("container.disconnect(), order.lines.insertAt(1, { article: 'fourth', count: 1 })");
        control(ada, "article").nth(1).click();
        ada.evaluate("void container.connect()");
        assertThat(notice()).containsText("This row was removed.");
    }

    @Test
    void aRejectionDoesNotMarkTheRowThatHasTakenItsIndex() throws IOException {
        show("bindForm");
        ada.evaluate("""
                async (article) => {
                    order.lines.removeRange(1, 3);
                    await container.synced();
                    container.disconnect();
                    order.lines.push({ article, count: 1 });
                    await new Promise((resolve) => setTimeout(resolve));
                    order.lines.push({ article: "file", count: 2 });
                    container.connect();
                }""", SOLD_OUT);
        assertThat(ada.locator("thalweg-status .thalweg-notice")).containsText("Sold out");
        awaitLines("saw 1, file 2");
        assertThat(error()).hasCount(0);

        enter(control(ada, "article").last(), SOLD_OUT);
        assertThat(control(ada, "count").last()).hasAttribute("aria-invalid", "true");
    }

    @Test
    void quickClicksReachUnboundControls() throws IOException {
        show("bindForm");
        ada.evaluate("""
                () => {
                    document.body.insertAdjacentHTML("afterbegin", `<div id="tasks">${"<div><input type=checkbox></div>".repeat(3)}</div>`);
                    tasks.addEventListener("change", ({ target }) => target.parentElement.remove());
                }""");
        BoundingBox box = ada.locator("#tasks input").first().boundingBox();
        ada.mouse().dblclick(box.x + box.width / 2, box.y + box.height / 2);
        assertThat(ada.locator("#tasks input")).hasCount(1);
    }

    @Test
    void questionsKeepTheirLookUnderAResetAndTheirTranslation() throws IOException {
        show("bindForm");
        ada.addStyleTag(new Page.AddStyleTagOptions().setContent(
                "* { margin: 0; padding: 0; border: 0 solid } button, dialog { padding: 0; background: none }"));
        ada.evaluate("""
                () => {
                    messages.fr = { formMeanings: (typed) => `Que signifie ${typed} ?` };
                    document.documentElement.lang = "fr";
                }""");
        type(control(ada, "budget"), "2,500");
        control(ada, "article").first().click();
        assertThat(error()).hasText("Que signifie 2,500 ?");
        ada.evaluate("messages.fr.formWhichMeaning = () => 'Lequel ?'");
        control(ada, "budget").click();
        control(ada, "article").first().click();
        assertThat(error()).hasText("Lequel ?");

        ada.evaluate("theirs.lines.removeAt(0)");
        for (String framed : List.of(".thalweg-answers button", ".thalweg-removed", ".thalweg-removed button")) {
            assertThat(ada.locator(framed).first()).hasCSS("border-top-width", "1px");
            assertThat(ada.locator(framed).first()).not().hasCSS("padding-left", "0px");
        }
        ada.addStyleTag(new Page.AddStyleTagOptions().setContent(".thalweg-removed { border-width: 4px }"));
        assertThat(notice()).hasCSS("border-top-width", "4px");
    }

    @ParameterizedTest
    @ValueSource(strings = {"bindForm", "react", "indexes", "vue", "angular"})
    void keysForARemovedRowReachNoOtherRow(String binding) throws IOException {
        show(binding);
        type(control(ada, "article").nth(1), "Ham");
        ada.evaluate("theirs.lines.removeAt(1)");
        assertThat(notice()).containsText("This row was removed.");
        keys("mers\t40\t\n");
        assertThat(ada.locator("thalweg-status .thalweg-work")).hasCount(0);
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
        browser.onDialog(ada, Dialog::accept);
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

    /** Moves the page's clock on by six seconds. */
    private void pause() {
        ada.evaluate("() => { const now = performance.now.bind(performance); performance.now = () => now() + 6000; }");
    }

    private Locator error() {
        return ada.locator(".thalweg-error");
    }

    private Locator notice() {
        return ada.locator(".thalweg-removed");
    }
}
