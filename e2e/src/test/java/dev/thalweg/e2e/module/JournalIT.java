package dev.thalweg.e2e.module;

import static org.assertj.core.api.Assertions.assertThat;

import dev.thalweg.e2e.support.BrowserProgram;
import dev.thalweg.e2e.support.TestBrowser;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The journal in IndexedDB fulfils the contract of every journal. */
class JournalIT {
    @RegisterExtension
    final TestBrowser browser = new TestBrowser();

    @ParameterizedTest
    @ValueSource(strings = {"js", "wasm"})
    void doesWhatEveryJournalDoes(String target) {
        try (BrowserProgram program = browser.conformance(target)) {
            assertThat(program.ask("journal", "contract")).isEqualTo("39 hold");
        }
    }
}
