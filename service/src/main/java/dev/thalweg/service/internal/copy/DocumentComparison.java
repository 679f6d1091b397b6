package dev.thalweg.service.internal.copy;

import dev.thalweg.server.storage.DocumentKey;
import dev.thalweg.server.storage.LoggedMessage;
import dev.thalweg.server.storage.ManagedStore;
import dev.thalweg.server.storage.StoreException;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/** Compares the service documents of two stores completely. */
public final class DocumentComparison {
    private static final int PAGE = 2000;
    private static final int PAGE_CHARACTERS = 4 * 1024 * 1024;

    private final ManagedStore one;
    private final ManagedStore other;

    /** Creates a comparison of two open stores, which nothing must change meanwhile. */
    public DocumentComparison(ManagedStore one, ManagedStore other) {
        this.one = one;
        this.other = other;
    }

    /** Returns a description of each document that is not the same in both stores; none if all are. */
    public List<String> differences() throws StoreException {
        List<DocumentKey> documents = DocumentReader.documents(one);
        List<String> differences = new ArrayList<>();
        for (DocumentKey document : documents) {
            String difference = difference(document);
            if (difference != null) {
                differences.add(document + ": " + difference);
            }
        }
        for (DocumentKey document : DocumentReader.documents(other)) {
            if (one.header(document) == null) {
                differences.add(document + ": only one store has it");
            }
        }
        return differences;
    }

    private @Nullable String difference(DocumentKey document) throws StoreException {
        if (!Objects.equals(one.header(document), other.header(document))) {
            return "the metadata differ: " + one.header(document) + " and " + other.header(document);
        }
        if (!one.refs(document).equals(other.refs(document))) {
            return "the refs differ: " + one.refs(document) + " and " + other.refs(document);
        }
        // One of them may have deleted old messages.
        int head = Math.max(new DocumentReader(one, document).deleted(), new DocumentReader(other, document).deleted());
        List<LoggedMessage> page;
        do {
            page = one.page(document, head, Integer.MAX_VALUE, PAGE, PAGE_CHARACTERS);
            if (!page.equals(other.page(document, head, Integer.MAX_VALUE, PAGE, PAGE_CHARACTERS))) {
                return "the operations after " + head + " differ";
            }
            head = page.isEmpty() ? head : page.get(page.size() - 1).sequenceNumber();
        } while (!page.isEmpty());
        return objects(document);
    }

    /* The other store may have old objects that one has deleted. */
    private @Nullable String objects(DocumentKey document) throws StoreException {
        String after = "";
        List<String> ids;
        do {
            ids = one.objects(document, after, PAGE);
            for (String id : ids) {
                // Objects are equal if their ids are, which are computed from the contents.
                if (!Objects.equals(one.object(document, id), other.object(document, id))) {
                    return "the object " + id + " differs";
                }
                after = id;
            }
        } while (!ids.isEmpty());
        return null;
    }
}
