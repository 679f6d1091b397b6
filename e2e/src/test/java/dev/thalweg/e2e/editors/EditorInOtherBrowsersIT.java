package dev.thalweg.e2e.editors;

import dev.thalweg.e2e.support.BrowserControl;
import dev.thalweg.e2e.support.WebDriver;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The main one of the {@link EditorScenarios} in Firefox and WebKit. The deep run plays all of them there. */
@Tag("interop")
class EditorInOtherBrowsersIT {
    @BeforeAll
    static void start() throws Exception {
        EditorScenarios.startService();
    }

    @AfterAll
    static void stop() throws Exception {
        EditorScenarios.stopService();
    }

    @ParameterizedTest
    @ValueSource(strings = {"geckodriver", "WebKitWebDriver"})
    void aUserWritesFormatsLinksAndMovesText(String program) throws Exception {
        try (WebDriver driver = WebDriver.start(program)) {
            EditorScenarios scenarios = new EditorScenarios() {
                @Override
                BrowserControl browser() {
                    return driver;
                }
            };
            scenarios.aUserWritesFormatsLinksAndMovesText();
            scenarios.leave();
        }
    }
}
