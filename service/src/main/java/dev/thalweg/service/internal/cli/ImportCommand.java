package dev.thalweg.service.internal.cli;

import dev.thalweg.json.ProtocolException;
import dev.thalweg.server.storage.DocumentKey;
import dev.thalweg.server.storage.StoreException;
import dev.thalweg.service.copy.DocumentImport;
import dev.thalweg.service.internal.Storage;
import java.io.BufferedReader;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code import}: creates a document from a file. */
@Command(name = "import", mixinStandardHelpOptions = true, sortOptions = false, description = "Creates a service document from a file that was written by export. A service can use a database meanwhile, but not a folder.")
final class ImportCommand extends AdminCommand {
    @Parameters(index = "0", paramLabel = "TARGET", description = "Folder of a service, or URL of its database.")
    private String target = "";

    @Parameters(index = "1", paramLabel = "FILE", description = "The file.")
    private Path file = Path.of("");

    @Option(names = "--as", paramLabel = "TENANT/ID", description = "Name of the new document (default: that in the file).")
    private @Nullable String name;

    @Override
    int run() throws StoreException, ProtocolException, IOException {
        try (BufferedReader input = Files.newBufferedReader(file); Storage to = open(target, false)) {
            DocumentKey made = DocumentImport.read(to.documents(), input, name == null ? null : document(name));
            System.out.println("Created " + made);
            AuditArguments.record("import",
                    Map.of("store", target, "tenant", made.tenantId(), "document", made.documentId()));
            return 0;
        }
    }
}
