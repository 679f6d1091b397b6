package dev.thalweg.e2e;

import dev.thalweg.testkit.process.ProcessCommand;
import java.io.IOException;
import java.nio.file.Path;

/** The compiled client of release ff267fd4, for tests in which it shares a document with the current one. */
final class ReleasedClient {
    private static final Path ARCHIVE = Path.of(System.getProperty("thalweg.root"),
            "e2e/released/clients/ff267fd4.tar.gz");

    private ReleasedClient() {}

    /** Unpacks it into an existing folder, and returns the path of its {@code thalweg-full.js}. */
    static Path unpack(Path folder) throws IOException {
        ProcessCommand.of("tar", "-xzf", ARCHIVE.toString()).folder(folder).run();
        return folder.resolve("thalweg-full.js");
    }
}
