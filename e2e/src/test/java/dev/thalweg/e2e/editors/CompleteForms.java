package dev.thalweg.e2e.editors;

import com.microsoft.playwright.Locator;
import dev.thalweg.schema.TypedNode;
import java.util.function.Consumer;

/** A form with values, ticks, a text and rows, which the backend edits like a colleague or a job. */
abstract class CompleteForms extends SavingForms {
    static final String CONTROLS = FIELDS
            + """
            <input name="accepted" type="checkbox" value="CARD" aria-label="Card">
            <input name="accepted" type="checkbox" value="INVOICE" aria-label="Invoice">
            <textarea name="notes" aria-label="Notes"></textarea>
            <ul data-rows="lines"><template><li><input name="article" aria-label="Article"></li></template></ul>
            <p data-new-row="lines"><input name="article" aria-label="New article">
                <input name="count" value="1" aria-label="New count"> <button type="button" data-add="lines">Add</button></p>""";
    static final String FORM = "<form>" + CONTROLS + "</form>";
    static final String WAITS = "This is saved when the marked fields are corrected.";

    Locator labelled(String label) {
        return ada.locator("[aria-label='" + label + "']");
    }

    Locator status() {
        return ada.locator("thalweg-status");
    }

    /** Edits the order in the backend, and waits until the service has the edit. */
    void store(Consumer<TypedNode<Order>> edit) {
        backend.edit(parts -> edit.accept(parts.order().root()));
        backend.synced().join();
    }

    void storeCity(String city) {
        store(order -> order.set("address", new Address(city)));
    }

    void add(String article) {
        enter(labelled("New article"), article);
    }

    void setOnline(boolean online) {
        ada.evaluate(online ? "container.connect()" : "container.disconnect()");
    }
}
