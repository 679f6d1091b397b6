package dev.thalweg.e2e.demo;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import com.microsoft.playwright.Browser.NewContextOptions;
import dev.thalweg.e2e.support.BrowserControl;
import dev.thalweg.e2e.support.TestBrowser;
import dev.thalweg.e2e.support.WebDriver;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The main steps of a visitor in the installed Firefox and WebKit, and in Chromium at the width of a phone. */
@Tag("interop")
class DemoInOtherBrowsersIT {
    private static final String FIRST = "[data-rig] ";
    private static final String TAB = "[data-tabs] [data-shown] ";
    private static final String A = "[data-client=a] ";
    private static final String B = "[data-client=b] ";

    @RegisterExtension
    final TestBrowser chromium = new TestBrowser();

    private BrowserControl browser;

    @BeforeAll
    static void requireNpm() {
        assumeTrue(Files.exists(Path.of(System.getProperty("thalweg.root"), "web/target/site/editors/LICENSES.txt")),
                "the page was built without npm");
    }

    @ParameterizedTest
    @ValueSource(strings = {"geckodriver", "WebKitWebDriver"})
    @Tag("deep")
    void inAnotherEngine(String program) throws Exception {
        try (WebDriver driver = WebDriver.start(program)) {
            browser = driver;
            visit(program);
        }
    }

    @Test
    void onAPhone() throws Exception {
        browser = BrowserControl.of(chromium.blank(new NewContextOptions().setViewportSize(390, 844)));
        visit("phone");
    }

    private void visit(String name) throws Exception {
        for (String query : new String[] {"&target=js", ""}) {
            browser.open(chromium.server().address("/?latency=0" + query));
            firstTab();
        }
        screenshot(name + "-first");
        documentTab();
        screenshot(name + "-document");
        formTab();
        ruleTab();
        screenshot(name + "-rule");
    }

    private void firstTab() {
        converges(FIRST);
        click(FIRST + "[data-pick=counter]");
        click(FIRST + B + "[data-control=link]");
        click(FIRST + "[data-control=race]");
        click(FIRST + B + "[data-control=reload-client]");
        shows(FIRST + ".said", "B reloaded from its store");
        shows(FIRST + B + ".row-value", "123");
        reload();
        shows(FIRST + A + ".row-value", "128");
        converges(FIRST);

        click(FIRST + "[data-control=late]");
        shows(FIRST + B + "[data-returned]", "Another user has edited");
        shows(FIRST + B + "[data-key=upper-reach] .row-value", "17");
        click(FIRST + B + "[data-control=dismiss]");
        converges(FIRST);
    }

    private void documentTab() {
        select("document");
        shows(TAB + B + ".thalweg-insertion", "at once");
        click(TAB + B + "[data-control=link]");
        click(TAB + B + ".tiptap h2");
        type("End", "x", "y");
        shows(TAB + B + ".tiptap h2", "Flood planxy");
        click(TAB + "[data-control=race]");
        reload();
        shows(TAB + A + ".tiptap h2", "Flood planxy");
        shows(TAB + A + ".tiptap", "Bring ropes.");
        shows(TAB + B + ".tiptap", "Bring lamps.");
        converges(TAB);
        select("history");
        shows(TAB + "thalweg-history", "xy");
        select("document");
    }

    private void formTab() {
        select("form");
        click(TAB + A + "[name=article]");
        type("End", "z", "Tab");
        await("document.querySelector('" + TAB + B + "[name=article]').value", "Pumpsz");
        converges(TAB);
    }

    private void ruleTab() {
        select("rule");
        click(TAB + "[data-control=race]");
        shows(TAB + A + "[data-key=approved]", "Only B approves orders");
        click(TAB + B + "[data-control=approve]");
        shows(TAB + A + "[data-key=approved] .row-value", "yes");
        converges(TAB);
    }

    private void select(String tab) {
        click("[data-tab=" + tab + "]");
        await("document.querySelector('" + TAB + "')?.dataset.shown", tab);
        converges(TAB);
    }

    private void reload() {
        browser.evaluate("(window.isEarlier = true, setTimeout(() => location.reload()), '')");
        await("window.isEarlier", "undefined");
    }

    private void type(String... keys) {
        for (String key : keys) {
            browser.press(key);
        }
    }

    /* Clicks with the pointer, when nothing covers the middle of the element. */
    private void click(String selector) {
        String[] point = await("""
                (element => {
                  element?.scrollIntoView({ block: "center", behavior: "instant" });
                  const box = element?.getBoundingClientRect();
                  const [x, y] = box ? [box.x + box.width / 2, box.y + box.height / 2].map(Math.round) : [0, 0];
                  return element?.contains(document.elementFromPoint(x, y)) && !element.ariaDisabled && `${x},${y}`;
                })(document.querySelector('%s'))""".formatted(selector), ",").split(",", -1);
        browser.click(Integer.parseInt(point[0]), Integer.parseInt(point[1]));
    }

    private void converges(String root) {
        await("document.querySelector('" + root + "')?.dataset.state", "converged");
    }

    private void shows(String selector, String text) {
        await("document.querySelector('" + selector + "')?.textContent", text);
    }

    /* Returns the value of an expression when it contains a text. */
    private String await(String expression, String text) {
        String[] value = {""};
        // An evaluation fails while the page is being reloaded.
        Awaitility.await().pollInSameThread().ignoreExceptions().atMost(Duration.ofSeconds(40)).untilAsserted(() -> {
            value[0] = browser.evaluate("String(" + expression + ")");
            assertThat(value[0]).as(expression).contains(text);
        });
        return value[0];
    }

    private void screenshot(String name) throws Exception {
        Files.write(TestBrowser.output().resolve("screenshots/demo-" + name + ".png"), browser.screenshot());
    }
}
