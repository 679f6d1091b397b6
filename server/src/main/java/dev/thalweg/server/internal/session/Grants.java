package dev.thalweg.server.internal.session;

import dev.thalweg.container.internal.format.Rebasing;
import dev.thalweg.json.JsonLimits;
import dev.thalweg.json.JsonReader;
import dev.thalweg.json.ProtocolException;
import dev.thalweg.protocol.Client;
import dev.thalweg.protocol.Connected;
import dev.thalweg.protocol.ConnectionMode;
import dev.thalweg.protocol.Scopes;
import dev.thalweg.protocol.SequencedMessage;
import dev.thalweg.protocol.ServiceConfiguration;
import dev.thalweg.protocol.Signal;
import dev.thalweg.protocol.TokenClaims;
import dev.thalweg.protocol.internal.Authorities;
import dev.thalweg.protocol.internal.ConnectRequest;
import dev.thalweg.protocol.internal.DraftClients;
import dev.thalweg.protocol.internal.WriteScopes;
import dev.thalweg.server.auth.internal.LocaleScope;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Determines the mode, scopes and features of a new connection from its request and its token. */
final class Grants {
    /* In characters. */
    private static final int SHORT = 8 * 1024;

    private Grants() {}

    /**
     * Returns the client that others see. The user is always that of the token. A client that requests write mode
     * without permission gets read mode. Only summarizers may write summaries.
     */
    static Client client(ConnectRequest request, TokenClaims claims) {
        Client asked = request.client();
        List<String> scopes = new ArrayList<>(claims.scopes());
        scopes.removeIf(scope -> Authorities.isAuthority(scope) || LocaleScope.is(scope));
        boolean limited = !claims.allows(Scopes.WRITE) && WriteScopes.allowAny(scopes);
        if (!asked.summarizer() || limited) {
            scopes.remove(Scopes.SUMMARY_WRITE);
        }
        // Fluid's client, which names its loader, closes if it gets write mode without the scope doc:write.
        boolean writes = limited ? !String.valueOf(asked.environment()).contains("loaderVersion:")
                : WriteScopes.allowAny(scopes);
        ConnectionMode mode = writes ? request.mode() : ConnectionMode.READ;
        return new Client(mode, asked.interactive(), asked.type(), asked.environment(), claims.user(), scopes);
    }

    /**
     * Returns the response to the client. A writer learns the current sequence number from its own join message; a
     * reader, which has none, from the last persisted message. A writer that has processed that message can check its
     * history with it instead of with a request, so it receives a short one, too.
     */
    static Connected connected(ConnectRequest request, TokenClaims claims, Member member, List<Connected.Member> others,
            @Nullable String lastMessage, List<Signal> signals, ServiceConfiguration configuration, double now)
            throws ProtocolException {
        boolean reads = member.client().mode() == ConnectionMode.READ;
        List<SequencedMessage> messages = List.of();
        if (lastMessage != null && (reads || lastMessage.length() <= SHORT)) {
            try {
                messages = List.of(SequencedMessage.read(new JsonReader(lastMessage, JsonLimits.DEFAULT)));
            } catch (ProtocolException e) {
                // A writer can do without it.
                if (reads) {
                    throw e;
                }
            }
        }
        return new Connected(member.clientId(),
                Rebasing.confirmed(member.declared(), DraftClients.confirmed(member.client(), claims)),
                member.client().mode(),
                configuration.maxMessageSize(),
                configuration, others, messages, signals,
                version(request), request.signalsV2(), now);
    }

    /** Returns the first version of the service that the client supports, or null. */
    static @Nullable String commonVersion(ConnectRequest request) {
        for (String version : ConnectRequest.VERSIONS) {
            if (request.versions().contains(version)) {
                return version;
            }
        }
        return null;
    }

    private static String version(ConnectRequest request) {
        String version = commonVersion(request);
        return version == null ? ConnectRequest.VERSIONS.get(0) : version;
    }
}
