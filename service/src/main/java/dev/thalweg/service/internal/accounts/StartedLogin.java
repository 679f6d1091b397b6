package dev.thalweg.service.internal.accounts;

import com.nimbusds.oauth2.sdk.id.State;
import com.nimbusds.oauth2.sdk.pkce.CodeVerifier;
import com.nimbusds.openid.connect.sdk.Nonce;
import dev.thalweg.json.JsonObject;
import dev.thalweg.json.ProtocolException;
import dev.thalweg.server.http.HttpEndpoint.Request;
import dev.thalweg.service.internal.accounts.OneTimeSecrets.Purpose;
import java.net.URI;
import java.sql.SQLException;
import org.jspecify.annotations.Nullable;

/**
 * A login whose user is at the provider.
 *
 * @param page to which the user returns; null for the service's own
 * @param invitationHash null without an invitation
 * @param ticketHash of the secret that only the browser has in which the login started
 */
record StartedLogin(String provider, ProviderClient.Attempt attempt, @Nullable URI page,
        @Nullable String invitationHash, String ticketHash) {
    /** Stores this login until the user returns, to any node. */
    void store(OneTimeSecrets secrets, Purpose purpose) throws SQLException {
        secrets.add(purpose, attempt.state().getValue(), null, JsonObject.builder().put("provider", provider)
                .put("nonce", attempt.nonce().getValue()).put("verifier", attempt.verifier().getValue())
                .putIfPresent("page", page == null ? null : page.toString())
                .putIfPresent("invitation", invitationHash).put("ticket", ticketHash).build());
    }

    /** Returns the login of a user who has returned, once. Returns null if it has expired or never existed. */
    static @Nullable StartedLogin take(OneTimeSecrets secrets, Purpose purpose, Request callback) throws SQLException {
        String state = callback.query().getOrDefault("state", "");
        OneTimeSecrets.Entry entry = secrets.take(purpose, state);
        if (entry == null) {
            return null;
        }
        try {
            JsonObject stored = entry.contents();
            String page = stored.optionalString("page");
            return new StartedLogin(stored.string("provider"),
                    new ProviderClient.Attempt(new State(state), new Nonce(stored.string("nonce")),
                            new CodeVerifier(stored.string("verifier"))),
                    page == null ? null : URI.create(page), stored.optionalString("invitation"),
                    stored.string("ticket"));
        } catch (ProtocolException e) {
            throw new SQLException("a stored login is damaged", e);
        }
    }
}
