package dev.thalweg.e2e.editors;

import static com.microsoft.playwright.assertions.PlaywrightAssertions.assertThat;
import static org.junit.jupiter.api.Assertions.assertEquals;

import com.microsoft.playwright.Browser;
import com.microsoft.playwright.Page;
import java.io.IOException;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** A reactive form of Angular that is bound with {@code injectForm}. */
@Tag("interop")
class ReactiveFormsIT extends OrderForms {
    @Test
    void followsAnotherUserAndSendsNothingBack() throws IOException {
        Page ada = visit("reactive");
        assertEquals(List.of("Savings", 10, false, "private", "EUR", "call", "old"), model(ada));

        ada.evaluate("""
                events.length = 0;
                edit({ title: "Payroll", limit: 25, active: true, kind: "business", currency: "USD" });
                notes.insertText(4, " back");""");
        assertEquals(List.of("Payroll", 25, true, "business", "USD", "call back", "old"), model(ada));
        assertEquals("active,currency,kind,limit,notes,title", ada.evaluate("events.splice(0).sort().join()"));

        ada.evaluate("edit({ title: 'Payroll' }); editable.set(false)");
        assertThat(control(ada, "title")).isDisabled();
        ada.evaluate("editable.set(true)");
        assertThat(control(ada, "title")).isEnabled();
        assertEquals(List.of(), ada.evaluate("events"));

        ada.evaluate("more.set(true)");
        assertThat(control(ada, "branch")).hasValue("");
        ada.evaluate("group.patchValue({ limit: 99 }); edit({ limit: 26, active: false, kind: 'private' })");
        assertEquals(List.of("Payroll", 26, false, "private", "USD", "call back", ""), model(ada));
        assertEquals(List.of(List.of(), "call back"), ada.evaluate("[sent, notes.getText()]"));
        assertEquals(List.of(), warnings());
    }

    @Test
    void savesWhatItsUserEnters() throws IOException {
        Page ada = visit("reactive&waiting");
        type(control(ada, "title"), "Early");
        ada.evaluate("opened.set(true)");
        assertThat(control(ada, "limit")).hasValue("10");
        ada.keyboard().press("Enter");
        assertThat(ada.getByText("changed to “Savings”")).isVisible();
        ada.keyboard().press("Enter");
        ada.locator("[value=business]").check();
        type(control(ada, "limit"), "77");
        ada.keyboard().press("Escape");
        assertEquals(List.of("Early", 10, false, "business", "EUR", "call", "old"), model(ada));
        assertEquals(List.of("title", "kind"), ada.evaluate("sent"));

        // Undo must not take back the other user's value.
        ada.evaluate("edit({ title: 'Payroll' })");
        assertThat(control(ada, "title")).hasValue("Payroll");
        control(ada, "title").press("Control+z");
        assertEquals("Payroll", control(ada, "title").inputValue());
    }

    @Test
    void withoutTheSettingItWarnsAndSendsNoEvents() throws IOException {
        Page ada = visit("ids");
        ada.evaluate("edit({ title: 'Payroll' })");
        assertThat(control(ada, "title")).hasValue("Payroll");
        assertEquals(List.of(), ada.evaluate("events"));

        ada.waitForCondition(() -> warnings().size() == 6);
        assertEquals(List.of(4L, 1L, 1L), List.of("reactive: true", "ngValue", "[attr.value]").stream()
                .map(advice -> warnings().stream().filter(line -> line.contains(advice)).count()).toList());
    }

    private Page visit(String query) throws IOException {
        Page page = browser.visit(address("reactive") + "?" + query, new Browser.NewContextOptions());
        page.waitForFunction("() => window.group !== undefined");
        return page;
    }

    private static Object model(Page page) {
        return page.evaluate("service.settled().then(() => Object.values(group.value))");
    }

    private List<String> warnings() {
        return browser.console().stream().filter(line -> line.contains("Thalweg")).toList();
    }
}
