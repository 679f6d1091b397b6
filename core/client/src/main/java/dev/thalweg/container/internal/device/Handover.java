package dev.thalweg.container.internal.device;

import dev.thalweg.container.Container;
import dev.thalweg.container.UnsentEdit;
import dev.thalweg.container.UnsentWork;
import dev.thalweg.container.internal.ContainerRuntime;
import dev.thalweg.container.internal.Replay;
import dev.thalweg.container.internal.ReturnedStates;
import dev.thalweg.container.internal.StoredBlobs;
import dev.thalweg.container.internal.edits.ReturnReasons;
import dev.thalweg.container.internal.edits.UnsentEdits;
import dev.thalweg.container.internal.work.ReturnedState;
import dev.thalweg.container.internal.work.StoredCopy;
import dev.thalweg.json.JsonObject;
import dev.thalweg.json.JsonValue;
import dev.thalweg.platform.Failure;
import dev.thalweg.platform.Outcome;
import dev.thalweg.replication.internal.DeviceStore;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.BiConsumer;
import org.jspecify.annotations.Nullable;

/**
 * Gives the application the edits of a {@link StoredContainer} that cannot be sent, and the documents that contained
 * them. They stay in the copy until every listener has reported success.
 */
final class Handover {
    private static final int FORBIDDEN = 403;
    private static final int NOT_FOUND = 404;

    private final StoredContainer owner;
    private final StoredCopy copy;
    private @Nullable BiConsumer<UnsentEdit, Outcome<Boolean>> editListener;
    private @Nullable BiConsumer<UnsentWork<Container>, Outcome<Boolean>> workListener;
    final ReturnedStates returned;
    /* While there is no listener: the edits as the list of returned work has them, and those of the copy with their ids there. */
    private ReturnedState listed = ReturnedState.of(List.of());
    private final Map<String, UnsentEdit> originals = new LinkedHashMap<>();
    private boolean delivering;
    /* Whether a listener has failed. The rest is delivered at the next opening, or when a listener is set. */
    private boolean suspended;
    /* Why the service no longer lets this user open the document, or null. */
    private @Nullable Failure refusal;

    Handover(StoredContainer owner, ContainerRuntime container) {
        this.owner = owner;
        copy = owner.copy;
        returned = new ReturnedStates(container, copy);
        returned.documents = (state, origin) -> document(state);
        returned.keeping = () -> {
            if (!owner.isReleased()) {
                removeDismissed();
                owner.writer.changed(true);
            }
        };
    }

    void onEdit(BiConsumer<UnsentEdit, Outcome<Boolean>> listener) {
        editListener = listener;
        suspended = false;
        deliver();
    }

    void onWork(BiConsumer<UnsentWork<Container>, Outcome<Boolean>> listener) {
        workListener = listener;
        suspended = false;
        returned.fallback = work -> call(listener, new UnsentWork<>(work.document(), work.edits()),
                Outcome.then(Outcome.ignored(), received -> work.dismiss()));
        returned.listening(!returned.hasListener());
        deliver();
    }

    /** Lists the edits as returned work. They stay in the copy, so a listener that is set later still receives them. */
    void list() {
        List<UnsentEdit> waiting = editListener != null || workListener != null ? List.of() : due();
        if (waiting.equals(new ArrayList<>(originals.values()))) {
            return;
        }
        originals.clear();
        listed = new ReturnedState(copy.kept.isEmpty() ? copy : copy.kept.get(copy.kept.size() - 1));
        listed.unsent = true;
        for (UnsentEdit edit : waiting) {
            String id = edit.id().isEmpty() || originals.containsKey(edit.id())
                    ? owner.container().submissions.ids.next()
                    : edit.id();
            // Without a key, a page would show a sentence for developers.
            JsonObject labels = edit.labels().has("key") ? edit.labels() : ReturnReasons.unsendable("").labels();
            originals.put(id, edit);
            listed.add(UnsentEdits.withoutUsers(edit, labels.with("id", JsonValue.of(id))));
        }
        returned.setStored(waiting.isEmpty() ? null : listed);
    }

    private void removeDismissed() {
        if (listed.edits.size() < originals.size()) {
            Map<String, UnsentEdit> dismissed = new LinkedHashMap<>(originals);
            listed.edits.forEach(edit -> dismissed.remove(edit.id()));
            dismissed.forEach((id, edit) -> originals.remove(id));
            if (copy.removeUnsent(new ArrayList<>(dismissed.values())) && due().isEmpty()) {
                copy.forget(copy.kept);
            }
        }
    }

    private List<UnsentEdit> due() {
        List<UnsentEdit> due = new ArrayList<>(copy.unsent);
        due.removeIf(StoredBlobs::isDeferred);
        return due;
    }

    /** Notes why the container was closed. Only a deleted document and withdrawn access make its edits unsendable. */
    void closed(Failure failure) {
        if (!failure.retryable() && (failure.code() == FORBIDDEN || failure.code() == NOT_FOUND)) {
            refusal = failure;
        }
    }

    boolean isRefused() {
        return refusal != null;
    }

    boolean isDelivering() {
        return delivering;
    }

    /** Calls the listeners if there is something for them. */
    void deliver() {
        list();
        returned.deliver();
        if (delivering) {
            return;
        }
        boolean listening = !suspended && (editListener != null || workListener != null);
        Failure refused = refusal;
        // Without a listener the edits remain pending, and are sent if the document can be opened again.
        if (refused != null && listening) {
            giveUp(refused.message());
        }
        List<UnsentEdit> due = due();
        if (due.isEmpty() && copy.batches.isEmpty()) {
            // The withheld edits for which they were kept have turned out to be sequenced.
            copy.forget(copy.kept);
        }
        if (due.isEmpty() || !listening) {
            return;
        }
        delivering = true;
        List<StoredCopy> kept = copy.kept;
        List<UnsentEdit> received = new ArrayList<>();
        Outcome<Boolean> done = DeviceStore.always(() -> {
            delivering = false;
            suspended = received.size() < due.size();
            copy.removeUnsent(received);
            if (!suspended) {
                copy.forget(kept);
            }
            owner.writer.changed(true);
        });
        deliverWork(kept, due, Outcome.then(done, shown -> DeviceStore.inTurn(due, (edit, next) -> call(editListener,
                edit, Outcome.then(next, taken -> {
                    received.add(edit);
                    next.succeeded(true);
                })), done)));
    }

    private void giveUp(String reason) {
        StoredBlobs.giveUp(copy);
        if (copy.batches.isEmpty()) {
            return;
        }
        List<UnsentEdit> edits = owner.container().returns.pendingEdits(reason);
        copy.keep(copy.upTo(copy.end()));
        copy.addUnsent(edits);
        copy.replaceBatches(new ArrayList<>());
    }

    private void deliverWork(List<StoredCopy> kept, List<UnsentEdit> edits, Outcome<Boolean> outcome) {
        if (workListener == null) {
            outcome.succeeded(true);
            return;
        }
        DeviceStore.inTurn(kept.isEmpty() ? List.of(copy) : kept,
                (state, next) -> call(workListener, new UnsentWork<>(document(state), edits), next), outcome);
    }

    /* Returns a closed container with the state of a copy. If that is damaged, the current one is all there is. */
    private ContainerRuntime document(StoredCopy state) {
        Replay replay = state.base == null ? null : owner.opening.replay(state.upTo(state.end()));
        return Replay.document(replay, owner.container(), copy.unsent);
    }

    private <T> void call(@Nullable BiConsumer<T, Outcome<Boolean>> listener, T value, Outcome<Boolean> outcome) {
        if (listener == null) {
            outcome.succeeded(true);
            return;
        }
        try {
            listener.accept(value, outcome);
        } catch (Throwable e) {
            owner.container().events.failed(e);
            outcome.failed(Failure.permanent(0, "the listener has failed"));
        }
    }
}
