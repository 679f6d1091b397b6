package dev.thalweg.e2e.editors;

import static com.microsoft.playwright.assertions.PlaywrightAssertions.assertThat;
import static org.junit.jupiter.api.Assertions.assertEquals;

import java.io.IOException;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Values that the backend accepts only together, in a form without a Save button. */
@Tag("interop")
class RepeatedValuesIT extends SavingForms {
    @BeforeEach
    void showForm() throws IOException {
        show("<form>" + FIELDS + "<button type=button data-set=priority value=HIGH>Hurry</button></form>");
    }

    private void enterRefusedTitle(String title) {
        enter(field("title"), title);
        assertThat(errors()).hasText(MISMATCH);
    }

    /** Enters a city, and cuts the connection when the title has been repeated. */
    private void repeatOffline() {
        enterRefusedTitle("To Bonn");
        ada.evaluate("""
                () => {
                    const edit = container.edit.bind(container);
                    container.edit = (edits) => (container.disconnect(), edit(edits));
                }""");
        enter(field("address.city"), "Kiel");
        ada.waitForFunction("order.title === 'To Bonn'");
    }

    @Test
    void aRefusedValueFollowsTheNextOneOrGoesWithIt() {
        enterRefusedTitle("To Bonn");
        type(field("address.city"), "Bonn");
        assertEquals("To Bonn", ada.evaluate("whenSaved().then((saved) => saved && !container.dirty && order.title)"));
        awaitSaved();
        assertThat(errors()).hasCount(0);

        enterRefusedTitle("To Kiel");
        enter(field("address.city"), "Kiel");
        awaitStored(order -> order.title() + "/" + order.address().city(), "To Kiel/Kiel");
        assertEquals(List.of("To Bonn/Ulm", "To Kiel/Bonn", "To Bonn/Kiel"), MISMATCHES);
        awaitSaved();
        assertThat(errors()).hasCount(0);
    }

    @Test
    void theNextValueCanBeAChoice() {
        enter(field("title"), "By CARD");
        awaitSaved();
        enterRefusedTitle("By INVOICE");
        field("payment").selectOption("INVOICE");

        awaitStored(order -> order.title() + order.payment(), "By INVOICEINVOICE");
        awaitSaved();
        assertThat(errors()).hasCount(0);
    }

    @Test
    void bothValuesCanBeEnteredBeforeTheRejection() {
        ada.evaluate("container.disconnect()");
        enter(field("title"), "To Bonn");
        enter(field("address.city"), "Bonn");
        ada.evaluate("void container.connect()");

        awaitStored(Order::title, "To Bonn");
    }

    @Test
    void aFailedRepetitionHappensOnceAndStopsNothing() {
        repeatOffline();
        button("Hurry").click();
        assertEquals(List.of("synced", true), ada.evaluate("""
                () => {
                    const waits = [container.synced().then(() => "synced"), whenSaved()];
                    container.connect();
                    return Promise.all(waits);
                }"""));

        awaitStored(Order::priority, Priority.HIGH);
        assertThat(field("title")).hasValue("To Bonn");
        assertThat(errors()).hasText(MISMATCH);
        assertEquals(true, ada.evaluate("whenSaved()"));
        assertEquals(List.of("To Bonn/Ulm", "To Bonn/Kiel"), MISMATCHES);
    }

    @Test
    void aValueThatIsDiscardedDuringItsRepetitionDoesNotReturn() {
        repeatOffline();
        field("title").press("Escape");
        ada.evaluate("void container.connect()");

        assertThat(field("title")).hasValue("Tools");
        awaitSaved();
        assertThat(errors()).hasCount(0);
    }

    @Test
    void neitherADiscardedValueNorThatOfAScriptIsRepeated() {
        enterRefusedTitle("To Bonn");
        field("title").press("Escape");
        enter(field("address.city"), "Bonn");
        assertEquals(true, ada.evaluate("whenSaved()"));
        assertEquals("Tools,Bonn,false", written());

        enterRefusedTitle("To Kiel");
        field("title").evaluate("(input) => { input.value = 'TO KIEL'; }");
        enter(field("address.city"), "Kiel");
        awaitStored(order -> order.address().city(), "Kiel");
        ada.evaluate("container.synced().then(() => new Promise((done) => setTimeout(done)))");
        assertEquals("Tools,Kiel,false", written());
    }
}
