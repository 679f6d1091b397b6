package dev.thalweg.container.internal;

import dev.thalweg.container.ConnectionState;
import dev.thalweg.platform.Failure;
import dev.thalweg.protocol.SequencedMessage;
import dev.thalweg.protocol.internal.Reload;

/** Replaces a container that was loaded before the service has changed content in the history. */
/* It first sends its pending edits, because those with positions cannot be moved to a state that differs. */
final class Reloading {
    private final ContainerRuntime container;
    private boolean required;
    private boolean due;

    Reloading(ContainerRuntime container) {
        this.container = container;
    }

    /** Called for each noop. A container that is being loaded reads the changed history. */
    void noop(SequencedMessage message) {
        if (container.connection.loading == null) {
            required |= Reload.is(message, Reload.REQUIRED);
            due |= required || Reload.is(message, Reload.OPTIONAL);
        }
    }

    /** Called when a message has been processed, and when a connection has caught up. */
    void proceed() {
        if (due && container.connectionState() == ConnectionState.CONNECTED && !container.draft && !container.dirty()
                && (required || container.replace != null)) {
            due = false;
            container.inbound.afterMessage(() -> container.connection.unreadable(
                    Failure.permanent(Connection.GONE, "content was erased or replaced: load the document again")));
        }
    }
}
