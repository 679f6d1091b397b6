package dev.thalweg.testkit.process;

import java.io.IOException;
import java.nio.file.Path;

/** The README, the pages and the samples of the last release, whose programs must work with this build. */
public final class ReleasedManual {
    private ReleasedManual() {}

    /** Writes them into a folder, with the upgrade steps applied, and returns that folder. */
    public static Path write(Path folder) throws IOException {
        Path script = Path.of(System.getProperty("thalweg.root", ""), "tools/scripts/released-manual");
        ProcessCommand.of(script.toAbsolutePath().toString(), folder.toAbsolutePath().toString()).run();
        return folder;
    }
}
