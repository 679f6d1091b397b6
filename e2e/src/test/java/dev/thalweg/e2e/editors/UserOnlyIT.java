package dev.thalweg.e2e.editors;

import static com.microsoft.playwright.assertions.PlaywrightAssertions.assertThat;
import static org.junit.jupiter.api.Assertions.assertEquals;

import com.microsoft.playwright.Locator;
import com.microsoft.playwright.Page;
import com.microsoft.playwright.options.BoundingBox;
import dev.thalweg.protocol.Scopes;
import java.io.IOException;
import java.time.LocalDate;
import java.util.Optional;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** By default, a field ignores what components report by themselves, and nothing that the user enters. */
@Tag("interop")
class UserOnlyIT extends OrderForms {
    private Page ada;
    private Page bob;

    @BeforeEach
    void openPages() throws IOException {
        ada = open("user-only", "Ada", Scopes.ALL);
        bob = open("plain", "Bob", Scopes.ALL);
    }

    @ParameterizedTest
    @ValueSource(strings = {"react", "vue", "angular"})
    void lookingAtANumberAboveTheLimitChangesNothing(String framework) {
        Locator count = ada.locator("#count");
        bobSets("order.lines[0].count", "150");
        assertLimitIsIgnored(150, () -> ada.click("#" + framework));
        count.click();
        assertLimitIsIgnored(150, () -> count.press("Tab"));
        count.click();
        assertLimitIsIgnored(180, () -> bobSets("order.lines[0].count", "180"));
        type(count, "7");
        assertLimitIsIgnored(180, () -> count.press("Escape"));

        type(count, "42");
        count.press("Tab");
        awaitCount(42);
        assertEquals("[150, 180, 42]", SENT.toString());
    }

    @Test
    void withoutTheOptionTheLimitIsWritten() {
        bobSets("order.lines[0].count", "150");
        ada.evaluate("count.userOnly = false");
        ada.click("#vue");
        awaitCount(100);
    }

    @Test
    void noChoiceInMuiIsDropped() {
        ada.click("#mui");
        ada.click("[type=checkbox]");
        awaitStored(Order::urgent, true);
        bobSets("order.urgent", "false");
        ada.keyboard().press("Space");
        awaitStored(Order::urgent, true);
        ada.mouse().down();
        bobSets("order.urgent", "false");
        ada.mouse().up();
        awaitStored(Order::urgent, true);

        // Each value arrives while the menu or the calendar is open.
        ada.click("[role=combobox]");
        bobSets("order.priority", "'HIGH'");
        ada.click("[data-value=LOW]");
        awaitStored(Order::priority, Priority.LOW);
        assertThat(ada.locator("[role=listbox]")).hasCount(0);
        ada.press("[role=combobox]", "Enter");
        assertThat(ada.locator("[data-value=LOW]")).isFocused();
        ada.keyboard().press("ArrowDown");
        ada.keyboard().press("Enter");
        awaitStored(Order::priority, Priority.HIGH);

        ada.locator("[role=spinbutton]").first().click();
        ada.keyboard().type("03152031");
        ada.click("#status");
        awaitStored(Order::due, Optional.of(LocalDate.of(2031, 3, 15)));
        ada.getByLabel("Choose date").click();
        bobSets("order.due", "'2031-03-17'");
        ada.click("[role=gridcell]:has-text('20')");
        awaitStored(Order::due, Optional.of(LocalDate.of(2031, 3, 20)));
        assertThat(ada.locator("[role=gridcell]")).hasCount(0);

        BoundingBox rail = ada.locator(".MuiSlider-rail").boundingBox();
        ada.mouse().move(rail.x + rail.width / 2, rail.y);
        ada.mouse().down();
        awaitCount(50);
        bobSets("order.lines[0].count", "5");
        ada.mouse().move(rail.x + rail.width / 4, rail.y);
        ada.mouse().up();
        awaitCount(25);
    }

    /** Returns when Ada has the value. */
    private void bobSets(String field, String value) {
        bob.waitForFunction("container.sequenceNumber >= " + ada.evaluate("container.sequenceNumber"));
        bob.evaluate(field + " = " + value);
        ada.waitForFunction(field + " === " + value);
    }

    private void assertLimitIsIgnored(int stored, Runnable action) {
        ada.evaluate("limits = 0");
        action.run();
        ada.waitForFunction("limits > 0");
        assertThat(ada.locator("#count")).hasValue(String.valueOf(stored));
        assertEquals(stored, ada.evaluate("order.lines[0].count"));
    }

    private void awaitCount(int expected) {
        awaitStored(order -> order.lines().getFirst().count(), expected);
    }
}
