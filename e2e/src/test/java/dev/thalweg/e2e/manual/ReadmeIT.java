package dev.thalweg.e2e.manual;

import static org.assertj.core.api.Assertions.assertThat;

import com.microsoft.playwright.Browser;
import com.microsoft.playwright.Page;
import com.microsoft.playwright.Route;
import com.microsoft.playwright.assertions.PlaywrightAssertions;
import dev.thalweg.e2e.support.Samples;
import dev.thalweg.e2e.support.StaticServer;
import dev.thalweg.e2e.support.TestBrowser;
import dev.thalweg.embedded.EmbeddedService;
import dev.thalweg.json.JsonObject;
import dev.thalweg.json.JsonValue;
import dev.thalweg.jvm.TokenIssuer;
import dev.thalweg.jvm.TypeScriptSchema;
import dev.thalweg.protocol.Scopes;
import dev.thalweg.rules.EditRule;
import dev.thalweg.server.ServerOptions;
import dev.thalweg.server.ThalwegServer;
import dev.thalweg.server.storage.MemoryStore;
import dev.thalweg.testkit.process.ChildProcess;
import dev.thalweg.testkit.process.ProcessCommand;
import java.io.IOException;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.function.Supplier;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import javax.tools.ToolProvider;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.io.TempDir;

/** Runs the programs that the README, the guide to installation and the README of the npm package show. */
@Tag("interop")
@Tag("gate")
class ReadmeIT {
    private static final Path ROOT = Path.of(System.getProperty("thalweg.root"));
    private static final String KEY = "the key with which this test signs tokens";
    /** Makes a class of the README's rule. {@code DemoPageCodeTest} runs the same lines with Spring. */
    private static final String SHOP = """
            import dev.thalweg.jvm.tree.*;
            import dev.thalweg.rules.*;
            import dev.thalweg.schema.*;

            public class Shop implements java.util.function.Supplier<EditRule<?>> {
                @interface Bean {}

                public EditRule<?> get() {
                    return largeOrders();
                }
            """;

    @RegisterExtension
    final TestBrowser browser = new TestBrowser();

    private ThalwegServer server;

    @TempDir
    private Path folder;

    @BeforeEach
    void startService() throws Exception {
        server = ThalwegServer.start(ServerOptions.DEFAULT.withAddress("127.0.0.1", 0), new MemoryStore());
    }

    @AfterEach
    void stopService() throws Exception {
        server.close();
    }

    @Test
    void thePageShowsAClerkWhyTheRuleRejectsALargeOrder() throws Exception {
        Path source = Files.writeString(folder.resolve("Shop.java"), SHOP + block("README.md", "java spring") + "}");
        assertThat(ToolProvider.getSystemJavaCompiler().run(null, null, null, "-proc:none", "-cp",
                System.getProperty("java.class.path"), source.toString())).isZero();
        Path project = Samples.install("e2e/forms");
        Path site = Files.createDirectories(project.resolve("target/readme"));
        try (var classes = new URLClassLoader(new URL[] {folder.toUri().toURL()}, getClass().getClassLoader())) {
            var rule = (EditRule<?>) ((Supplier<?>) classes.loadClass("Shop").getConstructor().newInstance()).get();
            TypeScriptSchema.of(rule.type()).importing("thalweg/app").write(site.resolve("schema.ts"));
            bundle(project, site, block("README.md", "html"));
            try (var service = EmbeddedService.builder().inMemory().tenant("shop", KEY).port(0).rule(rule).start();
                    StaticServer host = StaticServer.of(site)) {
                Page clerk = visit(host, service, "CLERK");
                // The form has its values when the document exists.
                PlaywrightAssertions.assertThat(clerk.getByLabel("Amount")).hasValue("1");
                Page manager = visit(host, service, "MANAGER");
                PlaywrightAssertions.assertThat(manager.getByLabel("Amount")).hasValue("1");

                enter(clerk, "Amount", "900");
                PlaywrightAssertions.assertThat(clerk.locator("form"))
                        .containsText("Only managers order more than 500");
                enter(clerk, "Article", "Rope");
                PlaywrightAssertions.assertThat(manager.getByLabel("Article")).hasValue("Rope");
                PlaywrightAssertions.assertThat(manager.getByLabel("Amount")).hasValue("1");

                clerk.getByLabel("Amount").press("Escape");
                enter(manager, "Amount", "800");
                PlaywrightAssertions.assertThat(clerk.getByLabel("Amount")).hasValue("800");
                clerk.navigate("about:blank");
                manager.navigate("about:blank");
            }
        }
    }

    /** Writes a page into a folder of an npm project, with its script as a bundle. */
    private static void bundle(Path project, Path site, String page) throws IOException {
        String[] parts = page.split("<script type=\"module\">|</script>", -1);
        Files.writeString(site.resolve("source.js"), parts[1]);
        Files.writeString(site.resolve("index.html"), parts[0] + "<script type='module' src='page.js'></script>");
        ProcessCommand.of(project.resolve("node_modules/.bin/esbuild").toAbsolutePath().toString(), "source.js",
                "--bundle", "--format=esm", "--preserve-symlinks", "--external:node:*", "--log-level=error",
                "--outfile=page.js").folder(site).run();
    }

    /** Opens the page for a user with a role, and answers the two routes that the starter has for pages. */
    private Page visit(StaticServer host, EmbeddedService service, String role) {
        String token = new TokenIssuer("shop", KEY).sign("order-1", JsonObject.of("id", JsonValue.of(role)),
                List.of(Scopes.READ, Scopes.WRITE, "authority:ROLE_" + role));
        Page page = browser.blank(new Browser.NewContextOptions());
        page.route("**/thalweg/{service,token*}", route -> route.fulfill(new Route.FulfillOptions().setBody(JsonObject
                .builder().put("url", service.address()).put("tenant", "shop").put("token", token).build().toJson())));
        page.navigate(host.address("/index.html"));
        return page;
    }

    private static void enter(Page page, String label, String value) {
        page.getByLabel(label).fill(value);
        page.getByLabel(label).blur();
    }

    @Test
    void clientsInJavaVoteInTheSamePoll() throws Exception {
        assertThat(runJava().lines()).contains("1 votes");
        assertThat(runJava().lines()).contains("2 votes");
    }

    @Test
    void aClientInJavaScriptSeesVotesFromJava() throws Exception {
        // The line for Node.js 20 is a comment.
        String javaScript = withUrl(block("docs/install.md", "js program")).replace("// webSocket", "webSocket");
        try (ChildProcess node = program("readme-poll.mjs", javaScript).start()) {
            node.awaitLine("1 votes");
            assertThat(runJava().lines()).contains("2 votes");
            node.awaitLine("2 votes");
        }
    }

    @Test
    void offlineTextsMerge() throws Exception {
        String javaScript = block("browser/module/README.md", "js", "thalweg/local");
        assertThat(program("readme-local.mjs", javaScript).run().strip()).isEqualTo("Hello world");
    }

    private String runJava() throws IOException {
        Path source = Files.writeString(folder.resolve("Poll.java"), withUrl(block("docs/install.md", "java program")));
        return ProcessCommand.java(List.of("-cp", System.getProperty("java.class.path"), source.toString())).run();
    }

    private String withUrl(String code) {
        assertThat(code).contains("http://localhost:7070");
        return code.replace("http://localhost:7070", "http://127.0.0.1:" + server.port());
    }

    /** Returns a program that can import the npm package and {@code ws}. */
    private static ProcessCommand program(String name, String javaScript) throws IOException {
        Path file = Files.createDirectories(Samples.install("samples/module").resolve("dist")).resolve(name);
        Files.writeString(file, javaScript);
        return ProcessCommand.of("node", file.toString());
    }

    /** Returns the first code block of a page in a language that contains all of some words. */
    private static String block(String page, String language, String... words) throws IOException {
        Matcher block = Pattern.compile("(?ms)^```" + language + "\n(.*?)^```$")
                .matcher(Files.readString(ROOT.resolve(page)));
        while (block.find()) {
            String code = block.group(1);
            if (List.of(words).stream().allMatch(code::contains)) {
                return code;
            }
        }
        throw new AssertionError(page + " has no such code");
    }
}
