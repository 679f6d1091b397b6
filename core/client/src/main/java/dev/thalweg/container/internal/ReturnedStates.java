package dev.thalweg.container.internal;

import dev.thalweg.container.Container;
import dev.thalweg.container.ReturnedWork;
import dev.thalweg.container.UnsentEdit;
import dev.thalweg.container.internal.edits.Channel;
import dev.thalweg.container.internal.edits.PendingOp;
import dev.thalweg.container.internal.edits.ReturnReasons;
import dev.thalweg.container.internal.edits.UnsentEdits;
import dev.thalweg.container.internal.work.LaterValues;
import dev.thalweg.container.internal.work.ReturnedState;
import dev.thalweg.container.internal.work.StoredCopy;
import dev.thalweg.container.internal.work.WorkStore;
import dev.thalweg.dds.Listener;
import dev.thalweg.dds.internal.EarlierView;
import dev.thalweg.dds.internal.Listeners;
import dev.thalweg.json.JsonValue;
import dev.thalweg.json.ProtocolException;
import dev.thalweg.platform.Failure;
import dev.thalweg.platform.Subscription;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.BiFunction;
import java.util.function.IntFunction;
import org.jspecify.annotations.Nullable;

/**
 * The list of a document's returned work, whether a store, a tab or only this program keeps it. All listeners are views of it.
 * Containers that replace each other share it.
 */
/* It is not final, so that TeaVM can omit it from programs that never create it. */
public class ReturnedStates {
    /** How many states wait for the first listener without a store. Each has a copy of the document. */
    private static final int MAX_WAITING = 20;

    /** Is run after each change. If it is set, a state that the listener has received stays until it is dismissed. */
    public @Nullable Runnable keeping;
    /** Returns the closed container of a state, or else the one in which it has returned. */
    public BiFunction<StoredCopy, ContainerRuntime, Container> documents = ReturnedStates::replay;
    /** Receives the work for which the application has neither a listener nor a watcher. */
    public @Nullable Listener<? super ReturnedWork<Container>> fallback;
    /** Returns the {@link ReturnedState#history} of the state at a sequence number. */
    public IntFunction<@Nullable StoredCopy> history = sequenceNumber -> null;
    /** Whether it has ever had a watcher. */
    public boolean watched;

    private final StoredCopy holder;
    private final Map<ReturnedState, ReturnedPiece> pieces = new HashMap<>();
    private final Listeners<List<ReturnedWork<Container>>> watchers = new Listeners<>();
    private final LaterValues laterValues = new LaterValues();
    private ContainerRuntime container;
    private @Nullable Listener<? super ReturnedWork<Container>> listener;
    /* The state that takes the edits which a container without a store cannot send, until it is delivered. */
    private @Nullable ReturnedState filling;
    /* What a store on the device has for the listeners of unsent edits. It is none of the states. */
    private @Nullable ReturnedState stored;
    /* What the watchers have received last, and whether they are receiving it. */
    private List<ReturnedWork<Container>> listed = List.of();
    private boolean telling;
    private @Nullable Failure unreceived;

    /** @param holder has the states, also those that a store adds to it */
    public ReturnedStates(ContainerRuntime container, StoredCopy holder) {
        this.container = container;
        this.holder = holder;
        continueIn(container);
    }

    /** Returns all states, oldest first, including the one that still collects its edits. */
    public List<ReturnedState> states() {
        return holder.returned;
    }

    ContainerRuntime container() {
        return container;
    }

    /** Called with a container that replaces the present one. */
    public void continueIn(ContainerRuntime next) {
        container = next;
        filling = null;
        next.returned = this;
        next.submissions.describeEdits();
    }

    /** Called when the document was loaded from the service again, because that may have erased or replaced a user. */
    public void forgetUsers() {
        for (ReturnedState state : states()) {
            List<UnsentEdit> edits = new ArrayList<>();
            state.edits.forEach(edit -> edits.add(UnsentEdits.withoutUsers(edit, edit.labels())));
            state.edits = edits;
        }
        deliverSoon();
    }

    /** Sets the only listener. It also receives what a store has given to the previous one. */
    public void listen(Listener<? super ReturnedWork<Container>> next) {
        listener = next;
        listening(container.store.isOnDevice());
    }

    /** Notes that the listener has received work. Without a store or a watcher, it need not dismiss that, so no tab keeps it. */
    public void received(ReturnedWork<Container> work) {
        if (!watched && !container.store.isOnDevice()) {
            work.dismiss();
        }
    }

    public Subscription watch(Listener<? super List<ReturnedWork<Container>>> watcher) {
        watched = true;
        listening(false);
        tell(watcher, listed);
        return watchers.add(all -> tell(watcher, all));
    }

    /** Called when the work gets a listener. With {@code again}, that includes what was received before. */
    public void listening(boolean again) {
        pieces.values().forEach(piece -> piece.told &= !again);
        holder.listening = true;
        unreceived = null;
        deliver();
        if (!states().isEmpty()) {
            changed();
        }
    }

    public boolean hasListener() {
        return listener != null || watched;
    }

    /** Returns why an edit is missing of which only a listener could tell, once. */
    public @Nullable Failure takeUnreceived() {
        Failure failure = unreceived;
        unreceived = null;
        return failure;
    }

    /** See {@link WorkStore#capture}. */
    ReturnedState capture(ContainerRuntime origin, Map<Channel, EarlierView> before) {
        boolean present = before.isEmpty() || new ArrayList<>(before.values()).contains(null);
        StoredCopy leading = history.apply(origin.sequenceNumber() - (present ? 0 : 1));
        ReturnedState state = new ReturnedState(PresentState.of(origin, before));
        state.history = leading;
        return state;
    }

    /** Lists edits that a container without a store cannot send. In a tab, they wait for the first watcher. */
    void addUnsent(ContainerRuntime origin, List<UnsentEdit> edits) {
        if (watched || keeping != null) {
            ReturnedState state = filling == null ? ReturnedState.of(List.of()) : filling;
            filling = state;
            state.unsent = true;
            for (UnsentEdit edit : edits) {
                if (!UnsentEdits.isUpgrade(edit)) {
                    state.add(edit);
                }
            }
            offer(origin, state);
        }
    }

    /** Lists the unsent edits of a store on the device. Those that are dismissed leave the state. */
    public void setStored(@Nullable ReturnedState state) {
        stored = state;
    }

    public void began(ReturnedState state) {
        holder.addReturned(state);
        changed();
    }

    /** Offers a state of a container without a store, whose edits are complete. */
    void ended(ContainerRuntime origin, ReturnedState state) {
        for (UnsentEdit edit : state.edits) {
            if (!hasListener() && ReturnReasons.is(ReturnReasons.PLACE_DELETED, edit)) {
                unreceived = Failure.permanent(409, "the edit had no effect: " + edit.reason());
            }
        }
        offer(origin, state);
    }

    /** Does the same without a failure for {@link #takeUnreceived}. */
    public void offer(ContainerRuntime origin, ReturnedState state) {
        holder.removeReturned(state);
        if (!state.edits.isEmpty()) {
            holder.addReturned(state);
            pieces.put(state, new ReturnedPiece(this, state, origin));
            if (!hasListener() && pieces.size() > MAX_WAITING) {
                remove(states().get(0));
            }
        }
        deliverSoon();
    }

    /** Called before an edit is acknowledged. */
    void saving(PendingOp.Edit edit) {
        if (laterValues.settle(states(), edit, container.submissions.ids)) {
            deliverSoon();
        }
    }

    /**
     * Takes some edits out of a container's items, because their author has answered for them.
     *
     * @param ids as a JSON array
     */
    public static void settle(ContainerRuntime container, String ids) {
        ReturnedStates list = Objects.requireNonNull(container.returned);
        for (ReturnedState state : list.states()) {
            List<UnsentEdit> edits = new ArrayList<>();
            state.edits.forEach(edit -> edits.add(!ids.contains("\"" + edit.id() + "\"") ? edit
                    : UnsentEdits.with(edit, List.of(), edit.labels().with(UnsentEdits.SETTLED, JsonValue.of(true)))));
            if (!edits.equals(state.edits)) {
                list.replace(state, edits);
            }
        }
    }

    /** Gives a state other edits. A page may dismiss many items in one turn. */
    void replace(ReturnedState state, List<UnsentEdit> edits) {
        state.edits = edits;
        if (edits.isEmpty()) {
            remove(state);
        }
        changed();
        container.services.timers().afterTurn(this::deliver);
    }

    void dismiss(ReturnedState state) {
        if (state == stored || states().contains(state)) {
            state.edits = state == stored ? List.of() : state.edits;
            remove(state);
            changed();
            deliver();
        }
    }

    private void remove(ReturnedState state) {
        holder.removeReturned(state);
        pieces.remove(state);
        stored = state == stored ? null : stored;
    }

    /* A run can end in the middle of a withdrawal, when a listener must not edit. */
    private void deliverSoon() {
        changed();
        container.services.timers().schedule(0, this::deliver);
    }

    /** Passes the complete states to the watchers, and the new ones to the listener. */
    public void deliver() {
        Listener<? super ReturnedWork<Container>> receiver = hasListener() ? listener : fallback;
        if (receiver == null && !watched) {
            return;
        }
        List<ReturnedWork<Container>> all = new ArrayList<>();
        List<ReturnedWork<Container>> fresh = new ArrayList<>();
        List<ReturnedState> states = new ArrayList<>(states());
        if (stored != null) {
            states.add(stored);
        }
        filling = null;
        for (ReturnedState state : states) {
            if (!container.returns.isOpen(state) && (watched || !state.unsent)) {
                ReturnedPiece piece = pieces.computeIfAbsent(state,
                        absent -> new ReturnedPiece(this, state, container));
                ReturnedWork<Container> work = piece.work();
                if (!piece.told && receiver != null && !state.unsent) {
                    piece.told = true;
                    fresh.add(work);
                }
                if (work.items().isEmpty() || keeping == null && !watched) {
                    remove(state);
                    changed();
                } else {
                    all.add(work);
                }
            }
        }
        pieces.keySet().retainAll(states);
        if (!telling && !all.equals(listed)) {
            // A watcher can dismiss work. The others then receive both lists in their order.
            listed = all;
            telling = true;
            watchers.tell(List.copyOf(all));
            telling = false;
            deliver();
        }
        fresh.forEach(work -> tell(Objects.requireNonNull(receiver), work));
    }

    private <T> void tell(Listener<? super T> receiver, T value) {
        try {
            receiver.on(value);
        } catch (Throwable e) {
            container.events.failed(e);
        }
    }

    private static Container replay(StoredCopy state, ContainerRuntime origin) {
        try {
            return Replay.document(new Replay(origin.services.withTypes(origin.types), origin.documentId(),
                    origin.state.schema, state.upTo(state.end())), origin, List.of());
        } catch (ProtocolException e) {
            // It has no summary.
            return origin;
        }
    }

    private void changed() {
        holder.unsentReplacements++;
        if (keeping != null) {
            keeping.run();
        }
    }
}
