package dev.thalweg.server.auth.internal;

import dev.thalweg.protocol.Scopes;
import dev.thalweg.protocol.TokenClaims;
import dev.thalweg.protocol.internal.WriteScopes;

/**
 * Invalidates tokens of a user that were issued before it.
 *
 * @param time milliseconds since 1970
 * @param revision its position among the changes of the accounts, or {@link Credential#NO_REVISION}
 */
public record Revocation(Target target, Cause cause, long time, long revision) {
    /**
     * The tokens of a user that a revocation concerns.
     *
     * @param user empty for all users of a document, except those who may manage it
     * @param tenant empty for all tenants
     * @param document empty for all documents
     * @param session empty for tokens with and without a session
     */
    public record Target(String user, String tenant, String document, String session) {
        /** Returns the tokens of a document that is deleted or withdrawn. */
        public static Target everybody(String tenant, String document) {
            return new Target("", tenant, document, "");
        }
    }

    /** Why tokens are invalid. */
    public enum Cause {
        /** All tokens are rejected with status 403. */
        REVOKED,
        /** The tokens that allow writing are rejected with status 401, after which clients request a new one. */
        DEMOTED,
        /** The same for those of the accounts that allow only reading. */
        PROMOTED
    }

    /** Returns the end of the second of this revocation, in milliseconds since 1970. */
    public long settled() {
        return (time / 1000 + 1) * 1000;
    }

    /**
     * Returns from when a credential of the target is invalid, in milliseconds since 1970, or {@link Long#MAX_VALUE}.
     */
    /*
     * The accounts order their tokens and revocations exactly. Other tokens have only whole seconds, so those from the
     * second of the revocation count as earlier. They stay valid until it ends: otherwise the token with which a client
     * replaces a rejected one would be rejected, too.
     */
    long invalidates(Credential credential) {
        TokenClaims claims = credential.claims();
        boolean writes = WriteScopes.allowAny(claims.scopes()) || claims.allows(Scopes.SUMMARY_WRITE);
        boolean ordered = credential.revision() != Credential.NO_REVISION && revision != Credential.NO_REVISION;
        boolean concerned = switch (cause) {
            // The backend that has deleted a document can create another one with its id.
            case REVOKED -> !(target.user().isEmpty() && claims.allows(Scopes.MANAGE));
            case DEMOTED -> writes;
            case PROMOTED -> !writes && ordered;
        };
        if (!concerned) {
            return Long.MAX_VALUE;
        }
        if (!target.session().isEmpty()) {
            return 0;
        }
        if (ordered) {
            return credential.revision() < revision ? 0 : Long.MAX_VALUE;
        }
        double issued = claims.issuedAt() * 1000;
        return issued >= settled() ? Long.MAX_VALUE : issued >= settled() - 1000 ? settled() : 0;
    }
}
