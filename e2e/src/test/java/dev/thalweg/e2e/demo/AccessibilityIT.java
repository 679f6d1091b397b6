package dev.thalweg.e2e.demo;

import static org.assertj.core.api.Assertions.assertThat;

import com.microsoft.playwright.Browser.NewContextOptions;
import com.microsoft.playwright.Locator;
import com.microsoft.playwright.Page;
import com.microsoft.playwright.Route;
import com.microsoft.playwright.options.ReducedMotion;
import dev.thalweg.e2e.support.Axe;
import dev.thalweg.e2e.support.DemoPage;
import dev.thalweg.e2e.support.Snapshot;
import dev.thalweg.e2e.support.TestBrowser;
import java.io.IOException;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/** Accessibility of the page: keyboard, screen readers, reduced motion, and small screens. */
class AccessibilityIT {
    @RegisterExtension
    final TestBrowser browser = new TestBrowser();

    @Tag("slow")
    @Test
    void everythingCanBeDoneWithTheKeyboard() {
        DemoPage demo = browser.open("", "");
        demo.converges();
        String address = demo.page().url();

        press(demo, "Tab");
        assertThat(focused(demo)).containsEntry("text", "Skip past the demo");
        demo.shows(shown -> assertThat(demo.page().locator(".skip").boundingBox().y)
                .as("the skip link shows when it is focused").isGreaterThanOrEqualTo(0));
        press(demo, "Enter");
        demo.shows(shown -> assertThat(demo.page().url()).as("the document stays in the address").isEqualTo(address));
        press(demo, "Tab");
        assertThat(demo.root().evaluate("shown => shown.contains(document.activeElement)")).as("skipped")
                .isEqualTo(false);

        tabTo(demo, "Shift+Tab", Map.of("pick", "map"));
        assertThat(focused(demo)).as("focus can be seen").doesNotContainEntry("outline", "none");
        tabTo(demo, "Tab", Map.of("control", "more"));
        press(demo, "Enter");
        tabTo(demo, "Tab", Map.of("pick", "cell"));
        press(demo, "Enter");
        demo.converges(Map.of("flood-warning", "advisory"));
        tabTo(demo, "Shift+Tab", Map.of("pick", "claims"));
        press(demo, "Enter");
        demo.converges(Map.of("north-levee", "free"));
        tabTo(demo, "Tab", Map.of("client", "a", "key", "north-levee", "action", "claim"));
        press(demo, "Space");
        demo.converges(Map.of("north-levee", "A"));
        assertThat(focused(demo)).as("the focus stays where it was").containsEntry("key", "north-levee")
                .containsEntry("client", "a");

        tabTo(demo, "Shift+Tab", Map.of("pick", "or-map"));
        press(demo, "Enter");
        demo.converges(Map.of("wash-fill", "12"));
        tabTo(demo, "Tab", Map.of("client", "b", "key", "wash-fill", "action", "strike"));
        press(demo, "Enter");
        demo.converges(Map.of("wash-fill", "struck"));
        assertThat(focused(demo)).as("the button that took its place").containsEntry("action", "reopen");
        press(demo, "Enter");
        demo.converges(Map.of("wash-fill", "12"));

        tabTo(demo, "Shift+Tab", Map.of("pick", "counter"));
        press(demo, "Space");
        demo.converges(Map.of("sandbags-placed", "120"));
        tabTo(demo, "Tab", Map.of("control", "race"));
        press(demo, "Enter");
        demo.converges(Map.of("sandbags-placed", "128"));
        tabTo(demo, "Tab", Map.of("control", "latency"));
        press(demo, "ArrowRight");
        demo.shows(shown -> assertThat(demo.root().innerText()).contains("50 ms"));
        tabTo(demo, "Tab", Map.of("client", "a", "control", "link"));
        press(demo, "Enter");
        demo.shows(shown -> assertThat(shown.state()).isEqualTo("cut"));
        assertThat(focused(demo)).containsEntry("control", "link");
        press(demo, "Enter");
        demo.converges();

        tabTo(demo, "Tab", Map.of("control", "summarize"));
        press(demo, "Enter");
        demo.convergesWithResult("Summary written");
        tabTo(demo, "Tab", Map.of("panel", "summary", "text", "Close"));
        press(demo, "Enter");
        demo.shows(shown -> assertThat(demo.root().locator("[data-panel=summary]").isVisible()).isFalse());
        assertThat(focused(demo)).as("back where the panel came from").containsEntry("control", "summarize");
        String line = demo.root().locator(".log-line").first().innerText();
        tabTo(demo, "Shift+Tab", Map.of("text", line));
        press(demo, "Enter");
        tabTo(demo, "Tab", Map.of("panel", "wire", "text", "Close"));
        press(demo, "Enter");
        demo.shows(shown -> assertThat(demo.root().locator("[data-panel=wire]").isVisible()).isFalse());
        assertThat(focused(demo)).as("back on its line").containsEntry("text", line);

        String operable = "[...shown.querySelectorAll('button, input, a, [tabindex]')].filter(e => e.offsetParent"
                + " && getComputedStyle(e).visibility === 'visible')";
        assertThat((Integer) demo.root().evaluate("shown => " + operable + ".length"))
                .as("buttons of rows and controls")
                .isGreaterThan(20);
        Set<Object> missed = new HashSet<>((List<?>) demo.root().evaluate(
                "shown => " + operable + ".filter(e => e.tabIndex < 0).map(e => e.outerHTML)"));
        assertThat(missed).as("what only a mouse can reach").isEmpty();
    }

    @Test
    @Tag("slow")
    void switchingTheTargetKeepsPanelAndDocument() {
        DemoPage demo = browser.open("", "");
        demo.pick("claims");
        demo.converges();
        demo.client("a").row("north-levee").claim();
        demo.converges(Map.of("north-levee", "A"));
        String document = demo.documentId();
        demo.control("target").click();
        demo.shows(shown -> assertThat(shown.target()).isEqualTo("js"));
        demo.converges(Map.of("north-levee", "A"));
        assertThat(demo.documentId()).isEqualTo(document);
    }

    @Test
    @Tag("slow")
    void measuredFiguresFitANarrowScreen() {
        Page page = browser.blank(new NewContextOptions().setViewportSize(360, 740).setDeviceScaleFactor(2));
        page.route("**/proven.json", route -> route.fulfill(new Route.FulfillOptions()
                .setContentType("application/json").setBody("""
                        {"numbers": [{"what": "Random scripts after which all replicas are equal", "subject": "or-map",
                          "measured": "1000 of 1000", "source": "RandomScriptsTest", "href": "proven/RandomScriptsTest.java.txt",
                          "date": "2026-11-21"},
                          {"what": "Scripts that Fluid's own packages played", "measured": "211 of 211 scripts hold",
                          "source": "RecordedCorporaTest", "href": "proven/RecordedCorporaTest.java.txt", "date": "2026-11-21"}]}
                        """)));
        page.navigate(browser.server().address("/?loopback"));
        Locator table = page.locator("[data-proven] table");
        table.waitFor();
        assertThat(page.evaluate("document.documentElement.scrollWidth")).isEqualTo(360);
        // Measured in one call, because the page above is still loading.
        assertThat(table.locator("tbody tr").count()).isEqualTo(2);
        assertThat(table.innerText()).contains("observed-remove maps").doesNotContain("or-map", "RandomScriptsTest");
        assertThat((List<?>) table.evaluate("""
                table => [...table.tBodies[0].rows].filter(row => {
                  const [what, measured] = [...row.cells].map(cell => cell.getBoundingClientRect());
                  return measured.top < what.bottom || what.width <= 250;
                }).map(row => row.innerText)
                """)).as("rows whose figure does not stand below words of the whole width").isEmpty();
        page.locator("#proven").screenshot(new Locator.ScreenshotOptions()
                .setPath(TestBrowser.output().resolve("screenshots/narrow-proven.png")));
    }

    @Test
    @Tag("slow")
    void reducedMotionShowsNumbersInsteadOfAnimations() {
        Page page = browser.visit(browser.server().address("/?latency=1500"),
                new NewContextOptions().setReducedMotion(ReducedMotion.REDUCE));
        DemoPage still = browser.demo(page, "[data-rig]");
        still.pick("counter");
        still.converges();
        still.client("a").row("sandbags-placed").increment();
        still.shows(shown -> {
            assertThat(still.client("a").root().innerText()).contains("1↑");
            assertThat(shown.client("a").row("sandbags-placed").pending()).isTrue();
        });
        assertThat(page.locator(".dot").count()).as("nothing travels").isZero();
        assertThat(page.evaluate("document.getAnimations().length")).as("nothing moves").isEqualTo(0);
        still.latency(0);

        DemoPage moving = browser.demo(browser.visit(browser.server().address("/?latency=0"),
                new NewContextOptions().setReducedMotion(ReducedMotion.NO_PREFERENCE)), "[data-rig]");
        moving.pick("counter");
        moving.converges();
        moving.latency(1500);
        moving.client("a").row("sandbags-placed").increment();
        moving.shows(shown -> assertThat(moving.page().locator(".dot").count()).as("a dot travels").isPositive());
        moving.converges(Map.of("sandbags-placed", "121"));
        still.converges(Map.of("sandbags-placed", "121"));
    }

    @Test
    @Tag("slow")
    void aNarrowScreenStacksTheClientsAndKeepsTheirValuesInView() {
        Page page = browser.visit(browser.server().address("/?latency=0"), new NewContextOptions()
                .setViewportSize(360, 740).setHasTouch(true).setDeviceScaleFactor(2));
        DemoPage demo = browser.demo(page, "[data-rig]");
        demo.pick("map");
        demo.converges();
        assertThat(page.evaluate("document.documentElement.scrollWidth")).as("nothing to scroll sideways")
                .isEqualTo(360);
        assertThat(demo.root().evaluate("shown => shown.querySelector('[data-client=b]').getBoundingClientRect().top"
                + " > shown.querySelector('[data-client=a]').getBoundingClientRect().top + 50")).as("B is below A")
                .isEqualTo(true);
        demo.client("b").root().scrollIntoViewIfNeeded();
        demo.client("b").root().evaluate("client => client.scrollIntoView({block: 'center'})");
        var race = demo.control("race").boundingBox();
        assertThat(race.y).as("the race button stays in view").isBetween(0.0, 740.0 - race.height);
        var values = demo.root().locator(".strip-values");
        assertThat(values.boundingBox().y).isBetween(0.0, 740.0);
        assertThat(values.innerText()).contains("24", "61", "42");
        demo.control("race").tap();
        Snapshot raced = demo.convergesWithResult("A and B edited");
        demo.shows(shown -> assertThat(values.innerText()).contains(raced.value("b", "mill-race"),
                raced.value("b", "kettle-run"), raced.value("b", "low-ford")));
        assertThat(demo.root().locator("[data-client] button:visible").all()).isNotEmpty()
                .allSatisfy(button -> assertThat(button.boundingBox().height).as("large enough for a finger")
                        .isGreaterThanOrEqualTo(24));
        page.screenshot(new Page.ScreenshotOptions().setPath(TestBrowser.output().resolve("screenshots/narrow.png")));
        demo.pageScreenshot("narrow-page");
    }

    @Test
    @Tag("slow")
    void axeFindsNothingSerious() throws IOException {
        DemoPage demo = browser.open("", "");
        demo.converges();
        for (String panel : List.of("map", "directory", "registers", "queue", "tasks", "pact-map", "or-map", "2p-set",
                "text", "claims")) {
            demo.pick(panel);
            demo.race();
            demo.convergesWithResult(panel.equals("directory") ? "was returned" : "A and B edited");
            Axe.findsNothingSerious(demo.page(), panel);
        }
        demo.root().locator(".log-line").first().click();
        demo.summarize();
        demo.convergesWithResult("Summary written");
        demo.client("b").toggleLink();
        demo.client("b").row("pump-house").claim();
        demo.shows(shown -> assertThat(shown.stamp()).isEqualTo("Link cut — B, 1 to resubmit"));
        Axe.findsNothingSerious(demo.page(), "cut, with panels open");
    }

    private static void press(DemoPage demo, String key) {
        demo.page().keyboard().press(key);
    }

    /** Presses a key until an element has the focus. */
    private static void tabTo(DemoPage demo, String key, Map<String, String> goal) {
        for (int i = 0; i < 120; i++) {
            press(demo, key);
            if (focused(demo).entrySet().containsAll(goal.entrySet())) {
                return;
            }
        }
        throw new AssertionError("never reached " + goal + " with " + key + "; now at " + focused(demo));
    }

    /** Returns the test hooks of the focused element. */
    private static Map<String, String> focused(DemoPage demo) {
        Map<?, ?> read = (Map<?, ?>) demo.page().evaluate("""
                () => {
                  const at = document.activeElement;
                  const near = name => at.closest(`[data-${name}]`)?.getAttribute(`data-${name}`) ?? "";
                  const style = getComputedStyle(at);
                  return { text: at.textContent.trim(), pick: near("pick"), control: near("control"),
                    client: near("client"), panel: near("panel"), key: near("key"), action: near("action"), outline: style.outlineStyle };
                }""");
        return read.entrySet().stream()
                .collect(Collectors.toMap(entry -> (String) entry.getKey(), entry -> (String) entry.getValue()));
    }
}
