package org.example.pages;

import dev.thalweg.driver.TokenProvider;
import dev.thalweg.json.JsonObject;
import dev.thalweg.jvm.TokenIssuer;
import dev.thalweg.protocol.Scopes;

/** Signs tokens for users whose ids stay the same after a reload. */
public final class Users {
    private Users() {}

    public static TokenProvider tokens(String user) {
        return new TokenIssuer("tinylicious", Mistakes.KEY)
                .provider(JsonObject.builder().put("id", user).put("name", user).build(), Scopes.ALL);
    }
}
