package dev.thalweg.e2e.editors;

import static com.microsoft.playwright.assertions.PlaywrightAssertions.assertThat;
import static org.junit.jupiter.api.Assertions.assertEquals;

import com.microsoft.playwright.Locator;
import com.microsoft.playwright.Page;
import com.microsoft.playwright.options.AriaRole;
import dev.thalweg.protocol.Scopes;
import java.io.IOException;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Buttons that set a boolean, and the one that brings back a row. */
@Tag("interop")
class ButtonsIT extends OrderForms {
    @Test
    void aBooleanHasTheSpellingsOfSpring() throws IOException {
        browser.expect("must be a boolean, was \"N\"");
        Page ada = open("plain", "Ada", Scopes.ALL);
        showButtons(ada, "1", "none", "Yes", "off", "on");
        for (String value : new String[] {"1", "none", "Yes", "off", "on"}) {
            button(ada, value).click();
            awaitStored(Order::urgent, !value.equals("none") && !value.equals("off"));
        }

        showButtons(ada, "Y", "N");
        button(ada, "N").click();
        assertThat(ada.locator(".thalweg-error")).hasText("This could not be saved.");
        assertEquals(true, ada.evaluate("order.urgent"));
    }

    @Test
    void aRejectionWithdrawsTheNoticeThatARowIsBack() throws IOException {
        Page ada = open("careful", "Ada", Scopes.ALL);
        ada.evaluate("show('bindForm')");
        button(ada, "Remove").click();
        ada.evaluate("order.lines.push(...['axe', 'awl', 'file'].map((article) => ({ article, count: 1 })))");
        awaitStored(order -> order.lines().size(), 3);
        // The notice would also end after some seconds.
        ada.evaluate("""
                () => {
                    container.disconnect();
                    const { setTimeout } = window;
                    window.setTimeout = (task, millis) => (millis === 5000 ? 0 : setTimeout(task, millis));
                }""");
        button(ada, "Undo").click();
        assertThat(ada.getByText("“saw” was added again")).isVisible();

        ada.evaluate("container.connect()");

        assertThat(ada.getByText("At most three lines").first()).isAttached();
        assertThat(ada.getByText("“saw” was added again")).hasCount(0);
    }

    private static void showButtons(Page page, String... values) {
        page.evaluate(
                """
                (values) => void (document.forms[0].innerHTML = values
                    .map((value) => `<button type="button" data-set="urgent" value="${value}">${value}</button>`).join(""))""",
                values);
    }

    private static Locator button(Page page, String name) {
        return page.getByRole(AriaRole.BUTTON, new Page.GetByRoleOptions().setName(name).setExact(true));
    }
}
