package dev.thalweg.e2e.editors;

import static com.microsoft.playwright.assertions.PlaywrightAssertions.assertThat;
import static org.junit.jupiter.api.Assertions.assertEquals;

import com.microsoft.playwright.Locator;
import com.microsoft.playwright.Page;
import dev.thalweg.protocol.Scopes;
import java.io.IOException;
import java.nio.file.Files;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Two users with the widgets of common libraries. */
@Tag("interop")
class WidgetsIT extends OrderForms {
    private static final String VALUES = """
            Object.entries({ origin: "FR", markets: ["FR"], ordered: "2031-03-10", shipped: "2031-04-10", paid: "2031-05-10" })
                .forEach(([key, value]) => extras.set(key, value))""";

    /** Returns the code in the manual's section about widgets. */
    private static String recipes() throws IOException {
        String manual = Files.readString(project.resolve("../../docs/reference/forms.md"));
        return Pattern.compile("(?s)```js\n(.*?)```").matcher(manual.substring(manual.indexOf("## Widgets"))).results()
                .map(block -> block.group(1)).collect(Collectors.joining());
    }

    private List<String> warnings() {
        return browser.console().stream().filter(line -> line.contains("Thalweg")).toList();
    }

    @Test
    void widgetsWithoutAFramework() throws IOException {
        Page ada = open("widgets", "Ada", Scopes.ALL);
        ada.evaluate(VALUES);
        Page bob = open("widgets", "Bob", Scopes.ALL);
        for (Page page : List.of(ada, bob)) {
            page.evaluate("() => {" + recipes() + "bind(); }");
            assertThat(page.locator(".select2-selection__rendered")).hasText("FR");
            assertThat(page.locator(".ts-control .item")).hasText("FR");
        }

        ada.getByText("Urgent").click();
        assertThat(bob.locator(".thalweg-editor")).hasText("Ada");
        assertThat(bob.getByText("Urgent")).hasCSS("color", "rgb(255, 255, 255)");

        ada.locator(".select2-selection").click();
        ada.locator(".select2-results li").last().click();
        assertThat(bob.locator(".select2-selection__rendered")).hasText("IT");

        bob.locator(".ts-control").click();
        bob.locator(".ts-dropdown [data-value=DE]").click();
        assertThat(ada.locator(".ts-control .item")).hasCount(2);
        assertEquals(List.of("FR", "DE"), ada.evaluate("extras.get('markets')"));

        control(ada, "ordered").click();
        ada.locator(".open").getByLabel("March 15, 2031").click();
        assertThat(control(bob, "ordered")).hasValue("2031-03-15");
        assertThat(ada.locator("#status")).hasText("connected");
        ada.locator(".shipped").click();
        ada.locator(".open").getByLabel("April 16, 2031").click();
        assertThat(bob.locator(".shipped")).hasValue("April 16, 2031");
        bob.evaluate("form.reset()");
        assertThat(bob.locator(".shipped")).hasValue("April 16, 2031");

        control(ada, "paid").click();
        ada.locator("#ui-datepicker-div [data-date='17']").click();
        assertThat(control(bob, "paid")).hasValue("2031-05-17");

        // The select has no option for this value, so what it reports is no edit.
        ada.evaluate("extras.set('origin', 'PL'), void $(form.origin).trigger('change')");
        assertEquals("PL", ada.evaluate("extras.get('origin')"));
        assertThat(ada.locator("#status")).hasText("connected");

        service.client("backend").lock(id).join();
        Locator disabled = bob.locator(".select2-container--disabled, .ts-wrapper.disabled, .shipped:disabled");
        assertThat(disabled).hasCount(3);
        service.client("backend").unlock(id).join();
        assertThat(disabled).hasCount(0);
        assertEquals(List.of(), warnings());
    }

    @Test
    void typingIntoAPickerThatHidesItsInput() throws IOException {
        Page ada = open("widgets", "Ada", Scopes.ALL);
        ada.evaluate(VALUES);
        Page bob = open("widgets", "Bob", Scopes.ALL);
        type(control(ada, "shipped"), "2031-04-11");
        for (Page page : List.of(ada, bob)) {
            page.evaluate("() => {" + recipes()
                    + "bind({ allowInput: true, altFormat: 'd.m.Y' }); reportTyping(picker); }");
        }
        assertThat(bob.locator(".shipped")).hasValue("11.04.2031");

        type(ada.locator(".shipped"), "05.06.");
        assertThat(ada.locator("#status")).hasText("saving");
        enter(bob.locator(".shipped"), "01.01.2032");
        ada.waitForFunction("extras.get('shipped') === '2032-01-01'");
        ada.keyboard().type("2031");
        ada.locator("#status").click();
        assertThat(ada.locator(".thalweg-error")).containsText("2032-01-01");
        ada.getByText("Save my value").click();

        assertThat(bob.locator(".shipped")).hasValue("05.06.2031");
        assertThat(ada.locator("#status")).hasText("connected");
    }

    @Test
    void withoutTheRecipesTheConsoleWarns() throws IOException {
        Page ada = open("widgets", "Ada", Scopes.ALL);
        ada.evaluate(VALUES + "; form.shipped.removeAttribute('data-thalweg-bound'); bind()");
        ada.locator(".select2-selection").click();
        ada.locator(".select2-results li").last().click();
        ada.locator(".shipped").click();
        ada.locator(".open").getByLabel("April 16, 2031").click();
        control(ada, "paid").click();
        ada.locator("#ui-datepicker-div [data-date='17']").click();

        for (String name : List.of("origin", "shipped", "paid")) {
            ada.waitForCondition(() -> warnings().toString().contains('"' + name + '"'));
        }
    }

    @Test
    void componentsOfReact() throws IOException {
        Page ada = open("components", "Ada", Scopes.ALL);
        Page bob = open("components", "Bob", Scopes.ALL);
        hookForm(ada, bob);
        numberFormat(ada, bob);
        autocomplete(ada, bob);
        datePicker(ada, bob);
        assertEquals("[700, 1800.50, 5001, 2031-03-15, 2031-03-20]", SENT.toString());

        ada.locator("#password").dblclick();
        ada.keyboard().type("horse");
        assertThat(ada.locator("#status")).hasText("saving");
        assertEquals(false, ada.evaluate("JSON.stringify([localStorage, sessionStorage]).includes('horse')"));
    }

    private static void hookForm(Page ada, Page bob) {
        control(ada, "title").press("Home");
        ada.keyboard().type("My \n");
        assertThat(control(bob, "title")).hasValue("My Tools");
        assertThat(bob.locator("output")).hasText("My Tools");
    }

    /** Ada's cursor rests in the title, and then in the budget. */
    private static void numberFormat(Page ada, Page bob) {
        Locator budget = ada.locator("#budget");
        enter(bob.locator("#budget"), "700");
        assertThat(budget).hasValue("700");
        assertThat(ada.locator("#status")).hasText("connected");
        budget.focus();
        enter(bob.locator("#budget"), "1800.50");
        assertThat(budget).hasValue("1,800.50");
        assertThat(ada.locator("#status")).hasText("connected");

        enter(budget, "5001");
        assertThat(budget).hasAttribute("aria-invalid", "true");
        assertThat(budget).hasValue("5,001");
        budget.press("Escape");
        assertThat(budget).hasValue("1,800.50");
    }

    private static void autocomplete(Page ada, Page bob) {
        type(bob.locator("#country"), "It");
        bob.locator("[role=option]").click();
        assertThat(ada.locator("#country")).hasValue("Italy");
        List.of("Control+a", "Backspace", "S", "p", "Tab").forEach(ada.locator("#country")::press);
        assertThat(bob.locator("#country")).hasValue("");
        assertThat(ada.locator("#status")).hasText("connected");
    }

    private static void datePicker(Page ada, Page bob) {
        Locator segments = ada.locator("[role=spinbutton]");
        segments.first().click();
        ada.keyboard().type("03152031");
        ada.locator("#status").click();
        assertThat(bob.locator("[role=spinbutton]")).hasText(new String[] {"03", "15", "2031"});

        segments.last().click();
        ada.keyboard().press("Delete");
        ada.locator("#status").click();
        assertThat(ada.getByText("Enter a valid value.")).isVisible();
        segments.last().click();
        ada.keyboard().press("Escape");
        assertThat(segments).hasText(new String[] {"03", "15", "2031"});

        bob.getByLabel("Choose date").click();
        bob.locator("[role=gridcell]:has-text('20')").click();
        assertThat(segments).hasText(new String[] {"03", "20", "2031"});
    }
}
