package dev.thalweg.e2e.samples;

import static com.microsoft.playwright.assertions.PlaywrightAssertions.assertThat;
import static dev.thalweg.e2e.samples.Articles.await;

import com.microsoft.playwright.Browser;
import com.microsoft.playwright.Page;
import com.microsoft.playwright.options.ReducedMotion;
import dev.thalweg.e2e.support.Samples;
import dev.thalweg.e2e.support.StaticServer;
import dev.thalweg.e2e.support.TestBrowser;
import dev.thalweg.testkit.process.ChildProcess;
import dev.thalweg.testkit.process.ProcessCommand;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Map;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.extension.RegisterExtension;

/** The pages of {@code e2e/spa}, built with Vite from the packed package, with a resource server on another origin. */
abstract class ShopPages {
    private static boolean isBuilt;
    static StaticServer site;
    static Articles shop;

    @RegisterExtension
    final TestBrowser browser = new TestBrowser();
    final String id = shop.get("/test/rows/new");

    @BeforeAll
    static void start() throws Exception {
        Path project = Samples.install("e2e/spa");
        if (!isBuilt) {
            ProcessCommand.of(project.resolve("prepare").toString()).limit(Duration.ofMinutes(4)).run();
            isBuilt = true;
        }
        site = StaticServer.of(project.resolve("target/site"), Map.of("Content-Security-Policy", "script-src 'self'"));
        int port = ChildProcess.freePort();
        shop = new Articles(Articles.start("org.example.shop.Shop", port, "--server.servlet.context-path=",
                "--shop.origin=" + site.address("")).process(), "http://127.0.0.1:" + port);
    }

    @AfterAll
    static void stop() {
        site.close();
        shop.close();
    }

    Page visit(String framework, String query) {
        // On a busy machine, the first query can exceed its time limit.
        browser.expect("status of 503 ");
        // Angular's compiler evaluates the template. Dialogs fade out, as they do for most users.
        return browser.visit(site.address("/" + framework + ".html?api=" + shop.address() + query),
                new Browser.NewContextOptions().setBypassCSP(framework.equals("angular"))
                        .setReducedMotion(ReducedMotion.NO_PREFERENCE));
    }

    /** Returns the React page, which is in strict mode. */
    Page user(String name) {
        Page page = visit("react", "");
        assertThat(page.locator("h1")).hasText("Please log in");
        logIn(page, name);
        return page;
    }

    Page vueUser(String name) {
        Page page = visit("vue", "&user=" + name);
        await(page, "'go' in globalThis");
        return page;
    }

    static void logIn(Page page, String name) {
        page.evaluate("(name) => logIn(name)", name);
        assertThat(page.locator("header")).hasCount(1);
    }

    static Page go(Page page, String path) {
        page.evaluate("(path) => go(path)", path);
        return page;
    }

    static Page open(Page page, String product) {
        go(page, "/products/" + product);
        await(page, Articles.STARTED + " && document.querySelector('thalweg-document').container.id === 'product-"
                + product + "'");
        return page;
    }

    static void awaitRow(Page page, String product, String part) {
        page.waitForCondition(() -> shop.get("/test/rows/" + product).contains(part));
    }
}
