package dev.thalweg.sync.internal;

import dev.thalweg.ephemeral.EphemeralStore;
import dev.thalweg.json.JsonValue;
import dev.thalweg.platform.Failure;
import dev.thalweg.platform.Outcome;
import dev.thalweg.sync.SyncClient;
import dev.thalweg.sync.SyncSession;
import java.util.function.Function;
import java.util.function.IntSupplier;
import org.jspecify.annotations.Nullable;

/**
 * Exchanges the events and the presence of an {@link OpenDocument} with other replicas. The methods mean the same as
 * those of {@link SyncSession}, which {@link ServiceLink} uses.
 */
public interface Link {
    /** Creates links. */
    interface Transport {
        /** Returns a link that is not started, and does not call its listener before. */
        <C> Link link(Replica<C> replica, EphemeralStore presence, SyncSession.Listener<C> listener);
    }

    /** See {@link SyncSession#start}. */
    void start();

    /** See {@link SyncSession#stop}. */
    void stop();

    /** See {@link SyncSession#dispose}. */
    void dispose(Failure why);

    /** See {@link SyncSession#state}. */
    SyncSession.State state();

    /** See {@link SyncSession#allowsEdits}. */
    boolean allowsEdits();

    /** See {@link SyncSession#send}. */
    void send();

    /** See {@link SyncSession#whenSynced}. */
    void whenSynced(Outcome<SyncClient.SyncReport> outcome);

    /** See {@link SyncSession#acknowledgedEvents()}. */
    int acknowledgedEvents();

    /** See {@link SyncSession#checkService}. A store learns its service only through this check. */
    void checkService(Function<String, @Nullable Failure> check);

    /** See {@link SyncSession#pushUpTo}. */
    void pushUpTo(IntSupplier events);

    /** See {@link SyncSession#set}. */
    void set(String namespace, String key, JsonValue value);

    /** See {@link SyncSession#remove}. */
    void remove(String namespace, String key);
}
