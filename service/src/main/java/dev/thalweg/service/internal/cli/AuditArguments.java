package dev.thalweg.service.internal.cli;

import dev.thalweg.embedded.internal.DoubtfulSettings;
import dev.thalweg.service.internal.operations.Logs;
import java.nio.file.Path;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;

/** The option for the audit log, which the service and the commands on stored documents share. */
final class AuditArguments {
    @Option(names = "--audit-log", paramLabel = "FILE", description = "File to which administrative actions are appended as JSON lines. Default: the log.")
    private @Nullable Path file;

    /** Configures the log. */
    void configure(Logs.Format format) {
        Logs.configure(format, file);
        if (file != null) {
            DoubtfulSettings.checkPath(file);
        }
    }

    /** Records an action of the user who started this program. */
    static void record(String action, Map<String, String> details) {
        Logs.audit(System.getProperty("user.name", "unknown"), action, details);
    }
}
