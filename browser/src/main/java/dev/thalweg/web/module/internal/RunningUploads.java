package dev.thalweg.web.module.internal;

import dev.thalweg.dds.Handle;
import dev.thalweg.dds.internal.Listeners;
import dev.thalweg.platform.Failure;
import dev.thalweg.platform.Outcome;
import java.util.HashSet;
import java.util.Set;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** Counts the uploads of a document that have not ended. */
public final class RunningUploads {
    /** Receive each new result of {@link #any}. */
    public final Listeners<Boolean> listeners = new Listeners<>();
    /** The key of why an upload has failed since the last one began, or null. */
    public @Nullable String refusal;
    private final Set<Outcome<Handle>> running = new HashSet<>();
    private boolean reported;

    public boolean any() {
        return !running.isEmpty();
    }

    public void run(Consumer<Outcome<Handle>> upload, Outcome<Handle> outcome) {
        running.add(outcome);
        refusal = null;
        try {
            upload.accept(new Outcome<>() {
                @Override
                public void succeeded(Handle handle) {
                    outcome.succeeded(handle);
                    ended(outcome);
                }

                @Override
                public void failed(Failure failure) {
                    refusal = failure.key();
                    outcome.failed(failure);
                    ended(outcome);
                }
            });
        } catch (RuntimeException e) {
            ended(outcome);
            throw e;
        }
        report();
    }

    private void ended(Outcome<Handle> outcome) {
        running.remove(outcome);
        report();
    }

    private void report() {
        if (any() != reported) {
            reported = any();
            listeners.tell(reported);
        }
    }
}
