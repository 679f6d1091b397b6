package dev.thalweg.service.internal.accounts;

import java.sql.SQLException;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Stores users, sessions and tenants. A change that takes rights away revokes the tokens concerned in the same
 * transaction. Times are milliseconds since 1970. All methods block and are thread-safe.
 */
interface AccountStore {
    /**
     * A user.
     *
     * @param name shown to other users
     * @param email with which the user logs in, in lower case; null without a password
     * @param administrator whether the user manages all tenants and users
     * @param locked whether the user is prevented from logging in
     */
    record User(String id, String name, @Nullable String email, long created, boolean administrator, boolean locked) {
        /** Creates a user who is no administrator. */
        User(String id, String name, @Nullable String email, long created) {
            this(id, name, email, created, false, false);
        }
    }

    /** A user's password in the form of {@link Passwords}. */
    record Login(User user, @Nullable String password) {}

    /**
     * An identity at a login provider.
     *
     * @param subject the provider's permanent id of the user
     */
    record Identity(String provider, String subject) {}

    /**
     * A session.
     *
     * @param client the program that logged in, for the user's list of sessions
     */
    record Session(String id, String userId, String client, long created, long expires) {}

    /** A valid session and its user. */
    record SignedIn(Session session, User user) {}

    /**
     * A tenant.
     *
     * @param keys the newer one first
     */
    record Tenant(String id, String name, List<String> keys, long created) {
        public Tenant {
            keys = List.copyOf(keys);
        }
    }

    /** A user's role in a tenant. */
    record Member(String tenantId, String tenantName, String userId, String userName, @Nullable String email,
            Role role, boolean locked) {}

    /**
     * Who has created an invitation.
     *
     * @param userId null for the administrator key
     */
    record Issuer(@Nullable String userId, String name) {
        static final Issuer KEY = new Issuer(null, "administrator key");

        static Issuer of(@Nullable String userId, String name) {
            return userId == null ? KEY : new Issuer(userId, name);
        }
    }

    /**
     * An invitation, which can be used once, and only while its issuer may create it.
     *
     * @param document null for the whole tenant
     * @param issuer null if an earlier release has created it; it then ends when anybody loses the right to create it
     */
    record Invitation(String id, String tenantId, Role role, long expires, @Nullable String document,
            @Nullable Issuer issuer) {}

    /** The result of {@link #addUser}. */
    enum Added {
        OK,
        /** Another user has the email address or the identity. */
        TAKEN,
        /** The invitation has expired, was used, or never existed. */
        NOT_INVITED
    }

    /** The result of a change of a member. */
    enum Changed {
        OK,
        /** The tenant has no such member, or the member has another role by now. */
        MISSING,
        /** The tenant would have no owner. */
        LAST_OWNER
    }

    // ---- users

    /**
     * Adds a user, and makes them a member if they are invited.
     *
     * @param password hash of the password, or null if the user logs in with an identity
     * @param invitation hash of the invitation, or null if there is none
     */
    Added addUser(User user, @Nullable String password, @Nullable Identity identity, @Nullable String invitation,
            long now) throws SQLException;

    /** Returns all users by name. */
    List<User> users() throws SQLException;

    @Nullable
    User user(String id) throws SQLException;

    @Nullable
    User user(Identity identity) throws SQLException;

    /** Returns the user who logs in with an email address. */
    @Nullable
    Login login(String email) throws SQLException;

    void setName(String userId, String name) throws SQLException;

    /**
     * Replaces a password, and ends the user's sessions in the same transaction.
     *
     * @param checked the login whose password the change was permitted for
     * @param keptSession the id of a session that continues, or empty
     * @return false, without any change, if the user has another password by now or was removed
     */
    boolean replacePassword(Login checked, String password, String keptSession) throws SQLException;

    /** Makes a user an administrator, or an administrator a usual user. Returns false if there is no such user. */
    boolean setAdministrator(String userId, boolean administrator) throws SQLException;

    /**
     * Locks an account. This ends its sessions and tokens, the links that reset its password, and the links and
     * invitations that the user has issued. Returns false if there is no such user.
     */
    boolean lock(String userId) throws SQLException;

    /**
     * Lets a locked user log in again. Returns false if there is no such user.
     *
     * @param keepPassword false if the user must set another one first
     */
    boolean unlock(String userId, boolean keepPassword) throws SQLException;

    /**
     * Removes a user with everything that belongs to them, unless a tenant would be left without an owner.
     *
     * @return the ids of those tenants
     */
    List<String> removeUser(String id) throws SQLException;

    /** Erases what is left of removed users in the files of the database. */
    void compact();

    // ---- administrators

    /** Returns whether a user who can log in is an administrator. */
    boolean hasAdministrator() throws SQLException;

    /** Adds the hash of a one-time code and removes those that have expired. */
    void addCode(String hash, long now, long expires) throws SQLException;

    /** Returns whether a one-time code can be used. */
    boolean hasCode(String hash, long now) throws SQLException;

    /** Stores the address of the service in browsers. */
    void setAddress(String url) throws SQLException;

    @Nullable
    String address() throws SQLException;

    /**
     * Uses a one-time code to make a user an administrator. If there is one with the email address or id of the given
     * user, it is unlocked and gets the password, and its sessions end; otherwise the given user is added.
     *
     * @param password hash of the password, or null for a user who cannot log in
     * @return the user, or null if the code has expired, was used, or never existed
     */
    @Nullable
    User useCode(String hash, User user, @Nullable String password, long now) throws SQLException;

    // ---- sessions

    /** Adds a session and removes those of the user that have expired. */
    void addSession(Session session, String hash) throws SQLException;

    /** Returns the session with a token unless it has expired or its user is locked. */
    @Nullable
    SignedIn session(String hash, long now) throws SQLException;

    /** Returns the sessions of a user, the latest first. */
    List<Session> sessions(String userId, long now) throws SQLException;

    boolean removeSession(String userId, String id) throws SQLException;

    /** Ends all sessions of a user, and their logins with a provider that are not complete yet. */
    void removeSessions(String userId) throws SQLException;

    // ---- tenants

    /** Returns false if the id is or was in use. */
    boolean addTenant(Tenant tenant) throws SQLException;

    /** Lets webhooks refer to a tenant of the configuration. The other methods do not find it, and can add its id. */
    void addConfiguredTenant(String id) throws SQLException;

    /** Returns all tenants by id. */
    List<Tenant> tenants() throws SQLException;

    /** Returns the deleted tenants by id. */
    List<Tenant> deletedTenants() throws SQLException;

    @Nullable
    Tenant tenant(String id) throws SQLException;

    boolean renameTenant(String id, String name) throws SQLException;

    /** Adds a key and removes the older of the two. */
    boolean addKey(String tenantId, String key) throws SQLException;

    /**
     * Replaces one of the two keys.
     *
     * @param newer whether it is the newer one, with which the service signs tokens
     * @return false if there is no such tenant
     */
    boolean setKey(String tenantId, boolean newer, String key) throws SQLException;

    /** Deletes a tenant with its members and invitations. Its id remains reserved. */
    boolean removeTenant(String id, long now) throws SQLException;

    // ---- members

    /** Returns the members of a tenant by name. */
    List<Member> members(String tenantId) throws SQLException;

    /** Returns the memberships of all users by tenant. */
    List<Member> memberships() throws SQLException;

    /** Returns the memberships of a user by tenant. */
    List<Member> memberships(String userId) throws SQLException;

    /** Returns the role of a user in a tenant, or null if they are not a member. */
    @Nullable
    Role role(String tenantId, String userId) throws SQLException;

    /** Adds a user to a tenant. Returns false if either does not exist, or if the user is a member already. */
    boolean addMember(String tenantId, String userId, Role role) throws SQLException;

    /**
     * Changes the role of a member, or removes them.
     *
     * @param before the role for which the change was permitted
     * @param role the new role, or null to remove the member
     */
    Changed changeMember(String tenantId, String userId, Role before, @Nullable Role role) throws SQLException;

    // ---- invitations

    /** Returns false if the tenant does not exist, or if the issuer has lost the right. */
    boolean addInvitation(Invitation invitation, String hash) throws SQLException;

    /** Returns the invitations to a tenant, and then those to its documents. */
    List<Invitation> invitations(String tenantId, long now) throws SQLException;

    boolean removeInvitation(String tenantId, String id) throws SQLException;

    /** Returns an invitation without using it, or null if {@link #accept} would. */
    @Nullable
    Invitation invitation(String hash, long now) throws SQLException;

    /**
     * Uses an invitation. A member keeps the higher of both roles.
     *
     * @return the invitation, or null if it has expired, was used, or never existed
     */
    @Nullable
    Invitation accept(String hash, String userId, long now) throws SQLException;
}
