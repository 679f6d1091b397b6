package dev.thalweg.service.internal.cli;

import dev.thalweg.embedded.internal.DataFolder;
import dev.thalweg.embedded.internal.export.ExportWriter;
import dev.thalweg.json.ProtocolException;
import dev.thalweg.server.storage.DocumentKey;
import dev.thalweg.server.storage.DocumentStore;
import dev.thalweg.server.storage.StoreException;
import dev.thalweg.service.internal.backup.Report;
import dev.thalweg.service.internal.backup.Snapshot;
import dev.thalweg.service.internal.copy.DocumentObject;
import dev.thalweg.service.internal.copy.StoredDocument;
import java.io.IOException;
import java.io.Writer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.SQLException;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code export}: writes a document to a file. */
@Command(name = "export", mixinStandardHelpOptions = true, sortOptions = false, description = "Writes a service document with its history to a JSON file. A service can use it meanwhile.", footer = ExportCommand.DETAILS)
final class ExportCommand extends AdminCommand {
    static final String DETAILS = """

            The file includes the named versions up to its last operation, with their attachments. If the storage has \
            lost an attachment, the command writes the rest, names that attachment, and ends with status 1.

            With --values, the command names each object that Thalweg cannot read, and then ends with status 1. The \
            file lacks such an object, or has its last readable state.""";

    @Parameters(index = "0", paramLabel = "SOURCE", description = "Folder of a service or of a backup, or URL of its database.")
    private String source = "";

    @Parameters(index = "1", paramLabel = "TENANT/ID", description = "The document.")
    private String document = "";

    @Parameters(index = "2", paramLabel = "FILE", description = "The new file.")
    private Path file = Path.of("");

    @Option(names = "--at", paramLabel = "N", defaultValue = "-1", description = "Writes its state after the operation with this sequence number (default: the last one).")
    private int sequenceNumber;

    @Option(names = "--values", description = "Writes only the current values of its maps, counters and other objects that Thalweg knows. Such a file cannot be imported.")
    private boolean values;

    @Override
    int run() throws StoreException, ProtocolException, IOException, SQLException {
        DocumentKey key = document(document);
        Report report = report();
        // Renaming would replace a device or a link itself.
        if (Files.exists(file) && !Files.isRegularFile(file)) {
            throw new IllegalArgumentException(file + " is not a regular file");
        }
        Path finished = Files.exists(file) ? file.toRealPath() : file;
        // A file with the other name is complete.
        Path unfinished = Path.of(finished + ".part");
        try (Snapshot from = Snapshot.open(place(source), report)) {
            try (Writer output = Files.newBufferedWriter(unfinished)) {
                if (values) {
                    writeValues(from.documents(), key, output, report);
                } else {
                    ExportWriter.write(from.documents(), key, sequenceNumber, output).forEach(
                            id -> report.failed("Not exported: the attachment " + id + ", because it is missing"));
                }
            }
            from.requireUnchanged();
            DataFolder.publish(unfinished, finished);
        } finally {
            Files.deleteIfExists(unfinished);
        }
        return report.status();
    }

    private void writeValues(DocumentStore store, DocumentKey key, Writer output, Report report)
            throws StoreException, ProtocolException, IOException {
        try (StoredDocument opened = StoredDocument.at(store, key, sequenceNumber)) {
            output.write(opened.values().toJson() + "\n");
            for (DocumentObject object : opened.objects()) {
                if (!object.known()) {
                    report.failed("Not exported: " + object.name() + " of type " + object.type() + ", because "
                            + opened.container().quarantined().getOrDefault(object.path(),
                                    "Thalweg does not know the type"));
                }
            }
        }
    }
}
