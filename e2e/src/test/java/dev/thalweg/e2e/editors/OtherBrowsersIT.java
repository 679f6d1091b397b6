package dev.thalweg.e2e.editors;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import dev.thalweg.e2e.support.EditorPages;
import dev.thalweg.e2e.support.Samples;
import dev.thalweg.e2e.support.ServiceProcess;
import dev.thalweg.e2e.support.StaticServer;
import dev.thalweg.testkit.process.ChildProcess;
import dev.thalweg.testkit.process.ProcessCommand;
import java.io.File;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Editors, forms and stores in the installed Firefox and WebKit. Playwright controls only its own builds of these. */
@Tag("deep")
class OtherBrowsersIT {
    @ParameterizedTest
    @ValueSource(strings = {"geckodriver", "WebKitWebDriver"})
    void editorsFormsAndStoresWork(String program, @TempDir Path data) throws Exception {
        for (String needed : List.of("xvfb-run", program)) {
            assumeTrue(Stream.of(System.getenv("PATH").split(File.pathSeparator))
                    .anyMatch(folder -> Files.isExecutable(Path.of(folder, needed))), needed + " is not installed");
        }
        int port = ChildProcess.freePort();
        try (StaticServer pages = EditorPages.serve("browsers");
                ServiceProcess service = ServiceProcess.start(data);
                ChildProcess driver = ProcessCommand.of("xvfb-run", "-a", program, "--port=" + port).start()) {
            driver.awaitPort(port);
            String output = ProcessCommand
                    .of("node", "browsers.test.mjs", "http://127.0.0.1:" + port, pages.address("/browsers.html"),
                            service.address(""))
                    .folder(Samples.install("e2e/editors")).limit(Duration.ofMinutes(10)).run();
            assertThat(output).contains("fail 0");
        }
    }
}
