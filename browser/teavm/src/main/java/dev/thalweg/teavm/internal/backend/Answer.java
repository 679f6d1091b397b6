package dev.thalweg.teavm.internal.backend;

import dev.thalweg.json.JsonObject;
import dev.thalweg.json.JsonString;
import dev.thalweg.json.JsonValue;
import dev.thalweg.json.ProtocolException;
import dev.thalweg.jvm.ServiceException;
import dev.thalweg.platform.Failure;
import dev.thalweg.platform.internal.Reason;
import org.jspecify.annotations.Nullable;

/**
 * A response of a backend, and which ones are refusals.
 *
 * @param challenge the header {@code WWW-Authenticate}, or an empty string
 * @param body      null unless the text is a JSON object
 */
record Answer(int status, String challenge, String text, @Nullable JsonObject body) {
    static Answer of(int status, String challenge, String text) {
        return new Answer(status, challenge, text, object(text));
    }

    static @Nullable JsonObject object(String text) {
        try {
            return JsonValue.parse(text) instanceof JsonObject object ? object : null;
        } catch (ProtocolException e) {
            return null;
        }
    }

    /** Returns the members of a success, or throws a {@link ServiceException}. */
    JsonObject require(String url) {
        // A backend with a login page redirects to it.
        if (status == 401 || status / 100 == 3) {
            throw new ServiceException(Failure.permanent(401, "the user is not logged in"));
        }
        JsonObject members = body == null ? JsonObject.EMPTY : body;
        if (status / 100 != 2) {
            throw new ServiceException(failure(url, members));
        }
        // Single-page applications serve their page for all unknown paths. It may also be a notice of maintenance, which ends.
        if (text.trim().startsWith("<")) {
            throw new ServiceException(Failure.temporary(0,
                    url + " responded with HTML instead of JSON: check that it reaches the backend's thalweg.path"));
        }
        return members;
    }

    /*
     * A refusal has a store hand its edits over. Error pages are none: neither a proxy's, nor that of Spring Boot, which has a
     * timestamp. Without an entry point, Spring Security sends it with 403 after a login has expired. A resource server refuses
     * a valid bearer token with a challenge (RFC 6750), and usually without a body.
     */
    private Failure failure(String url, JsonObject members) {
        boolean refused = status == 403
                && (challenge.contains("insufficient_scope") || (body != null && !body.has("timestamp")));
        String message = members.get("message") instanceof JsonString given && !given.value().isEmpty() ? given.value()
                : url + " responded with " + status;
        JsonObject details = Reason
                .details(members.get("key") instanceof JsonString key ? Reason.of(message, key.value()) : null);
        // A user who has lost access still gets the edits that a store has for that user.
        return new Failure(status, message, !refused, 0,
                members.get("userId") instanceof JsonString user ? details.with("userId", user) : details);
    }
}
