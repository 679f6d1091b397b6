package dev.thalweg.e2e.module;

import dev.thalweg.testkit.process.ProcessCommand;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;

/** The compiled client of release ff267fd4, for tests in which it shares a document with the current one. */
final class ReleasedClient {
    private static final Path ARCHIVES = Path.of(System.getProperty("thalweg.root"), "e2e/released/clients");

    private ReleasedClient() {}

    /** Unpacks it into an existing folder, and returns the path of its {@code thalweg-full.js}. */
    static Path unpack(Path folder) throws IOException {
        for (String archive : List.of("ff267fd4.tar.gz", "ff267fd4-local.tar.gz")) {
            ProcessCommand.of("tar", "-xzf", ARCHIVES.resolve(archive).toString()).folder(folder).run();
        }
        return folder.resolve("thalweg-full.js");
    }
}
