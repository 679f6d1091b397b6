package dev.thalweg.teavm.internal.backend;

import dev.thalweg.json.JsonNumber;
import dev.thalweg.json.JsonObject;
import dev.thalweg.jvm.ServiceException;
import dev.thalweg.platform.Failure;
import dev.thalweg.platform.internal.Reason;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Sends requests to a backend.
 *
 * @param base        an absolute URL that ends with a slash
 * @param credentials whether cookies are sent to another origin
 */
public record Routes(String base, Supplier<CompletableFuture<Map<String, String>>> headers, boolean credentials) {
    static final int TIMEOUT_MILLIS = 20_000;

    public static Routes below(String url) {
        int end = url.length();
        while (end > 0 && url.charAt(end - 1) == '/') {
            end--;
        }
        return new Routes(Fetch.absolute(url.substring(0, end) + "/", Fetch.page()),
                () -> CompletableFuture.completedFuture(Map.of()), false);
    }

    /** Returns the body of a successful response. The future fails with an exception that {@link #failure} reads. */
    CompletableFuture<JsonObject> get(String route, int millis) {
        if (Attendance.pauses(base)) {
            return CompletableFuture.failedFuture(new ServiceException(
                    Reason.of("the page has paused until its next use", "reasonPaused").temporary(0)));
        }
        String url = base + route;
        return CompletableFuture.completedFuture(headers).thenCompose(Supplier::get)
                .thenCompose(more -> Fetch.get(url, more, credentials, millis)).orTimeout(millis, TimeUnit.MILLISECONDS)
                .handle((answer, error) -> {
                    if (error != null) {
                        throw new ServiceException(Failure.temporary(0, "cannot reach " + url + ": " + cause(error)));
                    }
                    noteTimeout(answer.body());
                    return answer.require(url);
                });
    }

    /* A token without a timeout is of a login that needs no session. Other responses need not name it. */
    private void noteTimeout(@Nullable JsonObject body) {
        if (body != null) {
            double seconds = body.get("sessionTimeout") instanceof JsonNumber number ? number.value() : 0;
            if (seconds > 0 || body.has("token")) {
                Attendance.noteTimeout(base, seconds);
            }
        }
    }

    static Failure failure(Throwable error) {
        return cause(error) instanceof ServiceException known ? known.failure()
                : Failure.temporary(0, cause(error).toString());
    }

    private static Throwable cause(Throwable error) {
        return error instanceof CompletionException && error.getCause() != null ? error.getCause() : error;
    }
}
