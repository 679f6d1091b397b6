package dev.thalweg.e2e.samples;

import static com.microsoft.playwright.assertions.PlaywrightAssertions.assertThat;
import static dev.thalweg.e2e.samples.Articles.await;
import static dev.thalweg.e2e.samples.Articles.status;
import static dev.thalweg.e2e.samples.CustomersSampleIT.button;
import static org.assertj.core.api.Assertions.assertThat;

import com.microsoft.playwright.Browser;
import com.microsoft.playwright.Page;
import com.microsoft.playwright.Route;
import dev.thalweg.e2e.support.TestBrowser;
import dev.thalweg.testkit.process.ChildProcess;
import java.nio.file.Path;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.io.TempDir;

/** Pages with {@code thalweg-document} whose document is owned by a release that links other texts. */
@Tag("interop")
class TextReleasesIT {
    private static final String CONTAINER = "document.querySelector('thalweg-document').container";
    private static final String EDITOR = "thalweg-editor [role=textbox]";

    @RegisterExtension
    final TestBrowser browser = new TestBrowser();
    @TempDir
    Path data;
    private int port;
    private Articles application;

    @AfterEach
    void stop() {
        application.close();
    }

    private void deploy(int release) throws Exception {
        if (application == null) {
            port = ChildProcess.freePort();
        } else {
            application.close();
        }
        application = Articles.start("org.example.texts.Texts", port, "--release=" + release,
                "--thalweg.embedded.in-memory=false", "--thalweg.embedded.data=" + data.resolve("documents"),
                "--spring.datasource.url=jdbc:h2:" + data.resolve("rows") + ";WRITE_DELAY=0",
                "--spring.sql.init.mode=always", "--spring.sql.init.schema-locations=classpath:releases.sql");
    }

    private Page open(Page page) {
        page.navigate(application.address() + "/edit");
        await(page, CONTAINER + "?.connectionState === 'connected'");
        assertThat(status(page)).hasText("Saved");
        return page;
    }

    private Page blank() {
        return browser.blank(new Browser.NewContextOptions());
    }

    /* A client waits longer after each failed attempt. */
    private static void reconnect(Page page) {
        page.evaluate(CONTAINER + ".connect()");
        await(page, CONTAINER + ".connectionState === 'connected'");
    }

    private static void type(Page page, String selector, String words) {
        page.focus(selector);
        page.keyboard().press("Control+End");
        page.keyboard().type(words);
    }

    private static void assertReturned(Page page, String words) {
        assertThat(status(page)).containsText(words);
        assertThat(status(page)).containsText("Reload the page");
        assertThat(status(page)).hasAttribute("data-thalweg-state", "failed");
        assertThat(button(page, "Reload")).isVisible();
    }

    @Test
    void wordsThatTheOwnerWouldNotWriteAreReturned() throws Exception {
        browser.expect("Failed to load resource|WebSocket connection");
        deploy(1);
        Page rich = open(blank());
        type(rich, EDITOR, " pump");
        application.awaitRow(rich, "1", "<p>Quiet pump</p>");
        String earlierToken = application.get("/thalweg/token?document=item-1&linked=own");

        deploy(2);
        Page plain = blank();
        // As in a rolling deployment, the other release answers one of the page's requests.
        plain.route(url -> url.endsWith("&linked=own"),
                route -> route.fulfill(new Route.FulfillOptions().setBody(earlierToken)));
        open(plain);
        assertThat(plain.locator("[name=notes]")).hasValue("<p>Quiet pump</p>");
        type(plain, "[name=sku]", "A1");
        type(plain, "[name=notes]", "<hr>");
        application.awaitRow(plain, "1", "Pump|A1|<p>Quiet pump</p><hr>");
        reconnect(rich);
        assertThat(rich.locator(EDITOR)).containsText("<hr>");
        type(rich, EDITOR, " formatted");
        assertReturned(rich, "formatted");

        deploy(1);
        reconnect(plain);
        type(plain, "[name=sku]", " unlinked");
        assertReturned(plain, "unlinked");
        assertThat(plain.locator("[name=sku]")).isEmpty();
        plain.fill("[name=name]", "Valve");
        plain.press("[name=name]", "Enter");
        application.awaitRow(plain, "1", "Valve");
        assertThat(application.row("1")).isEqualTo("Valve|A1|<p>Quiet pump</p><hr>");
    }
}
