package dev.thalweg.service.internal.accounts;

import dev.thalweg.service.internal.accounts.AccountStore.Invitation;
import dev.thalweg.service.internal.accounts.AccountStore.Issuer;
import dev.thalweg.service.internal.accounts.Database.Transaction;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** The statements for invitations to whole tenants, which are valid only while their issuer may create them. */
final class TenantInvitations {
    private static final String WITH_ISSUER = " FROM account_invitation i"
            + " LEFT JOIN account_invitation_issuer s ON s.hash = i.hash";
    private static final String INVITATIONS = "SELECT i.id, i.tenant_id, i.role, i.expires, s.hash, s.user_id, n.name"
            + WITH_ISSUER + " LEFT JOIN account_user n ON n.id = s.user_id";
    /* Whether the user u may create the invitation i, as in Role.manages. */
    private static final String MAY_ISSUE = SqlAccountStore.UNLOCKED + " AND (u.administrator = 1 OR EXISTS (SELECT 1"
            + " FROM account_member m WHERE m.tenant_id = i.tenant_id AND m.user_id = u.id"
            + " AND (m.role = 'owner' OR m.role = 'admin' AND i.role IN ('viewer', 'member'))))";
    /* The issuer can lose the right while she invites, and be4556f3 took rights away without deleting any. */
    private static final String VALID = "i.expires > ? AND (s.user_id IS NULL"
            + " OR EXISTS (SELECT 1 FROM account_user u WHERE u.id = s.user_id AND " + MAY_ISSUE + "))";

    private TenantInvitations() {}

    private static Invitation invitation(ResultSet row) throws SQLException {
        return new Invitation(row.getString(1), row.getString(2), SqlAccountStore.role(row.getString(3)),
                row.getLong(4), null, row.getString(5) == null ? null : Issuer.of(row.getString(6), row.getString(7)));
    }

    /** Adds an invitation, unless its issuer has lost the right meanwhile. The tenant must be locked. */
    static boolean add(Transaction work, Invitation invitation, String hash) throws SQLException {
        work.update("INSERT INTO account_invitation (hash, id, tenant_id, role, expires) VALUES (?, ?, ?, ?, ?)", hash,
                invitation.id(), invitation.tenantId(), invitation.role().label(), invitation.expires());
        if (invitation.issuer() != null) {
            work.update("INSERT INTO account_invitation_issuer (hash, user_id) VALUES (?, ?)", hash,
                    invitation.issuer().userId());
        }
        if (find(work, hash, 0) == null) {
            remove(work, hash);
            return false;
        }
        return true;
    }

    static List<Invitation> of(Transaction work, String tenantId, long now) throws SQLException {
        return work.list(TenantInvitations::invitation, INVITATIONS + " WHERE i.tenant_id = ? AND " + VALID
                + " ORDER BY i.expires, i.id", tenantId, now);
    }

    static @Nullable Invitation find(Transaction work, String hash, long now) throws SQLException {
        return work.first(TenantInvitations::invitation, INVITATIONS + " WHERE i.hash = ? AND " + VALID, hash, now);
    }

    static boolean remove(Transaction work, String hash) throws SQLException {
        return work.update("DELETE FROM account_invitation WHERE hash = ?", hash) > 0;
    }

    /**
     * Returns the hashes of the invitations that depend on the present rights of a user: their own, and those without a
     * known issuer that they could have created.
     */
    static Set<String> dependingOn(Transaction work, String userId) throws SQLException {
        return new HashSet<>(work.list(row -> row.getString(1), "SELECT i.hash" + WITH_ISSUER
                + " JOIN account_user u ON u.id = ? WHERE (s.hash IS NULL OR s.user_id = u.id) AND " + MAY_ISSUE,
                userId));
    }
}
