package dev.thalweg.e2e.editors;

import static com.microsoft.playwright.assertions.PlaywrightAssertions.assertThat;

import com.microsoft.playwright.Locator;
import com.microsoft.playwright.Page;
import com.microsoft.playwright.options.AriaRole;
import dev.thalweg.protocol.Scopes;
import java.io.IOException;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;

/** A form with the HTML that a test gives it. */
abstract class SavingForms extends OrderForms {
    static final String FIELDS = """
            <input name="title" aria-label="Title"> <input name="address.city" aria-label="City">
            <input name="budget" aria-label="Budget"> <input name="urgent" type="checkbox" aria-label="Urgent">
            <select name="payment" aria-label="Payment"></select>""";
    static final String UNFINISHED = "This value is not saved yet. Please check it.";

    /** The types of the browser's own dialogs, which are all accepted. */
    final List<String> dialogs = new CopyOnWriteArrayList<>();
    Page ada;

    void show(String html) throws IOException {
        ada = open("saving", "Ada", Scopes.ALL);
        browser.onDialog(ada, dialog -> {
            dialogs.add(dialog.type());
            dialog.accept();
        });
        ada.evaluate("(html) => show(html)", html);
    }

    /** Lets another user run a statement on {@code order}, and waits until Ada has the edit. */
    void editElsewhere(String statement) throws IOException {
        Page bob = open("saving", "Bob", Scopes.ALL);
        Object number = bob.evaluate("async () => { " + statement
                + "; await container.synced(); return container.sequenceNumber; }");
        ada.waitForFunction("container.sequenceNumber >= " + number);
        bob.close();
    }

    Locator field(String name) {
        return control(ada, name);
    }

    Locator button(String name) {
        return ada.getByRole(AriaRole.BUTTON, new Page.GetByRoleOptions().setName(name).setExact(true));
    }

    Locator errors() {
        return ada.locator(".thalweg-error");
    }

    Locator question() {
        return ada.locator(".thalweg-unsaved");
    }

    void awaitSaved() {
        assertThat(ada.locator("thalweg-status")).hasAttribute("data-thalweg-state", "saved");
    }

    /** Returns the title, the city and the flag that Ada's document has, including her pending edits. */
    String written() {
        return (String) ada.evaluate("[order.title, order.address.city, order.urgent].join()");
    }
}
