package dev.thalweg.container.internal;

import dev.thalweg.container.internal.edits.Channel;
import dev.thalweg.container.internal.edits.Outbox;
import dev.thalweg.container.internal.edits.PendingBatch;
import dev.thalweg.container.internal.edits.PendingOp;
import dev.thalweg.container.internal.edits.PendingState;
import dev.thalweg.container.internal.edits.StoredOperation;
import dev.thalweg.container.internal.format.EditMarks;
import dev.thalweg.container.internal.work.StoredBatch;
import dev.thalweg.dds.SharedObject;
import dev.thalweg.dds.internal.ChannelDriver;
import dev.thalweg.dds.internal.PositionalKernel;
import dev.thalweg.dds.internal.PositionalKernel.Translation;
import dev.thalweg.json.JsonNull;
import dev.thalweg.json.JsonNumber;
import dev.thalweg.json.JsonObject;
import dev.thalweg.json.JsonValue;
import dev.thalweg.json.ProtocolException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Stored batches that another client has sent in another form or order, and the later batches, which were made for the
 * state with the stored form. Carries the later ones over to the state with the sequenced form.
 */
/*
 * A tree restores all its operations before the messages are processed, and takes the sequenced ones for its own. Later
 * edits then refer to the right nodes. For any other DDS the messages are remote, and its later operations are restored
 * afterwards. Their positions are translated from a second container, which has the stored form.
 */
final class ConflictingBatches {
    private final StoredBatches target;
    private final ContainerRuntime container;
    private final List<StoredBatch> conflicting;
    private final List<StoredBatch> later;
    /* The later operations that were restored before the messages. */
    private final Map<StoredOperation, List<PendingOp>> restored = new HashMap<>();
    /* The paths of the other later operations that depend on a state. */
    private final Set<String> dependent = new HashSet<>();
    /* By path and amount, the sequence numbers of the increments that a later undo can revert, oldest first. */
    private final Map<String, List<Integer>> increments = new HashMap<>();

    /**
     * @param target    has the state before the messages, and the earlier batches
     * @param sequenced the number of operations in the messages, by path
     */
    ConflictingBatches(StoredBatches target, List<StoredBatch> conflicting, List<StoredBatch> later,
            Map<String, Integer> sequenced) {
        this.target = target;
        this.conflicting = conflicting;
        this.later = later;
        container = target.container;
        Map<String, Integer> stored = new HashMap<>();
        conflicting.forEach(batch -> batch.operations.forEach(operation -> stored.merge(path(operation),
                operation.kind == StoredOperation.DEPENDENT ? 1 : 0, Integer::sum)));
        for (StoredBatch batch : conflicting) {
            PendingBatch source = new PendingBatch(List.of(), batch.id);
            for (StoredOperation operation : batch.operations) {
                if (recognized(operation, stored, sequenced)) {
                    for (PendingOp each : container.submissions.collect(() -> target.restore(operation))) {
                        if (each instanceof PendingOp.Edit edit) {
                            edit.owner().expect(edit, source);
                        }
                    }
                }
            }
        }
        for (StoredBatch batch : later) {
            for (StoredOperation operation : batch.operations) {
                if (recognized(operation, stored, sequenced)) {
                    restored.put(operation, container.submissions.collect(() -> target.restore(operation)));
                } else if (operation.kind == StoredOperation.DEPENDENT) {
                    dependent.add(path(operation));
                }
            }
        }
        mark(container);
    }

    /** Returns whether {@link #restoreLater} needs a second container. */
    boolean needsComparison() {
        return !dependent.isEmpty();
    }

    /**
     * Makes the later batches pending, after the messages have been processed.
     *
     * @param expected has what the target had at first; is disposed afterwards
     */
    void restoreLater(@Nullable StoredBatches expected) {
        Map<String, Translation> translations = new HashMap<>();
        if (expected != null) {
            mark(expected.container);
            conflicting.forEach(expected::restore);
            for (String path : dependent) {
                Translation translation = translation(object(expected.container, path), object(container, path));
                if (translation != null) {
                    translations.put(path, translation);
                }
            }
            expected.container.dispose();
        }
        // Cancelled operations take the place of their batches, after the earlier ones.
        PendingState pending = container.pending;
        int cancelled = pending.cancelled.size();
        List<PendingBatch> all = pending.drain();
        Outbox.part(all, cancelled, all.size()).forEach(pending::add);
        Outbox.part(all, 0, cancelled).forEach(pending::add);
        for (StoredBatch batch : later) {
            target.restore(batch.movedTo(container.sequenceNumber(), batch.operations), () -> {
                for (StoredOperation operation : batch.operations) {
                    List<PendingOp> known = restored.get(operation);
                    if (known != null) {
                        known.forEach(container.submissions::submit);
                    } else {
                        int undoes = follow(operation.envelope(), operation.undoes, Integer.MAX_VALUE);
                        target.restore(translate(operation.undoing(undoes), translations));
                    }
                }
            });
        }
    }

    /** Called for each operation of the messages, in their order. */
    void sequenced(JsonValue envelope, int sequenceNumber) {
        var _ = follow(envelope, 0, sequenceNumber);
    }

    /* Returns what an operation undoes. A counter learns the sequence number only of an increment that it has sent. */
    private int follow(JsonValue envelope, int undoes, int sequenceNumber) {
        if (!(envelope instanceof JsonObject json && StoredOperation.edit(json) instanceof JsonObject edit
                && edit.get("incrementAmount") instanceof JsonNumber amount)) {
            return undoes;
        }
        List<Integer> opposite = increments(envelope, -amount.value());
        int start = undoes == Integer.MAX_VALUE && !opposite.isEmpty() ? opposite.removeLast() : undoes;
        // The redo of an undo stays or goes with that.
        increments(envelope, amount.value()).add(start > 0 ? start : sequenceNumber);
        return start;
    }

    private List<Integer> increments(JsonValue envelope, double amount) {
        return increments.computeIfAbsent(StoredOperation.path(envelope) + " " + JsonValue.of(amount).toJson(),
                absent -> new ArrayList<>());
    }

    private boolean recognized(StoredOperation operation, Map<String, Integer> stored, Map<String, Integer> sequenced) {
        String path = path(operation);
        Channel channel = container.stores.resolve(path);
        return operation.kind == StoredOperation.DEPENDENT && channel != null && channel.recognizes()
                && stored.getOrDefault(path, 0) <= sequenced.getOrDefault(path, 0);
    }

    private void mark(ContainerRuntime replica) {
        for (String path : dependent) {
            PositionalKernel kernel = ChannelDriver.positional(object(replica, path));
            if (kernel != null) {
                kernel.mark();
            }
        }
    }

    private static @Nullable Translation translation(@Nullable SharedObject<?, ?> from,
            @Nullable SharedObject<?, ?> to) {
        PositionalKernel original = ChannelDriver.positional(from);
        PositionalKernel kernel = ChannelDriver.positional(to);
        Translation translation = original == null || kernel == null ? null : kernel.translationFrom(original);
        return translation == null && state(from).equals(state(to)) ? contents -> contents : translation;
    }

    private StoredOperation translate(StoredOperation operation, Map<String, Translation> translations) {
        Translation translation = translations.get(path(operation));
        Channel channel = container.stores.resolve(path(operation));
        JsonValue contents = StoredOperation.edit(operation.envelope());
        if (operation.kind != StoredOperation.DEPENDENT || translation == null || channel == null || contents == null) {
            return operation.withoutState();
        }
        try {
            JsonValue translated = translation.apply(contents);
            return translated.equals(contents) ? operation
                    : new StoredOperation(operation.kind,
                            EditMarks.in(operation.text).addTo(channel.envelope(translated)), null, null)
                            .undoing(operation.undoes);
        } catch (ProtocolException e) {
            return operation.withoutState();
        }
    }

    private static String path(StoredOperation operation) {
        return StoredOperation.path(operation.envelope());
    }

    private static @Nullable SharedObject<?, ?> object(ContainerRuntime container, String path) {
        Channel channel = container.stores.resolve(path);
        return channel == null ? null : channel.object();
    }

    private static JsonValue state(@Nullable SharedObject<?, ?> object) {
        return object == null ? JsonNull.NULL : PositionalKernel.comparable(object);
    }
}
