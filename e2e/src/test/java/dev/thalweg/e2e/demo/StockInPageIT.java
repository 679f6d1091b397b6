package dev.thalweg.e2e.demo;

import static com.microsoft.playwright.assertions.PlaywrightAssertions.assertThat;
import static org.assertj.core.api.Assertions.assertThat;

import com.microsoft.playwright.Locator;
import com.microsoft.playwright.assertions.LocatorAssertions.HasAttributeOptions;
import dev.thalweg.e2e.support.DemoPage;
import dev.thalweg.e2e.support.OneTarget;
import dev.thalweg.e2e.support.Samples;
import dev.thalweg.e2e.support.TestBrowser;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.params.ParameterizedTest;

/** The demo page adds an unmodified Fluid client to its document. */
@Tag("interop")
class StockInPageIT {
    private static final HasAttributeOptions PATIENT = new HasAttributeOptions().setTimeout(30_000);

    @RegisterExtension
    final TestBrowser browser = new TestBrowser();

    @ParameterizedTest
    @OneTarget("js")
    void thePageAddsAStockClientToItsDocument(String target) throws Exception {
        Samples.install("samples/tasks");
        DemoPage demo = browser.open("target=" + target, "");
        demo.pick("map");
        demo.converges();
        demo.client("a").row("mill-race").increment();
        demo.converges(Map.of("mill-race", "25"));

        demo.addStockClient();
        Locator stock = demo.root().locator("[data-stock]");
        assertThat(stock).hasAttribute("data-state", "joined", PATIENT);
        Locator gauge = stock.locator("[data-key='mill-race']");
        assertThat(gauge).hasAttribute("data-value", "25", PATIENT);

        gauge.locator("[data-action='increment']").click();
        demo.converges(Map.of("mill-race", "26"));
        demo.client("b").row("mill-race").decrement();
        demo.converges(Map.of("mill-race", "25"));
        assertThat(gauge).hasAttribute("data-value", "25", PATIENT);

        Locator sandbags = stock.locator("[data-key='sandbags-placed']");
        sandbags.locator("[data-action='decrement']").click();
        demo.pick("counter");
        demo.converges(Map.of("sandbags-placed", "119"));
        demo.race();
        demo.converges(Map.of("sandbags-placed", "127"));
        assertThat(sandbags).hasAttribute("data-value", "127", PATIENT);
        assertThat(demo.root().locator("[data-control='add-stock']").getAttribute("aria-disabled")).isEqualTo("true");
        demo.screenshot("stock-client-" + target);
    }
}
