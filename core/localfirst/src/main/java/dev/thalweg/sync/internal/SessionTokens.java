package dev.thalweg.sync.internal;

import dev.thalweg.driver.TokenProvider;
import dev.thalweg.driver.internal.Tokens;
import dev.thalweg.json.JsonArray;
import dev.thalweg.json.JsonObject;
import dev.thalweg.json.JsonString;
import dev.thalweg.json.JsonValue;
import dev.thalweg.platform.Failure;
import dev.thalweg.platform.Outcome;
import dev.thalweg.platform.Timers;
import dev.thalweg.protocol.Scopes;
import dev.thalweg.replication.JournalLimits;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** Supplies the tokens of a session and remembers what the last one permits. */
public final class SessionTokens {
    private final Source source;
    private @Nullable String last;
    private boolean writes = true;
    private Runnable changed = () -> {};

    /** A source of tokens. */
    private interface Source {
        /**
         * Requests a token.
         *
         * @param rejected a token that the server has rejected, or null
         */
        void token(@Nullable String rejected, Outcome<String> outcome);
    }

    private SessionTokens(Source source) {
        this.source = source;
    }

    /** Returns tokens from a supplier that renews them itself. */
    public static SessionTokens of(Supplier<String> tokens) {
        return new SessionTokens((rejected, outcome) -> outcome.succeeded(tokens.get()));
    }

    /** Returns tokens from a provider. They are cached until they are about to expire or are rejected. */
    public static SessionTokens of(TokenProvider provider, Timers timers, TokenProvider.Request request) {
        try {
            JournalLimits.name(request.tenantId() + "/" + request.documentId());
        } catch (IllegalArgumentException e) {
            throw new IllegalArgumentException("invalid name of a document: " + e.getMessage(), e);
        }
        Tokens tokens = new Tokens(provider, timers, request.tenantId(), request.documentId());
        return new SessionTokens((rejected, outcome) -> {
            if (rejected == null) {
                tokens.get(outcome);
            } else {
                tokens.getInsteadOf(rejected, outcome);
            }
        });
    }

    /**
     * Requests a token.
     *
     * @param rejected a token that the server has rejected, or null
     * @param outcome receives the token
     */
    public void get(@Nullable String rejected, Outcome<String> outcome) {
        source.token(rejected, Outcome.then(outcome, token -> {
            if (!token.equals(last)) {
                last = token;
                allow(allowsEdits(token));
            }
            outcome.succeeded(token);
        }));
    }

    /** Records what the server has said about a token. */
    public void permits(String token, boolean edits) {
        if (token.equals(last)) {
            allow(edits && allowsEdits(token));
        }
    }

    /** Sets what is called after {@link #allowEdits} has changed. */
    public void onChange(Runnable listener) {
        changed = listener;
    }

    private void allow(boolean edits) {
        if (writes != edits) {
            writes = edits;
            changed.run();
        }
    }

    /** Returns whether the last token permits edits, as far as that is known. */
    public boolean allowEdits() {
        return writes;
    }

    private static boolean allowsEdits(String token) {
        JsonObject claims = Tokens.claims(token);
        if (claims == null || !(claims.get("scopes") instanceof JsonArray scopes)) {
            return true;
        }
        for (JsonValue scope : scopes.values()) {
            if (scope instanceof JsonString text && text.value().equals(Scopes.WRITE)) {
                return true;
            }
        }
        return false;
    }

    /** Returns the failure of an exchange that has received all events but may not send this replica's own. */
    public static Failure readOnly() {
        return Failure.permanent(403, "the token allows no edits, so those that were made here are not sent");
    }
}
