package dev.thalweg.protocol.internal;

import dev.thalweg.json.JsonObject;
import dev.thalweg.json.JsonValue;
import dev.thalweg.json.ProtocolException;
import org.jspecify.annotations.Nullable;

/**
 * The user who has created a document. It is stored in the message of the commit of the first summary.
 *
 * @param user the members {@code id} and {@code name}
 */
public record Creator(JsonObject user) {
    private static final String SUBJECT = "New document";
    private static final String PREFIX = SUBJECT + "\n\nCreator: ";

    /** Returns the message of a commit as it would be without a creator. */
    public static String removeFrom(String message) {
        return message.startsWith(PREFIX) ? SUBJECT : message;
    }

    /** Returns the creator that the message of a commit names, or null if it names none. */
    public static @Nullable Creator of(String message) throws ProtocolException {
        return message.startsWith(PREFIX)
                && JsonValue.parse(message.substring(PREFIX.length())) instanceof JsonObject user ? new Creator(user)
                        : null;
    }

    /** Returns the message of the commit, without its last line feed. */
    public String message() {
        return PREFIX + user.toJson();
    }
}
