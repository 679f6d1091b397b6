package dev.thalweg.embedded.internal;

import dev.thalweg.jvm.events.DocumentEdited;
import java.util.HashSet;
import java.util.Set;

/** Edits of one document that have not been reported yet. Not thread-safe. */
public final class PendingEdits {
    /** Identifies a document of either kind. */
    public record Key(String tenantId, String documentId, boolean localFirst) {
        /** Returns the document of an event. */
        public static Key of(DocumentEdited edits) {
            return new Key(edits.tenantId(), edits.documentId(), edits.localFirst());
        }
    }

    private final Set<String> users = new HashSet<>();
    private DocumentEdited last;

    /** Begins with some edits. */
    public PendingEdits(DocumentEdited first) {
        users.addAll(first.users());
        last = first;
    }

    /** Adds later edits. */
    public void add(DocumentEdited later) {
        users.addAll(later.users());
        last = later;
    }

    /** Returns one event for all edits. */
    public DocumentEdited merged() {
        return new DocumentEdited(last.tenantId(), last.documentId(), last.localFirst(), users, last.version(),
                last.time());
    }
}
