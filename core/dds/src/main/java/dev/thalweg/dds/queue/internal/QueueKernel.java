package dev.thalweg.dds.queue.internal;

import dev.thalweg.dds.internal.ChannelOperation;
import dev.thalweg.dds.internal.Effects;
import dev.thalweg.dds.internal.Kernel;
import dev.thalweg.dds.internal.OperationContext;
import dev.thalweg.dds.internal.PendingOperations;
import dev.thalweg.dds.internal.RemovingKernel;
import dev.thalweg.dds.queue.Job;
import dev.thalweg.dds.queue.QueueEvent;
import dev.thalweg.dds.queue.QueueEvent.Aborted;
import dev.thalweg.dds.queue.QueueEvent.Acquired;
import dev.thalweg.dds.queue.QueueEvent.Added;
import dev.thalweg.dds.queue.QueueEvent.Completed;
import dev.thalweg.dds.queue.QueueEvent.Missed;
import dev.thalweg.json.JsonArray;
import dev.thalweg.json.JsonNull;
import dev.thalweg.json.JsonObject;
import dev.thalweg.json.JsonValue;
import dev.thalweg.json.ProtocolException;
import dev.thalweg.storage.SummaryNode;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/** The state machine of a queue: the available items, and the jobs, which are acquired items. */
/*
 * A sequenced acquire gets the first item at that time, if any. A job ends when its item is completed or released, or
 * when its owner leaves the quorum; in the last two cases the item returns to the end of the queue. A complete or
 * release without a job has no effect: the item has returned to the queue, or another acquisition has it. The sender's
 * client id is not checked, since it changes when a client reconnects.
 *
 * When an owner leaves, its items return in the order of their acquisition. Jobs are therefore also indexed by owner
 * and position. If an acquisition id is used twice, the second job gets the position of the first, whose item is lost.
 * Correct clients do not do this; the behavior is Fluid's.
 */
public final class QueueKernel implements Kernel<QueueOperation, QueueEvent>, RemovingKernel {
    /** The owner of items that are acquired in a detached document. No client has this id. */
    private static final String NOBODY = "";

    private final ArrayDeque<JsonValue> items = new ArrayDeque<>();
    private final Map<String, Tracked> jobs = new LinkedHashMap<>();
    private final Map<String, TreeMap<Integer, Job>> byOwner = new HashMap<>();
    private final PendingOperations<QueueOperation> pending = new PendingOperations<>();
    private int acquisitions;

    private record Tracked(Job job, int position) {}

    /** Returns the available items, in the order in which they will be acquired. */
    public Collection<JsonValue> items() {
        return items;
    }

    /** Returns the acquired items in the order of their acquisition. */
    public List<Job> jobs() {
        List<Job> all = new ArrayList<>(jobs.size());
        for (Tracked tracked : jobs.values()) {
            all.add(tracked.job);
        }
        return all;
    }

    /** Returns a copy of a client's acquired items in the order of their acquisition. */
    public List<Job> jobsOf(@Nullable String clientId) {
        TreeMap<Integer, Job> owned = byOwner.get(owner(clientId));
        return owned == null ? List.of() : new ArrayList<>(owned.values());
    }

    void add(JsonValue item) {
        items.addLast(item);
    }

    void track(Job job) {
        Tracked before = jobs.get(job.acquireId());
        if (before != null) {
            disown(before);
        }
        Tracked tracked = new Tracked(job, before == null ? acquisitions++ : before.position);
        jobs.put(job.acquireId(), tracked);
        byOwner.computeIfAbsent(owner(job.clientId()), absent -> new TreeMap<>()).put(tracked.position, job);
    }

    /** Returns a client's items to the end of the queue after it has left the quorum. */
    public List<QueueEvent> left(@Nullable String clientId) {
        List<QueueEvent> events = new ArrayList<>();
        for (Job job : jobsOf(clientId)) {
            untrack(job.acquireId());
            items.addLast(job.value());
            events.add(new Added(job.value(), job.acquireId(), false));
        }
        return events;
    }

    @Override
    public QueueOperation read(JsonValue contents) throws ProtocolException {
        return QueueOperation.read(contents);
    }

    @Override
    public List<QueueEvent> detached(QueueOperation operation) {
        return List.of(apply(operation, null, true));
    }

    @Override
    public List<QueueEvent> local(QueueOperation operation) {
        pending.add(operation);
        return List.of();
    }

    @Override
    public List<QueueEvent> sequenced(QueueOperation operation, OperationContext context, boolean own) {
        if (own) {
            pending.acknowledge(operation);
        }
        QueueEvent event = apply(operation, context.clientId(), own);
        return own || !(event instanceof Missed) ? List.of(event) : List.of();
    }

    @Override
    public List<QueueEvent> rollback(QueueOperation operation) {
        pending.rollback(operation);
        return List.of(new Aborted(operation.toJson()));
    }

    @Override
    public QueueOperation resubmit(QueueOperation operation) {
        return operation;
    }

    /* A deferred completion needs no rejection. Its author reconnects, so the item returns to the queue. */
    @Override
    public void describe(ChannelOperation operation, Effects effects) {
        Tracked completed = operation instanceof QueueOperation.Complete complete ? jobs.get(complete.acquireId())
                : null;
        if (completed != null) {
            effects.replaces(operation, completed.job.value());
        } else if (operation instanceof QueueOperation.Add) {
            effects.adds();
        }
    }

    @Override
    public List<Object> targets(ChannelOperation operation) {
        return List.of();
    }

    @Override
    public SummaryNode.Tree summarize() {
        return QueueSummary.write(items, jobs());
    }

    @Override
    public JsonValue snapshot() {
        List<JsonValue> all = new ArrayList<>(jobs.size());
        for (Job job : jobs()) {
            String owner = job.clientId();
            all.add(JsonArray.of(JsonValue.of(job.acquireId()), job.value(),
                    owner == null ? JsonNull.NULL : JsonValue.of(owner)));
        }
        return JsonObject.builder().put("queue", new JsonArray(List.copyOf(items)))
                .put("tracking", new JsonArray(all)).build();
    }

    /* Compares by identity: both indexes must contain the same object. */
    @Override
    public void check() {
        int owned = 0;
        for (TreeMap<Integer, Job> each : byOwner.values()) {
            owned += each.size();
            if (each.isEmpty()) {
                throw new IllegalStateException("the index by owner has an empty entry");
            }
        }
        if (owned != jobs.size()) {
            throw new IllegalStateException(jobs.size() + " jobs, but " + owned + " in the index by owner");
        }
        for (Tracked tracked : jobs.values()) {
            TreeMap<Integer, Job> each = byOwner.get(owner(tracked.job.clientId()));
            if (each == null || each.get(tracked.position) != tracked.job) {
                throw new IllegalStateException("job " + tracked.job.acquireId() + " is not in the index by owner");
            }
        }
    }

    private QueueEvent apply(QueueOperation operation, @Nullable String clientId, boolean local) {
        return switch (operation) {
            case QueueOperation.Add add -> {
                items.addLast(add.value());
                yield new Added(add.value(), null, local);
            }
            case QueueOperation.Acquire acquire -> {
                JsonValue item = items.pollFirst();
                if (item == null) {
                    yield new Missed(acquire.toJson());
                }
                track(new Job(acquire.acquireId(), item, clientId));
                yield new Acquired(acquire.acquireId(), item, clientId, local);
            }
            case QueueOperation.Complete complete -> {
                Job job = untrack(complete.acquireId());
                yield job == null ? new Missed(complete.toJson()) : new Completed(job.acquireId(), job.value(), local);
            }
            case QueueOperation.Release release -> {
                Job job = untrack(release.acquireId());
                if (job == null) {
                    yield new Missed(release.toJson());
                }
                items.addLast(job.value());
                yield new Added(job.value(), job.acquireId(), local);
            }
        };
    }

    private @Nullable Job untrack(String acquireId) {
        Tracked tracked = jobs.remove(acquireId);
        if (tracked == null) {
            return null;
        }
        disown(tracked);
        return tracked.job;
    }

    private void disown(Tracked tracked) {
        String owner = owner(tracked.job.clientId());
        TreeMap<Integer, Job> owned = byOwner.get(owner);
        if (owned != null) {
            owned.remove(tracked.position);
            if (owned.isEmpty()) {
                byOwner.remove(owner);
            }
        }
    }

    private static String owner(@Nullable String clientId) {
        return clientId == null ? NOBODY : clientId;
    }
}
