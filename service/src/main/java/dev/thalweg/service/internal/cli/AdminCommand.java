package dev.thalweg.service.internal.cli;

import dev.thalweg.json.ProtocolException;
import dev.thalweg.server.storage.DocumentKey;
import dev.thalweg.server.storage.StoreException;
import dev.thalweg.service.internal.Storage;
import dev.thalweg.service.operations.Logs;
import java.io.IOException;
import java.nio.file.Path;
import java.util.concurrent.Callable;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Spec;

/** A command on stored documents. It ends with 0, with 1 after a failure, and with 2 if an argument is invalid. */
abstract class AdminCommand implements Callable<Integer> {
    @Spec
    private @Nullable CommandSpec spec;

    @Mixin
    private DatabaseLogin login = new DatabaseLogin();

    @Mixin
    private AuditArguments audit = new AuditArguments();

    /** Runs the command and returns its exit status. */
    abstract int run() throws StoreException, ProtocolException, IOException;

    @Override
    public final Integer call() {
        try {
            audit.configure(Logs.Format.TEXT);
            return run();
        } catch (IllegalArgumentException e) {
            throw new ParameterException(new CommandLine(spec == null ? CommandSpec.create() : spec),
                    String.valueOf(e.getMessage()), e);
        } catch (StoreException | ProtocolException | IOException e) {
            System.err.println(e.getMessage());
            return 1;
        }
    }

    /**
     * Opens a folder, or a database if the text begins with {@code jdbc:}.
     *
     * @param reading whether a folder is only read
     * @throws IllegalArgumentException if the URL is invalid
     */
    final Storage open(String place, boolean reading) throws StoreException {
        return place.startsWith("jdbc:") ? Storage.database(login.settings(place))
                : reading ? Storage.readOnly(Path.of(place)) : Storage.folder(Path.of(place));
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
