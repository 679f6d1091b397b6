package dev.thalweg.container.internal.inbound;

import dev.thalweg.container.ConnectionState;
import dev.thalweg.container.internal.connection.Connection;
import dev.thalweg.container.internal.connection.ContainerState;
import dev.thalweg.container.internal.connection.DelayedTasks;
import dev.thalweg.container.internal.edits.Submissions;
import dev.thalweg.platform.Failure;
import dev.thalweg.protocol.SequencedMessage;
import dev.thalweg.protocol.internal.Reload;

/** Replaces a container that was loaded before the service has changed content in the history. */
/* It first sends its pending edits, because those with positions cannot be moved to a state that differs. */
public final class Reloading {
    private final Connection connection;
    private final ContainerState state;
    private final DelayedTasks tasks;
    private final Submissions submissions;
    private boolean required;
    private boolean due;

    public Reloading(Connection connection, ContainerState state, DelayedTasks tasks, Submissions submissions) {
        this.connection = connection;
        this.state = state;
        this.tasks = tasks;
        this.submissions = submissions;
    }

    /** Called for each noop. A container that is being loaded reads the changed history. */
    void noop(SequencedMessage message) {
        if (!connection.loading()) {
            required |= Reload.is(message, Reload.REQUIRED);
            due |= required || Reload.is(message, Reload.OPTIONAL);
        }
    }

    /** Called when a message has been processed, and when a connection has caught up. */
    void proceed() {
        if (due && connection.state() == ConnectionState.CONNECTED && !state.draft && submissions.count() == 0
                && (required || state.replace != null)) {
            due = false;
            tasks.afterMessage(() -> connection.unreadable(
                    Failure.permanent(Connection.GONE, "content was erased or replaced: load the document again")));
        }
    }
}
