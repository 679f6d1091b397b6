package dev.thalweg.e2e.manual;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The tests that {@code ./dev check} selects for changed files. */
class AffectedTestsTest {
    private static final Path ROOT = Path.of(System.getProperty("thalweg.root"));

    @Test
    void aSourceSelectsTheTestsOfItsPackageAndTheRulesOfItsModule() throws Exception {
        assertThat(testsOf("core/dds/src/main/java/dev/thalweg/dds/map/internal/MapKernel.java"))
                .contains("SharedMapTest", "CoreRulesTest").doesNotContain("SharedStringRandomTest");
    }

    @Test
    void aPackageWithoutTestsSelectsThoseAboveIt() throws Exception {
        assertThat(testsOf("core/dds/src/main/java/dev/thalweg/dds/map/internal/New.java")).contains("SharedMapTest");
    }

    @Test
    void aLongTestRunsOnlyIfItHasChanged() throws Exception {
        assertThat(testsOf("service/src/main/java/dev/thalweg/service/Main.java")).contains("MainTest")
                .doesNotContain("ClusterTest");
        assertThat(testsOf("service/src/test/java/dev/thalweg/service/ClusterTest.java")).contains("ClusterTest");
    }

    @Test
    void aDeletedTestIsNotSelected() throws Exception {
        assertThat(testsOf("server/src/test/java/dev/thalweg/server/GoneTest.java")).containsExactly("TextRulesTest");
    }

    @ParameterizedTest
    @CsvSource({"stores/work.ts, PagesIT", "word/commands.ts, ClausesIT", "elements/threads/margin.ts, ReviewIT",
        "comments/internal.ts, InternalNotesIT", "internal/binding.ts, ProseMirrorIT"})
    void anIntegrationSelectsTheTestsOfItsPages(String file, String test) throws Exception {
        assertThat(testsOf("integrations/js/" + file)).contains(test);
    }

    @Test
    void eachFolderOfTheNpmPackageHasTests() throws Exception {
        try (Stream<Path> folders = Files.list(ROOT.resolve("integrations/js"))) {
            for (Path folder : folders.filter(Files::isDirectory)
                    .filter(each -> !each.endsWith("target") && !each.endsWith("node_modules")).toList()) {
                assertThat(testsOf(ROOT.relativize(folder) + "/index.ts")).as("tests of %s", folder).isNotEmpty();
            }
        }
    }

    @Test
    void aFolderWithoutAnEntryIsAnError() throws Exception {
        assertThat(run("integrations/js/svelte/index.ts", 1)).contains("integrations/js/svelte has no entry");
    }

    private static List<String> testsOf(String path) throws IOException, InterruptedException {
        return run(path, 0).lines().map(line -> line.replaceAll(".*/|\\.java$", "")).toList();
    }

    private static String run(String path, int status) throws IOException, InterruptedException {
        Process script = new ProcessBuilder(ROOT.resolve("tools/scripts/affected-tests").toString())
                .redirectErrorStream(true).start();
        try (OutputStream paths = script.getOutputStream()) {
            paths.write((path + "\n").getBytes(StandardCharsets.UTF_8));
        }
        String output = new String(script.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
        assertThat(script.waitFor()).as(output).isEqualTo(status);
        return output;
    }
}
