package dev.thalweg.e2e.manual;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import com.microsoft.playwright.Browser;
import com.microsoft.playwright.Locator;
import com.microsoft.playwright.Page;
import com.microsoft.playwright.assertions.PlaywrightAssertions;
import dev.thalweg.e2e.support.Axe;
import dev.thalweg.e2e.support.DemoPage;
import dev.thalweg.e2e.support.StaticServer;
import dev.thalweg.e2e.support.TestBrowser;
import dev.thalweg.json.JsonObject;
import dev.thalweg.json.JsonValue;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.regex.Pattern;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/** The documentation site in a browser: its pages, links and demos, in the window of a desktop and of a phone. */
@Tag("interop")
class DocumentationSiteIT {
    private static final Path SITE = Path.of(System.getProperty("thalweg.root"), "web", "target", "site");
    private static final int[][] WINDOWS = {{1280, 900}, {390, 844}};
    private static final Pattern EXTERNAL = Pattern.compile("https://[a-z0-9.-]+\\.[a-z]+(/\\S*)?");
    /** Returns the anchors of a page and its links, as absolute addresses. */
    private static final String CONTENT = """
            () => ({
              anchors: [...document.querySelectorAll("[id]")].map(({ id }) => id),
              links: [...new Set([...document.querySelectorAll("a[href]")].map(({ href }) => href))],
            })""";

    /** Returns the beginning of each block of code that has to be scrolled sideways, or has no box. */
    private static final String UNREADABLE_CODE = """
            () => [...document.querySelectorAll(".vp-doc pre:not(.diagram)")]
              .filter((code) => code.scrollWidth > code.clientWidth || !code.closest("[class*=language-]"))
              .map((code) => code.textContent.slice(0, 40))""";

    /** Follows a link within the site, which loads only the content of the page. */
    private static final String FOLLOW = """
            async (path) => {
              const link = Object.assign(document.createElement("a"), { href: path });
              document.body.append(link);
              link.click();
              link.remove();
              const shown = "." + path.replace(/[./]+/g, "_").replace(/_html$/, "");
              while (!document.querySelector(shown)) {
                await new Promise((resolve) => setTimeout(resolve, 5));
              }
            }""";
    private static final String WITHOUT_LATENCY = """
            const create = Document.prototype.createElement;
            Document.prototype.createElement = function (name, ...others) {
              const element = create.call(this, name, ...others);
              if (name === "thalweg-demo") {
                element.setAttribute("latency", "0");
              }
              return element;
            };""";

    private static StaticServer host;

    @RegisterExtension
    final TestBrowser browser = new TestBrowser();

    @BeforeAll
    static void start() throws IOException {
        assumeTrue(Files.exists(SITE.resolve("docs/index.html")), "the site was built without npm");
        // With a cache, a page takes a third of the time.
        host = StaticServer.of(SITE, Map.of("Cache-Control", "max-age=600"));
    }

    @AfterAll
    static void stop() {
        if (host != null) {
            host.close();
        }
    }

    @Test
    void everyPageFitsItsWindowEveryLinkLeadsSomewhereAndEveryDemoConverges() throws Exception {
        browser.expect("40[45].* at .*/api/demo/token");
        Page page = browser.blank(new Browser.NewContextOptions());
        List<String> requested = new ArrayList<>();
        page.onRequest(request -> requested.add(request.url()));
        page.addInitScript(WITHOUT_LATENCY);
        Map<String, Set<String>> anchors = new HashMap<>();
        Map<String, String> links = new LinkedHashMap<>();
        Set<String> problems = new HashSet<>();
        Set<String> demos = new HashSet<>();
        Deque<String> waiting = new ArrayDeque<>(List.of("/docs/index.html"));
        while (!waiting.isEmpty()) {
            String path = waiting.remove();
            if (anchors.containsKey(path)) {
                continue;
            }
            // Every other page is opened in the window of a phone, and then seen in the other window as well.
            for (int i = 0; i < WINDOWS.length; i++) {
                int[] window = WINDOWS[(anchors.size() + i) % WINDOWS.length];
                page.setViewportSize(window[0], window[1]);
                if (i == 0) {
                    if (anchors.isEmpty()) {
                        page.navigate(host.address(path));
                    } else {
                        page.evaluate(FOLLOW, path);
                    }
                    page.locator(".demo").all().forEach(demo -> demos.addAll(demoConverges(page, demo)));
                }
                if (!(boolean) page.evaluate("document.documentElement.scrollWidth <= innerWidth")) {
                    problems.add(path + " is wider than a window of " + window[0] + " px");
                }
                if (window == WINDOWS[0]) {
                    ((List<?>) page.evaluate(UNREADABLE_CODE))
                            .forEach(code -> problems.add(path + " has code that is too wide or has no box: " + code));
                }
            }
            Map<?, ?> content = (Map<?, ?>) page.evaluate(CONTENT);
            Set<String> found = new HashSet<>();
            ((List<?>) content.get("anchors")).forEach(anchor -> found.add((String) anchor));
            anchors.put(path, found);
            for (Object each : (List<?>) content.get("links")) {
                String link = (String) each;
                if (links.putIfAbsent(link, path) == null && link.startsWith(host.address("/docs/"))
                        && !link.startsWith(host.address("/docs/api/"))) {
                    waiting.add(pathOf(link));
                }
            }
        }
        links.forEach((link, from) -> {
            if (!leadsSomewhere(link, anchors)) {
                problems.add(from + " has a link to " + link);
            }
        });
        assertThat(problems).isEmpty();
        assertThat(anchors).hasSizeGreaterThan(80);
        assertThat(demos).as("the data structures that have a demo").hasSizeGreaterThan(15);
        assertThat(requested).allMatch(url -> url.startsWith(host.address("/")) || url.startsWith("data:"));
    }

    @Test
    void everyEntryPointOfTheNpmPackageHasItsDeclarations() throws Exception {
        Page page = browser.blank(new Browser.NewContextOptions());
        List<String> shown = new ArrayList<>();
        for (String suffix : List.of("", "-full", "-local", "-integrations")) {
            page.navigate(host.address("/docs/javascript-api" + suffix + ".html"));
            shown.addAll(page.locator(".vp-doc :is(h1, h2) > code").allTextContents());
        }
        Path file = Path.of(System.getProperty("thalweg.root"), "package.json");
        JsonObject exports = ((JsonObject) JsonValue.parse(Files.readString(file))).object("exports");
        for (int i = 0; i < exports.size(); i++) {
            if (!exports.name(i).equals("./package.json")) {
                assertThat(shown).contains("thalweg" + exports.name(i).substring(1));
            }
        }

        // The entry point only re-exports this type, and its file has the comments of the members.
        assertThat(page.locator("#thalweg-editor + div code").textContent())
                .containsPattern("export interface EditorProperties \\{\\s+/\\*\\*")
                .contains("interface HTMLElementTagNameMap");
        // Another entry point uses this function, but none exports it.
        assertThat(page.locator(".vp-doc").textContent()).doesNotContain("function onColorsChanged", "#private");
    }

    /** Waits until a demo converges; returns the data structures that it shows. */
    private List<String> demoConverges(Page page, Locator demo) {
        demo.scrollIntoViewIfNeeded();
        if (demo.getAttribute("class").contains("java")) {
            Locator notes = demo.frameLocator("iframe").getByLabel("Notes");
            Locator urgent = demo.frameLocator("iframe").getByLabel("Sand is urgent");
            notes.nth(1).fill("By Friday");
            urgent.first().check();
            PlaywrightAssertions.assertThat(notes.first()).hasValue("By Friday");
            PlaywrightAssertions.assertThat(urgent.nth(1)).isChecked();
            return List.of("java");
        }
        if (demo.getAttribute("class").contains("panel")) {
            PlaywrightAssertions.assertThat(demo.frameLocator("iframe").locator("[data-state]").first())
                    .hasAttribute("data-state", Pattern.compile("alike|converged"));
            return List.of(demo.locator("iframe").getAttribute("src"));
        }
        browser.demo(page, demo.locator("[data-rig]")).converges();
        return List.of(demo.locator("thalweg-demo").getAttribute("structure").split(" "));
    }

    private static boolean leadsSomewhere(String link, Map<String, Set<String>> anchors) {
        if (!link.startsWith(host.address("/"))) {
            return EXTERNAL.matcher(link).matches();
        }
        String path = pathOf(link);
        String fragment = URI.create(link).getFragment();
        Set<String> known = anchors.get(path);
        return Files.isRegularFile(SITE.resolve(path.substring(1)))
                && (fragment == null || fragment.isEmpty() || known == null || known.contains(fragment));
    }

    private static String pathOf(String link) {
        String path = URI.create(link).getPath();
        return path.endsWith("/") ? path + "index.html" : path;
    }

    @Test
    void codeSidebarAndSearchAreAccessibleInBothColourSchemes() throws IOException {
        Page page = browser.visit(host.address("/docs/in-process.html"),
                new Browser.NewContextOptions().setViewportSize(1280, 900));
        Locator section = page.locator(".VPSidebar [role=button]").first();
        // The script of the site has started when the key has an effect.
        page.waitForFunction("document.querySelector('#app').__vue_app__");
        section.press("Enter");
        PlaywrightAssertions.assertThat(section).hasAttribute("aria-expanded", "false");
        // Colours would be measured during their transitions.
        page.addStyleTag(new Page.AddStyleTagOptions().setContent("* { transition: none !important; }"));
        Axe.findsNothingSerious(page, "light", "label-content-name-mismatch");
        page.locator(".VPNavBarAppearance button").click();
        PlaywrightAssertions.assertThat(page.locator("html.dark")).hasCount(1);
        Axe.findsNothingSerious(page, "dark");
    }

    @Test
    void theDemoPageOfTheServiceAndTheSiteLinkToEachOther() {
        DemoPage demo = browser.open("", "");
        demo.page().getByText("Documentation").first().click();
        PlaywrightAssertions.assertThat(demo.page()).hasURL(browser.server().address("/docs/"));
        PlaywrightAssertions.assertThat(demo.page().locator("h1")).hasText(Pattern.compile("Thalweg.*"));
        demo.page().locator(".demo").scrollIntoViewIfNeeded();
        Locator suggestion = demo.page().frameLocator(".demo iframe").locator("[data-client=b]")
                .getByLabel("Suggestion by Java");
        suggestion.waitFor();
        PlaywrightAssertions.assertThat(suggestion).containsText("Replace asap with at once");
        demo.page().screenshot(
                new Page.ScreenshotOptions().setPath(TestBrowser.output().resolve("screenshots/documentation.png")));

        demo.page().navigate(browser.server().address("/docs/data/maps.html"));
        demo.page().locator(".demo").scrollIntoViewIfNeeded();
        PlaywrightAssertions.assertThat(demo.page().locator("[data-rig] .station"))
                .containsText("server 127.0.0.1:" + browser.server().port());
        demo.page().locator(".VPNavBarMenu").getByText("Demo").click();
        PlaywrightAssertions.assertThat(demo.page().locator(".hero")).isVisible();

        Map.of("Tutorial", "tutorial.html", "Board sample", "sample-board.html", "All samples", "samples.html")
                .forEach((link, target) -> {
                    demo.page().navigate(browser.server().address("/?loopback"));
                    demo.page().locator(".hero").getByText(link).click();
                    PlaywrightAssertions.assertThat(demo.page()).hasURL(browser.server().address("/docs/" + target));
                });
    }
}
