package dev.thalweg.jvm;

import dev.thalweg.container.UnsentEdit;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** The result of {@link SharedDocument#submit}. */
public sealed interface EditOutcome {
    /** The service has stored the edit, or it has changed nothing. */
    record Saved() implements EditOutcome {}

    /**
     * The edit was rejected by a rule or because of the token, was late, or another user has deleted its place. A
     * transaction that requires a deleted node counts as an edit in a deleted place.
     *
     * @param reason a description for people, such as the text of a rule
     * @param code   that of a late edit, such as {@code late-removal}; {@code place-deleted}; or the one that a rule has named.
     *               It is null if the rule has named none, or if the edit needs an earlier one that was rejected
     * @param edits  the operations that have had no effect. With {@code place-deleted}, those in other places are saved
     */
    record Returned(String reason, @Nullable String code, List<UnsentEdit> edits) implements EditOutcome {
        public Returned {
            edits = List.copyOf(edits);
        }
    }

    /** Returns whether this is {@link Saved}. */
    default boolean saved() {
        return this instanceof Saved;
    }
}
