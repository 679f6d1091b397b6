package dev.thalweg.e2e.manual;

import static com.microsoft.playwright.assertions.PlaywrightAssertions.assertThat;
import static org.assertj.core.api.Assertions.assertThat;

import com.microsoft.playwright.Browser;
import com.microsoft.playwright.Locator;
import com.microsoft.playwright.Page;
import com.microsoft.playwright.options.ColorScheme;
import dev.thalweg.e2e.support.DemoPage;
import dev.thalweg.e2e.support.PathProxy;
import dev.thalweg.e2e.support.Samples;
import dev.thalweg.e2e.support.StaticServer;
import dev.thalweg.e2e.support.TestBrowser;
import dev.thalweg.testkit.process.ProcessCommand;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Map;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/**
 * The demo in a page of a VitePress site ({@code e2e/handbook}) with another origin. A proxy serves the demo below a
 * path.
 */
@Tag("interop")
@Tag("deep")
class VitePressIT {
    private static final Path BUILT = TestBrowser.output().resolve("handbook");
    /* VitePress has margins of 24 px on a narrow screen. */
    private static final int COLUMN = 640;
    private static final int SCREEN = COLUMN + 48;

    private static PathProxy proxy;
    private static StaticServer host;

    @RegisterExtension
    final TestBrowser browser = new TestBrowser();

    @BeforeAll
    static void build() throws IOException {
        Path project = Samples.install("e2e/handbook");
        proxy = new PathProxy(new TestBrowser().server().port());
        ProcessCommand.of("node_modules/.bin/vitepress", "build", "--outDir", BUILT.toString()).folder(project)
                .environment(Map.of("THALWEG_DEMO", proxy.address())).run();
        host = StaticServer.of(BUILT);
    }

    @AfterAll
    static void stop() throws IOException {
        if (host != null) {
            host.close();
        }
        if (proxy != null) {
            proxy.close();
        }
    }

    @ParameterizedTest
    @EnumSource(names = {"LIGHT", "DARK"})
    void theDemoRunsInADocumentationSiteAndLeavesNoSocketBehind(ColorScheme scheme) {
        Page page = browser.visit(host.address("/index.html"),
                new Browser.NewContextOptions().setViewportSize(SCREEN, 900).setColorScheme(scheme));
        page.locator("main >> text=Counting sandbags").click();
        DemoPage demo = browser.demo(page, "thalweg-demo [data-rig]");
        demo.converges(Map.of("sandbags-placed", "120"));
        demo.race();
        demo.converges(Map.of("sandbags-placed", "128"));
        assertThat(proxy.webSockets()).as("a socket for each client").isEqualTo(2);
        assertSideBySide(demo);
        boolean dark = (boolean) demo.root().evaluate("""
                shown => {
                  const lightness = color => {
                    const canvas = new OffscreenCanvas(1, 1).getContext("2d");
                    canvas.fillStyle = color;
                    canvas.fillRect(0, 0, 1, 1);
                    return canvas.getImageData(0, 0, 1, 1).data[1];
                  };
                  const style = getComputedStyle(shown);
                  return lightness(style.backgroundColor) < lightness(style.color);
                }""");
        assertThat(dark).as("light text on a dark ground").isEqualTo(scheme == ColorScheme.DARK);
        demo.pageScreenshot("vitepress-" + scheme);

        page.locator("main >> text=Back to the handbook").click();
        assertThat(page.locator("thalweg-demo")).hasCount(0);
        assertSockets(0);
        page.goBack();
        demo.converges(Map.of("sandbags-placed", "120"));
        assertSockets(2);

        // Hydration and tabs move elements. A moved demo continues to work, and another is moved and removed while it
        // loads.
        demo.race();
        demo.converges(Map.of("sandbags-placed", "128"));
        page.evaluate("""
                () => {
                  const demo = document.querySelector("thalweg-demo");
                  const place = demo.parentElement;
                  const other = demo.cloneNode();
                  place.append(demo, other);
                  setTimeout(() => place.prepend(other));
                  setTimeout(() => other.remove(), 20);
                }""");
        assertThat(page.locator("thalweg-demo")).hasCount(1);
        demo.converges(Map.of("sandbags-placed", "128"));
        assertSockets(2);
        page.evaluate("document.querySelector('thalweg-demo').remove()");
        assertSockets(0);
    }

    private static void assertSockets(int expected) {
        Awaitility.await("open sockets").atMost(Duration.ofSeconds(20)).pollInterval(Duration.ofMillis(50))
                .untilAsserted(() -> assertThat(proxy.webSockets()).isEqualTo(expected));
    }

    private static void assertSideBySide(DemoPage demo) {
        Locator a = demo.client("a").root();
        Locator b = demo.client("b").root();
        assertThat(demo.root().boundingBox().width).isEqualTo(COLUMN);
        assertThat(a.boundingBox().y).as("both clients are visible together").isEqualTo(b.boundingBox().y);
    }
}
