package dev.thalweg.e2e.samples;

import static dev.thalweg.e2e.support.Repository.ROOT;
import static dev.thalweg.e2e.support.Repository.VERSION;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.File;
import java.io.IOException;
import java.nio.file.FileSystem;
import java.nio.file.FileSystems;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The samples have the jars of this build. With another version, Maven would take those of its local repository. */
@Tag("interop")
@Tag("gate")
class PackagedSamplesIT {
    @ParameterizedTest
    @ValueSource(strings = {"approval", "assistant", "board", "customers"})
    void springSamples(String name) throws IOException {
        try (FileSystem jar = FileSystems.newFileSystem(ROOT.resolve("samples/" + name + "/target/" + name + ".jar"));
                Stream<Path> files = Files.list(jar.getPath("BOOT-INF/lib"))) {
            assertThat(files.map(file -> file.getFileName().toString()).filter(file -> file.startsWith("thalweg-")))
                    .isNotEmpty().allMatch(file -> file.endsWith(VERSION + ".jar"));
            String starter = "thalweg-spring-boot-" + VERSION + ".jar";
            assertThat(Files.mismatch(jar.getPath("BOOT-INF/lib", starter),
                    ROOT.resolve("integrations/spring/target").resolve(starter))).isEqualTo(-1);
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"samples", "samples/game", "samples/notes"})
    void plainSamples(String sample) throws IOException {
        String[] classPath = Files.readString(ROOT.resolve(sample).resolve("target/classpath.txt")).strip()
                .split(File.pathSeparator);
        assertThat(classPath).anyMatch(entry -> Path.of(entry).startsWith(ROOT.resolve("core/base/target")))
                .noneMatch(entry -> entry.contains("/dev/thalweg/thalweg-"));
    }
}
