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

/** The demo panel of lattices, which is a separate program. */
@Tag("slow")
class LatticePanelIT {
    private static final Path SITE = Path.of(System.getProperty("thalweg.root"), "web", "target", "site");

    @RegisterExtension
    final TestBrowser browser = new TestBrowser();

    private Locator panel;

    @ParameterizedTest
    @OneTarget("js")
    void replicasDivergeAndConverge(String target) throws IOException {
        try (StaticServer host = StaticServer.of(SITE)) {
            Page page = browser.visit(host.address("/index.html?loopback&latency=0&target=" + target),
                    new Browser.NewContextOptions());
            panel = page.locator("[data-lattices]");
            Assertions.assertThat(page.evaluate(
                    "() => performance.getEntriesByType('resource').filter(({ name }) => name.includes('lattices.wasm')).length"))
                    .as("fetched when a reader comes near").isEqualTo(0);
            page.locator("#lattices summary").click();
            panel.scrollIntoViewIfNeeded();
            has("data-target", target);
            has("data-kind", "counter");

            // Without faults all replicas receive every change.
            act("a", "increment");
            shows("1", "1", "1");
            has("data-states", "2");
            // Duplicates have no effect.
            panel.locator("[data-control=duplicate]").check();
            act("b", "increment");
            shows("2", "2", "2");
            has("data-state", "alike");
            panel.locator("[data-control=duplicate]").uncheck();
            // A and B are disconnected, C receives from both. Lost messages are resent after reconnecting.
            cut(2).check();
            act("a", "increment");
            act("b", "decrement");
            shows("3", "1", "2");
            has("data-state", "apart");
            assertThat(panel.locator("[role=status]")).containsText("2 lost");
            cut(2).uncheck();
            shows("2", "2", "2");
            has("data-state", "alike");
            // The diagram shows two concurrent states, and above them their join.
            assertThat(panel.locator("svg.hasse")).hasAttribute("aria-label",
                    Pattern.compile(".*directly above \\d+ and \\d+, here is A B C\\. *"));
            assertThat(panel.locator(".edge")).hasCount(6);

            pick("or-set");
            panel.locator("[data-control=delay]").selectOption("-1");
            act("a", "add-boat");
            panel.locator("[data-control=deliver]").click();
            shows("boat", "boat", "boat");
            act("a", "remove-boat");
            act("b", "add-boat");
            has("data-flying", "4");
            shows("nothing", "boat", "boat");
            // By keyboard, in an order that the user chooses.
            panel.locator("[data-message]").last().press("Enter");
            has("data-flying", "3");
            panel.locator("[data-control=deliver]").press("Space");
            shows("boat", "boat", "boat");
            has("data-state", "alike");

            pick("lww-map");
            act("a", "write-open");
            act("c", "write-shut");
            shows("gate open", "no gate", "gate shut");
            Axe.findsNothingSerious(page, "lattices, " + target);
            panel.locator("[data-control=deliver]").click();
            has("data-state", "alike");
            shows("gate shut", "gate shut", "gate shut");
            panel.locator("[data-control=restart]").click();
            has("data-states", "1");

            page.setViewportSize(360, 740);
            Assertions.assertThat(page.evaluate("() => document.documentElement.scrollWidth <= innerWidth"))
                    .as("nothing is wider than a telephone").isEqualTo(true);
            page.screenshot(new Page.ScreenshotOptions().setFullPage(true)
                    .setPath(Path.of(System.getProperty("thalweg.root"), "e2e", "target", "screenshots",
                            "lattices-narrow-" + target + ".png")));
        }
    }

    private void pick(String kind) {
        panel.locator("[data-pick=" + kind + "]").click();
        has("data-kind", kind);
    }

    private Locator cut(int link) {
        return panel.locator("[data-control=cut-" + link + "]");
    }

    private void act(String replica, String action) {
        panel.locator("[data-replica=" + replica + "] [data-action=" + action + "]").click();
    }

    private void has(String attribute, String value) {
        assertThat(panel).hasAttribute(attribute, value);
    }

    private void shows(String... values) {
        for (int i = 0; i < values.length; i++) {
            assertThat(panel.locator("[data-replica=" + (char) ('a' + i) + "]")).hasAttribute("data-value", values[i]);
        }
    }
}
