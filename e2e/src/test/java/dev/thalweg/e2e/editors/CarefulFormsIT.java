package dev.thalweg.e2e.editors;

import static com.microsoft.playwright.assertions.PlaywrightAssertions.assertThat;
import static org.junit.jupiter.api.Assertions.assertEquals;

import com.microsoft.playwright.Dialog;
import com.microsoft.playwright.Locator;
import com.microsoft.playwright.Page;
import com.microsoft.playwright.options.AriaRole;
import dev.thalweg.protocol.Scopes;
import java.io.IOException;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The slips of hurried users. Ada has a German browser and an English page. */
@Tag("interop")
class CarefulFormsIT extends OrderForms {
    private static final String ARTICLES = "order.lines.map(line => line.article).join()";

    private Page ada;

    @ParameterizedTest
    @ValueSource(strings = {"bindForm", "useField"})
    void onlyFinishedValuesAreWritten(String binding) throws IOException {
        show(binding);
        type(control(ada, "budget"), "4");
        ada.evaluate("['pagehide', 'pageshow'].forEach(type => dispatchEvent(new Event(type)))");
        press("Escape");
        assertThat(control(ada, "budget")).hasValue("");

        control(ada, "priority").press("ArrowDown");
        assertEquals("LOW", ada.evaluate("order.priority"));
        press("Escape");
        assertThat(control(ada, "priority")).hasValue("LOW");
        press("h");
        assertEquals("LOW", ada.evaluate("order.priority"));
        press("Tab", "ArrowDown", "ArrowDown");
        assertEquals("CARD", ada.evaluate("order.payment"));
        press("ArrowDown", "Tab");
        awaitStored(order -> order.priority() + " " + order.payment(), "HIGH INVOICE");
        control(ada, "payment").first().click();
        awaitStored(Order::payment, Payment.CARD);

        type(control(ada, "budget"), "7");
        browser.onDialog(ada, Dialog::accept);
        ada.reload();
        assertThat(ada.locator("#status")).isVisible();
        ada.evaluate("binding => show(binding)", binding);
        assertThat(control(ada, "budget")).hasValue("7");
        control(ada, "budget").press("Tab");
        assertSent("[]");
        button("Save my value").click();
        assertSent("[7]");
    }

    @ParameterizedTest
    @ValueSource(strings = {"bindForm", "useField"})
    void aValueThatArrivesDuringTheTypingIsMergedOrShown(String binding) throws IOException {
        show(binding);
        Page bob = open("plain", "Bob", Scopes.ALL);
        type(control(ada, "title"), "Tools for Ulm");
        store(bob, "title", "New Tools");
        press("Tab");
        awaitStored(Order::title, "New Tools for Ulm");

        type(control(ada, "title"), "New Tools for Bern");
        store(bob, "title", "New Tools for <Rome>");
        press("Tab");
        assertThat(error()).hasText("While you were typing, this was changed to “New Tools for <Rome>”.");
        button("Discard my value").click();
        assertThat(control(ada, "title")).hasValue("New Tools for <Rome>");

        type(control(ada, "budget"), "1");
        store(bob, "budget", "40");
        press("2", "Enter");
        assertThat(error()).containsText("“40”");
        store(bob, "budget", "50");
        assertThat(error()).containsText("“50”");
        button("Save my value").click();
        assertSent("[40, 50, 12]");
        assertThat(error()).hasCount(0);
    }

    @ParameterizedTest
    @ValueSource(strings = {"bindForm", "useField"})
    void twoAdditionsAtOnePlaceCanBothBeKept(String binding) throws IOException {
        show(binding);
        Page bob = open("plain", "Bob", Scopes.ALL);
        type(control(ada, "title"), "Tools for Ulm");
        store(bob, "title", "Tools to hire");
        press("Tab");
        assertThat(button("Keep both")).isVisible();
        store(bob, "title", "Tools to buy");
        button("Keep both").click();
        awaitStored(Order::title, "Tools to buy for Ulm");

        type(control(ada, "title"), "Tools to buy for Bern");
        store(bob, "title", "Tools to buy for Rome");
        press("Tab");
        assertThat(button("Save my value")).isVisible();
        assertThat(button("Keep both")).hasCount(0);
        control(ada, "title").press("End");
        ada.keyboard().type(" and Rome");
        assertThat(error()).containsText("“Tools to buy for Rome”");
        press("Tab");
        awaitStored(Order::title, "Tools to buy for Bern and Rome");
        assertThat(error()).hasCount(0);
    }

    @ParameterizedTest
    @ValueSource(strings = {"bindForm", "useField"})
    void doubtfulNumbersAndYearsAreQuestioned(String binding) throws IOException {
        show(binding);
        enter(control(ada, "budget"), "2.000");
        assertThat(error()).hasText("2.000 can mean 2 or 2000. Enter confirms 2.");
        control(ada, "title").click();
        assertThat(error()).hasText("2.000 can mean 2 or 2000.");
        control(ada, "budget").click();
        assertThat(error()).containsText("Enter confirms 2.");
        button("2000").click();
        for (String text : List.of("1.125", "3,500", "26.000", "1.250")) {
            enter(control(ada, "budget"), text);
            assertThat(error()).containsText(text);
            press("Enter");
        }
        enter(control(ada, "budget"), "1.234,5");

        control(ada, "due").pressSequentially("060631");
        control(ada, "title").click();
        assertThat(error()).hasText("Do you mean the year 31? If not, type all four digits.");
        assertSent("[2000, 1.125, 3500, 26, 1.25, 1234.5]");
        control(ada, "due").press("Enter");
        awaitStored(order -> order.due().toString(), "Optional[0031-06-06]");

        enter(control(ada, "count"), "4.000");
        assertThat(error()).containsText("Enter confirms 4.");
        press("Tab");
        assertThat(error()).hasText("4.000 can mean 4 or 4000.");
        button("4000").click();
        enter(control(ada, "count"), "5.000");
        press("Enter");
        awaitStored(order -> order.lines().stream().map(Line::count).toList(), List.of(1, 4000, 5));
    }

    @ParameterizedTest
    @ValueSource(strings = {"bindForm", "useField"})
    void aQuestionDoesNotMoveTheTargetOfAClick(String binding) throws IOException {
        show(binding);
        ada.addStyleTag(new Page.AddStyleTagOptions().setContent(".thalweg-error { display: block }"));
        type(control(ada, "budget"), "2.000");
        control(ada, "payment").last().click();
        assertThat(control(ada, "payment").last()).isChecked();
        assertThat(error()).containsText("2.000 can mean");
        awaitStored(Order::payment, Payment.INVOICE);
        button("2000").click();

        // The question also appears if the page never learns of the release.
        type(control(ada, "budget"), "3.000");
        control(ada, "title").hover();
        ada.mouse().down();
        assertThat(error()).containsText("3.000 can mean");
        assertSent("[2000]");
    }

    @Test
    void aDoubleClickActsOnceAndARemovedRowCanBeBroughtBack() throws IOException {
        show("bindForm");
        ada.evaluate("order.lines.push({ article: 'axe', count: 2 }, { article: 'awl', count: 3 })");
        button("Up").last().dblclick();
        assertEquals("saw,awl,axe", ada.evaluate(ARTICLES));
        Object before = ada.evaluate("JSON.stringify(order.lines)");
        button("Remove").first().dblclick();
        assertEquals("awl,axe", ada.evaluate(ARTICLES));
        button("Remove").last().click();
        enter(control(ada, "budget"), "9");
        assertThat(ada.getByText("“axe” was removed")).isVisible();
        assertThat(ada.locator("thalweg-status")).hasAttribute("data-thalweg-state", "saved");
        button("Undo").dblclick();
        assertThat(ada.getByText("“axe” was added again")).isVisible();
        button("Undo").click();
        assertEquals(before, ada.evaluate("JSON.stringify(order.lines)"));
        assertSent("[9]");

        button("Remove").first().click();
        ada.evaluate("container.undo()");
        assertThat(button("Undo")).hasCount(0);
        ada.onceDialog(Dialog::dismiss);
        button("Delete").last().click();
        ada.onceDialog(Dialog::accept);
        button("Delete").first().click();
        awaitStored(order -> order.lines().stream().map(Line::article).toList(), List.of("awl", "axe"));
        assertThat(button("Undo")).hasCount(0);
    }

    @Test
    void theNextRowCanBeTypedAfterADoubleClickOnAdd() throws IOException {
        show("bindForm");
        type(control(ada, "count"), "6");
        button("Add").dblclick();
        press("7", "Enter");
        awaitStored(order -> order.lines().stream().map(Line::count).toList(), List.of(1, 6, 7));
        control(ada, "title").click();
        assertThat(control(ada, "title")).isFocused();
    }

    @Test
    void aButtonThatStaysUnderThePointerAddsARowForEachClick() throws IOException {
        ada = open("plain", "Ada", Scopes.ALL);
        button("Add").evaluate("button => button.form.prepend(button)");
        button("Add").dblclick();
        assertEquals("saw,,", ada.evaluate(ARTICLES));
    }

    @ParameterizedTest
    @ValueSource(strings = {"bindForm", "useField"})
    void anEndedLoginListsTheUnsavedValuesWithTheirLabels(String binding) throws Exception {
        show(binding);
        browser.expect(".*40[13].*");
        ada.evaluate("container.disconnect()");
        enter(control(ada, "budget"), "80");
        ada.evaluate("order.address.city = 'Bonn'");
        type(control(ada, "title"), "Nai");
        ada.evaluate("window.refusal = Object.assign(new Error('no session'), { status: 401, retryable: false })");
        service.revoke("Ada", id);
        ada.evaluate("container.connect()");
        assertThat(ada.locator(".thalweg-work > div"))
                .hasText(new String[] {"DescriptionNai", "Spending limit80", "Bonn"});
    }

    private void show(String binding) throws IOException {
        ada = open("careful", "Ada", Scopes.ALL, "de-DE");
        ada.evaluate("binding => show(binding)", binding);
        assertThat(control(ada, "article")).hasValue("saw");
    }

    private void store(Page other, String name, String value) {
        other.evaluate("([name, value]) => order[name] = value", List.of(name, value));
        ada.waitForFunction("([name, value]) => order[name] === value", List.of(name, value));
    }

    private void assertSent(String values) {
        ada.evaluate("container.synced()");
        assertEquals(values, SENT.toString());
    }

    private void press(String... keys) {
        List.of(keys).forEach(ada.keyboard()::press);
    }

    private Locator error() {
        return ada.locator(".thalweg-error");
    }

    private Locator button(String name) {
        return ada.getByRole(AriaRole.BUTTON, new Page.GetByRoleOptions().setName(name).setExact(true));
    }
}
