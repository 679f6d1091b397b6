package dev.thalweg.web.module.internal;

import dev.thalweg.container.ConnectionState;
import dev.thalweg.container.Container;
import dev.thalweg.container.ContainerEvent;
import dev.thalweg.platform.Subscription;
import dev.thalweg.web.module.internal.store.JsStore;
import org.jspecify.annotations.Nullable;

/** Tells a client, in JavaScript or in Java, whether one of its containers has unsent work, and when that connects. */
public abstract class WorkFollower {
    /** Whether the page has work for the document beside its edits, such as a typed value. */
    boolean unsaved;

    private final ClientUser user;
    private final Container container;
    private final RunningUploads uploads;
    /* Whether the document has had a connection, or has failed to get one. */
    private boolean reconnects;

    protected WorkFollower(ClientUser user, Container container, RunningUploads uploads) {
        this.user = user;
        this.container = container;
        this.uploads = uploads;
        reconnects = container.connectionState() == ConnectionState.CONNECTED;
    }

    public final void start() {
        Subscription _ = container.subscribe(event -> {
            if (event instanceof ContainerEvent.Dirty || event instanceof ContainerEvent.Saved
                    || event instanceof ContainerEvent.Closed || event instanceof ContainerEvent.Attached) {
                report();
            } else if (event instanceof ContainerEvent.ReconnectScheduled) {
                reconnects = true;
            } else if (event instanceof ContainerEvent.ConnectionChanged change
                    && change.state() == ConnectionState.CONNECTED) {
                connected(reconnects);
                reconnects = true;
            }
        });
        Subscription unusedAsWell = uploads.listeners.add(uploading -> report());
        report();
    }

    /** @param again whether the document has had a connection before, or has failed to get one */
    protected abstract void connected(boolean again);

    void report() {
        user.setWorking(this, container.documentId(),
                !container.disposed() && (container.dirty() || uploads.any() || unsaved));
    }

    /**
     * Returns whether there are edits or uploads that would end with the page.
     *
     * @param refusals how many of the container's unsent edits have been reported
     */
    public static boolean isAtRisk(Container container, @Nullable JsStore store, RunningUploads uploads, int refusals) {
        return uploads.any() || (store == null || store.isFailing()) && hasPendingEdits(container, refusals);
    }

    static boolean hasPendingEdits(Container container, int refusals) {
        return container.dirty() && container.unsentEdits().size() > refusals;
    }
}
