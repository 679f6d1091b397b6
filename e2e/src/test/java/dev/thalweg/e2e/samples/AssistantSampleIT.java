package dev.thalweg.e2e.samples;

import static com.microsoft.playwright.assertions.PlaywrightAssertions.assertThat;
import static dev.thalweg.e2e.support.ThreadList.threadsOf;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import com.microsoft.playwright.Browser;
import com.microsoft.playwright.Locator;
import com.microsoft.playwright.Page;
import com.microsoft.playwright.options.AriaRole;
import com.microsoft.playwright.options.BoundingBox;
import com.microsoft.playwright.options.Media;
import dev.thalweg.e2e.demo.LibreOffice;
import dev.thalweg.e2e.support.Axe;
import dev.thalweg.e2e.support.Samples;
import dev.thalweg.e2e.support.TestBrowser;
import dev.thalweg.testkit.process.ChildProcess;
import dev.thalweg.testkit.process.ProcessCommand;
import java.io.IOException;
import java.net.URI;
import java.net.URLEncoder;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.FileSystem;
import java.nio.file.FileSystems;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.io.TempDir;

/** Ada negotiates in the sample's pages with a scripted model as her assistant. Carl answers in LibreOffice. */
@Tag("interop")
class AssistantSampleIT {
    private static final String PASSWORD = "only-for-this-test";
    private static final String ID = "carl:Supply+~26+care";
    private static final String CHANGES = """
            {"id": "%s", "version": %s, "changes": [
              {"op": "replace", "path": "/text", "find": "ninety", "with": "thirty"},
              {"op": "replace", "path": "/text", "find": "unlimited", "with": "capped"},
              {"op": "replace", "path": "/text", "find": "weekly", "with": "yearly"},
              {"op": "set", "path": "/terms/paymentDays", "value": 30, "body": "As in the first clause."}]}""";
    private static final String CARLS_EDITS = """
            def decide(words, command):
                document.CurrentController.select(words.Text.createTextCursorByRange(words))
                dispatcher = services.createInstance("com.sun.star.frame.DispatchHelper")
                dispatcher.executeDispatch(document.CurrentController.Frame, ".uno:" + command, "", 0, ())
            decide(find("ninetythirty"), "AcceptTrackedChange")
            decide(find("unlimitedcapped"), "RejectTrackedChange")
            find("Lisbon").setString("Porto")
            comment(find("Liability"), "Not negotiable")
            document.RecordChanges = False
            find("Draft of Carl").setString("Final offer")
            """;

    @RegisterExtension
    final TestBrowser browser = new TestBrowser();
    @TempDir
    Path folder;
    private String address = "";

    @Test
    void aWholeNegotiation() throws Exception {
        browser.expect("400 .* at .*/api/staff/contracts");
        browser.expect("403 .* at .*/thalweg/token");
        try (ScriptedModel model = new ScriptedModel();
                ChildProcess sample = start("--spring.ai.model.chat=openai",
                        "--spring.ai.openai.base-url=" + model.url(), "--spring.ai.openai.api-key=unused",
                        "--spring.ai.openai.chat.model=scripted")) {
            address = sample.awaitLine("Open ");
            Page ada = logIn("ada");
            upload(ada);
            discuss(ada);
            instruct(ada, model);
            Page carl = logIn("carl");
            lookAsCustomer(carl);
            decide(ada);

            Path redline = folder.resolve("redline.docx");
            button(ada, "Prepare download").click();
            assertThat(report(ada).locator("li")).containsText(new String[] {
                "Assistant for ada replaces “ninety” with “thirty”", "“capped”", "ada inserts “ Freight is paid.”"});
            check(ada, "changes");
            ada.waitForDownload(() -> button(ada, "Download redline").click()).saveAs(redline);
            assertThat(CustomerFile.read(redline)).contains("Draft of Carl", "Which port?", "Assistant for ada")
                    .doesNotContain("could go", "at least", "yearly");
            try (LibreOffice office = new LibreOffice(redline, "Carl", CARLS_EDITS)) {
                requestAsCustomers();
                office.awaitSaved();
            }
            receive(ada, redline);
            assertThat(carl.locator(".tiptap p")).containsText(new String[] {"Payment is due after thirty days.",
                "Liability is unlimited.", "Deliveries are weekly.", "Goods are delivered to Porto. Freight is paid."});
            assertThat(carl.getByLabel("Days for payment")).hasValue("30");
            consultAndSign(ada);
            assertThat(carl.locator("body")).not().containsText("could go");
            logOut(ada);
            List.of(ada, carl).forEach(page -> page.navigate("about:blank"));
        }
    }

    @Test
    void theExampleNeedsNoFileAndNoModel() throws Exception {
        try (ChildProcess sample = start()) {
            address = sample.awaitLine("Open ");
            Page ada = logIn("ada");
            button(ada, "Start an example").click();
            assertThat(ada.locator("input[name=annualFee]")).hasValue("9000");
            assertThat(ada.locator("input[name=paymentDays]")).hasValue("90");
            assertThat(ada.locator("input[name=start]")).not().hasValue("");
            button(ada, "Ask the scripted assistant").click();
            assertThat(report(ada)).containsText("The scripted assistant suggests");
            Locator inserted = ada.locator(".tiptap .thalweg-insertion");
            assertThat(inserted).hasText(new String[] {"30", "capped at the annual fee", "three months"});
            assertThat(threadsOf(ada).threads()).containsText(new String[] {"as in the clause on payment"});
            button(ada, "Ask the scripted assistant").click();
            assertThat(report(ada)).containsText("nothing to suggest");

            button(ada, "Play the customer's answer").click();
            assertThat(report(ada)).containsText("New suggestions: 1. New comments: 1.");
            assertThat(report(ada).locator("li")).hasCount(2);
            assertThat(report(ada).locator("li"))
                    .containsText(new String[] {"accepted: 90 → 30", "declined: unlimited"});
            check(ada, "example");
            beginsOnTheFirstScreen(ada, 390);
            beginsOnTheFirstScreen(ada, 1280);
            ada.setViewportSize(1280, 1000);
            Path answer = folder.resolve("answer.docx");
            ada.waitForDownload(() -> ada.getByText("Download their file").click()).saveAs(answer);
            try (LibreOffice office = new LibreOffice(answer, "Carl", "find(\"within 30 days\").setString(\"soon\")")) {
                office.awaitSaved();
            }
            assertThat(CustomerFile.read(answer)).contains("Scripted customer", "A flood", "five", "soon");
            ada.reload();
            assertThat(ada.locator("#decisions")).containsText("accepted 1 and declined 1");
            button(ada, "Prepare download").click();
            assertThat(report(ada)).containsText("First apply");
            button(ada, "Apply their decisions").click();
            assertThat(inserted).hasText(new String[] {"five", "three months"});

            useToolbar(ada);
            ada.locator(".tiptap").getByText("liability for damage").click();
            assertThat(button(ada, "List")).isDisabled();
            ada.keyboard().press("End");
            ada.keyboard().type(" Floods are excluded.");
            button(ada, "Play the customer's answer").click();
            assertThat(report(ada)).containsText("New suggestions: 1. New comments: 0.");
            assertThat(report(ada).locator("li")).hasText(new String[] {"declined: → Floods are excluded."});
            ada.setViewportSize(390, 844);
            assertThat(ada.evaluate("document.documentElement.scrollWidth")).isEqualTo(390);
            check(ada, "example-phone");
            ada.emulateMedia(new Page.EmulateMediaOptions().setMedia(Media.PRINT));
            assertThat(ada.locator("button:visible")).hasCount(0);
            assertThat(ada.locator(".tiptap")).isVisible();
            ada.navigate("about:blank");
        }
    }

    private static void beginsOnTheFirstScreen(Page page, int width) throws IOException {
        page.setViewportSize(width, 800);
        page.evaluate("scrollTo(0, 0)");
        check(page, "first-screen-" + width);
        BoundingBox title = page.locator(".tiptap").getByText("Maintenance agreement").boundingBox();
        // On a phone, the bar of the threads covers the bottom of the screen.
        assertThat(title.y + title.height).as("at %d pixels", width).isLessThan(750);
    }

    private static void useToolbar(Page ada) {
        assertThat(button(ada, "Add row")).isDisabled();
        ada.locator(".tiptap").getByText("Replacement of seals").click();
        button(ada, "Add row").click();
        ada.keyboard().press("Tab");
        ada.keyboard().press("Tab");
        ada.keyboard().press("Tab");
        button(ada, "Italic").click();
        ada.keyboard().type("Oil");
        assertThat(button(ada, "Italic")).hasAttribute("aria-pressed", "true");
        ada.locator(".tiptap").getByText("The Supplier maintains").click();
        button(ada, "Add table").click();
        assertThat(ada.locator("thalweg-status")).hasText("Saved");
        ada.reload();
        assertThat(ada.locator(".tiptap tr")).hasCount(7);
        assertThat(ada.locator(".tiptap tr:last-child em")).hasText("Oil");
        assertThat(ada.locator(".tiptap p").first())
                .containsText("maintains the Customer’s three pumping stations at the prices in clause 5.");
    }

    private ChildProcess start(String... settings) throws IOException {
        List<String> command = new ArrayList<>(List.of(Samples.install("samples/assistant").resolve("run").toString(),
                "--assistant.data=" + folder.resolve("data"), "--assistant.password=" + PASSWORD, "--server.port=0"));
        command.addAll(List.of(settings));
        return ProcessCommand.of(command.toArray(String[]::new))
                .environment(Map.of("THALWEG_BUILT", "yes", "JAVA_TOOL_OPTIONS", "-XX:TieredStopAtLevel=1"))
                .limit(Duration.ofMinutes(5)).start();
    }

    private Page logIn(String user) {
        Page page = browser.visit(address, new Browser.NewContextOptions().setViewportSize(1280, 1000));
        page.getByLabel("Username").fill(user);
        page.getByLabel("Password").fill(PASSWORD);
        page.getByLabel("Password").press("Enter");
        return page;
    }

    private static void logOut(Page ada) {
        ada.getByLabel("Annual fee").first().press("Control+Alt+m");
        ada.keyboard().type("Unsent");
        // Without a listener, the browser declines the question.
        ada.locator("#logout").click();
        assertThat(ada.evaluate("sessionStorage.length")).isEqualTo(1);
        ada.onceDialog(dialog -> dialog.accept());
        ada.locator("#logout").click();
        ada.waitForURL("**/logout");
        assertThat(ada.evaluate("sessionStorage.length")).isEqualTo(0);
    }

    private void upload(Page ada) throws IOException {
        Locator chooser = ada.getByLabel("Their Word file");
        assertThat(ada.locator("#contracts")).hasText("There are no contracts yet.");
        chooser.setInputFiles(Files.writeString(folder.resolve("Letter.docx"), "Dear Ada"));
        button(ada, "Upload").click();
        assertThat(report(ada)).containsText(".docx");
        chooser.setInputFiles(CustomerFile.write(folder.resolve("Supply & care.docx"), "Draft of Carl",
                "Payment is due after ninety days.", "Liability is unlimited.", "Deliveries are weekly.",
                "Goods are delivered to Lisbon."));
        button(ada, "Upload").click();
        assertThat(report(ada)).containsText("footer: Draft of Carl");
        assertThat(ada.locator("#contracts a")).hasText(new String[] {"Supply & care"});
        check(ada, "list");
        ada.locator("#contracts a").click();
    }

    private static void discuss(Page ada) {
        threadsOf(ada).button("Add comment").waitFor();
        ada.getByLabel("Annual fee").click();
        threadsOf(ada).button("Add comment").click();
        threadsOf(ada).input().fill("We need at least 9000");
        threadsOf(ada).button("Send · Internal").click();
        selectFirstWord(ada, "Payment is due");
        threadsOf(ada).add("We could go to sixty");
        double height = ada.locator("body > header").boundingBox().height;
        ada.keyboard().type("@");
        assertThat(ada.locator(".thalweg-picker bdi")).hasText("grace");
        assertThat(ada.locator("thalweg-status")).containsText("Internal · Supply & care");
        assertThat(ada.locator("body > header").boundingBox().height).isEqualTo(height);
        ada.keyboard().type("\n\n");
        selectFirstWord(ada, "Goods are");
        threadsOf(ada).button("Add comment").click();
        ada.getByLabel("Everyone").check();
        threadsOf(ada).input().pressSequentially("Which port?\n");
        assertThat(threadsOf(ada).threads()).containsText(
                new String[] {"InternalAnnual fee", "InternalPayment", "Which port?"});
    }

    private static void instruct(Page ada, ScriptedModel model) throws IOException {
        model.calls("read_contract", instruction -> "{\"id\": \"" + ID + "\"}")
                .calls("change_contract", read -> CHANGES.formatted(ID, read.replaceFirst("(?s)\\D*(\\d+).*", "$1")))
                .reports();
        ada.getByLabel("Ask the assistant").fill("Improve it for us");
        button(ada, "Ask").click();
        assertThat(report(ada)).containsText("stored as edit");
        assertThat(ada.locator(".tiptap .thalweg-insertion")).hasText(new String[] {"thirty", "capped", "yearly"});
        assertThat(threadsOf(ada).suggestions().first()).hasAttribute("aria-label", "Suggestion by Assistant for ada");
        assertThat(threadsOf(ada).suggestions().first()).containsText("Accept these 3");
        ada.getByLabel("Days for payment").click();
        check(ada, "staff");
    }

    private static void lookAsCustomer(Page carl) throws IOException {
        carl.locator("#contracts a").click();
        assertThat(threadsOf(carl).threads()).containsText(new String[] {"As in the first clause.", "Which port?"});
        assertThat(threadsOf(carl).threads()).hasCount(2);
        assertThat(carl.locator("[data-staff]:visible, .thalweg-internal")).hasCount(0);
        assertThat(threadsOf(carl).threads().getByText("Apply")).isDisabled();
        assertThat(carl.locator("#toolbar")).containsText("Add rowAdd columnDelete rowDelete columnDelete table");
        check(carl, "customer");
    }

    private static void decide(Page ada) {
        Locator days = ada.getByLabel("Days for payment");
        button(ada, "Apply").click();
        assertThat(days).hasValue("30");
        days.fill("120");
        days.press("Enter");
        assertThat(ada.locator("#terms").getByRole(AriaRole.ALERT)).containsText("90 days at most");
        days.press("Escape");
        decideOn(ada, "yearly", "Decline");
        ada.getByLabel("Text", new Page.GetByLabelOptions().setExact(true)).press("Control+End");
        ada.keyboard().type(" Freight is paid.");
    }

    private void requestAsCustomers() throws Exception {
        for (String route : List.of("contracts", "previews", "redlines", "clean-copies", "answers", "advice",
                "instructions", "examples", "example-answers")) {
            String path = "api/staff/" + route + "?id=" + URLEncoder.encode(ID, UTF_8);
            assertThat(request("carl", path, "{}").statusCode()).as(route).isEqualTo(403);
        }
        assertThat(request("ada", "api/staff/example-answers?id=" + URLEncoder.encode(ID, UTF_8), "{}").body())
                .contains("answers only examples");
        String read = """
                {"jsonrpc": "2.0", "id": 1, "method": "tools/call",
                 "params": {"name": "read_contract", "arguments": {"id": "%s"}}}""".formatted(ID);
        assertThat(request("carl", "mcp", read).body()).contains("Which port?").doesNotContain("could go", "at least");
        assertThat(request("dora", "mcp", read).body()).contains("\"isError\":true").doesNotContain("Liability");
        String find = """
                {"jsonrpc": "2.0", "id": 1, "method": "tools/call",
                 "params": {"name": "find_contract", "arguments": {"words": "care supply"}}}""";
        assertThat(request("carl", "mcp", find).body()).contains(ID);
        assertThat(request("dora", "mcp", find).body()).contains("nothing found");
        assertThat(request("dora", "api/contracts", "").body()).isEqualTo("[]");
    }

    private static void receive(Page ada, Path file) throws IOException {
        ada.waitForFileChooser(() -> button(ada, "Upload answer").click()).setFiles(file);
        assertThat(report(ada)).containsText("New suggestions: 1. New comments: 1.");
        assertThat(report(ada).locator("li")).containsText(
                new String[] {"Final offer", "accepted: ninety → thirty", "declined: unlimited → capped"});
        assertThat(threadsOf(ada).threads()).containsText(new String[] {"Not negotiable"});
        check(ada, "answer");
        button(ada, "Apply their decisions").click();
        assertThat(threadsOf(ada).suggestions()).hasCount(1);
        decideOn(ada, "Porto", "Accept");
        assertThat(ada.locator("thalweg-status")).hasText("Saved");
        ada.reload();
        assertThat(threadsOf(ada).threads()).containsText(new String[] {"at least 9000", "could go to sixty"});
        assertThat(threadsOf(ada).suggestions()).hasCount(0);
        button(ada, "History").click();
        assertThat(ada.locator("thalweg-history")).containsText("Assistant for ada");
    }

    private void consultAndSign(Page ada) throws IOException {
        ada.keyboard().press("Escape");
        Path advice = download(ada, "Download redline", "advice.docx");
        try (FileSystem parts = FileSystems.newFileSystem(advice)) {
            Path comments = parts.getPath("word/comments.xml");
            Files.writeString(comments, Files.readString(comments).replace("Not negotiable", "You could go to court"));
        }
        ada.waitForFileChooser(() -> button(ada, "Upload our counsel's file").click()).setFiles(advice);
        assertThat(report(ada)).containsText("New comments: 1.");
        assertThat(threadsOf(ada).threads()).containsText(new String[] {"InternalLiability"});
        assertThat(CustomerFile.read(download(ada, "Download for signing, with these changes accepted", "clean.docx")))
                .contains("Porto", "Freight is paid.").doesNotContain("Lisbon", "w:author", "could go", "ThalwegHash");
    }

    private Path download(Page ada, String choice, String name) {
        button(ada, "Prepare download").click();
        ada.waitForDownload(() -> button(ada, choice).click()).saveAs(folder.resolve(name));
        return folder.resolve(name);
    }

    private static void decideOn(Page page, String inserted, String decision) {
        page.locator(".tiptap").getByText(inserted).click();
        page.locator(".thalweg-thread[aria-current]").getByText(decision, new Locator.GetByTextOptions().setExact(true))
                .click();
    }

    private static void selectFirstWord(Page page, String clause) {
        page.locator(".tiptap").getByText(clause).dblclick(new Locator.DblclickOptions().setPosition(60, 10));
        assertThat(page.locator(".thalweg-bubble")).isVisible();
    }

    private static Locator report(Page page) {
        return page.locator("#report");
    }

    private static Locator button(Page page, String name) {
        return page.getByRole(AriaRole.BUTTON, new Page.GetByRoleOptions().setName(name).setExact(true));
    }

    private static void check(Page page, String name) throws IOException {
        page.screenshot(new Page.ScreenshotOptions()
                .setPath(TestBrowser.output().resolve("screenshots/assistant-" + name + ".png")));
        Axe.findsNothingSerious(page, name);
    }

    /* It is a GET without a body. */
    private HttpResponse<String> request(String user, String path, String json) throws Exception {
        HttpRequest request = HttpRequest.newBuilder(URI.create(address + path)).timeout(Duration.ofMinutes(1))
                .header("Authorization",
                        "Basic " + Base64.getEncoder().encodeToString((user + ":" + PASSWORD).getBytes(UTF_8)))
                .header("Content-Type", "application/json").header("Accept", "application/json, text/event-stream")
                .method(json.isEmpty() ? "GET" : "POST", HttpRequest.BodyPublishers.ofString(json)).build();
        try (HttpClient http = HttpClient.newHttpClient()) {
            return http.send(request, HttpResponse.BodyHandlers.ofString());
        }
    }
}
