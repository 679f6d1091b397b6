package dev.thalweg.e2e.samples;

import static com.microsoft.playwright.assertions.PlaywrightAssertions.assertThat;
import static org.assertj.core.api.Assertions.assertThat;

import com.microsoft.playwright.Browser;
import com.microsoft.playwright.Page;
import com.microsoft.playwright.options.AriaRole;
import dev.thalweg.e2e.module.SyncApiContract;
import dev.thalweg.e2e.support.SyncProcess;
import dev.thalweg.e2e.support.TestBrowser;
import dev.thalweg.eventgraph.RichText;
import dev.thalweg.jvm.InsecureTokenProvider;
import dev.thalweg.jvm.SharedDocument;
import dev.thalweg.jvm.ThalwegClient;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.io.TempDir;

/** The samples for Cloudflare and Deno: two browsers and a Java program edit one text. */
@Tag("interop")
class EdgeSamplesIT {
    @RegisterExtension
    final TestBrowser browser = new TestBrowser();

    @Test
    void cloudflare(@TempDir Path folder) throws Exception {
        edit("cloudflare", "worker.ts", folder);
    }

    @Test
    void deno(@TempDir Path folder) throws Exception {
        edit("deno", "server.ts", folder);
    }

    private void edit(String sample, String source, Path folder) throws Exception {
        assertThat(Files.readAllLines(Path.of(System.getProperty("thalweg.root"), "samples", sample, source)))
                .hasSizeLessThanOrEqualTo(30);
        browser.expect("ERR_CONNECTION_REFUSED"); // The service ends before the pages do.
        try (SyncProcess service = SyncProcess.sample(sample, folder);
                ThalwegClient java = ThalwegClient.at(service.url(), new InsecureTokenProvider("12345", "Cy"))) {
            Page ada = browser.visit(service.url(), new Browser.NewContextOptions().setViewportSize(390, 600));
            Page bob = browser.visit(service.url(), new Browser.NewContextOptions().setViewportSize(390, 600));
            assertThat(ada.getByRole(AriaRole.STATUS)).hasText("online, 2 here");
            ada.getByLabel("Minutes").pressSequentially("Ada 😀 ");
            shows(bob, "Ada 😀 ");
            bob.getByLabel("Minutes").press("End");
            bob.getByLabel("Minutes").pressSequentially("Bob");
            shows(ada, "Ada 😀 Bob");

            SharedDocument<RichText> minutes = SyncApiContract.get(java.openText("minutes"));
            minutes.edit(text -> text.insert(0, "Java "));
            shows(ada, "Java Ada 😀 Bob");
            // Her caret has stayed behind her own text.
            ada.keyboard().type("and ");
            shows(bob, "Java Ada 😀 and Bob");
            SyncApiContract.awaitText(minutes, "Java Ada 😀 and Bob");
            ada.screenshot(new Page.ScreenshotOptions()
                    .setPath(TestBrowser.output().resolve("screenshots").resolve(sample + ".png")));
            bob.navigate("about:blank");
            assertThat(ada.getByRole(AriaRole.STATUS)).hasText("online, 1 here");
        }
    }

    private static void shows(Page page, String text) {
        page.waitForFunction("""
                text => {
                  const copy = document.querySelector("[aria-label=Minutes]").cloneNode(true);
                  copy.querySelectorAll(".thalweg-caret").forEach((caret) => caret.remove());
                  return copy.textContent === text;
                }""", text);
    }
}
