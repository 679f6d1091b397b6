package dev.thalweg.container.internal;

import dev.thalweg.container.Container;
import dev.thalweg.container.ReturnedWork;
import dev.thalweg.container.UnsentEdit;
import dev.thalweg.container.internal.device.StoredCopy;
import dev.thalweg.dds.Listener;
import dev.thalweg.json.ProtocolException;
import dev.thalweg.platform.Failure;
import dev.thalweg.protocol.internal.Reasons;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** The returned work of a document without a store. It waits for a listener. Containers that replace each other share it. */
public final class ReturnedStates {
    /** How many states wait for the first listener. Each has a copy of the document. */
    private static final int MAX_WAITING = 20;

    /** Oldest first, including the one that still collects its edits. */
    public final List<StoredCopy> states = new ArrayList<>();
    /** Is run after each change. If it is set, a state that the listener has received stays until it is dismissed. */
    public @Nullable Runnable keeping;

    /* Tasks that pass the complete states to the listener. */
    private final List<Runnable> waiting = new ArrayList<>();
    private @Nullable Listener<? super ReturnedWork<Container>> listener;
    private @Nullable Failure unreceived;

    void listen(Listener<? super ReturnedWork<Container>> next) {
        listener = next;
        unreceived = null;
        deliver();
        changed();
    }

    public boolean hasListener() {
        return listener != null;
    }

    /** Returns why an edit is missing of which only the listener could tell, once. */
    @Nullable
    Failure takeUnreceived() {
        Failure failure = unreceived;
        unreceived = null;
        return failure;
    }

    public void began(StoredCopy state) {
        states.add(state);
        changed();
    }

    /** Offers a state of a container whose edits are complete. */
    void ended(ContainerRuntime container, StoredCopy state) {
        for (UnsentEdit edit : state.unsent) {
            if (listener == null && edit.reason().equals(Reasons.placeDeleted())) {
                unreceived = Failure.permanent(409, "the edit had no effect: " + edit.reason());
            }
        }
        offer(container, state);
    }

    /** Does the same without a failure for {@link #takeUnreceived}. */
    public void offer(ContainerRuntime container, StoredCopy state) {
        states.remove(state);
        if (!state.unsent.isEmpty()) {
            states.add(state);
            waiting.add(() -> tell(container, state));
            if (listener == null && waiting.size() > MAX_WAITING) {
                waiting.remove(0);
                states.remove(0);
            }
            // A run can end in the middle of a withdrawal, when the listener must not edit.
            container.services.timers().schedule(0, this::deliver);
        }
        changed();
    }

    private void deliver() {
        while (listener != null && !waiting.isEmpty()) {
            waiting.remove(0).run();
        }
    }

    private void tell(ContainerRuntime container, StoredCopy state) {
        Listener<? super ReturnedWork<Container>> told = listener;
        if (keeping == null) {
            states.remove(state);
        }
        try {
            if (told != null) {
                told.on(new ReturnedWork<>(Returns.document(replay(container, state), container, List.of()),
                        state.unsent, () -> dismiss(state)));
            }
        } catch (Throwable e) {
            container.events.failed(e);
        }
    }

    private void dismiss(StoredCopy state) {
        if (keeping != null && states.remove(state)) {
            changed();
        }
    }

    private static @Nullable Replay replay(ContainerRuntime container, StoredCopy state) {
        try {
            return new Replay(container.services.withTypes(container.types), container.documentId(), container.schema,
                    state.upTo(state.end()));
        } catch (ProtocolException e) {
            // It has no summary.
            return null;
        }
    }

    private void changed() {
        if (keeping != null) {
            keeping.run();
        }
    }
}
