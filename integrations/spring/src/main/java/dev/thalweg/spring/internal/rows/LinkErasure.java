package dev.thalweg.spring.internal.rows;

import dev.thalweg.jvm.ServiceException;
import dev.thalweg.jvm.ThalwegClient;
import dev.thalweg.platform.Failure;
import dev.thalweg.server.storage.DocumentKey;
import dev.thalweg.server.storage.ManagedStore;
import dev.thalweg.server.storage.StoreException;
import dev.thalweg.server.storage.internal.LostDocuments;
import dev.thalweg.spring.internal.rows.refresh.Polls;
import dev.thalweg.spring.internal.rows.refresh.Refresher;
import java.util.ArrayList;
import java.util.List;

/** Erases the history of all documents of one link, with the values that it no longer shares. Blocks. Thread-safe. */
record LinkErasure(ManagedStore store, Refresher refresher, Polls polls) {
    private static final int PAGE = 500;
    private static final int MAX_NAMED = 5;

    /**
     * Returns the number of documents. It continues after a failure, so that one locked document keeps no other secret.
     *
     * @param prefix the tenant, and how the ids begin
     */
    int run(DocumentKey prefix, List<String> texts) {
        if (!refresher.isAlone()) {
            throw new ServiceException(Failure.temporary(503, "An instance of another release may be running, and would"
                    + " copy its values into the documents again: repeat this call when it has stopped"));
        }
        List<String> named = new ArrayList<>();
        int failures = 0;
        int documents = 0;
        try (ThalwegClient client = refresher.client(prefix)) {
            for (List<DocumentKey> page = withLost(after(prefix, prefix), prefix); !page.isEmpty(); page = after(
                    page.getLast(), prefix)) {
                for (DocumentKey document : page) {
                    try {
                        var _ = refresher.removeUnlinked(polls.form(document), texts);
                        var _ = Refresher.waitFor(client.eraseHistory(document.documentId()));
                        documents++;
                    } catch (ServiceException e) {
                        if (e.failure().code() != 404 && ++failures <= MAX_NAMED) {
                            named.add(document.documentId() + ": " + e.failure().message());
                        }
                    }
                }
            }
        }
        if (failures > 0) {
            throw new ServiceException(Failure.permanent(409, failures + " of " + (failures + documents)
                    + " documents keep their history. " + String.join("; ", named)));
        }
        return documents;
    }

    /* Puts the ids that only documents of lost rows have before the first page. */
    private List<DocumentKey> withLost(List<DocumentKey> first, DocumentKey prefix) {
        try {
            List<DocumentKey> page = new ArrayList<>();
            for (String id : LostDocuments.startingWith(store, prefix).stream()
                    .map(lost -> LostDocuments.formerId(lost.documentId())).distinct().toList()) {
                DocumentKey former = new DocumentKey(prefix.tenantId(), id);
                if (store.header(former) == null) {
                    page.add(former);
                }
            }
            page.addAll(first);
            return page;
        } catch (StoreException e) {
            throw Refresher.unavailable(e);
        }
    }

    private List<DocumentKey> after(DocumentKey last, DocumentKey prefix) {
        try {
            return store.documents(last, PAGE).stream().takeWhile(each -> each.tenantId().equals(prefix.tenantId())
                    && each.documentId().startsWith(prefix.documentId())).toList();
        } catch (StoreException e) {
            throw Refresher.unavailable(e);
        }
    }
}
