package dev.thalweg.web.module;

import dev.thalweg.driver.TokenProvider;
import dev.thalweg.driver.Tokens;
import dev.thalweg.json.JsonObject;
import dev.thalweg.json.JsonString;
import dev.thalweg.platform.Failure;
import dev.thalweg.platform.Outcome;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Finds out whether a backend signs each token for a new user id, as it does for guests. */
/*
 * Only the requests right after the first token count: later ones would take the guests that follow a logout for the
 * user. Two ids can differ because of a login in between, as after a preloaded token, so a third one must differ, too.
 */
final class GuestIds {
    private static final int DIFFERENT_IDS = 3;

    private final TokenProvider provider;
    private final List<String> ids = new ArrayList<>();
    private final List<Runnable> waiting = new ArrayList<>();
    private boolean asking;
    private String lastToken = "";
    /* The id of a guest who has signed in. */
    private @Nullable String fixed;

    GuestIds(TokenProvider provider) {
        this.provider = provider;
    }

    /** Returns the id of a token's user, or null if it has none. */
    static @Nullable String userIdOf(String token) {
        JsonObject claims = Tokens.claims(token);
        return claims != null && claims.get("user") instanceof JsonObject user
                && user.get("id") instanceof JsonString id ? id.value() : null;
    }

    /** Returns whether an id is known to last for only one token. */
    boolean contains(String id) {
        return ids.size() == DIFFERENT_IDS && !id.equals(fixed);
    }

    /** Notes that an id is that of a user who has signed in. */
    void exclude(String id) {
        fixed = id;
    }

    /** Records an accepted token with its user's id. The first one starts the requests. */
    void accepted(TokenProvider.Request request, String token, String id) {
        if (ids.isEmpty()) {
            // A provider with a cache would otherwise return the same token.
            compare(new TokenProvider.Request(request.tenantId(), request.documentId(), true), id);
        } else if (!token.equals(lastToken) && id.equals(userIdOf(lastToken))) {
            exclude(id);
        }
        lastToken = token;
    }

    /** Runs a task when no request is running. */
    void whenKnown(Runnable task) {
        if (asking) {
            waiting.add(task);
        } else {
            task.run();
        }
    }

    private void compare(TokenProvider.Request request, @Nullable String id) {
        asking = id != null && !ids.contains(id) && ids.add(id) && ids.size() < DIFFERENT_IDS;
        if (asking) {
            provider.token(request, new Outcome<>() {
                @Override
                public void succeeded(String token) {
                    compare(request, userIdOf(token));
                }

                @Override
                public void failed(Failure failure) {
                    compare(request, null);
                }
            });
        }
        while (!asking && !waiting.isEmpty()) {
            waiting.remove(0).run();
        }
    }
}
