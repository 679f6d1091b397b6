package dev.thalweg.e2e.editors;

import static com.microsoft.playwright.assertions.PlaywrightAssertions.assertThat;
import static org.junit.jupiter.api.Assertions.assertEquals;

import com.microsoft.playwright.Dialog;
import com.microsoft.playwright.Locator;
import com.microsoft.playwright.Page;
import dev.thalweg.protocol.Scopes;
import java.io.IOException;
import java.math.BigDecimal;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Values that the browser could put into a form: those of an earlier visit, and those of its own undo steps. */
@Tag("interop")
class OutdatedValuesIT extends OrderForms {
    /** Browsers restore the controls that exist when a page has loaded. */
    @ParameterizedTest
    @ValueSource(strings = {"", "autocomplete=address-level2"})
    void afterBackAControlShowsTheStoredValue(String hint) throws IOException {
        Page ada = open("plain", "Ada", Scopes.ALL);
        Path page = project.resolve("target/plain/index.html");
        Files.writeString(page.resolveSibling("static.html"),
                Files.readString(page) + "<form id=address><input name=city " + hint + "></form>");
        String bind = "void bindForm(document.forms.address, { value: order.address, container })";
        ada.navigate(ada.url().replace("index.html", "static.html"));
        assertThat(ada.locator("#status")).hasText("connected");
        ada.evaluate(bind);
        enter(control(ada, "city"), "Bern");
        assertThat(control(ada, "city")).hasAttribute("autocomplete", hint.isEmpty() ? "off" : "address-level2");
        assertThat(ada.locator("#status")).hasText("connected");
        ada.navigate("about:blank");
        Page bob = open("plain", "Bob", Scopes.ALL);
        bob.evaluate("order.address.city = 'Bern-Ost', container.synced()");

        ada.goBack();
        ada.waitForFunction("window.order?.address.city === 'Bern-Ost'");
        ada.evaluate(bind);

        assertThat(control(ada, "city")).hasValue("Bern-Ost");
        assertThat(ada.locator("#status")).hasText("connected");
    }

    @Test
    void aFormThatIsRestoredFromItsHtmlHasNoRowsOrErrorsOfTheEarlierBinding() throws IOException {
        Page ada = open("plain", "Ada", Scopes.ALL);
        enter(control(ada, "budget"), "12x");
        String html = ada.locator("main").innerHTML();
        control(ada, "budget").press("Escape");

        ada.evaluate("(html) => (unbind(), document.querySelector('main').innerHTML = html, bind(container))", html);

        assertThat(control(ada, "article")).hasValue("saw");
        assertThat(ada.locator(".thalweg-error")).hasCount(0);
    }

    @Test
    void anEarlyChoiceIsReturnedUnlessItsControlShowedTheStoredValue() throws IOException {
        Page ada = open("plain", "Ada", Scopes.ALL);
        ada.evaluate("unbind(), document.forms[0].innerHTML += ''");
        control(ada, "payment").last().check();
        control(ada, "priority").press("ArrowDown");

        ada.evaluate("bind(container)");

        assertThat(ada.locator(".thalweg-returned q")).hasText("Invoice");
        awaitStored(Order::priority, Priority.HIGH);
        assertThat(control(ada, "payment").first()).isChecked();
    }

    @Test
    void undoAndRedoEndAtTheValueOfAnotherUser() throws IOException {
        Page ada = open("plain", "Ada", Scopes.ALL);
        Page bob = open("plain", "Bob", Scopes.ALL);
        Locator title = control(ada, "title");
        enter(title, "Pump");
        assertThat(control(bob, "title")).hasValue("Pump");
        enter(control(bob, "title"), "Pump 3");
        assertThat(title).hasValue("Pump 3");
        // Otherwise the form asks whether she has seen that value.
        title.click();

        List.of("Control+z", "Control+Shift+z").forEach(title::press);
        assertEquals("Pump 3", title.inputValue());

        List.of("End", "b", "Control+z", "Control+z", "Control+z").forEach(title::press);
        assertEquals("Pump 3", title.inputValue());
        List.of("Control+Shift+z", "Control+Shift+z", "Enter").forEach(title::press);
        awaitStored(Order::title, "Pump 3b");
    }

    @ParameterizedTest
    @ValueSource(strings = {"plain", "react", "material"})
    void undoBringsBackDeletedText(String page) throws IOException {
        Locator budget = open(page, "Ada", Scopes.ALL).getByLabel("Budget");
        List.of("9", "Escape", "1", "2", "Control+a", "Delete", "Control+z").forEach(budget::press);
        assertEquals("12", budget.inputValue());

        budget.press("Tab");

        awaitStored(Order::budget, Optional.of(new BigDecimal("12")));
    }

    @ParameterizedTest
    @CsvSource({"2 Control+a 7 Control+z, 12", "- Backspace Control+z, 1", "0 e Control+z Control+y, 1"})
    void undoInANumberInput(String keys, String expected) throws IOException {
        Locator count = control(open("plain", "Ada", Scopes.ALL), "count");

        List.of(("End " + keys).split(" ")).forEach(count::press);

        assertEquals(expected, count.inputValue());
    }

    /** The value of a number input is 12 while it shows "12.", so no step can go back to that. */
    @ParameterizedTest
    @CsvSource({". 5 Enter Backspace 7 Control+z 8, 12.58", "Enter . Control+z 8, 128",
        ". 5 Enter 7 Control+z 8, 12.58"})
    void undoDoesNotDropADecimalPoint(String keys, String expected) throws IOException {
        Locator budget = control(open("plain", "Ada", Scopes.ALL), "budget");
        budget.evaluate("input => Object.assign(input, { type: 'number', step: 'any' })");

        List.of(("1 2 " + keys + " Tab").split(" ")).forEach(budget::press);

        awaitStored(Order::budget, Optional.of(new BigDecimal(expected)));
    }

    @ParameterizedTest
    @CsvSource({"plain, 3", "react, 3", "material, 3", "plain, 3 Control+z", "plain, 3 Backspace", "plain, 3 Escape",
        "material, 3 Escape"})
    void undoDoesNotReplaceTheValueOfAnotherUser(String page, String keys) throws IOException {
        Page ada = open(page, "Ada", Scopes.ALL);
        Locator budget = ada.getByLabel("Budget");
        List.of(("1 2 Enter " + keys).split(" ")).forEach(budget::press);
        awaitStored(Order::budget, Optional.of(new BigDecimal("12")));
        Page bob = open("plain", "Bob", Scopes.ALL);
        enter(control(bob, "budget"), "40");
        // It arrives after the budget.
        control(bob, "urgent").check();
        assertThat(ada.getByLabel("Urgent")).isChecked();

        List.of("Control+z", "Control+z", "Control+z").forEach(budget::press);
        assertThat(budget).hasValue("40");
        budget.press("Tab");

        assertThat(budget).hasValue("40");
    }

    @ParameterizedTest
    @CsvSource({"Tab, 40", "Escape, 3", "Escape Tab, 40", "Escape 1 Control+z, 40",
        "Escape Control+z Enter, 40"})
    void undoAfterAValueHasArrivedDuringTheTyping(String keys, String shown) throws IOException {
        Page ada = open("plain", "Ada", Scopes.ALL);
        Locator budget = control(ada, "budget");
        budget.press("3");
        enter(control(open("plain", "Bob", Scopes.ALL), "budget"), "40");
        ada.waitForFunction("String(order.budget) === '40'");

        List.of((keys + " Control+z").split(" ")).forEach(budget::press);

        assertEquals(shown, budget.inputValue());
    }

    @Test
    void undoGoesBackToAFieldThatAnotherUserHasEmptied() throws IOException {
        Page ada = open("plain", "Ada", Scopes.ALL);
        Locator budget = control(ada, "budget");
        List.of("1", "2", "Enter", "3").forEach(budget::press);
        Locator bobs = control(open("plain", "Bob", Scopes.ALL), "budget");
        assertThat(bobs).hasValue("12");
        List.of("Control+a", "Delete", "Enter").forEach(bobs::press);
        ada.waitForFunction("order.budget === undefined");

        List.of("Tab", "Control+z").forEach(budget::press);

        assertEquals("", budget.inputValue());
    }

    @Test
    void undoBringsBackADiscardedValueOfAnEarlierPage() throws IOException {
        Page ada = open("plain", "Ada", Scopes.ALL);
        browser.onDialog(ada, Dialog::accept);
        Locator budget = control(ada, "budget");
        enter(budget, "12x");
        ada.reload();
        assertThat(budget).hasValue("12x");

        List.of("Escape", "Control+z").forEach(budget::press);

        assertEquals("12x", budget.inputValue());
    }

    @ParameterizedTest
    @ValueSource(strings = {"plain", "react", "material"})
    void undoBringsBackWhatEscapeHasDiscarded(String page) throws IOException {
        Locator budget = open(page, "Ada", Scopes.ALL).getByLabel("Budget");
        List.of("7", "5", "Control+a", "1", "Escape").forEach(budget::press);
        assertThat(budget).hasValue("");

        List.of("Control+z", "Control+z", "Tab").forEach(budget::press);

        awaitStored(Order::budget, Optional.of(new BigDecimal("75")));
    }

    @Test
    void aTypoInANumberInputDoesNotRemoveTheStoredValue() throws IOException {
        Page ada = open("material", "Ada", Scopes.ALL);
        Locator budget = ada.getByLabel("Budget");
        enter(budget, "5");
        // As Vue's v-model does.
        budget.evaluate("input => Object.assign(input, { type: 'number', onchange: () => input.value += '' })");

        List.of("End", "-", "Tab").forEach(budget::press);

        assertThat(ada.locator("mat-error")).hasCount(1);
        awaitStored(Order::budget, Optional.of(new BigDecimal("5")));
    }

    @ParameterizedTest
    @CsvSource({"number, Escape", "number, Next", "date, Escape", "date, Next"})
    void aTextThatTheBrowserCannotReadEndsWithItsField(String type, String end) throws IOException {
        Page ada = open("records", "Ada", Scopes.ALL);
        Locator input = control(ada, type);
        input.pressSequentially(type.equals("date") ? "0304" : "47-11");
        input.blur();
        assertThat(input).hasAttribute("aria-invalid", "true");

        if (end.equals("Next")) {
            ada.getByText(end).click();
        } else {
            input.press(end);
        }

        assertThat(ada.locator("#status")).hasText("connected");
        assertEquals(false, input.evaluate("input => input.validity.badInput"));
    }

    @ParameterizedTest
    @CsvSource({"number, 47-11", "date, 0304"})
    void aTextThatTheBrowserCannotReadIsReturnedWhenItsFieldIsUnbound(String type, String keys) throws IOException {
        Page ada = open("records", "Ada", Scopes.ALL);
        control(ada, type).pressSequentially(keys);

        ada.getByText("Next").click();

        assertThat(ada.locator("#returned")).hasText(keys);
    }

    @ParameterizedTest
    @CsvSource({"number, -, 9, 9, 5, -5", "date, 0304, 01012020, 2020-01-01, 2025, 2025-03-04"})
    void theStartOfAValueIsNotReplacedByThatOfAnotherUser(String type, String start, String keys, String other,
            String rest, String expected) throws IOException {
        Page ada = open("records", "Ada", Scopes.ALL);
        Page bob = open("records", "Bob", Scopes.ALL);
        control(ada, type).pressSequentially(start);
        assertThat(ada.locator("#status")).hasText("saving");
        control(bob, type).pressSequentially(keys);
        control(bob, type).blur();
        ada.waitForFunction("([key, value]) => String(extras.get(key)) === value", List.of("1-" + type, other));

        ada.keyboard().type(rest + "\n");
        assertThat(control(ada, type)).hasAttribute("aria-invalid", "true");
        ada.keyboard().press("Enter");

        assertThat(control(bob, type)).hasValue(expected);
    }

    @ParameterizedTest
    @CsvSource({"date, 2025-03-04, 2020-01-01, Backspace", "email, a@b.example, c@d.example, Control+a x @",
        "email, a@b.example, '', End s"})
    void aTypedValueIsNotWrittenWhenTheNextRecordAppears(String type, String first, String next, String keys)
            throws IOException {
        Page ada = open("records", "Ada", Scopes.ALL);
        ada.evaluate("([type, ...values]) => values.forEach((value, i) => extras.set(`${i + 1}-${type}`, value))",
                List.of(type, first, next));
        assertThat(control(ada, type)).hasValue(first);
        List.of(keys.split(" ")).forEach(control(ada, type)::press);

        ada.getByText("Next").dispatchEvent("click");

        assertThat(control(ada, type)).hasValue(next);
        assertThat(ada.locator("#status")).hasText("connected");
        assertEquals(first, ada.evaluate("key => extras.get(key)", "1-" + type));
    }

    @Test
    void anInvalidValueOfAnEarlierPageIsStillInvalid() throws IOException {
        Page ada = open("records", "Ada", Scopes.ALL);
        browser.onDialog(ada, Dialog::accept);
        enter(control(ada, "email"), "x@");
        ada.reload();
        assertThat(control(ada, "email")).hasValue("x@");

        control(ada, "email").press("Enter");

        assertEquals(false, ada.evaluate("extras.has('1-email')"));
    }

    @Test
    void aControlThatAlreadyHasTheFocusNoticesTheStartOfAValue() throws IOException {
        Page ada = open("records", "Ada", Scopes.ALL);
        ada.keyboard().type("-");
        assertThat(ada.locator("#status")).hasText("saving");

        ada.getByText("Next").dispatchEvent("click");
        assertThat(ada.locator("#status")).hasText("connected");
        ada.keyboard().type("-");

        assertThat(ada.locator("#status")).hasText("saving");
    }

    @ParameterizedTest
    @CsvSource({"number, 12, End -, Control+a Backspace",
        "date, 01012020, Backspace, ArrowRight Backspace ArrowRight Backspace"})
    void aControlCanBeEmptiedAfterATypo(String type, String value, String typo, String keys) throws IOException {
        Page ada = open("records", "Ada", Scopes.ALL);
        Locator input = control(ada, type);
        input.pressSequentially(value);
        input.blur();
        List.of((typo + " Enter").split(" ")).forEach(input::press);
        assertThat(input).hasAttribute("aria-invalid", "true");

        List.of((keys + " Enter").split(" ")).forEach(input::press);

        assertThat(ada.locator("#status")).hasText("connected");
        assertEquals(false, ada.evaluate("key => !!extras.get(key)", "1-" + type));
    }

    @Test
    void aTypoInANumberStaysWhenAnotherUserWritesTheField() throws IOException {
        Page ada = open("plain", "Ada", Scopes.ALL);
        List.of("End", "-", "5", "Tab").forEach(control(ada, "count")::press);

        enter(control(open("plain", "Bob", Scopes.ALL), "count"), "4");
        ada.waitForFunction("order.lines[0].count === 4");

        assertThat(control(ada, "count")).hasAttribute("aria-invalid", "true");
        List.of("End", "Backspace", "Backspace", "7").forEach(control(ada, "count")::press);
        assertEquals("17", control(ada, "count").inputValue());
    }

    @Test
    void undoStaysInItsControl() throws IOException {
        Page ada = open("plain", "Ada", Scopes.ALL);
        enter(control(ada, "title"), "Pump");
        ada.evaluate("document.body.append(Object.assign(document.createElement('input'), { name: 'other' }))");
        enter(control(ada, "budget"), "12");
        type(control(ada, "notes"), "report");

        List.of("Control+z", "Control+z").forEach(control(ada, "title")::press);
        List.of("Control+z", "Control+z").forEach(control(ada, "other")::press);

        awaitStored(Order::title, "Tools");
        assertEquals(List.of("12", "report"), List.of(control(ada, "budget").inputValue(), notes(ada)));
    }

    @Test
    void undoDoesNotBringTheTextOfOneRecordIntoTheNext() throws IOException {
        Page ada = open("plain", "Ada", Scopes.ALL);
        Locator budget = control(ada, "budget");
        enter(budget, "12");
        List.of("Control+a", "Delete", "Enter").forEach(budget::press);
        ada.evaluate(
                "unbind(), void bindForm(document.forms[0], { value: container.initialObjects.extras, container })");

        budget.press("Control+z");

        assertEquals("", budget.inputValue());
    }

    @Test
    void anApplicationCanTakeOverTheKeys() throws IOException {
        Page ada = open("plain", "Ada", Scopes.ALL);
        ada.evaluate("addEventListener('keydown', (event) => event.ctrlKey && event.preventDefault())");
        type(control(ada, "title"), "Pump");

        control(ada, "title").press("Control+z");

        assertEquals("Pump", control(ada, "title").inputValue());
    }

    @Test
    void undoAndRedoDoNotAddDiscardedTextToAComponent() throws IOException {
        Locator budget = open("material", "Ada", Scopes.ALL).getByLabel("Budget");
        enter(budget, "12");
        List.of("3", "Escape").forEach(budget::press);
        assertThat(budget).hasValue("12");

        List.of("Control+z", "Control+Shift+z").forEach(budget::press);

        assertEquals("12", budget.inputValue());
    }
}
