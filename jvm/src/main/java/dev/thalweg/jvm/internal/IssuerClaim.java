package dev.thalweg.jvm.internal;

import dev.thalweg.json.JsonObject;
import dev.thalweg.json.JsonValue;

/** What a backend knows about the login for which it signs a token. Other users do not see it. */
public interface IssuerClaim {
    /** Adds nothing to a token. */
    IssuerClaim NONE = claims -> claims;

    /** Returns the claims of a token with this one. */
    JsonObject addTo(JsonObject claims);

    /** Returns a claim that also says that all tokens of the login have the same user id. */
    default IssuerClaim withFixedId() {
        return claims -> addTo(claims).with("fixedUserId", JsonValue.of(true));
    }
}
