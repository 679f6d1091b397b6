package dev.thalweg.e2e.editors;

import dev.thalweg.e2e.support.EditorPages;
import dev.thalweg.e2e.support.Samples;
import dev.thalweg.testkit.process.ProcessCommand;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * The tests of forms that need no browser: each {@code e2e/forms/*.test.mjs}, and with jsdom each
 * {@code e2e/editors/forms-*.test.mjs}.
 */
@Tag("interop")
@Tag("gate")
class FormsInNodeIT {
    private static final String SUFFIX = ".test.mjs";
    private static final String RANDOM = "forms-random";

    private static List<String> testsIn(String project) throws IOException {
        try (Stream<Path> files = Files.list(Samples.install(project))) {
            return files.map(file -> file.getFileName().toString()).filter(name -> name.endsWith(SUFFIX))
                    .map(name -> name.replace(SUFFIX, "")).sorted().toList();
        }
    }

    static List<String> withoutAPage() throws IOException {
        return testsIn("e2e/forms");
    }

    static Stream<String> inJsdom() throws IOException {
        return testsIn("e2e/editors").stream().filter(name -> name.startsWith("forms-") && !name.equals(RANDOM));
    }

    @ParameterizedTest
    @MethodSource
    void withoutAPage(String name) throws IOException {
        ProcessCommand.of("node", "--preserve-symlinks", name + SUFFIX).folder(Samples.install("e2e/forms"))
                .limit(OrderForms.LIMIT).run();
    }

    @ParameterizedTest
    @MethodSource
    void inJsdom(String name) throws IOException {
        EditorPages.runInNode(name);
    }

    @Tag("random")
    @Test
    void optionalObjectsKeepTheirValues() throws IOException {
        EditorPages.runInNode(RANDOM);
    }
}
