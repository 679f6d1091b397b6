package dev.thalweg.dds.tasks.internal;

import dev.thalweg.dds.Roster;
import dev.thalweg.dds.internal.Kernel;
import dev.thalweg.dds.internal.OperationContext;
import dev.thalweg.dds.internal.PendingOperations;
import dev.thalweg.dds.tasks.TaskEvent;
import dev.thalweg.dds.tasks.TaskEvent.Assigned;
import dev.thalweg.dds.tasks.TaskEvent.Completed;
import dev.thalweg.dds.tasks.TaskEvent.Left;
import dev.thalweg.dds.tasks.TaskEvent.Lost;
import dev.thalweg.dds.tasks.TaskEvent.Queued;
import dev.thalweg.dds.tasks.TaskEvent.RolledBack;
import dev.thalweg.dds.tasks.internal.TaskOperation.Abandon;
import dev.thalweg.dds.tasks.internal.TaskOperation.Complete;
import dev.thalweg.dds.tasks.internal.TaskOperation.Volunteer;
import dev.thalweg.json.JsonArray;
import dev.thalweg.json.JsonObject;
import dev.thalweg.json.JsonValue;
import dev.thalweg.json.ProtocolException;
import dev.thalweg.storage.SummaryNode;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * The state machine of a task manager: the task queues and this client's subscriptions. Operations are not applied
 * optimistically.
 */
public final class TaskKernel implements Kernel<TaskOperation, TaskEvent> {
    /*
     * Queues contain client ids, which change with each connection. When the leave of a lost connection is sequenced,
     * its id is removed from all queues, and the client has to volunteer again. The disconnected client does not wait
     * for the leave. It hides its entries from its own readers immediately, but not in the sequenced queues, which must
     * be the same on all replicas because they are written to summaries.
     *
     * In a detached document, the only client is in the queues as `placeholder`. Other clients never see this id: its
     * entries are removed before the document is attached, and subscriptions then volunteer with the real client id.
     *
     * Local operations have ordinals, because a sequenced operation must only complete requests that were made before
     * it.
     */
    static final String PLACEHOLDER = "placeholder";

    private final TaskQueues queues;
    private final Map<String, ArrayDeque<Pending>> pending = new HashMap<>();
    private final Map<String, Subscription> subscriptions = new LinkedHashMap<>();
    private String self = PLACEHOLDER;
    private int lastSubmitted;
    private int lastCompleted;

    /**
     * A pending operation.
     *
     * @param ordinal its number among this client's operations
     * @param ended   the subscription that an abandon removed and a rollback restores
     */
    private record Pending(TaskOperation operation, int ordinal, @Nullable Subscription ended) {}

    /**
     * A request to volunteer for a task again after each reconnect.
     *
     * @param number its position among all of this client's requests
     * @param since  the ordinal of the newest operation when the subscription began or last volunteered
     * @param sent   the ordinal of its last volunteer operation, or 0 if this client was already in the queue
     */
    public record Subscription(String task, int number, int since, int sent) {}

    public TaskKernel(TaskQueues queues) {
        this.queues = queues;
    }

    public List<String> tasks() {
        return queues.tasks();
    }

    public List<String> queue(String task) {
        return queues.queue(task);
    }

    /** Returns whether this client, under its current or last client id, is the first in a queue. */
    public boolean leads(String task) {
        return self.equals(queues.head(task));
    }

    /** Returns whether this client, under its current or last client id, is in a queue. */
    public boolean queued(String task) {
        return queues.has(task, self);
    }

    /** Returns whether this client will be in the queue after its pending operations have been sequenced. */
    public boolean willBeQueued(String task) {
        ArrayDeque<Pending> mine = pending.get(task);
        if (mine == null) {
            return queued(task);
        }
        return switch (mine.getLast().operation) {
            case Volunteer volunteer -> true;
            case Abandon abandon -> false;
            case Complete complete -> false;
        };
    }

    /** Returns whether a client is in any queue. */
    public boolean isInAnyQueue(String clientId) {
        return queues.knows(clientId);
    }

    /** Returns the ordinal of the newest local operation, or 0 if there is none. */
    public int lastSubmitted() {
        return lastSubmitted;
    }

    /** Returns the ordinal of the local operation that was last sequenced or rolled back, or 0 if there is none. */
    public int lastCompleted() {
        return lastCompleted;
    }

    public boolean subscribed(String task) {
        return subscriptions.containsKey(task);
    }

    /** Returns the subscriptions, oldest first. */
    public List<Subscription> subscriptions() {
        return new ArrayList<>(subscriptions.values());
    }

    /**
     * Adds a subscription.
     *
     * @param number its position among all of this client's requests
     * @param sent   whether the newest local operation volunteers for it
     */
    public void subscribe(String task, int number, boolean sent) {
        subscriptions.put(task, new Subscription(task, number, lastSubmitted, sent ? lastSubmitted : 0));
    }

    @Override
    public TaskOperation read(JsonValue contents) throws ProtocolException {
        return TaskOperation.read(contents);
    }

    @Override
    public List<TaskEvent> detached(TaskOperation operation) {
        List<TaskEvent> events = new ArrayList<>();
        switch (operation) {
            case Volunteer volunteer -> enter(volunteer.task(), self, true, events);
            case Abandon abandon -> {
                subscriptions.remove(abandon.task());
                exit(abandon.task(), self, true, events);
            }
            case Complete complete -> {
                subscriptions.remove(complete.task());
                finish(complete.task(), true, events);
            }
        }
        return events;
    }

    @Override
    public List<TaskEvent> local(TaskOperation operation) {
        Subscription ended = operation instanceof Abandon ? subscriptions.remove(operation.task()) : null;
        lastSubmitted++;
        add(new Pending(operation, lastSubmitted, ended));
        return List.of();
    }

    @Override
    public List<TaskEvent> sequenced(TaskOperation operation, OperationContext context, boolean own) {
        if (own) {
            lastCompleted = due(operation, true).ordinal;
        }
        List<TaskEvent> events = new ArrayList<>();
        switch (operation) {
            case Volunteer volunteer -> {
                if (context.roster().has(context.clientId())) {
                    enter(volunteer.task(), context.clientId(), own, events);
                }
            }
            case Abandon abandon -> {
                if (own) {
                    unsubscribe(abandon.task(), lastCompleted);
                }
                exit(abandon.task(), context.clientId(), own, events);
            }
            case Complete complete -> {
                unsubscribe(complete.task(), own ? lastCompleted : Integer.MAX_VALUE);
                finish(complete.task(), own, events);
            }
        }
        return events;
    }

    @Override
    public List<TaskEvent> rollback(TaskOperation operation) {
        Pending taken = due(operation, false);
        lastCompleted = taken.ordinal;
        Subscription subscription = subscriptions.get(operation.task());
        if (subscription != null && subscription.since >= lastCompleted) {
            subscriptions.remove(operation.task());
        }
        if (taken.ended != null) {
            subscriptions.put(operation.task(), taken.ended);
        }
        return List.of(new RolledBack(operation.task()));
    }

    /**
     * Resubmits only volunteer operations, unless this client abandoned the task afterwards. Other operations refer to
     * queue entries that were lost with the connection.
     */
    @Override
    public @Nullable TaskOperation resubmit(TaskOperation operation) {
        due(operation, true);
        ArrayDeque<Pending> others = pending.get(operation.task());
        boolean abandoned = others != null && others.getLast().operation instanceof Abandon;
        if (!(operation instanceof Volunteer) || abandoned) {
            return null;
        }
        lastSubmitted++;
        add(new Pending(operation, lastSubmitted, null));
        return operation;
    }

    /** Hides this client's queue entries after it has disconnected. */
    public List<TaskEvent> disconnected() {
        return leaveQueues(true);
    }

    /**
     * Sets the client id after a connect. Entries under a previous id, which this client may have received while
     * catching up, are hidden, even if its leave has not been sequenced.
     */
    public List<TaskEvent> connected(String clientId) {
        List<TaskEvent> events = clientId.equals(self) ? List.of() : leaveQueues(true);
        self = clientId;
        return events;
    }

    /** Removes the entries of the only client of a detached document before it is attached. */
    public List<TaskEvent> attaching() {
        return leaveQueues(false);
    }

    /** Processes a client's leave. */
    public List<TaskEvent> left(String clientId) {
        List<TaskEvent> events = new ArrayList<>();
        for (String task : queues.of(clientId)) {
            exit(task, clientId, clientId.equals(self), events);
        }
        return events;
    }

    /** Removes clients from the queues that are not in the quorum. Only an incorrect summary can contain them. */
    public void removeClientsOutside(Roster roster) {
        for (String task : queues.tasks()) {
            for (String clientId : queues.queue(task)) {
                if (!roster.has(clientId)) {
                    queues.remove(task, clientId);
                }
            }
        }
    }

    @Override
    public SummaryNode.Tree summarize() {
        return TaskSummary.write(queues.toJson(PLACEHOLDER));
    }

    @Override
    public JsonValue snapshot() {
        Map<String, JsonValue> sorted = new TreeMap<>();
        for (String task : queues.tasks()) {
            sorted.put(task, JsonArray.ofStrings(queues.queue(task)));
        }
        return JsonObject.of(sorted);
    }

    @Override
    public void check() {
        queues.check();
        for (Map.Entry<String, ArrayDeque<Pending>> entry : pending.entrySet()) {
            int before = 0;
            for (Pending each : entry.getValue()) {
                if (each.ordinal <= before || !each.operation.task().equals(entry.getKey())) {
                    throw new IllegalStateException("pending operations are out of order for task " + entry.getKey());
                }
                before = each.ordinal;
            }
            if (before == 0) {
                throw new IllegalStateException("empty list of pending operations for task " + entry.getKey());
            }
        }
    }

    private void enter(String task, String clientId, boolean local, List<TaskEvent> events) {
        boolean led = leads(task);
        if (queues.add(task, clientId)) {
            events.add(new Queued(task, clientId, local));
            addAssignmentEvent(task, led, events);
        }
    }

    private void exit(String task, String clientId, boolean local, List<TaskEvent> events) {
        boolean led = leads(task);
        if (queues.remove(task, clientId)) {
            events.add(new Left(task, clientId, local));
            addAssignmentEvent(task, led, events);
        }
    }

    private void finish(String task, boolean local, List<TaskEvent> events) {
        queues.remove(task);
        events.add(new Completed(task, local));
    }

    private void addAssignmentEvent(String task, boolean led, List<TaskEvent> events) {
        boolean leads = leads(task);
        if (leads != led) {
            events.add(leads ? new Assigned(task) : new Lost(task));
        }
    }

    private List<TaskEvent> leaveQueues(boolean hidden) {
        List<TaskEvent> events = new ArrayList<>();
        for (String task : queues.of(self)) {
            boolean led = leads(task);
            if (hidden ? queues.hide(task, self) : queues.remove(task, self)) {
                events.add(new Left(task, self, true));
                addAssignmentEvent(task, led, events);
            }
        }
        return events;
    }

    /** Removes a subscription that has not volunteered since a local operation. */
    private void unsubscribe(String task, int ordinal) {
        Subscription subscription = subscriptions.get(task);
        if (subscription != null && subscription.sent < ordinal) {
            subscriptions.remove(task);
        }
    }

    private void add(Pending one) {
        ArrayDeque<Pending> mine = pending.get(one.operation.task());
        if (mine == null) {
            mine = new ArrayDeque<>(2);
            pending.put(one.operation.task(), mine);
        }
        mine.addLast(one);
    }

    private Pending due(TaskOperation operation, boolean oldest) {
        ArrayDeque<Pending> mine = pending.get(operation.task());
        Pending due = mine == null ? null : oldest ? mine.pollFirst() : mine.pollLast();
        PendingOperations.requireDue(due == null ? null : due.operation, operation);
        if (mine != null && mine.isEmpty()) {
            pending.remove(operation.task());
        }
        return Objects.requireNonNull(due);
    }
}
