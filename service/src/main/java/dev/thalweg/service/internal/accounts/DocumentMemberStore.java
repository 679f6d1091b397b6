package dev.thalweg.service.internal.accounts;

import dev.thalweg.server.storage.DocumentKey;
import dev.thalweg.service.internal.accounts.AccountStore.Invitation;
import dev.thalweg.service.internal.accounts.AccountStore.Issuer;
import dev.thalweg.service.internal.accounts.Database.Transaction;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Stores the creators, members and invitations of single documents. Blocks. Thread-safe. */
final class DocumentMemberStore {
    private static final String OF_DOCUMENT = " WHERE tenant_id = ? AND document_id = ?";
    private static final String INVITATIONS = "SELECT i.id, tenant_id, role, expires, document_id, inviter, u.name"
            + " FROM account_document_invitation i LEFT JOIN account_user u ON u.id = inviter";
    private static final String GUESTS = "SELECT u.id, u.name, u.email, m.document_id, m.role, "
            + SqlAccountStore.UNLOCKED
            + " FROM account_document_member m JOIN account_user u ON u.id = m.user_id";

    private final Database database;
    private final RevocationStore revocations;

    DocumentMemberStore(Database database, RevocationStore revocations) {
        this.database = database;
        this.revocations = revocations;
    }

    /**
     * What is known about a document.
     *
     * @param incarnation see {@link DocumentRights}
     * @param creator null if that was no user of the accounts
     */
    record Known(long incarnation, @Nullable String creator) {}

    /** A user's role in one document. */
    record Guest(String userId, String userName, @Nullable String email, String document, Role role,
            boolean locked) {}

    // ---- documents

    @Nullable
    Known known(DocumentKey key) throws SQLException {
        return database.run(work -> work.first(row -> new Known(row.getLong(1), row.getString(2)),
                "SELECT incarnation, creator FROM account_document" + OF_DOCUMENT, key.tenantId(), key.documentId()));
    }

    /** Adds a document unless it is known. */
    void add(DocumentKey key, long incarnation, @Nullable String creator) throws SQLException {
        database.run(work -> add(work, key, incarnation, creator, "NOTHING"));
    }

    /** Adds a document, or replaces its creator. */
    void setCreator(DocumentKey key, long incarnation, String creator) throws SQLException {
        database.run(work -> add(work, key, incarnation, creator, "UPDATE SET creator = excluded.creator"));
    }

    private static int add(Transaction work, DocumentKey key, long incarnation, @Nullable String creator,
            String otherwise) throws SQLException {
        return work.update("INSERT INTO account_document (tenant_id, document_id, incarnation, creator)"
                + " VALUES (?, ?, ?, (SELECT id FROM account_user WHERE id = ?)) ON CONFLICT (tenant_id, document_id) DO "
                + otherwise, key.tenantId(), key.documentId(), incarnation, creator == null ? "" : creator);
    }

    /** Sets the incarnation of a document that had none. */
    void bind(DocumentKey key, long incarnation) throws SQLException {
        database.run(work -> work.update("UPDATE account_document SET incarnation = ?" + OF_DOCUMENT
                + " AND incarnation = 0", incarnation, key.tenantId(), key.documentId()));
    }

    /** Removes a document with its members and invitations, unless it has another incarnation by now. */
    void remove(DocumentKey key, long incarnation) throws SQLException {
        revocations.write(work -> {
            SqlAccountStore.lock(work, key.tenantId());
            List<Guest> guests = members(work, key);
            if (work.update("DELETE FROM account_document" + OF_DOCUMENT + " AND incarnation = ?", key.tenantId(),
                    key.documentId(), incarnation) > 0) {
                for (Guest guest : guests) {
                    changed(work, key, guest.userId(), guest.role(), null);
                }
            }
            return true;
        });
    }

    // ---- members

    /** Returns the role that a user was given in a document, or null. */
    @Nullable
    Role role(DocumentKey key, String userId) throws SQLException {
        return database.run(work -> role(work, key, userId));
    }

    private static @Nullable Role role(Transaction work, DocumentKey key, String userId) throws SQLException {
        return work.first(row -> SqlAccountStore.role(row.getString(1)), "SELECT role FROM account_document_member"
                + OF_DOCUMENT + " AND user_id = ?", key.tenantId(), key.documentId(), userId);
    }

    /** Returns the members of a document by name. */
    List<Guest> members(DocumentKey key) throws SQLException {
        return database.run(work -> members(work, key));
    }

    private static List<Guest> members(Transaction work, DocumentKey key) throws SQLException {
        return work.list(DocumentMemberStore::guest, GUESTS + OF_DOCUMENT + " ORDER BY u.name, u.id", key.tenantId(),
                key.documentId());
    }

    /** Returns the first roles in single documents of a tenant, by user and document. */
    List<Guest> guests(String tenantId, int limit) throws SQLException {
        return database.run(work -> work.list(DocumentMemberStore::guest, GUESTS
                + " WHERE tenant_id = ? ORDER BY u.name, u.id, document_id LIMIT ?", tenantId, limit));
    }

    private static Guest guest(ResultSet row) throws SQLException {
        return new Guest(row.getString(1), row.getString(2), row.getString(3), row.getString(4),
                SqlAccountStore.role(row.getString(5)), !row.getBoolean(6));
    }

    /** Returns the first documents after an id in which a user was given a role, by id. */
    List<Map.Entry<String, Role>> documents(String tenantId, String userId, String after, int limit)
            throws SQLException {
        return database.run(work -> work.list(DocumentMemberStore::documentAndRole, "SELECT document_id, role"
                + " FROM account_document_member WHERE user_id = ? AND tenant_id = ? AND document_id > ?"
                + " ORDER BY document_id LIMIT ?", userId, tenantId, after, limit));
    }

    /** Returns whether a user is a viewer of any document of a tenant. */
    static boolean views(Transaction work, String tenantId, String userId) throws SQLException {
        return work.first(row -> row.getString(1), "SELECT role FROM account_document_member WHERE user_id = ?"
                + " AND tenant_id = ? AND role = ? LIMIT 1", userId, tenantId, Role.VIEWER.label()) != null;
    }

    /** Returns the roles that a user was given in some documents. */
    List<Map.Entry<String, Role>> roles(String tenantId, String userId, List<String> documents) throws SQLException {
        return documents.isEmpty() ? List.of() : database.run(work -> work.list(DocumentMemberStore::documentAndRole,
                "SELECT document_id, role FROM account_document_member WHERE user_id = ? AND tenant_id = ?"
                        + " AND document_id IN (?" + ", ?".repeat(documents.size() - 1) + ")",
                Stream.concat(Stream.of(userId, tenantId), documents.stream()).toArray()));
    }

    private static Map.Entry<String, Role> documentAndRole(ResultSet row) throws SQLException {
        return Map.entry(row.getString(1), SqlAccountStore.role(row.getString(2)));
    }

    /** A tenant of which a user is no member, but has documents. */
    record Host(String userId, String tenantId, String tenantName) {}

    /**
     * Returns those tenants by id.
     *
     * @param userId null for all users
     */
    List<Host> hosts(@Nullable String userId) throws SQLException {
        return database.run(work -> work.list(row -> new Host(row.getString(1), row.getString(2), row.getString(3)),
                "SELECT DISTINCT g.user_id, t.id, t.name FROM account_document_member g JOIN account_tenant t"
                        + " ON t.id = g.tenant_id WHERE t.deleted IS NULL AND NOT EXISTS (SELECT 1 FROM account_member m"
                        + " WHERE m.tenant_id = t.id AND m.user_id = g.user_id)"
                        + (userId == null ? "" : " AND g.user_id = ?") + " ORDER BY t.id",
                Stream.ofNullable(userId).toArray()));
    }

    /**
     * Gives a user a role in a document, or takes it away.
     *
     * @param incarnation used if the document is not known yet
     * @param role null to remove the member
     * @param manager must still be able to edit in the tenant; null if anyone may do this
     * @return false if there is no such user, or no such member to remove, or if the manager has lost the right
     */
    boolean change(DocumentKey key, long incarnation, String userId, @Nullable Role role, @Nullable String manager)
            throws SQLException {
        return revocations.write(work -> {
            if (!lock(work, key, manager)) {
                return false;
            }
            Role before = role(work, key, userId);
            if (role != null) {
                add(work, key, incarnation, null, "NOTHING");
            }
            boolean done = role != null ? put(work, key, userId, role)
                    : work.update("DELETE FROM account_document_member" + OF_DOCUMENT + " AND user_id = ?",
                            key.tenantId(), key.documentId(), userId) > 0;
            if (done) {
                changed(work, key, userId, before, role);
            }
            return done;
        });
    }

    /* The manager is checked under the lock, so that nobody gives themselves a document while being removed. */
    private static boolean lock(Transaction work, DocumentKey key, @Nullable String manager) throws SQLException {
        if (!SqlAccountStore.lock(work, key.tenantId())) {
            return false;
        }
        Role role = manager == null ? Role.OWNER : SqlAccountStore.role(work, key.tenantId(), manager);
        return role != null && role.includes(Role.MEMBER);
    }

    private static boolean put(Transaction work, DocumentKey key, String userId, Role role) throws SQLException {
        return userId.indexOf(0) < 0 && work.update("INSERT INTO account_document_member (tenant_id, document_id,"
                + " user_id, role) SELECT ?, ?, id, ? FROM account_user WHERE id = ?"
                + " ON CONFLICT (tenant_id, document_id, user_id) DO UPDATE SET role = excluded.role", key.tenantId(),
                key.documentId(), role.label(), userId) > 0;
    }

    private void changed(Transaction work, DocumentKey key, String userId, @Nullable Role before, @Nullable Role after)
            throws SQLException {
        Role inTenant = SqlAccountStore.role(work, key.tenantId(), userId);
        revocations.roleChanged(work, key.tenantId(), key.documentId(), userId, Role.higher(inTenant, before),
                Role.higher(inTenant, after));
    }

    /** Takes all documents of a tenant from a user who has left it. */
    static void memberLeft(Transaction work, String tenantId, String userId) throws SQLException {
        work.update("DELETE FROM account_document_member WHERE user_id = ? AND tenant_id = ?", userId, tenantId);
    }

    /** Deletes the invitations of a user to the documents that they do not manage any more. */
    static void rightsChanged(Transaction work, String userId) throws SQLException {
        work.update("DELETE FROM account_document_invitation AS i WHERE inviter = ? AND NOT EXISTS (SELECT 1"
                + " FROM account_user u LEFT JOIN account_member m ON m.user_id = u.id AND m.tenant_id = i.tenant_id"
                + " JOIN account_document d ON d.tenant_id = i.tenant_id AND d.document_id = i.document_id"
                + " WHERE u.id = i.inviter AND " + SqlAccountStore.UNLOCKED + " AND (u.administrator = 1"
                + " OR m.role IN ('admin', 'owner') OR m.role = 'member' AND d.creator = u.id))", userId);
    }

    // ---- invitations

    private static Invitation invitation(ResultSet row) throws SQLException {
        return new Invitation(row.getString(1), row.getString(2), SqlAccountStore.role(row.getString(3)),
                row.getLong(4), row.getString(5), Issuer.of(row.getString(6), row.getString(7)));
    }

    /**
     * Returns false if the tenant does not exist or the manager has lost the right; see {@link #change}.
     *
     * @param inviter null for the administrator key
     */
    boolean invite(DocumentKey key, long incarnation, Invitation invitation, String hash, @Nullable String inviter,
            @Nullable String manager) throws SQLException {
        return database.write(work -> {
            if (!lock(work, key, manager)) {
                return false;
            }
            add(work, key, incarnation, null, "NOTHING");
            return work.update("INSERT INTO account_document_invitation (hash, id, tenant_id, document_id, role,"
                    + " inviter, expires) VALUES (?, ?, ?, ?, ?, ?, ?)", hash, invitation.id(), key.tenantId(),
                    key.documentId(), invitation.role().label(), inviter, invitation.expires()) > 0;
        });
    }

    List<Invitation> invitations(DocumentKey key, long now) throws SQLException {
        return database.run(work -> work.list(DocumentMemberStore::invitation, INVITATIONS + OF_DOCUMENT
                + " AND expires > ? ORDER BY expires, i.id", key.tenantId(), key.documentId(), now));
    }

    /** Returns the invitations to all documents of a tenant. */
    static List<Invitation> invitations(Transaction work, String tenantId, long now) throws SQLException {
        return work.list(DocumentMemberStore::invitation, INVITATIONS
                + " WHERE tenant_id = ? AND expires > ? ORDER BY expires, i.id", tenantId, now);
    }

    boolean removeInvitation(DocumentKey key, String id) throws SQLException {
        return database.run(work -> work.update("DELETE FROM account_document_invitation" + OF_DOCUMENT + " AND id = ?",
                key.tenantId(), key.documentId(), id)) > 0;
    }

    static @Nullable Invitation invitation(Transaction work, String hash, long now) throws SQLException {
        return work.first(DocumentMemberStore::invitation, INVITATIONS + " WHERE hash = ? AND expires > ?", hash, now);
    }

    /** Uses an invitation, as {@link AccountStore#accept} does. */
    @Nullable
    Invitation accept(Transaction work, String hash, String userId, long now) throws SQLException {
        Invitation invitation = invitation(work, hash, now);
        // Of two users at the same time, only one can delete it.
        if (invitation == null || invitation.document() == null || !SqlAccountStore.lock(work, invitation.tenantId())
                || work.update("DELETE FROM account_document_invitation WHERE hash = ?", hash) == 0) {
            return null;
        }
        work.update("DELETE FROM account_document_invitation WHERE tenant_id = ? AND expires <= ?",
                invitation.tenantId(), now);
        DocumentKey key = new DocumentKey(invitation.tenantId(), invitation.document());
        Role before = role(work, key, userId);
        if ((before == null || !before.includes(invitation.role())) && put(work, key, userId, invitation.role())) {
            changed(work, key, userId, before, invitation.role());
        }
        return invitation;
    }
}
