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
import org.assertj.core.api.Assertions;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.params.ParameterizedTest;

/** The demo panel of presence: boats of two tabs, and boats with connection faults. */
class PresencePanelIT {
    private static final Path SITE = Path.of(System.getProperty("thalweg.root"), "web", "target", "site");

    @RegisterExtension
    final TestBrowser browser = new TestBrowser();

    @ParameterizedTest
    @OneTarget("wasm-gc")
    @Tag("slow")
    void boatsMoveLeaveAndExpire(String target) throws IOException {
        try (StaticServer host = StaticServer.of(SITE)) {
            String address = host.address("/local.html?target=" + target);
            Page page = browser.visit(address,
                    new Browser.NewContextOptions());
            Page second = page.context().newPage();
            second.navigate(address);
            String mine = peer(second);
            String other = peer(page);
            Locator panel = panel(page);
            assertThat(panel).hasAttribute("data-target", target);

            // Both tabs display each other's boats and their movements, by keyboard and by pointer.
            assertThat(boat(page, mine)).hasAttribute("data-x", "50");
            second.locator("[data-water]").press("ArrowRight");
            second.locator("[data-water]").press("ArrowRight");
            second.locator("[data-water]").press("ArrowUp");
            assertThat(boat(page, mine)).hasAttribute("data-x", "58");
            assertThat(boat(page, mine)).hasAttribute("data-y", "36");
            page.bringToFront();
            Locator water = page.locator("[data-water]");
            water.click(new Locator.ClickOptions().setPosition(water.boundingBox().width / 4, 40));
            assertThat(boat(second, other)).hasAttribute("data-x", "25");

            // A closed tab leaves a tombstone.
            second.close();
            assertThat(boat(page, mine)).hasCount(0);
            assertThat(panel.locator("[data-news=left]").first()).isVisible();
            assertThat(panel.locator("[data-entry='boats/" + mine + "']")).hasAttribute("data-state", "left");

            // A disconnected boat expires and reappears after reconnecting.
            Locator wren = boatOf(page, 0);
            assertThat(wren).hasCount(1);
            card(page, 0).locator("[data-control=cut]").check();
            assertThat(wren).hasCount(0);
            assertThat(panel.locator("[data-news=expired]").first()).isVisible();
            // From its own point of view it is present and all others have expired.
            panel.locator("[data-control=eyes]").selectOption("1");
            assertThat(panel).hasAttribute("data-boats", "1");
            assertThat(wren).hasCount(1);
            panel.locator("[data-control=eyes]").selectOption("0");
            card(page, 0).locator("[data-control=cut]").uncheck();
            assertThat(wren).hasCount(1);

            // Late messages do not restore a boat that has left.
            Locator heron = boatOf(page, 1);
            card(page, 1).locator("[data-control=delay]").selectOption("2");
            assertThat(card(page, 1)).not().hasAttribute("data-held", "0");
            card(page, 1).locator("[data-control=leave]").click();
            assertThat(card(page, 1)).hasAttribute("data-newest", "mark");
            card(page, 1).locator("[data-control=newest]").click();
            assertThat(heron).hasCount(0);
            card(page, 1).locator("[data-control=all]").click();
            assertThat(panel.locator("[data-news=late]").first()).isVisible();
            assertThat(heron).hasCount(0);
            Axe.findsNothingSerious(page, "field, " + target);
            card(page, 1).locator("[data-control=delay]").selectOption("0");
            card(page, 1).locator("[data-control=leave]").click();
            assertThat(heron).hasCount(1);

            page.setViewportSize(360, 740);
            Assertions.assertThat(page.evaluate("() => document.documentElement.scrollWidth <= innerWidth"))
                    .as("nothing is wider than a telephone").isEqualTo(true);
            page.screenshot(new Page.ScreenshotOptions().setFullPage(true).setPath(
                    TestBrowser.output().resolve("screenshots").resolve("field-narrow-" + target + ".png")));
        }
    }

    @Tag("slow")
    @ParameterizedTest
    @OneTarget("js")
    void presenceIsSharedThroughTheService(String target) {
        String address = browser.server().address("/local.html?target=" + target + "#field=shared-" + target);
        Page here = browser.visit(address, new Browser.NewContextOptions());
        Page there = browser.visit(address, new Browser.NewContextOptions());
        String mine = peer(here);
        String far = peer(there);
        assertThat(boat(here, far)).hasCount(1);
        here.locator("[data-water]").press("ArrowLeft");
        assertThat(boat(there, mine)).hasAttribute("data-x", "46");
        there.close();
        assertThat(boat(here, far)).hasCount(0);
        assertThat(panel(here).locator("[data-news=left]").first()).isVisible();
    }

    @Tag("slow")
    @Test
    void anAddressThatIsPastedIntoTheOpenPageOpensItsField() {
        Page owner = browser.visit(browser.server().address("/local.html#field=pasted"),
                new Browser.NewContextOptions());
        assertThat(panel(owner)).isInViewport();
        Page page = browser.visit(browser.server().address("/local.html"), new Browser.NewContextOptions());
        peer(page);
        page.evaluate("address => { scrollTo(0, 0); location.href = address; }", owner.url());
        assertThat(boat(page, peer(owner))).hasCount(1);
        assertThat(panel(page)).isInViewport();
    }

    private static Locator panel(Page page) {
        return page.locator("[data-field-sheet]");
    }

    /**
     * Scrolls to the panel.
     *
     * @return the name of the tab's own boat
     */
    private static String peer(Page page) {
        panel(page).scrollIntoViewIfNeeded();
        assertThat(panel(page)).hasAttribute("data-state", "online");
        return String.valueOf(panel(page).getAttribute("data-peer"));
    }

    private static Locator boat(Page page, String peer) {
        return page.locator("[data-field-sheet] [data-boat='" + peer + "']");
    }

    /** Returns one of the boats that the page simulates. */
    private static Locator boatOf(Page page, int index) {
        String tab = String.valueOf(panel(page).getAttribute("data-peer")).substring("tab-".length());
        return boat(page, (index == 0 ? "wren-" : "heron-") + tab);
    }

    private static Locator card(Page page, int index) {
        return page.locator("[data-field-sheet] [data-mate='" + index + "']");
    }
}
