package dev.thalweg.container;

import dev.thalweg.protocol.internal.Rejection;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * An edit that the service has rejected, and that the client has therefore taken back.
 *
 * @param rejection the reason with all its labels, which is not API
 * @param edits     the operations of the edit, followed by those of the later edits that needed it
 */
public record RejectedEdit(Rejection rejection, List<UnsentEdit> edits) {
    public RejectedEdit {
        edits = List.copyOf(edits);
    }

    /** Returns the text of the rule, for the author. */
    public String reason() {
        return rejection.reason();
    }

    /**
     * Returns the field that the rule has named, or null. The check of the type names the part and the path of the value,
     * like {@code header.amount}.
     */
    public @Nullable String field() {
        return rejection.field();
    }

    /**
     * Returns the code that the rule has named, or null. It is {@code invalid-value} if the type cannot read a new value,
     * and {@code unreadable-value} if the rule has needed an older value that the type cannot read.
     */
    public @Nullable String code() {
        return rejection.code();
    }
}
