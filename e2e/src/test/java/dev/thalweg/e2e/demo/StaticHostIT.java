package dev.thalweg.e2e.demo;

import static org.assertj.core.api.Assertions.assertThat;

import com.microsoft.playwright.Browser;
import dev.thalweg.e2e.support.DemoPage;
import dev.thalweg.e2e.support.OneTarget;
import dev.thalweg.e2e.support.StaticServer;
import dev.thalweg.e2e.support.TestBrowser;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.params.ParameterizedTest;

/** The complete site on a server for static files. */
class StaticHostIT {
    private static final Path SITE = Path.of(System.getProperty("thalweg.root"), "web", "target", "site");

    @RegisterExtension
    final TestBrowser browser = new TestBrowser();

    @ParameterizedTest
    @OneTarget("wasm-gc")
    void thePageSequencesLocallyWithoutAService(String target) throws IOException {
        browser.expect("40[45].* at .*/api/demo/token");
        try (StaticServer host = StaticServer.of(SITE)) {
            DemoPage demo = browser.demo(browser.visit(host.address("/index.html?latency=0&target=" + target),
                    new Browser.NewContextOptions()), "[data-rig]");
            assertThat(demo.converges().target()).isEqualTo(target);
            assertThat(demo.root().innerText()).contains("no server: ordering in this page");
            assertThat(demo.page().locator(".about").innerText()).contains("without a server")
                    .doesNotContain("WebSocket");
            assertThat(demo.control("jvm").isVisible()).as("no server, no client on its JVM").isFalse();

            demo.pick("counter");
            demo.client("b").toggleLink();
            demo.race();
            demo.shows(shown -> assertThat(shown.stamp()).isEqualTo("Link cut — B, 1 to resubmit"));
            demo.client("b").toggleLink();
            demo.converges(Map.of("sandbags-placed", "128"));
            demo.summarize();
            demo.convergesWithResult("Summary written");
            demo.reload();
            demo.convergesWithResult("Client B reloads");
            demo.pageScreenshot("static-host-" + target);
        }
    }

    @Test
    @Tag("slow")
    void aNamedDocumentIsSaidToNeedAServer() throws IOException {
        browser.expect("40[45].* at .*/api/demo/token");
        try (StaticServer host = StaticServer.of(SITE)) {
            browser.demo(browser.visit(host.address("/embed.html?structure=map&document=handbook&target=js"),
                    new Browser.NewContextOptions()), "[data-rig]")
                    .convergesWithResult("The document handbook needs a server. This is a new one in the page.");
        }
    }

    @Test
    @Tag("slow")
    void theServicesPageCanSequenceLocally() {
        DemoPage demo = browser.open("loopback", "");
        demo.pick("counter");
        demo.race();
        demo.converges(Map.of("sandbags-placed", "128"));
        assertThat(demo.root().innerText()).contains("no server: ordering in this page");
    }

    @Test
    @Tag("slow")
    void aStrictContentSecurityPolicyGetsJavaScript() throws IOException {
        browser.expect("Content Security Policy");
        browser.expect("40[45].* at .*/api/demo/token");
        try (StaticServer host = StaticServer.of(SITE, Map.of("Content-Security-Policy",
                "default-src 'self'; script-src 'self'; style-src 'self' 'unsafe-inline'; object-src 'none'"))) {
            DemoPage demo = browser.demo(browser.visit(host.address("/index.html?latency=0"),
                    new Browser.NewContextOptions()), "[data-rig]");
            assertThat(demo.converges().target()).isEqualTo("js");
            demo.pick("counter");
            demo.race();
            demo.converges(Map.of("sandbags-placed", "128"));
            assertThat(browser.console()).anyMatch(line -> line.contains("WebAssembly could not start"));
        }
    }
}
