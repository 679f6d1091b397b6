package dev.thalweg.service.internal.settings;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class TextFileTest {
    @TempDir
    Path folder;

    private Path write(String text, Charset charset) throws Exception {
        return Files.write(folder.resolve("file"), text.getBytes(charset));
    }

    @Test
    void readsFilesOfAllEditors() throws Exception {
        for (Charset charset : new Charset[] {StandardCharsets.UTF_8, StandardCharsets.UTF_16LE,
            StandardCharsets.UTF_16BE}) {
            assertThat(TextFile.lines(write("\uFEFFä=1\r\nb=2\r\n", charset))).containsExactly("ä=1", "b=2");
        }
        assertThat(TextFile.lines(write("ä=1\nb=2", StandardCharsets.UTF_8))).containsExactly("ä=1", "b=2");
        assertThat(TextFile.lines(write("", StandardCharsets.UTF_8))).isEmpty();
    }

    @Test
    void reportsOtherFiles() throws Exception {
        Path latin = write("ä=1", StandardCharsets.ISO_8859_1);
        assertThatThrownBy(() -> TextFile.lines(latin)).hasMessage(latin + " is not a text file in UTF-8 or UTF-16");
        assertThatThrownBy(() -> TextFile.lines(folder.resolve("none"))).hasMessageContaining("none cannot be read");
    }

    @Test
    void refusesAFileThatIsFarTooLargeForSettings() throws Exception {
        Path large = write("#".repeat(5_000_000), StandardCharsets.UTF_8);
        assertThatThrownBy(() -> TextFile.lines(large))
                .hasMessage(large + " is larger than the limit of 4194304 bytes for a file with settings");
    }
}
