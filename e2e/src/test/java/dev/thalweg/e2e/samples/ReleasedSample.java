package dev.thalweg.e2e.samples;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import dev.thalweg.testkit.process.ChildProcess;
import dev.thalweg.testkit.process.ProcessCommand;
import java.io.ByteArrayOutputStream;
import java.io.File;
import java.io.IOException;
import java.nio.file.FileSystem;
import java.nio.file.FileSystems;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.stream.Stream;
import javax.tools.ToolProvider;

/** A copy of a release's Spring Boot sample. It uses the jars of the current sample, which saves a run of Maven. */
record ReleasedSample(String name, Path folder) {
    private static final Path ROOT = Path.of(System.getProperty("thalweg.root"));
    static final Path DATA = ROOT.resolve("e2e/released/data");

    /** Copies the sources of a sample, and a folder of data that it has stored. */
    static ReleasedSample copy(String release, String name, Path data, Path folder) throws IOException {
        copy(ROOT.resolve("e2e/released/programs/" + release + "/samples/" + name), folder);
        copy(data, folder.resolve("data"));
        return new ReleasedSample(name, folder);
    }

    /** Compiles the sample, and starts it on a free port. */
    ChildProcess start(String mainClass, String password) throws IOException {
        try (FileSystem jar = FileSystems.newFileSystem(ROOT.resolve("samples/" + name + "/target/" + name + ".jar"))) {
            copy(jar.getPath("/BOOT-INF/lib"), folder.resolve("lib"));
        }
        compile();
        return ProcessCommand.java(List.of("-XX:TieredStopAtLevel=1", "--enable-native-access=ALL-UNNAMED", "-cp",
                String.join(File.pathSeparator, "classes", "src/main/resources", "lib/*"), mainClass,
                "--" + name + ".password=" + password, "--server.port=0"))
                .folder(folder).limit(Duration.ofMinutes(5)).start();
    }

    private void compile() throws IOException {
        Stream<String> options = Stream.of("-proc:none", "-parameters", "-d", folder.resolve("classes").toString(),
                "-cp", String.join(File.pathSeparator, files("lib")));
        ByteArrayOutputStream errors = new ByteArrayOutputStream();
        int status = ToolProvider.getSystemJavaCompiler().run(null, null, errors,
                Stream.concat(options, files("src/main/java").stream()).toArray(String[]::new));
        assertThat(status).as(errors.toString(UTF_8)).isZero();
    }

    private List<String> files(String path) throws IOException {
        try (Stream<Path> files = Files.walk(folder.resolve(path))) {
            return files.filter(Files::isRegularFile).map(Path::toString).toList();
        }
    }

    static void copy(Path from, Path to) throws IOException {
        try (Stream<Path> files = Files.walk(from)) {
            for (Path file : files.filter(Files::isRegularFile).toList()) {
                Path copy = to.resolve(from.relativize(file).toString());
                Files.createDirectories(copy.getParent());
                Files.copy(file, copy);
            }
        }
    }
}
