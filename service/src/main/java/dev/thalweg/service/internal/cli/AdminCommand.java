package dev.thalweg.service.internal.cli;

import dev.thalweg.embedded.internal.Place;
import dev.thalweg.json.ProtocolException;
import dev.thalweg.server.storage.DocumentKey;
import dev.thalweg.server.storage.StoreException;
import dev.thalweg.service.internal.backup.Report;
import dev.thalweg.service.internal.operations.Logs;
import dev.thalweg.service.internal.postgres.PostgresUrl;
import java.io.IOException;
import java.nio.file.AccessDeniedException;
import java.nio.file.FileSystemException;
import java.nio.file.NoSuchFileException;
import java.sql.SQLException;
import java.util.Map;
import java.util.concurrent.Callable;
import org.jspecify.annotations.Nullable;
import org.postgresql.util.PSQLException;
import org.postgresql.util.ServerErrorMessage;
import picocli.CommandLine;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Model.OptionSpec;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Spec;

/** A command on stored documents. It ends with 0, with 1 after a failure, and with 2 if an argument is invalid. */
abstract class AdminCommand implements Callable<Integer> {
    @Spec
    private @Nullable CommandSpec spec;

    @Mixin
    private DatabaseLogin login = new DatabaseLogin();

    @Mixin
    private BucketArguments bucket = new BucketArguments();

    @Mixin
    private AuditArguments audit = new AuditArguments();

    /** Runs the command and returns its exit status. */
    abstract int run() throws StoreException, ProtocolException, IOException, SQLException;

    @Override
    public final Integer call() {
        try {
            inheritOptions();
            audit.configure(Logs.Format.TEXT);
            return run();
        } catch (IllegalArgumentException e) {
            throw new ParameterException(new CommandLine(spec == null ? CommandSpec.create() : spec),
                    String.valueOf(e.getMessage()), e);
        } catch (StoreException | ProtocolException | IOException | SQLException e) {
            System.err.println(describe(e));
            return 1;
        } catch (OutOfMemoryError e) {
            // The process ends now, and what the command had read is garbage.
            System.err.println("The data does not fit into the heap of " + (Runtime.getRuntime().maxMemory() >> 20)
                    + " MiB. Check that it is the right file, or give Java more memory with -Xmx");
            return 1;
        }
    }

    /* Options that the service has too can stand before the name of the command. */
    private void inheritOptions() {
        if (spec == null || spec.parent() == null) {
            return;
        }
        for (OptionSpec given : spec.parent().commandLine().getParseResult().matchedOptions()) {
            OptionSpec own = spec.findOption(given.longestName());
            if (own != null && own.type().equals(given.type())
                    && !spec.commandLine().getParseResult().hasMatchedOption(own)) {
                own.setValue(given.getValue());
            }
        }
    }

    private static String describe(Exception failure) {
        // The message of these exceptions is only the name of the file.
        if (failure instanceof FileSystemException file && file.getReason() == null) {
            return switch (file) {
                case NoSuchFileException missing -> file.getFile() + " does not exist";
                case AccessDeniedException denied -> "no permission to use " + file.getFile();
                default -> file.toString();
            };
        }
        return failure.getMessage() + (conflictsWithRecovery(failure)
                ? "\nThe standby server has ended the transaction. Switch on its hot_standby_feedback, or use the primary."
                : "");
    }

    /* The message can be translated. Other failures of serialization are not reported by the handlers of signals. */
    private static boolean conflictsWithRecovery(Throwable failure) {
        ServerErrorMessage details = failure instanceof PSQLException sql ? sql.getServerErrorMessage() : null;
        if (details != null) {
            return String.valueOf(details.getSQLState()).startsWith("40")
                    && String.valueOf(details.getRoutine()).contains("Interrupt");
        }
        Throwable cause = failure.getCause();
        return cause != null && conflictsWithRecovery(cause);
    }

    /**
     * Returns the folder or the database with a name.
     *
     * @throws IllegalArgumentException if it is neither
     */
    final Place place(String name) {
        Map<String, String> environment = spec == null ? System.getenv() : ServiceCommand.environment(spec);
        return PostgresUrl.isUrl(name) ? new Place.Database(login.settings(name), bucket.store(environment))
                : Place.Folder.named(name);
    }

    /** Returns a report on the standard output. */
    static Report report() {
        return new Report(System.out::println);
    }

    /** Returns the document with a name like {@code tenant/id}. */
    static DocumentKey document(String name) {
        int slash = name.lastIndexOf('/');
        if (slash < 1 || slash == name.length() - 1) {
            throw new IllegalArgumentException("A document must be TENANT/ID, was '" + name + "'");
        }
        return new DocumentKey(name.substring(0, slash), name.substring(slash + 1));
    }
}
