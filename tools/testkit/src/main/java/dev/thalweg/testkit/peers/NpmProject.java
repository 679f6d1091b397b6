package dev.thalweg.testkit.peers;

import dev.thalweg.testkit.process.ChildProcess;
import dev.thalweg.testkit.process.ProcessCommand;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;

/** A checked-in npm project whose packages are installed from its lock file by {@code tools/scripts/npm-install}. */
public final class NpmProject {
    private static final Path ROOT = Path.of(System.getProperty("thalweg.root", ""));
    private static final Duration LIMIT = Duration.ofMinutes(5);
    /* The exit status with which the script reports that packages cannot be fetched. */
    private static final int UNAVAILABLE = 69;

    private NpmProject() {}

    /**
     * Installs the packages of a project into its own {@code node_modules}, unless they are there already. Concurrent
     * calls, also of other processes, wait for each other.
     *
     * @param project its folder, relative to the repository's root
     * @return the folder
     * @throws NotInstalledException when Node.js is missing or too old, or npm cannot fetch the packages
     */
    public static Path install(String project) throws IOException {
        Path folder = ROOT.resolve(project);
        ProcessCommand script = ProcessCommand.of(ROOT.resolve("tools/scripts/npm-install").toAbsolutePath().toString(),
                folder.toAbsolutePath().toString()).limit(LIMIT);
        try (ChildProcess process = script.start()) {
            int status = process.awaitExit();
            if (status == UNAVAILABLE) {
                throw new NotInstalledException("the packages of " + project + " cannot be installed:\n"
                        + process.log());
            }
            if (status != 0) {
                throw new IOException(script + " ended with status " + status + ":\n" + process.log());
            }
        }
        return folder;
    }
}
