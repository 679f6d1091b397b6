package dev.thalweg.e2e.demo;

import static com.microsoft.playwright.assertions.PlaywrightAssertions.assertThat;

import com.microsoft.playwright.Browser;
import com.microsoft.playwright.BrowserContext;
import com.microsoft.playwright.Locator;
import com.microsoft.playwright.Page;
import dev.thalweg.e2e.support.Axe;
import dev.thalweg.e2e.support.OneTarget;
import dev.thalweg.e2e.support.StaticServer;
import dev.thalweg.e2e.support.TestBrowser;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.regex.Pattern;
import org.assertj.core.api.Assertions;
import org.junit.jupiter.api.Assumptions;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.params.ParameterizedTest;

/** The demo panels of plain and rich text: two editors, other tabs, persistence and history. */
class TextPanelIT {
    private static final Path ROOT = Path.of(System.getProperty("thalweg.root"));
    private static final Path SITE = ROOT.resolve(Path.of("web", "target", "site"));

    private static final Browser.NewContextOptions STILL = new Browser.NewContextOptions();

    @RegisterExtension
    final TestBrowser browser = new TestBrowser();

    private Page page;
    private Locator panel;

    private void open(StaticServer host, String target) {
        Assumptions.assumeTrue(Files.exists(SITE.resolve(Path.of("editors", "LICENSES.txt"))),
                "the page was built without npm");
        page = browser.visit(host.address("/local.html?target=" + target + "#draft=" + target),
                new Browser.NewContextOptions().setViewportSize(1280, 900));
        near();
    }

    private void near() {
        panel = near(page);
    }

    private static Locator near(Page where) {
        Locator found = where.locator("[data-editors]");
        found.scrollIntoViewIfNeeded();
        assertThat(found).hasAttribute("data-state", Pattern.compile("alike|apart"));
        return found;
    }

    @ParameterizedTest
    @OneTarget("wasm-gc")
    void twoEditorsShareAText(String target) throws IOException {
        try (StaticServer host = StaticServer.of(SITE)) {
            open(host, target);
            has(panel, "data-target", target);
            richText();

            type("a", "Control+End", "low ford");
            shows("a", "low ford");
            shows("b", "low ford");
            has(panel, "data-state", "alike");
            has(copy("a"), "data-pending", "0");

            // B displays A's caret, which moves when text is inserted before it.
            press("a", "Control+Home");
            press("a", "ArrowRight");
            caretIn("b", "A", 1);
            type("b", "Control+Home", "the ");
            shows("a", "the low ford");
            caretIn("b", "A", 5);
            caretIn("a", "B", 4);

            // Both edit offline and converge afterwards.
            offline("a").check();
            assertThat(copy("b").locator("[data-other]")).hasCount(0);
            type("a", "Control+End", " is dry");
            type("b", "Control+End", " at noon");
            shows("a", "the low ford is dry");
            shows("b", "the low ford at noon");
            has(copy("a"), "data-pending", "7");
            has(panel, "data-state", "apart");
            assertThat(copy("a").locator(".pending")).hasText(" is dry");
            Axe.findsNothingSerious(page, "text, " + target);
            offline("a").uncheck();
            has(panel, "data-state", "alike");
            has(copy("a"), "data-pending", "0");
            assertThat(copy("a").locator(".pending")).hasCount(0);
            String merged = text("a");
            Assertions.assertThat(merged).isIn("the low ford is dry at noon", "the low ford at noon is dry");
            shows("b", merged);

            // A's undo reverts only A's edits, in both editors.
            pressUntil("a", "Control+z", "the low ford at noon");
            shows("b", "the low ford at noon");
            pressUntil("a", "Control+Shift+Z", merged);
            shows("b", merged);
            pressUntil("b", "Control+z", "the low ford is dry");
            shows("a", "the low ford is dry");

            history();
            page.screenshot(new Page.ScreenshotOptions().setFullPage(true)
                    .setPath(ROOT.resolve(Path.of("e2e", "target", "screenshots", "editor-" + target + ".png"))));
            narrow("editor-narrow-" + target);
        }
    }

    /* While the link is cut, A splits a paragraph and makes a quote of it, and B types in it. */
    private void richText() {
        Locator rich = page.locator("[data-rich-editors]");
        rich.scrollIntoViewIfNeeded();
        has(rich, "data-state", "alike");
        Locator a = rich.locator("[data-rich-editor=a]");
        Locator b = rich.locator("[data-rich-editor=b]");
        rich.locator("[data-control=link]").click();
        placeCaret(a, "Note");
        page.keyboard().press("Enter");
        a.locator("[data-control=quote]").click();
        placeCaret(b, "depth");
        page.keyboard().type("exact ");
        has(rich, "data-state", "apart");
        assertThat(a.locator("blockquote")).hasText("Note the depth in the log.");
        assertThat(b.locator("blockquote")).hasCount(0);
        assertThat(rich.locator(".thalweg-caret")).hasCount(0);

        rich.locator("[data-control=link]").click();
        has(rich, "data-state", "alike");
        for (Locator editor : List.of(a, b)) {
            assertThat(editor.locator(".thalweg-caret")).hasCount(1);
            // The names at the carets are text, too.
            assertThat(editor.locator("blockquote")).hasText(Pattern.compile("Note the exact \\W?B?\\W?depth in the"));
        }
    }

    private void placeCaret(Locator editor, String word) {
        editor.locator(".tiptap").evaluate("""
                ({ editor }, word) => editor.state.doc.descendants((node, position) => {
                  if (node.text?.includes(word)) {
                    editor.commands.setTextSelection(position + node.text.indexOf(word));
                    editor.view.focus();
                  }
                })""", word);
    }

    private void history() {
        Locator slider = copy("a").locator("[data-control=history]");
        slider.press("Home");
        has(copy("a").locator(".playback"), "data-at", "0");
        past("");
        slider.press("End");
        past("the low ford is dry");
        assertThat(copy("a").locator(".past .by-b").first()).containsText("the ");
        slider.press("PageDown");
        assertThat(copy("a").locator("[data-part=past]")).containsText("Since then");
        copy("a").locator("[data-control=play]").click();
        past("the low ford is dry");
        copy("a").locator("[data-control=now]").click();
        assertThat(copy("a").locator(".past")).isHidden();
        assertThat(copy("a").locator(".live")).isVisible();
    }

    @ParameterizedTest
    @OneTarget("js")
    @Tag("slow")
    void editsSurviveReloadsAndReachOtherTabs(String target) throws IOException {
        try (StaticServer host = StaticServer.of(SITE)) {
            open(host, target);
            type("a", "Control+End", "kept ");
            shows("b", "kept ");
            has(copy("a"), "data-pending", "0");
            offline("a").check();
            type("a", "Control+End", "off line");
            has(copy("a"), "data-kept", "true");
            page.reload();
            near();
            assertThat(offline("a")).isChecked();
            shows("a", "kept off line");
            shows("b", "kept ");
            assertThat(copy("a").locator(".pending")).hasText("off line");

            // Another tab has replicas of its own.
            Page other = page.context().newPage();
            other.navigate(page.url());
            other.locator("[data-editors]").scrollIntoViewIfNeeded();
            shows(other, "a", "kept ");
            offline("a").uncheck();
            shows(other, "b", "kept off line");
            has(copy("a"), "data-others", "3");
            type(other, "a", "Control+Home", "well ");
            shows("a", "well kept off line");
            shows("b", "well kept off line");
            assertThat(copy("a").locator("[data-other^='A·']")).hasCount(1);
            other.close();
            has(copy("a"), "data-others", "1");

            // Deleting one half of a surrogate pair deletes the whole emoji.
            type("b", "Control+End", "😀!");
            shows("a", "well kept off line😀!");
            page.evaluate("() => { const view = document.querySelector('[data-editor=b] .live .cm-editor').thalwegView;"
                    + "const end = view.state.doc.length; view.dispatch({ changes: { from: end - 2, to: end - 1 } }); }");
            shows("b", "well kept off line!");
            shows("a", "well kept off line!");

            String long1 = "0123456789abcde\n".repeat(1_250);
            press("a", "Control+Home");
            page.evaluate("text => { const data = new DataTransfer(); data.setData('text/plain', text);"
                    + "document.querySelector('[data-editor=a] .live .cm-content').dispatchEvent("
                    + "new ClipboardEvent('paste', { clipboardData: data, bubbles: true, cancelable: true })); }",
                    long1);
            shows("b", long1 + "well kept off line!");
            has(copy("b"), "data-length", String.valueOf(long1.length() + 19));
            has(panel, "data-state", "alike");
        }
    }

    /* Offline edits of a closed tab reach the tabs that are open and those that are opened later. */
    @ParameterizedTest
    @OneTarget("js")
    @Tag("slow")
    void offlineEditsOfAClosedTabAreMerged(String target) throws IOException {
        try (StaticServer host = StaticServer.of(SITE)) {
            open(host, target);
            type("a", "Control+End", "one");
            Page other = page.context().newPage();
            other.navigate(page.url());
            near(other);
            Page third = page.context().newPage();
            third.navigate(page.url());
            Locator gone = near(third).locator("[data-editor=a]");
            shows(third, "a", "one");
            gone.locator("[data-control=offline]").check();
            type(third, "a", "Control+End", " two");
            has(gone, "data-kept", "true");
            shows(third, "b", "one");
            third.close();
            shows("a", "one two");
            shows("b", "one two");
            shows(other, "b", "one two");

            Locator last = near(other).locator("[data-editor=b]");
            last.locator("[data-control=offline]").check();
            type(other, "b", "Control+End", " three");
            has(last, "data-kept", "true");
            other.close();
            String address = page.url();
            BrowserContext browser = page.context();
            page.close();
            page = browser.newPage();
            page.navigate(address);
            near();
            shows("a", "one two three");
            shows("b", "one two three");
            assertThat(offline("b")).not().isChecked();
        }
    }

    @ParameterizedTest
    @OneTarget("wasm-gc")
    @Tag("slow")
    void browsersShareAText(String target) throws IOException {
        page = browser.visit(browser.server().address("/local.html?target=" + target), STILL);
        near();
        has(panel, "data-reach", "browser");
        type("a", "Control+End", "gauge");
        panel.locator("[data-control=share]").click();
        has(panel, "data-reach", "service");
        has(copy("a"), "data-pending", "0");

        Page there = browser.visit(page.url(), STILL);
        Locator far = near(there).locator("[data-editor=a]");
        shows(there, "a", "gauge");
        type(there, "a", "Control+End", " 24");
        shows("a", "gauge 24");
        shows("b", "gauge 24");
        assertThat(copy("a").locator("[data-other^='A·']")).hasCount(1);
        has(far, "data-pending", "0");

        // One browser stays offline during a reload.
        for (String side : List.of("a", "b")) {
            there.locator("[data-editor=" + side + "] [data-control=offline]").check();
        }
        assertThat(copy("a").locator("[data-other^='A·']")).hasCount(0);
        type(there, "a", "Control+Home", "low ");
        has(far, "data-kept", "true");
        type("b", "Control+End", " feet");
        shows("a", "gauge 24 feet");
        there.reload();
        near(there);
        shows(there, "a", "low gauge 24");
        has(far, "data-pending", "4");
        for (String side : List.of("a", "b")) {
            there.locator("[data-editor=" + side + "] [data-control=offline]").uncheck();
        }
        shows(there, "b", "low gauge 24 feet");
        shows("b", "low gauge 24 feet");
        has(far, "data-pending", "0");
        far.locator("[data-control=history]").press("Home");
        has(far.locator(".playback"), "data-at", "0");

        // The service provides the text when no other browser is open.
        String address = page.url();
        page.context().close();
        there.context().close();
        page = browser.visit(address, STILL);
        near();
        shows("a", "low gauge 24 feet");
        Axe.findsNothingSerious(page, "shared text, " + target);
    }

    @Test
    @Tag("slow")
    void reportsAMissingService() throws IOException {
        try (StaticServer host = StaticServer.of(SITE)) {
            browser.expect("/api/demo/token");
            page = browser.visit(host.address("/local.html?target=js#text=nowhere"), STILL);
            near();
            has(panel, "data-reach", "none");
            assertThat(panel).containsText("stays in this browser");
            type("a", "Control+End", "here");
            shows("b", "here");
        }
    }

    @Test
    @Tag("slow")
    void reportsAMissingEditor() throws IOException {
        try (StaticServer host = StaticServer.of(SITE)) {
            browser.expect("editors/codemirror\\.js");
            page = browser.blank(new Browser.NewContextOptions());
            page.route("**/editors/codemirror.js", route -> route.abort());
            page.navigate(host.address("/local.html?target=js"));
            panel = page.locator("[data-editors]");
            panel.scrollIntoViewIfNeeded();
            has(panel, "data-state", "without");
            assertThat(panel).containsText("npm");
        }
    }

    private void narrow(String name) {
        page.setViewportSize(360, 740);
        Assertions.assertThat(page.evaluate("() => document.documentElement.scrollWidth <= innerWidth"))
                .as("nothing is wider than a telephone").isEqualTo(true);
        page.screenshot(new Page.ScreenshotOptions().setFullPage(true)
                .setPath(ROOT.resolve(Path.of("e2e", "target", "screenshots", name + ".png"))));
    }

    private Locator copy(String side) {
        return panel.locator("[data-editor=" + side + "]");
    }

    private Locator offline(String side) {
        return copy(side).locator("[data-control=offline]");
    }

    private void press(String side, String key) {
        copy(side).locator(".live .cm-content").press(key);
    }

    /* A pause between two keys begins a new step of undo, so a word may need a step for each letter. */
    private void pressUntil(String side, String key, String text) {
        for (int i = 0; i < 8 && !text(side).equals(text); i++) {
            press(side, key);
        }
        shows(side, text);
    }

    private void type(String side, String key, String text) {
        type(page, side, key, text);
    }

    private static void type(Page where, String side, String key, String text) {
        where.locator("[data-editor=" + side + "] .live .cm-content").press(key);
        where.keyboard().type(text);
    }

    private static void has(Locator place, String attribute, String value) {
        assertThat(place).hasAttribute(attribute, value);
    }

    private String text(String side) {
        return (String) page.evaluate("side => document.querySelector(`[data-editor=${side}] .live .cm-editor`)"
                + ".thalwegView.state.doc.toString()", side);
    }

    private void shows(String side, String text) {
        shows(page, side, text);
    }

    private static void shows(Page where, String side, String text) {
        where.waitForFunction("([side, text]) => document.querySelector(`[data-editor=${side}] .live .cm-editor`)"
                + "?.thalwegView.state.doc.toString() === text", List.of(side, text));
    }

    private void past(String text) {
        page.waitForFunction("text => document.querySelector('[data-editor=a] .past .cm-editor')"
                + "?.thalwegView.state.doc.toString() === text", text);
    }

    private void caretIn(String side, String whose, int position) {
        page.waitForFunction("([side, whose, position]) => {"
                + "const caret = document.querySelector(`[data-editor=${side}] [data-other=${whose}]`);"
                + "return caret && caret.closest('.cm-editor').thalwegView.posAtDOM(caret) === position; }",
                List.of(side, whose, position));
    }
}
