package dev.thalweg.e2e.editors;

import static com.microsoft.playwright.assertions.PlaywrightAssertions.assertThat;
import static org.junit.jupiter.api.Assertions.assertEquals;

import java.io.IOException;
import java.math.BigDecimal;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Where rejected values and their reasons appear, and what becomes of those that wait for an invalid row. */
@Tag("interop")
class RejectedValuesIT extends CompleteForms {
    private static List<String> articles(Order order) {
        return order.lines().stream().map(Line::article).toList();
    }

    @Test
    void aColleaguesTickDoesNotDrawTheReasonOfARow() throws IOException {
        show(FORM);
        setOnline(false);
        labelled("Card").check();
        add(USED);
        add("axe");
        store(order -> order.array("accepted", Payment.class).add(Payment.INVOICE));
        setOnline(true);

        assertThat(labelled("New article")).hasAccessibleDescription(IN_USE);
        assertThat(labelled("New article")).hasValue(USED);
        awaitStored(RejectedValuesIT::articles, List.of("saw", "axe"));
        assertThat(errors()).hasCount(1);
        assertThat(status()).hasText("Not saved yet");
    }

    @Test
    void aRowThatWasCorrectedOfflineIsSavedWithItsLastValues() throws IOException {
        show(FORM);
        setOnline(false);
        add(USED);
        enter(labelled("Article").last(), "axe");
        setOnline(true);
        awaitStored(RejectedValuesIT::articles, List.of("saw", "axe"));
        awaitSaved();
        assertThat(labelled("Article").last()).isFocused();

        setOnline(false);
        add(USED);
        enter(labelled("Article").last(), USED + " too");
        labelled("Title").focus();
        setOnline(true);
        assertThat(labelled("New article")).hasValue(USED + " too");
        assertThat(errors()).hasText(IN_USE);
        assertThat(status()).hasText("Not saved yet");
    }

    @Test
    void aReasonAppearsOnlyAtTheFieldThatItNames() throws IOException {
        show(FORM);
        enter(labelled("Title"), "To Ulm");
        awaitSaved();
        enter(labelled("City"), "Bonn");
        assertThat(labelled("Title")).hasAccessibleDescription(MISMATCH);
        assertThat(labelled("City")).hasValue("Bonn");
        assertThat(labelled("City")).hasAccessibleDescription("This was not saved because of the field “Title”.");
    }

    @Test
    void allThatHasWaitedIsSavedWhenAnotherUserCorrectsTheRow() throws IOException {
        storeCity(INVALID);
        show(FORM);
        enterOneOfEachKind();
        storeCity("Bonn");
        assertOneOfEachKindIsSaved();
    }

    @Test
    void allThatHasWaitedIsSavedWhenTheUserCorrectsTheRow() throws IOException {
        storeCity(INVALID);
        show(FORM);
        enterOneOfEachKind();
        enter(labelled("City"), "Bonn");
        assertOneOfEachKindIsSaved();
    }

    private void enterOneOfEachKind() {
        labelled("Notes").press("Control+End");
        labelled("Notes").pressSequentially(" call");
        assertThat(labelled("Notes")).hasAccessibleDescription(WAITS);
        assertThat(labelled("City")).hasAccessibleDescription(VIOLATION);
        ada.keyboard().type(" Sam");
        labelled("Card").check();
        assertThat(labelled("Card")).hasAccessibleDescription(WAITS);
        labelled("Payment").selectOption("INVOICE");
        assertThat(labelled("Payment")).hasAccessibleDescription(WAITS);
        enter(labelled("Budget"), "12");
        add("axe");
        assertThat(labelled("New article")).hasAccessibleDescription("axe: " + WAITS);
        add("file");
        assertThat(ada.getByText("file: " + WAITS)).isVisible();
        assertThat(errors()).hasCount(7);
        assertThat(ada.locator("[aria-invalid]")).hasAttribute("aria-label", "City");
        assertThat(status()).hasText("Not saved yet");
    }

    private void assertOneOfEachKindIsSaved() {
        awaitStored(
                order -> List.of(order.accepted(), order.payment(), order.budget().map(String::valueOf),
                        articles(order)),
                List.of(List.of(Payment.CARD), Payment.INVOICE, Optional.of("12"), List.of("saw", "axe", "file")));
        awaitSaved();
        assertEquals("ring\r\nfirst call Sam", notes(ada));
        assertThat(errors()).hasCount(0);
    }

    @Test
    void waitingRowsKeepTheirOrderAndLastValuesAndCanBeDiscarded() throws IOException {
        storeCity(INVALID);
        show(FORM);
        setOnline(false);
        List.of("axe", "file", "rasp").forEach(this::add);
        enter(labelled("Article").last(), "plane");
        labelled("Title").focus();
        setOnline(true);
        assertThat(errors()).hasText(new String[] {VIOLATION, "plane: " + WAITS, "file: " + WAITS, "axe: " + WAITS});

        button("Discard my value").nth(1).click();
        storeCity("Bonn");
        awaitStored(RejectedValuesIT::articles, List.of("saw", "axe", "plane"));
        awaitSaved();
        assertThat(errors()).hasCount(0);
    }

    @Test
    void aWaitingRowGoesOnWaitingAfterAReload() throws IOException {
        storeCity(INVALID);
        show(FORM);
        add("axe");
        assertThat(ada.getByText("axe: " + WAITS)).isVisible();
        ada.reload();
        assertThat(ada.getByText("axe: " + WAITS)).isVisible();
        assertThat(status()).hasText("Not saved yet");
        storeCity("Bonn");
        awaitStored(order -> order.lines().stream().map(Line::article).toList(), List.of("saw", "axe"));
        awaitSaved();
    }

    @Test
    void aNumberThatTheBackendHasRoundedSaysSo() throws IOException {
        show(FORM);
        enter(labelled("Budget"), "12.3456");
        awaitStored(Order::budget, Optional.of(new BigDecimal("12.3456")));
        store(order -> order.set("budget", new BigDecimal("12.35")));
        assertThat(labelled("Budget")).hasAccessibleDescription("12.3456 was saved as 12.35.");
        assertThat(ada.locator("[aria-invalid], :invalid")).hasCount(0);
        awaitSaved();

        store(order -> order.set("budget", new BigDecimal("14")));
        assertThat(labelled("Budget")).hasValue("14");
        assertThat(errors()).hasCount(0);
    }

    @Test
    void twoCorrectionsThatWereMadeOfflineAreSavedTogether() throws IOException {
        storeCity(INVALID);
        store(order -> order.set("title", INVALID));
        show(FORM);
        setOnline(false);
        labelled("Card").check();
        labelled("Invoice").check();
        enter(labelled("City"), "Bonn");
        enter(labelled("Title"), "Nails");
        setOnline(true);

        awaitStored(order -> List.of(order.title(), order.address().city(), order.accepted().size()),
                List.of("Nails", "Bonn", 2));
        awaitSaved();
        assertThat(errors()).hasCount(0);
    }

    @Test
    void aSaveSaysThatItWaitsForTheConnectionAndThenForTheRow() throws IOException {
        storeCity(INVALID);
        show("""
                <form><input name="address.city" aria-label="City"></form>
                <form><input name="title" aria-label="Title"> <button data-thalweg-save>Save</button></form>""");
        setOnline(false);
        enter(labelled("Title"), "Nails");
        assertThat(errors()).containsText("even if you cancel now");
        setOnline(true);
        assertThat(errors()).hasText(new String[] {VIOLATION, WAITS});

        storeCity("Bonn");
        awaitStored(Order::title, "Nails");
        assertThat(errors()).hasCount(0);
    }
}
