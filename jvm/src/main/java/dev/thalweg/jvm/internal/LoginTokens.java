package dev.thalweg.jvm.internal;

import dev.thalweg.json.JsonObject;
import java.util.List;

/** Signs the tokens of the starter. */
public final class LoginTokens {
    private LoginTokens() {}

    /** The superclass of {@code TokenIssuer}. */
    public abstract static class Owner {
        protected abstract String sign(String documentId, JsonObject user, List<String> scopes, IssuerClaim login);
    }

    /** Returns a token that also describes its login. */
    public static String sign(Owner issuer, String documentId, JsonObject user, List<String> scopes,
            IssuerClaim login) {
        return issuer.sign(documentId, user, scopes, login);
    }
}
