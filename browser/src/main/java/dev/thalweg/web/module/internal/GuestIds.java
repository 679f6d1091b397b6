package dev.thalweg.web.module.internal;

import dev.thalweg.driver.TokenProvider;
import dev.thalweg.driver.internal.Tokens;
import dev.thalweg.json.JsonObject;
import dev.thalweg.json.JsonString;
import dev.thalweg.json.JsonValue;
import dev.thalweg.platform.Failure;
import dev.thalweg.platform.Outcome;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** Finds out whether a backend signs each token for a new user id, as it does for guests. */
/*
 * Two ids can differ because of a login in between, as after a preloaded token, so a third one must differ, too.
 *
 * The first check follows the first token. It must not set `refresh`, on which a page may reload or a guest lose her id. So
 * it learns nothing from a provider with a cache, and a second check follows when a token would be refused. By then the
 * guests may be those after a logout, which is why the earlier tokens must also look like theirs.
 *
 * Neither check is made if the first token says that its id is fixed.
 *
 * Two different tokens with one id prove a fixed user. The first check requests up to two more tokens, and asks again
 * after two seconds if that decides nothing. The second one requests up to two with `refresh`. The first token looks
 * like theirs if it has the same scopes, and those members of `user` that they have in common.
 */
final class GuestIds {
    private static final int DIFFERENT_IDS = 3;

    private final TokenProvider provider;
    private final Consumer<Runnable> later;
    private final List<Runnable> waiting = new ArrayList<>();
    /* The ids that are known to outlast a token. */
    private final List<String> fixed = new ArrayList<>();
    private TokenProvider.@Nullable Request firstRequest;
    private String firstToken = "";
    private String lastToken = "";
    private boolean asking;
    private boolean detected;
    /* The tokens of the last check. */
    private List<String> samples = List.of();
    /** @param later runs a task when a new token would have another time of issue */
    GuestIds(TokenProvider provider, Consumer<Runnable> later) {
        this.provider = provider;
        this.later = later;
    }

    /** Returns the id of a token's user, or null if it has none. */
    static @Nullable String userIdOf(String token) {
        return userOf(token).get("id") instanceof JsonString id ? id.value() : null;
    }

    static JsonObject userOf(String token) {
        return claim(token, "user") instanceof JsonObject user ? user : JsonObject.EMPTY;
    }

    static @Nullable JsonValue claim(String token, String name) {
        JsonObject claims = Tokens.claims(token);
        return claims == null ? null : claims.get(name);
    }

    /** Returns whether an id is known to last for only one token. */
    boolean contains(String id) {
        return detected && !fixed.contains(id);
    }

    /** Returns whether an id is known to outlast a token. */
    boolean isFixed(String id) {
        return fixed.contains(id);
    }

    /** Returns whether a user claim differs from those of the detected guests only as these differ from each other. */
    boolean resemble(JsonObject user) {
        return detected && hasCommonMembers(user, samples);
    }

    /** Notes that an id is that of a user who has signed in. */
    void exclude(String id) {
        if (!fixed.contains(id)) {
            fixed.add(id);
        }
    }

    /** Records an accepted token that has a user. The first one starts the first check. */
    void accepted(TokenProvider.Request request, String token) {
        compare(lastToken, token);
        lastToken = token;
        boolean isFixed = JsonValue.of(true).equals(claim(token, "fixedUserId"));
        if (isFixed) {
            exclude(Objects.requireNonNull(userIdOf(token)));
        }
        if (firstRequest != null) {
            return;
        }
        firstRequest = request;
        firstToken = token;
        if (isFixed) {
            return;
        }
        List<String> tokens = new ArrayList<>(List.of(token));
        collect(tokens, false, failure -> {
            detected = tokens.size() == DIFFERENT_IDS;
            if (isUndecided()) {
                later.accept(this::askAgain);
            }
        });
    }

    /* Without a claim jti, a backend signs identical tokens within one second. */
    private void askAgain() {
        if (isUndecided()) {
            request(false, Outcome.then(Outcome.ignored(), token -> compare(firstToken, token)));
        }
    }

    /**
     * Completes the checks before a token is refused.
     *
     * @param outcome receives that token, or a temporary failure of the provider
     */
    void beforeRefusing(String token, Outcome<String> outcome) {
        if (asking) {
            waiting.add(() -> beforeRefusing(token, outcome));
        } else if (isUndecided()) {
            List<String> tokens = new ArrayList<>(List.of(token));
            collect(tokens, true, failure -> {
                detected = tokens.size() == DIFFERENT_IDS && isUndecided() && resembleEarlier(tokens);
                if (failure != null && failure.retryable()) {
                    outcome.failed(failure);
                } else {
                    outcome.succeeded(token);
                }
            });
        } else {
            outcome.succeeded(token);
        }
    }

    private boolean isUndecided() {
        return firstRequest != null && !detected && !fixed.contains(userIdOf(firstToken));
    }

    /* Returns whether two tokens have the same id, which is fixed if they differ. */
    private boolean compare(String one, String other) {
        String id = userIdOf(one);
        if (id == null || !id.equals(userIdOf(other))) {
            return false;
        }
        if (!one.equals(other)) {
            exclude(id);
        }
        return true;
    }

    /* Adds tokens to a list until it has enough, an id is repeated, or a request fails. */
    private void collect(List<String> tokens, boolean refresh, Consumer<@Nullable Failure> done) {
        asking = true;
        request(refresh, new Outcome<>() {
            @Override
            public void succeeded(String token) {
                boolean isNew = userIdOf(token) != null && !compare(firstToken, token);
                for (String earlier : tokens) {
                    isNew &= !compare(earlier, token);
                }
                if (isNew && tokens.add(token) && tokens.size() < DIFFERENT_IDS) {
                    collect(tokens, refresh, done);
                } else {
                    end(null);
                }
            }

            @Override
            public void failed(Failure failure) {
                end(failure);
            }

            private void end(@Nullable Failure failure) {
                asking = false;
                samples = tokens;
                done.accept(failure);
                while (!asking && !waiting.isEmpty()) {
                    waiting.remove(0).run();
                }
            }
        });
    }

    private void request(boolean refresh, Outcome<String> outcome) {
        TokenProvider.Request first = Objects.requireNonNull(firstRequest);
        provider.token(new TokenProvider.Request(first.tenantId(), first.documentId(), refresh), outcome);
    }

    /* Scopes depend on the document, and only the last two of these tokens are for that of the first. */
    private boolean resembleEarlier(List<String> tokens) {
        return Objects.equals(claim(firstToken, "scopes"), claim(tokens.get(1), "scopes"))
                && hasCommonMembers(userOf(firstToken), tokens) && hasCommonMembers(userOf(lastToken), tokens);
    }

    /* A member that all their users lack must be missing, too. */
    private static boolean hasCommonMembers(JsonObject user, List<String> tokens) {
        JsonObject guest = userOf(tokens.get(0));
        for (JsonObject names : List.of(user, guest)) {
            for (int i = 0; i < names.size(); i++) {
                String name = names.name(i);
                boolean common = true;
                for (String token : tokens) {
                    common &= Objects.equals(guest.get(name), userOf(token).get(name));
                }
                if (common && !Objects.equals(guest.get(name), user.get(name))) {
                    return false;
                }
            }
        }
        return true;
    }
}
