package dev.thalweg.e2e.module;

import static org.assertj.core.api.Assertions.assertThat;

import dev.thalweg.testkit.process.ProcessCommand;
import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The in-memory service of the ES modules. */
@Tag("interop")
class InMemoryModuleIT {
    private static final Path ROOT = Path.of(System.getProperty("thalweg.root"));

    @ParameterizedTest
    @ValueSource(strings = {"thalweg.js", "thalweg-full.js"})
    void inNode(String module, @TempDir Path folder) throws Exception {
        assertThat(ProcessCommand.of("node", "e2e/module/in-memory.mjs", "web/target/module/" + module,
                folder.toString()).folder(ROOT).run().lines())
                .containsExactly("settled", "paused", "users", "stored", "refused", "closed", "bundled");
    }

    @ParameterizedTest
    @ValueSource(strings = {"thalweg.js", "thalweg-full.js"})
    void drafts(String module) throws Exception {
        assertThat(ProcessCommand.of("node", "e2e/module/drafts.mjs", "web/target/module/" + module).folder(ROOT).run()
                .lines()).containsExactly("merged", "changed", "closed", "refused");
    }

    @Test
    void duplicates() throws Exception {
        assertThat(ProcessCommand.of("node", "e2e/module/duplicates.mjs", "web/target/module/thalweg-full.js")
                .folder(ROOT).run().lines()).containsExactly("edited", "refused");
    }

    @Test
    void rejections() throws Exception {
        assertThat(ProcessCommand.of("node", "e2e/module/decisions.mjs", "web/target/module/thalweg-full.js")
                .folder(ROOT).run().lines()).containsExactly("synced", "turns");
    }
}
