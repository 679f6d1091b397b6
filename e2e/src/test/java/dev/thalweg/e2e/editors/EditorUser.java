package dev.thalweg.e2e.editors;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.google.gson.Gson;
import dev.thalweg.e2e.support.Axe;
import dev.thalweg.e2e.support.BrowserControl;
import dev.thalweg.e2e.support.Popups;
import dev.thalweg.e2e.support.TestBrowser;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.time.Duration;
import java.util.List;

/** Works with real keys and clicks in the page {@code editor.page.mjs}, in any engine. */
record EditorUser(BrowserControl browser) {
    static String json(Object value) {
        return new Gson().toJson(value);
    }

    static void eventually(Runnable assertion) {
        await().atMost(Duration.ofSeconds(30)).pollInSameThread().pollDelay(Duration.ZERO)
                .pollInterval(Duration.ofMillis(30)).untilAsserted(assertion::run);
    }

    /** Runs statements, in which {@code $} finds an element, and returns their result as a string. */
    String execute(String statements) {
        return browser.evaluate("(async () => { const $ = (selector) => document.querySelector(selector); " + statements
                + "\n})().then(String)");
    }

    void sees(String expression, Object expected) {
        eventually(() -> assertThat(execute("return " + expression)).as(expression).isEqualTo(expected.toString()));
    }

    void press(String... keys) {
        List.of(keys).forEach(browser::press);
    }

    void type(String text) {
        text.chars().forEach(key -> browser.press(key == '\n' ? "Enter" : Character.toString(key)));
    }

    void select(String words) {
        execute("await select([" + json(words) + ", false])");
    }

    void caretBehind(String words) {
        execute("await select([" + json(words) + ", true])");
    }

    /** Clicks the middle of the element that an expression returns. */
    void click(String element) {
        sees("Boolean(" + element + ")", true);
        String[] point = execute("const target = " + element + "; target.scrollIntoView({ block: 'nearest' });"
                + " const { x, y, width, height } = target.getBoundingClientRect();"
                + " return [x + width / 2, y + height / 2].map(Math.round)").split(",", -1);
        browser.click(Integer.parseInt(point[0]), Integer.parseInt(point[1]));
    }

    void clickTool(String label) {
        click("tool(" + json(label) + ")");
    }

    void clickItem(String label) {
        click("[...document.querySelectorAll('.thalweg-editor-popup button')].find((each) => each.textContent === "
                + json(label) + ")");
    }

    /** Goes from the text to a button of the toolbar with the keyboard, and presses it. */
    void pressTool(String label) {
        sees("tool(" + json(label) + ").ariaDisabled", "null");
        press("Alt+F10");
        int distance = Integer
                .parseInt(execute("const buttons = [...element.querySelectorAll('[role=toolbar] button')];"
                        + " return buttons.indexOf(tool(" + json(label)
                        + ")) - buttons.indexOf(document.activeElement)"));
        for (int i = 0; i < Math.abs(distance); i++) {
            press(distance > 0 ? "ArrowRight" : "ArrowLeft");
        }
        press("Enter");
    }

    /** Saves a screenshot, and checks the popups and the accessibility of the page. Text must have a contrast that axe can confirm. */
    void inspect(String name) throws IOException {
        Files.write(Files.createDirectories(TestBrowser.output().resolve("screenshots")).resolve(name + ".png"),
                browser.screenshot());
        if (execute("return 'axe' in window").equals("false")) {
            try (InputStream axe = Axe.class.getResourceAsStream("/axe.min.js")) {
                execute(new String(axe.readAllBytes(), StandardCharsets.UTF_8));
            }
        }
        assertThat(execute("""
                const { violations, incomplete } = await window.axe.run(document, { preload: false,
                    resultTypes: ['violations', 'incomplete'], runOnly: ['wcag2a', 'wcag2aa', 'wcag21a', 'wcag21aa'] });
                const invisible = incomplete.flatMap(({ nodes }) => nodes).filter(({ any }) => any[0]?.data?.messageKey === 'equalRatio');
                return [...violations.flatMap(({ nodes }) => nodes), ...invisible].map((node) => node.html + node.failureSummary)
                    .concat(%s).join('\\n')""".formatted(Popups.FAULTS))).as(name).isEmpty();
    }
}
