package dev.thalweg.container.internal.edits;

import dev.thalweg.container.internal.connection.Connection;
import dev.thalweg.container.internal.connection.ContainerState;
import dev.thalweg.container.internal.connection.DelayedTasks;
import dev.thalweg.container.internal.connection.DeltaManager;
import dev.thalweg.container.internal.connection.Events;
import dev.thalweg.container.internal.connection.QuorumState;

/** The parts of a container that its channels use. A document can have many thousands of channels, so these share one object. */
public final class ChannelNeighbours {
    /** Is set once, when the layers above exist. */
    @SuppressWarnings("NullAway.Init")
    public ChannelWatcher watcher;
    public final RenamedComments comments = new RenamedComments();
    public final InitialObjects initial;
    public final Reachability handles;
    final Events events;
    final QuorumState quorum;
    final DeltaManager deltas;
    final Connection connection;
    final ContainerState state;
    final DelayedTasks tasks;
    final Submissions submissions;
    final DataStores stores;

    ChannelNeighbours(Events events, QuorumState quorum, DeltaManager deltas, Connection connection,
            ContainerState state, DelayedTasks tasks, Submissions submissions, DataStores stores) {
        this.events = events;
        this.quorum = quorum;
        this.deltas = deltas;
        this.connection = connection;
        this.state = state;
        this.tasks = tasks;
        this.submissions = submissions;
        this.stores = stores;
        initial = new InitialObjects(events, connection, state, tasks, stores);
        handles = new Reachability(deltas, stores, initial);
    }
}
