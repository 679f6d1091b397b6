package dev.thalweg.e2e.demo;

import static com.microsoft.playwright.assertions.PlaywrightAssertions.assertThat;
import static org.assertj.core.api.Assertions.assertThat;

import com.microsoft.playwright.Browser.NewContextOptions;
import com.microsoft.playwright.Page;
import dev.thalweg.e2e.support.DemoPage;
import dev.thalweg.e2e.support.TestBrowser;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/** The demo's panels of {@code SharedTree} and {@code SharedMatrix}, which are in a program of their own. */
class LargePanelsIT {
    private static final Map<String, String> BOARD = Map.of("dredge-lock", "to do", "paint-buoys", "to do",
            "mend-jetty", "doing", "sound-ford", "done");

    @RegisterExtension
    final TestBrowser browser = new TestBrowser();

    @Test
    void theFrontPageLoadsTheBoardOnRequestAndTheLaterMoveIsReturned() {
        Page page = browser.visit(browser.server().address("/"), new NewContextOptions().setViewportSize(1280, 900));
        browser.demo(page, "#demo [data-rig]").converges();
        assertThat(page
                .evaluate("() => performance.getEntriesByType('resource').some(({ name }) => /app.full/.test(name))"))
                .isEqualTo(false);
        page.locator("#large summary").click();
        DemoPage demo = browser.demo(page, "#large [data-rig]");
        demo.converges(BOARD);

        demo.client("a").toggleLink();
        demo.client("a").row("mend-jetty").act("left");
        demo.client("a").row("mend-jetty").act("top");
        demo.client("b").row("mend-jetty").act("right");
        assertThat(demo.client("a").root().locator("[data-key][data-pending=true]")).hasAttribute("data-key",
                "mend-jetty");
        demo.shows(shown -> assertThat(shown.log()).anyMatch(line -> line.endsWith("move from doing to done · B")));
        demo.screenshot("tree-pending");
        demo.client("a").toggleLink();
        demo.convergesWithResult("An edit of A was returned");
        demo.converges(Map.of("mend-jetty", "done"));
        assertThat(demo.client("b").root().locator(".drawing text")).hasText(
                new String[] {"to do", "dredge-lock", "paint-buoys", "doing", "done", "sound-ford", "mend-jetty"});
        assertThat(demo.root().locator("[data-key][data-pending=true]")).hasCount(0);

        demo.race();
        demo.convergesWithResult("was returned");
        demo.reset();
        demo.converges(BOARD);
    }

    @Test
    @Tag("slow")
    void aWriteStaysWithItsRowOnAPhone() {
        Page page = browser.visit(browser.server().address("/embed.html?structure=matrix+tree&target=js"),
                new NewContextOptions().setViewportSize(390, 800));
        DemoPage demo = browser.demo(page, "[data-rig]");
        demo.converges(Map.of("tern", "12", "heron", "30", "otter", "7", "grebe", "no row"));
        demo.race();
        demo.converges(Map.of("grebe", "0", "heron", "30", "otter", "12"));
        assertThat(demo.snapshot().log()).anyMatch(line -> line.endsWith("set row 2, column 1 = 12 · B"));
        assertThat(demo.client("a").root().locator("[data-key=otter] .row-note")).hasText("row 3");
        demo.client("b").row("heron").act("remove");
        demo.converges(Map.of("heron", "no row", "otter", "12"));
        demo.screenshot("matrix-phone");
        for (String panel : new String[] {"matrix", "tree"}) {
            demo.pick(panel);
            assertThat(page.evaluate("() => document.documentElement.scrollWidth <= innerWidth")).isEqualTo(true);
        }
        demo.converges(BOARD);
        demo.screenshot("tree-phone");
    }
}
