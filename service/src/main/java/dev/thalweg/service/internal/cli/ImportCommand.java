package dev.thalweg.service.internal.cli;

import dev.thalweg.embedded.internal.Place;
import dev.thalweg.embedded.internal.Storage;
import dev.thalweg.embedded.internal.export.AlreadyImportedException;
import dev.thalweg.embedded.internal.export.ExportReader;
import dev.thalweg.json.ProtocolException;
import dev.thalweg.server.storage.DocumentKey;
import dev.thalweg.server.storage.StoreException;
import dev.thalweg.service.internal.backup.ClaimedIds;
import dev.thalweg.service.internal.settings.UnicodeText;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.CharacterCodingException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code import}: creates a document from a file. */
@Command(name = "import", mixinStandardHelpOptions = true, sortOptions = false, description = "Creates a service document from a file that was written by export. A service can use a database meanwhile, but not a folder.", footer = ImportCommand.DETAILS)
final class ImportCommand extends AdminCommand {
    static final String DETAILS = """

            The command creates the whole document or nothing, and can be repeated. It rejects a file whose contents \
            do not match their checksums. If you have edited operations on purpose, remove the member sha256 from the \
            file.""";

    @Parameters(index = "0", paramLabel = "TARGET", description = "Folder of a service, or URL of its database.")
    private String target = "";

    @Parameters(index = "1", paramLabel = "FILE", description = "The file.")
    private Path file = Path.of("");

    @Option(names = "--as", paramLabel = "TENANT/ID", description = "Name of the new document (default: that in the file).")
    private @Nullable String name;

    @Override
    int run() throws StoreException, ProtocolException, IOException {
        Place place = place(target);
        DocumentKey document = name == null ? null : document(name);
        if (Files.isDirectory(file)) {
            throw new IOException(file + " is a folder, not a file that was written by export");
        }
        try (InputStream bytes = Files.newInputStream(file);
                BufferedReader input = UnicodeText.reader(bytes);
                Storage to = Storage.open(place)) {
            DocumentKey made = ExportReader.read(to.documents(), input, document,
                    new ClaimedIds(place, to)::importing);
            System.out.println("Created " + made);
            AuditArguments.record("import",
                    Map.of("store", place.toString(), "tenant", made.tenantId(), "document", made.documentId()));
        } catch (AlreadyImportedException e) {
            // So that an import can be repeated if it is unknown whether it has ended.
            System.out.println(e.getMessage() + ", with the contents of the file");
        } catch (CharacterCodingException e) {
            throw new IOException(file + " is not a text file in UTF-8 or UTF-16", e);
        } catch (ProtocolException e) {
            throw new ProtocolException("Cannot import " + file + ": " + e.getMessage());
        }
        return 0;
    }
}
