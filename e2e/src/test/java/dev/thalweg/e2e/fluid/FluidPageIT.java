package dev.thalweg.e2e.fluid;

import static org.assertj.core.api.Assertions.assertThat;

import com.microsoft.playwright.Browser;
import com.microsoft.playwright.Page;
import dev.thalweg.e2e.support.DocumentedProgram;
import dev.thalweg.e2e.support.Samples;
import dev.thalweg.e2e.support.StaticServer;
import dev.thalweg.e2e.support.TestBrowser;
import dev.thalweg.server.ServerOptions;
import dev.thalweg.server.ThalwegServer;
import dev.thalweg.server.auth.Tenants;
import dev.thalweg.server.storage.internal.MemoryStore;
import dev.thalweg.testkit.process.ProcessCommand;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.io.TempDir;

/** The Java program in {@code docs/fluid.md} edits the tree of a page that uses Fluid's own client. */
@Tag("interop")
class FluidPageIT {
    @RegisterExtension
    final TestBrowser browser = new TestBrowser();

    @Test
    void aShortProgramAddsANoteMovesItAndUndoesThat(@TempDir Path folder) throws Exception {
        DocumentedProgram program = DocumentedProgram.in("java").stream()
                .filter(each -> each.page().equals("fluid.md")).findFirst().orElseThrow();
        assertThat(program.text().lines()).hasSizeLessThanOrEqualTo(30);
        ProcessCommand.of(Samples.install("samples/tasks").resolve("node_modules/.bin/esbuild").toString(),
                "board-page.mjs", "--bundle", "--format=esm", "--log-level=warning",
                "--outfile=" + folder.resolve("page.js")).folder(Samples.install("e2e/stock")).run();
        Files.writeString(folder.resolve("page.html"), "<!doctype html><script type=module src=page.js></script>");

        try (ThalwegServer server = ThalwegServer.start(ServerOptions.DEFAULT.withAddress("127.0.0.1", 0)
                .withTenants(Tenants.of(Map.of("local", "VALUE_NOT_USED"))), new MemoryStore());
                StaticServer host = StaticServer.of(folder)) {
            Page page = browser.visit(host.address("/page.html?service=" + server.address()),
                    new Browser.NewContextOptions());
            page.waitForFunction("document.title !== ''");
            Path source = Files.writeString(folder.resolve("AddNote.java"), program.textFor(server.address()));

            ProcessCommand.java(List.of("-cp", System.getProperty("java.class.path"), source.toString(), page.title()))
                    .run();

            page.waitForFunction("/\\(Hello\\)\\s+Hello Later\\(\\)/.test(document.body.innerText)");
            assertThat(page.locator("p").allTextContents()).endsWith("Later(Hello)", "Hello Later()");
            // The page must not try to reconnect when the service stops.
            page.navigate("about:blank");
        }
    }
}
