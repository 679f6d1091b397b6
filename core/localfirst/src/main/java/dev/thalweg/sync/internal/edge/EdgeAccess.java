package dev.thalweg.sync.internal.edge;

import dev.thalweg.json.JsonValue;
import dev.thalweg.json.ProtocolException;
import dev.thalweg.platform.Failure;
import dev.thalweg.platform.Timers;
import dev.thalweg.protocol.TokenClaims;
import dev.thalweg.protocol.internal.CompactToken;
import dev.thalweg.protocol.internal.TokenProblem;
import dev.thalweg.protocol.internal.TokenRules;
import dev.thalweg.sync.internal.HubMessages;
import dev.thalweg.sync.internal.SyncRequests;
import dev.thalweg.sync.internal.SyncRoute;
import java.util.List;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** Finds the document that a client may use. Each method returns null after it has rejected the client. */
final class EdgeAccess {
    private final TokenRules rules;
    private final Timers timers;

    EdgeAccess(EdgeSettings settings, Timers timers) {
        this.timers = timers;
        rules = new TokenRules(CompactToken::parse, tenant -> settings.keys().getOrDefault(tenant, List.of()));
    }

    static String stream(TokenClaims claims) {
        return SyncRequests.stream(claims.tenantId(), claims.documentId());
    }

    /** Returns the claims of a token that permits an HTTP request. */
    @Nullable
    TokenClaims forRequest(@Nullable SyncRoute route, String authorization, Consumer<Failure> rejected) {
        String token = TokenRules.tokenOf(authorization);
        if (route == null) {
            rejected.accept(Failure.permanent(404, "Not Found"));
        } else if (token == null || token.isEmpty()) {
            // Unlike 403, this makes clients fetch a token.
            rejected.accept(Failure.permanent(401, TokenProblem.MISSING.message()));
        } else {
            return forToken(token, route.writes(), rejected);
        }
        return null;
    }

    /** Returns the claims of the token in the first message of a WebSocket. */
    @Nullable
    TokenClaims forJoin(String text, EdgeSocket socket) {
        try {
            return forToken(HubMessages.readJoin(JsonValue.parse(text)).token(), false,
                    why -> socket.close(SyncRequests.closeCode(why), why.message()));
        } catch (ProtocolException e) {
            socket.close(EdgeConnection.INVALID, String.valueOf(e.getMessage()));
            return null;
        }
    }

    @Nullable
    TokenClaims forToken(String token, boolean writes, Consumer<Failure> rejected) {
        TokenRules.Verdict verdict = rules.verify(token);
        TokenRules.Rejected invalid = verdict instanceof TokenRules.Verified verified
                ? verified.rejection(null, null, timers.now() / 1000) : (TokenRules.Rejected) verdict;
        if (invalid != null) {
            rejected.accept(invalid.reason().permanent(invalid.problem().status()));
            return null;
        }
        TokenClaims claims = ((TokenRules.Verified) verdict).claims();
        Failure refusal = SyncRequests.refusal(claims, writes);
        if (refusal != null) {
            rejected.accept(refusal);
            return null;
        }
        return claims;
    }
}
