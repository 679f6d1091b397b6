package dev.thalweg.e2e.demo;

import static org.assertj.core.api.Assertions.assertThat;

import com.microsoft.playwright.Browser.NewContextOptions;
import com.microsoft.playwright.Locator;
import com.microsoft.playwright.Page;
import com.microsoft.playwright.Route;
import com.microsoft.playwright.options.BoundingBox;
import com.microsoft.playwright.options.ColorScheme;
import dev.thalweg.e2e.support.Axe;
import dev.thalweg.e2e.support.DemoPage;
import dev.thalweg.e2e.support.TestBrowser;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** The layout of the page and the embedded demo with different screen sizes and colour schemes. */
class LayoutIT {
    private static final int LAPTOP_HEIGHT = 800;
    private static final int HOST_HEADER = 64;

    @RegisterExtension
    final TestBrowser browser = new TestBrowser();

    @Tag("slow")
    @Test
    void aLaptopShowsBothClientsAndTheRaceButtonWithoutScrolling() {
        Page page = browser.visit(browser.server().address("/?latency=0"),
                new NewContextOptions().setViewportSize(1280, LAPTOP_HEIGHT));
        DemoPage demo = browser.demo(page, "[data-rig]");
        for (String panel : List.of("map", "text", "counter", "pn-counter", "or-map", "claims")) {
            demo.pick(panel);
            demo.converges();
            assertThat(List.of(demo.control("race"), demo.client("a").root(), demo.client("b").root(),
                    demo.root().locator(".stamp"))).as(panel)
                    .allSatisfy(part -> assertThat(bottom(part)).isLessThanOrEqualTo(LAPTOP_HEIGHT));
        }
        assertThat((Integer) page.evaluate("document.documentElement.scrollHeight")).as("the page is short")
                .isLessThan(3600);
        page.screenshot(new Page.ScreenshotOptions().setPath(TestBrowser.output().resolve("screenshots/laptop.png")));
    }

    @Test
    @Tag("slow")
    void aPhoneShowsTheLinkToTheDocumentation() {
        Page page = browser.visit(browser.server().address("/?latency=0"),
                new NewContextOptions().setViewportSize(390, 844));
        browser.demo(page, "[data-rig]").converges();
        page.screenshot(new Page.ScreenshotOptions().setPath(TestBrowser.output().resolve("screenshots/phone.png")));
        BoundingBox link = page.locator(".masthead").getByText("Documentation").boundingBox();
        assertThat(link.x + link.width).isLessThan(390);
    }

    @ParameterizedTest
    @CsvSource({"390, 844", "1280, 800"})
    @Tag("slow")
    void theFirstScreenSaysWhatRunsAndThatItHasConverged(int width, int height) {
        Page page = browser.visit(browser.server().address("/?latency=0"),
                new NewContextOptions().setViewportSize(width, height));
        DemoPage demo = browser.demo(page, "[data-rig]");
        demo.converges();
        Locator about = page.locator(".about");
        assertThat(about.innerText()).contains("Java", "TeaVM", "WebAssembly", "JavaScript", "real WebSocket")
                .doesNotContain("without a server");
        assertThat(List.of(about, demo.root().locator(".legend"), demo.root().locator(".stamp"),
                demo.client("b").root())).allSatisfy(part -> assertThat(bottom(part)).isLessThanOrEqualTo(height));
    }

    @Test
    @Tag("slow")
    void theTextCountsTheStructuresAsTheDemoDoes() {
        DemoPage demo = browser.open("", "");
        demo.converges();
        assertThat(demo.page().locator("#structures > .note").innerText()).contains(
                "has " + demo.root().locator("[data-pick]").count() + " structures",
                "lists " + demo.control("more").locator("strong").innerText());
    }

    @ParameterizedTest
    @ValueSource(ints = {620, 760})
    @Tag("slow")
    void aDocumentationColumnShowsBothClientsSideBySide(int width) {
        // Some sites set another root font size.
        Page page = embed("font-size: 20px", width, "structure='or-map' latency='0'");
        DemoPage demo = browser.demo(page, "[data-rig]");
        demo.converges();
        BoundingBox a = demo.client("a").root().boundingBox();
        BoundingBox b = demo.client("b").root().boundingBox();
        assertThat(b.y).isEqualTo(a.y);
        assertThat(b.x).isGreaterThanOrEqualTo(a.x + a.width);
        assertThat(a.y + a.height - demo.control("race").boundingBox().y).as("seen at once below the site's header")
                .isLessThan(LAPTOP_HEIGHT - HOST_HEADER);
        demo.screenshot("column-" + width);
    }

    @ParameterizedTest
    @CsvSource({"light, 'rgb(255, 255, 255)'", "dark, 'rgb(18, 24, 30)'"})
    @Tag("slow")
    void theEmbeddedDemoFollowsTheColourSchemeOfThePage(String scheme, String paper) throws IOException {
        Page page = embed("color-scheme: " + scheme, 700, "structure='map claims' latency='0'");
        DemoPage demo = browser.demo(page, "[data-rig]");
        demo.converges();
        assertThat(demo.root().evaluate("shown => getComputedStyle(shown).backgroundColor")).isEqualTo(paper);
        demo.client("b").toggleLink();
        demo.race();
        demo.shows(shown -> assertThat(shown.state()).isEqualTo("cut"));
        Axe.findsNothingSerious(page, "embedded, " + scheme);
        demo.screenshot("embedded-" + scheme);
    }

    @Test
    @Tag("slow")
    void thePageInDarkHasEnoughContrast() throws IOException {
        Page page = browser.visit(browser.server().address("/?latency=0"),
                new NewContextOptions().setColorScheme(ColorScheme.DARK));
        DemoPage demo = browser.demo(page, "[data-rig]");
        demo.converges();
        Axe.findsNothingSerious(page, "dark");
    }

    @Test
    @Tag("slow")
    void layoutIsStableWhileStylesLoad() {
        List<Route> held = new ArrayList<>();
        Page page = browser.blank(new NewContextOptions().setViewportSize(1000, LAPTOP_HEIGHT));
        page.route("**/rig.css", held::add);
        fill(page, "", 700, "structure='map' latency='0'");
        page.waitForFunction("performance.getEntriesByName('thalweg-asked').length > 0");
        page.waitForCondition(() -> !held.isEmpty());
        assertThat(page.locator("thalweg-demo svg").count()).as("drawings without styles").isZero();
        double before = page.locator("#after").boundingBox().y;
        held.forEach(Route::resume);
        browser.demo(page, "[data-rig]").converges();
        assertThat(page.locator("#after").boundingBox().y).as("what stands below").isBetween(before - 50, before + 50);
    }

    @Test
    @Tag("slow")
    void theOutlineOfADemoDoesNotCoverTheOneAbove() {
        Page page = embed("", 700, "structure='counter' latency='0'");
        page.locator("thalweg-demo").evaluate("first => first.after(first.cloneNode())");
        Locator demos = page.locator("[data-rig]");
        browser.demo(page, demos.nth(0)).converges();
        browser.demo(page, demos.nth(1)).converges();
        int outline = (int) demos.last().evaluate("shown => parseInt(getComputedStyle(shown).outlineWidth)");
        assertThat(demos.last().boundingBox().y - outline).isGreaterThanOrEqualTo(bottom(demos.first()));
    }

    @Test
    @Tag("slow")
    void aStickyBarStopsBelowTheHeaderOfTheSite() {
        Page page = embed("--thalweg-sticky-top: 50px", 360, "structure='map' latency='0'");
        DemoPage demo = browser.demo(page, "[data-rig]");
        demo.converges();
        demo.client("b").root().evaluate("client => client.scrollIntoView({ block: 'start' })");
        assertThat(demo.root().locator(".strip").boundingBox().y).isEqualTo(50);
    }

    @ParameterizedTest
    @CsvSource({"/?loopback, embed", "/local.html, topology", "/local.html, trust"})
    @Tag("slow")
    void linksToSectionsStayAccurateWhilePanelsLoad(String path, String section) {
        Page page = browser.visit(browser.server().address(path), new NewContextOptions().setViewportSize(1280, 700));
        page.locator("nav a[href='#" + section + "']").click();
        String accurate = """
                id => (Math.abs(document.getElementById(id).getBoundingClientRect().top) < 2
                  || innerHeight + scrollY >= document.documentElement.scrollHeight - 1)""";
        page.waitForFunction(accurate, section);
        // Panels near the viewport load now and change their height. The browser reports that before it paints, so the
        // position is wrong between the change and the next frame, which users never see.
        page.waitForFunction(accurate + """
                 && [...document.querySelectorAll("[data-sheet]")]
                  .filter(panel => Math.abs(panel.getBoundingClientRect().top) < 600)
                  .every(panel => panel.dataset.target)""", section);
    }

    private static double bottom(Locator part) {
        BoundingBox box = part.boundingBox();
        return box.y + box.height;
    }

    /** Opens a page of another site with the demo in a column. */
    private Page embed(String rootStyle, int width, String attributes) {
        Page page = browser.blank(new NewContextOptions().setViewportSize(Math.max(width + 40, 400), LAPTOP_HEIGHT));
        fill(page, rootStyle, width, attributes);
        return page;
    }

    private void fill(Page page, String rootStyle, int width, String attributes) {
        String address = browser.server().address("/handbook");
        page.route(address, route -> route.fulfill(new Route.FulfillOptions().setContentType("text/html").setBody("""
                <!doctype html>
                <html lang="en" style="%s">
                <title>Handbook</title>
                <script type="module" src="/thalweg-demo.js"></script>
                <main style="width: %dpx">
                <h1>Handbook</h1>
                <thalweg-demo %s loopback></thalweg-demo>
                <h2 id="after">After</h2>
                <p style="height: 900px">Text</p>
                </main>
                """.formatted(rootStyle, width, attributes))));
        page.navigate(address);
    }
}
