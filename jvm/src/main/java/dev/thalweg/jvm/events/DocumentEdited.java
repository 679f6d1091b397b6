package dev.thalweg.jvm.events;

import java.time.Instant;
import java.util.Collections;
import java.util.Set;
import java.util.TreeSet;

/**
 * One or more edits of a document, which the service has stored.
 *
 * @param tenantId   the tenant that owns the document
 * @param documentId the id of a service document, or the name of a local-first one
 * @param localFirst whether it is a local-first text, list or set of tables. Both kinds can have the same id
 * @param users      the ids of the users who have sent the edits to the service, from their tokens, in alphabetical
 *                   order. Moving the anchors of comments, which open pages do by themselves, does not count, so
 *                   there can be none
 * @param version    the sequence number of the last edit, or the number of events of a local-first document
 * @param time       when the last edit was stored
 */
public record DocumentEdited(String tenantId, String documentId, boolean localFirst, Set<String> users, int version,
        Instant time) {
    /** Copies the users. */
    public DocumentEdited {
        users = Collections.unmodifiableSet(new TreeSet<>(users));
    }
}
