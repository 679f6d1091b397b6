package dev.thalweg.e2e.editors;

import static com.microsoft.playwright.assertions.PlaywrightAssertions.assertThat;
import static org.junit.jupiter.api.Assertions.assertEquals;

import com.microsoft.playwright.Locator;
import com.microsoft.playwright.Page;
import dev.thalweg.e2e.support.TestBrowser;
import dev.thalweg.e2e.support.WebDriver;
import dev.thalweg.protocol.Scopes;
import java.io.IOException;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Where the name of a user who is in a field appears. */
@Tag("interop")
class EditorNamesIT extends OrderForms {
    private static final List<String> LAYOUTS = List.of("",
            "label, textarea, select, input:not([type=checkbox], [type=radio]) { display: block; width: 100% } form { width: 400px }",
            "form { display: grid; grid-template-columns: 1fr 1fr; gap: 8px }",
            "form { display: flex; flex-direction: column; gap: 8px; width: 400px }");
    private static final String PLACES = """
            JSON.stringify([...document.querySelectorAll("input, select, textarea, button")].map((each) => each.getBoundingClientRect()))""";
    private static final String IS_ON_THE_EDGE = """
            (control) => {
                const name = document.querySelector(".thalweg-editor").getBoundingClientRect();
                const box = (control.type === "checkbox" ? control.labels[0] : control).getBoundingClientRect();
                return name.top < box.top && name.bottom > box.top && name.left >= box.left - 1 && name.right <= box.right;
            }""";

    @Test
    void aNameMovesNoControl() throws IOException {
        Page ada = open("plain", "Ada", Scopes.ALL);
        Page bob = open("plain", "Bob", Scopes.ALL);
        for (String layout : LAYOUTS) {
            style(ada, layout);
            Object places = ada.evaluate(PLACES);
            for (String name : List.of("title", "urgent", "notes", "article")) {
                control(bob, name).focus();
                assertThat(control(ada, name)).hasAttribute(EDITOR, "Bob");
                assertEquals(places, ada.evaluate(PLACES), name + " with " + layout);
                assertEquals(true, control(ada, name).evaluate(IS_ON_THE_EDGE), name + " with " + layout);
            }
            leave(bob, ada);
        }

        control(bob, "notes").focus();
        assertThat(control(ada, "notes")).hasAttribute(EDITOR, "Bob");
        ada.screenshot(
                new Page.ScreenshotOptions().setPath(TestBrowser.output().resolve("screenshots/editor-name.png")));
        style(ada,
                "form { width: 300px; height: 200px; overflow: auto } label, textarea { display: block; width: 90% } ul { height: 900px }");
        ada.evaluate("document.forms[0].scrollTop = 40");
        ada.waitForCondition(() -> control(ada, "notes").evaluate(IS_ON_THE_EDGE).equals(true));
    }

    @Tag("deep")
    @ParameterizedTest
    @ValueSource(strings = {"geckodriver", "WebKitWebDriver"})
    void aNameMovesNoControlInOtherBrowsers(String program) throws Exception {
        Page bob = open("plain", "Bob", Scopes.ALL);
        try (WebDriver ada = WebDriver.start(program)) {
            ada.open(address("plain") + "?url=" + service.address() + "&id=" + id + "&token="
                    + token("Ada", Scopes.ALL));
            bob.waitForCondition(() -> ada.evaluate("String(!!window.order)").equals("true"));
            ada.evaluate("document.head.appendChild(document.createElement('style')).textContent = '" + LAYOUTS.get(1)
                    + "'");
            String places = ada.evaluate(PLACES);

            control(bob, "notes").focus();

            bob.waitForCondition(
                    () -> ada.evaluate("String(!!document.querySelector('.thalweg-editor'))").equals("true"));
            assertEquals(places, ada.evaluate(PLACES));
            assertEquals("true", ada.evaluate("String((" + IS_ON_THE_EDGE + ")(document.forms[0].notes))"));
        }
    }

    @Test
    void aPageThatPlacesNamesKeepsItsLayout() throws IOException {
        Page ada = open("plain", "Ada", Scopes.ALL);
        Page bob = open("plain", "Bob", Scopes.ALL);
        Locator name = ada.locator(".thalweg-editor");
        for (String place : List.of("position: absolute; top: 0; right: 0", "float: right", "display: block")) {
            style(ada, ".thalweg-editor { " + place + " }");
            control(bob, "title").focus();
            assertThat(name).hasText("Bob");
            assertThat(name).hasCSS("position", place.startsWith("position") ? "absolute" : "static");
            assertThat(name).hasCSS("translate", "none");
            assertThat(name).hasCSS("font-size", "16px");
            leave(bob, ada);
        }

        ada.evaluate("document.forms[0].insertAdjacentHTML('beforeend', '<b data-editor-for=title></b>')");
        control(bob, "title").focus();
        assertThat(ada.locator("b")).hasText("Bob");
        assertThat(ada.locator("b")).hasCSS("position", "static");
    }

    private static void style(Page page, String rules) {
        page.evaluate("""
                (rules) => (document.querySelector("style") ?? document.head.appendChild(document.createElement("style")))
                    .replaceChildren("body { margin: 24px } " + rules)""", rules);
    }

    private static void leave(Page user, Page other) {
        user.evaluate("document.activeElement.blur()");
        assertThat(other.locator(".thalweg-editor")).hasCount(0);
    }
}
