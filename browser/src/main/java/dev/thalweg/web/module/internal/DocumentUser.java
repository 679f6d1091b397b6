package dev.thalweg.web.module.internal;

import dev.thalweg.driver.TokenProvider;
import dev.thalweg.json.JsonObject;
import dev.thalweg.json.JsonString;
import dev.thalweg.json.JsonValue;
import dev.thalweg.platform.Failure;
import dev.thalweg.platform.Outcome;
import dev.thalweg.platform.Subscription;
import dev.thalweg.platform.internal.Reason;
import dev.thalweg.protocol.internal.Reasons;
import dev.thalweg.replication.internal.DeviceStore;
import dev.thalweg.replication.internal.StoreUser;
import dev.thalweg.web.module.internal.store.StoredSenders;
import dev.thalweg.web.platform.BrowserTimers;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import org.teavm.jso.JSBody;
import org.teavm.jso.JSObject;

/** The user of one opening of a document: provides the tokens, and decides which work on the device is this user's. */
public final class DocumentUser implements TokenProvider, StoreUser {
    /** The member of a recorded owner who is known to be no guest. */
    static final String FIXED = "$fixed";
    /** The member of {@link Failure#details} in which a token provider names the user whom it has refused. */
    static final String REFUSED = "userId";

    private static final int UNAUTHORIZED = 401;
    private static final int FORBIDDEN = 403;
    /* A token provider that has not answered by then counts as unreachable. */
    private static final int TOKEN_MILLIS = 5_000;

    /** See {@link StoreUser#needsAllEdits}. */
    public boolean needsAllEdits;

    private final ClientUser client;
    private final @Nullable String store;
    private final Request document;
    /* Whether it sends the store of a guest. */
    private final boolean takesAll;
    /* Whether the client has opened the document by itself, to send its work. */
    private final boolean sends;
    /* The users of its last tokens by document. Creating or copying one needs the tokens of two ids. */
    private final Map<String, String> users = new HashMap<>();
    private int knownSuccessors;
    /* The user of its last token, or null. */
    private @Nullable String latest;
    /* The only user of the store, from an opening without a token until a token names this user. */
    private @Nullable JsonObject assumed;

    /** @param document what is requested to learn the user */
    DocumentUser(ClientUser client, @Nullable String store, Request document, JSObject options) {
        this.client = client;
        this.store = store;
        this.document = document;
        takesAll = takesAll(options);
        sends = StoredSenders.isOwn(options);
    }

    /* Set by stores/stored.ts. */
    @JSBody(params = "options", script = "return !!(options && options[Symbol.for('thalweg.anyUser')]);")
    private static native boolean takesAll(JSObject options);

    @Override
    public void token(Request request, Outcome<String> outcome) {
        // A response that arrives after a logout must not bind the cleared store.
        String key = ClientUser.key(request.tenantId(), store);
        client.provider.token(request, Outcome.then(outcome, token -> {
            // A page may have only the token of its own document. The service would answer that the other one does not exist.
            if (sends && GuestIds.claim(token, "documentId") instanceof JsonString named && !named.value().isEmpty()
                    && !named.value().equals(request.documentId())) {
                outcome.failed(Failure.permanent(0, "the token is for another document"));
                return;
            }
            if (accepts(request, key, token)) {
                outcome.succeeded(token);
                return;
            }
            client.guests.beforeRefusing(token, Outcome.then(outcome, checked -> {
                if (accepts(request, key, token)) {
                    outcome.succeeded(token);
                } else {
                    // The option has no effect on userId.
                    String hint = client.required == null ? client.hint : "";
                    Reason reason = Reasons.otherUser();
                    outcome.failed(
                            new Failure(UNAUTHORIZED, hint + reason.sentence(), false, 0, Reason.details(reason)));
                }
            }));
        }));
    }

    private boolean accepts(Request request, @Nullable String storeKey, String token) {
        followSuccessors();
        if (!client.accepts(request, storeKey, users, token)) {
            return false;
        }
        latest = GuestIds.userIdOf(token);
        if (assumed != null && latest != null && !isOwner(latest, assumed)) {
            return false;
        }
        assumed = null;
        return true;
    }

    private void followSuccessors() {
        while (knownSuccessors < client.successors.size()) {
            String successor = client.successors.get(knownSuccessors++);
            ClientUser.replaceAll(users, successor);
            latest = latest == null ? null : successor;
        }
    }

    /** Returns the id of the user, or null if it is unknown. */
    public @Nullable String id() {
        followSuccessors();
        return client.required != null ? client.required
                : latest != null ? latest : client.storeUser(ClientUser.key(document.tenantId(), store));
    }

    private static @Nullable String idOf(JsonObject owner) {
        return owner.get("id") instanceof JsonString id ? id.value() : null;
    }

    private boolean isOwner(@Nullable String id, JsonObject owner) {
        String ownerId = idOf(owner);
        return ownerId == null || takesAll || client.ignoresUsers()
                || id != null && client.mayContinue(id, owner, ownerId);
    }

    @Override
    public boolean owns(JsonObject owner) {
        return isOwner(assumed == null ? id() : idOf(assumed), owner);
    }

    @Override
    public boolean needsAllEdits() {
        return needsAllEdits;
    }

    @Override
    public @Nullable JsonObject owner() {
        String id = id();
        if (assumed != null || id == null) {
            return assumed;
        }
        if (client.owner(id) == null) {
            return JsonObject.EMPTY;
        }
        JsonObject claim = GuestIds.userOf(client.lastToken);
        JsonObject owner = id.equals(idOf(claim)) ? claim : JsonObject.of("id", JsonValue.of(id));
        return client.required != null || client.guests.isFixed(id) ? owner.with(FIXED, JsonValue.of(true)) : owner;
    }

    @Override
    public void identify(List<JsonObject> owners, @Nullable DeviceStore streams, Runnable then) {
        List<JsonObject> others = new ArrayList<>(owners);
        others.removeIf(this::owns);
        if (others.isEmpty() || assumed != null) {
            then.run();
        } else {
            new Identification(others, streams, then).start();
        }
    }

    /** Learns the user from one token or its refusal, or else from the client's last token, and then runs a task. */
    public void identify(Runnable then) {
        // Without owners, it does not look for guests. Their tokens have the flag `refresh`, on which a page may reload.
        new Identification(new ArrayList<>(), null, () -> {
            latest = latest == null ? GuestIds.userIdOf(client.lastToken) : latest;
            then.run();
        }).start();
    }

    /** Asks the token provider, for a limited time. */
    private final class Identification implements Outcome<String> {
        private final List<JsonObject> owners;
        private final @Nullable DeviceStore streams;
        private final Runnable then;
        private final Subscription timeout;
        private boolean ended;

        Identification(List<JsonObject> owners, @Nullable DeviceStore streams, Runnable then) {
            this.owners = owners;
            this.streams = streams;
            this.then = then;
            timeout = new BrowserTimers().schedule(TOKEN_MILLIS, () -> end(true));
        }

        void start() {
            if (id() == null || client.lastToken.isEmpty()) {
                token(document, this);
            } else {
                succeeded(client.lastToken);
            }
        }

        @Override
        public void succeeded(String token) {
            owners.removeIf(owner -> owns(owner) || owner.has(FIXED));
            if (owners.isEmpty() || ended) {
                end(false);
            } else {
                client.guests.beforeRefusing(token, DeviceStore.always(() -> end(false)));
            }
        }

        @Override
        public void failed(Failure failure) {
            boolean refused = !failure.retryable() || failure.code() == UNAUTHORIZED || failure.code() == FORBIDDEN;
            if (refused && id() == null && failure.details().get(REFUSED) instanceof JsonString user) {
                // A user who has lost access still gets the edits that can no longer be sent.
                latest = user.value();
            }
            end(!refused);
        }

        private void end(boolean unreachable) {
            if (ended) {
                return;
            }
            ended = true;
            timeout.cancel();
            if (!unreachable || streams == null || id() != null) {
                then.run();
                return;
            }
            streams.listOwners(new Outcome<>() {
                @Override
                public void succeeded(List<JsonObject> all) {
                    all.addAll(owners);
                    JsonObject first = owners.get(0);
                    all.removeIf(owner -> isOwner(idOf(first), owner));
                    assumed = all.isEmpty() && id() == null ? first : null;
                    then.run();
                }

                @Override
                public void failed(Failure failure) {
                    then.run();
                }
            });
        }
    }
}
