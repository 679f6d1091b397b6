package dev.thalweg.web.internal.compiler;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.File;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.teavm.backend.javascript.JSModuleType;
import org.teavm.tooling.EmptyTeaVMToolLog;
import org.teavm.tooling.TeaVMTargetType;
import org.teavm.tooling.builder.InProcessBuildStrategy;
import org.teavm.vm.TeaVMOptimizationLevel;

@Tag("slow")
class TryBlocksTest {
    @Tag("gate")
    @Test
    void handlersSeeOnlyWhatHasHappenedBeforeTheException(@TempDir Path folder) throws Exception {
        var build = new InProcessBuildStrategy();
        build.init();
        build.setLog(new EmptyTeaVMToolLog());
        build.setClassPathEntries(List.of(System.getProperty("java.class.path").split(File.pathSeparator)));
        build.setMainClass(Floodgate.class.getName());
        build.setEntryPointName("main");
        build.setTargetType(TeaVMTargetType.JAVASCRIPT);
        build.setJsModuleType(JSModuleType.ES2015);
        build.setTargetDirectory(folder.toString());
        build.setTargetFileName("gate.mjs");
        build.setOptimizationLevel(TeaVMOptimizationLevel.ADVANCED);
        assertThat(build.build().getProblems().getSevereProblems()).isEmpty();

        Process node = new ProcessBuilder("node", "--eval", "import('./gate.mjs').then(gate => gate.main(['1', '0']))")
                .directory(folder.toFile()).redirectErrorStream(true).start();
        assertThat(new String(node.getInputStream().readAllBytes(), UTF_8).lines()).containsExactly("3 3 7 12",
                "-1 -1 -1 -1");
        assertThat(node.waitFor()).isZero();
    }
}
