package dev.thalweg.e2e.editors;

import static org.assertj.core.api.Assertions.assertThat;

import dev.thalweg.e2e.support.Samples;
import dev.thalweg.e2e.support.ServiceProcess;
import dev.thalweg.e2e.support.TestBrowser;
import dev.thalweg.testkit.process.ProcessCommand;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.io.TempDir;

/** The hooks of {@code thalweg/react}, rendered by React in Node.js. */
@Tag("interop")
class ReactIT {
    private static final String PROJECT = "e2e/react";
    private static final Duration LIMIT = Duration.ofMinutes(3);

    @RegisterExtension
    final TestBrowser browser = new TestBrowser();

    @Test
    void hooksFollowDocuments(@TempDir Path folder) throws Exception {
        Path project = Samples.install(PROJECT);
        try (ServiceProcess empty = ServiceProcess.start(Files.createDirectory(folder.resolve("service")))) {
            // The package is a link, and must find React in the project.
            assertThat(ProcessCommand.of("node", "--preserve-symlinks", "hooks.mjs", browser.server().address(""),
                    empty.address(""), folder.toString()).folder(project).limit(LIMIT).run().lines())
                    .containsExactly("sharing", "hiding", "unsent", "failures", "two failures", "cards", "releases",
                            "sources", "status", "drafts", "presence", "client", "handles", "replacement", "server",
                            "comments", "suggestions", "text");
        }
    }

    @Test
    void theNextUserOfAClientGetsNoDocumentOfThePreviousOne() throws Exception {
        ProcessCommand.of("node", "--preserve-symlinks", "next-user.mjs", browser.server().address(""))
                .folder(Samples.install(PROJECT)).limit(LIMIT).run();
    }

    @Test
    void stringsThatAPageOnlyShowsStaySmall() throws Exception {
        ProcessCommand.of("node", "--preserve-symlinks", "read-strings.test.mjs").folder(Samples.install(PROJECT))
                .limit(LIMIT).run();
    }

    @Test
    void typesAreInferred() throws Exception {
        assertThat(ProcessCommand.of("node", "node_modules/typescript/bin/tsc", "--noEmit", "--strict", "--target",
                "es2022", "--module", "nodenext", "--jsx", "react-jsx", "--preserveSymlinks", "--skipLibCheck",
                "inferred.tsx").folder(Samples.install(PROJECT)).limit(LIMIT).run()).isEmpty();
    }
}
