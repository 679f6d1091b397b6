package dev.thalweg.teavm;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.File;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.stream.Stream;
import org.teavm.backend.javascript.JSModuleType;
import org.teavm.tooling.EmptyTeaVMToolLog;
import org.teavm.tooling.TeaVMProblemRenderer;
import org.teavm.tooling.TeaVMTargetType;
import org.teavm.tooling.TeaVMTool;
import org.teavm.tooling.builder.BuildException;
import org.teavm.tooling.builder.BuildResult;
import org.teavm.tooling.builder.BuildStrategy;
import org.teavm.tooling.builder.InProcessBuildStrategy;
import org.teavm.vm.TeaVMOptimizationLevel;

/** Compiles pages as the {@code teavm-maven-plugin} does, without the option {@code strict}, into {@code target/pages}. */
final class TestPages {
    static final Path FOLDER = Path.of("target/pages").toAbsolutePath();
    static final List<String> CLASS_PATH = List.of(System.getProperty("java.class.path").split(File.pathSeparator));

    /* With -Dthalweg.pages.reuse, only missing pages are compiled. */
    private static final boolean REUSE = Boolean.getBoolean("thalweg.pages.reuse");
    private static final Set<Path> COMPILED = new HashSet<>();

    private TestPages() {}

    /** Compiles a page once for a target, {@code js} or {@code wasm}, and returns its file. */
    static synchronized Path compile(Class<?> main, String target) {
        Path file = FOLDER.resolve(main.getSimpleName() + "." + target);
        if (COMPILED.add(file) && !(REUSE && Files.exists(file))) {
            BuildStrategy build = build(main.getName(), file, CLASS_PATH);
            build.setOptimizationLevel(TeaVMOptimizationLevel.ADVANCED);
            assertThat(errors(build)).isEmpty();
            if (target.equals("wasm")) {
                copyRuntime(Path.of(file + "-runtime.js"));
            }
        }
        return file;
    }

    /** Returns the errors of a quick build, whose analysis reaches all that the precise one does. */
    static List<String> errors(String mainClass, Path classes) {
        BuildStrategy build = build(mainClass, classes.resolve("page.js"),
                Stream.concat(Stream.of(classes.toString()), CLASS_PATH.stream()).toList());
        build.setFastDependencyAnalysis(true);
        return errors(build);
    }

    private static BuildStrategy build(String mainClass, Path file, List<String> classPath) {
        BuildStrategy build = new InProcessBuildStrategy();
        build.init();
        build.setLog(new EmptyTeaVMToolLog());
        build.setClassPathEntries(classPath);
        build.setMainClass(mainClass);
        build.setEntryPointName("main");
        build.setTargetType(
                file.toString().endsWith(".js") ? TeaVMTargetType.JAVASCRIPT : TeaVMTargetType.WEBASSEMBLY_GC);
        build.setTargetDirectory(file.getParent().toString());
        build.setTargetFileName(file.getFileName().toString());
        build.setObfuscated(!Boolean.getBoolean("thalweg.shrink.readable"));
        build.setJsModuleType(JSModuleType.ES2015);
        build.setMaxTopLevelNames(80_000);
        return build;
    }

    private static List<String> errors(BuildStrategy build) {
        List<String> errors = new ArrayList<>();
        try {
            BuildResult result = build.build();
            TeaVMProblemRenderer.describeProblems(result.getCallGraph(), result.getProblems(), new EmptyTeaVMToolLog() {
                @Override
                public void error(String text) {
                    errors.add(text);
                }
            });
        } catch (BuildException e) {
            throw new IllegalStateException(e);
        }
        return errors;
    }

    private static void copyRuntime(Path file) {
        try (InputStream in = TeaVMTool.class
                .getResourceAsStream("/org/teavm/backend/wasm/wasm-gc-module-runtime.min.js")) {
            Files.copy(Objects.requireNonNull(in), file, StandardCopyOption.REPLACE_EXISTING);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
