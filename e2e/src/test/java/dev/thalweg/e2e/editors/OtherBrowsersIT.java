package dev.thalweg.e2e.editors;

import static org.assertj.core.api.Assertions.assertThat;

import dev.thalweg.e2e.support.EditorPages;
import dev.thalweg.e2e.support.Samples;
import dev.thalweg.e2e.support.ServiceProcess;
import dev.thalweg.e2e.support.StaticServer;
import dev.thalweg.e2e.support.WebDriver;
import dev.thalweg.testkit.process.ProcessCommand;
import java.nio.file.Path;
import java.time.Duration;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Editors, forms and stores in the installed Firefox and WebKit. */
@Tag("deep")
class OtherBrowsersIT {
    @ParameterizedTest
    @ValueSource(strings = {"geckodriver", "WebKitWebDriver"})
    void editorsFormsAndStoresWork(String program, @TempDir Path data) throws Exception {
        try (WebDriver driver = WebDriver.start(program);
                StaticServer pages = EditorPages.serve("browsers");
                ServiceProcess service = ServiceProcess.start(data)) {
            String output = ProcessCommand
                    .of("node", "browsers.test.mjs", driver.address(), pages.address("/browsers.html"),
                            service.address(""))
                    .folder(Samples.install("e2e/editors")).limit(Duration.ofMinutes(10)).run();
            assertThat(output).contains("fail 0");
        }
    }
}
