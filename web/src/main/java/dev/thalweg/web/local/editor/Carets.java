package dev.thalweg.web.local.editor;

import dev.thalweg.ephemeral.EphemeralEntry;
import dev.thalweg.ephemeral.EphemeralLimits;
import dev.thalweg.ephemeral.EphemeralState;
import dev.thalweg.ephemeral.EphemeralStore;
import dev.thalweg.json.JsonObject;
import dev.thalweg.json.JsonValue;
import dev.thalweg.json.ProtocolException;
import dev.thalweg.platform.Subscription;
import dev.thalweg.platform.Timers;
import java.util.Map;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/** The selections of all users, in an ephemeral store. Each expires unless its owner renews it. */
final class Carets {
    private static final String NAMESPACE = "caret";
    private static final double BEAT = 4_000;
    private static final double LIFETIME = 15_000;

    private final Timers timers;
    private final TextReplica.Transport transport;
    private final Runnable changed;
    private final EphemeralStore store;
    private @Nullable Subscription beat;
    private JsonValue selection = JsonObject.EMPTY;

    /** @param changed called when carets expired */
    Carets(String agent, Timers timers, TextReplica.Transport transport, Runnable changed) {
        this.timers = timers;
        this.transport = transport;
        this.changed = changed;
        store = new EphemeralStore(agent, EphemeralLimits.DEFAULT.withLifetime(LIFETIME));
    }

    private String agent() {
        return store.peer();
    }

    /** Returns the store, to be synchronized through the service. */
    EphemeralStore store() {
        return store;
    }

    EphemeralState state() {
        return store.state();
    }

    /**
     * Sets the user's selection.
     *
     * @param online whether to send it
     */
    void select(JsonValue value, boolean online) {
        selection = value;
        if (online) {
            publish();
        }
    }

    /** Sends the selection now and then at regular intervals. */
    void publish() {
        cancel();
        broadcast(store.set(NAMESPACE, agent(), selection, timers.now()));
        beat = timers.schedule(BEAT, () -> {
            if (!store.advance(timers.now()).isEmpty()) {
                changed.run();
            }
            publish();
        });
    }

    private void cancel() {
        Subscription pending = beat;
        beat = null;
        if (pending != null) {
            pending.cancel();
        }
    }

    /** Removes this replica's caret and notifies the others. */
    void leave() {
        cancel();
        EphemeralEntry gone = store.remove(NAMESPACE, agent(), timers.now());
        if (gone != null) {
            broadcast(gone);
        }
    }

    private void broadcast(EphemeralEntry entry) {
        EphemeralState only = new EphemeralState(Map.of(NAMESPACE, Map.of(agent(), entry)), Map.of());
        transport.send(Message.presence(agent(), only));
        transport.present(NAMESPACE, agent(), entry);
    }

    /**
     * Merges the carets of other replicas.
     *
     * @return whether anything changed
     */
    boolean merge(EphemeralState state) throws ProtocolException {
        boolean over = !store.advance(timers.now()).isEmpty();
        return !store.merge(state).changes().isEmpty() || over;
    }

    /** Returns the number of other replicas whose carets have not expired. */
    int others() {
        Map<String, EphemeralEntry> all = store.getAll(NAMESPACE);
        return all.size() - (all.containsKey(agent()) ? 1 : 0);
    }

    /** Returns the selections of other replicas by agent. */
    Map<String, JsonValue> selections() {
        Map<String, JsonValue> selections = new TreeMap<>();
        store.getAll(NAMESPACE).forEach((agent, entry) -> {
            JsonValue value = entry.value();
            if (!agent.equals(agent()) && value != null) {
                selections.put(agent, value);
            }
        });
        return selections;
    }
}
