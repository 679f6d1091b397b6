package dev.thalweg.web.module.internal;

import dev.thalweg.container.AttachState;
import dev.thalweg.container.Container;
import dev.thalweg.container.ContainerEvent;
import dev.thalweg.container.internal.ContainerRuntime;
import dev.thalweg.platform.Failure;
import dev.thalweg.platform.Outcome;
import dev.thalweg.platform.Subscription;
import dev.thalweg.web.module.internal.store.JsStore;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.teavm.jso.JSObject;

/** Gives the edits that a document cannot send back to the application, and knows whether closing it would lose any. */
final class UnsentWork {
    private static final int GONE = 410;

    /** A container passes them on to the one that replaces it. */
    JsUnsentEdits listeners = new JsUnsentEdits();
    /** Whether a caller has learned that the pending edits cannot be sent. */
    boolean pendingTold;
    private final JsContainer document;
    private final Container container;
    /* How many of the container's unsent edits were reported while it was open. */
    private int refusals;

    UnsentWork(JsContainer document, Container container) {
        this.document = document;
        this.container = container;
        Subscription unusedRejections = container.onRejectedEdit(edit -> {
            document.writes.rejected(edit);
            listeners.rejected(edit);
        });
        Subscription unusedDeferrals = container.onDeferredEdit(edit -> listeners.deferred(edit));
        Subscription unusedRefusals = container.onEditRefused(edit -> {
            if (document.store == null) {
                refusals++;
                listeners.add(List.of(edit), 0, false);
            }
        });
    }

    /** Handles an event of the container. */
    void on(ContainerEvent event) {
        if (event instanceof ContainerEvent.Closed closed) {
            if (document.store == null && !document.left) {
                boolean returned = closed.failure().code() == GONE && listeners.returned.isFollowed();
                listeners.add(container.unsentEdits(), refusals, returned);
            }
        } else if (event instanceof ContainerEvent.Saved) {
            pendingTold = false;
        } else if (event instanceof ContainerEvent.ReconnectScheduled retry && retry.reason().code() == GONE) {
            JsStore.warn("document " + container.documentId()
                    + " cannot be loaded again; it keeps its edits and goes on trying: " + retry.reason().message());
        }
    }

    /** Returns why closing a document without a store loses edits of which the application has not learned, or null. */
    @Nullable
    Failure loss() {
        if (container.attachState() != AttachState.ATTACHED) {
            return null;
        }
        // The pending edits of a container that an error has closed are among the unsent edits.
        if (!pendingTold && (listeners.isUntold()
                || !container.disposed() && WorkFollower.hasPendingEdits(container, refusals))) {
            return Failure.permanent(0, "document " + container.documentId()
                    + " was closed with edits that the service has not acknowledged");
        }
        Failure rejection = listeners.returned.isFollowed() ? null : listeners.rejections.takeUnreceived();
        return rejection != null ? rejection : ContainerRuntime.of(container).takeUnreceivedWork();
    }

    /** Returns whether there are edits or uploads that would end with the page. */
    boolean isAtRisk() {
        return WorkFollower.isAtRisk(container, document.store, document.uploads, refusals);
    }

    void onUnsentEdit(JSObject listener) {
        if (document.store == null) {
            listeners.listen(listener);
        } else {
            document.store.onUnsentEdit(listener);
        }
    }

    /** Discards the work in the store, or the pending edits of a locked document without one. */
    void discard(Outcome<Boolean> done) {
        if (document.store == null && container.locked()) {
            container.discardPending();
            done.succeeded(true);
        } else {
            JsStore.require(document.store).discardPending(done);
        }
    }
}
