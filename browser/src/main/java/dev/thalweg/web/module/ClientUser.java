package dev.thalweg.web.module;

import dev.thalweg.driver.TokenProvider;
import dev.thalweg.json.JsonBoolean;
import dev.thalweg.json.JsonValue;
import dev.thalweg.platform.Failure;
import dev.thalweg.platform.Outcome;
import dev.thalweg.protocol.internal.Reasons;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import org.teavm.jso.JSBody;
import org.teavm.jso.JSObject;
import org.teavm.jso.browser.TimerHandler;

/** Refuses the tokens of another user while a document has a store or unsent work, as if the login had expired. */
/*
 * The tabs of a browser share their cookies, so a login in one tab changes the tokens of all. Only this object's own tokens
 * are compared: an id from the store can differ for the same person, for example after `replaceUser`.
 */
final class ClientUser {
    private static final int UNAUTHORIZED = 401;
    private static final String CHANGING = "changingUserIds";
    private static final String HINT = "if it is the same person, use continueAs or " + CHANGING + ": ";

    private final TokenProvider provider;
    private final GuestIds guests;
    /* The option changingUserIds: whether it is missing, and whether it is true. */
    private final boolean detects;
    private final boolean changing;
    /* The ids of the open documents that have unsent work, by an object for each opening. */
    private final Map<Object, String> working = new HashMap<>();
    /* The ids of the users by the keys of stores. */
    private final Map<String, String> storeUsers = new HashMap<>();
    private @Nullable String required;
    /* The arguments of continueAs. */
    private final List<String> successors = new ArrayList<>();

    /** @param options with the optional {@code userId} and {@code changingUserIds} */
    ClientUser(TokenProvider provider, JSObject options) {
        this.provider = provider;
        guests = new GuestIds(provider, task -> later(task::run));
        JSObject userId = Js.member(options, "userId");
        required = Js.missing(userId) ? null : checked(userId);
        JSObject given = Js.member(options, CHANGING);
        detects = Js.missing(given);
        JsonValue value = detects ? JsonValue.of(false) : Js.value(given, CHANGING);
        if (!(value instanceof JsonBoolean flag)) {
            throw new IllegalArgumentException(CHANGING + " must be a boolean, was " + value.toJson());
        }
        changing = flag.value();
    }

    /** Returns the tokens for one opening of a document, with a store or without. */
    TokenProvider tokens(@Nullable String store) {
        return new Opening(store);
    }

    /** Returns the id of the only user whose tokens are accepted for a store, or null if there is none. */
    @Nullable
    String owner(String tenant, String store) {
        return owner(storeUsers.get(key(tenant, store)));
    }

    /** Returns the id that must follow the id of an earlier token, or null if any may. */
    @Nullable
    String owner(@Nullable String earlier) {
        if (required != null) {
            return required;
        }
        return earlier == null || changing || guests.contains(earlier) ? null : earlier;
    }

    /** Sets whether an opening of a document has unsent work. */
    void setWorking(Object opening, String documentId, boolean unsent) {
        if (unsent) {
            working.put(opening, documentId);
        } else {
            working.remove(opening);
        }
    }

    /** Gives the stores and the unsent work to a user. */
    void continueAs(JSObject userId) {
        String id = checked(userId);
        required = required == null ? null : id;
        guests.exclude(id);
        successors.add(id);
        replaceAll(storeUsers, id);
    }

    private static void replaceAll(Map<String, String> users, String id) {
        for (String key : new ArrayList<>(users.keySet())) {
            users.put(key, id);
        }
    }

    private final class Opening implements TokenProvider {
        private final @Nullable String store;
        /* The users of its last tokens by document. Creating or copying one needs the tokens of two ids. */
        private final Map<String, String> users = new HashMap<>();
        private int knownSuccessors;

        Opening(@Nullable String store) {
            this.store = store;
        }

        @Override
        public void token(Request request, Outcome<String> outcome) {
            // A response that arrives after a logout must not bind the cleared store.
            String key = key(request.tenantId(), store);
            provider.token(request, Outcome.then(outcome, token -> {
                if (accepts(request, key, token)) {
                    outcome.succeeded(token);
                    return;
                }
                guests.beforeRefusing(token, Outcome.then(outcome, checked -> {
                    if (accepts(request, key, token)) {
                        outcome.succeeded(token);
                    } else {
                        // Pages recognize the reason at the end. The option has no effect on userId.
                        String hint = required == null ? HINT : "";
                        outcome.failed(Failure.permanent(UNAUTHORIZED, hint + Reasons.otherUser()));
                    }
                }));
            }));
        }

        private boolean accepts(Request request, @Nullable String storeKey, String token) {
            String id = GuestIds.userIdOf(token);
            if (id == null) {
                return true;
            }
            while (knownSuccessors < successors.size()) {
                replaceAll(users, successors.get(knownSuccessors++));
            }
            String document = request.documentId();
            String worker = working.containsValue(document) ? users.get(document) : null;
            String stored = storeKey == null ? null : storeUsers.get(storeKey);
            String owner = owner(stored == null ? worker : stored);
            if (owner != null && !owner.equals(id)) {
                return false;
            }
            users.put(document, id);
            if (storeKey != null) {
                storeUsers.put(storeKey, id);
            }
            if (detects && required == null) {
                guests.accepted(request, token);
            }
            return true;
        }
    }

    private static @Nullable String key(String tenant, @Nullable String store) {
        return store == null ? null : tenant + "\n" + clearings(store, 0) + "\n" + store;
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

    /* Node.js must not keep a finished program running for this timer. */
    @JSBody(params = "task", script = "var timer = setTimeout(task, 2000); if (timer.unref) timer.unref();")
    private static native void later(TimerHandler task);

    /* Counts how often a store was cleared. The count is global, because each program of the package can clear it. */
    @JSBody(params = {"store", "added"}, script = """
            var name = Symbol.for('thalweg.clearings'), counts = globalThis[name] = globalThis[name] || new Map();
            counts.set(store, (counts.get(store) | 0) + added);
            return counts.get(store);""")
    private static native int clearings(String store, int added);
}
