package dev.thalweg.e2e.module;

import static org.assertj.core.api.Assertions.assertThat;

import com.microsoft.playwright.Browser;
import com.microsoft.playwright.Page;
import com.microsoft.playwright.Route;
import dev.thalweg.e2e.support.Samples;
import dev.thalweg.e2e.support.StaticServer;
import dev.thalweg.e2e.support.TestBrowser;
import dev.thalweg.testkit.process.ProcessCommand;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The bundled modules of the WebJar, and its import map. */
@Tag("interop")
class WebJarIT {
    private static final Path PROJECT = Path.of(System.getProperty("thalweg.root"), "integrations/webjar");

    @RegisterExtension
    final TestBrowser browser = new TestBrowser();

    private final List<String> modules = new ArrayList<>();
    private StaticServer server;

    @BeforeEach
    void start() throws IOException {
        // The WebJar is empty without these packages.
        Samples.install("integrations/js");
        server = StaticServer.of(PROJECT.resolve("target/classes/META-INF/resources"));
    }

    @AfterEach
    void stop() {
        if (server != null) {
            server.close();
        }
    }

    private Page open(String attributes, String module) {
        Page page = browser.blank(new Browser.NewContextOptions());
        page.onRequest(request -> {
            if (request.url().matches(".*/thalweg/\\p{XDigit}{16}/.*\\.js")) {
                modules.add(request.url());
            }
        });
        page.route("**/page", route -> route.fulfill(new Route.FulfillOptions().setContentType("text/html").setBody("""
                <!doctype html><script src="webjars/thalweg/importmap.js" %s></script>
                <script type="module">%s</script>""".formatted(attributes, module))));
        page.navigate(server.address("/page"));
        return page;
    }

    @Test
    void theFilesMatchTheNpmPackage() throws IOException {
        assertThat(ProcessCommand.of("node", "--test", "--test-reporter=tap", "test/files.test.mjs").folder(PROJECT)
                .limit(Duration.ofMinutes(4)).run()).contains("# fail 0").doesNotContain("# pass 0");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            app backend forms                                   | 7  | ''
            app backend editor                                  | 6  | editor
            elements                                            | 7  | history people status threads
            inbox                                               | 2  | inbox
            comments comments/internal suggestions stores       | 20 | ''
            images quill peers testing wasm local               | 20 | ''
            """)
    void aPagePreloadsFewFilesAndGetsOnlyItsElements(String subpaths, int mostFiles, String elements) {
        Page page = open("", subpaths.replaceAll("\\S+", "import 'thalweg/$0';") + "window.loaded = true;");
        page.waitForFunction("window.loaded");

        assertThat(modules).hasSizeLessThanOrEqualTo(mostFiles).containsExactlyInAnyOrder(page
                .evaluate("[...document.querySelectorAll('link[rel=modulepreload]')].map(({ href }) => href).join()")
                .toString().split(","));
        assertThat(page.evaluate("""
                ["document", "editor", "history", "inbox", "people", "status", "threads"]
                    .filter((name) => customElements.get(`thalweg-${name}`)).join(" ")""")).isEqualTo(elements);
    }

    @Test
    void theImportMapHasTheReleasedNamesAndThoseOfThePage() {
        Page page = open("data-imports='{\"vue\": \"/vue.js\"}' data-preload='thalweg/backend'", "");

        assertThat(
                page.evaluate("Object.keys(JSON.parse(document.querySelector('[type=importmap]').text).imports).join()")
                        .toString().split(","))
                .contains("thalweg", "vue").contains("""
                        app full local react testing codemirror quill wasm peers backend prosemirror tiptap comments
                        comments/prosemirror comments/internal comments/tiptap comments/react comments/vue comments/angular
                        images images/prosemirror images/tiptap elements editor stores forms angular angular/forms suggestions
                        suggestions/prosemirror suggestions/tiptap suggestions/react suggestions/vue suggestions/angular
                        word/tiptap vue""".replaceAll("\\S+", "thalweg/$0").split("\\s"));
        assertThat(page.locator("link[rel=modulepreload][href$='/backend/index.js']").count()).isOne();
    }

    @Test
    void subpathsShareTheirStateAndFindTheirFiles() {
        assertThat(open("", "").evaluate("""
                async () => {
                    const { messages } = await import("thalweg/elements");
                    const before = "editorKeys" in messages.en;
                    await import("thalweg/editor");
                    const functions = await (await import("thalweg/wasm")).load();
                    return [before, "editorKeys" in messages.en, typeof functions.create_doc].join();
                }""")).isEqualTo("false,true,function");
    }
}
