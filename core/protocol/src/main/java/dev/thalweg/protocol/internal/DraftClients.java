package dev.thalweg.protocol.internal;

import dev.thalweg.platform.internal.Reason;
import dev.thalweg.protocol.Client;
import dev.thalweg.protocol.TokenClaims;
import java.util.ArrayList;
import java.util.List;

/** The types of the clients with which drafts are merged. They are specified in {@code drafts.md}. */
public final class DraftClients {
    /** The service treats it like any other client. */
    public static final String UNCONDITIONAL = "draft";
    /** Its batches are rejected unless it has seen all edits of other clients. */
    public static final String CONDITIONAL = "draft-if-unchanged";
    /** In the claims that the service sends to a client: it checks that condition. It has no meaning in a token. */
    public static final String CHECKED = "doc:if-unchanged";
    /** The code of {@link #CHANGED}. */
    public static final String CHANGED_CODE = "document-changed";
    /** The rejection of a batch that does not meet the condition. */
    public static final Rejection CHANGED = new Rejection(
            Reason.of("The document was edited after the draft was opened", Reason.CONCURRENT), null,
            CHANGED_CODE);

    private DraftClients() {}

    /** Returns whether the condition applies to a client. */
    public static boolean isConditional(Client client) {
        return CONDITIONAL.equals(client.type());
    }

    /** Returns the claims that a service which checks the condition sends to a client. */
    public static TokenClaims confirmed(Client client, TokenClaims claims) {
        if (!isConditional(client)) {
            return claims;
        }
        List<String> scopes = new ArrayList<>(claims.scopes());
        scopes.add(CHECKED);
        return new TokenClaims(claims.documentId(), claims.tenantId(), scopes, claims.user(), claims.issuedAt(),
                claims.expires());
    }
}
