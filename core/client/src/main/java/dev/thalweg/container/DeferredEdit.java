package dev.thalweg.container;

import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * An edit that the service has neither accepted nor rejected. The client sends it again until there is a decision, and
 * all later edits wait behind it. All threads may use this object.
 */
public final class DeferredEdit {
    private final String reason;
    private final @Nullable String key;
    private final int attempts;
    private final List<UnsentEdit> edits;
    private final Runnable discard;

    /**
     * Creates the edit, for example in a test of a listener.
     *
     * @param discard is run by {@link #discard}
     */
    public DeferredEdit(String reason, int attempts, List<UnsentEdit> edits, Runnable discard) {
        this(reason, null, attempts, edits, discard);
    }

    /** Does the same with a {@link #key}. */
    public DeferredEdit(String reason, @Nullable String key, int attempts, List<UnsentEdit> edits, Runnable discard) {
        this.reason = reason;
        this.key = key;
        this.attempts = attempts;
        this.edits = List.copyOf(edits);
        this.discard = discard;
    }

    /** Returns the reason that the service gave for the latest attempt. */
    public String reason() {
        return reason;
    }

    /** Returns the name of the elements' text for that reason, such as {@code reasonStorageFull}, or null. */
    public @Nullable String key() {
        return key;
    }

    /** Returns how often the service has deferred the edit since the document was opened: at least 1. */
    public int attempts() {
        return attempts;
    }

    /** Returns the operations of the edit. */
    public List<UnsentEdit> edits() {
        return edits;
    }

    /**
     * Gives the edit up. It is taken back and reported like a {@linkplain RejectedEdit rejected} one as soon as the client
     * has connected again, because only then is it certain that the service does not have it. Does nothing if the service
     * has decided by then.
     */
    public void discard() {
        discard.run();
    }

    @Override
    public String toString() {
        return "DeferredEdit[reason=" + reason + ", attempts=" + attempts + "]";
    }
}
