package dev.thalweg.server.internal.http.rest;

import dev.thalweg.history.internal.Authors;
import dev.thalweg.json.JsonObject;
import dev.thalweg.json.JsonString;
import dev.thalweg.json.JsonValue;
import dev.thalweg.json.ProtocolException;
import dev.thalweg.jvm.internal.ManagementRequest;
import dev.thalweg.jvm.internal.SafeLog;
import dev.thalweg.protocol.internal.HistoryRequest;
import dev.thalweg.server.auth.internal.Revocation;
import dev.thalweg.server.storage.DocumentKey;
import dev.thalweg.server.storage.StoreException;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Records the requests with the scope {@code doc:manage} that change something, so that an operator can repeat them after
 * restoring a backup. An entry is a message of the logger {@code audit}: the action, a space and a JSON object.
 */
public final class AuditLog {
    /** Performs a request. */
    @FunctionalInterface
    public interface Request {
        /** Returns the response. */
        JsonObject run() throws Refusal, ProtocolException, StoreException;
    }

    /* A SafeLog would cut off the end of a long entry. Here each value is shortened, so that the JSON stays valid. */
    private static final System.Logger LOG = System.getLogger("audit");
    /* The other members of a request are not recorded, such as the name of a version or a user. */
    private static final List<String> ARGUMENTS = List.of("sequenceNumber", "except", "id", "newId",
            "unusedSeconds", HistoryRequest.VERSION);

    private AuditLog() {}

    /** Returns the name under which a request is recorded, or null if it is not. */
    static @Nullable String action(ManagementRequest request) {
        return switch (request) {
            case LOCK -> "lock";
            case UNLOCK -> "unlock";
            case DELETE -> "delete";
            case ERASE -> "erase document";
            case REMOVE_ATTACHMENTS, REMOVE_TENANT_ATTACHMENTS -> "remove attachments";
            case REPLACE_USER -> "replace user";
            case LIST, EDITS, POLL_FEED, DELETE_FEED -> null;
        };
    }

    /** Returns the name under which a request is recorded, or null if it is not. */
    static @Nullable String action(HistoryRequest request) {
        return switch (request) {
            case ERASE -> "erase";
            case DELETE_VERSION -> "delete version";
            case RENAME_VERSION -> "rename version";
            case PERIODS, CHANGES, CHANGES_HTML, POINT, VERSIONS, SAVE_VERSION, RESTORE, PREVIEW_RESTORE, REVERT,
                    PREVIEW_REVERT -> null;
        };
    }

    /**
     * Performs a request, and records it if it changes something.
     *
     * @param key has an empty id if the request is for no document
     * @param user the claim of the caller
     */
    public static JsonObject perform(ManagementRequest kind, DocumentKey key, JsonObject user, JsonObject arguments,
            Request request) throws Refusal, ProtocolException, StoreException {
        return perform(action(kind), key, user, arguments, request);
    }

    /** Does the same for a request about the history. */
    public static JsonObject perform(HistoryRequest kind, DocumentKey key, JsonObject user, JsonObject arguments,
            Request request) throws Refusal, ProtocolException, StoreException {
        return perform(action(kind), key, user, arguments, request);
    }

    /** Records that the application has changed, exported or imported a tenant. */
    public static void tenant(String action, String tenantId) {
        write(action + " tenant", JsonObject.builder().put("actor", "application").put("tenant", tenantId));
    }

    /** Records that the application has revoked tokens. */
    public static void revoked(Revocation.Target target) {
        write("revoke", JsonObject.builder().put("actor", "application").put("tenant", target.tenant())
                .put("user", target.user()).put("document", target.document()));
    }

    private static JsonObject perform(@Nullable String action, DocumentKey key, JsonObject user, JsonObject arguments,
            Request request) throws Refusal, ProtocolException, StoreException {
        if (action == null) {
            return request.run();
        }
        JsonObject.Builder entry = JsonObject.builder().put("actor", Authors.user(user).string("id"))
                .put("tenant", key.tenantId())
                .putIfPresent("document", key.documentId().isEmpty() ? null : key.documentId());
        for (String name : ARGUMENTS) {
            entry.putIfPresent(name, arguments.get(name));
        }
        JsonObject response;
        try {
            response = request.run();
        } catch (Refusal e) {
            if (e.status() >= 500) {
                failed(action, entry);
            }
            throw e;
        } catch (StoreException | RuntimeException e) {
            failed(action, entry);
            throw e;
        }
        write(action, entry.putIfPresent("oldest", response.get("oldest")));
        return response;
    }

    /* It may have taken effect, and a repeated deletion then finds nothing to record. */
    private static void failed(String action, JsonObject.Builder entry) {
        write(action, entry.put("failed", JsonValue.of(true)));
    }

    private static void write(String action, JsonObject.Builder entry) {
        JsonObject whole = entry.build();
        JsonObject.Builder bounded = JsonObject.builder();
        for (int i = 0; i < whole.size(); i++) {
            bounded.put(whole.name(i), shorten(whole.value(i)));
        }
        LOG.log(System.Logger.Level.INFO, action + " " + SafeLog.escape(bounded.build().toJson()));
    }

    private static JsonValue shorten(JsonValue value) {
        if (value instanceof JsonString text) {
            return JsonValue.of(SafeLog.shorten(text.value(), SafeLog.MAX_VALUE));
        }
        String json = value.toJson();
        return json.length() <= SafeLog.MAX_MESSAGE ? value : JsonValue.of(SafeLog.shorten(json, SafeLog.MAX_MESSAGE));
    }
}
