package dev.thalweg.service.internal.webhooks;

import dev.thalweg.json.JsonArray;
import dev.thalweg.json.JsonObject;
import dev.thalweg.server.storage.DocumentKey;
import dev.thalweg.service.internal.accounts.Secrets;
import java.time.Instant;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/**
 * An event for all webhooks of a tenant that select its type.
 *
 * @param id equal for equal events, so that an event which is found again after a crash can be recognized
 * @param time when it occurred, in milliseconds since 1970
 * @param users who has made the edits, or null if it is about something else
 */
record Event(String id, String tenantId, EventType type, long time, JsonObject data, @Nullable Set<String> users) {
    /** The member of the data that marks an event about a local-first document. */
    static final String LOCAL_FIRST = "localFirst";
    private static final int ID_LENGTH = 32;

    /**
     * Returns an event about a document.
     *
     * @param created when the document was created
     * @param state what distinguishes the event from others of the same type
     * @param time when it occurred
     * @param details further members of its data
     */
    static Event of(EventType type, DocumentKey document, long created, String state, long time, JsonObject details) {
        JsonObject.Builder data = JsonObject.builder().put("tenant", document.tenantId()).put("document",
                document.documentId());
        for (int i = 0; i < details.size(); i++) {
            data.put(details.name(i), details.value(i));
        }
        String hash = Secrets.hash(String.join("\n", type.label(), document.tenantId(), document.documentId(),
                String.valueOf(created), state));
        return new Event("msg_" + hash.substring(0, ID_LENGTH), document.tenantId(), type, time, data.build(), null);
    }

    /** Returns this event with the users who have made its edits. */
    Event by(Set<String> editors) {
        return new Event(id, tenantId, type, time, data, new TreeSet<>(editors));
    }

    boolean localFirst() {
        return data.has(LOCAL_FIRST);
    }

    /** Returns the body of a request to a webhook that has asked for users, or not. */
    String payload(boolean withUsers) {
        return payload(type, time,
                withUsers && users != null ? data.with("users", JsonArray.ofStrings(List.copyOf(users))) : data);
    }

    /** Returns JSON as recommended by Standard Webhooks: type, timestamp and data. */
    static String payload(EventType type, long time, JsonObject data) {
        return JsonObject.builder().put("type", type.label()).put("timestamp", Instant.ofEpochMilli(time).toString())
                .put("data", data).build().toJson();
    }
}
