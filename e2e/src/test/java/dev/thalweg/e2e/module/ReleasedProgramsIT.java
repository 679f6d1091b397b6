package dev.thalweg.e2e.module;

import static org.assertj.core.api.Assertions.assertThat;

import dev.thalweg.e2e.support.Samples;
import dev.thalweg.e2e.support.ServiceProcess;
import dev.thalweg.testkit.process.ProcessCommand;
import java.nio.file.FileSystem;
import java.nio.file.FileSystems;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/**
 * The test programs that release d129ae21 had for its ES modules run unchanged with those of this build, and the
 * clients of releases work with this build's service and client.
 */
@Tag("interop")
@Tag("gate")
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

    @ParameterizedTest
    @CsvSource({"d129ae21.zip, text", "58de32c2.zip, binary"})
    void releasedAndCurrentClientsEditOneText(String client, String messages, @TempDir Path folder,
            @TempDir Path released) throws Exception {
        try (FileSystem archive = FileSystems.newFileSystem(ROOT.resolve("e2e/released/clients").resolve(client))) {
            for (String name : List.of("package.json", "thalweg-local.js", "local.js")) {
                Files.copy(archive.getPath(name), released.resolve(name));
            }
        }
        String project = Samples.install("samples/module").toString();
        try (ServiceProcess service = ServiceProcess.start(folder)) {
            assertThat(ProcessCommand.of("node", "e2e/released/together.mjs", "web/target/module", released.toString(),
                    service.address(""), project).folder(ROOT).run().lines())
                    .containsExactly("released: " + messages, "current: binary", "text-only socket: text");
        }
    }

    @Test
    void deprecatedNamesHaveTheSameResults() throws Exception {
        assertThat(ProcessCommand.of("node", PROGRAMS + "aliases.mjs", MODULE, "web/target/module/thalweg-local.js")
                .folder(ROOT).run().strip()).isEqualTo("compared");
    }
}
