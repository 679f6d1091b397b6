package dev.thalweg.released;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.FileVisitResult;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.SimpleFileVisitor;
import java.nio.file.StandardCopyOption;
import java.nio.file.attribute.BasicFileAttributes;
import java.util.List;
import java.util.Locale;
import java.util.stream.Stream;
import javax.tools.Diagnostic;
import javax.tools.DiagnosticCollector;
import javax.tools.JavaCompiler;
import javax.tools.JavaFileObject;
import javax.tools.StandardJavaFileManager;
import javax.tools.ToolProvider;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * Programs that were written for a release compile unchanged. Those whose sources are not the same as today's samples
 * are also left in {@code target/programs} with their start scripts, where the {@code …SampleIT} in {@code e2e} run them.
 */
@Tag("gate")
class ProgramsTest {
    private static final Path HERE = Node.ROOT.resolve("e2e/released");
    private static final List<String> JAVA_SAMPLES = List.of("bot", "cart", "tally");

    static List<Path> releases() throws IOException {
        try (Stream<Path> releases = Files.list(HERE.resolve("programs"))) {
            // The others have only a sample that needs Spring Boot, which ReleasedSample compiles.
            return releases.filter(release -> Files.exists(release.resolve("samples/src"))).sorted().toList();
        }
    }

    @Tag("slow")
    @ParameterizedTest
    @MethodSource("releases")
    void compile(Path release) throws Exception {
        Path place = HERE.resolve("target/programs").resolve(release.getFileName());
        delete(place);
        copy(release, place);
        // As in the repository, where the programs find the modules of this build.
        try (Stream<Path> modules = Files.list(Node.ROOT)) {
            for (Path module : modules.filter(ProgramsTest::isModule).toList()) {
                link(place.resolve(module.getFileName()), module);
            }
        }
        for (String installed : List.of("samples/module/package-lock.json", "samples/module/node_modules")) {
            link(place.resolve(installed), Node.ROOT.resolve(installed));
        }
        assertThat(compileJava(place.resolve("samples"))).isEmpty();
        // What the start scripts put on the class path.
        Files.writeString(place.resolve("samples/target/classpath.txt"), System.getProperty("java.class.path"));
        compileTypeScript(place);

        for (String sample : JAVA_SAMPLES) {
            String sources = "samples/src/main/java/dev/thalweg/samples/";
            if (differ(place, sources + sample) || differ(place, sources + "nodes")) {
                copyStart(place, sample);
            }
        }
        if (differ(place, "samples/module/src")) {
            copyStart(place, "module");
        }
    }

    private static boolean isModule(Path folder) {
        return Files.isDirectory(folder) && !folder.getFileName().toString().matches("\\..*|target");
    }

    private static void link(Path place, Path target) throws IOException {
        if (!Files.exists(place)) {
            Files.createSymbolicLink(place, target);
        }
    }

    private static List<String> compileJava(Path samples) throws IOException {
        JavaCompiler compiler = ToolProvider.getSystemJavaCompiler();
        DiagnosticCollector<JavaFileObject> found = new DiagnosticCollector<>();
        Path classes = Files.createDirectories(samples.resolve("target/classes"));
        try (StandardJavaFileManager files = compiler.getStandardFileManager(found, Locale.ROOT, null);
                Stream<Path> all = Files.walk(samples)) {
            List<Path> sources = all.filter(file -> file.toString().endsWith(".java")).toList();
            compiler.getTask(null, files, found, List.of("-proc:none", "--release", "21", "-d", classes.toString(),
                    "--class-path", System.getProperty("java.class.path")), null,
                    files.getJavaFileObjectsFromPaths(sources)).call();
        }
        return found.getDiagnostics().stream().filter(each -> each.getKind() == Diagnostic.Kind.ERROR)
                .map(Diagnostic::toString).toList();
    }

    private static void compileTypeScript(Path place) throws Exception {
        Node.install();
        String compiler = Node.PROJECT + "/node_modules/typescript/bin/tsc";
        assertThat(Node.run(compiler, "--noEmit", "-p", place.resolve("samples/module").toString())).isEmpty();
        try (Stream<Path> files = Files.list(place.resolve("e2e/module"))) {
            Stream<String> options = Stream.of(compiler, "--noEmit", "--strict", "--target", "es2022", "--module",
                    "nodenext", "--moduleResolution", "nodenext");
            Stream<String> sources = files.map(Path::toString).filter(file -> file.endsWith(".ts"));
            assertThat(Node.run(Stream.concat(options, sources).toArray(String[]::new))).isEmpty();
        }
    }

    private static boolean differ(Path place, String folder) throws IOException {
        if (!Files.exists(place.resolve(folder))) {
            return false;
        }
        try (Stream<Path> files = Files.walk(place.resolve(folder))) {
            return files.filter(Files::isRegularFile).anyMatch(file -> {
                Path today = Node.ROOT.resolve(place.relativize(file).toString());
                try {
                    return !Files.exists(today) || Files.mismatch(file, today) >= 0;
                } catch (IOException e) {
                    throw new UncheckedIOException(e);
                }
            });
        }
    }

    private static void copyStart(Path place, String sample) throws IOException {
        Path script = Path.of("samples", sample, "run");
        Files.createDirectories(place.resolve(script).getParent());
        Files.copy(Node.ROOT.resolve(script), place.resolve(script), StandardCopyOption.COPY_ATTRIBUTES);
    }

    private static void copy(Path from, Path to) throws IOException {
        try (Stream<Path> files = Files.walk(from)) {
            for (Path file : files.toList()) {
                Path copy = to.resolve(from.relativize(file).toString());
                if (Files.isDirectory(file)) {
                    Files.createDirectories(copy);
                } else {
                    Files.copy(file, copy);
                }
            }
        }
    }

    private static void delete(Path place) throws IOException {
        if (!Files.exists(place)) {
            return;
        }
        Files.walkFileTree(place, new SimpleFileVisitor<>() {
            @Override
            public FileVisitResult visitFile(Path file, BasicFileAttributes attributes) throws IOException {
                Files.delete(file);
                return FileVisitResult.CONTINUE;
            }

            @Override
            public FileVisitResult postVisitDirectory(Path folder, IOException failure) throws IOException {
                Files.delete(folder);
                return FileVisitResult.CONTINUE;
            }
        });
    }
}
