package dev.thalweg.e2e.manual;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import dev.thalweg.e2e.support.DocumentedProgram;
import dev.thalweg.e2e.support.Samples;
import dev.thalweg.testkit.process.ProcessCommand;
import dev.thalweg.testkit.process.ReleasedManual;
import java.io.ByteArrayOutputStream;
import java.io.File;
import java.io.IOException;
import java.nio.file.FileSystem;
import java.nio.file.FileSystems;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import javax.tools.ToolProvider;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The programs of the last release's manual compile with this build. {@code tools/scripts/test-released} runs them. */
@Tag("interop")
@Tag("gate")
class ReleasedManualIT {
    private static final Path ROOT = Path.of(System.getProperty("thalweg.root"));
    private static final String CLASS_PATH = System.getProperty("java.class.path");
    private static final Pattern STEP = Pattern.compile("(?m)^Step: (.+)$");
    private static final Pattern UPGRADE_STEPS = Pattern.compile("(?s)\n### Upgrade steps\n.*");

    @TempDir
    static Path manual;
    @TempDir
    Path folder;

    @BeforeAll
    static void write() throws IOException {
        ReleasedManual.write(manual);
    }

    @Test
    void eachPartOfThePatchNamesItsUpgradeStep() throws IOException {
        String notes = Files.readString(ROOT.resolve("CHANGELOG.md"));
        String[] parts = Files.readString(ROOT.resolve("e2e/released/upgrade.patch")).split("(?m)^--- a/", -1);
        for (int i = 1; i < parts.length; i++) {
            assertThat(STEP.matcher(parts[i - 1]).results().map(step -> step.group(1)))
                    .as("the steps before %s", parts[i].lines().findFirst().orElseThrow()).isNotEmpty()
                    .allSatisfy(step -> assertThat(notes).as("CHANGELOG.md").contains("\n| " + step + " |"));
        }
    }

    @Test
    void eachNameThatHasLeftTheApiHasAnUpgradeStep() throws IOException {
        String last = Files.readString(ROOT.resolve("e2e/released/last")).strip();
        Path released = ROOT.resolve("e2e/released/api-" + last + ".txt");
        assertThat(released).as("the copy of the last release's api.txt; see e2e/released/README.md").exists();
        List<String> present = Files.readAllLines(ROOT.resolve("api.txt"));
        List<String> gone = Files.readAllLines(released).stream()
                .filter(line -> !line.isEmpty() && !line.startsWith("#") && !present.contains(line)).toList();
        String notes = Files.readString(ROOT.resolve("CHANGELOG.md")).split("\n## ", -1)[1];
        String steps = UPGRADE_STEPS.matcher(notes).results().map(MatchResult::group).findFirst().orElse("");

        // The step of a type also covers its nested types.
        List<String> unnamed = gone.stream()
                .filter(line -> gone.stream().noneMatch(outer -> line.startsWith(outer + ".")))
                .filter(line -> !steps.contains("`" + line.substring(line.indexOf(' ') + 1) + "`")).toList();
        assertThat(unnamed).withFailMessage("These names of the last release have left api.txt. Restore each, or "
                + "write it as `Name` into the upgrade steps of the newest version in CHANGELOG.md, and say what "
                + "replaces it.%n%s", String.join("\n", unnamed)).isEmpty();
    }

    @Test
    void theNpmPackageHasTheListedExports() throws IOException {
        Samples.install("integrations/js");
        ProcessCommand.of("node", "exports.test.mjs").folder(ROOT.resolve("e2e/module")).run();
    }

    @Test
    void theJavaProgramsOfThePages() throws IOException {
        for (DocumentedProgram program : DocumentedProgram.in(manual, "java")) {
            Files.writeString(folder.resolve(program.className() + ".java"), program.text());
        }
        compile(folder, CLASS_PATH);
    }

    @ParameterizedTest
    @ValueSource(strings = {"samples", "samples/game", "samples/notes"})
    void plainSamples(String sample) throws IOException {
        compile(manual.resolve(sample).resolve("src/main/java"),
                Files.readString(ROOT.resolve(sample).resolve("target/classpath.txt")).strip() + File.pathSeparator
                        + CLASS_PATH);
    }

    @ParameterizedTest
    @ValueSource(strings = {"approval", "assistant", "board", "customers"})
    void springSamples(String name) throws IOException {
        List<String> libraries = new ArrayList<>();
        // The jars of the present sample save a run of Maven.
        try (FileSystem jar = FileSystems.newFileSystem(ROOT.resolve("samples/" + name + "/target/" + name + ".jar"));
                Stream<Path> files = Files.list(jar.getPath("BOOT-INF/lib"))) {
            for (Path file : files.toList()) {
                libraries.add(Files.copy(file, folder.resolve(file.getFileName().toString())).toString());
            }
        }
        compile(manual.resolve("samples/" + name + "/src/main/java"), String.join(File.pathSeparator, libraries));
    }

    @ParameterizedTest
    @ValueSource(strings = {"samples/assistant", "samples/board", "samples/module"})
    void samplesInTypeScript(String sample) throws IOException {
        // These have a link to the npm package of this build.
        Path packages = Samples.install(sample).resolve("node_modules");
        Path link = Files.createSymbolicLink(manual.resolve(sample).resolve("node_modules"), packages);
        try {
            assertThat(ProcessCommand.of(packages.resolve(".bin/tsc").toString(), "--noEmit")
                    .folder(manual.resolve(sample)).run()).isEmpty();
        } finally {
            Files.delete(link);
        }
    }

    private void compile(Path sources, String classPath) throws IOException {
        List<String> files;
        try (Stream<Path> all = Files.walk(sources)) {
            files = all.map(Path::toString).filter(file -> file.endsWith(".java")).toList();
        }
        ByteArrayOutputStream errors = new ByteArrayOutputStream();
        Stream<String> options = Stream.of("-proc:none", "-d", folder.resolve("classes").toString(), "-cp", classPath);
        int status = ToolProvider.getSystemJavaCompiler().run(null, errors, errors,
                Stream.concat(options, files.stream()).toArray(String[]::new));
        assertThat(status).as(() -> errors.toString(UTF_8)).isZero();
    }
}
