package dev.thalweg.jvm.internal.client;

import dev.thalweg.json.JsonCasts;
import dev.thalweg.json.JsonObject;
import dev.thalweg.json.JsonValue;
import dev.thalweg.json.ProtocolException;
import dev.thalweg.jvm.ServiceException;
import dev.thalweg.platform.Failure;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.Nullable;

/** Collects the responses to the replacement of a user. */
public final class ReplacementPages {
    private static final int UNAVAILABLE = 503;
    private static final int UNREADABLE = 422;

    private final List<String> changed = new ArrayList<>();
    private final List<String> failed = new ArrayList<>();
    private String firstReason = "";
    private boolean temporary;

    /** Adds a page, and returns the id after which the next one begins, or null if it is the last. */
    @Nullable
    String add(JsonObject page) throws ProtocolException {
        changed.addAll(HistoryJson.strings(page, "documents"));
        for (JsonValue value : page.optionalArray("failures").values()) {
            JsonObject failure = JsonCasts.object(value, "failure");
            firstReason = failed.isEmpty() ? failure.string("message") : firstReason;
            failed.add(failure.string("id"));
            temporary |= failure.number("status") == UNAVAILABLE;
        }
        return page.optionalString("next");
    }

    CompletableFuture<List<String>> result() {
        if (failed.isEmpty()) {
            return CompletableFuture.completedFuture(changed.stream().distinct().toList());
        }
        String message = "The user was replaced in all documents except " + failed + ". " + firstReason;
        return CompletableFuture.failedFuture(new ServiceException(
                temporary ? Failure.temporary(UNAVAILABLE, message) : Failure.permanent(UNREADABLE, message)));
    }
}
