package dev.thalweg.web.module.internal;

import dev.thalweg.driver.TokenProvider;
import dev.thalweg.driver.internal.InsecureTokens;
import dev.thalweg.json.JsonBoolean;
import dev.thalweg.json.JsonObject;
import dev.thalweg.json.JsonValue;
import dev.thalweg.platform.Outcome;
import dev.thalweg.web.module.internal.js.Js;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.jspecify.annotations.Nullable;
import org.teavm.jso.JSBody;
import org.teavm.jso.JSObject;
import org.teavm.jso.browser.TimerHandler;

/** Refuses the tokens of another user while a document has a store or unsent work, as if the login had expired. */
/* The tabs of a browser share their cookies, so a login in one tab changes the tokens of all. */
public final class ClientUser {
    private static final String CHANGING = "changingUserIds";

    /* Stands for the predecessor of a user if the client has had no token before. No id is empty. */
    private static final String ANYBODY = "";

    final TokenProvider provider;
    final GuestIds guests;
    /** Precedes the message about a token of another user. */
    final String hint;
    /** The arguments of {@link #continueAs}. */
    final List<String> successors = new ArrayList<>();
    /** The option {@code userId}, or null. */
    @Nullable
    String required;
    /** The latest token with a user that was accepted, or an empty string. */
    String lastToken = "";

    /* The option changingUserIds: whether it is missing, and whether it is true. */
    private final boolean detects;
    private final boolean changing;
    /* The ids of the open documents that have unsent work, by an object for each opening. */
    private final Map<Object, String> working = new HashMap<>();
    /* The ids of the users by the keys of stores. */
    private final Map<String, String> storeUsers = new HashMap<>();

    /**
     * Creates the user of a Java client, which has no options.
     *
     * @param required the only id, or null if the tokens tell it
     */
    public ClientUser(TokenProvider provider, @Nullable String required) {
        this(provider, "", true, false);
        this.required = required;
    }

    private ClientUser(TokenProvider provider, String hint, boolean detects, boolean changing) {
        this.provider = provider;
        this.hint = hint;
        this.detects = detects;
        this.changing = changing;
        guests = new GuestIds(provider, task -> later(task::run));
    }

    /** @param options with the optional {@code userId} and {@code changingUserIds} */
    static ClientUser of(TokenProvider provider, JSObject options) {
        JSObject userId = Js.member(options, "userId");
        String required = Js.missing(userId) ? null : checked(userId);
        JSObject given = Js.member(options, CHANGING);
        JsonValue value = Js.missing(given) ? JsonValue.of(false) : Js.value(given, CHANGING);
        if (!(value instanceof JsonBoolean flag)) {
            throw new IllegalArgumentException(CHANGING + " must be a boolean, was " + value.toJson());
        }
        ClientUser user = new ClientUser(provider, "if it is the same person, use continueAs or " + CHANGING + ": ",
                Js.missing(given), flag.value());
        user.required = required;
        return user;
    }

    /** Returns the user of an opening, who has had no token yet. */
    public DocumentUser opening(String tenant, String documentId, @Nullable String store, JSObject options) {
        return new DocumentUser(this, store, new TokenProvider.Request(tenant, documentId, false), options);
    }

    /** Returns the id of the only user whose tokens are accepted for a store, or null if there is none. */
    public @Nullable String owner(String tenant, String store) {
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
        String previous = required != null && !required.equals(id) ? required : GuestIds.userIdOf(lastToken);
        follows(id, previous == null ? ANYBODY : previous, true);
        required = required == null ? null : id;
        guests.exclude(id);
        successors.add(id);
        replaceAll(storeUsers, id);
    }

    static void replaceAll(Map<String, String> users, String id) {
        for (String key : new ArrayList<>(users.keySet())) {
            users.put(key, id);
        }
    }

    /**
     * Returns whether a token may be used, and notes its user if so.
     *
     * @param users those of the opening's last tokens, by document
     */
    boolean accepts(TokenProvider.Request request, @Nullable String storeKey, Map<String, String> users, String token) {
        String id = GuestIds.userIdOf(token);
        if (id == null) {
            return true;
        }
        String document = request.documentId();
        String worker = working.containsValue(document) ? users.get(document) : null;
        String stored = storeUser(storeKey);
        String owner = owner(stored == null ? worker : stored);
        if (owner != null && !owner.equals(id)) {
            return false;
        }
        users.put(document, id);
        if (storeKey != null) {
            storeUsers.put(storeKey, id);
        }
        lastToken = token;
        if (detects && required == null) {
            guests.accepted(request, token);
        }
        return true;
    }

    /** Returns the user of the last token for a store, or null. */
    @Nullable
    String storeUser(@Nullable String storeKey) {
        return storeKey == null ? null : storeUsers.get(storeKey);
    }

    /** Returns whether a user may continue with what a device has kept for an owner. */
    boolean mayContinue(String id, JsonObject owner, String ownerId) {
        boolean sameName = GuestIds.claim(lastToken, InsecureTokens.RANDOM_ID) != null
                && Objects.equals(GuestIds.userOf(lastToken).get("name"), owner.get("name"));
        // An earlier page may not have found out that its user was a guest.
        boolean bothGuests = guests.contains(id) && !owner.has(DocumentUser.FIXED) && guests.resemble(owner);
        return id.equals(ownerId) || sameName || bothGuests || follows(id, ownerId, false)
                || follows(id, ANYBODY, false);
    }

    /** Returns whether the work of any user may be continued. */
    boolean ignoresUsers() {
        return changing && required == null;
    }

    static @Nullable String key(String tenant, @Nullable String store) {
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
    public static Outcome<Boolean> clearing(String store, Outcome<Boolean> outcome) {
        return Outcome.then(outcome, done -> {
            clearings(store, 1);
            outcome.succeeded(done);
        });
    }

    /* Tests or notes that a user continues another one's work. It is global, because texts are opened without a client. */
    @JSBody(params = {"id", "previous", "add"}, script = """
            var name = Symbol.for('thalweg.successions'), all = globalThis[name] = globalThis[name] || new Set();
            var pair = JSON.stringify([id, previous]);
            return (add ? all.add(pair) : all).has(pair);""")
    private static native boolean follows(String id, String previous, boolean add);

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
