package dev.thalweg.service.internal.backup;

import dev.thalweg.embedded.internal.Place;
import dev.thalweg.server.storage.DocumentKey;
import dev.thalweg.server.storage.StoreException;
import dev.thalweg.service.internal.copy.DocumentReader;
import dev.thalweg.service.internal.copy.Streams;
import java.io.IOException;
import java.sql.SQLException;
import java.util.List;

/** Reads all data of a backup, a folder or a database, and reports damage. */
public final class Verification {
    private Verification() {}

    /** Checks a place without changing it. */
    public static void run(Place place, Report report) throws StoreException, IOException, SQLException {
        try (Snapshot snapshot = Snapshot.open(place, report)) {
            ServiceData data = snapshot.source(Snapshot.TEMPORARY);
            snapshot.checkStructure();
            for (DocumentKey document : DocumentReader.documents(data.documents())) {
                List<String> stored = new DocumentReader(data.documents(), document).verify();
                stored.forEach(damage -> report.damaged(document + ": " + damage));
                String content = stored.isEmpty() ? new Repair(data.documents(), document).damage() : null;
                if (content != null) {
                    report.damaged(document + ": " + content + ". Use the command repair");
                }
            }
            for (String stream : Streams.all(data.journal())) {
                Streams.verify(data.journal(), stream).forEach(damage -> report.damaged(stream + ": " + damage));
            }
            Contents contents = data.contents();
            snapshot.requireUnchanged();
            Manifest manifest = snapshot.manifest();
            report.say((manifest == null ? place.toString()
                    : "The backup of " + manifest.source() + " at " + manifest.created())
                    + (report.status() == 0 ? " is intact" : " is damaged") + ". It has " + contents);
        }
    }
}
