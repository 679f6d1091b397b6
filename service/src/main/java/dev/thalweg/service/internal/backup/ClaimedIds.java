package dev.thalweg.service.internal.backup;

import dev.thalweg.embedded.internal.DataFolder;
import dev.thalweg.embedded.internal.Place;
import dev.thalweg.embedded.internal.Storage;
import dev.thalweg.jvm.journal.BlockingJournal;
import dev.thalweg.server.internal.sync.SyncService;
import dev.thalweg.server.storage.DocumentKey;
import dev.thalweg.server.storage.StoreException;
import dev.thalweg.service.internal.accounts.UnusedIds;
import dev.thalweg.service.internal.copy.AccountTables;
import java.io.IOException;
import java.nio.file.Files;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;

/** Keeps a user who has claimed an unused id, and their guests, from the document that a command puts there. */
public final class ClaimedIds {
    private final Place place;
    private final Storage storage;
    private final BlockingJournal journal;

    /** @param storage the open place */
    public ClaimedIds(Place place, Storage storage) throws IOException {
        this.place = place;
        this.storage = storage;
        journal = storage.journal();
    }

    /** Releases the id of a service document that is about to be created, unless a local-first one has it. */
    public void importing(DocumentKey document) throws IOException {
        if (claimed().contains(document) && !hasLocalFirst(journal, document)) {
            release(List.of(document));
        }
    }

    /** Releases the ids that have a document in some data, but none in the data to which the accounts have belonged. */
    void releaseOnlyIn(ServiceData foreign, ServiceData own) throws StoreException, IOException {
        List<DocumentKey> ids = new ArrayList<>();
        for (DocumentKey id : claimed()) {
            if (has(foreign, id) && !has(own, id)) {
                ids.add(id);
            }
        }
        if (!ids.isEmpty()) {
            release(ids);
        }
    }

    private static boolean has(ServiceData data, DocumentKey id) throws StoreException, IOException {
        return data.documents().header(id) != null || hasLocalFirst(data.journal(), id);
    }

    private static boolean hasLocalFirst(BlockingJournal journal, DocumentKey id) throws IOException {
        try {
            return journal.extent(SyncService.stream(id)).version() > 0;
        } catch (IllegalArgumentException e) {
            // No local-first document can have this id.
            return false;
        }
    }

    private List<DocumentKey> claimed() throws IOException {
        // A connection would create the file.
        if (place instanceof Place.Folder folder && !Files.exists(folder.path().resolve(DataFolder.ACCOUNTS))) {
            return List.of();
        }
        try (Connection accounts = storage.tables().getConnection()) {
            return AccountTables.exists(accounts, "account_document") ? UnusedIds.claimed(accounts) : List.of();
        } catch (SQLException e) {
            throw new IOException("cannot read the accounts: " + e.getMessage(), e);
        }
    }

    private void release(List<DocumentKey> ids) throws IOException {
        try {
            UnusedIds.release(storage.tables(), ids);
        } catch (SQLException e) {
            throw new IOException("cannot remove the guests of an unused id: " + e.getMessage(), e);
        }
    }
}
