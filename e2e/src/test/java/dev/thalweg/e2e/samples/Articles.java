package dev.thalweg.e2e.samples;

import static com.microsoft.playwright.assertions.PlaywrightAssertions.assertThat;
import static org.assertj.core.api.Assertions.assertThat;

import com.microsoft.playwright.Browser;
import com.microsoft.playwright.Locator;
import com.microsoft.playwright.Page;
import com.microsoft.playwright.options.FormData;
import com.microsoft.playwright.options.RequestOptions;
import dev.thalweg.e2e.support.Samples;
import dev.thalweg.e2e.support.TestBrowser;
import dev.thalweg.testkit.process.ChildProcess;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;

/** The running application {@code e2e/articles}, and what users do in its pages. */
record Articles(ChildProcess process, String address) implements AutoCloseable {
    static final Path JAR = Path.of(System.getProperty("thalweg.root"), "e2e/articles/target/articles.jar");
    static final String STARTED = "document.querySelector('.ProseMirror')?.editor !== undefined"
            + " && document.querySelector('thalweg-document')?.container?.connectionState === 'connected'";
    static final String COUNT_SOCKETS = """
            globalThis.sockets = [];
            globalThis.WebSocket = class extends WebSocket { constructor(...all) { super(...all); sockets.push(this); } };""";

    private static final String MAIN = "org.example.articles.Application";
    private static Articles shared;

    /** Returns the application without further properties, which all tests of this JVM share. */
    static Articles shared() throws Exception {
        if (shared == null) {
            shared = start();
        }
        return shared;
    }

    static Articles start(String... properties) throws Exception {
        return start(MAIN, ChildProcess.freePort(), properties);
    }

    /** Starts one of the applications in the jar. */
    static Articles start(String main, int port, String... properties) throws Exception {
        return start(JAR, main, port, properties);
    }

    static Articles start(Path jar, String main, int port, String... properties) throws Exception {
        // The WebJar is empty without these packages.
        Samples.install("integrations/js");
        Path project = Samples.install("e2e/articles");
        List<String> arguments = new ArrayList<>(List.of(main, "--server.port=" + port,
                "--spring.web.resources.static-locations=" + project.resolve("node_modules").toUri()));
        arguments.addAll(List.of(properties));
        ChildProcess process = new CachedApplication(jar, List.of(MAIN, "--server.port=0")).command(arguments).start();
        process.awaitLine("Ready");
        return new Articles(process, "http://127.0.0.1:" + port + "/press");
    }

    int port() {
        return URI.create(address).getPort();
    }

    String get(String path) {
        try (InputStream body = URI.create(address + path).toURL().openStream()) {
            return new String(body.readAllBytes(), StandardCharsets.UTF_8);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** Returns the key of a new row. */
    String create() {
        return get("/rows/new");
    }

    /** Returns the title, the teaser, the body and the sources, with bars between them. */
    String row(String id) {
        return get("/rows/" + id);
    }

    /** Keeps the edits of a row in its hook, so that any request can overtake them. */
    void hold(String id) {
        get("/rows/" + id + "/hold");
    }

    void release(String id) {
        get("/rows/" + id + "/release");
    }

    void awaitRow(Page page, String id, String part) {
        page.waitForCondition(() -> row(id).contains(part));
    }

    /** Returns an empty page of a user who has logged in. */
    Page user(TestBrowser browser, String name) {
        // On a busy machine, the first query can exceed its time limit.
        browser.expect("status of 503 ");
        Page page = browser.blank(new Browser.NewContextOptions());
        page.addInitScript(COUNT_SOCKETS);
        logIn(page, name);
        return page;
    }

    /** Opens an article, and waits until it is bound. */
    Page open(TestBrowser browser, String name, String library, String query) {
        Page page = user(browser, name);
        page.navigate(address + "/" + library + "/article?id=" + query);
        awaitStart(page);
        return page;
    }

    /** Logs in as another tab would, so the page keeps its scripts. */
    void logIn(Page page, String name) {
        String csrf = page.request().get(address + "/login").text()
                .replaceFirst("(?s).*name=\"_csrf\"[^>]* value=\"([^\"]+)\".*", "$1");
        assertThat(page.request().post(address + "/login", RequestOptions.create().setMaxRedirects(0)
                .setForm(FormData.create().set("username", name).set("password", "secret").set("_csrf", csrf)))
                .headers().get("location")).doesNotContain("login");
    }

    /* The pages' policy forbids the evaluation with which waitForFunction polls. */
    static void await(Page page, String condition) {
        page.waitForCondition(() -> Boolean.TRUE.equals(page.evaluate(condition)));
    }

    static void awaitStart(Page page) {
        page.waitForURL(url -> url.contains("/article?"));
        await(page, STARTED);
        assertThat(status(page)).hasAttribute("data-thalweg-state", Pattern.compile("saved|read-only"));
    }

    static void awaitSaving(Page page) {
        assertThat(status(page)).hasAttribute("data-thalweg-state", "saving");
    }

    static void awaitSockets(Page page, int count) {
        await(page, "sockets.filter(({ readyState }) => readyState < 2).length === " + count);
    }

    static Locator status(Page page) {
        return page.locator("thalweg-status");
    }

    static Locator title(Page page) {
        return page.locator("[name=title]");
    }

    static Locator body(Page page) {
        return page.locator("thalweg-editor [role=textbox]");
    }

    static void rename(Page page, String title) {
        title(page).fill(title);
        title(page).press("Enter");
    }

    static void write(Page page, String words) {
        body(page).click();
        page.keyboard().press("Control+End");
        page.keyboard().type(words);
    }

    static void leave(Page page) {
        page.click("#list");
        assertThat(page.locator("h1")).hasText("All articles");
    }

    @Override
    public void close() {
        process.close();
    }
}
