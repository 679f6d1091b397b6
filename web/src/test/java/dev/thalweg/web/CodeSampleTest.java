package dev.thalweg.web;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The front page shows the programs of the README, which {@code ReadmeIT} runs. */
class CodeSampleTest {
    private static final Path ROOT = Path.of(System.getProperty("thalweg.root"));

    @ParameterizedTest
    @CsvSource({"java, data-sample", "java spring, data-sample=\"rule\"", "html, data-sample=\"page\""})
    void pageShowsTheProgramOfTheReadme(String language, String attribute) throws IOException {
        String program = Files.readString(ROOT.resolve("README.md")).split("```" + language + "\n", -1)[1]
                .split("\n```", -1)[0];
        String escaped = program.replace("&", "&amp;").replace("<", "&lt;").replace(">", "&gt;");
        assertThat(Files.readString(ROOT.resolve("web/static/index.html")))
                .contains("<code " + attribute + ">" + escaped + "</code>");
    }
}
