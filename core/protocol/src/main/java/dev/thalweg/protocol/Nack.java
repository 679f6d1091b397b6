package dev.thalweg.protocol;

import dev.thalweg.json.JsonNull;
import dev.thalweg.json.JsonObject;
import dev.thalweg.json.JsonValue;
import dev.thalweg.json.JsonWriter;
import dev.thalweg.json.ProtocolException;
import dev.thalweg.json.RawJson;
import org.jspecify.annotations.Nullable;

/**
 * The rejection of a submitted message. Everything the client sent after that message on the same connection is
 * rejected as well.
 *
 * @param sequenceNumber    the minimum sequence number that the client must have processed before it retries, or -1
 * @param code              an HTTP status
 * @param type              the kind of rejection
 * @param message           the reason for humans, with the value and the limit
 * @param retryAfterSeconds the minimum delay before reconnecting, 0 if not specified
 * @param operation         the rejected message, or null if it could not be decoded
 * @param key               the name of the elements' text for the reason of a deferral, or null
 */
public record Nack(
        int sequenceNumber,
        int code,
        Type type,
        String message,
        double retryAfterSeconds,
        @Nullable DocumentMessage operation,
        @Nullable String key) {

    /** Creates a nack without a key. */
    public Nack(int sequenceNumber, int code, Type type, String message, double retryAfterSeconds,
            @Nullable DocumentMessage operation) {
        this(sequenceNumber, code, type, message, retryAfterSeconds, operation, null);
    }

    /** The kinds of rejection in Fluid's protocol. */
    public enum Type {
        /** Too many messages. The client retries after a delay. */
        THROTTLING("ThrottlingError"),
        /** The token lacks a scope. A retry fails as well. */
        INVALID_SCOPE("InvalidScopeError"),
        /** The message is invalid. The client reconnects and resubmits. */
        BAD_REQUEST("BadRequestError"),
        /** A quota is exhausted. A retry fails as well. */
        LIMIT_EXCEEDED("LimitExceededError");

        private final String wireName;

        Type(String wireName) {
            this.wireName = wireName;
        }

        /** Returns the value of {@code type} in nacks. */
        public String wireName() {
            return wireName;
        }

        /** Returns the type with this name, or {@code BAD_REQUEST} for an unknown one. */
        public static Type of(String wireName) {
            return switch (wireName) {
                case "ThrottlingError" -> THROTTLING;
                case "InvalidScopeError" -> INVALID_SCOPE;
                case "LimitExceededError" -> LIMIT_EXCEEDED;
                default -> BAD_REQUEST;
            };
        }
    }

    /** Rejects an invalid message. */
    public static Nack badRequest(String message, int sequenceNumber, @Nullable DocumentMessage operation) {
        return new Nack(sequenceNumber, 400, Type.BAD_REQUEST, message, 0, operation);
    }

    /** Rejects a message for which the token lacks a scope. */
    public static Nack invalidScope(String message, @Nullable DocumentMessage operation) {
        return new Nack(-1, 403, Type.INVALID_SCOPE, message, 0, operation);
    }

    /** Rejects a message because of its rate. */
    public static Nack throttled(String message, double retryAfterSeconds, @Nullable DocumentMessage operation) {
        return new Nack(-1, 429, Type.THROTTLING, message, retryAfterSeconds, operation);
    }

    /** Rejects a message that is too large. */
    public static Nack tooLarge(String message, @Nullable DocumentMessage operation) {
        return new Nack(-1, 413, Type.BAD_REQUEST, message, 0, operation);
    }

    /** Rejects a message because a quota is exhausted. */
    public static Nack limitExceeded(String message, @Nullable DocumentMessage operation) {
        return new Nack(-1, 429, Type.LIMIT_EXCEEDED, message, 0, operation);
    }

    /**
     * Decodes a nack. The client already has the {@code operation}, so it is left out, except for the client sequence
     * number and the metadata in a nack with the code 403, which tell which edit is forbidden and why.
     */
    public static Nack read(JsonObject object) throws ProtocolException {
        JsonObject content = object.object("content");
        String given = content.optionalString("message");
        String message = given == null ? "" : given;
        String type = content.optionalString("type");
        int code = content.optionalInteger("code", 0, 999, 400);
        String key = content.optionalString("key");
        DocumentMessage operation = code == 403 && object.get("operation") instanceof JsonObject sent
                ? new DocumentMessage(sent.optionalInteger("clientSequenceNumber", -1, Integer.MAX_VALUE, -1), -1,
                        MessageType.OP, null,
                        sent.get("metadata") instanceof JsonObject labels ? RawJson.of(labels) : null, null)
                : null;
        return new Nack(object.optionalInteger("sequenceNumber", -1, Integer.MAX_VALUE, -1), code,
                Type.of(type == null ? "" : type), message,
                content.has("retryAfter") && content.get("retryAfter") != JsonNull.NULL
                        ? content.number("retryAfter")
                        : 0,
                operation, key);
    }

    /** Writes the JSON form. */
    public void write(JsonWriter writer) {
        JsonObject content = JsonObject.builder().put("code", code).put("type", type.wireName())
                .put("message", message)
                .putIfPresent("retryAfter", retryAfterSeconds > 0 ? JsonValue.of(retryAfterSeconds) : null)
                .putIfPresent("key", key).build();
        writer.beginObject().name("content").value(content).name("operation");
        if (operation == null) {
            writer.value(JsonNull.NULL);
        } else {
            operation.write(writer);
        }
        writer.name("sequenceNumber").number(sequenceNumber).endObject();
    }
}
