package dev.thalweg.web;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;

/** The front page shows the Java program of the README, which {@code ReadmeIT} runs. */
class CodeSampleTest {
    private static final Path ROOT = Path.of(System.getProperty("thalweg.root"));

    @Test
    void pageShowsTheProgramOfTheReadme() throws IOException {
        String program = Files.readString(ROOT.resolve("README.md")).split("```java\n", -1)[1].split("\n```", -1)[0];
        String escaped = program.replace("&", "&amp;").replace("<", "&lt;").replace(">", "&gt;");
        assertThat(Files.readString(ROOT.resolve("web/static/index.html")))
                .contains("<code data-sample>" + escaped + "</code>");
    }
}
