package dev.thalweg.e2e.editors;

import static com.microsoft.playwright.assertions.PlaywrightAssertions.assertThat;
import static org.junit.jupiter.api.Assertions.assertEquals;

import com.microsoft.playwright.Browser;
import dev.thalweg.protocol.Scopes;
import java.io.IOException;
import java.time.Instant;
import java.time.LocalDate;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** What a form shows and stores when it opens, and what becomes of the input from before. */
@Tag("interop")
class OpeningFormsIT extends CompleteForms {
    private void render(String html) throws IOException {
        show("");
        ada.evaluate("(html) => void (document.querySelector('main').innerHTML = html)", html);
    }

    private void bind() {
        ada.evaluate("[...document.forms].forEach((form) => bindForm(form, { container, value: order }))");
    }

    @Test
    void anEarlyTickIsAddedAndEarlyWordsHaveTheirTrueReason() throws IOException {
        store(order -> order.array("accepted", Payment.class).add(Payment.INVOICE));
        render(FORM);
        labelled("Card").check();
        labelled("Notes").fill("Call Sam");
        bind();

        awaitStored(Order::accepted, List.of(Payment.INVOICE, Payment.CARD));
        assertThat(status()).containsText("You entered this while the document was opening");
        assertThat(status()).containsText("Call Sam");
        assertEquals("ring\r\nfirst", notes(ada));
    }

    @Test
    void anEarlyCancelCancels() throws IOException {
        render("""
                <dialog open><form method="dialog"><input name="title" value="Tools" aria-label="Title">
                    <button data-thalweg-save>Save</button> <button formnovalidate>Cancel</button></form></dialog>""");
        type(labelled("Title"), "Nails");
        button("Cancel").click();
        bind();

        assertThat(labelled("Title")).hasValue("Tools");
        awaitSaved();
    }

    @Test
    void onlySaveStoresTheDefaultsOfAScript() throws IOException {
        render("""
                <form><input name="budget" aria-label="Budget"> <input name="due" type="date" aria-label="Due">
                    <button data-thalweg-save>Save</button></form>
                <form><input name="title" value="Tools" aria-label="Title"></form>""");
        labelled("Budget").evaluate("input => input.value = '12'");
        labelled("Title").evaluate("input => input.value = 'Nails'");
        bind();
        labelled("Due").evaluate("input => input.value = '2031-04-09'");
        setOnline(false);
        setOnline(true);
        ada.evaluate("container.connected()");
        assertEquals(List.of("Tools", false), ada.evaluate("[order.title, order.budget !== undefined]"));

        button("Save").click();
        awaitStored(order -> List.of(order.title(), order.budget().map(String::valueOf), order.due()),
                List.of("Tools", Optional.of("12"), Optional.of(LocalDate.of(2031, 4, 9))));
    }

    @Test
    void cardDataIsSharedOnlyOnRequest() throws IOException {
        show("""
                <form><input name="title" autocomplete="cc-number" aria-label="Card number">
                    <input name="code" autocomplete="one-time-code" aria-label="Code">
                    <input name="address.city" autocomplete="cc-name" data-thalweg-bound aria-label="Holder"></form>""");
        assertThat(labelled("Card number")).isDisabled();
        assertThat(errors()).hasText("This cannot be entered here, because other users would see it.");
        assertThat(labelled("Code")).isEnabled();

        enter(labelled("Holder"), "Ada");
        awaitStored(order -> order.address().city(), "Ada");
    }

    @Test
    void aValueInTheFormatOfAnotherReleaseAsksForAReload() throws IOException {
        show("<form><input name='due' type='date' aria-label='Due'></form>");
        // thalweg-document does this for the documents that it opens.
        ada.evaluate("watchFormats(container)");
        setOnline(false);
        ada.evaluate("void (order.due = '2031-04-09T08:00')");
        assertThat(status()).containsText("The application is being updated");
        ada.evaluate("void (order.due = '2031-04-09')");
        assertThat(status()).not().containsText("The application is being updated");
    }

    @Test
    void instantsAtTheEndOfSummerTimeAndOfTheCalendarStayWhereTheyAre() throws IOException {
        store(order -> order.set("call", Instant.parse("2030-10-27T01:30:00Z")));
        ada = browser.visit(address("saving") + "?url=" + service.address() + "&id=" + id + "&token="
                + token("Ada", Scopes.ALL), new Browser.NewContextOptions().setTimezoneId("Europe/Berlin"));
        assertThat(ada.locator("#status")).hasText("connected");
        ada.evaluate("show('<form><input name=call type=datetime-local></form>')");
        for (List<String> texts : List.of(List.of("2030-10-27T02:45", "2030-10-27T01:45:00Z"),
                List.of("2030-10-27T01:45", "2030-10-26T23:45:00Z"),
                List.of("2030-10-27T02:15", "2030-10-27T00:15:00Z"),
                List.of("10000-01-01T00:30", "9999-12-31T23:30:00Z"))) {
            field("call").fill(texts.getFirst());
            field("call").press("Enter");
            awaitStored(Order::call, Optional.of(Instant.parse(texts.getLast())));
            assertThat(field("call")).hasValue(texts.getFirst());
        }
    }

    @Test
    void anIrreversibleRemovalAsksOnceAndOffersNoUndo() throws IOException {
        render("<form><ul data-rows=lines><template><li><button data-remove>Remove</button></li></template></ul></form>");
        ada.evaluate("void bindForm(document.forms[0], { container, value: order, irreversible: ['lines'] })");
        button("Remove").click();

        awaitStored(Order::lines, List.of());
        assertEquals(List.of("confirm"), dialogs);
        assertThat(status()).hasText("Saved");
    }
}
