package dev.thalweg.container.internal.format;

import dev.thalweg.protocol.TokenClaims;
import java.util.ArrayList;
import java.util.List;

/** How a client and its service agree that a batch is sent again after its author has caught up. */
public final class Rebasing {
    /**
     * The scope with which a client declares that its edits follow the copies of removed content. Every service replaces
     * the scopes that a client states, whereas released clients compare each other's environment.
     */
    public static final String SCOPE = "thalweg:rebase";

    /** The scope with which a client declares that it returns its edits if they would destroy what it has not seen. */
    public static final String RETURNS_LATE = "thalweg:late";

    /**
     * For 0.2.0: its service checks late edits by older rules unless a client also states this scope, and its client does so
     * unless the service has this scope in the claims that it sends.
     */
    public static final String SECOND_RULES = "thalweg:late-2";

    private Rebasing() {}

    /** For 0.2.0: returns the claims that a service sends to a client which has stated some scopes. */
    public static TokenClaims confirmed(List<String> stated, TokenClaims claims) {
        if (!stated.contains(SECOND_RULES)) {
            return claims;
        }
        List<String> scopes = new ArrayList<>(claims.scopes());
        scopes.add(SECOND_RULES);
        return new TokenClaims(claims.documentId(), claims.tenantId(), scopes, claims.user(), claims.issuedAt(),
                claims.expires());
    }
}
