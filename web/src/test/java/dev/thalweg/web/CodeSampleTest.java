package dev.thalweg.web;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The front page shows programs of the README and of two guides, which other tests run. */
class CodeSampleTest {
    private static final Path ROOT = Path.of(System.getProperty("thalweg.root"));

    @ParameterizedTest
    @CsvSource({"docs/install.md, java program, data-sample", "README.md, java spring, data-sample=\"rule\"",
        "README.md, html, data-sample=\"page\"", "README.md, properties, data-sample=\"properties\"",
        "docs/java-page.md, java page, data-sample=\"java-page\""})
    void pageShowsTheProgramOfTheManual(String page, String language, String attribute) throws IOException {
        String program = Files.readString(ROOT.resolve(page)).split("```" + language + "\n", -1)[1]
                .split("\n```", -1)[0];
        String escaped = program.replace("&", "&amp;").replace("<", "&lt;").replace(">", "&gt;");
        assertThat(Files.readString(ROOT.resolve("web/static/index.html")))
                .contains("<code " + attribute + ">" + escaped + "</code>");
    }
}
