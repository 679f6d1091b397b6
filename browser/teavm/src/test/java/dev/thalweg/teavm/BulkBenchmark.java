package dev.thalweg.teavm;

import static org.assertj.core.api.Assertions.assertThat;

import com.microsoft.playwright.BrowserContext;
import dev.thalweg.testkit.browser.Browsers;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.List;
import org.example.pages.Bulk;
import org.example.pages.Mistakes;
import org.junit.jupiter.api.Test;

/** Compares bulk edits in a Java page and in the npm package, in one browser. {@code ./dev bench java-page} runs it. */
class BulkBenchmark {
    private static final Path MODULE = Path.of(System.getProperty("thalweg.root"),
            "browser/target/module/thalweg-app.js");
    private static final int WARM_UP = 2;

    @Test
    void run() throws Exception {
        Files.copy(MODULE, Files.createDirectories(TestPages.FOLDER).resolve("thalweg-app.js"),
                StandardCopyOption.REPLACE_EXISTING);
        Files.copy(Path.of("src/test/resources/bulk.mjs"), TestPages.FOLDER.resolve("npm.js"),
                StandardCopyOption.REPLACE_EXISTING);
        TestPages.compile(Bulk.class, "js");
        TestPages.compile(Bulk.class, "wasm");
        StringBuilder table = new StringBuilder(
                "| warm ms | npm package | Java as JavaScript | Java as WebAssembly |\n");
        try (Site site = new Site(Browsers.launch())) {
            for (String structure : List.of("map", "string", "tree")) {
                for (int count : new int[] {2_000, 20_000}) {
                    table.append("| %s, %,d changes | %.1f | %.1f | %.1f |\n".formatted(structure, count,
                            median(site, "npm", "js", structure, count), median(site, "Bulk", "js", structure, count),
                            median(site, "Bulk", "wasm", structure, count)));
                }
            }
        }
        IO.print(table);
        Files.writeString(Path.of("target/java-page.txt"), table);
    }

    private static double median(Site site, String program, String target, String structure, int count) {
        try (BrowserContext device = site.device()) {
            device.setDefaultTimeout(120_000);
            Site.Tab tab = site.open(device, "thalweg-page.js", program, target, site.service.address(), structure,
                    String.valueOf(count), Mistakes.KEY);
            tab.line("end");
            List<String[]> rounds = tab.lines().stream().filter(line -> line.startsWith("round "))
                    .map(line -> line.split(" ", -1)).toList();
            assertThat(rounds).isNotEmpty().allMatch(round -> Integer.parseInt(round[1]) == count);
            double[] millis = rounds.stream().skip(WARM_UP).mapToDouble(round -> Double.parseDouble(round[2])).sorted()
                    .toArray();
            return millis[millis.length / 2];
        }
    }
}
