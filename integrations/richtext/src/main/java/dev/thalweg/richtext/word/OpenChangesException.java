package dev.thalweg.richtext.word;

import java.util.List;

/** Refuses a {@linkplain WordFiles#cleanCopy clean copy} that would accept changes which the caller has not confirmed. */
public final class OpenChangesException extends IllegalStateException {
    private static final long serialVersionUID = 1;

    private final transient List<WordFiles.Change> changes;

    OpenChangesException(List<WordFiles.Change> changes) {
        super("the file has " + changes.size() + (changes.size() == 1 ? " open change" : " open changes")
                + "; a clean copy needs exactly this list as its confirmation");
        this.changes = List.copyOf(changes);
    }

    /** Returns all open changes. To accept them, pass this list to the next call. */
    public List<WordFiles.Change> changes() {
        return changes;
    }
}
