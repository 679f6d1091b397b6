package dev.thalweg.platform.internal;

import dev.thalweg.json.JsonArray;
import dev.thalweg.json.JsonObject;
import dev.thalweg.json.JsonString;
import dev.thalweg.json.JsonValue;
import dev.thalweg.platform.Failure;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Why an edit or a request has failed. Thalweg's clients and pages go by its key, and others show its sentence.
 *
 * @param labels {@code key} and {@code arguments} if Thalweg has worded it, nothing if the application has, and
 *               {@code unlabelled} if its source does not tell
 */
public record Reason(String sentence, JsonObject labels) {
    public static final String STORAGE_FULL = "reasonStorageFull";
    public static final String DOCUMENTS_FULL = "reasonDocumentsFull";
    public static final String CONNECTIONS_FULL = "reasonConnectionsFull";
    public static final String CONCURRENT = "reasonConcurrent";
    public static final String MISSING_BYTES = "reasonMissingBytes";

    /**
     * Returns a reason.
     *
     * @param key       the name of the elements' text, such as {@code linkInUse}, or null to show the sentence
     * @param arguments the values that this text needs
     */
    public static Reason of(String sentence, @Nullable String key, String... arguments) {
        return new Reason(sentence, key == null ? JsonObject.EMPTY
                : JsonObject.of("key", JsonValue.of(key), "arguments", JsonArray.ofStrings(List.of(arguments))));
    }

    /** Returns the reason of a message that {@link #write} or another service has made. */
    public static Reason read(String sentence, JsonObject message) {
        if (message.get("key") instanceof JsonString key && message.get("arguments") instanceof JsonArray arguments) {
            return new Reason(sentence, JsonObject.of("key", key, "arguments", arguments));
        }
        return new Reason(sentence,
                message.has("verbatim") ? JsonObject.EMPTY : JsonObject.of("unlabelled", JsonValue.of(true)));
    }

    /** Does the same for the body of an error, which can also name a field. */
    public static Reason readError(String sentence, JsonObject body) {
        return read(sentence, body).at(body.get("field") instanceof JsonString field ? field.value() : null);
    }

    /**
     * Returns the key of a quota that a refusal with the status 429 names, or null. A refusal can lack
     * its key: 0.1.0 has stored only these sentences with the blobs that wait for space.
     */
    public static @Nullable String quotaIn(String message) {
        return message.contains(" bytes; its quota is ") ? STORAGE_FULL
                : message.contains(" documents; its quota is ") ? DOCUMENTS_FULL
                        : message.contains("Too many connections: ") ? CONNECTIONS_FULL : null;
    }

    /** Returns the reason that the message of a failure names, or null. */
    public static @Nullable Reason in(Failure failure) {
        JsonObject details = failure.details();
        return details.get("sentence") instanceof JsonString text && details.get("labels") instanceof JsonObject labels
                ? new Reason(text.value(), labels) : null;
    }

    /** Returns the {@link Failure#details} that {@link #in} reads. */
    public static JsonObject details(@Nullable Reason reason) {
        return reason == null ? JsonObject.EMPTY
                : JsonObject.of("sentence", JsonValue.of(reason.sentence), "labels", reason.labels);
    }

    /** Returns a failure with this reason that a retry cannot resolve. */
    public Failure permanent(int code) {
        return new Failure(code, sentence, false, 0, details(this));
    }

    /** Returns a failure with this reason after which a retry may succeed. */
    public Failure temporary(int code) {
        return new Failure(code, sentence, true, 0, details(this));
    }

    /** Returns its key, or null. */
    public @Nullable String key() {
        return labels.get("key") instanceof JsonString key ? key.value() : null;
    }

    /** Returns the same with the label {@code field}, unless that is null. */
    public Reason at(@Nullable String field) {
        return field == null ? this : new Reason(sentence, labels.with("field", JsonValue.of(field)));
    }

    /** Returns an object with the labels, too. */
    public JsonObject addTo(JsonObject members) {
        JsonObject all = members;
        for (int i = 0; i < labels.size(); i++) {
            all = all.with(labels.name(i), labels.value(i));
        }
        return all;
    }

    /** Returns a message with the members that {@link #read} needs. */
    public JsonObject write(JsonObject message) {
        return labels.has("unlabelled") ? message
                : addTo(key() == null ? message.with("verbatim", JsonValue.of(true)) : message);
    }
}
