package dev.thalweg.e2e;

import static org.assertj.core.api.Assertions.assertThat;

import dev.thalweg.testkit.process.ProcessCommand;
import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The test programs that release d129ae21 had for its ES modules run unchanged with those of this build. */
@Tag("interop")
class ReleasedProgramsIT {
    private static final Path ROOT = Path.of(System.getProperty("thalweg.root"));
    private static final String PROGRAMS = "e2e/released/programs/d129ae21/e2e/module/";
    private static final String MODULE = "web/target/module/thalweg.js";

    @Test
    void documentsAreOpenedByName(@TempDir Path folder) throws Exception {
        String project = Samples.install("samples/module").toString();
        try (ServiceProcess service = ServiceProcess.start(folder)) {
            assertThat(ProcessCommand.of("node", PROGRAMS + "documents.mjs", MODULE, service.address(""), project)
                    .folder(ROOT).run().lines()).containsExactly("open", "edit", "undo", "changes", "presence",
                            "signal", "url", "versions", "close");
        }
    }

    @Test
    void deprecatedNamesHaveTheSameResults() throws Exception {
        assertThat(ProcessCommand.of("node", PROGRAMS + "aliases.mjs", MODULE, "web/target/module/thalweg-local.js")
                .folder(ROOT).run().strip()).isEqualTo("compared");
    }
}
