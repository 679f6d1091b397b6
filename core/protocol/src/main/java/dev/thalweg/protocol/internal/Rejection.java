package dev.thalweg.protocol.internal;

import dev.thalweg.json.JsonObject;
import dev.thalweg.platform.internal.Reason;
import org.jspecify.annotations.Nullable;

/**
 * Why an edit is rejected.
 *
 * @param cause  the text for the author, with its key
 * @param field  the field at which a page shows it, or null
 * @param code   what a program tells it from others by, or null
 */
public record Rejection(Reason cause, @Nullable String field, @Nullable String code) {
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
        this(Reason.of(reason, null), field, code);
    }

    /** Returns the text for the author. */
    public String reason() {
        return cause.sentence();
    }

    /** Returns the members that describe it beside its reason. */
    public JsonObject labels() {
        return cause.addTo(fieldAndCode());
    }

    JsonObject fieldAndCode() {
        return JsonObject.builder().putIfPresent("field", field).putIfPresent("code", code).build();
    }

    /** Returns one that has only a reason. */
    public static Rejection of(String reason) {
        return new Rejection(reason, null, null);
    }
}
