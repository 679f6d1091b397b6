package dev.thalweg.teavm;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.microsoft.playwright.BrowserContext;
import java.io.File;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.time.Duration;
import java.time.Instant;
import java.util.function.Supplier;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The command that rebuilds a page runs as a process of its own. */
@Tag("slow")
class WatchTest {
    private static final String PAGE = """
            import dev.thalweg.jvm.*;
            import dev.thalweg.jvm.tree.*;
            import dev.thalweg.schema.*;
            import org.example.pages.Mistakes;

            record Order(%s) {}

            void main(String[] arguments) {
                var type = DocumentType.of(parts -> parts.tree("order", TreeTypes.of("shop", Order.class)));
                var order = ThalwegClient.at(arguments[0], new InsecureTokenProvider(Mistakes.KEY, "Ada"))
                        .create(type, tree -> tree.initialize(new Order(%s))).join();
                IO.println("has " + order.read(tree -> RecordCodecs.of(Order.class).encode(tree.root().value()).toJson()));
                checkStock();
            }

            void checkStock() {
                throw new IllegalStateException("out of stock");
            }
            """;

    @Test
    void rebuildsAfterEachChange(@TempDir Path sources) throws Exception {
        Path source = Files.writeString(sources.resolve("Shop.java"), PAGE.formatted("String article", "\"Sand\""));
        Path output = TestPages.FOLDER.resolve("watched");
        Files.writeString(Files.createDirectories(output).resolve("classes.wasm"), "an earlier build");
        Path log = sources.resolve("log.txt");
        Process watch = new ProcessBuilder(Path.of(System.getProperty("java.home"), "bin/java").toString(),
                "-XX:TieredStopAtLevel=1", "-cp", String.join(File.pathSeparator, TestPages.CLASS_PATH),
                Watch.class.getName(), "Shop", output.toString(), sources.toString()).redirectErrorStream(true)
                .redirectOutput(log.toFile()).start();
        try (Site site = new Site(); BrowserContext device = site.device()) {
            Supplier<Site.Tab> load = () -> site.open(device, "watched/thalweg-page.js", "classes", "wasm",
                    site.service.address());
            assertThat(result(log, 1)).startsWith("Built");
            // Browsers keep an old file for a while without asking.
            Files.setLastModifiedTime(output.resolve("classes.js"), FileTime.from(Instant.now().minusSeconds(86_400)));
            Site.Tab first = load.get();
            assertThat(first.line("has")).isEqualTo("has {\"article\":\"Sand\"}");
            first.page().waitForCondition(() -> first.lines().getLast().contains("Uncaught"));
            assertThat(first.lines().getLast()).contains("IllegalStateException: out of stock", "Shop_checkStock",
                    "Shop_main");
            assertThat(output.resolve("classes.js.map")).content().contains("Shop.java");
            assertThat(output.resolve("src/Shop.java")).hasSameTextualContentAs(source);

            Files.writeString(source, PAGE.formatted("String article", "1"));
            assertThat(result(log, 2)).isEqualTo("The page was not built.");
            assertThat(log).content().contains("Shop.java:11: error");
            assertThat(load.get().line("has")).isEqualTo("has {\"article\":\"Sand\"}");

            Files.writeString(source, PAGE.formatted("String article, int amount", "\"Clay\", 7"));
            assertThat(result(log, 3)).startsWith("Built");
            assertThat(load.get().line("has")).isEqualTo("has {\"article\":\"Clay\",\"amount\":7}");
        } finally {
            watch.destroyForcibly().waitFor();
            IO.println(Files.readString(log));
        }
    }

    private static String result(Path log, int build) {
        return await().atMost(Duration.ofMinutes(3)).until(() -> Files.readAllLines(log).stream()
                .filter(line -> line.startsWith("Built") || line.startsWith("The page")).toList(),
                results -> results.size() >= build).get(build - 1);
    }
}
