package dev.thalweg.container.internal.connection;

import dev.thalweg.container.ContainerEvent;
import dev.thalweg.container.RejectedEdit;
import dev.thalweg.container.UnsentEdit;
import dev.thalweg.dds.Listener;
import dev.thalweg.dds.internal.Listeners;
import dev.thalweg.platform.Subscription;
import dev.thalweg.platform.Timers;
import dev.thalweg.platform.internal.Throwables;

/** The listeners of a container. Exceptions of listeners are reported as events and do not affect the container. */
public final class Events {
    public final Listeners<Boolean> readOnly = new Listeners<>();
    public final Listeners<UnsentEdit> refused = new Listeners<>();
    public final Listeners<RejectedEdit> rejected = new Listeners<>();
    private final Listeners<ContainerEvent> listeners = new Listeners<>();
    private final Timers timers;

    public Events(Timers timers) {
        this.timers = timers;
    }

    public Subscription add(Listener<? super ContainerEvent> listener) {
        return listeners.add(listener);
    }

    public void tell(ContainerEvent event) {
        try {
            listeners.tell(event);
        } catch (Throwable e) {
            failed(e);
        }
    }

    public void readOnlyChanged(boolean value) {
        try {
            readOnly.tell(value);
        } catch (Throwable e) {
            failed(e);
        }
    }

    public void refused(UnsentEdit edit) {
        try {
            refused.tell(edit);
        } catch (Throwable e) {
            failed(e);
        }
    }

    /** Reports an exception of a listener. The platform reports errors and checked exceptions, which have no event. */
    public void failed(Throwable failure) {
        if (!(failure instanceof RuntimeException unchecked)) {
            Throwables.rethrowLater(timers, failure);
            return;
        }
        try {
            listeners.tell(new ContainerEvent.ListenerFailed(unchecked));
        } catch (RuntimeException again) {
            // A listener has failed while it processed the failure. There is no other way to report it.
        } catch (Throwable again) {
            failed(again);
        }
    }
}
