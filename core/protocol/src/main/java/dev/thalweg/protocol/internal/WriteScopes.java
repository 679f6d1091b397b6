package dev.thalweg.protocol.internal;

import dev.thalweg.protocol.Scopes;
import dev.thalweg.protocol.TokenClaims;
import java.util.ArrayList;
import java.util.List;

/** The scopes that tell a client what it may edit. They are specified in {@code wire.md}. */
public final class WriteScopes {
    /** The prefix of a scope that allows editing one part of a document. The name of the part follows unchanged. */
    public static final String PART = "part:write:";
    /** Allows adding the parts that a client may edit. In a locked document, it stands for {@code doc:write}. */
    public static final String ADD = "part:add";
    /** In the claims that the service sends to a client: the document is locked. It has no meaning in a token. */
    public static final String LOCKED = "doc:locked";

    private WriteScopes() {}

    /** Returns whether scopes allow editing the whole document or at least one part. */
    public static boolean allowAny(List<String> scopes) {
        for (String scope : scopes) {
            if (scope.equals(Scopes.WRITE) || scope.startsWith(PART)) {
                return true;
            }
        }
        return false;
    }

    /** Returns whether scopes allow editing a part. */
    public static boolean allow(List<String> scopes, String part) {
        return Scopes.contain(scopes, Scopes.WRITE) || Scopes.contain(scopes, PART + part);
    }

    /** Returns whether scopes allow adding a part. */
    public static boolean allowAdding(List<String> scopes, String part) {
        return Scopes.contain(scopes, Scopes.WRITE) || Scopes.contain(scopes, ADD) && allow(scopes, part);
    }

    /**
     * Returns the claims that a client of a locked document receives.
     *
     * @param except the parts that the lock exempts
     */
    public static TokenClaims locked(TokenClaims claims, List<String> except) {
        List<String> scopes = new ArrayList<>(claims.scopes());
        scopes.removeIf(scope -> scope.equals(Scopes.SUMMARY_WRITE) || allowAny(List.of(scope)));
        for (String part : except) {
            if (allow(claims.scopes(), part)) {
                scopes.add(PART + part);
            }
        }
        if (!except.isEmpty() && claims.allows(Scopes.WRITE)) {
            scopes.add(ADD);
        }
        scopes.add(LOCKED);
        return new TokenClaims(claims.documentId(), claims.tenantId(), scopes, claims.user(), claims.issuedAt(),
                claims.expires());
    }
}
