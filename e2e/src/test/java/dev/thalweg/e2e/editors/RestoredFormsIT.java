package dev.thalweg.e2e.editors;

import static com.microsoft.playwright.assertions.PlaywrightAssertions.assertThat;
import static org.junit.jupiter.api.Assertions.assertEquals;

import com.microsoft.playwright.Page;
import dev.thalweg.protocol.Scopes;
import java.io.IOException;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Ada edits a form and leaves it. Her page keeps a clone, as Turbo does for Back, and later binds that. */
@Tag("interop")
class RestoredFormsIT extends OrderForms {
    private static final String LEAVE = """
            () => {
                const [form] = document.forms;
                window.copy = form.cloneNode(true);
                copy.priority.value = form.priority.value;
                unbind();
                form.remove();
            }""";
    private static final String RESTORE = "document.querySelector('main').prepend(copy)";

    private Page ada;

    @BeforeEach
    void edit() throws IOException {
        ada = open("plain", "Ada", Scopes.ALL);
        // As in a rendered page.
        ada.evaluate("document.forms[0].elements.title.defaultValue = 'Tools'");
        enter(control(ada, "title"), "Spades");
        enter(control(ada, "budget"), "40");
        control(ada, "priority").selectOption("HIGH");
        control(ada, "urgent").check();
        control(ada, "notes").fill("call");
    }

    @Test
    void copiedValuesReplaceNothing() {
        ada.evaluate(LEAVE);
        ada.evaluate("""
                () => {
                    Object.assign(order, { title: "Tools", budget: undefined, urgent: false, priority: "LOW" });
                    container.resolve(order.notes).object.removeText(0, 4);
                }""");
        ada.evaluate(RESTORE);
        control(ada, "title").click();
        ada.evaluate("bind(container)");

        assertThat(control(ada, "title")).hasValue("Tools");
        // The binding had disabled it while the order was urgent.
        assertThat(control(ada, "priority")).isEnabled();
        assertThat(control(ada, "article")).hasCount(1);
        control(ada, "title").press("Tab");
        assertThat(ada.locator("#status")).hasText("connected");
        assertEquals("Tools,,false,LOW",
                ada.evaluate("[order.title, order.budget, order.urgent, order.priority].join()"));
        assertEquals("", notes(ada));
        assertThat(ada.locator("[role=alert]")).hasCount(0);
    }

    @Test
    void whatIsEnteredAfterTheRestoreIsSaved() {
        ada.evaluate(LEAVE);
        ada.evaluate("order.budget = undefined, order.lines[0].count = 7");
        ada.evaluate(RESTORE);
        type(control(ada, "title"), "Tools");
        control(ada, "urgent").uncheck();
        control(ada, "notes").press("End");
        ada.keyboard().type(" Bob");
        type(control(ada, "article"), "ras");
        ada.evaluate("bind(container)");
        ada.keyboard().type("p\n");

        awaitStored(order -> List.of(order.title(), order.budget().isEmpty(), order.urgent(),
                order.lines().getFirst().article(), order.lines().getFirst().count()),
                List.of("Tools", true, false, "rasp", 7));
        assertEquals("call Bob", notes(ada));
    }

    @Test
    void typingIntoAnOutdatedCopyWaitsForTheUser() {
        ada.evaluate(LEAVE);
        ada.evaluate("order.title = 'Tools'");
        ada.evaluate(RESTORE);
        control(ada, "title").press("End");
        ada.keyboard().type(" and rakes");
        ada.keyboard().press("Tab");
        ada.evaluate("bind(container)");

        assertThat(ada.locator(".thalweg-error")).containsText("not saved yet");
        assertThat(control(ada, "title")).hasValue("Spades and rakes");
        assertEquals("Tools", ada.evaluate("order.title"));
    }
}
