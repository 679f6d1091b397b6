package dev.thalweg.protocol.internal;

import dev.thalweg.json.JsonObject;
import org.jspecify.annotations.Nullable;

/**
 * Why an edit is rejected.
 *
 * @param reason the text for the author
 * @param field  the field at which a page shows it, or null
 * @param code   what a program tells it from others by, or null
 * @param known  the same reason with its key, or null if the application has worded it
 */
public record Rejection(String reason, @Nullable String field, @Nullable String code, @Nullable Reason known) {
    /** The code for a new value that the document's type cannot read. */
    public static final String INVALID_VALUE = "invalid-value";
    /** The code for an edit whose rule needs an older value that the type cannot read. */
    public static final String UNREADABLE_VALUE = "unreadable-value";
    /** The code for a batch that exceeds the service's limit. */
    public static final String TOO_LARGE = "batch-too-large";
    /** The code for an edit that is no suggestion of its author, who may only suggest. */
    public static final String SUGGESTION_REQUIRED = "suggestion-required";
    /** The code for accepting or declining a suggestion that another user has decided or changed meanwhile. */
    public static final String SUGGESTION_DECIDED = "suggestion-decided";

    /** Creates one with the words of an application. */
    public Rejection(String reason, @Nullable String field, @Nullable String code) {
        this(reason, field, code, null);
    }

    /** Creates one that pages can word themselves. */
    public Rejection(Reason reason, @Nullable String field, @Nullable String code) {
        this(reason.sentence(), field, code, reason);
    }

    /** Returns the members that describe it beside its reason. */
    public JsonObject labels() {
        JsonObject.Builder labels = JsonObject.builder().putIfPresent("field", field).putIfPresent("code", code);
        return (known == null ? labels : known.addTo(labels)).build();
    }

    /** Returns one that has only a reason. */
    public static Rejection of(String reason) {
        return new Rejection(reason, null, null);
    }
}
