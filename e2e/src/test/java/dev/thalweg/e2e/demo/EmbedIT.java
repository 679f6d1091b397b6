package dev.thalweg.e2e.demo;

import static org.assertj.core.api.Assertions.assertThat;

import com.microsoft.playwright.Browser;
import com.microsoft.playwright.Page;
import dev.thalweg.e2e.support.DemoPage;
import dev.thalweg.e2e.support.OneTarget;
import dev.thalweg.e2e.support.ResettingProxy;
import dev.thalweg.e2e.support.Snapshot;
import dev.thalweg.e2e.support.StaticServer;
import dev.thalweg.e2e.support.TestBrowser;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The custom element in a page with another origin, and the demo in an iframe. */
class EmbedIT {
    private static StaticServer host;

    @RegisterExtension
    final TestBrowser browser = new TestBrowser();

    @BeforeAll
    static void start() throws IOException {
        host = StaticServer.of(Path.of(System.getProperty("thalweg.root"), "web", "sample-host"));
    }

    @AfterAll
    static void stop() {
        host.close();
    }

    @ParameterizedTest
    @OneTarget("wasm-gc")
    void twoElementsInOnePageAreIndependent(String target) {
        Page page = visit(target);
        DemoPage wide = browser.demo(page, "#wide [data-rig]");
        DemoPage narrow = browser.demo(page, "#narrow [data-rig]");
        assertThat(wide.converges(Map.of("sandbags-placed", "120")).target()).isEqualTo(target);
        narrow.converges(Map.of("north-levee", "free"));
        assertThat(narrow.root().locator("[data-pick]").all()).extracting(cell -> cell.getAttribute("data-pick"))
                .containsExactly("claims", "map");
        assertThat(wide.root().locator("[data-pick]").count()).as("one structure needs no picker").isZero();

        wide.latency(0);
        narrow.latency(0);
        wide.race();
        Snapshot raced = wide.converges(Map.of("sandbags-placed", "128"));
        narrow.client("a").row("north-levee").claim();
        narrow.converges(Map.of("north-levee", "A"));
        assertThat(wide.converges(Map.of("sandbags-placed", "128")).digests()).isEqualTo(raced.digests());
        wide.shows(shown -> assertThat(page.locator("#heard li").allInnerTexts())
                .anyMatch(line -> line.matches("wide: thalweg-converged at \\d+"))
                .anyMatch(line -> line.matches("narrow: thalweg-converged at \\d+"))
                .noneMatch(line -> line.contains("diverged")));

        assertThat(page.evaluate("getComputedStyle(document.querySelector('h1')).fontFamily")).asString()
                .as("the host's own type").startsWith("Georgia");
        assertThat(wide.root().evaluate("shown => getComputedStyle(shown).color")).as("the host's ink")
                .isEqualTo("rgb(32, 38, 30)");
        assertThat(page.evaluate("document.documentElement.scrollWidth <= innerWidth")).as("fits").isEqualTo(true);
        wide.pageScreenshot("embed-" + target);

        page.evaluate("document.querySelector('#wide').remove()");
        narrow.client("a").row("north-levee").claim();
        narrow.converges(Map.of("north-levee", "free"));
    }

    @ParameterizedTest
    @OneTarget("js")
    @Tag("slow")
    void anElementJoinsADocumentOfAServerElsewhere(String target) {
        DemoPage demo = browser.open("target=" + target, "");
        demo.converges();
        demo.pick("counter");
        Page page = visit(target);
        page.evaluate("""
                attributes => {
                  const element = document.createElement("thalweg-demo");
                  element.id = "joined";
                  for (const [name, value] of Object.entries(attributes)) element.setAttribute(name, value);
                  document.body.append(element);
                }""", Map.of("structure", "counter", "server", browser.server().address("").replace("http:", "ws:"),
                "document", demo.documentId(), "latency", "0", "clients", "3"));
        DemoPage joined = browser.demo(page, "#joined [data-rig]");
        assertThat(joined.converges(Map.of("sandbags-placed", "120")).clients()).containsOnlyKeys("a", "b", "c");
        joined.client("c").row("sandbags-placed").increment();
        demo.client("a").row("sandbags-placed").increment();
        List<String> digests = demo.converges(Map.of("sandbags-placed", "122")).digests();
        assertThat(joined.converges(Map.of("sandbags-placed", "122")).digests()).isEqualTo(digests);
    }

    @ParameterizedTest
    @OneTarget("wasm-gc")
    @Tag("slow")
    void anIframeShowsOneStructure(String target) {
        Page page = visit(target);
        page.evaluate("""
                address => {
                  const frame = document.createElement("iframe");
                  frame.title = "Posts";
                  frame.src = address;
                  document.body.append(frame);
                }""", browser.server().address("/embed.html?structure=claims&latency=0&target=" + target));
        DemoPage framed = browser.demo(page, page.frameLocator("iframe").locator("[data-rig]"));
        framed.converges(Map.of("north-levee", "free"));
        framed.client("b").row("north-levee").claim();
        assertThat(framed.converges(Map.of("north-levee", "B")).target()).isEqualTo(target);
    }

    @ParameterizedTest
    @ValueSource(strings = {"js", "wasm-gc"})
    @Tag("slow")
    void anElementWaitsForItsServerAndThenShowsTheNamedDocument(String target) throws IOException {
        browser.expect("ERR_(CONNECTION|EMPTY|SOCKET)");
        DemoPage first = browser.open("target=js", "");
        first.converges();
        first.client("a").row("low-ford").increment();
        first.converges(Map.of("low-ford", "43"));
        try (ResettingProxy proxy = new ResettingProxy(browser.server().port())) {
            proxy.refuse(true);
            Page page = browser.blank(new Browser.NewContextOptions());
            page.addInitScript("""
                    window.converged = new Set();
                    addEventListener("thalweg-converged", ({ detail }) => converged.add(detail.document));""");
            page.navigate(browser.server().address("/embed.html?structure=map&latency=0&target=" + target + "&server="
                    + proxy.url() + "&document=" + first.documentId()));
            DemoPage demo = browser.demo(page, "[data-rig]");
            demo.shows(shown -> {
                assertThat(shown.stamp()).startsWith("Server not reached");
                assertThat(shown.said()).startsWith("Waiting for " + proxy.url());
                assertThat(shown.client("a").rows()).isEmpty();
            });
            assertThat(page.evaluate("[...converged]")).isEqualTo(List.of());

            proxy.refuse(false);
            demo.converges(Map.of("low-ford", "43"));
            assertThat(page.evaluate("[...converged]")).isEqualTo(List.of(first.documentId()));
            page.close();
        }
    }

    private Page visit(String target) {
        return browser.visit(host.address("/index.html?target=" + target + "&site=" + browser.server().address("/")),
                new Browser.NewContextOptions().setViewportSize(1100, 900));
    }
}
