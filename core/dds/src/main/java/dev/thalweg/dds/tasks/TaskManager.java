package dev.thalweg.dds.tasks;

import dev.thalweg.dds.ChannelType;
import dev.thalweg.dds.Listener;
import dev.thalweg.dds.SharedObject;
import dev.thalweg.dds.internal.Coordinating;
import dev.thalweg.dds.tasks.internal.TaskKernel;
import dev.thalweg.dds.tasks.internal.TaskOperation;
import dev.thalweg.dds.tasks.internal.TaskQueues;
import dev.thalweg.dds.tasks.internal.TaskSummary;
import dev.thalweg.platform.internal.ThrowableCollector;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * Assigns each task to one client at a time. The client that volunteers first gets the task, and the others wait in a
 * queue. A client that disconnects leaves all queues, and the next one gets its tasks when the service has sequenced
 * the leave. Operations are not applied optimistically: reads return the sequenced state only.
 *
 * <p>Compatible with Fluid's TaskManager. A task is identified by any string and does not have to be created.
 *
 * <p>Clients of Thalweg and Fluid stand in the same queues, so this class shares these surprising rules:
 * <ul>
 * <li>If a client both volunteers for a task and subscribes to it, it loses the subscription when the connection is
 *     lost, because the withdrawal of the volunteer ends both. If the subscription is newer, the client volunteers once
 *     more.
 * <li>A subscription does not volunteer again if its operation was sequenced on a connection that had already been
 *     lost. Call {@link #queued} after a reconnect to check.
 * <li>If a client is already in the queue, a new subscription sends nothing. It ends when an earlier abandonment or
 *     completion by this client is sequenced.
 * <li>While a client catches up after a reconnect, it receives the events {@code Assigned} and {@code Lost} of the lost
 *     connection, although {@link #assigned} returns false throughout. {@code Lost} is reported at the latest when the
 *     new connection is established.
 * </ul>
 *
 * <p>Fluid reports a task that is lost with the connection twice, and Thalweg reports it once. If an abandonment is
 * rolled back, the subscription ends in Fluid, and continues in Thalweg.
 */
public final class TaskManager extends SharedObject<TaskOperation, TaskEvent> implements Coordinating {
    /** The channel type. */
    public static final ChannelType<TaskManager> TYPE = ChannelType.of("https://graph.microsoft.com/types/task-manager",
            "0.1",
            (id, replica) -> new TaskManager(id, new TaskKernel(new TaskQueues())),
            (id, replica, summary) -> new TaskManager(id, new TaskKernel(TaskSummary.read(summary))));

    /*
     * This client's requests are volunteers, which receive one result, and subscriptions, which are permanent. They
     * share one sequence of numbers, because a disconnect affects all of them in the order in which they began.
     */
    private final TaskKernel kernel;
    private final Map<String, List<Volunteer>> volunteers = new HashMap<>();
    private int requests;
    private boolean connected;
    private boolean resubscribe;

    /** A request to be assigned to a task once. */
    private static final class Volunteer {
        final String task;
        final int number;
        final Listener<? super TaskOutcome> outcome;
        int ordinal;
        boolean completed;

        Volunteer(String task, int number, Listener<? super TaskOutcome> outcome) {
            this.task = task;
            this.number = number;
            this.outcome = outcome;
        }
    }

    private TaskManager(String id, TaskKernel kernel) {
        super(id, kernel);
        this.kernel = kernel;
    }

    @Override
    public ChannelType<TaskManager> type() {
        return TYPE;
    }

    /** Returns whether this client has a task. Always false while an attached document is disconnected. */
    public boolean assigned(String task) {
        return canVolunteer() && kernel.leads(task);
    }

    /**
     * Returns whether this client has a task or waits for it. Always false while an attached document is disconnected.
     */
    public boolean queued(String task) {
        return canVolunteer() && kernel.queued(task);
    }

    /** Returns whether this client volunteers for a task again after reconnects; see {@link #subscribe}. */
    public boolean subscribed(String task) {
        return kernel.subscribed(task);
    }

    /** Returns whether this client can volunteer now: it is connected, or the document is detached. */
    public boolean canVolunteer() {
        return connected || !attached();
    }

    /** Returns the assigned tasks in the order in which their queues were created. */
    public List<String> tasks() {
        return kernel.tasks();
    }

    /** Returns the client ids in a task's queue. The first one has the task. */
    public List<String> queue(String task) {
        return kernel.queue(task);
    }

    /**
     * Volunteers for a task once.
     *
     * @param outcome receives one result: {@code Assigned} when this client gets the task, immediately if it has it;
     *                {@code Completed} if another client completes the task first; {@code Abandoned} after
     *                {@link #abandon}; {@code Disconnected} immediately without a connection or when the connection is
     *                lost, but {@code Abandoned} if the operation had not been sequenced by then; {@code Aborted} if it
     *                is rolled back; {@code Unknown} if the channel is closed first
     * @throws IllegalStateException if the channel does not accept edits
     */
    public void volunteer(String task, Listener<? super TaskOutcome> outcome) {
        if (kernel.willBeQueued(task) && assigned(task)) {
            outcome.on(new TaskOutcome.Assigned());
        } else if (!attached()) {
            submit(new TaskOperation.Volunteer(task));
            outcome.on(new TaskOutcome.Assigned());
        } else if (!connected) {
            outcome.on(new TaskOutcome.Disconnected());
        } else {
            enqueue(new Volunteer(task, requests++, outcome));
        }
    }

    /**
     * Volunteers for a task, and again after each reconnect, until this client abandons the task or any client
     * completes it.
     *
     * @throws IllegalStateException if the channel does not accept edits
     */
    public void subscribe(String task) {
        if (kernel.subscribed(task)) {
            return;
        }
        boolean send = !kernel.willBeQueued(task);
        if (send) {
            submit(new TaskOperation.Volunteer(task));
        }
        kernel.subscribe(task, requests++, send && attached());
    }

    /**
     * Leaves a task's queue and cancels the subscription to the task. Does nothing if there is neither.
     *
     * @throws IllegalStateException if the channel does not accept edits
     */
    public void abandon(String task) {
        if (kernel.willBeQueued(task) || kernel.subscribed(task)) {
            submit(new TaskOperation.Abandon(task));
            completeVolunteers(task, 0, Integer.MAX_VALUE, new TaskOutcome.Abandoned());
        }
    }

    /**
     * Completes a task. All clients in its queue are notified.
     *
     * @throws IllegalStateException if the task is not assigned to this client, or if the channel does not accept edits
     */
    public void complete(String task) {
        if (!assigned(task)) {
            throw new IllegalStateException("task " + task + " is not assigned to this client");
        }
        submit(new TaskOperation.Complete(task));
    }

    @Override
    public void connectionChanged(boolean connected, @Nullable String clientId) {
        this.connected = connected;
        if (connected && clientId != null) {
            tell(kernel.connected(clientId));
            if (resubscribe) {
                resubscribe = false;
                kernel.subscriptions().forEach(this::volunteerFor);
            }
        } else {
            try {
                tell(kernel.disconnected());
            } finally {
                completeAfterDisconnect();
            }
        }
    }

    @Override
    public void memberLeft(String clientId, int sequenceNumber) {
        if (kernel.isInAnyQueue(clientId)) {
            changed();
            tell(kernel.left(clientId));
        }
    }

    @Override
    public void attaching() {
        resubscribe = true;
        tell(kernel.attaching());
    }

    @Override
    protected void bound() {
        if (attached()) {
            kernel.removeClientsOutside(roster());
        }
    }

    @Override
    protected void closed(String reason) {
        notifyVolunteers(waiting(), new TaskOutcome.Unknown(reason));
        volunteers.clear();
    }

    @Override
    protected void onEvent(TaskEvent event) {
        switch (event) {
            case TaskEvent.Assigned assigned -> {
                if (assigned(assigned.task())) {
                    completeVolunteers(assigned.task(), 0, Integer.MAX_VALUE, new TaskOutcome.Assigned());
                }
            }
            case TaskEvent.Completed completed -> completeVolunteers(completed.task(), 0,
                    completed.local() && attached() ? kernel.lastCompleted() : Integer.MAX_VALUE,
                    new TaskOutcome.Completed());
            case TaskEvent.RolledBack taken ->
                    completeVolunteers(taken.task(), kernel.lastCompleted(), Integer.MAX_VALUE,
                            new TaskOutcome.Aborted());
            case TaskEvent.Queued queued -> {}
            case TaskEvent.Left left -> {}
            case TaskEvent.Lost lost -> {}
        }
    }

    private void enqueue(Volunteer volunteer) {
        if (!kernel.willBeQueued(volunteer.task)) {
            submit(new TaskOperation.Volunteer(volunteer.task));
        }
        volunteer.ordinal = kernel.lastSubmitted();
        List<Volunteer> others = volunteers.get(volunteer.task);
        if (others == null) {
            others = new ArrayList<>(1);
            volunteers.put(volunteer.task, others);
        }
        others.add(volunteer);
    }

    /*
     * Completes all volunteers after a disconnect, oldest first, and abandons their tasks, so that pending operations
     * are not resubmitted. Subscriptions volunteer again. Both happen in the order in which the requests began, as in
     * Fluid: a task to which this client is subscribed and for which it also volunteered later is abandoned.
     */
    private void completeAfterDisconnect() {
        List<Volunteer> all = waiting();
        List<TaskKernel.Subscription> subscriptions = kernel.subscriptions();
        int[] next = {0};
        try {
            ThrowableCollector.forEach(all, volunteer -> {
                while (next[0] < subscriptions.size() && subscriptions.get(next[0]).number() < volunteer.number) {
                    volunteerFor(subscriptions.get(next[0]++));
                }
                try {
                    abandon(volunteer.task);
                } finally {
                    notifyVolunteers(List.of(volunteer), new TaskOutcome.Disconnected());
                }
            });
        } finally {
            volunteers.clear();
            while (next[0] < subscriptions.size()) {
                volunteerFor(subscriptions.get(next[0]++));
            }
        }
    }

    private void volunteerFor(TaskKernel.Subscription subscription) {
        if (!kernel.willBeQueued(subscription.task())) {
            submit(new TaskOperation.Volunteer(subscription.task()));
            if (kernel.subscribed(subscription.task())) {
                kernel.subscribe(subscription.task(), subscription.number(), true);
            }
        }
    }

    /** Returns all volunteers, oldest first. */
    private List<Volunteer> waiting() {
        List<Volunteer> all = new ArrayList<>();
        volunteers.values().forEach(all::addAll);
        all.sort((a, b) -> Integer.compare(a.number, b.number));
        return all;
    }

    /**
     * Completes the volunteers of a task whose operation is within bounds.
     *
     * @param from   the lowest ordinal
     * @param before the highest ordinal, exclusive
     */
    private void completeVolunteers(String task, int from, int before, TaskOutcome result) {
        List<Volunteer> all = volunteers.get(task);
        if (all == null) {
            return;
        }
        List<Volunteer> due = new ArrayList<>(all.size());
        List<Volunteer> others = new ArrayList<>(0);
        for (Volunteer volunteer : all) {
            (volunteer.ordinal >= from && volunteer.ordinal < before ? due : others).add(volunteer);
        }
        if (others.isEmpty()) {
            volunteers.remove(task);
        } else {
            volunteers.put(task, others);
        }
        notifyVolunteers(due, result);
    }

    private static void notifyVolunteers(List<Volunteer> due, TaskOutcome result) {
        ThrowableCollector.forEach(due, volunteer -> {
            if (!volunteer.completed) {
                volunteer.completed = true;
                volunteer.outcome.on(result);
            }
        });
    }
}
