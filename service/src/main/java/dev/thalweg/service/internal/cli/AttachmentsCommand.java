package dev.thalweg.service.internal.cli;

import dev.thalweg.embedded.StoredAttachments;
import dev.thalweg.embedded.internal.Place;
import dev.thalweg.embedded.internal.ServiceAccess;
import dev.thalweg.embedded.internal.Storage;
import dev.thalweg.server.storage.StoreException;
import dev.thalweg.server.storage.internal.ServerStore;
import dev.thalweg.service.internal.backup.Report;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import picocli.CommandLine.Command;
import picocli.CommandLine.Parameters;

/** {@code attachments}: moves attachments, and finds keys in the bucket that the database does not know. */
@Command(name = "attachments", mixinStandardHelpOptions = true, sortOptions = false, description = "Moves attachments between a database and its bucket, finds keys in the bucket that the database does not know, or claims the right to delete there. Services with this bucket can run meanwhile. After an interruption, run it again.")
final class AttachmentsCommand extends AdminCommand {
    private static final String ACTIONS = "to-bucket, to-database, list-unknown, delete-unknown or claim-prefix";

    @Parameters(index = "0", paramLabel = "ACTION", description = ACTIONS + ".")
    private String action = "";

    @Parameters(index = "1", paramLabel = "DATABASE", description = "URL of the database.")
    private String database = "";

    @FunctionalInterface
    private interface Action {
        void run(StoredAttachments attachments) throws StoreException;
    }

    @Override
    int run() throws StoreException, IOException {
        Report report = report();
        Action chosen = switch (action) {
            case "to-bucket" -> attachments -> print(attachments.moveToBucket(), "bucket", report);
            case "to-database" -> attachments -> print(attachments.moveToDatabase(), "database", report);
            case "list-unknown" -> attachments -> print(attachments.unknownKeys(), "Found", report);
            case "delete-unknown" -> attachments -> print(attachments.deleteUnknownKeys(), "Deleted", report);
            case "claim-prefix" -> attachments -> {
                attachments.claimPrefix();
                report.say("This database may delete below the prefix");
            };
            default -> throw new IllegalArgumentException("The action must be " + ACTIONS);
        };
        if (!(place(database) instanceof Place.Database place) || place.bucket() == null) {
            throw new IllegalArgumentException("This command needs the URL of a database, --s3-bucket and --s3-prefix");
        }
        try (Storage storage = Storage.existing(place)) {
            AuditArguments.record("attachments " + action, Map.of("store", place.toString()));
            chosen.run(ServiceAccess.attachments(storage.documents(),
                    ServerStore.of(storage.documents()).externalBlobs()));
        }
        return report.status();
    }

    private static void print(StoredAttachments.Moved moved, String target, Report report) {
        moved.damaged().forEach(name -> report.failed("Not moved, because it is lost or damaged: " + name));
        report.say("Moved " + moved.attachments() + " attachments with " + moved.bytes() + " bytes to the " + target
                + ". New attachments are stored there, too");
    }

    private static void print(List<String> keys, String verb, Report report) {
        keys.forEach(report::say);
        report.say(verb + " " + keys.size() + " unknown keys");
    }
}
