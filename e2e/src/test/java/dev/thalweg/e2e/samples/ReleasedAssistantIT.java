package dev.thalweg.e2e.samples;

import static com.microsoft.playwright.assertions.PlaywrightAssertions.assertThat;
import static dev.thalweg.e2e.support.ThreadList.threadsOf;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import com.microsoft.playwright.Browser;
import com.microsoft.playwright.Locator;
import com.microsoft.playwright.Page;
import com.microsoft.playwright.options.RequestOptions;
import dev.thalweg.e2e.support.Samples;
import dev.thalweg.e2e.support.TestBrowser;
import dev.thalweg.testkit.process.ChildProcess;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Base64;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.io.TempDir;

/** The sample "assistant" continues with the data of releases. */
@Tag("interop")
class ReleasedAssistantIT {
    private static final String PASSWORD = "only-for-this-test";

    @RegisterExtension
    final TestBrowser browser = new TestBrowser();
    @TempDir
    Path folder;

    @Tag("gate")
    @Test
    void continuesItsNegotiation() throws Exception {
        try (ChildProcess sample = start("e453ba6a")) {
            String address = sample.awaitLine("Open ");
            Page ada = openContract(address, "e453ba6a");
            checkText(ada);
            sendUnsentComments(ada);
            checkThreads(ada);
            assertThat(ada.locator("thalweg-status")).hasText("Saved");
            assertThat(readAsAgent(ada, address)).contains("Which barge?", "Ask the owner").doesNotContain("could go");

            Path redline = folder.resolve("redline.docx");
            ada.locator("#prepare").click();
            ada.waitForDownload(() -> ada.getByText("Download redline").click()).saveAs(redline);
            assertThat(CustomerFile.read(redline)).contains("Form of the owner", "Basel", "Ask the owner")
                    .doesNotContain("could go");
            ada.waitForFileChooser(() -> ada.locator("#answer").click()).setFiles(redline);
            assertThat(ada.locator("#report")).containsText("New suggestions: 0. New comments: 0.");
            ada.navigate("about:blank");
        }
    }

    @Tag("gate")
    @Test
    void decidesGroupsAndKeepsACommentWithoutAnAudienceInternal() throws Exception {
        try (ChildProcess sample = start("6f37161b")) {
            Page ada = openContract(sample.awaitLine("Open "), "6f37161b");
            assertThat(threadsOf(ada).input()).hasValue("Our limit is June");
            threadsOf(ada).element().getByText("Send ·").click();
            ada.keyboard().press("Escape");
            assertThat(threadsOf(ada).input()).hasCount(0);
            assertThat(card(ada, "Our limit is June")).containsText("InternalStart");

            threadsOf(ada).element().getByText("Accept these 2").first().click();
            assertThat(ada.locator(".tiptap")).containsText("pays for diesel and dues.");
            threadsOf(ada).element().getByText("Apply these 2").first().click();
            assertThat(ada.locator("input[name=annualFee]")).hasValue("9500");
            assertThat(ada.locator("input[name=start]")).hasValue("2027-05-03");
            assertThat(ada.locator("thalweg-status")).hasText("Saved");

            Path redline = folder.resolve("redline.docx");
            ada.locator("#prepare").click();
            ada.waitForDownload(() -> ada.getByText("Download redline").click()).saveAs(redline);
            assertThat(CustomerFile.read(redline)).contains("diesel").doesNotContain("Our limit");
            ada.navigate("about:blank");
        }
    }

    private Page openContract(String address, String storedBy) throws IOException {
        Page page = logIn(address);
        page.evaluate("stored => void Object.assign(sessionStorage, JSON.parse(stored))",
                Files.readString(ReleasedSample.DATA.resolve(storedBy + "/browser/session-storage.json")));
        page.locator("#contracts a").click();
        // The margin hides the cards for which it has no room.
        threadsOf(page).element().evaluate("element => element.removeAttribute('layout')");
        return page;
    }

    private static void checkText(Page page) {
        assertThat(page.locator(".tiptap .thalweg-reference")).hasText(new String[] {"1.1", "1.2(a)"});
        assertThat(page.locator(".tiptap .thalweg-note")).hasText(new String[] {"1", "i"});
        assertThat(page.locator(".tiptap [data-label='2.1']")).containsText("returns to Basel");
        assertThat(page.locator(".tiptap img.thalweg-comment")).hasJSProperty("naturalWidth", 64);
        // These words were edited after their place had been stored, so their quotation does not find them.
        assertThat(page.locator(".tiptap .thalweg-internal")).hasText("after about sixty days");
    }

    private static void sendUnsentComments(Page page) {
        for (int unsent = 3; unsent > 0; unsent--) {
            assertThat(threadsOf(page).input()).hasCount(unsent);
            threadsOf(page).element().getByText("Send ·").first().click();
            page.keyboard().press("Escape");
        }
        assertThat(threadsOf(page).input()).hasCount(0);
        assertThat(card(page, "Not before May")).containsText("InternalStart");
        assertThat(card(page, "Which barge?")).containsText("Ask the owner");
        assertThat(page.locator(".tiptap .thalweg-internal").last()).hasText("tolls");
    }

    private static void checkThreads(Page page) {
        assertThat(card(page, "Nearer to us")).containsText("This suggestion was accepted.");
        assertThat(card(page, "Too seldom")).containsText("This suggestion was declined.");
        assertThat(card(page, "We need at least")).containsText("InternalAnnual fee");
        card(page, "As usual").getByText("Apply").click();
        assertThat(page.getByLabel("Days for payment")).hasValue("30");
    }

    private static Locator card(Page page, String body) {
        return page.locator(".thalweg-thread").filter(new Locator.FilterOptions().setHasText(body));
    }

    private Page logIn(String address) {
        Page page = browser.visit(address, new Browser.NewContextOptions().setViewportSize(1280, 2000));
        page.getByLabel("Username").fill("ada");
        page.getByLabel("Password").fill(PASSWORD);
        page.getByLabel("Password").press("Enter");
        assertThat(page.locator("#logout")).containsText("ada");
        return page;
    }

    private static String readAsAgent(Page page, String address) {
        String login = Base64.getEncoder().encodeToString(("ada:" + PASSWORD).getBytes(UTF_8));
        String call = """
                {"jsonrpc": "2.0", "id": 1, "method": "tools/call",
                 "params": {"name": "read_contract", "arguments": {"id": "carl:charter"}}}""";
        return page.request().post(address + "mcp", RequestOptions.create().setHeader("Authorization", "Basic " + login)
                .setHeader("Content-Type", "application/json")
                .setHeader("Accept", "application/json, text/event-stream").setData(call)).text();
    }

    private ChildProcess start(String storedBy) throws IOException {
        Samples.install("samples/assistant");
        return ReleasedSample.start("assistant", storedBy, folder, PASSWORD);
    }
}
