package dev.thalweg.sync.internal;

import dev.thalweg.ephemeral.EphemeralChange;
import dev.thalweg.ephemeral.EphemeralStore;
import dev.thalweg.platform.Failure;
import dev.thalweg.platform.Outcome;
import dev.thalweg.sync.SyncClient;
import dev.thalweg.sync.SyncSession;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * A local-first document that an application has open: connects its replica with its link and its store on the device.
 * The clients for Java and JavaScript both use it.
 *
 * <p>Not thread-safe.
 *
 * @param <C> the type of a change
 */
public final class OpenDocument<C> {
    private final Replica<C> replica;
    private final @Nullable StoredDocument<C> stored;
    private final Listener<C> listener;
    private final Link link;
    /* What the store remembers, until the link knows better. */
    private boolean storedReadOnly;
    private boolean reportedReadOnly;

    /**
     * Receives what happens in the link and in the store.
     *
     * @param <C> the type of a change
     */
    public interface Listener<C> extends SyncSession.Listener<C>, StoredDocument.Listener<C> {
        @Override
        void changed(C change);
    }

    /**
     * Creates a document. Call {@link #attachStore}, and then start the {@link #link}.
     *
     * @param stored has read the replica; null for a document in memory
     */
    public OpenDocument(Replica<C> replica, @Nullable StoredDocument<C> stored, EphemeralStore presence,
            Link.Transport transport, Listener<C> listener) {
        this.replica = replica;
        this.stored = stored;
        this.listener = listener;
        storedReadOnly = stored != null && stored.isReadOnly();
        reportedReadOnly = storedReadOnly;
        link = transport.link(replica, presence, new LinkEvents());
    }

    /** Starts to store edits, if there is a store. */
    public void attachStore() {
        if (stored != null) {
            stored.attach(link, listener);
        }
    }

    /** Returns the link. */
    public Link link() {
        return link;
    }

    /** Returns whether the document can be used before the link has fetched it. */
    public boolean isAvailable() {
        return stored != null && stored.isAvailable();
    }

    /** Returns whether the user may edit. Before the first exchange, that is the last value that the store has. */
    public boolean allowsEdits() {
        return !storedReadOnly && link.allowsEdits();
    }

    private void reportRights() {
        boolean readOnly = !allowsEdits();
        if (readOnly != reportedReadOnly) {
            reportedReadOnly = readOnly;
            if (stored != null) {
                stored.setReadOnly(readOnly);
            }
            listener.readOnlyChanged(readOnly);
        }
    }

    /** Returns whether there are edits that the other end of the link may lack. */
    public boolean isDirty() {
        return stored != null ? stored.isDirty()
                : replica.hasUnsignedEdits() || replica.acknowledged(link) < replica.size();
    }

    /** Stores and sends new events. */
    public void edited() {
        if (stored != null) {
            stored.changed();
        }
        link.send();
    }

    /** Waits until both ends of the link have the same events, and the store has them unless it fails. */
    public void whenSynced(Outcome<SyncClient.SyncReport> outcome) {
        if (stored != null) {
            stored.whenSynced(link, outcome);
        } else {
            whenSynced(replica, link, outcome);
        }
    }

    static void whenSynced(Replica<?> replica, Link link, Outcome<SyncClient.SyncReport> outcome) {
        replica.whenSigned(Outcome.then(outcome, signed -> link.whenSynced(Outcome.then(outcome,
                report -> replica.whenVerified(() -> outcome.succeeded(report))))));
    }

    private final class LinkEvents implements SyncSession.Listener<C> {
        @Override
        public void changed(C change) {
            if (stored != null) {
                stored.changed();
            }
            listener.changed(change);
        }

        @Override
        public void present(List<EphemeralChange> changes) {
            listener.present(changes);
        }

        @Override
        public void synced() {
            replica.exchanged(link);
            replica.whenVerified(() -> {
                if (stored != null) {
                    stored.exchanged();
                }
                storedReadOnly = false;
                try {
                    reportRights();
                } finally {
                    listener.synced();
                }
            });
        }

        @Override
        public void readOnlyChanged(boolean readOnly) {
            reportRights();
        }

        @Override
        public void failed(Failure failure) {
            if (stored != null) {
                stored.failed(failure);
            }
            listener.failed(failure);
        }

        @Override
        public void stateChanged(SyncSession.State state) {
            listener.stateChanged(state);
        }
    }
}
