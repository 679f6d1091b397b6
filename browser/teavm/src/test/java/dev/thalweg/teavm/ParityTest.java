package dev.thalweg.teavm;

import static org.assertj.core.api.Assertions.assertThat;

import com.microsoft.playwright.BrowserContext;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.example.pages.More;
import org.example.pages.Parity;
import org.example.pages.Programs;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Programs print the same lines on the JVM, as JavaScript and as WebAssembly. */
@Tag("slow")
class ParityTest {
    @AutoClose
    private static Site site;

    @BeforeAll
    static void start() throws Exception {
        site = new Site();
    }

    @ParameterizedTest
    @ValueSource(strings = {"js", "wasm"})
    void recordsCodecsAndTheServiceInMemory(String target) {
        List<String> expected = new ArrayList<>();
        Parity.main(expected::add);
        assertThat(expected).contains("round trip: true", "equal: true", "after it: y true",
                "division throws java.lang.ArithmeticException: / by zero");
        assertPrints(expected, target, "parity");
    }

    @ParameterizedTest
    @ValueSource(strings = {"js", "wasm"})
    void draftsVersionsCommentsAttachmentsAndTexts(String target, @TempDir Path store) {
        List<String> expected = new ArrayList<>();
        More.main(site.service.address(), store.toString(), expected::add);
        assertThat(expected).contains("read Order[article=Sand, amount=7]", "restored Order[article=Sand, amount=1]",
                "text local first", "stored text on the device");
        assertPrints(expected, target, "more", site.service.address(), "more");
    }

    private static void assertPrints(List<String> expected, String target, String... arguments) {
        try (BrowserContext device = site.device()) {
            Site.Tab tab = site.open(device, Programs.class, target, arguments);
            tab.line("end");
            // Chromium reports each request for a document that does not exist yet.
            assertThat(tab.lines().stream().filter(line -> !line.equals("end") && !line.startsWith("Failed to load")))
                    .containsExactlyElementsOf(expected);
            assertThat(tab.page().evaluate("performance.getEntriesByType('resource').map(each => each.name).join()"))
                    .asString().contains("Programs." + target)
                    .doesNotContain(target.equals("js") ? "wasm" : "Programs.js");
        }
    }
}
