package dev.thalweg.spring.internal;

import static org.assertj.core.api.Assertions.assertThat;

import dev.thalweg.testkit.process.ReleasedManual;
import java.io.ByteArrayOutputStream;
import java.io.File;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.regex.Pattern;
import javax.tools.ToolProvider;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.FieldSource;

/** The Spring classes of the guides that have no whole application, in the present manual and in that of the last release. */
class GuideClassesTest {
    private static final Pattern BLOCK = Pattern.compile("(?s)```java spring\n(.*?)```");
    private static final List<String> GUIDES = List.of("agents.md", "comments.md", "forms.md", "internal-notes.md",
            "many-documents.md",
            "operating/object-storage.md", "quotas.md", "tenants.md", "word.md", "existing-application.md",
            "linked-texts.md", "reference/linked-rows.md", "mcp-login.md", "single-page-applications.md");

    @ParameterizedTest
    @FieldSource("GUIDES")
    void compile(String guide, @TempDir Path folder) throws IOException {
        compile(Path.of(System.getProperty("thalweg.root"), "docs", guide), folder);
    }

    @Test
    @Tag("slow")
    @Tag("gate")
    void compileThoseOfTheLastRelease(@TempDir Path folder) throws IOException {
        Path docs = ReleasedManual.write(folder.resolve("manual")).resolve("docs");
        for (String guide : GUIDES) {
            compile(docs.resolve(guide), Files.createTempDirectory(folder, "classes"));
        }
    }

    private static void compile(Path guide, Path folder) throws IOException {
        String text = Files.readString(guide);
        List<String> blocks = BLOCK.matcher(text).results().map(block -> block.group(1)).toList();
        assertThat(blocks).isNotEmpty();
        for (String block : blocks) {
            Path source = Files.writeString(folder.resolve("Guide.java"), block);
            ByteArrayOutputStream errors = new ByteArrayOutputStream();
            int status = ToolProvider.getSystemJavaCompiler().run(null, errors, errors, "-proc:none", "-cp",
                    folder + File.pathSeparator + System.getProperty("java.class.path"), source.toString());
            assertThat(status).as(errors.toString(StandardCharsets.UTF_8)).isZero();
        }
    }
}
