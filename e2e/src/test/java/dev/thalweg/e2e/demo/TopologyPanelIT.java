package dev.thalweg.e2e.demo;

import static com.microsoft.playwright.assertions.PlaywrightAssertions.assertThat;

import com.microsoft.playwright.Browser;
import com.microsoft.playwright.Locator;
import com.microsoft.playwright.Page;
import dev.thalweg.e2e.support.Axe;
import dev.thalweg.e2e.support.OneTarget;
import dev.thalweg.e2e.support.StaticServer;
import dev.thalweg.e2e.support.TestBrowser;
import java.io.IOException;
import java.nio.file.Path;
import java.util.regex.Pattern;
import org.assertj.core.api.Assertions;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.params.ParameterizedTest;

/** The demo panel of network topologies, whose numbers must equal those of the simulations on the JVM. */
@Tag("slow")
@Tag("deep")
class TopologyPanelIT {
    private static final Path SITE = Path.of(System.getProperty("thalweg.root"), "web", "target", "site");

    @RegisterExtension
    final TestBrowser browser = new TestBrowser();

    private Locator panel;

    @ParameterizedTest
    @OneTarget("js")
    void simulatesFiveTopologies(String target) throws IOException {
        try (StaticServer host = StaticServer.of(SITE)) {
            Page page = browser.visit(host.address("/local.html?target=" + target),
                    new Browser.NewContextOptions());
            panel = page.locator("[data-topology]");
            panel.scrollIntoViewIfNeeded();
            has("data-target", target);
            has("data-tick", "0");
            comesTo("star", 500, 26);
            comesTo("filtered", 500, 26);
            comesTo("mesh", 1000, 25);

            // No replica has received anything yet, but each has sent a message.
            assertThat(panel.locator(".network .only")).hasCount(10);
            assertThat(panel.locator(".network .arrow")).hasCount(10);
            assertThat(panel.locator(".network .dot")).hasCount(0);
            step(26);
            has("data-tick", "26");
            has("data-pairs", "0");
            has("data-messages", "270");
            assertThat(panel.locator(".network .known")).hasCount(60);
            assertThat(panel.locator(".network")).hasAttribute("aria-label",
                    Pattern.compile(".*relay has the latest version of 10 of 10 values\\. *"));
            assertThat(panel.locator("tr[data-load]")).hasCount(6);
            panel.locator("[data-control=back]").press("Enter");
            has("data-tick", "25");
            // A relay from which a peer requests half of the documents.
            pick("filtered");
            assertThat(panel.locator(".network .cell:not(.known)")).not().hasCount(0);

            choose("peers", "10");
            choose("ticks", "100");
            choose("values", "1");
            pick("gossip");
            comesTo("gossip", 4530, 52);
            has("data-total", "4530");
            has("data-alike", "52");
            Axe.findsNothingSerious(page, "topologies, " + target);

            choose("peers", "4");
            choose("ticks", "80");
            pick("partition");
            comesTo("partition", 520, 42);
            panel.locator("[data-control=tick]").fill("20");
            has("data-tick", "20");
            assertThat(panel.locator(".network .way.cut")).hasCount(2);
            assertThat(panel.locator(".network .only")).hasCount(4);
            panel.locator("[data-control=tick]").fill("77");
            panel.locator("[data-control=play]").click();
            has("data-tick", "79");
            has("data-playing", "false");

            page.setViewportSize(360, 740);
            Assertions.assertThat(page.evaluate("() => document.documentElement.scrollWidth <= innerWidth"))
                    .as("nothing is wider than a telephone").isEqualTo(true);
        }
    }

    private void step(int times) {
        for (int i = 0; i < times; i++) {
            panel.locator("[data-control=step]").press("Space");
        }
    }

    private void choose(String control, String value) {
        panel.locator("[data-control=" + control + "]").selectOption(value);
    }

    private void pick(String shape) {
        panel.locator("[data-pick=" + shape + "]").click();
        has("data-shape", shape);
    }

    private void comesTo(String shape, int messages, int alike) {
        Locator chart = panel.locator("[data-chart=" + shape + "]");
        assertThat(chart).hasAttribute("data-total", "" + messages);
        assertThat(chart).hasAttribute("data-alike", "" + alike);
    }

    private void has(String attribute, String value) {
        assertThat(panel).hasAttribute(attribute, value);
    }
}
