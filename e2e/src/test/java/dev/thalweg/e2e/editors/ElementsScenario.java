package dev.thalweg.e2e.editors;

import static dev.thalweg.e2e.editors.OrderPage.BOB;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.microsoft.playwright.Browser;
import com.microsoft.playwright.Page;
import dev.thalweg.e2e.support.Axe;
import dev.thalweg.e2e.support.Popups;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.function.Consumer;
import java.util.function.UnaryOperator;

/**
 * A user works with all four elements, using only the keyboard. The page is 320 pixels wide, runs from right to left, and
 * has a strict content security policy. The name of the other user is markup.
 *
 * @param evaluate returns the result of a JavaScript expression, which is a string or the promise of one
 * @param press    presses a key or a combination, such as {@code Shift+Tab}
 */
record ElementsScenario(UnaryOperator<String> evaluate, Consumer<String> press) {
    private static final int MAX_TABS = 60;

    /** Runs it in Chromium. The bundle of the framework must have been built. */
    static void runInChromium(OrderForms test, String framework) throws IOException {
        try (OrderPage site = new OrderPage("scenario")) {
            Page page = test.browser.visit(
                    site.address(test, OrderPage.WRITER) + "&framework=" + framework + "#/elements",
                    new Browser.NewContextOptions().setViewportSize(320, 640));
            new ElementsScenario(expression -> (String) page.evaluate(expression), page.keyboard()::press).run();
        }
    }

    void run() throws IOException {
        shows(".thalweg-state", "Saved");
        shows("thalweg-people", BOB);
        try (InputStream axe = Axe.class.getResourceAsStream("/axe.min.js")) {
            execute(new String(axe.readAllBytes(), StandardCharsets.UTF_8));
        }
        discuss();
        recoverWork();
        restoreVersion();
    }

    private void discuss() {
        tabTo(".tiptap", "");
        type("ship in may");
        keys("Shift+ArrowLeft", "Shift+ArrowLeft", "Shift+ArrowLeft");
        yields("ada.editor.state.selection.from", "9");
        activate("Add comment");
        type("why @b");
        shows("[role=option]", BOB);
        shows(".thalweg-state", "Not saved yet");
        check();
        keys("Enter", "Enter");
        yields("bob.comments.threads().map(({ quote, comments }) => quote + comments[0].mentions[0].name)",
                "may" + BOB);

        activate("Reply");
        type("or ");
        execute("""
                const [{ id }] = bob.comments.threads();
                bob.comments.add({ from: 1, to: 5 }, '<img src=y> by sea');
                bob.comments.resolve(id)""");
        shows("thalweg-threads", "<img src=y> by sea");
        type("june");
        check();
        keys("Enter");
        yields("bob.comments.threads().at(-1).comments[1]?.body", "or june");

        execute("bob.suggestions.suggesting = true; bob.editor.view.dispatch(bob.editor.state.tr.insertText('soon ', 6))");
        activate("Accept");
        yields("bob.suggestions.list().length + bob.editor.getText()", "0ship soon in may");
    }

    private void recoverWork() {
        execute("ada.container.disconnect(); bob.order.lines.removeAt(0); await bob.container.synced()");
        tabTo("[name=count]", "");
        type("42");
        keys("Enter");
        shows(".thalweg-state", "Offline, keep this page open");
        execute("ada.container.connect()");
        shows(".thalweg-work", "42");
        // The focus was in the removed row, so its notice takes the keys.
        shows(".thalweg-removed", "Escape");
        check();
        keys("Escape");
        activate("Dismiss");
        shows(".thalweg-state", "Saved");
    }

    private void restoreVersion() {
        tabTo("thalweg-history input", "Name of the version");
        type("agreed");
        keys("Enter");
        shows(".thalweg-period", "agreed");
        execute("bob.order.title = '<img src=z>'");
        shows(".thalweg-steps", BOB + " changed Title from “Tools” to “<img src=z>”");
        tabTo(".thalweg-period > button", "agreed");
        keys("Enter");
        shows(".thalweg-comparison", "ship soon in may");
        yields("Number(document.getElementById('point').textContent) > 0", "true");
        activate("Restore this version");
        shows(".thalweg-card .thalweg-difference", "Added: “Tools”");
        check();
        keys("Tab", "Enter");
        yields("bob.order.title", "Tools");
        yields("document.activeElement.textContent", "The version was restored.");
        check();
    }

    private void check() {
        assertThat(
                execute("""
                const { violations } = await window.axe.run(document, { resultTypes: ['violations'], preload: false,
                    runOnly: ['wcag2a', 'wcag2aa', 'wcag21a', 'wcag21aa'] });
                const page = document.documentElement.getBoundingClientRect();
                const outside = [...document.querySelectorAll('main *:not(.thalweg-notices, .thalweg-notices *)')].filter((each) => {
                    const { left, right, width } = each.getBoundingClientRect();
                    return width > 1 && each.checkVisibility() && (left < page.left - 1 || right > page.right + 1);
                });
                return [...errors, ...violations.map(({ id, nodes }) => `${id}: ${nodes[0].html} ${nodes[0].failureSummary}`),
                    ...[...outside, ...document.querySelectorAll('img[src]')].map((each) => each.outerHTML)].join('\\n')"""))
                .as("errors, faults of accessibility, overflow and injected markup").isEmpty();
        yields(Popups.FAULTS, "");
    }

    private void activate(String label) {
        tabTo("button", label + "$");
        keys("Enter");
    }

    /** Moves the focus to the first element whose name contains a regular expression. */
    private void tabTo(String selector, String name) {
        String target = "[...document.querySelectorAll('" + selector + "')].find((each) => RegExp('" + name
                + "').test(each.getAttribute('aria-label') ?? each.textContent))";
        yields(target + " !== undefined", "true");
        for (int i = 0; i < MAX_TABS; i++) {
            String key = execute("const order = document.activeElement.compareDocumentPosition(" + target + ");"
                    + " return order === 0 ? '' : order & Node.DOCUMENT_POSITION_FOLLOWING ? 'Tab' : 'Shift+Tab'");
            if (key.isEmpty()) {
                return;
            }
            keys(key);
        }
        throw new AssertionError("the keyboard does not reach " + selector + " " + name);
    }

    private void type(String text) {
        text.chars().forEach(key -> press.accept(Character.toString(key)));
    }

    private void keys(String... keys) {
        for (String key : keys) {
            press.accept(key);
        }
    }

    private void shows(String selector, String text) {
        eventually(() -> assertThat(
                execute("return document.querySelector('" + selector + "')?.textContent ?? window.errors"))
                .as(selector).contains(text));
    }

    private void yields(String expression, String expected) {
        eventually(() -> assertThat(execute("return " + expression)).as(expression).isEqualTo(expected));
    }

    private static void eventually(Runnable assertion) {
        await().atMost(Duration.ofSeconds(30)).pollInSameThread().pollDelay(Duration.ZERO)
                .untilAsserted(assertion::run);
    }

    private String execute(String statements) {
        return evaluate
                .apply("(async () => { const { ada, bob, errors } = window; " + statements + "\n})().then(String)");
    }
}
