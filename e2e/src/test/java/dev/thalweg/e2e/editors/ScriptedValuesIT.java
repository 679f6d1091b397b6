package dev.thalweg.e2e.editors;

import static com.microsoft.playwright.assertions.PlaywrightAssertions.assertThat;
import static org.junit.jupiter.api.Assertions.assertEquals;

import java.io.IOException;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Scripts assign values to the controls of a form, without an event. */
@Tag("interop")
class ScriptedValuesIT extends SavingForms {
    @BeforeEach
    void showForm() throws IOException {
        show("<h1>Order</h1><form>" + FIELDS + """
                <input name="due" readonly aria-label="Due"> <input name="note" data-unbound aria-label="Note">
                <input name="priority" type="radio" value="LOW"> <input name="priority" type="radio" value="HIGH">
                <button type="button" id="next">Next</button></form>""");
        ada.evaluate("void (window.controls = document.forms[0].elements)");
    }

    private void pressNext(String statements) {
        ada.evaluate("void (controls.next.onclick = () => setTimeout(() => { " + statements + "; }))");
        button("Next").click();
    }

    private void assertNothingIsMarked() {
        assertEquals(true,
                ada.evaluate("Promise.race([whenSaved(), new Promise((done) => setTimeout(done, 10_000))])"));
        assertThat(errors()).hasCount(0);
        awaitSaved();
    }

    @Test
    void theUserKeepsOrDiscardsTheValueOfAButton() {
        field("title").click();
        pressNext("controls.title.value = 'A-18'");
        assertThat(errors()).hasText(UNFINISHED);
        enter(field("address.city"), "Bonn");
        assertEquals("Tools,Bonn,false", written());
        button("Discard my value").click();
        assertThat(field("title")).hasValue("Tools");

        pressNext("controls.title.value = 'A-18'; controls.urgent.checked = true; controls.priority.value = 'HIGH'");
        for (int count = 3; count > 0; count--) {
            assertThat(errors()).hasCount(count);
            button("Save my value").first().click();
        }
        awaitStored(order -> order.title() + order.urgent() + order.priority(), "A-18trueHIGH");
        awaitSaved();
    }

    @Test
    void anEventSavesTheValueAlsoAfterItWasMarked() {
        pressNext("controls.title.value = 'A-18'");
        assertThat(errors()).hasText(UNFINISHED);
        ada.evaluate("controls.title.dispatchEvent(new Event('change'))");

        awaitStored(Order::title, "A-18");
        assertThat(errors()).hasCount(0);
    }

    @Test
    void theValueOfATimerIsNeverWrittenAndStopsRequestsAndLeaving() {
        ada.locator("h1").click();
        ada.evaluate("""
                () => {
                    let ticks = 0;
                    const tick = () => (controls.title.value = `Tick ${++ticks}`);
                    setInterval(tick, 50);
                    tick();
                    whenSaved().then((saved) => (window.outcome = saved));
                }""");
        button("Cancel").click();
        ada.waitForFunction("window.outcome === false");
        field("title").click();
        ada.keyboard().press("Tab");
        ada.reload();

        assertEquals(List.of("beforeunload"), dialogs);
        assertThat(errors()).hasText(UNFINISHED);
        assertEquals("Tools,Ulm,false", written());
    }

    @Test
    void aFormattedValueRaisesNoQuestionButAnotherValueDoes() {
        ada.evaluate("order.title = '0891234', order.budget = '1250'");
        pressNext("controls.title.value = '(089) 12-34'; controls.budget.value = '1,250.00'");
        assertThat(field("budget")).hasValue("1,250.00");
        assertNothingIsMarked();
        assertEquals("0891234,Ulm,false", written());
        ada.evaluate("controls.title.dispatchEvent(new Event('change'))");
        awaitStored(Order::title, "(089) 12-34");

        pressNext("controls.title.value = '-0891234'; controls.budget.value = '12.50'");
        assertThat(errors()).hasCount(2);
    }

    @Test
    void onlySaveTakesAFormattedValue() {
        ada.evaluate("document.forms[0].insertAdjacentHTML('beforeend', '<button data-thalweg-save>Save</button>')");
        pressNext("controls.title.value = 'To-ols'");
        assertThat(field("title")).hasValue("To-ols");
        assertNothingIsMarked();
        assertEquals("Tools,Ulm,false", written());

        button("Save").click();
        awaitStored(Order::title, "To-ols");
    }

    @Test
    void aMaskBeforeTheBindingIsNoEditButTypingIs() {
        ada.evaluate("""
                () => {
                    document.querySelector("main").innerHTML = `<form><input name="title" value="Tools">
                        <input name="address.city" value="Ulm"> <input name="budget"></form>`;
                    document.forms[0].elements.title.value = "(To) ols";
                }""");
        type(field("address.city"), "U-lm");
        ada.keyboard().press("Tab");
        ada.evaluate("void bindForm(document.forms[0], { container, value: order })");

        assertNothingIsMarked();
        assertThat(field("title")).hasValue("(To) ols");
        assertEquals("Tools,U-lm,false", written());
    }

    @Test
    void aRequestGoesWhenAMarkedValueArrives() throws IOException {
        pressNext("controls.budget.value = '7.50'");
        assertThat(errors()).hasText(UNFINISHED);
        ada.evaluate("""
                () => {
                    container.disconnect();
                    order.urgent = true;
                    whenSaved().then((saved) => (window.outcome = saved));
                    window.askedEarly = document.querySelector(".thalweg-unsaved") !== null;
                    container.connect();
                }""");
        assertEquals(false, ada.evaluate("askedEarly"));
        assertThat(question()).containsText("One of your changes is not saved");
        awaitStored(Order::urgent, true);
        editElsewhere("order.budget = '8'");
        assertEquals(null, ada.evaluate("window.outcome"));

        editElsewhere("order.budget = '7.5'");
        ada.waitForFunction("window.outcome === true");
        assertThat(question()).hasCount(0);
        assertNothingIsMarked();
    }

    @Test
    void masksAreIgnored() {
        ada.evaluate("""
                () => {
                    const mask = ({ target }) => setTimeout(() => (target.value = `[${target.value.replace(/\\W/g, "")}]`));
                    controls["address.city"].value = "ULM";
                    ["focus", "blur"].forEach((type) => controls.title.addEventListener(type, mask));
                }""");
        field("title").click();
        assertThat(field("title")).hasValue("[Tools]");
        enter(field("title"), "Spades");
        ada.keyboard().press("Tab");
        assertThat(field("title")).hasValue("[Spades]");
        pressNext("controls.due.value = '2031-01-01'; controls.note.value = 'n'; controls.budget.value = ' '");
        assertThat(field("note")).hasValue("n");

        assertNothingIsMarked();
        assertEquals("Spades,Ulm,false", written());
    }

    @Test
    void aReactionToAnotherUsersEditIsIgnored() throws IOException {
        ada.locator("h1").click();
        ada.evaluate(
                "controls.title.addEventListener('thalweg-update', () => setTimeout(() => (controls.budget.value = '9')))");
        editElsewhere("order.title = 'Rakes'");
        assertThat(field("budget")).hasValue("9");
        ada.locator("h1").click();

        assertNothingIsMarked();
        assertEquals(List.of(), SENT);
    }
}
