package dev.thalweg.container;

import dev.thalweg.protocol.internal.Rejection;
import java.util.AbstractList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * An edit that the service has rejected, and that the client has therefore taken back.
 *
 * @param reason the text of the rule, for the author
 * @param edits  the operations of the edit, followed by those of the later edits that needed it
 */
public record RejectedEdit(String reason, List<UnsentEdit> edits) {
    /* A released record cannot get further components, so its immutable list carries the field and the code. */
    private static final class Labeled extends AbstractList<UnsentEdit> {
        final Rejection rejection;
        private final List<UnsentEdit> edits;

        Labeled(Rejection rejection, List<UnsentEdit> edits) {
            this.rejection = rejection;
            this.edits = List.copyOf(edits);
        }

        @Override
        public UnsentEdit get(int index) {
            return edits.get(index);
        }

        @Override
        public int size() {
            return edits.size();
        }
    }

    public RejectedEdit {
        edits = edits instanceof Labeled ? edits : List.copyOf(edits);
    }

    static RejectedEdit of(Rejection rejection, List<UnsentEdit> edits) {
        return new RejectedEdit(rejection.reason(), new Labeled(rejection, edits));
    }

    /**
     * Returns the field that the rule has named, or null. The check of the type names the part and the path of the value,
     * like {@code header.amount}.
     */
    public @Nullable String field() {
        return edits instanceof Labeled labeled ? labeled.rejection.field() : null;
    }

    /**
     * Returns the code that the rule has named, or null. It is {@code invalid-value} if the type cannot read a new value,
     * and {@code unreadable-value} if the rule has needed an older value that the type cannot read.
     */
    public @Nullable String code() {
        return edits instanceof Labeled labeled ? labeled.rejection.code() : null;
    }

    /** Returns the reason with all its labels. This is not API. */
    public Rejection rejection() {
        return edits instanceof Labeled labeled ? labeled.rejection : Rejection.of(reason);
    }
}
