package dev.thalweg.e2e.demo;

import static com.microsoft.playwright.assertions.PlaywrightAssertions.assertThat;
import static dev.thalweg.e2e.support.ThreadList.threadsOf;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import com.microsoft.playwright.Browser.NewContextOptions;
import com.microsoft.playwright.Locator;
import com.microsoft.playwright.Page;
import com.microsoft.playwright.Route;
import com.microsoft.playwright.assertions.LocatorAssertions.IsInViewportOptions;
import com.microsoft.playwright.options.BoundingBox;
import com.microsoft.playwright.options.ColorScheme;
import dev.thalweg.e2e.support.Axe;
import dev.thalweg.e2e.support.DemoPage;
import dev.thalweg.e2e.support.TestBrowser;
import java.io.IOException;
import java.nio.file.FileSystem;
import java.nio.file.FileSystems;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.regex.Pattern;
import org.assertj.core.api.Assertions;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.io.TempDir;

/** The tabs "Document", "Rule" and "History" of the demo page. */
@Tag("interop")
class DemoTabsIT {
    private static final int LAPTOP_WIDTH = 1366;
    private static final int LAPTOP_HEIGHT = 768;
    private static final int PHONE_WIDTH = 390;
    private static final int PHONE_HEIGHT = 844;
    private static final String NAMES_AND_BODIES = ".thalweg-name, .thalweg-body";

    @RegisterExtension
    final TestBrowser browser = new TestBrowser();

    private Page page;
    private Locator tab;
    private Locator a;
    private Locator b;

    @BeforeAll
    static void requireNpm() {
        assumeTrue(Files.exists(Path.of(System.getProperty("thalweg.root"), "web/target/site/editors/LICENSES.txt")),
                "the page was built without npm");
    }

    @Test
    void textCommentsAndCardsMergeAfterACutAndTheHistoryRestoresThem() throws IOException {
        use(browser.blank(new NewContextOptions().setViewportSize(1280, 800)));
        List<String> requested = new ArrayList<>();
        page.onRequest(request -> requested.add(request.url()));
        page.navigate(browser.server().address("/?latency=0"));
        browser.demo(page, "[data-rig]").converges();
        Assertions.assertThat(requested).as("the first download").noneMatch(url -> url.contains("/tabs."));
        select("document");
        assertThat(page.locator("[data-rig] .columns")).isHidden();
        assertThat(a.locator(".thalweg-comment")).hasText("at six");

        threadsOf(a).suggestions().waitFor();
        assertThat(a.locator(".thalweg-deletion")).hasText("asap");
        assertThat(b.locator(".thalweg-insertion")).hasText("at once");
        screenshot("suggestion-laptop");
        Assertions.assertThat(control(a, "more").boundingBox().y).isEqualTo(control(a, "bold").boundingBox().y);
        control(a, "more").press("Enter");
        page.keyboard().press("Tab");
        assertThat(control(a, "heading")).isFocused();
        screenshot("menu-laptop");
        Axe.findsNothingSerious(page, "suggestion");
        page.keyboard().press("Escape");
        assertThat(control(a, "heading")).isHidden();
        threadsOf(b).button("Decline").click();
        assertThat(threadsOf(a).suggestions()).hasCount(0);
        assertThat(a.locator(".tiptap li")).not().containsText("at once");
        control(a, "proofread").click();
        assertThat(b.getByLabel("Suggestion by Java")).containsText("Replace asap with at once");
        // Of two opposite decisions, the one that reaches the service first counts.
        control(b, "link").click();
        threadsOf(b).button("Decline").click();
        threadsOf(a).button("Accept").click();
        assertThat(threadsOf(a).threads()).isFocused();
        assertThat(a.locator("[data-suggestion]")).hasCount(0);
        assertThat(a).hasAttribute("data-pending", "0");
        control(b, "link").click();
        assertThat(b.locator(".thalweg-notice")).containsText("was decided or changed in the meantime");
        b.getByText("Dismiss").click();
        assertThat(b.locator(".tiptap li")).containsText("mill at once");
        assertThat(b.locator("[data-suggestion]")).hasCount(0);
        control(b, "proofread").click();
        assertThat(b).containsText("Nothing found");

        typeAfter(a, "mill", " race");
        assertThat(b.locator(".tiptap li")).containsText("mill race");
        assertThat(b.locator(".thalweg-caret-name")).hasText("A");

        control(b, "link").click();
        selectWords(b, "river rises");
        threadsOf(b).add("<b>How far?</b>");
        drag(b, "Fill bags", "done");
        typeAfter(a, "The river", " Ouse");
        a.locator("[data-card='Warn ferry'] button").press("ArrowRight");
        assertThat(a.locator("[data-column=started] [data-card='Warn ferry'] button")).isFocused();
        assertThat(a).hasAttribute("data-pending", "0");
        assertThat(b.locator("[data-column=done] [data-card='Fill bags']")).hasAttribute("data-pending", "true");
        assertThat(a.locator("[data-column=planned] [data-card]")).hasText("Fill bags");
        assertThat(b.locator(".tiptap")).not().containsText("Ouse");
        screenshot("document-laptop");
        Axe.findsNothingSerious(page, "document, cut");

        control(b, "link").click();
        converges();
        for (Locator client : List.of(a, b)) {
            assertThat(client.locator("[data-column=done] [data-card='Fill bags']")).isVisible();
            assertThat(client.locator("[data-column=started] [data-card='Warn ferry']")).isVisible();
            assertThat(client.locator(".tiptap")).containsText("river Ouse");
            assertThat(threadsOf(client).threads().first().locator(NAMES_AND_BODIES))
                    .hasText(new String[] {"B", "<b>How far?</b>"});
        }
        threadsOf(a).reply(0, "Two metres\n");
        assertThat(threadsOf(b).threads().first().locator(NAMES_AND_BODIES))
                .containsText(new String[] {"A", "Two metres"});
        threadsOf(a).button("Resolve").first().click();
        assertThat(b.locator(".thalweg-comment")).hasText("at six");

        select("history");
        tab.locator(".thalweg-period > button").first().click();
        assertThat(step("Java suggested “at once”")).hasCount(2);
        assertThat(step("B declined a suggestion")).isVisible();
        assertThat(step("A accepted a suggestion")).isVisible();
        assertThat(step("B moved “Fill bags” to Done")).isVisible();
        assertThat(step("A commented “Two metres”")).isVisible();
        step("A wrote “race”").getByLabel("Restore the version after this change").click();
        tab.locator(".thalweg-period .thalweg-primary").click();
        assertThat(step("A restored an earlier version")).isVisible();
        converges();
        for (Locator client : List.of(a, b)) {
            assertThat(client.locator(".tiptap")).containsText("mill race");
            assertThat(client.locator(".tiptap")).not().containsText("Ouse");
            assertThat(threadsOf(client).threads()).hasCount(1);
            assertThat(client.locator(".thalweg-comment")).hasText("at six");
            assertThat(client.locator("[data-column=planned] [data-card]"))
                    .hasText(new String[] {"Fill bags", "Warn ferry"});
        }
        screenshot("history-laptop");
        Axe.findsNothingSerious(page, "history");

        page.reload();
        converges();
        assertThat(step("A restored an earlier version")).isVisible();
        assertThat(b.locator(".tiptap")).containsText("mill race");
        page.locator("[data-pick=map]").click();
        assertThat(tab).isHidden();
        assertThat(page.locator("[data-rig] .columns")).isVisible();
    }

    @Test
    void aReviewInLibreOfficeMergesWithWhatWasTypedMeanwhile(@TempDir Path folder) throws Exception {
        use(browser.visit(browser.server().address("/?latency=0&tab=document"),
                new NewContextOptions().setViewportSize(1280, 900)));
        threadsOf(a).suggestions().waitFor();
        converges();
        Path file = folder.resolve("plan.docx");
        page.waitForDownload(() -> control(tab, "download").click()).saveAs(file);
        try (LibreOffice reviewer = new LibreOffice(file, "Rita", """
                find("tonight").setString("tomorrow")
                find("low").setString("upper")
                comment(find("Sandbags"), "How many?")
                document.RecordChanges = False
                find("Flood").setString("Rescue")
                """)) {
            selectWords(b, "low");
            page.keyboard().type("old");
            typeAfter(b, "The river", " Ouse");
            reviewer.awaitSaved();
        }
        converges();
        page.waitForFileChooser(() -> control(tab, "upload").click()).setFiles(file);
        typeAfter(b, "mill", " ");
        page.keyboard().type("by the bridge");
        Locator status = tab.locator(".word [role=status]");
        assertThat(status).hasText("The file has added 3 suggestions and 1 comment, with 1 conflict.");
        converges();
        page.reload();
        converges();
        assertThat(threadsOf(a).suggestions().locator(".thalweg-name, ins")).containsText(
                new String[] {"Reviewer", "Rescue", "Rita", "tomorrow", "Rita", "upper", "Java", "at once"});
        assertThat(threadsOf(a).element().locator(NAMES_AND_BODIES))
                .containsText(new String[] {"replaced “low” by “upper”", "Is that early enough?", "Rita", "How many?"});
        assertThat(a.locator(".tiptap")).containsText("The river Ouse rises tonighttomorrow.");
        assertThat(a.locator(".tiptap")).containsText("mill by the bridge");

        page.waitForFileChooser(() -> control(tab, "upload").click()).setFiles(file);
        assertThat(status).containsText("0 suggestions and 0 comments");
        screenshot("word-laptop");
        Axe.findsNothingSerious(page, "word");
        browser.expect("400.* at .*/api/demo/word");
        Path other = Files.writeString(folder.resolve("notes.docx"), "notes");
        page.waitForFileChooser(() -> control(tab, "upload").click()).setFiles(other);
        assertThat(status).containsText("the file is no .docx");
    }

    @Test
    void anOpenedContractHasLiveNumbersAndReturnsAsARedline(@TempDir Path folder) throws IOException {
        use(browser.visit(browser.server().address("/?latency=0&tab=document"),
                new NewContextOptions().setViewportSize(LAPTOP_WIDTH, LAPTOP_HEIGHT)));
        converges();
        typeAfter(a, "at six.", " See ");
        chooseInMenu("clause");
        chooseInMenu("reference");
        page.keyboard().press("Enter");
        chooseInMenu("note");
        page.keyboard().type("Or earlier");
        converges();
        Path file = folder.resolve("contract.docx");
        page.waitForDownload(() -> control(tab, "download").click()).saveAs(file);

        page.waitForFileChooser(() -> control(tab, "import").click()).setFiles(file);
        assertThat(control(tab, "download")).hasText("Download the redline");
        assertThat(tab.locator(".word")).containsText("new address, so other visitors stay in the previous document");
        assertThat(b.locator(".thalweg-reference")).hasText("1");
        typeAfter(a, "Flood plan", "\nWatch the gauge.");
        chooseInMenu("clause");
        assertThat(b.locator(".thalweg-reference")).hasText("2");
        converges();
        page.reload();
        assertThat(b.locator("[data-label='2.']")).containsText("The river rises");
        // The label is in the padding, which the page resets for all paragraphs.
        assertThat(b.locator("[data-label='2.']")).not().hasCSS("padding-left", "0px");
        assertThat(b.locator("[role=doc-footnote]")).hasText("Or earlier");
        screenshot("contract-laptop");
        Axe.findsNothingSerious(page, "contract");
        page.waitForDownload(() -> control(tab, "download").click()).saveAs(file);
        try (FileSystem parts = FileSystems.newFileSystem(file)) {
            Assertions.assertThat(parts.getPath("word/document.xml")).content()
                    .containsPattern("<w:ins [^>]*w:author=\"Editor\"");
        }
    }

    @Test
    void theFormSavesValidValuesAndMergesItsNotes() throws IOException {
        use(browser.visit(browser.server().address("/?latency=0&tab=form"),
                new NewContextOptions().setViewportSize(LAPTOP_WIDTH, LAPTOP_HEIGHT)));
        converges();
        a.locator("[name=article]").click();
        page.keyboard().press("End");
        page.keyboard().type(" <b>");
        assertThat(a.locator(".thalweg-state")).hasText("Not saved yet");
        assertThat(b.locator("[name=article]")).hasAttribute("data-thalweg-editor", "A");
        page.keyboard().press("Tab");
        assertThat(b.locator("[name=article]")).hasValue("Pumps <b>");
        page.keyboard().type("0");
        page.keyboard().press("Enter");
        assertThat(a.locator(".thalweg-error:not(:empty)")).isVisible();
        screenshot("form-laptop");
        Axe.findsNothingSerious(page, "form");
        page.keyboard().press("Escape");
        control(b, "link").click();
        control(tab, "race").click();
        assertThat(b.locator(".thalweg-state")).hasText("Offline, keep this page open");
        control(b, "link").click();
        converges();
        page.reload();
        for (Locator client : List.of(a, b)) {
            assertThat(client.locator("[name=notes]")).hasValue("Call first. Deliver to the weir. Bring hoses.");
            assertThat(client.locator("[name=count]")).hasValue("3");
            assertThat(client.locator("[name=urgent]")).isChecked();
            assertThat(client.locator(".thalweg-state")).hasText("Saved");
        }
    }

    @Test
    void theRuleRejectsEditsOfAThatBNeverSees() throws IOException {
        use(browser.visit(browser.server().address("/?latency=0&tab=rule"),
                new NewContextOptions().setViewportSize(LAPTOP_WIDTH, LAPTOP_HEIGHT).setColorScheme(ColorScheme.DARK)));
        converges();
        Assertions.assertThat(tab.locator("pre").evaluate("code => code.scrollWidth - code.clientWidth")).isEqualTo(0);
        control(a, "increment").click();
        assertThat(value(b, "sandbags")).hasText("500");
        control(a, "increment").click();
        assertThat(reason(a, "sandbags")).hasText("The depot has 500 bags");
        assertThat(value(a, "sandbags")).hasText("500");
        converges();

        // The page measures the time, so that a slow machine can only make it longer.
        control(tab, "latency").fill("200");
        Number shownMillis = (Number) tab.evaluate("""
                tab => new Promise(resolve => {
                  const start = performance.now(), alert = tab.querySelector("[data-client=a] [data-key=approved]");
                  new MutationObserver(() => alert.textContent.includes("Only B") && resolve(performance.now() - start))
                    .observe(alert, { childList: true, subtree: true });
                  tab.querySelector("[data-control=race]").click();
                })""");
        Assertions.assertThat(shownMillis.doubleValue()).as("a round trip").isGreaterThan(390);
        assertThat(page.locator("[data-rig] [data-control=latency]")).hasValue("200");
        control(tab, "latency").fill("0");
        assertThat(value(a, "approved")).hasText("no");
        assertThat(tab.locator("[data-rule] .rejecting")).containsText("\"Only B approves orders\");");
        assertThat(reason(a, "approved")).hasText("Only B approves orders");
        control(a, "increment").click();
        assertThat(tab.locator("[data-rule] .rejecting")).containsText("500 bags");
        assertThat(reason(a, "sandbags")).hasText("The depot has 500 bags");
        assertThat(reason(a, "approved")).hasText("Only B approves orders");
        assertThat(a.locator(".thalweg-notice")).hasCount(0);
        converges();
        screenshot("rule-laptop");
        Axe.findsNothingSerious(page, "rule, dark");

        control(b, "approve").click();
        assertThat(value(a, "approved")).hasText("yes");
        assertThat(b.locator("[data-received]")).hasAttribute("data-received", "1");
        assertThat(reason(a, "approved")).isEmpty();
        assertThat(reason(a, "sandbags")).hasText("The depot has 500 bags");
        control(b, "decrement").click();
        assertThat(value(a, "sandbags")).hasText("400");
        assertThat(reason(a, "sandbags")).isEmpty();
    }

    @Test
    void offlineEditsAreNeitherLeftOutOfAFileNorDiscardedForAnother(@TempDir Path folder) throws IOException {
        use(browser.visit(browser.server().address("/?latency=0&tab=document"), new NewContextOptions()));
        threadsOf(a).suggestions().waitFor();
        converges();
        Locator status = tab.locator(".word [role=status]");
        control(a, "link").click();
        typeAfter(a, "The river", " Ouse");
        control(tab, "download").click();
        assertThat(status).containsText("the file would lack the edits of client A. Restore its link first.");
        control(a, "link").click();
        assertThat(status).isEmpty();
        Path file = folder.resolve("plan.docx");
        page.waitForDownload(() -> control(tab, "download").click()).saveAs(file);
        try (FileSystem parts = FileSystems.newFileSystem(file)) {
            Assertions.assertThat(parts.getPath("word/document.xml")).content().contains("Ouse");
        }

        control(a, "link").click();
        control(b, "link").click();
        typeAfter(a, "tonight", " again");
        typeAfter(b, "Sandbags", " and planks");
        page.waitForFileChooser(() -> control(tab, "import").click()).setFiles(file);
        assertThat(control(tab, "download")).hasText("Download the redline");
        String first = page.url().replaceFirst("&contract=\\d+", "");
        Page other = browser.visit(first, new NewContextOptions());
        assertThat(other.locator("[data-client=a] .tiptap")).containsText(Pattern.compile("tonight again.*and planks"));
        page.evaluate("history.back()");
        assertThat(a.locator(".tiptap")).containsText(Pattern.compile("tonight again.*and planks"));
    }

    @Test
    void aSecondBrowserHasOtherUsersWhoKeepTheirIds() {
        use(browser.visit(browser.server().address("/?latency=0&tab=document"), new NewContextOptions()));
        converges();
        Page first = page;
        Locator text = a.locator(".tiptap");
        use(browser.visit(page.url(), new NewContextOptions()));
        converges();
        String name = a.locator("h3").first().textContent().replace("Client ", "");
        Assertions.assertThat(name).matches("A \\d{4}");
        typeAfter(a, "The river", " Ouse");
        assertThat(text.locator(".thalweg-caret-name")).containsText(new String[] {name});
        List<Object> ids = userIds(page);
        Assertions.assertThat(ids).doesNotHaveDuplicates().doesNotContainAnyElementsOf(userIds(first));
        screenshot("second-browser");

        // Only the same user gets the edits that the tab has kept.
        control(a, "link").click();
        control(b, "link").click();
        typeAfter(a, "tonight", " again");
        typeAfter(b, "Sandbags", " and planks");
        page.reload();
        assertThat(text).containsText(Pattern.compile("tonight again.*and planks"));
        converges();
        Assertions.assertThat(userIds(page)).isEqualTo(ids);
        first.reload();
        Assertions.assertThat(userIds(first)).containsExactly("demo-A", "demo-B");

        select("form");
        Assertions.assertThat(userIds(page)).isEqualTo(ids);
        select("rule");
        control(a, "approve").click();
        assertThat(reason(a, "approved")).hasText("Only B approves orders");
        control(b, "approve").click();
        assertThat(value(a, "approved")).hasText("yes");
    }

    @Test
    void failuresAreExplainedUntilTheConnectionIsBack() {
        browser.expect("ERR_FAILED");
        use(browser.visit(browser.server().address("/?latency=0&tab=document"), new NewContextOptions()));
        threadsOf(a).suggestions().waitFor();
        page.route(Pattern.compile("/api/demo/(word|proofread)"), Route::abort);
        control(tab, "download").click();
        assertThat(tab.locator(".word")).containsText("That has failed: the server does not respond.");
        control(a, "proofread").click();
        assertThat(a).containsText("has not proofread the text: the server does not respond.");

        select("history");
        control(a, "link").click();
        tab.getByPlaceholder("Name of the version").fill("Draft");
        tab.getByText("Save version").click();
        assertThat(tab.locator(".thalweg-result")).hasText("This needs a connection to the server.");
        control(a, "link").click();
        assertThat(tab.locator(".thalweg-result")).isEmpty();
        assertThat(tab).not().containsText("does not respond");
    }

    @Test
    void aPhoneShowsBothClientsOfEachTabTogether() {
        use(browser.visit(browser.server().address("/?latency=0"), new NewContextOptions()
                .setViewportSize(PHONE_WIDTH, PHONE_HEIGHT).setHasTouch(true).setDeviceScaleFactor(2)));
        DemoPage first = browser.demo(page, "[data-rig]");
        first.converges();
        BoundingBox box = first.client("b").root().boundingBox();
        Assertions.assertThat(box.y + box.height).as("B on the first screen").isLessThanOrEqualTo(PHONE_HEIGHT);
        screenshot("first-phone");
        for (String name : List.of("document", "history", "form", "rule")) {
            select(name);
            if (name.equals("document")) {
                threadsOf(b).suggestions().waitFor();
                for (Locator client : List.of(a, b)) {
                    assertThat(client.locator(".tiptap")).isInViewport(new IsInViewportOptions().setRatio(1));
                }
                assertThat(threadsOf(a).button("Add comment")).isInViewport(new IsInViewportOptions().setRatio(1));
            }
            if (name.equals("document") || name.equals("rule")) {
                control(tab, "race").tap();
                assertThat(a).containsText(name.equals("rule") ? "Only B" : "Bring ropes.");
                converges();
            }
            box = b.boundingBox();
            Assertions.assertThat(box.y + box.height - a.boundingBox().y).as(name).isLessThan(PHONE_HEIGHT);
            Assertions.assertThat(page.evaluate("document.documentElement.scrollWidth")).as(name)
                    .isEqualTo(PHONE_WIDTH);
            tab.evaluate("tab => tab.scrollIntoView()");
            screenshot(name + "-phone");
        }
        control(a, "increment").tap();
        control(a, "increment").tap();
        assertThat(reason(a, "sandbags")).hasText("The depot has 500 bags");
        assertThat(reason(a, "approved")).hasText("Only B approves orders");
        screenshot("reasons-phone");
        control(a, "link").tap();
        control(a, "decrement").tap();
        assertThat(a.locator(".thalweg-state")).hasText("Offline, keep this page open");
        Assertions.assertThat(a.locator(".client-head").boundingBox().height).as("the row with a long status")
                .isEqualTo(b.locator(".client-head").boundingBox().height);
        for (int width : new int[] {320, 1024, 1280, PHONE_WIDTH}) {
            page.setViewportSize(width, PHONE_HEIGHT);
            BoundingBox status = a.locator(".thalweg-state").boundingBox();
            BoundingBox link = control(a, "link").boundingBox();
            Assertions.assertThat(status.x + status.width <= link.x || status.y + status.height <= link.y)
                    .as("the status is clear of the button at %d pixels", width).isTrue();
        }
        control(a, "link").tap();
        select("document");
        threadsOf(a).suggestions().tap();
        assertThat(tab).not().containsText("Only B");
        threadsOf(a).button("Accept").tap();
        assertThat(threadsOf(b).suggestions()).hasCount(0);
    }

    @Test
    void aTabSaysWhatItIsWaitingFor() {
        browser.expect("404.* at .*/(editors/tabs\\.js|app/compiling\\.json)");
        use(browser.blank(new NewContextOptions()));
        AtomicBoolean building = new AtomicBoolean(true);
        page.route("**/app/compiling.json*",
                route -> route.fulfill(new Route.FulfillOptions().setStatus(building.get() ? 200 : 404).setBody("{}")));
        page.route("**/editors/tabs.js*", route -> route.fulfill(new Route.FulfillOptions()
                .setStatus(building.get() ? 404 : 200).setContentType("text/javascript").setBody("// Without npm.")));
        page.navigate(browser.server().address("/?loopback&tab=rule"));
        Locator place = page.locator("[data-tabs]");
        assertThat(place).containsText("still being built");
        building.set(false);
        assertThat(place).containsText("needs npm");
        page.unroute("**/editors/tabs.js*");
        page.locator("[data-tab=document]").click();
        assertThat(place).containsText("needs the Java service");
    }

    private void use(Page opened) {
        page = opened;
        tab = page.locator("[data-tabs] [data-shown]");
        a = tab.locator("[data-client=a]");
        b = tab.locator("[data-client=b]");
    }

    private void select(String name) {
        page.locator("[data-tab=" + name + "]").click();
        assertThat(tab).hasAttribute("data-shown", name);
        converges();
    }

    private void chooseInMenu(String name) {
        assertThat(control(a, name)).isHidden();
        control(a, "more").click();
        control(a, name).click();
    }

    private void converges() {
        assertThat(tab).hasAttribute("data-state", "converged");
    }

    private static Locator control(Locator parent, String name) {
        return parent.locator("[data-control=" + name + "]");
    }

    private static Locator value(Locator client, String key) {
        return client.locator("[data-key=" + key + "] .row-value");
    }

    private static Locator reason(Locator client, String key) {
        return client.locator("[data-key=" + key + "] .row-note");
    }

    /* Returns the ids that the service has for the clients of the present tab. */
    private static List<Object> userIds(Page of) {
        Locator shown = of.locator("[data-tabs] [data-shown]");
        assertThat(shown).hasAttribute("data-state", "converged");
        return shown.locator("thalweg-status").all().stream()
                .map(status -> status.evaluate("({ container }) => container.user.id")).toList();
    }

    private Locator step(String words) {
        return tab.locator(".thalweg-steps li").filter(new Locator.FilterOptions().setHasText(words));
    }

    /* Returns the end of the words. */
    private static Object selectWords(Locator client, String words) {
        return client.locator(".tiptap").evaluate("""
                ({ editor }, words) => {
                  editor.view.focus();
                  editor.state.doc.descendants((node, at) => {
                    const offset = node.text?.indexOf(words) ?? -1;
                    if (offset >= 0) {
                      editor.commands.setTextSelection({ from: at + offset, to: at + offset + words.length });
                    }
                  });
                  return editor.state.selection.to;
                }""", words);
    }

    /* In one input event, because the history starts another entry after a pause. */
    private void typeAfter(Locator client, String words, String text) {
        Object end = selectWords(client, words);
        client.locator(".tiptap").evaluate("({ editor }, end) => editor.commands.setTextSelection(end)", end);
        page.keyboard().insertText(text);
    }

    private static void drag(Locator client, String card, String column) {
        client.locator("[data-card='" + card + "']").dragTo(client.locator("[data-column=" + column + "]"));
    }

    private void screenshot(String name) {
        page.screenshot(new Page.ScreenshotOptions()
                .setPath(TestBrowser.output().resolve("screenshots/tab-" + name + ".png")));
    }
}
