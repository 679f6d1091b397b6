package dev.thalweg.e2e.support;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.gson.JsonObject;
import com.microsoft.playwright.Browser;
import com.microsoft.playwright.BrowserContext;
import com.microsoft.playwright.CDPSession;
import com.microsoft.playwright.ConsoleMessage;
import com.microsoft.playwright.Dialog;
import com.microsoft.playwright.Locator;
import com.microsoft.playwright.Page;
import com.microsoft.playwright.PlaywrightException;
import com.microsoft.playwright.Route;
import com.microsoft.playwright.assertions.PlaywrightAssertions;
import com.microsoft.playwright.options.ReducedMotion;
import dev.thalweg.testkit.browser.Browsers;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.Deque;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.extension.AfterEachCallback;
import org.junit.jupiter.api.extension.BeforeEachCallback;
import org.junit.jupiter.api.extension.ExtensionContext;
import org.junit.jupiter.api.extension.TestExecutionExceptionHandler;

/**
 * A JUnit extension for browser tests. It provides one browser and one service for all tests of this JVM, and pages
 * that belong to one test. Pages prefer reduced motion, unless their options say otherwise.
 *
 * <p>A page that logs an error or throws an exception fails its test, unless the test has {@linkplain #expect
 * announced} it. For a failed test, screenshots of its pages, their consoles and the logs of operations are saved in
 * {@code e2e/target/failures}. Later tests get a new service, so that a second try finds no documents of the first.
 */
public final class TestBrowser implements BeforeEachCallback, AfterEachCallback, TestExecutionExceptionHandler {
    private static final Path BUILT = Path.of(System.getProperty("thalweg.root"), "web", "target");
    public static final Path CONFORMANCE = Path.of(System.getProperty("thalweg.root"),
            "tools/programs/target/conformance");
    private static final Path OUTPUT = Path.of(System.getProperty("thalweg.root"), "e2e", "target");
    private static final Shared SHARED = new Shared();
    private static final double LIMIT_MILLIS = 40_000;
    /* Playwright's default is 5 s, which starting a program can exceed on a busy machine. */
    private static final double ASSERTION_MILLIS = 20_000;
    private static final Browser.NewContextOptions PLAIN = new Browser.NewContextOptions().setViewportSize(1280, 900);
    /** Browsers request this file whether a page has an icon or not. */
    private static final Pattern NO_ICON = Pattern.compile("404.* at .*/favicon\\.ico");

    /* Pages that can be reused, by the name of their options. */
    private static final Map<String, Deque<Visit>> LEFT = new HashMap<>();

    private final List<Visit> visits = new ArrayList<>();
    private final List<Pattern> expected = new ArrayList<>();
    /* What the pages of the pool have opened in this test. */
    private final Map<Page, URI> addresses = new HashMap<>();
    private final List<Runnable> listeners = new ArrayList<>();

    /**
     * The shared browser and servers, each started on first use. They are stopped when this JVM exits: JUnit closes its
     * own stores after each class, because Surefire runs the classes one by one.
     */
    private static final class Shared {
        private final Deque<AutoCloseable> opened = new ArrayDeque<>();
        private Browsers browsers;
        private ServiceProcess server;
        private final Map<Path, StaticServer> folders = new HashMap<>();

        Browsers browsers() {
            if (browsers == null) {
                browsers = keep(Browsers.launchForTests());
            }
            return browsers;
        }

        ServiceProcess server() {
            if (server == null) {
                try {
                    Path data = Files.createTempDirectory("thalweg-e2e");
                    keep(() -> delete(data));
                    server = keep(ServiceProcess.start(data));
                } catch (IOException e) {
                    throw new UncheckedIOException(e);
                }
            }
            return server;
        }

        void discardServer() {
            if (server != null) {
                server.kill();
                server = null;
            }
        }

        StaticServer serve(Path folder) {
            assertThat(folder).as("built programs (compile them with mvn package, or ./dev interop)").isDirectory();
            return folders.computeIfAbsent(folder, key -> {
                try {
                    return keep(StaticServer.of(folder));
                } catch (IOException e) {
                    throw new UncheckedIOException(e);
                }
            });
        }

        private <T extends AutoCloseable> T keep(T resource) {
            if (opened.isEmpty()) {
                Runtime.getRuntime().addShutdownHook(new Thread(this::close));
            }
            opened.push(resource);
            return resource;
        }

        private void close() {
            while (!opened.isEmpty()) {
                try {
                    opened.pop().close();
                } catch (Exception | AssertionError e) {
                    e.printStackTrace();
                }
            }
        }
    }

    /**
     * A page with its console messages.
     *
     * @param pool the pages to which it returns after a test, or null if it is closed
     */
    private record Visit(BrowserContext context, Page page, List<String> console, List<String> errors,
            Deque<Visit> pool) {}

    /** Returns the shared service, which tests must not stop. */
    public ServiceProcess server() {
        return SHARED.server();
    }

    /**
     * Opens the demo page of the shared service, if possible in a page of an earlier test: opening a new page takes
     * three times as long as loading the demo. Tests that change the page's size or intercept requests open one of
     * their own.
     *
     * @param query without question mark
     * @param documentId empty for a new document
     */
    public DemoPage open(String query, String documentId) {
        return demo(reuse("demo", PLAIN, demoAddress(server(), query, documentId)), "[data-rig]");
    }

    /** Opens the demo page of a service. */
    public DemoPage open(ServiceProcess server, String query, String documentId) {
        return demo(visit(demoAddress(server, query, documentId), PLAIN), "[data-rig]");
    }

    private static String demoAddress(ServiceProcess server, String query, String documentId) {
        return server.address("/?latency=0&" + query + (documentId.isEmpty() ? "" : "#doc=" + documentId));
    }

    /**
     * Opens any page, if possible in a cleared page of an earlier test, which takes less than half of the time. The test
     * must handle dialogs with {@link #onDialog}, and must not add scripts or change the page's size.
     */
    public Page reuse(String address, String locale, String timeZone) {
        return reuse(locale + " " + timeZone, new Browser.NewContextOptions().setLocale(locale).setTimezoneId(timeZone),
                address);
    }

    private Page reuse(String name, Browser.NewContextOptions options, String address) {
        BrowserRetries.pageOpened();
        Deque<Visit> pool = LEFT.computeIfAbsent(name, _ -> new ArrayDeque<>());
        Visit visit = pool.poll();
        if (visit == null) {
            visit = start(newContext(options), pool);
        } else {
            visits.add(visit);
        }
        addresses.put(visit.page(), URI.create(address.split("[?#]", 2)[0]));
        visit.page().navigate(address);
        return visit.page();
    }

    /** Handles the dialogs of a page until this test ends. */
    public void onDialog(Page page, Consumer<Dialog> handler) {
        Consumer<Dialog> listener = dialog -> {
            try {
                handler.accept(dialog);
            } catch (PlaywrightException e) {
                // On a busy machine, Playwright can have let the page go already.
                if (!dialog.type().equals("beforeunload") || !e.getMessage().contains("already handled")) {
                    throw e;
                }
            }
        };
        page.onDialog(listener);
        listeners.add(() -> page.offDialog(listener));
    }

    /**
     * Loads a compiled program into a page of its own.
     *
     * @param name its file without the extension
     */
    public BrowserProgram program(String name, String target) {
        assertThat(BUILT.resolve(name + "." + target)).isRegularFile();
        // Any file that does not run a program.
        return BrowserProgram.load(builtPage("/module/package.json", new Browser.NewContextOptions()), "/" + name,
                target);
    }

    /** Loads the program that compares the browser with the JVM into a page of its own. */
    public BrowserProgram conformance(String target) {
        Page page = visit(SHARED.serve(CONFORMANCE).address("/conformance.wasm-runtime.js"),
                new Browser.NewContextOptions());
        return BrowserProgram.load(page, "/conformance", target);
    }

    /**
     * Opens a file from the output of the web module.
     *
     * @param path relative to its {@code target}
     */
    public Page builtPage(String path, Browser.NewContextOptions options) {
        return visit(SHARED.serve(BUILT).address(path), options);
    }

    /** Opens any page. */
    public Page visit(String address, Browser.NewContextOptions options) {
        Page page = blank(options);
        page.navigate(address);
        return page;
    }

    /** Opens an empty page. */
    public Page blank(Browser.NewContextOptions options) {
        return start(newContext(options), null).page();
    }

    private static BrowserContext newContext(Browser.NewContextOptions options) {
        // Playwright retries a click on a moving element with other scroll positions, at which a card in the margin
        // can collapse and hide its buttons.
        options.reducedMotion = Objects.requireNonNullElse(options.reducedMotion, Optional.of(ReducedMotion.REDUCE));
        BrowserContext context = SHARED.browsers().browser().newContext(options);
        context.setDefaultTimeout(LIMIT_MILLIS);
        return context;
    }

    /** Starts another browser, whose data stay in a folder. Closing the result ends it. */
    public BrowserContext withProfile(Path profile) {
        BrowserContext context = SHARED.browsers().launchWithProfile(profile);
        context.setDefaultTimeout(LIMIT_MILLIS);
        return context;
    }

    /** Opens the address of a page in another tab of the same browser. */
    public Page beside(Page first) {
        Page page = start(first.context(), null).page();
        page.navigate(first.url());
        return page;
    }

    private Visit start(BrowserContext context, Deque<Visit> pool) {
        BrowserRetries.pageOpened();
        Page page = context.newPage();
        Visit visit = new Visit(context, page, new ArrayList<>(), new ArrayList<>(), pool);
        visits.add(visit);
        page.onConsoleMessage(message -> heard(visit, message));
        page.onPageError(error -> {
            visit.console().add("uncaught: " + error);
            visit.errors().add("uncaught: " + error);
        });
        return visit;
    }

    /** Returns the demo in a page. */
    public DemoPage demo(Page page, String selector) {
        return demo(page, page.locator(selector));
    }

    /** Returns the demo in a page. */
    public DemoPage demo(Page page, Locator locator) {
        return new DemoPage(page, locator, OUTPUT.resolve("screenshots"));
    }

    /** Allows the page to log an error that matches an expression, for example when a server is stopped. */
    public void expect(String regex) {
        expected.add(Pattern.compile(regex));
    }

    /** Returns the console messages of all pages, as {@code type: text at place}. */
    public List<String> console() {
        return visits.stream().flatMap(visit -> visit.console().stream()).toList();
    }

    /** Returns the folder for logs and screenshots. */
    public static Path output() {
        return OUTPUT;
    }

    /** Deletes a folder. */
    static void delete(Path directory) throws IOException {
        try (Stream<Path> files = Files.walk(directory)) {
            for (Path file : files.sorted(Comparator.reverseOrder()).toList()) {
                Files.deleteIfExists(file);
            }
        }
    }

    @Override
    public void beforeEach(ExtensionContext context) throws IOException {
        Files.createDirectories(OUTPUT.resolve("screenshots"));
        PlaywrightAssertions.setDefaultAssertionTimeout(ASSERTION_MILLIS);
    }

    @Override
    public void handleTestExecutionException(ExtensionContext context, Throwable failure) throws Throwable {
        throw withReport(context, failure);
    }

    @Override
    public void afterEach(ExtensionContext context) throws Exception {
        List<String> errors = visits.stream().flatMap(visit -> visit.errors().stream()).filter(error -> expected
                .stream().noneMatch(pattern -> pattern.matcher(error).find())).toList();
        try {
            if (!errors.isEmpty() && context.getExecutionException().isEmpty()) {
                AssertionError failure = new AssertionError("the browser reported errors:\n"
                        + String.join("\n", errors));
                withReport(context, failure);
                throw failure;
            }
        } finally {
            boolean passed = context.getExecutionException().isEmpty() && errors.isEmpty();
            listeners.forEach(Runnable::run);
            for (Visit visit : visits) {
                if (passed && visit.pool() != null && visit.context().pages().equals(List.of(visit.page()))) {
                    leave(visit, addresses.get(visit.page()));
                } else {
                    visit.context().close();
                }
            }
            visits.clear();
            expected.clear();
            addresses.clear();
            listeners.clear();
            if (!passed) {
                LEFT.values().forEach(pool -> pool.forEach(visit -> visit.context().close()));
                LEFT.clear();
                SHARED.discardServer();
            }
        }
    }

    /* Clears a page for the next test. A page that is left stores its work, and only its origin can clear its session. */
    private static void leave(Visit visit, URI address) {
        Page page = visit.page();
        String empty = address.resolve("/empty").toString();
        page.mouse().move(0, 0);
        page.route(empty, route -> route.fulfill(new Route.FulfillOptions().setContentType("text/html")
                .setBody("<link rel=icon href=data:,>")));
        page.navigate(empty);
        page.evaluate("sessionStorage.clear()");
        page.unrouteAll();
        visit.context().unrouteAll();
        JsonObject all = new JsonObject();
        all.addProperty("origin", address.getScheme() + "://" + address.getAuthority());
        all.addProperty("storageTypes", "all");
        CDPSession session = visit.context().newCDPSession(page);
        session.send("Storage.clearDataForOrigin", all);
        session.detach();
        visit.console().clear();
        visit.errors().clear();
        visit.pool().push(visit);
    }

    private void heard(Visit visit, ConsoleMessage message) {
        String line = message.type() + ": " + message.text() + " at " + message.location();
        visit.console().add(line);
        if (message.type().equals("error") && !NO_ICON.matcher(line).find()) {
            visit.errors().add(line);
        }
    }

    private Throwable withReport(ExtensionContext context, Throwable failure) throws IOException {
        String name = (context.getRequiredTestClass().getSimpleName() + " " + context.getParent()
                .map(ExtensionContext::getDisplayName).orElse("") + " " + context.getDisplayName())
                .replaceAll("[^A-Za-z0-9-]+", "-");
        Path directory = OUTPUT.resolve("failures").resolve(name);
        Files.createDirectories(directory);
        StringBuilder report = new StringBuilder("kept in " + OUTPUT.getParent().getParent().relativize(directory));
        for (int i = 0; i < visits.size(); i++) {
            Visit visit = visits.get(i);
            report.append("\n\npage ").append(i + 1).append(": ").append(visit.page().url()).append('\n');
            try {
                visit.page().screenshot(new Page.ScreenshotOptions().setFullPage(true)
                        .setPath(directory.resolve("page-" + (i + 1) + ".png")));
                for (Locator shown : visit.page().locator("[data-rig]").all()) {
                    report.append(Snapshot.of(shown.evaluate(Snapshot.SCRIPT)).description()).append('\n');
                }
            } catch (PlaywrightException | AssertionError gone) {
                report.append("cannot be looked at: ").append(gone.getMessage()).append('\n');
            }
            report.append("console:\n").append(String.join("\n", visit.console()));
        }
        Files.writeString(directory.resolve("report.txt"), report);
        failure.addSuppressed(new AssertionError(report.toString()));
        return failure;
    }
}
