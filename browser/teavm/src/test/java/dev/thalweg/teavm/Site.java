package dev.thalweg.teavm;

import com.microsoft.playwright.BrowserContext;
import com.microsoft.playwright.Page;
import com.sun.net.httpserver.HttpHandler;
import com.sun.net.httpserver.HttpServer;
import com.sun.net.httpserver.SimpleFileServer;
import dev.thalweg.embedded.EmbeddedService;
import dev.thalweg.json.JsonArray;
import dev.thalweg.rules.EditRule;
import dev.thalweg.server.ServerException;
import dev.thalweg.testkit.browser.Browsers;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.UUID;
import org.example.pages.Mistakes;

/** A web server for the {@link TestPages}, a service and a browser. */
final class Site implements AutoCloseable {
    final EmbeddedService service;
    private final HttpServer files;
    private final Browsers browsers;

    /** A page, and the lines of its console. */
    record Tab(Page page, List<String> lines) {
        /** Waits for a line that begins with a text, and returns it. */
        String line(String start) {
            try {
                page.waitForCondition(() -> lines.stream().anyMatch(line -> line.startsWith(start)));
            } catch (RuntimeException e) {
                throw new AssertionError("no line begins with \"" + start + "\":\n" + String.join("\n", lines), e);
            }
            return lines.stream().filter(line -> line.startsWith(start)).findFirst().orElseThrow();
        }
    }

    Site(EditRule<?>... rules) throws IOException, ServerException {
        this(Browsers.launchForTests(), rules);
    }

    Site(Browsers browsers, EditRule<?>... rules) throws IOException, ServerException {
        this.browsers = browsers;
        var builder = EmbeddedService.builder().inMemory().tenant("tinylicious", Mistakes.KEY).port(0);
        List.of(rules).forEach(builder::rule);
        service = builder.start();
        files = SimpleFileServer.createFileServer(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0),
                Files.createDirectories(TestPages.FOLDER), SimpleFileServer.OutputLevel.NONE);
        files.start();
    }

    /** Answers the requests below a path at the origin of the pages. */
    void route(String path, HttpHandler handler) {
        files.createContext(path, handler);
    }

    /** Returns a browser with storage of its own. */
    BrowserContext device() {
        return browsers.browser().newContext();
    }

    /** Starts a program with its loader, in a new tab. */
    Tab open(BrowserContext device, Class<?> main, String target, String... arguments) {
        // The loader comes with the JavaScript.
        TestPages.compile(main, "js");
        TestPages.compile(main, target);
        return open(device, "thalweg-page.js", main.getSimpleName(), target, arguments);
    }

    Tab open(BrowserContext device, String loader, String program, String target, String... arguments) {
        Tab tab = new Tab(device.newPage(), new ArrayList<>());
        tab.page.onConsoleMessage(message -> tab.lines.add(message.text().stripTrailing()));
        return open(tab, loader, program, target, arguments);
    }

    /** Replaces the page of a tab. */
    Tab open(Tab tab, String loader, String program, String target, String... arguments) {
        String name = UUID.randomUUID() + ".html";
        Path html = TestPages.FOLDER.resolve(name);
        try {
            Files.writeString(html, """
                    <!doctype html>
                    <meta charset="utf-8">
                    <link rel="icon" href="data:,">
                    <script src="%s" data-program="%s" data-target="%s" data-arguments='%s'></script>
                    """.formatted(loader, program, target, JsonArray.ofStrings(List.of(arguments)).toJson()));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        html.toFile().deleteOnExit();
        tab.page.navigate("http://localhost:" + files.getAddress().getPort() + "/" + name);
        return tab;
    }

    @Override
    public void close() throws ServerException {
        browsers.close();
        files.stop(0);
        service.close();
    }
}
