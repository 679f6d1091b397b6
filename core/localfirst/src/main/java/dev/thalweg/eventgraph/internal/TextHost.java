package dev.thalweg.eventgraph.internal;

import dev.thalweg.eventgraph.EventDocument;
import dev.thalweg.eventgraph.RichText;
import dev.thalweg.platform.Subscription;
import dev.thalweg.platform.internal.ThrowableCollector;
import java.util.ArrayDeque;
import java.util.Objects;
import java.util.function.BooleanSupplier;
import org.jspecify.annotations.Nullable;

/**
 * Connects the collaborative interface of a text with its session and its store. They merge only through {@link #merge},
 * so that their work can be delayed as a whole, and so that listeners of the text never run in the middle of it.
 */
public final class TextHost {
    /** Returns whether the session refuses edits. */
    public BooleanSupplier readOnly = () -> false;
    /** Called when events were added of which the session does not know. */
    public Runnable edited = () -> {};
    /** Notifies the listeners of the collaborative interface. */
    public Runnable deliver = () -> {};

    private final ArrayDeque<Runnable> delayed = new ArrayDeque<>();
    private int holds;
    private int running;
    private boolean closed;

    /** The superclass of all event documents. */
    public abstract static class Owner {
        /** Returns the host, or null if the document is no rich text. */
        protected @Nullable TextHost host() {
            return null;
        }
    }

    /** Returns the host of a text. */
    public static TextHost of(RichText text) {
        return Objects.requireNonNull(ifAny(text));
    }

    /** Returns the host of a document, or null if it has none. */
    public static @Nullable TextHost ifAny(EventDocument<?> document) {
        return document instanceof Owner owner ? owner.host() : null;
    }

    /** Runs work that merges edits of others: now, or after the last hold has ended. */
    public void merge(Runnable work) {
        if (running > 0 && holds == 0) {
            work.run();
        } else {
            delayed.addLast(work);
            runDelayed();
        }
    }

    /** Returns whether {@link #merge} would delay its work. Work that is running is never delayed. */
    public boolean isHeld() {
        return holds > 0 && running == 0;
    }

    /** Delays merging until the result is cancelled. */
    public Subscription hold() {
        holds += closed ? 0 : 1;
        boolean[] ended = {false};
        return () -> {
            if (!ended[0] && !closed) {
                ended[0] = true;
                holds--;
                runDelayed();
            }
        };
    }

    /** Ends all holds and ignores later ones, so that a store can write its last edits. */
    public void close() {
        closed = true;
        holds = 0;
        runDelayed();
    }

    /** Runs work, and notifies listeners afterwards. */
    public void run(Runnable work) {
        running++;
        try {
            work.run();
        } finally {
            running--;
            changed();
        }
    }

    /** Notifies listeners, unless work is running. */
    public void changed() {
        if (running == 0) {
            deliver.run();
        }
    }

    private void runDelayed() {
        ThrowableCollector thrown = new ThrowableCollector();
        while (holds == 0 && !delayed.isEmpty()) {
            thrown.execute(delayed.removeFirst(), this::run);
        }
        thrown.rethrow();
    }
}
