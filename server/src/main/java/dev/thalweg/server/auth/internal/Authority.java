package dev.thalweg.server.auth.internal;

import dev.thalweg.server.storage.DocumentKey;
import java.io.IOException;
import org.jspecify.annotations.Nullable;

/** Stores the revocations of a service, and learns about its documents. Thread-safe. */
public interface Authority {
    /** The maximum length of the ids in a revocation. */
    int MAX_ID = 256;

    /** Returns the revocations of all nodes. Does not block. */
    Revocations revocations();

    /**
     * Stores a revocation, and returns when its second has passed. That of a session need not wait.
     *
     * @throws IOException if it may not have been stored
     */
    void revoke(Revocation.Target target) throws IOException, InterruptedException;

    /** Called before the service listens. */
    default void started(DocumentIndex documents) {}

    /** Called after a user has created a service document. Blocks. */
    default void created(DocumentKey document, String user) {}

    /** Called before the first events of a local-first document are stored. Blocks. */
    default void creatingLocalFirst(DocumentKey document, String user) {}

    /**
     * Called before a local-first document is deleted, also if it does not exist. Blocks.
     *
     * @throws IOException if the document must not be deleted yet
     */
    default void deletingLocalFirst(DocumentKey document) throws IOException {}

    /**
     * Called after a document was deleted. Blocks.
     *
     * @throws IOException if its members may remain
     */
    default void deleted(DocumentKey document) throws IOException {}

    /**
     * Returns the tokens of a user in a tenant.
     *
     * @param document null for all documents
     * @throws IllegalArgumentException if an id is empty, too long or contains the character NUL
     */
    static Revocation.Target target(String tenant, String user, @Nullable String document) {
        return new Revocation.Target(checked("user", user), checked("tenant", tenant),
                document == null ? "" : checked("document", document), "");
    }

    /**
     * Returns the tokens of all users for a document, except those that may manage it.
     *
     * @throws IllegalArgumentException if an id is empty, too long or contains the character NUL
     */
    static Revocation.Target everybody(String tenant, String document) {
        return Revocation.Target.everybody(checked("tenant", tenant), checked("document", document));
    }

    /**
     * Returns an id that can be stored.
     *
     * @throws IllegalArgumentException if it is empty, too long or contains the character NUL
     */
    static String checked(String name, String id) {
        if (id.isEmpty() || id.length() > MAX_ID || id.indexOf(0) >= 0) {
            throw new IllegalArgumentException(
                    name + " must have from 1 to " + MAX_ID + " characters other than NUL, had "
                            + id.length());
        }
        return id;
    }
}
