package dev.thalweg.platform.internal;

import dev.thalweg.json.JsonBoolean;
import dev.thalweg.json.JsonLimits;
import dev.thalweg.json.JsonNumber;
import dev.thalweg.json.JsonObject;
import dev.thalweg.json.JsonString;
import dev.thalweg.json.JsonValue;
import dev.thalweg.json.ProtocolException;
import dev.thalweg.platform.Failure;
import dev.thalweg.platform.Http;
import org.jspecify.annotations.Nullable;

/**
 * Which errors of an open document are permanent. The clients of service documents and of local-first documents and the
 * service itself use this definition.
 *
 * <p>An error is permanent only if neither waiting nor a new token can resolve it: a token signed with a wrong key, a
 * user without access, a document of another type, an invalid name, or an edit that was rejected {@link #MAX_REJECTIONS} times in a row.
 * Everything else is retried after a {@link Backoff}, and pending edits are kept. {@link Failure#retryable} has the
 * result.
 *
 * <p>Opening a document is stricter, see {@link #retriesOpening}: there is nothing yet that could be lost.
 */
/*
 * Proxies answer for a service that is being restarted or deployed, often with 404 or 403. A service's own errors are
 * JSON objects whose member "code" repeats the status, as {"code":404,"message":"No such document: plan"}; what has
 * another form is a proxy's and says nothing about the document.
 *
 * A token is rejected with 401 when it has expired, and when it is signed with a wrong key. The service says which of
 * them by "canRetry", the name that Fluid's services use. The token may be an old one in both cases, so the client
 * always presents a new one before it gives up.
 *
 * Nacks of any type are retried, because a new token may permit what the last one did not. For the same reason, a
 * container that becomes read-only keeps its pending edits. Fluid's client closes immediately after a nack 403, and
 * after seven reconnects without progress for other nacks.
 */
public final class RetryPolicy {
    /** Consecutive rejections of the same edit after which the error is permanent. */
    public static final int MAX_REJECTIONS = 7;
    /**
     * Newly requested tokens in a row after whose rejection the key counts as wrong, at a service that does not say why
     * it rejects them.
     */
    public static final int MAX_TOKENS = 3;

    private static final int UNAUTHORIZED = 401;
    private static final int FORBIDDEN = 403;
    private static final int TIMEOUT = 408;
    private static final int TOO_EARLY = 425;
    private static final int TOO_MANY = 429;
    private static final int SERVER_ERROR = 500;
    private static final int NOT_IMPLEMENTED = 501;
    private static final int SHOWN = 300;
    private static final JsonLimits ERRORS = new JsonLimits(16, 64 * 1024);

    private RetryPolicy() {}

    /**
     * Returns the failure for a request that was answered with an error status.
     *
     * @param request  the request, for the message
     * @param response a response whose status is not a success
     */
    public static Failure of(String request, Http.Response response) {
        int status = response.status();
        JsonObject error = errorOf(response);
        boolean own = error != null && error.get("code") instanceof JsonNumber code && code.value() == status;
        boolean retryable = !own || !isPermanent(status);
        double seconds = response.retryAfterSeconds();
        String message = response.body();
        Reason reason = null;
        if (error != null) {
            if (error.get("message") instanceof JsonString text) {
                message = text.value();
                reason = Reason.readError(message, error);
            }
            retryable = own && error.get("canRetry") instanceof JsonBoolean stated ? stated.value() : retryable;
            if (seconds <= 0 && error.get("retryAfter") instanceof JsonNumber stated) {
                seconds = stated.value();
            }
        }
        String shown = message.length() <= SHOWN ? message : message.substring(0, SHOWN) + "…";
        return new Failure(status, request + " gave " + status + (shown.isEmpty() ? "" : ": " + shown), retryable,
                seconds > 0 ? seconds * 1000 : 0, Reason.details(reason));
    }

    /**
     * Returns whether an error that the service itself reported for an open document is permanent.
     *
     * @param status an HTTP status; nacks and socket errors use the same codes
     */
    public static boolean isPermanent(int status) {
        return switch (status) {
            case UNAUTHORIZED, FORBIDDEN, TIMEOUT, TOO_EARLY, TOO_MANY -> false;
            default -> status >= 400 && status < SERVER_ERROR || status == NOT_IMPLEMENTED;
        };
    }

    /**
     * Returns whether a request that is part of opening a document is retried: only if the service was not reached, is
     * overloaded or failed.
     */
    public static boolean retriesOpening(Failure failure) {
        int status = failure.code();
        return failure.retryable() && (status < 400 || status == TIMEOUT || status == TOO_MANY
                || status >= SERVER_ERROR && status != NOT_IMPLEMENTED);
    }

    /**
     * Returns the failure of an open document whose token provider has failed: permanent with code 401 if the user has
     * to log in again, permanent with code 403 if the provider has refused the user, otherwise temporary.
     */
    public static Failure withoutToken(Failure ofProvider) {
        int status = ofProvider.code();
        boolean refused = !ofProvider.retryable() && (status == UNAUTHORIZED || status == FORBIDDEN);
        String cause = !refused ? "there is no token: " : status == FORBIDDEN ? "no access: " : "no login: ";
        return new Failure(refused ? status : 0, cause + ofProvider.message(), !refused, ofProvider.retryAfterMillis(),
                ofProvider.details());
    }

    /** Returns the body as an object, or null if it is not a JSON object. */
    private static @Nullable JsonObject errorOf(Http.Response response) {
        try {
            return JsonValue.parse(response.body(), ERRORS) instanceof JsonObject object ? object : null;
        } catch (ProtocolException e) {
            return null;
        }
    }
}
