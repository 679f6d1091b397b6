package dev.thalweg.driver.internal;

import dev.thalweg.bytes.Base64;
import dev.thalweg.bytes.Utf8;
import dev.thalweg.driver.TokenProvider;
import dev.thalweg.json.JsonArray;
import dev.thalweg.json.JsonLimits;
import dev.thalweg.json.JsonNumber;
import dev.thalweg.json.JsonObject;
import dev.thalweg.json.JsonValue;
import dev.thalweg.json.ProtocolException;
import dev.thalweg.platform.Failure;
import dev.thalweg.platform.Outcome;
import dev.thalweg.platform.Subscription;
import dev.thalweg.platform.Timers;
import dev.thalweg.platform.internal.RetryPolicy;
import dev.thalweg.platform.internal.Timeouts;
import dev.thalweg.protocol.Scopes;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Caches the token of a document. Concurrent callers share one request, and the token is renewed before it expires. */
public final class Tokens {
    /* A token that expires sooner might expire in transit. */
    private static final double MARGIN_MILLIS = 30_000;

    private final TokenProvider provider;
    private final Timers timers;
    private final String tenant;
    private final String documentId;
    private final List<Outcome<String>> waiting = new ArrayList<>();
    private @Nullable String token;
    private double expires;
    /* The number of requests so far. Failures of earlier requests than the last are ignored. */
    private int requests;
    /* New tokens in a row that the service has refused with 403. */
    private int forbidden;
    /** The user until there is a token. */
    public JsonObject firstUser = JsonObject.EMPTY;

    /** Creates an empty cache. */
    public Tokens(TokenProvider provider, Timers timers, String tenant, String documentId) {
        this.provider = provider;
        this.timers = timers;
        this.tenant = tenant;
        this.documentId = documentId;
    }

    /** Returns the cached token or requests one. */
    public void get(Outcome<String> outcome) {
        String known = token;
        if (known == null) {
            request(false, outcome);
        } else if (timers.now() > expires - MARGIN_MILLIS) {
            request(true, outcome);
        } else {
            outcome.succeeded(known);
        }
    }

    /** Returns a token other than the rejected one. Concurrent callers get the same new token. */
    public void getInsteadOf(@Nullable String refused, Outcome<String> outcome) {
        String known = token;
        if (known != null && !known.equals(refused)) {
            outcome.succeeded(known);
        } else {
            request(true, outcome);
        }
    }

    /** Returns the last token, or null. */
    public @Nullable String last() {
        return token;
    }

    /** Returns the scopes of the last token, or {@link Scopes#ALL} if they are unknown. */
    public List<String> scopes() {
        JsonObject claims = token == null ? null : claims(token);
        try {
            return claims != null && claims.get("scopes") instanceof JsonArray scopes ? scopes.strings() : Scopes.ALL;
        } catch (ProtocolException e) {
            return Scopes.ALL;
        }
    }

    /** Returns the user claim of the last token, or {@link #firstUser}. */
    public JsonObject user() {
        JsonObject claims = token == null ? null : claims(token);
        return claims != null && claims.get("user") instanceof JsonObject user ? user : firstUser;
    }

    /** Records that the service has refused a new token with 403, and returns whether another one is worth trying. */
    public boolean forbidden() {
        return ++forbidden < RetryPolicy.MAX_TOKENS;
    }

    /** Records that the service has accepted a token. */
    public void accepted() {
        forbidden = 0;
    }

    private void request(boolean refresh, Outcome<String> outcome) {
        waiting.add(outcome);
        if (waiting.size() > 1) {
            return;
        }
        int number = ++requests;
        Subscription timeout = timers.schedule(Timeouts.SILENCE_MILLIS,
                () -> fail(number, Failure.temporary(0, "the token provider does not respond")));
        provider.token(new TokenProvider.Request(tenant, documentId, refresh), new Outcome<>() {
            @Override
            public void succeeded(String value) {
                timeout.cancel();
                token = value;
                expires = expiry(value);
                if (number == requests) {
                    drain().forEach(one -> one.succeeded(value));
                }
            }

            @Override
            public void failed(Failure failure) {
                timeout.cancel();
                fail(number, ofProvider(failure));
            }
        });
    }

    /* Callers would take these codes for statements about the document, and for example create or forget it. */
    private static Failure ofProvider(Failure failure) {
        int code = switch (failure.code()) {
            case 404 -> failure.retryable() ? 0 : 403;
            case 409, 410, 413 -> 0;
            default -> failure.code();
        };
        return new Failure(code, failure.message(), failure.retryable(), failure.retryAfterMillis(), failure.details());
    }

    private void fail(int number, Failure failure) {
        if (number == requests) {
            drain().forEach(one -> one.failed(failure));
        }
    }

    private List<Outcome<String>> drain() {
        List<Outcome<String>> all = List.copyOf(waiting);
        waiting.clear();
        return all;
    }

    /** Returns when a JWT expires in milliseconds since 1970, or infinity if it cannot be decoded. */
    public static double expiry(String jwt) {
        JsonObject claims = claims(jwt);
        return claims != null && claims.get("exp") instanceof JsonNumber seconds ? seconds.value() * 1000
                : Double.POSITIVE_INFINITY;
    }

    /**
     * Returns the claims of a JWT without verification, or null if it cannot be decoded: not every service uses JWTs.
     */
    public static @Nullable JsonObject claims(String jwt) {
        int first = jwt.indexOf('.');
        int second = jwt.indexOf('.', first + 1);
        if (first < 0 || second < 0) {
            return null;
        }
        try {
            String claims = Utf8.decode(Base64.decodeForUrl(jwt.substring(first + 1, second)));
            return JsonValue.parse(claims, new JsonLimits(16, 65_536)) instanceof JsonObject object ? object : null;
        } catch (IllegalArgumentException | ProtocolException e) {
            return null;
        }
    }
}
