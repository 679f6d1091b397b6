package dev.thalweg.e2e.samples;

import static com.microsoft.playwright.assertions.PlaywrightAssertions.assertThat;
import static dev.thalweg.e2e.samples.Articles.await;
import static dev.thalweg.e2e.samples.Articles.status;
import static dev.thalweg.e2e.samples.CustomersSampleIT.button;
import static dev.thalweg.e2e.samples.CustomersSampleIT.control;
import static dev.thalweg.e2e.support.ThreadList.threadsOf;
import static org.assertj.core.api.Assertions.assertThat;

import com.microsoft.playwright.Browser;
import com.microsoft.playwright.Dialog;
import com.microsoft.playwright.Locator;
import com.microsoft.playwright.Page;
import com.microsoft.playwright.assertions.LocatorAssertions;
import dev.thalweg.e2e.support.TestBrowser;
import dev.thalweg.testkit.process.ChildProcess;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.io.TempDir;

/** Pages with {@code thalweg-document} that stay open while another release of their record is deployed. */
@Tag("interop")
class DocumentReleasesIT {
    private static final String CONTAINER = "document.querySelector('thalweg-document').container";

    @RegisterExtension
    final TestBrowser browser = new TestBrowser();
    @TempDir
    Path data;
    private int port;
    private Articles application;

    @BeforeEach
    void prepare() throws Exception {
        port = ChildProcess.freePort();
        browser.expect("Failed to load resource|WebSocket connection");
    }

    @AfterEach
    void stop() {
        application.close();
    }

    private void deploy(int release) throws Exception {
        if (application != null) {
            application.close();
        }
        application = Articles.start("org.example.releases.Releases", port, "--release=" + release,
                "--thalweg.embedded.in-memory=false", "--thalweg.embedded.data=" + data.resolve("documents"),
                "--spring.datasource.url=jdbc:h2:" + data.resolve("rows") + ";WRITE_DELAY=0",
                "--spring.sql.init.mode=always", "--spring.sql.init.schema-locations=classpath:releases.sql");
    }

    private Page open(String row) {
        Page page = browser.visit(application.address() + "/edit/" + row, new Browser.NewContextOptions());
        await(page, Articles.STARTED);
        assertThat(status(page)).hasText("Saved");
        page.evaluate("() => { globalThis.container = " + CONTAINER + "; }");
        return page;
    }

    /* A client waits longer after each failed attempt. */
    private static void reconnect(Page... pages) {
        for (Page page : pages) {
            page.evaluate("container.connect()");
            await(page, "container.connectionState === 'connected'");
        }
    }

    private static void enter(Page page, String label, String value) {
        control(page, label).fill(value);
        control(page, label).press("Enter");
    }

    private static void assertOutdated(Page page) {
        assertThat(status(page)).containsText("This form has changed");
        assertThat(status(page)).hasAttribute("data-thalweg-state", "closed");
        assertThat(button(page, "Reload")).isVisible();
        assertThat(control(page, "Name")).not().isEditable();
        assertThat(page.locator(".ProseMirror")).hasText("Quiet");
        assertThat(page.locator("[contenteditable=true]")).hasCount(0);
        assertThat(page.evaluate(CONTAINER + " === undefined")).isEqualTo(true);
    }

    @Test
    void aLockedRecordOfAnotherReleaseSaysWhyItCannotBeOpened() throws Exception {
        deploy(1);
        open("changed/5").navigate("about:blank");
        application.get("/lock/changed-5");

        deploy(2);
        Page page = browser.visit(application.address() + "/edit/changed/5", new Browser.NewContextOptions());
        assertThat(status(page)).containsText("The record is locked, and was saved by another version");
        assertThat(button(page, "Reload")).hasCount(0);
        assertThat(control(page, "Name")).not().isEditable();
    }

    @Test
    void aSaveDuringARebuildIsReturnedWhole() throws Exception {
        deploy(1);
        Page tagged = browser.visit(application.address() + "/dialog/6", new Browser.NewContextOptions());
        await(tagged, Articles.STARTED);
        tagged.evaluate("() => { globalThis.container = " + CONTAINER + "; }");
        button(tagged, "Edit").click();
        Page bound = browser.visit(application.address() + "/bound/7?status=true", new Browser.NewContextOptions());
        Page bare = browser.visit(application.address() + "/bound/8", new Browser.NewContextOptions());
        for (Page page : List.of(tagged, bound, bare)) {
            await(page, "globalThis.container?.connectionState === 'connected'");
            page.evaluate("container.disconnect()");
            control(page, "Name").fill("Valve");
            control(page, "Weight").fill("93");
            button(page, "Save").click();
        }
        bound.evaluate("() => { import('thalweg/stores').then(({ whenSaved }) => whenSaved()); }");

        deploy(2);
        reconnect(tagged, bound, bare);
        assertThat(status(tagged)).hasText("Reload needed");
        assertThat(button(tagged, "Save")).isDisabled();
        button(tagged, "Cancel").click();
        assertThat(status(tagged)).containsText("NameValve");
        assertThat(status(tagged)).containsText("Weight93");
        button(tagged, "Reload").click(new Locator.ClickOptions().setTrial(true));
        assertThat(tagged.locator(".ProseMirror")).hasText("Quiet");

        assertThat(bound.locator("dialog")).containsText("One of your changes is not saved");
        assertThat(status(bound)).hasAttribute("data-thalweg-state", "unsaved");
        for (Page page : List.of(bound, bare)) {
            assertThat(page.locator("form").first()).containsText("An update of the application changed the form");
            assertThat(page.locator("[name=name]")).hasValue("Valve");
            assertThat(page.locator("[name=weight]")).hasValue("93");
            assertThat(page.evaluate("saves")).isEqualTo(0);
        }
        assertThat(List.of("6", "7", "8")).map(application::row).containsOnly("Pump||7.00");

        tagged.onDialog(Dialog::accept);
        tagged.reload();
        assertThat(status(tagged)).containsText("Valve");
        assertThat(status(tagged)).containsText("93");
    }

    @Test
    void aReleaseWithoutCommentsShowsAnUnsentOneUntilItIsDiscarded() throws Exception {
        deploy(1);
        Page page = open("plain/6");
        page.evaluate("""
                () => sessionStorage.setItem(
                    `thalweg/typed/${JSON.stringify([container.user.id, container.id, container[Symbol.for("thalweg.tenant")]])}/comments/thread/earlier`,
                    JSON.stringify([{ name: "new", text: "Is the weight right?" }]))""");
        page.onDialog(Dialog::accept);
        for (int i = 0; i < 2; i++) {
            page.reload();
            assertThat(status(page)).containsText("Is the weight right?");
        }

        button(page, "Discard").click();
        button(page, "Discard").click();
        assertThat(status(page)).hasText("Saved");
        assertThat(page.evaluate("sessionStorage.length")).isEqualTo(0);
    }

    @Test
    void pagesOfBothReleasesSaveOrReturnEachValue() throws Exception {
        deploy(1);
        Page withoutField = open("added/1");
        Page typing = open("changed/2");
        Page offline = open("changed/2");
        Page renamed = open("renamed/3");
        control(typing, "Name").click();
        threadsOf(typing).add("Is this final?");
        assertThat(threadsOf(offline).bodies()).hasText("Is this final?");
        control(typing, "Weight").fill("81");
        offline.evaluate("container.disconnect()");
        enter(offline, "Name", "Valve");
        enter(offline, "Weight", "93");

        deploy(2);
        Page withField = open("added/1");
        reconnect(withoutField);
        enter(withField, "Number", "A-1");
        enter(withoutField, "Name", "Valve");
        application.awaitRow(withField, "1", "Valve|A-1|");

        Page decimal = open("changed/2");
        reconnect(typing, offline);
        assertOutdated(typing);
        assertThat(status(typing)).containsText("81");
        assertThat(control(typing, "Part")).hasValue("Seal");
        assertThat(control(typing, "Part")).not().isEditable();
        assertOutdated(offline);
        assertThat(status(offline)).containsText("Weight93");
        application.awaitRow(offline, "2", "Valve||7.00");
        enter(decimal, "Weight", "8");
        application.awaitRow(decimal, "2", "Valve||8.00");
        assertThat(threadsOf(decimal).bodies()).hasText("Is this final?");
        // No page of the new release asks for this one.
        reconnect(renamed);
        assertOutdated(renamed);
        Page numbered = open("numbered/4");

        deploy(1);
        reconnect(numbered);
        enter(numbered, "Name", "Waiting");
        reconnect(withField, decimal, typing, offline, renamed);
        assertThat(control(withField, "Number")).hasValue("");
        assertThat(status(withField)).containsText("Reload needed");
        enter(withField, "Name", "Tap");
        application.awaitRow(withField, "1", "Tap|A-1|");
        assertThat(status(withField)).containsText("Reload needed");
        reconnect(withoutField);
        assertThat(control(withoutField, "Name")).hasValue("Tap");
        assertThat(status(withoutField)).hasText("Saved");
        enter(withField, "Number", "A-2");
        assertThat(control(withField, "Number")).hasAttribute("aria-invalid", "true");

        assertOutdated(decimal);
        assertThat(control(offline, "Weight")).isEditable();
        assertThat(control(offline, "Part")).isEditable();
        assertThat(offline.locator("[contenteditable=true]")).hasText("Quiet");
        assertThat(control(offline, "Weight")).hasValue("8");
        assertThat(status(offline)).containsText("Weight93");
        button(offline, "Dismiss").click();
        assertThat(status(offline)).hasText("Saved");
        enter(offline, "Weight", "9");
        application.awaitRow(offline, "2", "Valve||9.00");
        assertThat(threadsOf(offline).bodies()).hasText("Is this final?");
        assertThat(status(typing)).not().containsText("This form has changed");
        assertThat(control(renamed, "Name")).isEditable();
        enter(renamed, "Name", "Tap");
        application.awaitRow(renamed, "3", "Tap|");

        assertThat(status(numbered)).containsText("NameWaiting",
                new LocatorAssertions.ContainsTextOptions().setTimeout(90_000));
        assertThat(status(numbered)).containsText("reload the page");
        assertThat(application.row("4")).startsWith("Pump|");
    }
}
