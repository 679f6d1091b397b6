package dev.thalweg.web.module;

import dev.thalweg.driver.TokenProvider;
import dev.thalweg.driver.Tokens;
import dev.thalweg.json.JsonObject;
import dev.thalweg.json.JsonString;
import dev.thalweg.platform.Failure;
import dev.thalweg.platform.Outcome;
import dev.thalweg.protocol.internal.Reasons;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;
import org.teavm.jso.JSBody;
import org.teavm.jso.JSObject;

/** Refuses the tokens of another user while a client has a store or unsent work, as if the login had expired. */
/*
 * The tabs of a browser share their cookies, so a login in one tab changes the tokens of all. Only this object's own tokens
 * are compared: an id from the store can differ for the same person, for example after `replaceUser`.
 */
final class ClientUser {
    private static final int UNAUTHORIZED = 401;

    private final TokenProvider provider;
    /* The open documents that have unsent work. */
    private final Set<Object> working = new HashSet<>();
    /* The ids of the users by tenant, and by the keys of stores. */
    private final Map<String, String> users = new HashMap<>();
    private @Nullable String required;

    /** @param options with the optional {@code userId} */
    ClientUser(TokenProvider provider, JSObject options) {
        this.provider = provider;
        JSObject userId = Js.member(options, "userId");
        required = Js.missing(userId) ? null : checked(userId);
    }

    /** Returns the tokens for the documents of a store, or of none. */
    TokenProvider tokens(@Nullable String store) {
        return (request, outcome) -> {
            // A response that arrives after a logout must not bind the cleared store.
            String key = key(request.tenantId(), store);
            provider.token(request, Outcome.then(outcome, token -> {
                if (accepts(request.tenantId(), key, userIdOf(token))) {
                    outcome.succeeded(token);
                } else {
                    outcome.failed(Failure.permanent(UNAUTHORIZED, Reasons.otherUser()));
                }
            }));
        };
    }

    /** Returns the id of the only user whose tokens are accepted for a store, or null if there is none yet. */
    @Nullable
    String owner(String tenant, String store) {
        return required == null ? users.get(key(tenant, store)) : required;
    }

    /** Sets whether a document has unsent work. */
    void setWorking(Object document, boolean unsent) {
        if (unsent) {
            working.add(document);
        } else {
            working.remove(document);
        }
    }

    /** Gives the stores and the unsent work to a user. */
    void continueAs(JSObject userId) {
        String id = checked(userId);
        required = required == null ? null : id;
        for (String key : new ArrayList<>(users.keySet())) {
            users.put(key, id);
        }
    }

    private boolean accepts(String tenant, @Nullable String storeKey, @Nullable String id) {
        if (id == null) {
            return true;
        }
        String worker = working.isEmpty() ? null : users.get(tenant);
        String stored = storeKey == null ? null : users.get(storeKey);
        String owner = required != null ? required : stored != null ? stored : worker;
        if (owner != null && !owner.equals(id)) {
            return false;
        }
        if (worker == null) {
            users.put(tenant, id);
        }
        if (storeKey != null) {
            users.put(storeKey, id);
        }
        return true;
    }

    private static @Nullable String key(String tenant, @Nullable String store) {
        return store == null ? null : tenant + "\n" + clearings(store, 0) + "\n" + store;
    }

    private static @Nullable String userIdOf(String token) {
        JsonObject claims = Tokens.claims(token);
        return claims != null && claims.get("user") instanceof JsonObject user
                && user.get("id") instanceof JsonString id ? id.value() : null;
    }

    private static String checked(JSObject userId) {
        String id = Js.text(userId, "userId");
        if (id.isEmpty()) {
            throw new IllegalArgumentException("userId must not be empty");
        }
        return id;
    }

    /** Returns an outcome that lets all clients accept any user for a store when that has been cleared. */
    static Outcome<Boolean> clearing(String store, Outcome<Boolean> outcome) {
        return Outcome.then(outcome, done -> {
            clearings(store, 1);
            outcome.succeeded(done);
        });
    }

    /* Counts how often a store was cleared. The count is global, because each program of the package can clear it. */
    @JSBody(params = {"store", "added"}, script = """
            var name = Symbol.for('thalweg.clearings'), counts = globalThis[name] = globalThis[name] || new Map();
            counts.set(store, (counts.get(store) | 0) + added);
            return counts.get(store);""")
    private static native int clearings(String store, int added);
}
