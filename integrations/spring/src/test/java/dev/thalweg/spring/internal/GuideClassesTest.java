package dev.thalweg.spring.internal;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.ByteArrayOutputStream;
import java.io.File;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.regex.Pattern;
import javax.tools.ToolProvider;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The Spring classes of the guides that have no whole application. */
class GuideClassesTest {
    private static final Pattern BLOCK = Pattern.compile("(?s)```java spring\n(.*?)```");

    @ParameterizedTest
    @ValueSource(strings = {"agents.md", "comments.md", "forms.md", "internal-notes.md", "many-documents.md",
        "operating/object-storage.md", "quotas.md", "tenants.md", "word.md", "existing-application.md",
        "linked-texts.md", "reference/linked-rows.md", "mcp-login.md", "single-page-applications.md"})
    void compile(String guide, @TempDir Path folder) throws IOException {
        String text = Files.readString(Path.of(System.getProperty("thalweg.root"), "docs", guide));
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
