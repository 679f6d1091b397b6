package dev.thalweg.e2e.demo;

import static org.assertj.core.api.Assertions.assertThat;

import dev.thalweg.e2e.support.TestBrowser;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The compiled program loads in a browser on both targets. */
@Tag("smoke")
class BrowserTargetsIT {
    @RegisterExtension
    final TestBrowser browser = new TestBrowser();

    @ParameterizedTest
    @ValueSource(strings = {"js", "wasm"})
    void theDemoLoads(String target) {
        List<?> said = browser.program("site/app/thalweg", target).call("about", List.of(""));
        assertThat(said).hasSize(1).first().isEqualTo("Thalweg demo");
    }
}
