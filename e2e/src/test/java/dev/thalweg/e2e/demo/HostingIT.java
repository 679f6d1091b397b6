package dev.thalweg.e2e.demo;

import static com.microsoft.playwright.assertions.PlaywrightAssertions.assertThat;
import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import com.microsoft.playwright.Browser.NewContextOptions;
import com.microsoft.playwright.Page;
import com.microsoft.playwright.Route;
import dev.thalweg.e2e.support.DemoPage;
import dev.thalweg.e2e.support.StaticServer;
import dev.thalweg.e2e.support.TestBrowser;
import dev.thalweg.testkit.process.ProcessCommand;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.io.TempDir;

/** What docs/embed-demo.md promises to those who put the demo on their site, and the messages when it cannot start. */
@Tag("slow")
class HostingIT {
    private static final Path ROOT = Path.of(System.getProperty("thalweg.root"));
    private static final Path SITE = ROOT.resolve("web/target/site");
    private static final int WIDEST = 1600;
    private static final int WIDTH_STEP = 100;

    @RegisterExtension
    final TestBrowser browser = new TestBrowser();

    @Test
    void anIframeWithTheDocumentedHeightShowsTheWholeDemo() throws IOException {
        String manual = Files.readString(ROOT.resolve("docs/embed-demo.md"));
        List<MatchResult> rows = Pattern.compile("\\| from (\\d+) px \\| (\\d+) px \\| (\\d+) px \\|").matcher(manual)
                .results().toList();
        List<String> structures = Pattern.compile("`([a-z0-9-]+)`")
                .matcher(manual.replaceFirst("(?s).*separated by spaces:([^|]*).*", "$1")).results()
                .map(found -> found.group(1)).toList();
        assertThat(rows).hasSizeGreaterThan(2);
        assertThat(structures).hasSize(18);
        Page page = browser.blank(new NewContextOptions());
        DemoPage demo = browser.demo(page, "[data-rig]");
        Map<String, Integer> tooHigh = new TreeMap<>();
        for (String structure : structures) {
            page.navigate(browser.server().address("/embed.html?latency=0&structure=" + structure));
            measure(demo, rows, 2, tooHigh);
        }
        page.navigate(browser.server().address("/embed.html?latency=0&structure=" + String.join("+", structures)));
        for (String structure : structures) {
            measure(demo.pick(structure), rows, 3, tooHigh);
        }
        assertThat(tooHigh).isEmpty();
    }

    /* Notes the heights after a race that exceed a column of the table. */
    private static void measure(DemoPage demo, List<MatchResult> rows, int column, Map<String, Integer> tooHigh) {
        demo.converges();
        demo.race();
        demo.converges();
        int end = WIDEST;
        for (MatchResult row : rows) {
            int from = Integer.parseInt(row.group(1));
            int height = Integer.parseInt(row.group(column));
            for (int width = from; width < end + WIDTH_STEP; width += WIDTH_STEP) {
                demo.page().setViewportSize(Math.min(width, end), height);
                int needed = (int) demo.page().evaluate("document.documentElement.scrollHeight");
                if (needed > height) {
                    tooHigh.merge(height + " px at the width " + Math.min(width, end), needed, Math::max);
                }
            }
            end = from - 1;
        }
    }

    @Test
    @Timeout(value = 10, unit = TimeUnit.MINUTES)
    void theManualWorksBelowThePathForWhichItWasBuilt(@TempDir Path host) throws IOException {
        assumeTrue(Files.exists(SITE.resolve("docs/index.html")), "the site was built without npm");
        browser.expect("40[45].* at .*/api/demo/token");
        Path copy = host.resolve("demo");
        try (Stream<Path> files = Files.walk(SITE)) {
            for (Path file : files.toList()) {
                Files.copy(file, copy.resolve(SITE.relativize(file)));
            }
        }
        ProcessCommand.of(ROOT.resolve("docs/build").toString(), copy.resolve("docs").toString(), "/demo")
                .limit(Duration.ofMinutes(9)).run();
        try (StaticServer server = StaticServer.of(host)) {
            Page page = browser.blank(new NewContextOptions().setViewportSize(1280, 900));
            List<String> requested = new ArrayList<>();
            page.onRequest(request -> requested.add(request.url()));
            page.navigate(server.address("/demo/docs.html?page=concepts"));
            assertThat(page.locator("h1")).containsText("Concepts");
            page.locator(".vp-doc a[href*='data/maps']").first().click();
            page.locator(".demo").scrollIntoViewIfNeeded();
            browser.demo(page, "[data-rig]").converges();
            assertThat(page).hasURL(Pattern.compile("/demo/docs/data/maps\\.html"));
            assertThat(page.locator(".VPNavBarMenu a").first().evaluate("link => link.href"))
                    .isEqualTo(server.address("/demo/"));
            assertThat(requested).allMatch(url -> url.startsWith(server.address("/demo/")) || url.startsWith("data:"));
        }
    }

    @Test
    void aPageOfTheManualNeedsNoExtension() {
        assumeTrue(Files.exists(SITE.resolve("docs/index.html")), "the site was built without npm");
        Page page = browser.visit(browser.server().address("/docs/forms"), new NewContextOptions());
        page.waitForFunction("document.querySelector('#app').__vue_app__");
        assertThat(page.locator("h1")).containsText("Forms");
    }

    @Test
    void theManualHasAPageForAWrongAddress() {
        assumeTrue(Files.exists(SITE.resolve("docs/index.html")), "the site was built without npm");
        browser.expect("404");
        Page page = browser.blank(new NewContextOptions());
        assertThat(page.navigate(browser.server().address("/docs/data/nothing.html")).status()).isEqualTo(404);
        assertThat(page.locator("h1")).hasText("PAGE NOT FOUND");
    }

    @Test
    void aPhoneHasReadableTablesAndDemosThatFollowTheSchemeOfTheManual() {
        assumeTrue(Files.exists(SITE.resolve("docs/index.html")), "the site was built without npm");
        Page page = browser.visit(browser.server().address("/docs/embed-demo.html"),
                new NewContextOptions().setViewportSize(390, 844));
        assertThat(page.locator(".vp-doc td").all()).isNotEmpty()
                .allSatisfy(cell -> assertThat(cell.boundingBox().width).isGreaterThan(150));

        page.navigate(browser.server().address("/docs/data/maps.html"));
        page.locator(".demo").scrollIntoViewIfNeeded();
        assertThat(page.locator("[data-rig]")).hasCSS("background-color", "rgb(255, 255, 255)");
        page.locator(".VPSwitchAppearance").first().dispatchEvent("click");
        assertThat(page.locator("[data-rig]")).hasCSS("background-color", "rgb(18, 24, 30)");

        page.navigate(browser.server().address("/docs/elements.html"));
        page.locator(".demo").first().scrollIntoViewIfNeeded();
        assertThat(page.locator(".demo iframe").first().contentFrame().locator("body"))
                .hasCSS("background-color", "rgb(22, 24, 29)");
    }

    @Test
    void anInvalidOptionIsNamed() {
        browser.expect("must be .*, was");
        Page page = browser.blank(new NewContextOptions());
        Map.of("structure=map+conter", "matrix, was \"conter\".",
                "latency=500ms", "latency must be a number of milliseconds from 0 to 2000, was \"500ms\".",
                "document=flood+plan", "without spaces and any of /\\?#%, was \"flood plan\".",
                "clients=4", "clients must be 2 or 3, was \"4\".",
                "target=wasm", "target must be js or wasm-gc, was \"wasm\".").forEach((query, message) -> {
                    page.navigate(browser.server().address("/embed.html?" + query));
                    assertThat(page.locator("[role=alert]")).containsText(message);
                });
        page.navigate(browser.server().address("/?latency=2001"));
        assertThat(page.locator(".stamp")).containsText("from 0 to 2000, was \"2001\".");
    }

    @Test
    void thePageSaysThatItsProgramIsBeingCompiled() {
        browser.expect("404.* at .*/app/thalweg\\.js");
        Page page = browser.blank(new NewContextOptions());
        AtomicBoolean compiled = new AtomicBoolean();
        page.route("**/app/compiling.json", route -> route.fulfill(new Route.FulfillOptions().setBody("{}")));
        page.route("**/app/thalweg.js*", route -> {
            if (compiled.get()) {
                route.resume();
            } else {
                route.fulfill(new Route.FulfillOptions().setStatus(404));
            }
        });
        page.navigate(browser.server().address("/?latency=0&target=js"));
        assertThat(page.locator(".stamp")).containsText("still being compiled");
        compiled.set(true);
        DemoPage demo = browser.demo(page, "[data-rig]");
        assertThat(demo.converges().target()).isEqualTo("js");

        browser.expect("ERR_FAILED");
        page.route("**/api/demo/jvm-client", Route::abort);
        demo.startJvmClient();
        demo.convergesWithResult("The server started no Java client: the server does not respond.");
    }
}
