package dev.thalweg.e2e.manual;

import static org.assertj.core.api.Assertions.assertThat;

import com.microsoft.playwright.Browser;
import com.microsoft.playwright.Page;
import com.microsoft.playwright.assertions.PlaywrightAssertions;
import dev.thalweg.e2e.support.Samples;
import dev.thalweg.e2e.support.TestBrowser;
import dev.thalweg.server.ServerOptions;
import dev.thalweg.server.ThalwegServer;
import dev.thalweg.server.storage.internal.MemoryStore;
import dev.thalweg.testkit.process.ChildProcess;
import dev.thalweg.testkit.process.ProcessCommand;
import dev.thalweg.testkit.process.ReleasedManual;
import java.io.File;
import java.io.IOException;
import java.nio.file.FileSystem;
import java.nio.file.FileSystems;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import javax.tools.ToolProvider;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Runs the programs that the README, the guide to installation and the README of the npm package show. */
@Tag("interop")
@Tag("gate")
class ReadmeIT {
    private static final Path ROOT = Path.of(System.getProperty("thalweg.root"));
    /** The rest of an application around the README's beans. */
    private static final String SHOP = """
            package shop;

            import dev.thalweg.jvm.tree.*;
            import dev.thalweg.rules.*;
            import dev.thalweg.schema.*;
            import dev.thalweg.spring.*;
            import java.util.Optional;
            import org.springframework.context.annotation.Bean;
            import org.springframework.security.core.userdetails.*;

            @jakarta.persistence.Entity
            class OrderEntity {
                @jakarta.persistence.Id Long id;
                @jakarta.persistence.Version long version;
                String article;
                int amount;
            }

            @org.springframework.boot.autoconfigure.SpringBootApplication
            public class Shop {
                public static void main(String[] arguments) {
                    org.springframework.boot.SpringApplication.run(Shop.class, arguments)
                            .getBean(org.springframework.jdbc.core.JdbcTemplate.class)
                            .update("insert into order_entity (id, version, article, amount) values (1, 0, '', 1)");
                    System.out.println("Ready");
                }

                @Bean
                UserDetailsService users() {
                    return name -> User.withUsername(name).password("{noop}secret").roles(name).build();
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

    @ParameterizedTest(name = "of the last release: {0}")
    @ValueSource(booleans = {false, true})
    void thePageShowsAClerkWhyTheRuleRejectsALargeOrder(boolean released, @TempDir Path manual) throws Exception {
        String readme = (released ? ReleasedManual.write(manual) : ROOT).resolve("README.md").toString();
        // On a busy machine the first query can exceed its time limit.
        browser.expect("status of 503 ");
        int port = ChildProcess.freePort();
        try (ChildProcess shop = shop(readme, port).start()) {
            shop.awaitLine("Ready");
            Page clerk = logIn(port, "CLERK");
            Page manager = logIn(port, "MANAGER");

            enter(clerk, "Amount", "900");
            PlaywrightAssertions.assertThat(clerk.locator("form")).containsText("Only managers order more than 500");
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

    /** Compiles the README's example, with its properties and its page. */
    private ProcessCommand shop(String readme, int port) throws IOException {
        // The WebJar is empty without these packages.
        Samples.install("integrations/js");
        List<String> libraries = new ArrayList<>(List.of(folder.toString()));
        // That application has the starter, the WebJar, JPA and H2.
        try (FileSystem jar = FileSystems.newFileSystem(ROOT.resolve("e2e/articles/target/articles.jar"));
                Stream<Path> files = Files.list(jar.getPath("BOOT-INF/lib"))) {
            for (Path file : files.toList()) {
                libraries.add(Files.copy(file, folder.resolve(file.getFileName().toString())).toString());
            }
        }
        String path = String.join(File.pathSeparator, libraries);
        Path source = Files.writeString(folder.resolve("Shop.java"),
                SHOP + block(readme, "java spring") + "}");
        assertThat(ToolProvider.getSystemJavaCompiler().run(null, null, null, "-proc:none", "-cp", path, "-d",
                folder.toString(), source.toString())).isZero();
        Files.writeString(folder.resolve("application.properties"), block(readme, "properties"));
        Files.writeString(Files.createDirectory(folder.resolve("static")).resolve("index.html"),
                block(readme, "html"));
        return ProcessCommand.java(List.of("-XX:TieredStopAtLevel=1", "-cp", path, "shop.Shop",
                "--server.address=127.0.0.1", "--server.port=" + port)).folder(folder).limit(Duration.ofMinutes(5));
    }

    /** Opens the page as a user whose name is their role. */
    private Page logIn(int port, String role) {
        Page page = browser.visit("http://127.0.0.1:" + port, new Browser.NewContextOptions());
        page.getByLabel("Username").fill(role);
        page.getByLabel("Password").fill("secret");
        page.keyboard().press("Enter");
        page.locator("thalweg-status[data-thalweg-state=saved]").waitFor();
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
        String javaScript = withUrl(block("docs/install.md", "js program"));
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

    /** Returns a program that can import the npm package. */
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
