package dev.thalweg.jvm.events;

import dev.thalweg.json.JsonArray;
import dev.thalweg.json.JsonNumber;
import dev.thalweg.json.JsonObject;
import dev.thalweg.json.JsonString;
import dev.thalweg.json.JsonValue;
import java.time.Instant;
import java.util.HashSet;
import java.util.Optional;
import java.util.Set;

/**
 * An event that a webhook has received.
 *
 * @param id   the same when the event is delivered again
 * @param type for example {@code document.edited}; later versions may add types
 * @param time when it occurred
 * @param data {@code tenant}, and for most types {@code document}
 */
public record WebhookEvent(String id, String type, Instant time, JsonObject data) {
    /** Returns the edits if the type is {@code document.edited}. They have users only if the webhook asks for them. */
    public Optional<DocumentEdited> edited() {
        if (!(type.equals("document.edited") && data.get("tenant") instanceof JsonString tenant
                && data.get("document") instanceof JsonString document
                && data.get("sequenceNumber") instanceof JsonNumber version)) {
            return Optional.empty();
        }
        Set<String> users = new HashSet<>();
        if (data.get("users") instanceof JsonArray ids) {
            for (JsonValue user : ids.values()) {
                if (user instanceof JsonString text) {
                    users.add(text.value());
                }
            }
        }
        return Optional.of(new DocumentEdited(tenant.value(), document.value(),
                JsonValue.of(true).equals(data.get("localFirst")), users, (int) version.value(), time));
    }
}
