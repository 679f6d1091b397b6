package dev.thalweg.container.internal.edits;

import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/** Makes the ids of a container's edits. They survive resubmissions and stores, and are never sent. */
public final class EditIds {
    /** What they begin with. Where work outlasts the program, it tells them from those of other openings. */
    public String origin = "";
    /** How many there are. */
    public int count;
    /** Tells whether a new edit has a secret, which no returned work may have. */
    public @Nullable Predicate<PendingOp> secret;

    public String next() {
        return origin + ++count;
    }

    /** Returns whether an edit is known to have been made after another one. */
    public boolean isLater(String id, String other) {
        String start = id.substring(0, id.indexOf('-') + 1);
        if (!start.equals(other.substring(0, other.indexOf('-') + 1))) {
            return start.equals(origin);
        }
        return id.length() == other.length() ? id.compareTo(other) > 0 : id.length() > other.length();
    }
}
