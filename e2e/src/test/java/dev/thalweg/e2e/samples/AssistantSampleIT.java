package dev.thalweg.e2e.samples;

import static com.microsoft.playwright.assertions.PlaywrightAssertions.assertThat;
import static dev.thalweg.e2e.support.ThreadList.threadsOf;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import com.microsoft.playwright.Browser;
import com.microsoft.playwright.Locator;
import com.microsoft.playwright.Page;
import dev.thalweg.e2e.support.Axe;
import dev.thalweg.e2e.support.Samples;
import dev.thalweg.e2e.support.TestBrowser;
import dev.thalweg.testkit.process.ChildProcess;
import dev.thalweg.testkit.process.ProcessCommand;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Base64;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.io.TempDir;

/** The script and the page of the assistant. The sample's own tests cover its tools and its use of a model. */
@Tag("interop")
class AssistantSampleIT {
    private static final String PASSWORD = "only-for-this-test";

    @RegisterExtension
    final TestBrowser browser = new TestBrowser();

    @Test
    void aUserSeesTheAssistantAndDecidesOnItsSuggestions(@TempDir Path data) throws Exception {
        ProcessCommand run = ProcessCommand.of(Samples.install("samples/assistant").resolve("run").toString(),
                "--assistant.data=" + data, "--assistant.password=" + PASSWORD, "--server.port=0")
                .environment(Map.of("THALWEG_BUILT", "yes", "JAVA_TOOL_OPTIONS", "-XX:TieredStopAtLevel=1"))
                .limit(Duration.ofMinutes(2));
        browser.expect("503 .* at .*/api/revise");
        try (ChildProcess sample = run.start()) {
            String address = sample.awaitLine("Open ");
            Page page = browser.visit(address, new Browser.NewContextOptions().setViewportSize(900, 700));
            page.getByLabel("Username").fill("ada");
            page.getByLabel("Password").fill(PASSWORD);
            page.getByLabel("Password").press("Enter");
            Locator notes = page.getByLabel("Notes");
            assertThat(notes).containsText("We leave on Monday");
            notes.press("Control+End");
            notes.pressSequentially(" And tea.");
            Locator lastPeriod = page.locator(".thalweg-period").first();
            assertThat(lastPeriod).containsText("ada");

            // The point 0 is the first content, without Ada's words.
            revise(address, 0, "# Field trip\\n\\nWe leave on Friday at eight. Everyone brings skis and lunch.");
            assertThat(page.getByLabel("Presence")).hasText("Assistant is revising");
            assertThat(notes.locator(".thalweg-insertion")).hasText(new String[] {"Friday", "skis"});
            assertThat(lastPeriod).containsText("Assistant, ada");

            page.getByLabel("Instruction").fill("Shorten it");
            page.getByLabel("Instruction").press("Enter");
            assertThat(page.getByLabel("Answer")).containsText("No model is configured.");
            page.screenshot(
                    new Page.ScreenshotOptions().setPath(TestBrowser.output().resolve("screenshots/assistant.png")));
            Axe.findsNothingSerious(page, "assistant");

            Locator suggestions = threadsOf(page).suggestions();
            assertThat(suggestions.first()).containsText("Replace Monday with Friday");
            suggestions.first().getByText("Accept").click();
            assertThat(suggestions).hasCount(1);
            suggestions.getByText("Decline").click();
            assertThat(notes).containsText("We leave on Friday at eight. Everyone brings boots and lunch. And tea.");
            assertThat(suggestions).hasCount(0);
            assertThat(page.locator("thalweg-status")).hasText("Saved");
            page.navigate("about:blank");
        }
    }

    private static void revise(String address, int point, String markdown) throws Exception {
        String call = """
                {"jsonrpc": "2.0", "id": 1, "method": "tools/call",
                 "params": {"name": "revise_notes", "arguments": {"sequenceNumber": %d, "markdown": "%s"}}}"""
                .formatted(point, markdown);
        HttpRequest request = HttpRequest.newBuilder(URI.create(address + "mcp")).timeout(Duration.ofMinutes(1))
                .header("Authorization",
                        "Basic " + Base64.getEncoder().encodeToString(("grace:" + PASSWORD).getBytes(UTF_8)))
                .header("Content-Type", "application/json").header("Accept", "application/json, text/event-stream")
                .POST(HttpRequest.BodyPublishers.ofString(call)).build();
        try (HttpClient http = HttpClient.newHttpClient()) {
            assertThat(http.send(request, HttpResponse.BodyHandlers.ofString()).body()).contains("\"isError\":false");
        }
    }
}
