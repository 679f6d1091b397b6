package dev.thalweg.e2e.editors;

import static com.microsoft.playwright.assertions.PlaywrightAssertions.assertThat;
import static org.junit.jupiter.api.Assertions.assertEquals;

import java.io.IOException;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Scripts assign values to the controls of a careful form, without an event. */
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
