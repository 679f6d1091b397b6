package dev.thalweg.service.internal.accounts;

import dev.thalweg.json.ProtocolException;
import dev.thalweg.service.internal.accounts.Database.Transaction;
import dev.thalweg.service.internal.accounts.OneTimeSecrets.Purpose;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** An {@link AccountStore} in SQLite or PostgreSQL. */
final class SqlAccountStore implements AccountStore {
    /** The condition that the user {@code u} is not locked. */
    static final String UNLOCKED = "NOT EXISTS (SELECT 1 FROM account_lock l WHERE l.user_id = u.id)";

    private static final String USER = "u.id, u.name, u.email, u.created, u.administrator, " + UNLOCKED;
    private static final String MEMBERS = "SELECT m.tenant_id, t.name, m.user_id, u.name, u.email, m.role, " + UNLOCKED
            + " FROM account_member m JOIN account_tenant t ON t.id = m.tenant_id"
            + " JOIN account_user u ON u.id = m.user_id";
    private static final String ALL_TENANTS = "SELECT id, name, first_key, second_key, created FROM account_tenant";
    private static final String TENANTS = ALL_TENANTS + " WHERE deleted IS NULL";

    private final Database database;
    private final RevocationStore revocations;
    private final DocumentMemberStore documents;

    SqlAccountStore(Database database, RevocationStore revocations) {
        this.revocations = revocations;
        documents = new DocumentMemberStore(database, revocations);
        this.database = database;
    }

    private static User user(ResultSet row) throws SQLException {
        return new User(row.getString(1), row.getString(2), row.getString(3), row.getLong(4), row.getInt(5) != 0,
                !row.getBoolean(6));
    }

    private static Tenant tenant(ResultSet row) throws SQLException {
        return new Tenant(row.getString(1), row.getString(2), List.of(row.getString(3), row.getString(4)),
                row.getLong(5));
    }

    private static Member member(ResultSet row) throws SQLException {
        return new Member(row.getString(1), row.getString(2), row.getString(3), row.getString(4), row.getString(5),
                role(row.getString(6)), !row.getBoolean(7));
    }

    private static Session session(ResultSet row) throws SQLException {
        return new Session(row.getString(1), row.getString(2), row.getString(3), row.getLong(4), row.getLong(5));
    }

    static Role role(String label) throws SQLException {
        try {
            return Role.read(label);
        } catch (ProtocolException e) {
            throw new SQLException("the database contains an unknown role; a later version has written it", e);
        }
    }

    // ---- users

    @Override
    public Added addUser(User user, @Nullable String password, @Nullable Identity identity,
            @Nullable String invitation, long now) throws SQLException {
        try {
            database.write(work -> {
                if (work.update("INSERT INTO account_user (id, name, email, password, created) VALUES (?, ?, ?, ?, ?)"
                        + " ON CONFLICT DO NOTHING", user.id(), user.name(), user.email(), password,
                        user.created()) == 0
                        || identity != null && work.update("INSERT INTO account_identity (provider, subject, user_id)"
                                + " VALUES (?, ?, ?) ON CONFLICT DO NOTHING", identity.provider(), identity.subject(),
                                user.id()) == 0) {
                    throw new Rejected(Added.TAKEN);
                }
                if (invitation != null && accept(work, invitation, user.id(), now) == null) {
                    throw new Rejected(Added.NOT_INVITED);
                }
                return Added.OK;
            });
            return Added.OK;
        } catch (Rejected e) {
            return e.reason;
        }
    }

    /* Rolls a transaction back. */
    private static final class Rejected extends SQLException {
        private static final long serialVersionUID = 1L;
        private final Added reason;

        Rejected(Added reason) {
            super(reason.name());
            this.reason = reason;
        }
    }

    @Override
    public List<User> users() throws SQLException {
        return database.run(work -> work.list(SqlAccountStore::user, "SELECT " + USER
                + " FROM account_user u ORDER BY u.name, u.id"));
    }

    @Override
    public @Nullable User user(String id) throws SQLException {
        return database.run(work -> work.first(SqlAccountStore::user, "SELECT " + USER
                + " FROM account_user u WHERE u.id = ?", id));
    }

    @Override
    public @Nullable User user(Identity identity) throws SQLException {
        return database.run(work -> work.first(SqlAccountStore::user, "SELECT " + USER + " FROM account_user u"
                + " JOIN account_identity i ON i.user_id = u.id WHERE i.provider = ? AND i.subject = ?",
                identity.provider(), identity.subject()));
    }

    @Override
    public @Nullable Login login(String email) throws SQLException {
        return database.run(work -> work.first(row -> new Login(user(row), row.getString(7)), "SELECT " + USER
                + ", u.password FROM account_user u WHERE u.email = ?", email));
    }

    @Override
    public void setName(String userId, String name) throws SQLException {
        database.run(work -> work.update("UPDATE account_user SET name = ? WHERE id = ?", name, userId));
    }

    @Override
    public boolean replacePassword(Login checked, String password, String keptSession) throws SQLException {
        String userId = checked.user().id();
        return revocations.write(work -> {
            boolean replaced = work.update("UPDATE account_user SET password = ? WHERE id = ?"
                    + " AND COALESCE(password, '') = ?", password, userId,
                    Objects.requireNonNullElse(checked.password(), "")) > 0;
            if (replaced) {
                endSessions(work, userId, "<>", keptSession);
            }
            return replaced;
        });
    }

    /* Prevents other changes of a user until the transaction ends, and returns whether the user exists. */
    private static boolean lockRow(Transaction work, String userId) throws SQLException {
        return userId.indexOf(0) < 0 && work.update("UPDATE account_user SET name = name WHERE id = ?", userId) > 0;
    }

    /*
     * Runs a statement that can take rights from a user, and ends what they have issued with those. Otherwise they could
     * keep an invitation or a link for the time after their removal. Returns whether the statement has changed a row.
     */
    private static boolean changeRights(Transaction work, String userId, String sql, Object... values)
            throws SQLException {
        Set<String> ended = TenantInvitations.dependingOn(work, userId);
        boolean changed = work.update(sql, values) > 0;
        ended.removeAll(TenantInvitations.dependingOn(work, userId));
        for (String hash : ended) {
            TenantInvitations.remove(work, hash);
        }
        DocumentMemberStore.rightsChanged(work, userId);
        return changed;
    }

    @Override
    public boolean setAdministrator(String userId, boolean administrator) throws SQLException {
        return revocations.write(work -> {
            if (!lockRow(work, userId)) {
                return false;
            }
            if (administrator) {
                work.update("UPDATE account_user SET administrator = 1 WHERE id = ?", userId);
            } else if (changeRights(work, userId, "UPDATE account_user SET administrator = 0 WHERE id = ?"
                    + " AND administrator = 1", userId)) {
                OneTimeSecrets.removeIssuedBy(work, userId);
                // Administrators can request tokens for all documents.
                revocations.revokeUser(work, userId);
            }
            return true;
        });
    }

    @Override
    public boolean lock(String userId) throws SQLException {
        return revocations.write(work -> {
            if (!lockRow(work, userId)) {
                return false;
            }
            changeRights(work, userId, "INSERT INTO account_lock (user_id) VALUES (?) ON CONFLICT DO NOTHING", userId);
            OneTimeSecrets.removeIssuedBy(work, userId);
            endAccess(work, userId);
            revocations.revokeUser(work, userId);
            return true;
        });
    }

    @Override
    public boolean unlock(String userId, boolean keepPassword) throws SQLException {
        return revocations.write(work -> {
            boolean exists = lockRow(work, userId);
            if (exists && unlock(work, userId) && !keepPassword) {
                work.update("UPDATE account_user SET password = NULL WHERE id = ?", userId);
            }
            return exists;
        });
    }

    /* Returns whether the user was locked. */
    private boolean unlock(Transaction work, String userId) throws SQLException {
        boolean locked = work.update("DELETE FROM account_lock WHERE user_id = ?", userId) > 0;
        if (locked) {
            // A login that began before the lock, or at a node of an earlier release, may have added a session since.
            endAccess(work, userId);
        }
        return locked;
    }

    private void endAccess(Transaction work, String userId) throws SQLException {
        OneTimeSecrets.remove(work, Purpose.PASSWORD_RESET, userId);
        endSessions(work, userId);
    }

    @Override
    public List<String> removeUser(String id) throws SQLException {
        return revocations.write(work -> {
            // So that the other owners of the user's tenants cannot leave meanwhile.
            work.update("UPDATE account_tenant SET name = name WHERE id IN"
                    + " (SELECT tenant_id FROM account_member WHERE user_id = ?)", id);
            List<String> owned = work.list(row -> row.getString(1), "SELECT tenant_id FROM account_member m"
                    + " WHERE user_id = ? AND role = 'owner' AND NOT EXISTS (SELECT 1 FROM account_member o"
                    + " WHERE o.tenant_id = m.tenant_id AND o.role = 'owner' AND o.user_id <> m.user_id)"
                    + " ORDER BY tenant_id", id);
            if (owned.isEmpty() && changeRights(work, id, "DELETE FROM account_user WHERE id = ?", id)) {
                OneTimeSecrets.removeIssuedBy(work, id);
                work.requestCompaction();
                revocations.revokeUser(work, id);
            }
            return owned;
        });
    }

    @Override
    public void compact() {
        database.compact();
    }

    // ---- administrators

    @Override
    public boolean hasAdministrator() throws SQLException {
        return database.run(work -> work.first(row -> row.getString(1), "SELECT u.id FROM account_user u"
                + " WHERE u.administrator = 1 AND " + UNLOCKED + " AND (u.password IS NOT NULL"
                + " OR EXISTS (SELECT 1 FROM account_identity i WHERE i.user_id = u.id))")) != null;
    }

    @Override
    public void addCode(String hash, long now, long expires) throws SQLException {
        database.write(work -> work.update("DELETE FROM account_code WHERE expires <= ?", now)
                + work.update("INSERT INTO account_code (hash, expires) VALUES (?, ?)", hash, expires));
    }

    @Override
    public boolean hasCode(String hash, long now) throws SQLException {
        return database.run(work -> work.first(row -> row.getString(1),
                "SELECT hash FROM account_code WHERE hash = ? AND expires > ?", hash, now)) != null;
    }

    @Override
    public void setAddress(String url) throws SQLException {
        database.run(work -> work.update("INSERT INTO account_address (name, url) VALUES ('console', ?)"
                + " ON CONFLICT (name) DO UPDATE SET url = excluded.url", url));
    }

    @Override
    public @Nullable String address() throws SQLException {
        return database.run(work -> work.first(row -> row.getString(1),
                "SELECT url FROM account_address WHERE name = 'console'"));
    }

    @Override
    public @Nullable User useCode(String hash, User user, @Nullable String password, long now) throws SQLException {
        return revocations.write(work -> {
            if (work.update("DELETE FROM account_code WHERE hash = ? AND expires > ?", hash, now) == 0) {
                return null;
            }
            work.update("INSERT INTO account_user (id, name, email, created) VALUES (?, ?, ?, ?)"
                    + " ON CONFLICT DO NOTHING", user.id(), user.name(), user.email(), user.created());
            User known = work.first(SqlAccountStore::user, "SELECT " + USER
                    + " FROM account_user u WHERE u.id = ? OR u.email = ?", user.id(), user.email());
            if (known == null) {
                throw new SQLException("the user " + user.id() + " was removed at the same time");
            }
            work.update("UPDATE account_user SET administrator = 1 WHERE id = ?", known.id());
            if (password != null) {
                work.update("UPDATE account_user SET password = ? WHERE id = ?", password, known.id());
                endSessions(work, known.id());
            }
            unlock(work, known.id());
            return new User(known.id(), known.name(), known.email(), known.created(), true, false);
        });
    }

    // ---- sessions

    @Override
    public void addSession(Session session, String hash) throws SQLException {
        database.write(work -> work.update("DELETE FROM account_session WHERE user_id = ? AND expires <= ?",
                session.userId(), session.created())
                + work.update("INSERT INTO account_session (hash, id, user_id, client, created, expires)"
                        + " VALUES (?, ?, ?, ?, ?, ?)", hash, session.id(), session.userId(), session.client(),
                        session.created(), session.expires()));
    }

    @Override
    public @Nullable SignedIn session(String hash, long now) throws SQLException {
        return database.run(work -> work.first(row -> new SignedIn(session(row),
                new User(row.getString(2), row.getString(6), row.getString(7), row.getLong(8), row.getInt(9) != 0,
                        false)),
                "SELECT s.id, s.user_id, s.client, s.created, s.expires, u.name, u.email, u.created, u.administrator"
                        + " FROM account_session s JOIN account_user u ON u.id = s.user_id"
                        + " WHERE s.hash = ? AND s.expires > ? AND " + UNLOCKED,
                hash, now));
    }

    @Override
    public List<Session> sessions(String userId, long now) throws SQLException {
        return database.run(work -> work.list(SqlAccountStore::session, "SELECT id, user_id, client, created, expires"
                + " FROM account_session WHERE user_id = ? AND expires > ? ORDER BY created DESC, id", userId, now));
    }

    @Override
    public boolean removeSession(String userId, String id) throws SQLException {
        return revocations.write(work -> endSessions(work, userId, "=", id));
    }

    @Override
    public void removeSessions(String userId) throws SQLException {
        revocations.write(work -> endSessions(work, userId));
    }

    private boolean endSessions(Transaction work, String userId) throws SQLException {
        OneTimeSecrets.remove(work, Purpose.LOGIN_CODE, userId);
        return endSessions(work, userId, "<>", "");
    }

    /* Ends the sessions of a user whose ids compare in a way to an id, and returns whether there were any. */
    private boolean endSessions(Transaction work, String userId, String comparison, String id) throws SQLException {
        List<String> ended = work.list(row -> row.getString(1), "DELETE FROM account_session WHERE user_id = ? AND id "
                + comparison + " ? RETURNING id", userId, id);
        revocations.revokeSessions(work, userId, ended);
        return !ended.isEmpty();
    }

    // ---- tenants

    @Override
    public boolean addTenant(Tenant tenant) throws SQLException {
        return changeKeys(work -> work.update("INSERT INTO account_tenant (id, name, first_key, second_key, created)"
                + " VALUES (?, ?, ?, ?, ?) ON CONFLICT (id) DO UPDATE SET name = excluded.name, first_key ="
                + " excluded.first_key, second_key = excluded.second_key, created = excluded.created, deleted = NULL"
                + " WHERE account_tenant.deleted < 0", tenant.id(), tenant.name(), tenant.keys().get(0),
                tenant.keys().get(1), tenant.created()));
    }

    /* As a deleted tenant with a negative time, so that it has no keys and members, also for earlier releases. */
    @Override
    public void addConfiguredTenant(String id) throws SQLException {
        database.write(work -> work.update("DELETE FROM account_webhook WHERE tenant_id IN"
                + " (SELECT id FROM account_tenant WHERE id = ? AND deleted >= 0)", id)
                + work.update("INSERT INTO account_tenant (id, name, first_key, second_key, created, deleted)"
                        + " VALUES (?, ?, '', '', 0, -1) ON CONFLICT (id) DO UPDATE SET deleted = -1"
                        + " WHERE account_tenant.deleted >= 0", id, id));
    }

    /* Runs a change of keys that returns a number of rows, and returns whether there were any. */
    private boolean changeKeys(Database.Work<Integer> change) throws SQLException {
        return revocations.write(work -> {
            boolean changed = change.run(work) > 0;
            if (changed) {
                revocations.keysChanged(work);
            }
            return changed;
        });
    }

    @Override
    public List<Tenant> tenants() throws SQLException {
        return database.run(work -> work.list(SqlAccountStore::tenant, TENANTS + " ORDER BY id"));
    }

    @Override
    public List<Tenant> deletedTenants() throws SQLException {
        return database.run(work -> work.list(SqlAccountStore::tenant, ALL_TENANTS
                + " WHERE deleted IS NOT NULL AND first_key <> '' ORDER BY id"));
    }

    @Override
    public @Nullable Tenant tenant(String id) throws SQLException {
        return database.run(work -> work.first(SqlAccountStore::tenant, TENANTS + " AND id = ?", id));
    }

    @Override
    public boolean renameTenant(String id, String name) throws SQLException {
        return database.run(work -> work.update("UPDATE account_tenant SET name = ? WHERE id = ? AND deleted IS NULL",
                name, id)) > 0;
    }

    @Override
    public boolean addKey(String tenantId, String key) throws SQLException {
        return changeKeys(work -> work.update("UPDATE account_tenant SET second_key = first_key, first_key = ?"
                + " WHERE id = ? AND deleted IS NULL", key, tenantId));
    }

    @Override
    public boolean setKey(String tenantId, boolean newer, String key) throws SQLException {
        return changeKeys(work -> work.update("UPDATE account_tenant SET " + (newer ? "first_key" : "second_key")
                + " = ? WHERE id = ? AND deleted IS NULL", key, tenantId));
    }

    @Override
    public boolean removeTenant(String id, long now) throws SQLException {
        return changeKeys(work -> {
            int removed = work.update("UPDATE account_tenant SET deleted = ? WHERE id = ? AND deleted IS NULL", now,
                    id);
            if (removed > 0) {
                work.update("DELETE FROM account_document WHERE tenant_id = ?", id);
                work.update("DELETE FROM account_member WHERE tenant_id = ?", id);
                work.update("DELETE FROM account_invitation WHERE tenant_id = ?", id);
            }
            return removed;
        });
    }

    /** Prevents other changes of a tenant and its members until the transaction ends. */
    static boolean lock(Transaction work, String tenantId) throws SQLException {
        return work.update("UPDATE account_tenant SET name = name WHERE id = ? AND deleted IS NULL", tenantId) > 0;
    }

    // ---- members

    @Override
    public List<Member> members(String tenantId) throws SQLException {
        return database.run(work -> work.list(SqlAccountStore::member, MEMBERS
                + " WHERE m.tenant_id = ? ORDER BY u.name, u.id", tenantId));
    }

    @Override
    public List<Member> memberships() throws SQLException {
        return database.run(work -> work.list(SqlAccountStore::member, MEMBERS + " ORDER BY m.tenant_id, u.id"));
    }

    @Override
    public List<Member> memberships(String userId) throws SQLException {
        return database.run(work -> work.list(SqlAccountStore::member, MEMBERS
                + " WHERE m.user_id = ? ORDER BY m.tenant_id", userId));
    }

    @Override
    public @Nullable Role role(String tenantId, String userId) throws SQLException {
        return database.run(work -> role(work, tenantId, userId));
    }

    static @Nullable Role role(Transaction work, String tenantId, String userId) throws SQLException {
        return work.first(row -> role(row.getString(1)),
                "SELECT role FROM account_member WHERE tenant_id = ? AND user_id = ?", tenantId, userId);
    }

    @Override
    public boolean addMember(String tenantId, String userId, Role role) throws SQLException {
        return revocations.write(work -> lock(work, tenantId) && insertMember(work, tenantId, userId, role));
    }

    private boolean insertMember(Transaction work, String tenantId, String userId, Role role) throws SQLException {
        boolean added = work.update("INSERT INTO account_member (tenant_id, user_id, role) SELECT ?, id, ?"
                + " FROM account_user WHERE id = ? ON CONFLICT DO NOTHING", tenantId, role.label(), userId) > 0;
        if (added && DocumentMemberStore.views(work, tenantId, userId)) {
            revocations.roleChanged(work, tenantId, "", userId, Role.VIEWER, role);
        }
        return added;
    }

    @Override
    public Changed changeMember(String tenantId, String userId, Role before, @Nullable Role role)
            throws SQLException {
        return revocations.write(work -> {
            if (!lock(work, tenantId) || role(work, tenantId, userId) != before) {
                return Changed.MISSING;
            }
            if (before == Role.OWNER && role != Role.OWNER && work.list(row -> row.getString(1),
                    "SELECT user_id FROM account_member WHERE tenant_id = ? AND role = ?", tenantId,
                    Role.OWNER.label()).size() == 1) {
                return Changed.LAST_OWNER;
            }
            setRole(work, tenantId, userId, before, role);
            return Changed.OK;
        });
    }

    private void setRole(Transaction work, String tenantId, String userId, Role before, @Nullable Role role)
            throws SQLException {
        if (role == null) {
            changeRights(work, userId, "DELETE FROM account_member WHERE tenant_id = ? AND user_id = ?", tenantId,
                    userId);
            DocumentMemberStore.memberLeft(work, tenantId, userId);
        } else {
            changeRights(work, userId, "UPDATE account_member SET role = ? WHERE tenant_id = ? AND user_id = ?",
                    role.label(), tenantId, userId);
        }
        revocations.roleChanged(work, tenantId, "", userId, before, role);
    }

    // ---- invitations

    @Override
    public boolean addInvitation(Invitation invitation, String hash) throws SQLException {
        return database.write(
                work -> lock(work, invitation.tenantId()) && TenantInvitations.add(work, invitation, hash));
    }

    @Override
    public List<Invitation> invitations(String tenantId, long now) throws SQLException {
        return database.run(work -> Stream.concat(TenantInvitations.of(work, tenantId, now).stream(),
                DocumentMemberStore.invitations(work, tenantId, now).stream()).toList());
    }

    @Override
    public boolean removeInvitation(String tenantId, String id) throws SQLException {
        return database.run(work -> work.update("DELETE FROM account_invitation WHERE tenant_id = ? AND id = ?",
                tenantId, id)
                + work.update("DELETE FROM account_document_invitation WHERE tenant_id = ? AND id = ?", tenantId,
                        id)) > 0;
    }

    @Override
    public @Nullable Invitation invitation(String hash, long now) throws SQLException {
        Invitation toTenant = database.run(work -> TenantInvitations.find(work, hash, now));
        return toTenant != null ? toTenant : database.run(work -> DocumentMemberStore.invitation(work, hash, now));
    }

    @Override
    public @Nullable Invitation accept(String hash, String userId, long now) throws SQLException {
        return revocations.write(work -> accept(work, hash, userId, now));
    }

    private @Nullable Invitation accept(Transaction work, String hash, String userId, long now) throws SQLException {
        work.update("DELETE FROM account_invitation WHERE expires <= ?", now);
        Invitation invitation = TenantInvitations.find(work, hash, now);
        if (invitation == null) {
            return documents.accept(work, hash, userId, now);
        }
        // Of two users at the same time, only one can delete it.
        if (!lock(work, invitation.tenantId()) || !TenantInvitations.remove(work, hash)) {
            return null;
        }
        if (!insertMember(work, invitation.tenantId(), userId, invitation.role())) {
            Role before = role(work, invitation.tenantId(), userId);
            if (before != null && !before.includes(invitation.role())) {
                setRole(work, invitation.tenantId(), userId, before, invitation.role());
            }
        }
        return invitation;
    }
}
