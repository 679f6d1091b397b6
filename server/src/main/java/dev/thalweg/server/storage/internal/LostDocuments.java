package dev.thalweg.server.storage.internal;

import dev.thalweg.protocol.internal.ReservedIds;
import dev.thalweg.server.storage.DocumentKey;
import dev.thalweg.server.storage.ManagedStore;
import dev.thalweg.server.storage.StoreException;
import java.util.ArrayList;
import java.util.List;

/**
 * The ids of documents that have made way for a new one, because their linked row was lost and another has got its key. No
 * client can open them. docs/specifications/linked-documents.md has the format.
 */
public final class LostDocuments {
    private static final int PAGE = 100;

    private LostDocuments() {}

    /**
     * Returns the new ids of a shared document, and then of those beside it.
     *
     * @param now milliseconds since 1970
     */
    public static List<Renaming> renamings(DocumentKey shared, long now) {
        String id = shared.documentId();
        String lost = ReservedIds.LOST + id + "#" + now;
        List<Renaming> renamings = new ArrayList<>(List.of(new Renaming(shared, lost)));
        for (String beside : ReservedIds.beside(id)) {
            String kind = beside.substring(ReservedIds.RESERVED.length(), beside.indexOf(':'));
            renamings.add(new Renaming(new DocumentKey(shared.tenantId(), beside), lost + ":" + kind));
        }
        return renamings;
    }

    /** Returns the id of the shared document that one was or was beside. For all others, that is their own id. */
    public static String formerId(String id) {
        int end = id.lastIndexOf('#');
        return id.startsWith(ReservedIds.LOST) && end > ReservedIds.LOST.length()
                ? id.substring(ReservedIds.LOST.length(), end) : id;
    }

    /** Returns those that had the id of a shared document, or were beside it. */
    public static List<DocumentKey> of(ManagedStore store, DocumentKey shared) throws StoreException {
        return startingWith(store, new DocumentKey(shared.tenantId(), shared.documentId() + "#"));
    }

    /** Returns those of a tenant whose former ids begin with a text. */
    public static List<DocumentKey> startingWith(ManagedStore store, DocumentKey prefix) throws StoreException {
        String start = ReservedIds.LOST + prefix.documentId();
        List<DocumentKey> found = new ArrayList<>();
        for (DocumentKey last = new DocumentKey(prefix.tenantId(), start);; last = found.getLast()) {
            List<DocumentKey> page = store.documents(last, PAGE).stream()
                    .takeWhile(key -> key.tenantId().equals(prefix.tenantId()) && key.documentId().startsWith(start))
                    .toList();
            found.addAll(page);
            if (page.size() < PAGE) {
                return found;
            }
        }
    }
}
