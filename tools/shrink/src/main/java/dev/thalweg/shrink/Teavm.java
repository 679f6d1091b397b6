package dev.thalweg.shrink;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.teavm.backend.javascript.JSModuleType;
import org.teavm.backend.wasm.WasmDebugInfoLocation;
import org.teavm.tooling.EmptyTeaVMToolLog;
import org.teavm.tooling.TeaVMProblemRenderer;
import org.teavm.tooling.TeaVMSourceFilePolicy;
import org.teavm.tooling.TeaVMTargetType;
import org.teavm.tooling.builder.BuildException;
import org.teavm.tooling.builder.BuildResult;
import org.teavm.tooling.builder.InProcessBuildStrategy;
import org.teavm.vm.TeaVMOptimizationLevel;

/** Runs the TeaVM compiler with the settings that all browser programs share. */
final class Teavm {
    private final Path cache;
    private final List<String> classPath;
    private final List<String> sources;

    /**
     * @param cache folder that TeaVM reuses between programs
     * @param classPath with the classes of the programs
     * @param sources folders with their sources, copied for debuggers
     */
    Teavm(Path cache, List<String> classPath, List<String> sources) {
        this.cache = cache;
        this.classPath = classPath;
        this.sources = sources;
    }

    /**
     * Compiles a program. JavaScript is not minified, as {@link Shrink} requires.
     *
     * @param file the output file; further files are written next to it
     * @throws IllegalStateException if the program cannot be compiled; the reasons are printed
     */
    void compile(BrowserProgram program, Path file) throws BuildException {
        boolean js = program.target() == BrowserProgram.Target.JS;
        InProcessBuildStrategy build = new InProcessBuildStrategy();
        build.init();
        build.setLog(new EmptyTeaVMToolLog());
        build.setClassPathEntries(classPath);
        build.setMainClass(program.mainClass());
        List<String> transformers = new ArrayList<>(List.of(Omissions.class.getName()));
        // Programs that check TeaVM compare what they print with the JVM.
        if (program.published() || program.group().contains("demo") || program.group().contains("size")) {
            transformers.add(RecordTexts.class.getName());
        }
        build.setTransformers(transformers.toArray(String[]::new));
        build.setEntryPointName("main");
        build.setTargetType(js ? TeaVMTargetType.JAVASCRIPT : TeaVMTargetType.WEBASSEMBLY_GC);
        build.setTargetDirectory(file.resolveSibling("").toString());
        build.setTargetFileName(file.getFileName().toString());
        build.setCacheDirectory(cache.toString());
        build.setOptimizationLevel(TeaVMOptimizationLevel.ADVANCED);
        build.setObfuscated(!js);
        // core/teavm.md says why JavaScript has no runtime checks.
        build.setStrict(!js);
        build.setAssertionsRemoved(true);
        build.setJsModuleType(JSModuleType.ES2015);
        build.setMaxTopLevelNames(80_000);
        build.setSourceMapsFileGenerated(js && (program.debug() || program.published()));
        build.setDebugInformationGenerated(!js && program.debug());
        build.setWasmDebugInfoLocation(WasmDebugInfoLocation.EXTERNAL);
        build.setSourceFilePolicy(
                js && program.debug() ? TeaVMSourceFilePolicy.COPY : TeaVMSourceFilePolicy.DO_NOTHING);
        sources.forEach(build::addSourcesDirectory);
        BuildResult result = build.build();
        if (!result.getProblems().getSevereProblems().isEmpty()) {
            TeaVMProblemRenderer.describeProblems(result.getCallGraph(), result.getProblems(), new ErrorLog());
            throw new IllegalStateException(program.mainClass() + " cannot be compiled for the browser");
        }
    }

    /** Prints errors only. */
    private static final class ErrorLog extends EmptyTeaVMToolLog {
        @Override
        public void error(String text) {
            System.err.println(text);
        }

        @Override
        public void error(String text, Throwable cause) {
            System.err.println(text);
            cause.printStackTrace();
        }
    }
}
