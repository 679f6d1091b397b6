package dev.thalweg.e2e.editors;

import static com.microsoft.playwright.assertions.PlaywrightAssertions.assertThat;
import static org.junit.jupiter.api.Assertions.assertEquals;

import com.microsoft.playwright.Dialog;
import com.microsoft.playwright.Locator;
import com.microsoft.playwright.Page;
import dev.thalweg.protocol.Scopes;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Other tabs and windows, secrets, the spelling of numbers, rendered values and large forms. */
@Tag("interop")
class EverydayFormsIT extends OrderForms {
    private static final String BIND_EXTRAS = """
            async (html) => {
                unbind();
                document.forms[0].innerHTML = html;
                const container = await openAgain({ store: "orders" });
                window.unbind = bindForm(document.forms[0], { container, value: window.extras = container.initialObjects.extras });
            }""";

    /** A browser without a screen never hides a page. */
    private static void switchTabsAndReturn(Page page) {
        page.evaluate("""
                () => {
                    dispatchEvent(new Event("blur"));
                    for (const value of ["hidden", "visible"]) {
                        Object.defineProperty(document, "visibilityState", { value, configurable: true });
                        document.dispatchEvent(new Event("visibilitychange"));
                    }
                }""");
    }

    @ParameterizedTest
    @ValueSource(strings = {"plain", "material"})
    void aHiddenPageKeepsAHalfTypedValueWithoutWritingIt(String page) throws IOException {
        Page ada = open(page, "Ada", Scopes.ALL);
        Locator budget = ada.getByLabel("Budget");
        Locator bobs = control(open("plain", "Bob", Scopes.ALL), "budget");
        List.of("1", ",", "5", "ArrowLeft").forEach(budget::press);
        switchTabsAndReturn(ada);
        assertThat(ada.locator("#status")).hasText("saving");
        ada.keyboard().type("0");
        assertThat(budget).hasValue("1,05");
        List.of("Control+z", "Control+z").forEach(budget::press);
        assertThat(budget).hasValue("");

        type(budget, "7x");
        switchTabsAndReturn(ada);
        budget.press("Backspace");
        switchTabsAndReturn(ada);
        budget.press("Enter");
        assertThat(bobs).hasValue("7");
        enter(bobs, "8");
        assertThat(budget).hasValue("8");

        enter(budget, "5001");
        assertThat(ada.getByText(TOO_MUCH)).isVisible();
        switchTabsAndReturn(ada);
        enter(budget, "9");
        assertThat(bobs).hasValue("9");
        assertEquals("[7, 8, 5001, 9]", SENT.toString());
    }

    @Test
    void aValueThatArrivesWhileTheUserIsInAnotherWindowStays() throws IOException {
        Page ada = open("plain", "Ada", Scopes.ALL);
        browser.onDialog(ada, Dialog::accept);
        type(control(ada, "budget"), "12");
        ada.evaluate("dispatchEvent(new Event('blur'))");
        enter(control(open("plain", "Bob", Scopes.ALL), "budget"), "40");
        ada.waitForFunction("order.budget === '40'");

        ada.locator("#status").click();
        assertThat(ada.getByText("changed to “40”")).isVisible();
        control(ada, "due").pressSequentially("0315203");
        ada.reload();

        assertThat(ada.getByText("changed to “40”")).isVisible();
        assertThat(control(ada, "budget")).hasValue("12");
        assertThat(control(ada, "due")).hasValue("0203-03-15");
        assertEquals("[40]", SENT.toString());
    }

    @Test
    void secretsStayInTheirControls() throws IOException {
        Page ada = open("plain", "Ada", Scopes.ALL);
        ada.evaluate(BIND_EXTRAS, """
                <input name="revealed" type="password"> <input name="replaced" type="password">
                <input name="hinted" autocomplete="current-password"> <input name="message" data-unbound>
                <input name="card" autocomplete="billing cc-number" pattern="[0-9]+" data-thalweg-bound>
                <input name="code" autocomplete="one-time-code" pattern="[0-9]+" data-thalweg-bound>
                <input name="zip" pattern="[0-9]+"> <input name="title"> <button type="reset">Reset</button>""");
        control(ada, "revealed").evaluate("input => input.type = 'text'");
        control(ada, "replaced").evaluate("input => input.outerHTML = '<input name=replaced>'");
        for (String name : List.of("revealed", "replaced", "hinted", "message", "card", "code")) {
            control(ada, name).fill("secret");
        }
        control(ada, "zip").fill("typo");
        enter(control(ada, "title"), "Lamp");
        control(ada, "code").evaluate("input => input.remove()");
        ada.evaluate("dispatchEvent(new Event('pagehide'))");

        assertEquals(List.of("title"), ada.evaluate("extras.keys()"));
        assertEquals(List.of("typo"),
                ada.evaluate("JSON.stringify([localStorage, sessionStorage]).match(/secret|typo/g)"));

        ada.getByText("Reset").click();
        assertEquals("Lamp", ada.evaluate("Array.from(document.forms[0].elements, ({ value }) => value).join('')"));
    }

    @Test
    void numbersAsPeopleTypeThem() throws IOException {
        Page ada = open("plain", "Ada", Scopes.ALL);
        ada.evaluate(BIND_EXTRAS, "<input name=en inputmode=decimal> <input name=de inputmode=decimal lang=de>");
        Map.of("en", Map.of("12,50", "12.50", "1.250", "1.250", "1,2505", "1.2505", "－１２．５", "-12.5"),
                "de", Map.of("12.5", "12.5", "0.125", "0.125", "1,2500", "1.2500", "３，５", "3.5"))
                .forEach((language, numbers) -> numbers.forEach((typed, stored) -> {
                    enter(control(ada, language), typed);
                    assertEquals(stored, ada.evaluate("key => extras.get(key)", language));
                }));

        enter(control(ada, "en"), "1,250");
        enter(control(ada, "de"), "1.25,5");
        assertThat(ada.locator(".thalweg-error")).hasText(
                new String[] {"1,250 can mean 1250 or 1.25.", "Enter a number such as 1234,5."});
    }

    @ParameterizedTest
    @ValueSource(strings = {"current", "outdated", "revisited"})
    void aChangeOfARenderedValueIsAnEditIfTheUserHasSeenTheStoredOne(String page) throws IOException {
        Page ada = open("plain", "Ada", Scopes.ALL);
        if (page.equals("revisited")) {
            ada.reload();
            assertThat(ada.locator("#status")).hasText("connected");
        }
        ada.evaluate("""
                (outdated) => {
                    unbind();
                    Object.assign(order, { budget: outdated ? "6" : "5", accepted: outdated ? [] : ["CARD"], urgent: true });
                    document.forms[0].innerHTML = `<input name="budget" value="5"> <input name="urgent" type="checkbox" checked>
                        <input name="accepted" type="checkbox" value="CARD" checked> <input name="accepted" type="checkbox" value="INVOICE">
                        <ul data-rows="lines"><template><li><input name="article"></li></template>
                            <li data-thalweg-row="removed"><input name="article" value="axe"></li>
                            <li data-thalweg-row="${order.lines[0].id}"><input name="article" value="saw"></li></ul>`;
                    order.lines.insertAtStart({ article: "file", count: 1 });
                }""", page.equals("outdated"));
        control(ada, "budget").clear();
        control(ada, "urgent").uncheck();
        control(ada, "accepted").last().check();
        type(control(ada, "article").first(), "adze");
        type(control(ada, "article").last(), "jig");

        ada.evaluate("bind(container)");
        ada.keyboard().type("saw\n");

        awaitStored(order -> order.lines().getLast().article(), "jigsaw");
        awaitStored(order -> order.budget().orElse(null) + " " + order.urgent() + " " + order.accepted(),
                Map.of("current", "null false [CARD, INVOICE]", "outdated", "6 false [INVOICE]", "revisited",
                        "5 true [CARD]")
                        .get(page));
        assertThat(ada.locator(".thalweg-returned q"))
                .hasText(page.equals("revisited") ? new String[] {"CARD INVOICE", "adze"} : new String[] {"adze"});
        assertThat(ada.getByText("not saved yet")).hasCount(page.equals("current") ? 0 : 1);
        assertThat(control(ada, "article").first()).hasValue("file");
        assertThat(control(ada, "article")).hasCount(2);
    }

    @ParameterizedTest
    @ValueSource(strings = {"order", "container.initialObjects.extras"})
    void aChangeOfAnotherUserTouchesOnlyItsControl(String value) throws IOException {
        Page ada = open("plain", "Ada", Scopes.ALL);
        Page bob = open("plain", "Bob", Scopes.ALL);
        for (Page page : List.of(ada, bob)) {
            page.evaluate("unbind(), void bindForm(document.forms[0], { container, editable: () => true, value: "
                    + value + " })");
        }
        ada.evaluate("""
                () => {
                    const { get, set } = Object.getOwnPropertyDescriptor(HTMLInputElement.prototype, "value");
                    window.read = new Set();
                    Object.defineProperty(HTMLInputElement.prototype, "value", { set, get() { return read.add(this.name), get.call(this); } });
                }""");

        enter(control(bob, "budget"), "40");

        assertThat(control(ada, "budget")).hasValue("40");
        assertThat(control(ada, "budget")).hasAttribute(EDITOR, "Bob");
        assertEquals(List.of("budget"), ada.evaluate("[...read]"));
    }
}
