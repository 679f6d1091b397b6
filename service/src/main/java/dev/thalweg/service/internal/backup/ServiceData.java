package dev.thalweg.service.internal.backup;

import dev.thalweg.jvm.journal.BlockingJournal;
import dev.thalweg.server.storage.ManagedStore;
import dev.thalweg.server.storage.StoreException;
import dev.thalweg.service.internal.copy.AccountTables;
import dev.thalweg.service.internal.copy.DocumentComparison;
import dev.thalweg.service.internal.copy.DocumentCopy;
import dev.thalweg.service.internal.copy.DocumentReader;
import dev.thalweg.service.internal.copy.JournalCopy;
import dev.thalweg.service.internal.copy.Streams;
import java.io.IOException;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Everything that a service stores.
 *
 * @param journal local-first documents, the records of their deletion, and the id of the service
 * @param accounts users, tenants, keys and webhooks, or null if there are no such tables
 */
record ServiceData(ManagedStore documents, BlockingJournal journal, @Nullable Connection accounts) {
    /** Returns the names of all documents of both kinds. */
    List<String> names() throws StoreException, IOException {
        List<String> names = new ArrayList<>();
        DocumentReader.documents(documents).forEach(document -> names.add("the service document " + document));
        Streams.all(journal).stream().filter(Streams::isDocument)
                .forEach(stream -> names.add("the local-first document " + stream));
        return names;
    }

    Contents contents() throws StoreException, IOException, SQLException {
        return new Contents(DocumentReader.documents(documents).size(),
                (int) Streams.all(journal).stream().filter(Streams::isDocument).count(), count("account_user"),
                count("account_tenant"), count("account_webhook"));
    }

    private int count(String table) throws SQLException {
        return accounts == null ? 0 : AccountTables.count(accounts, table);
    }

    /** Returns whether a service has stored anything, even if it is only its id or the code of its first link. */
    boolean isUsed() throws StoreException, IOException, SQLException {
        return !journal.streams("").isEmpty() || !contents().isEmpty() || count("account_code") > 0;
    }

    /** Copies both kinds of documents. */
    void copyDocuments(ManagedStore store, BlockingJournal streams, Report report) throws StoreException, IOException {
        Report.Counter ordered = report.new Counter("service documents", "operations");
        new DocumentCopy(documents, store, ordered).run();
        ordered.print();
        Report.Counter localFirst = report.new Counter("local-first documents", "records");
        new JournalCopy(journal, streams, localFirst).run();
        localFirst.print();
    }

    /** Describes the local-first documents and records of deletions that another journal lacks or has differently. */
    List<String> localFirstDifferences(BlockingJournal other) throws IOException {
        List<String> differences = new ArrayList<>();
        for (String stream : Streams.all(journal)) {
            if (!stream.equals(Streams.SERVICE_ID) && !Streams.equal(journal, other, stream)) {
                differences.add(stream + ": the records differ");
            }
        }
        return differences;
    }

    /** Returns whether other data has the same documents and accounts. */
    boolean isSame(ServiceData other) throws StoreException, IOException, SQLException {
        return contents().equals(other.contents()) && Streams.all(journal).equals(Streams.all(other.journal))
                && (accounts == null || other.accounts != null && AccountTables.equal(accounts, other.accounts))
                && localFirstDifferences(other.journal).isEmpty()
                && new DocumentComparison(documents, other.documents).differences().isEmpty();
    }
}
