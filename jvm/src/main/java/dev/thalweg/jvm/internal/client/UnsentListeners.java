package dev.thalweg.jvm.internal.client;

import dev.thalweg.container.UnsentEdit;
import dev.thalweg.container.UnsentWork;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** A document's two listeners for edits that cannot be sent, and what waits for them without a store. */
final class UnsentListeners<T> {
    @Nullable
    Consumer<? super UnsentEdit> ofEdits;
    @Nullable
    Consumer<? super UnsentWork<T>> ofWork;
    private final List<UnsentEdit> edits = new ArrayList<>();
    private final List<UnsentWork<T>> work = new ArrayList<>();

    /** Adds edits with the value in which they were made, and returns whether there is a listener. */
    boolean add(T previous, List<UnsentEdit> unsent) {
        edits.addAll(unsent);
        work.add(new UnsentWork<>(previous, unsent));
        return ofEdits != null || ofWork != null;
    }

    /** Notifies the listeners. The edits go on waiting for theirs, but the values are not kept. */
    void deliver() {
        List<UnsentWork<T>> values = List.copyOf(work);
        work.clear();
        if (ofWork != null) {
            values.forEach(ofWork);
        }
        Consumer<? super UnsentEdit> listener = ofEdits;
        if (listener != null) {
            List<UnsentEdit> due = List.copyOf(edits);
            edits.clear();
            due.forEach(listener);
        }
    }
}
