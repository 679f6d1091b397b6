package dev.thalweg.protocol.internal;

import dev.thalweg.protocol.Scopes;
import dev.thalweg.protocol.TokenClaims;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** The scopes that tell a client what it may edit. They are specified in {@code wire.md}. */
public final class WriteScopes {
    /** The prefix of a scope that allows editing one part of a document. The name of the part follows unchanged. */
    public static final String PART = "part:write:";
    /** The prefix of a scope that allows only suggestions in the strings of one part. */
    public static final String SUGGEST = "part:suggest:";
    /** Allows adding the parts that a client may edit. In a locked document, it stands for {@code doc:write}. */
    public static final String ADD = "part:add";
    /** In the claims that the service sends to a client: the document is locked. It has no meaning in a token. */
    public static final String LOCKED = "doc:locked";

    private WriteScopes() {}

    /** Returns whether scopes allow editing the whole document, or editing or suggesting in at least one part. */
    public static boolean allowAny(List<String> scopes) {
        for (String scope : scopes) {
            if (scope.equals(Scopes.WRITE) || scope.startsWith(PART) || scope.startsWith(SUGGEST)) {
                return true;
            }
        }
        return false;
    }

    /** Returns whether scopes allow editing a part. */
    public static boolean allow(List<String> scopes, String part) {
        return Scopes.contain(scopes, Scopes.WRITE) || Scopes.contain(scopes, PART + part);
    }

    /** Returns whether scopes allow suggestions in a part. Those that allow editing it do. */
    public static boolean allowSuggesting(List<String> scopes, String part) {
        return allow(scopes, part) || Scopes.contain(scopes, SUGGEST + part);
    }

    /** Returns the part that a scope allows editing or suggesting in, or null if it is no such scope. */
    public static @Nullable String part(String scope) {
        return scope.startsWith(PART) ? scope.substring(PART.length())
                : scope.startsWith(SUGGEST) ? scope.substring(SUGGEST.length()) : null;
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
            } else if (allowSuggesting(claims.scopes(), part)) {
                scopes.add(SUGGEST + part);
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
