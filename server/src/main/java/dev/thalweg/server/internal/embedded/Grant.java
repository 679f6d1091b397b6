package dev.thalweg.server.internal.embedded;

import dev.thalweg.platform.Failure;
import dev.thalweg.platform.internal.Reason;
import dev.thalweg.protocol.Scopes;
import dev.thalweg.protocol.internal.ReservedIds;
import dev.thalweg.server.auth.Access;
import dev.thalweg.server.auth.internal.Credential;
import dev.thalweg.server.auth.internal.ProgramAccess;
import dev.thalweg.server.embedded.DocumentAccess;
import dev.thalweg.server.internal.http.rest.Refusal;
import org.jspecify.annotations.Nullable;

/**
 * The access of one client, and what can revoke it.
 *
 * @param revocable null if nothing can
 */
record Grant(DocumentAccess access, @Nullable ProgramAccess revocable) {
    Credential credential(String documentId) {
        return Credential.inProcess(access.tenantId(), documentId, access.scopes(), access.user(),
                revocable == null ? 0 : revocable.granted());
    }

    /** Returns the failure of all requests for a document if the access lacks it or has ended, or null. */
    @Nullable
    Failure revoked(String documentId) {
        if (!ReservedIds.permit(access.scopes(), documentId)) {
            return Failure.permanent(403, access.user().toJson() + " lacks the scope " + ReservedIds.scope(documentId));
        }
        Access.Denied denied = revocable == null ? null
                : revocable.authority().revocations().denied(credential(documentId));
        return denied == null ? null : failure(denied);
    }

    /** Returns why a connection was closed. Without a token to renew, a revocation is permanent. */
    static Failure failure(Access.Denied denied) {
        return denied.code() == 503 ? Failure.temporary(0, denied.message())
                : Reason.of(denied.message(), denied.key()).permanent(403);
    }

    /** Throws if the access lacks a scope. */
    void require(String scope) throws Refusal {
        if (!Scopes.contain(access.scopes(), scope)) {
            throw new Refusal(403, access.user().toJson() + " lacks the scope " + scope);
        }
    }
}
