package dev.thalweg.service.internal.accounts;

import dev.thalweg.json.ProtocolException;
import dev.thalweg.protocol.internal.ReservedIds;
import dev.thalweg.server.auth.internal.Authority;
import dev.thalweg.server.auth.internal.DocumentIndex;
import dev.thalweg.server.storage.DocumentKey;
import dev.thalweg.server.storage.DocumentStore;
import dev.thalweg.server.storage.DocumentStore.Header;
import dev.thalweg.server.storage.StoreException;
import dev.thalweg.service.internal.accounts.DocumentMemberStore.Known;
import java.io.IOException;
import java.sql.SQLException;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Finds out what a user may do with one document. An id stands for the documents of both kinds, as in a token. Blocks.
 */
/*
 * Documents and accounts are stored separately, and a document can be deleted without the accounts being told. So
 * members belong to an incarnation of an id, which is compared with the documents before it is relied on.
 *
 * The creator of a document is the first member who requested a token for it before it existed. If the members of a
 * document cannot be removed, its deletion fails, and the document stays.
 */
final class DocumentRights {
    /* The incarnations of a document that does not exist yet and of a local-first one. Others are times of creation. */
    static final long FUTURE = 0;
    private static final long LOCAL_FIRST = -1;
    /** Tokens for these ids create any document, or read what was uploaded for none. */
    static final Set<String> RESERVED = Set.of("__new__", "_objects");

    private final AccountStore accounts;
    private final DocumentMemberStore members;
    private volatile @Nullable DocumentIndex index;

    DocumentRights(AccountStore accounts, DocumentMemberStore members) {
        this.accounts = accounts;
        this.members = members;
    }

    /** Called when the service starts. */
    void use(DocumentIndex documents) {
        index = documents;
    }

    /** Returns the documents of the service. */
    DocumentIndex index() throws SQLException {
        DocumentIndex documents = index;
        if (documents == null) {
            throw new SQLException("the accounts have not been added to a running service");
        }
        return documents;
    }

    /** Returns whether a document with an id can have members. */
    static boolean canShare(String id) {
        return !id.isEmpty() && id.length() <= Authority.MAX_ID && id.indexOf(0) < 0 && !isReserved(id);
    }

    private static boolean isReserved(String id) {
        return RESERVED.contains(id) || ReservedIds.isReserved(id);
    }

    /** Returns the key of a document that can have members, or throws. */
    static DocumentKey key(String tenantId, String id) throws ProtocolException {
        if (!canShare(id)) {
            throw new ProtocolException(isReserved(id) ? "The id '" + id + "' is reserved"
                    : "document must have from 1 to " + Authority.MAX_ID + " characters other than NUL, had "
                            + id.length());
        }
        return new DocumentKey(tenantId, id);
    }

    /**
     * Returns the role of a user who requests a token for a document, or null. The first user who may create a missing
     * document becomes its creator, because local-first documents come into being on devices.
     *
     * @param inTenant null for a user who is no member of the tenant
     */
    @Nullable
    Role opening(String tenantId, String id, String userId, @Nullable Role inTenant) throws SQLException {
        if (!canShare(id) || index == null) {
            return inTenant;
        }
        DocumentKey key = new DocumentKey(tenantId, id);
        Known known = current(key);
        if (inTenant == null || inTenant == Role.VIEWER) {
            return known == null ? inTenant : Role.higher(inTenant, members.role(key, userId));
        }
        if (known == null && incarnation(key) == FUTURE) {
            members.add(key, FUTURE, userId);
        } else if (known != null && isClaimedByOther(known, userId)) {
            // This user is about to create the document, and a local-first one does not tell who has.
            members.remove(key, FUTURE);
            members.add(key, FUTURE, known.creator());
        }
        return inTenant;
    }

    /* A user who has shared an unused id must not pass its guests to the document of another user. */
    private static boolean isClaimedByOther(Known known, String userId) {
        return known.incarnation() == FUTURE && known.creator() != null && !known.creator().equals(userId);
    }

    /** Returns what is known about a document, after removing what belonged to an earlier one with its id. */
    @Nullable
    Known current(DocumentKey key) throws SQLException {
        // In this order, a document that is being created cannot be taken for a deleted one.
        Known known = members.known(key);
        if (known == null) {
            return null;
        }
        long actual = known.incarnation() == LOCAL_FIRST && hasLocalFirst(key) ? LOCAL_FIRST : incarnation(key);
        if (actual == known.incarnation()) {
            return known;
        }
        if (known.incarnation() == FUTURE) {
            members.bind(key, actual);
            return new Known(actual, known.creator());
        }
        members.remove(key, known.incarnation());
        return null;
    }

    /** Returns the present incarnation of an id. */
    long incarnation(DocumentKey key) throws SQLException {
        DocumentStore.Header header = header(key);
        return header != null ? Math.max(1, (long) header.created()) : hasLocalFirst(key) ? LOCAL_FIRST : FUTURE;
    }

    /** Returns the metadata of a service document, or null. */
    DocumentStore.@Nullable Header header(DocumentKey key) throws SQLException {
        try {
            return index().store().header(key);
        } catch (StoreException e) {
            throw new SQLException("the documents cannot be read", e);
        }
    }

    boolean hasLocalFirst(DocumentKey key) throws SQLException {
        try {
            return index().hasLocalFirst(key);
        } catch (IOException e) {
            throw new SQLException("the local-first documents cannot be read", e);
        }
    }

    /** Records the creator of a new service document. One that a backend has created for other users has none. */
    void created(DocumentKey key, String userId) throws SQLException {
        Known claimed = canShare(key.documentId()) ? members.known(key) : null;
        if (isStranger(key, claimed, userId) && !hasLocalFirst(key)) {
            members.remove(key, FUTURE);
        }
        // Otherwise a member could take over a local-first document by creating a service document with its id.
        if (canShare(key.documentId()) && (current(key) != null || accounts.user(userId) != null)
                && !hasLocalFirst(key)) {
            members.setCreator(key, incarnation(key), userId);
        }
    }

    /**
     * Removes the claim of another user to the id of a local-first document that is being created, as by a backend, which
     * asks the accounts for no token. Returns whether there was one.
     */
    boolean dropGuestsOfOther(DocumentKey key, String userId) throws SQLException {
        boolean drops = canShare(key.documentId()) && isStranger(key, members.known(key), userId)
                && header(key) == null;
        if (drops) {
            members.remove(key, FUTURE);
        }
        return drops;
    }

    /* Returns whether a user is neither the host nor a guest of an unused id. */
    private boolean isStranger(DocumentKey key, @Nullable Known claimed, String userId) throws SQLException {
        return claimed != null && isClaimedByOther(claimed, userId) && members.role(key, userId) == null;
    }

    /** Removes the creator, members and invitations of a document. */
    void deleted(DocumentKey key) throws SQLException {
        Known known = members.known(key);
        if (known != null) {
            members.remove(key, known.incarnation());
        }
    }
}
