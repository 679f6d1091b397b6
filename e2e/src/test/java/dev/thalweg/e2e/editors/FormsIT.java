package dev.thalweg.e2e.editors;

import static com.microsoft.playwright.assertions.PlaywrightAssertions.assertThat;
import static org.junit.jupiter.api.Assertions.assertEquals;

import com.microsoft.playwright.Browser;
import com.microsoft.playwright.Dialog;
import com.microsoft.playwright.Locator;
import com.microsoft.playwright.Page;
import dev.thalweg.e2e.support.Axe;
import dev.thalweg.e2e.support.EditorPages;
import dev.thalweg.protocol.Scopes;
import java.io.IOException;
import java.math.BigDecimal;
import java.time.Instant;
import java.time.LocalDate;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Forms without a framework and in React, Vue and Angular, with a generated schema and a service that has a rule. */
@Tag("interop")
class FormsIT extends OrderForms {
    @Tag("gate")
    @Test
    void twoUsersWithoutAFramework() throws IOException {
        twoUsers("plain");
    }

    @Test
    void twoUsersInReact() throws IOException {
        twoUsers("react");
    }

    private void twoUsers(String binding) throws IOException {
        Page ada = open(binding, "Ada", Scopes.ALL);
        Page bob = open(binding, "<i>Bob</i>", Scopes.ALL);
        eachKindOfControl(ada, bob);
        unfinishedValues(ada, bob);
        oneTextForBoth(ada, bob);
        rows(ada, bob);
        rejections(ada, bob);
        Axe.findsNothingSerious(ada, binding);
        assertEquals("[120.50, 2031-04-09, 77, 4, 5001, 13, 5000]", SENT.toString());

        service.client("backend").lock(id).join();
        assertThat(bob.locator("form :is(input, select, textarea, button):enabled")).hasCount(0);
        service.client("backend").unlock(id).join();
        assertThat(control(bob, "count").first()).isEnabled();
        assertEquals(List.of(), browser.console().stream().filter(line -> line.contains("Thalweg")).toList());
    }

    @Tag("deep")
    @ParameterizedTest
    @ValueSource(strings = {"vue", "angular"})
    void elementsWorkInProjects(String name) throws IOException {
        address(name);
        ElementsScenario.runInChromium(this, name);
    }

    /** Vite and Angular's own builder get the packed package. Installing and running them takes minutes. */
    @Tag("deep")
    @ParameterizedTest
    @ValueSource(strings = {"vue", "angular"})
    void twoUsersInStandardProjects(String binding) throws IOException {
        twoUsers(binding);
    }

    private void eachKindOfControl(Page ada, Page bob) {
        enter(control(ada, "title"), "Garden tools");
        enter(control(ada, "budget"), "120.50");
        control(ada, "due").focus();
        ada.keyboard().type("04092031");
        control(ada, "due").press("Enter");
        control(ada, "priority").selectOption("HIGH");
        ada.getByLabel("Invoice").check();
        control(ada, "urgent").check();
        awaitStored(order -> List.of(order.title(), order.budget(), order.due(), order.priority(), order.payment(),
                order.urgent()),
                List.of("Garden tools", Optional.of(new BigDecimal("120.50")),
                        Optional.of(LocalDate.of(2031, 4, 9)), Priority.HIGH, Payment.INVOICE, true));
        assertThat(control(bob, "urgent")).isChecked();
        assertThat(control(bob, "title")).hasValue("Garden tools");
        assertThat(control(bob, "budget")).hasValue("120.50");
        assertThat(control(bob, "due")).hasValue("2031-04-09");
        assertThat(control(bob, "priority")).hasValue("HIGH");
        assertThat(control(bob, "priority")).isDisabled();
        assertThat(bob.getByLabel("Invoice")).isChecked();
    }

    private void unfinishedValues(Page ada, Page bob) {
        enter(control(ada, "budget"), "12,");
        assertThat(ada.locator(".thalweg-error")).hasText("Enter a number such as 1234.5.");
        type(control(bob, "budget"), "77");
        assertThat(control(ada, "budget")).hasAttribute(EDITOR, "<i>Bob</i>");
        assertThat(ada.locator(".thalweg-editor")).hasText("<i>Bob</i>");
        control(bob, "budget").blur();
        ada.waitForFunction("() => order.budget === '77'");
        assertThat(control(ada, "budget")).hasValue("12,");
        assertThat(ada.locator(".thalweg-editor")).hasCount(0);
        ada.keyboard().press("Escape");
        assertThat(control(ada, "budget")).hasValue("77");
        assertThat(ada.locator(".thalweg-error")).hasCount(0);
    }

    private void oneTextForBoth(Page ada, Page bob) {
        control(ada, "notes").press("Control+End");
        control(bob, "notes").press("Control+Home");
        for (int i = 0; i < 3; i++) {
            ada.keyboard().type(", ok".substring(i, i + 1));
            bob.keyboard().type("do ".substring(i, i + 1));
        }
        assertThat(control(ada, "notes")).hasValue("do ring\u200B\nfirst, o");
        ada.keyboard().type("k");
        assertThat(control(bob, "notes")).hasValue("do ring\u200B\nfirst, ok");
        assertEquals("do ring\r\nfirst, ok", notes(bob));
    }

    private void rows(Page ada, Page bob) {
        ada.getByText("Add").click();
        enter(control(ada, "article").nth(1), "axe");
        assertThat(control(bob, "article").nth(1)).hasValue("axe");
        type(control(bob, "count").nth(1), "4");
        assertThat(control(ada, "count").nth(1)).hasAttribute(EDITOR, "<i>Bob</i>");
        ada.getByText("Up").nth(1).click();
        assertThat(control(bob, "article").first()).hasValue("axe");
        assertThat(control(bob, "count").first()).hasValue("4");
        control(bob, "count").first().press("Enter");
        ada.getByText("Remove").nth(1).click();
        awaitStored(order -> order.lines().stream().map(line -> line.count() + " " + line.article()).toList(),
                List.of("4 axe"));
        assertThat(control(bob, "article")).hasCount(1);
    }

    private void rejections(Page ada, Page bob) {
        enter(control(ada, "budget"), "5001");
        assertThat(ada.locator("label:has([name=budget]) + [role=alert]")).hasText(TOO_MUCH);
        assertThat(control(ada, "budget")).hasValue("5001");
        assertThat(control(ada, "budget")).hasAccessibleDescription(TOO_MUCH);
        assertEquals(TOO_MUCH, control(ada, "budget").evaluate("control => control.validationMessage"));
        assertThat(control(bob, "budget")).hasValue("77");

        // This rejection names no field.
        enter(control(ada, "count"), "13");
        assertThat(ada.locator("li [role=alert]")).hasText("Not thirteen");
        enter(control(ada, "budget"), "5000");
        assertThat(control(bob, "budget")).hasValue("5000");
        assertThat(ada.locator("[role=alert]")).hasText("Not thirteen");
    }

    @Test
    void typingSurvivesMovesCompositionsAndRebinding() throws IOException {
        Page ada = open("plain", "Ada", Scopes.ALL);
        Page bob = open("plain", "Bob", Scopes.ALL);

        type(control(ada, "count"), "2");
        bob.evaluate("() => { order.lines.push({ article: 'file', count: 9 }); order.lines.moveToEnd(0); }");
        assertThat(control(ada, "article").first()).hasValue("file");
        ada.evaluate("() => bind(container)");
        ada.keyboard().type("5");
        ada.keyboard().press("Tab");
        awaitStored(order -> order.lines().getLast().count(), 25);
        assertEquals(List.of(25), SENT);

        type(control(ada, "article").first(), "rasp");
        bob.evaluate("() => order.lines.removeAt(0)");
        assertThat(ada.locator(".thalweg-removed textarea")).hasValue("rasp");
        ada.keyboard().press("Escape");
        assertThat(ada.locator("form > [role=alert]")).hasText("This was not saved: rasp (Article) Dismiss");
        ada.getByText("Dismiss").click();
        ada.evaluate("() => order.lines.push(...['a', 'b', 'c'].map(article => ({ article, count: 1 })))");
        assertThat(ada.locator("form > [role=alert]")).hasText("At most three lines");

        control(ada, "notes").press("Control+End");
        EditorPages.compose(ada, "に");
        bob.evaluate("() => { container.resolve(order.notes).object.insertText(0, '>'); return container.synced(); }");
        EditorPages.compose(ada, "にわ");
        EditorPages.commit(ada, "庭");
        assertThat(control(ada, "notes")).hasValue(">ring\u200B\nfirst庭");
        ada.keyboard().press("Control+z");
        assertThat(control(ada, "notes")).hasValue(">ring\u200B\nfirst");
        ada.keyboard().insertText("😀");
        ada.evaluate("() => document.activeElement.setSelectionRange(12, 14)");
        ada.keyboard().insertText("😁");
        assertThat(control(bob, "notes")).hasValue(">ring\u200B\nfirst😁");
        ada.evaluate("() => container.synced()");
        ada.keyboard().type("#");
        assertThat(ada.locator("textarea + [role=alert]")).hasText("No number signs");
        assertThat(control(ada, "notes")).hasValue(">ring\u200B\nfirst😁");

        type(control(ada, "title"), "Left behind");
        ada.evaluate("() => unbind()");
        ada.waitForFunction("statusStore(container).get().returnedValues[0]?.text === 'Left behind'");
        assertEquals("Tools", ada.evaluate("order.title"));
    }

    @Test
    void onlyAMovedRowMoves() throws IOException {
        Page ada = open("plain", "Ada", Scopes.ALL);
        // The rule would reject so many rows.
        ada.evaluate("""
                async () => {
                    bind(await openDraft());
                    order.lines.push(...Array.from({ length: 1999 }, (_, i) => ({ article: `part ${i}`, count: 1 })));
                }""");
        ada.locator("li:first-of-type [name=count]").selectText();
        ada.keyboard().type("15");
        ada.keyboard().press("ArrowLeft");
        String move = """
                async ([gap, index]) => {
                    let moved = 0;
                    const observer = new MutationObserver((records) => records.forEach((each) => (moved += each.addedNodes.length)));
                    observer.observe(document.querySelector("ul"), { childList: true });
                    order.lines.moveToIndex(gap, index);
                    await new Promise((done) => setTimeout(done));
                    observer.disconnect();
                    return moved;
                }""";
        for (List<Integer> places : List.of(List.of(2000, 0), List.of(0, 1999), List.of(2, 0), List.of(2000, 5),
                List.of(0, 1998), List.of(1000, 2))) {
            assertEquals(1, ada.evaluate(move, places), places.toString());
        }
        assertEquals(1, ada.evaluate("order.lines[999].count"));
        ada.keyboard().type("2");
        ada.keyboard().press("Enter");
        assertEquals(List.of("saw", 125), ada.evaluate("[order.lines[999].article, order.lines[999].count]"));
        assertEquals(true, ada.evaluate(
                """
                [...document.querySelectorAll("li [name=article]")].every((each, i) => each.value === order.lines[i].article)"""));
    }

    @Test
    void aButtonWaitsForEarlierValues() throws IOException {
        Page ada = open("plain", "Ada", Scopes.ALL);
        ada.evaluate("""
                () => document.forms[0].insertAdjacentHTML("afterbegin",
                    `<button type="button" data-set="priority" value="HIGH">Raise</button>`)""");
        Locator raise = ada.getByText("Raise");
        ada.evaluate("container.disconnect()");
        enter(control(ada, "budget"), "9000");
        raise.click();
        assertThat(raise).hasAttribute("aria-busy", "true");
        ada.evaluate("container.connect()");
        assertThat(ada.locator("[role=alert]")).hasText(TOO_MUCH);
        assertThat(raise).not().hasAttribute("aria-busy", "true");
        assertEquals("LOW", ada.evaluate("order.priority"));

        // The rejection of a value that was corrected since is neither shown nor an obstacle.
        ada.evaluate("container.disconnect()");
        enter(control(ada, "budget"), "8000");
        enter(control(ada, "budget"), "80");
        raise.click();
        ada.evaluate("container.connect()");
        awaitStored(order -> order.priority() + " " + order.budget().orElse(null), "HIGH 80");
        assertThat(ada.locator("[role=alert]")).hasCount(0);
    }

    @Test
    void typedValuesSurviveLocksAndPages() throws IOException {
        Page ada = open("plain", "Ada", Scopes.ALL);
        List<String> dialogs = new CopyOnWriteArrayList<>();
        browser.onDialog(ada, dialog -> {
            dialogs.add(dialog.type());
            dialog.accept();
        });
        type(control(ada, "budget"), "12");
        assertThat(ada.locator("#status")).hasText("saving");
        service.client("backend").lock(id).join();
        assertThat(ada.locator("[role=alert]")).hasText("This cannot be edited at present.");
        service.client("backend").unlock(id).join();
        assertThat(control(ada, "budget")).isFocused();
        assertThat(ada.locator("[role=alert]")).hasCount(0);
        ada.keyboard().type("5x");
        type(control(ada, "title"), "Left in a hurry");
        ada.reload();
        assertEquals(List.of("beforeunload"), dialogs);
        assertThat(control(ada, "title")).hasValue("Left in a hurry");
        assertEquals("Tools", ada.evaluate("order.title"));
        assertThat(control(ada, "budget")).hasValue("125x");
        assertThat(ada.getByText("This value is not saved yet. Please check it.")).hasCount(2);
        assertEquals(List.of(), SENT);
    }

    @Test
    void unusualControlsAndEarlyText() throws IOException {
        Page ada = open("plain", "Ada", Scopes.ALL);
        ada.evaluate("""
                () => {
                    customElements.define("text-field", class extends HTMLElement { static formAssociated = true; });
                    Object.entries({ sizes: [1], at: "08:15:30", country: "FR", city: "Ulm" })
                        .forEach(([key, value]) => container.initialObjects.extras.set(key, value));
                    document.body.insertAdjacentHTML("beforeend", `<form id="extras">
                        <select name="sizes" multiple><option>1<option>2<option>3</select> <input name="at" type="time">
                        <select name="country"><option>DE<option>FR</select> <input name="city"> <input name="street">
                        <text-field name="custom"></text-field></form> <input form="extras" name="outside">`);
                }""");
        type(control(ada, "city"), "Bern");
        type(control(ada, "street"), "Mill");
        ada.evaluate(
                "() => void bindForm(document.forms.extras, { value: container.initialObjects.extras, container })");
        ada.keyboard().type(" Lane");
        enter(control(ada, "outside"), "near");
        control(ada, "sizes").selectOption(new String[] {"2", "3"});
        assertEquals(List.of(List.of(2, 3), "Ulm", "Mill Lane", "near"),
                ada.evaluate(
                        "['sizes', 'city', 'street', 'outside'].map(key => container.initialObjects.extras.get(key))"));
        assertThat(control(ada, "city")).hasValue("Bern");
        assertThat(control(ada, "city")).hasAttribute("aria-invalid", "true");
        assertEquals(true, control(ada, "at").evaluate("control => control.validity.valid"));
        control(ada, "country").evaluate("select => select.innerHTML = '<option>AT<option>DE<option>FR'");
        assertThat(control(ada, "country")).hasValue("FR");
        assertEquals(1, browser.console().stream().filter(line -> line.contains("control \"custom\"")).count());
    }

    @Test
    void componentsOfAngularMaterial() throws IOException {
        Page ada = open("material", "Ada", Scopes.ALL);
        Page bob = open("plain", "Bob", Scopes.ALL);
        Locator budget = ada.getByLabel("Budget");
        type(control(bob, "budget"), "77");
        assertThat(ada.locator("#editors")).hasText("Bob");
        control(bob, "urgent").check();
        assertThat(budget).hasValue("77");
        assertThat(ada.getByLabel("Urgent")).isChecked();

        type(budget, "5001");
        assertThat(ada.locator("#status")).hasText("saving");
        assertThat(control(bob, "budget")).hasAttribute(EDITOR, "Ada");
        budget.press("Enter");
        assertThat(ada.locator("mat-error")).hasText(TOO_MUCH);
        assertThat(budget).hasValue("5001");
        type(budget, "125");
        ada.getByLabel("Urgent").uncheck();
        ada.locator("mat-select").press("Enter");
        ada.locator("mat-option").last().click();
        ada.keyboard().press("Escape");
        awaitStored(order -> List.of(order.budget(), order.urgent(), order.accepted()),
                List.of(Optional.of(new BigDecimal("125")), false, List.of(Payment.INVOICE)));
        assertEquals("[77, 5001, 125]", SENT.toString());
        assertThat(ada.locator("mat-error")).hasCount(0);

        service.client("backend").lock(id).join();
        assertThat(budget).isDisabled();
        assertThat(ada.getByLabel("Urgent")).isDisabled();
        assertThat(ada.locator("mat-select")).isDisabled();
    }

    @Test
    void escapeClosesSuggestionsBeforeItDiscards() throws IOException {
        Page ada = open("material", "Ada", Scopes.ALL);
        Locator city = ada.locator("input[role=combobox]").first();
        type(city, "Ber");
        assertThat(city).hasAttribute("aria-expanded", "true");
        city.press("Escape");
        assertThat(city).hasAttribute("aria-expanded", "false");
        city.press("Enter");
        awaitStored(order -> order.address().city(), "Ber");

        type(city, "Bonn");
        assertThat(city).hasAttribute("aria-expanded", "true");
        city.press("Escape");
        assertThat(city).hasAttribute("aria-expanded", "false");
        city.press("Escape");
        assertThat(city).hasValue("Ber");
    }

    @Test
    void textThatAComponentHoldsBackIsUnsaved() throws IOException {
        Page ada = open("material", "Ada", Scopes.ALL);
        Locator title = ada.locator("input[role=combobox]").last();
        type(title, "Na");
        assertThat(ada.locator("#status")).hasText("saving");
        ada.locator("mat-option").click();
        awaitStored(Order::title, "Nails");
        assertThat(ada.locator("#status")).hasText("connected");

        type(title, "Scr");
        title.press("Tab");
        assertThat(ada.locator("#status")).hasText("connected");

        type(title, "Screws");
        browser.onDialog(ada, Dialog::accept);
        ada.reload();
        assertThat(ada.locator("#returned")).hasText("Screws");
    }

    @Test
    void aRequiredFieldStaysEmptyWhenAButtonClearsIt() throws IOException {
        Page ada = open("material", "Ada", Scopes.ALL);
        Locator count = ada.getByLabel("Count");
        ada.locator("#clear").click();
        assertThat(ada.locator("mat-error")).hasText("Enter a value.");
        assertThat(ada.locator("#status")).hasText("saving");
        assertThat(count).hasValue("");
        count.pressSequentially("5");
        count.press("Enter");
        awaitStored(order -> order.lines().getFirst().count(), 5);
        assertThat(ada.locator("#status")).hasText("connected");
    }

    @Test
    void buttonsSetFieldsOfAValidForm() throws IOException {
        Page ada = open("plain", "Ada", Scopes.ALL);
        ada.evaluate("""
                () => document.forms[0].insertAdjacentHTML("beforeend", `
                    <button type="button" data-set="priority" value="HIGH"><b>Raise</b></button>
                    <button type="button" data-set="urgent" value="true" formnovalidate>Hurry</button>
                    <button type="button" data-set="budget" value="9999">Double</button>
                    <button type="button" data-set="budget">Cancel</button>
                    <button type="button" data-set="bugdet" value="1">Misspelled</button>`)""");
        ada.getByText("Double").click();
        assertThat(ada.locator("[role=alert]")).hasText(TOO_MUCH);
        browser.expect("was \"bugdet\"");
        ada.getByText("Misspelled").click();
        assertThat(ada.locator("[role=alert]")).hasText("This could not be saved.");
        assertEquals(1, browser.console().stream().filter(line -> line.contains("was \"bugdet\"")).count());
        type(control(ada, "budget"), "8");
        ada.getByText("Cancel").dispatchEvent("click");
        assertThat(control(ada, "budget")).hasValue("");

        type(control(ada, "budget"), "8x");
        ada.getByText("Raise").dispatchEvent("click");
        assertThat(control(ada, "budget")).isFocused();
        ada.getByText("Hurry").click();
        assertThat(ada.getByText("Raise")).isDisabled();
        awaitStored(order -> List.of(order.priority(), order.urgent(), order.budget()),
                List.of(Priority.LOW, true, Optional.empty()));
    }

    @Test
    void aDraftIsSavedAsAWhole() throws IOException {
        Page ada = open("plain", "Ada", Scopes.ALL);
        ada.evaluate("async () => bind(window.draft = await openDraft())");
        enter(control(ada, "title"), "Drafted");
        enter(control(ada, "budget"), "9000");
        control(ada, "notes").press("Control+End");
        ada.keyboard().type("?");
        assertEquals(403, ada.evaluate("() => draft.merge().catch(error => error.status)"));
        assertThat(ada.locator("label:has([name=budget]) + [role=alert]")).hasText(TOO_MUCH);
        assertThat(ada.locator("[role=alert]")).hasCount(1);
        awaitStored(Order::title, "Tools");

        assertThat(control(ada, "budget")).isEnabled();
        enter(control(ada, "budget"), "900");
        ada.evaluate("() => draft.merge()");
        awaitStored(order -> order.title() + " " + order.budget().orElse(null), "Drafted 900");
        assertThat(control(ada, "title")).isDisabled();
    }

    @Test
    void mapsListsLanguagesAndLimitedTokens() throws IOException {
        Page ada = open("plain", "Ada", Scopes.ALL);
        Page bob = open("plain", "Bob", List.of(Scopes.READ, "part:write:extras"));
        for (Page page : List.of(ada, bob)) {
            page.evaluate("""
                    () => {
                        document.forms[0].insertAdjacentHTML("beforeend", `
                            <input name="accepted" type="checkbox" value="CARD">
                            <input name="accepted" type="checkbox" value="INVOICE">
                            <input name="call" type="datetime-local"> <input name="address.city" disabled>
                            <input name="titel"> <input id="line">
                            <div lang="de"><input name="rate" inputmode="decimal"> <p data-error-for="rate"></p>
                                <input name="floor" type="number"></div>`);
                        const describe = ({ code }) => code === "number" ? "Keine Zahl" : undefined;
                        bindForm(document.querySelector("div"), { value: container.initialObjects.extras, container, describe });
                        const text = container.resolve(order.notes).object;
                        bindInput(document.getElementById("line"), { text, container, part: "order" });
                    }""");
        }
        assertThat(bob.locator("form :enabled:not(option)")).hasCount(3);
        assertThat(control(ada, "address.city")).hasValue("Ulm");
        assertThat(control(ada, "address.city")).isDisabled();

        enter(control(bob, "rate"), "1.25,5");
        assertThat(bob.locator("[data-error-for]")).hasText("Keine Zahl");
        enter(control(bob, "rate"), "0,10");
        enter(control(bob, "floor"), "-2");
        assertThat(control(ada, "floor")).hasValue("-2");
        assertThat(control(ada, "rate")).hasValue("0,10");
        assertEquals(List.of("0.10", -2),
                ada.evaluate("['rate', 'floor'].map(key => container.initialObjects.extras.get(key))"));
        control(bob, "floor").clear();
        control(bob, "floor").blur();
        ada.waitForFunction("() => !container.initialObjects.extras.has('floor')");

        control(ada, "accepted").nth(1).check();
        control(ada, "accepted").first().check();
        control(ada, "accepted").nth(1).uncheck();
        control(ada, "call").fill("2031-01-01T06:00");
        awaitStored(order -> List.of(order.accepted(), order.call()),
                List.of(List.of(Payment.CARD), Optional.of(Instant.parse("2031-01-01T00:30:00Z"))));
        assertThat(control(bob, "call")).hasValue("2031-01-01T06:00");

        assertThat(ada.locator("#line")).hasValue("ring\u200B↵first");
        ada.locator("#line").press("End");
        ada.keyboard().type("!");
        assertEquals("ring\r\nfirst!", notes(ada));
        enter(control(ada, "title"), " ");
        control(ada, "title").clear();
        control(ada, "count").clear();
        control(ada, "count").blur();
        assertThat(ada.locator("[aria-invalid]")).hasCount(2);
        assertEquals(List.of(" ", 1), ada.evaluate("[order.title, order.lines[0].count]"));
        assertEquals(2, browser.console().stream().filter(line -> line.contains("does not save")).count());
    }

    @ParameterizedTest
    @ValueSource(strings = {"vue", "angular"})
    void signalsFollowDocuments(String framework) throws IOException {
        Page page = browser.visit(address("signals"), new Browser.NewContextOptions());
        page.evaluate("framework => scenario(framework)", framework);
        assertEquals(List.of("opening", 0), page.evaluate("renderOnServer()"));
    }
}
