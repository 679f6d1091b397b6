package dev.thalweg.e2e.editors;

import static com.microsoft.playwright.assertions.PlaywrightAssertions.assertThat;

import com.microsoft.playwright.Dialog;
import com.microsoft.playwright.Page;
import dev.thalweg.protocol.Scopes;
import java.io.IOException;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Values that a form cannot write yet, while another user edits their field or their optional object. */
@Tag("interop")
class WaitingValuesIT extends OrderForms {
    private static final String DELIVERY = """
            () => document.forms[0].insertAdjacentHTML("beforeend",
                `<input name="delivery.days" type="number"> <input name="delivery.note">
                <input name="delivery.priority" type="radio" value="LOW">
                <input name="delivery.priority" type="radio" value="HIGH">
                <input name="delivery.pays" type="checkbox" value="CARD">
                <input name="delivery.pays" type="checkbox" value="INVOICE">`)""";

    @Test
    void twoUsersBeginTheSameOptionalObject() throws IOException {
        String controls = """
                () => document.forms[0].insertAdjacentHTML("beforeend",
                    `<input name="contact.name"> <input name="contact.phone"> <input name="contact.mail">
                    <input name="contact.pays" type="checkbox" value="CARD">
                    <input name="contact.pays" type="checkbox" value="INVOICE">`)""";
        Page ada = open("plain", "Ada", Scopes.ALL);
        Page bob = open("plain", "Bob", Scopes.ALL);
        List.of(ada, bob).forEach(page -> page.evaluate(controls));
        bob.evaluate("container.disconnect()");
        enter(control(ada, "contact.name"), "Depot");
        control(ada, "contact.pays").first().check();
        awaitStored(order -> order.contact().flatMap(Contact::pays), Optional.of(List.of(Payment.CARD)));
        control(bob, "contact.pays").last().check();
        enter(control(bob, "contact.phone"), "0731");
        control(bob, "title").selectText();
        bob.keyboard().press("Control+c");
        control(bob, "contact.mail").press("Control+v");
        bob.keyboard().type("@example");
        bob.evaluate("container.connect()");
        assertThat(control(bob, "contact.name")).hasValue("Depot");
        bob.keyboard().type(".org\n");
        awaitStored(Order::contact, Optional.of(new Contact("Depot", "0731", Optional.of("Tools@example.org"),
                Optional.of(List.of(Payment.INVOICE, Payment.CARD)))));

        ada.reload();
        assertThat(ada.locator("#status")).hasText("connected");
        ada.evaluate(controls);
        assertThat(control(ada, "contact.name")).hasValue("Depot");
        assertThat(control(ada, "contact.phone")).hasValue("0731");
    }

    @Test
    void anOptionalObjectKeepsAWaitingValueWhileItsCreatorUndoesAndRetypes() throws IOException {
        Page ada = open("plain", "Ada", Scopes.ALL);
        Page bob = open("plain", "Bob", Scopes.ALL);
        List.of(ada, bob).forEach(page -> page.evaluate(DELIVERY));
        String problem = "text => document.forms[0].elements['delivery.note'].validationMessage.includes(text)";
        enter(control(bob, "delivery.note"), "Gate 2");
        bob.waitForFunction(problem, "related fields");
        enter(control(ada, "delivery.days"), "3");
        awaitStored(Order::delivery, Optional.of(new Delivery(3, "")));
        bob.waitForFunction(problem, "not saved yet");
        ada.waitForFunction("!container.dirty");
        ada.evaluate("container.disconnect(), container.undo()");
        enter(control(ada, "delivery.days"), "5");
        control(bob, "delivery.note").press("Enter");
        awaitStored(Order::delivery, Optional.of(new Delivery(3, "Gate 2")));

        ada.evaluate("container.connect()");

        awaitStored(Order::delivery, Optional.of(new Delivery(5, "Gate 2")));
    }

    @ParameterizedTest
    @ValueSource(strings = {"Gate 2", "Gate 5"})
    void waitingValuesStayApartFromThoseOfOtherUsers(String note) throws IOException {
        Page ada = open("plain", "Ada", Scopes.ALL);
        Page bob = open("plain", "Bob", Scopes.ALL);
        List.of(ada, bob).forEach(page -> page.evaluate(DELIVERY));
        control(ada, "delivery.pays").first().press("Space");
        control(bob, "delivery.pays").last().press("Space");
        enter(control(ada, "delivery.note"), note);
        enter(control(bob, "delivery.note"), "Gate 2");
        control(ada, "delivery.priority").first().press("Space");
        control(bob, "delivery.priority").last().press("Space");
        enter(control(bob, "delivery.days"), "3");
        assertThat(control(ada, "delivery.days")).hasValue("3");
        bob.evaluate("container.undo()");
        assertThat(control(ada, "delivery.days")).hasValue("");
        assertThat(control(ada, "delivery.note")).hasValue(note);
        assertThat(control(ada, "delivery.pays").last()).not().isChecked();
        bob.evaluate("container.redo()");
        assertThat(control(ada, "delivery.days")).hasValue("3");

        control(ada, "delivery.priority").first().press("Tab");
        ada.locator("[name='delivery.pays'] ~ .thalweg-answers button").first().click();

        awaitStored(Order::delivery, Optional.of(new Delivery(3, "Gate 2", Optional.of(Priority.HIGH),
                Optional.of(List.of(Payment.INVOICE, Payment.CARD)))));
        reloadWithDelivery(ada);
        assertThat(control(ada, "delivery.note")).hasValue("Gate 2");
        assertThat(ada.getByText("Gate 5")).hasCount(note.equals("Gate 5") ? 1 : 0);
    }

    @Test
    void aWaitingValueOutlivesAReloadAndTheUndoOfAnEqualOne() throws IOException {
        Page ada = open("plain", "Ada", Scopes.ALL);
        Page bob = open("plain", "Bob", Scopes.ALL);
        List.of(ada, bob).forEach(page -> page.evaluate(DELIVERY));
        List.of(ada, bob).forEach(page -> enter(control(page, "delivery.note"), "Gate 2"));
        enter(control(bob, "delivery.days"), "3");
        assertThat(control(ada, "delivery.days")).hasValue("3");
        reloadWithDelivery(ada);
        enter(control(ada, "title"), "Spares");
        assertThat(control(bob, "title")).hasValue("Spares");

        bob.evaluate("container.undo()");

        awaitTitleAfterAnotherEdit(bob, "Spares");
        awaitStored(order -> order.delivery().map(Delivery::note), Optional.of("Gate 2"));
    }

    private void reloadWithDelivery(Page page) {
        browser.onDialog(page, Dialog::accept);
        page.reload();
        assertThat(page.locator("#status")).hasText("connected");
        page.evaluate(DELIVERY);
    }

    @Test
    void aRejectedObjectReturnsToAllItsControls() throws IOException {
        Page ada = open("plain", "Ada", Scopes.ALL);
        ada.evaluate(DELIVERY);
        control(ada, "delivery.priority").last().press("Space");
        control(ada, "delivery.pays").all().forEach(box -> box.press("Space"));
        enter(control(ada, "delivery.note"), "Gate #2");
        enter(control(ada, "delivery.days"), "3");
        assertThat(ada.getByText("No number signs")).hasCount(4);
        assertThat(ada.locator("[name^=delivery]:checked")).hasCount(3);
        assertThat(control(ada, "delivery.note")).hasValue("Gate #2");

        reloadWithDelivery(ada);
        assertThat(control(ada, "delivery.note")).hasValue("Gate #2");
        enter(control(ada, "delivery.note"), "Gate 2");
        // After a reload, each value must be confirmed.
        List.of("priority", "pays", "days").forEach(name -> control(ada, "delivery." + name).last().press("Enter"));
        awaitStored(Order::delivery, Optional.of(new Delivery(3, "Gate 2", Optional.of(Priority.HIGH),
                Optional.of(List.of(Payment.CARD, Payment.INVOICE)))));
    }

    @ParameterizedTest
    @ValueSource(strings = {"plain", "react"})
    void aRejectedValueIsReturnedWhenAnotherUserWritesItsField(String binding) throws IOException {
        Page ada = open(binding, "Ada", Scopes.ALL);
        Page bob = open(binding, "Bob", Scopes.ALL);
        type(control(ada, "title"), "Order #7");
        ada.keyboard().press("Tab");
        assertThat(ada.getByText("No number signs")).isVisible();

        enter(control(bob, "title"), "Spares");

        assertThat(control(ada, "title")).hasValue("Spares");
        assertThat(ada.locator(".thalweg-returned q")).hasText("Order #7");
        ada.reload();
        assertThat(ada.locator(".thalweg-returned q")).hasText("Order #7");
    }

    @Test
    void passingAValueFromBeforeAReloadKeepsALaterOneOfAnotherUser() throws IOException {
        Page ada = open("plain", "Ada", Scopes.ALL);
        Page bob = open("plain", "Bob", Scopes.ALL);
        type(control(ada, "title"), "Old");
        service.client("backend").lock(id).join();
        assertThat(control(ada, "title")).isDisabled();
        browser.onDialog(ada, Dialog::accept);
        ada.reload();
        assertThat(control(ada, "title")).hasValue("Old");
        service.client("backend").unlock(id).join();
        assertThat(control(bob, "title")).isEnabled();
        enter(control(bob, "title"), "New");
        ada.waitForFunction("order.title === 'New'");

        control(ada, "title").press("Tab");
        ada.evaluate("""
                () => document.forms[0].insertAdjacentHTML("beforeend",
                    `<button type="button" data-set="urgent" value="true">Hurry</button>`)""");
        ada.getByText("Hurry").click();
        ada.evaluate("document.forms[0].dispatchEvent(new SubmitEvent('submit'))");

        awaitTitleAfterAnotherEdit(ada, "New");
        awaitStored(Order::urgent, false);
        assertThat(control(ada, "title")).hasValue("Old");
        control(ada, "title").press("Enter");
        assertThat(ada.getByText("changed to “New”")).isVisible();
        control(ada, "title").press("Enter");
        awaitStored(Order::title, "Old");
    }

    @ParameterizedTest
    @ValueSource(strings = {"plain", "react"})
    void aRejectedValueIsReturnedAfterAReloadIfItHidesThatOfAnotherUser(String binding) throws IOException {
        Page ada = open(binding, "Ada", Scopes.ALL);
        Page bob = open(binding, "Bob", Scopes.ALL);
        enter(control(ada, "title"), "Order #7");
        assertThat(ada.getByText("No number signs")).isVisible();
        enter(control(bob, "title"), "Spares");
        ada.waitForFunction("order.title === 'Spares'");

        browser.onDialog(ada, Dialog::accept);
        ada.reload();

        assertThat(ada.locator(".thalweg-returned q")).hasText("Order #7");
        assertThat(control(ada, "title")).hasValue("Spares");
    }

    @ParameterizedTest
    @ValueSource(strings = {"plain", "react"})
    void aValueThatALockHasInterruptedKeepsALaterOneOfAnotherUser(String binding) throws IOException {
        Page ada = open(binding, "Ada", Scopes.ALL);
        Page bob = open(binding, "Bob", Scopes.ALL);
        type(control(ada, "title"), "Old");
        service.client("backend").lock(id).join();
        List.of(ada, bob).forEach(page -> assertThat(control(page, "title")).isDisabled());
        service.client("backend").unlock(id).join();
        assertThat(control(ada, "title")).isFocused();
        assertThat(control(bob, "title")).isEnabled();
        enter(control(bob, "title"), "New");
        ada.waitForFunction("order.title === 'New'");

        ada.keyboard().press("Tab");
        assertThat(ada.getByText("changed to “New”")).isVisible();

        awaitTitleAfterAnotherEdit(ada, "New");
        assertThat(control(ada, "title")).hasValue("Old");
    }

    @Test
    void passingTextThatWasTypedBeforeTheBindingKeepsTheStoredValue() throws IOException {
        Page ada = open("plain", "Ada", Scopes.ALL);
        ada.evaluate(
                "unbind(), document.forms[0].elements.title.replaceWith(Object.assign(document.createElement('input'), { name: 'title' }))");
        type(control(ada, "title"), "Early");
        ada.keyboard().press("Tab");
        ada.evaluate("bind(container)");
        assertThat(ada.getByText("not saved yet")).isVisible();

        control(ada, "title").press("Tab");

        awaitTitleAfterAnotherEdit(ada, "Tools");
    }

    /* The service has the earlier edits of a page when it has this one. */
    private void awaitTitleAfterAnotherEdit(Page page, String title) {
        enter(control(page, "budget"), "5");
        awaitStored(order -> order.title() + " " + order.budget().orElse(null), title + " 5");
    }
}
