package dev.thalweg.service.internal.backup;

import dev.thalweg.embedded.internal.Place;
import dev.thalweg.embedded.internal.Storage;
import dev.thalweg.jvm.journal.JournalWrite;
import dev.thalweg.server.storage.StoreException;
import dev.thalweg.service.internal.accounts.Database;
import dev.thalweg.service.internal.copy.AccountTables;
import dev.thalweg.service.internal.copy.DocumentComparison;
import dev.thalweg.service.internal.copy.Streams;
import java.io.IOException;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.HashSet;
import java.util.List;
import java.util.Set;

/** Adds the documents of one folder or database to another. */
public final class Copy {
    private Copy() {}

    /**
     * Copies what the target lacks, and reports what was left out and what only the target has.
     *
     * @param accounts whether to replace those of the target
     * @param compare whether to compare all documents afterwards
     */
    public static void run(Place source, Place target, boolean accounts, boolean compare, Report report)
            throws StoreException, IOException, SQLException {
        try (Snapshot snapshot = Snapshot.open(source, report)) {
            ServiceData from = snapshot.source(Snapshot.TEMPORARY);
            snapshot.checkStructure();
            try (Storage storage = Storage.open(target)) {
                ServiceData to = new ServiceData(storage.documents(), storage.journal(), null);
                adoptServiceId(from, to, report);
                ClaimedIds claims = new ClaimedIds(target, storage);
                claims.releaseOnlyIn(from, to);
                from.copyDocuments(to.documents(), to.journal(), report);
                if (accounts && from.accounts() != null) {
                    report.say(accounts(from.accounts(), storage) + " users");
                    claims.releaseOnlyIn(to, from);
                } else if (accounts) {
                    report.say("The source has no accounts, so those of the target remain");
                } else if (from.contents().hasAccounts()) {
                    report.say("Left out: " + from.contents().accounts() + ", with their keys. The option --accounts"
                            + " copies them, and the command backup always does");
                }
                Set<String> names = new HashSet<>(from.names());
                to.names().stream().filter(name -> !names.contains(name))
                        .forEach(name -> report.say("Only the target has " + name));
                if (compare) {
                    compare(new DocumentComparison(from.documents(), to.documents()).differences(),
                            "service documents", report);
                    compare(from.localFirstDifferences(to.journal()), "local-first documents", report);
                }
            }
            snapshot.requireUnchanged();
        }
    }

    /* Devices send their local-first documents only to the service whose id they know. */
    private static void adoptServiceId(ServiceData from, ServiceData to, Report report)
            throws IOException, StoreException {
        String ours = Streams.serviceId(from.journal());
        String theirs = Streams.serviceId(to.journal());
        if (ours == null || theirs == null || ours.equals(theirs)) {
            return;
        }
        if (to.names().isEmpty()) {
            var _ = to.journal().write(List.of(new JournalWrite.Delete(Streams.SERVICE_ID)));
        } else {
            report.say("Left out: the id of the service, because the target has documents and an id of its own");
        }
    }

    /** Replaces the accounts of a storage, and returns the number of users. */
    static int accounts(Connection from, Storage target) throws StoreException {
        try {
            // Creates or updates the tables.
            var _ = Database.open(target.tables());
            try (Connection to = target.tables().getConnection()) {
                return AccountTables.replace(from, to);
            }
        } catch (SQLException e) {
            throw new StoreException("cannot copy the accounts: " + e.getMessage(), e);
        }
    }

    private static void compare(List<String> differences, String what, Report report) {
        differences.forEach(report::failed);
        report.say(differences.isEmpty() ? "All " + what + " are equal" : differences.size() + " " + what + " differ");
    }
}
