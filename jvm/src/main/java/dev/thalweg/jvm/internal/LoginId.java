package dev.thalweg.jvm.internal;

import dev.thalweg.json.JsonObject;
import dev.thalweg.json.JsonValue;

/** Identifies one login of a user in tokens, so that these can be revoked without the user's other tokens. */
public record LoginId(String value) implements IssuerClaim {
    /** Returns the claims of a token with this id, in the form that the service's accounts use, too. */
    @Override
    public JsonObject addTo(JsonObject claims) {
        return claims.with("thalweg", JsonObject.of("session", JsonValue.of(value)));
    }
}
