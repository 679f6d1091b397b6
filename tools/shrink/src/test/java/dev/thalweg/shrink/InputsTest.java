package dev.thalweg.shrink;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.spi.ToolProvider;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class InputsTest {
    @TempDir
    Path folder;

    @Test
    void aProgramIsReusedUntilAClassChangesAlsoIfItsClassesWerePacked() throws IOException {
        BrowserProgram program = BrowserProgram
                .read(Files.writeString(folder.resolve("programs.txt"), "page a.Main js main")).get(0);
        Path output = Files.createFile(folder.resolve("main.js"));
        Path mark = folder.resolve("main.inputs");
        Path classes = folder.resolve("classes");
        Path main = Files.writeString(Files.createDirectories(classes.resolve("a")).resolve("Main.txt"), "first");
        String jar = folder.resolve("classes.jar").toString();
        assertThat(ToolProvider.findFirst("jar").orElseThrow().run(System.out, System.err, "--create", "--file", jar,
                "-C", classes.toString(), ".")).isZero();

        Inputs.of(List.of(jar)).note(program, mark);
        assertThat(Inputs.of(List.of(classes.toString())).made(program, output, mark)).isTrue();

        Files.writeString(main, "second");
        assertThat(Inputs.of(List.of(classes.toString())).made(program, output, mark)).isFalse();
    }
}
