package dev.thalweg.dds.string;

import dev.thalweg.dds.SharedObject;
import dev.thalweg.dds.internal.ChangeSink;
import dev.thalweg.dds.internal.ChannelDriver;
import dev.thalweg.dds.internal.ChannelOperation;
import dev.thalweg.dds.internal.Describer;
import dev.thalweg.dds.internal.EarlierView;
import dev.thalweg.dds.internal.Effects;
import dev.thalweg.dds.internal.Kernel;
import dev.thalweg.dds.internal.OperationContext;
import dev.thalweg.dds.internal.PositionalKernel;
import dev.thalweg.dds.internal.RemovingKernel;
import dev.thalweg.dds.internal.Restore;
import dev.thalweg.dds.internal.Restores;
import dev.thalweg.dds.internal.UndoKernel;
import dev.thalweg.dds.internal.UserHost;
import dev.thalweg.dds.internal.Withdrawal;
import dev.thalweg.dds.sequence.internal.ConcurrentEdits;
import dev.thalweg.dds.sequence.internal.History;
import dev.thalweg.dds.sequence.internal.Inspector;
import dev.thalweg.dds.sequence.internal.NestedValues;
import dev.thalweg.dds.sequence.internal.Reconciliation;
import dev.thalweg.dds.sequence.internal.Renaming;
import dev.thalweg.dds.sequence.internal.Reordering;
import dev.thalweg.dds.sequence.internal.Sequence;
import dev.thalweg.dds.sequence.internal.SequenceEdit;
import dev.thalweg.dds.sequence.internal.SequenceWithdrawal;
import dev.thalweg.dds.sequence.internal.Stamp;
import dev.thalweg.dds.sequence.internal.Survivors;
import dev.thalweg.dds.sequence.internal.Tracked;
import dev.thalweg.dds.sequence.internal.View;
import dev.thalweg.json.JsonArray;
import dev.thalweg.json.JsonCasts;
import dev.thalweg.json.JsonObject;
import dev.thalweg.json.JsonString;
import dev.thalweg.json.JsonValue;
import dev.thalweg.json.ProtocolException;
import dev.thalweg.storage.SummaryNode;
import dev.thalweg.text.internal.AuthorNames;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.function.IntSupplier;
import org.jspecify.annotations.Nullable;

/**
 * The state machine of a string: a {@link Sequence} of text and markers, and the {@link Intervals} on it. Both are
 * built when they are first needed, because most strings of a large document are only read.
 */
final class StringKernel
        implements
        Kernel<StringOperation, StringEvent>,
        UndoKernel<StringEvent>,
        PositionalKernel,
        RemovingKernel,
        EarlierView.Source,
        Describer.Source,
        Inspector.Source, Survivors.Source {
    final EventQueue events = new EventQueue();
    final List<WriteOption> options = new ArrayList<>();
    /** Returns the reference sequence number of an operation that is sent now. */
    IntSupplier reference = () -> 0;
    /** The sequence number of the last operation of another client that has changed the content. */
    int lastRemote;
    /** The string that has this kernel. */
    @Nullable
    SharedString string;
    /** The contents until the sequence is built. There are no intervals then. */
    @Nullable
    StoredSegments stored;
    private final int nodeCapacity;
    private @Nullable Sequence sequence;
    private @Nullable Intervals intervals;
    private @Nullable Runnable hiddenInsertion;

    StringKernel() {
        this(Sequence.NODE_CAPACITY);
    }

    StringKernel(int nodeCapacity) {
        this.nodeCapacity = nodeCapacity;
    }

    StringKernel(StoredSegments stored) {
        this();
        this.stored = stored;
    }

    @Override
    public Sequence sequence() {
        return sequence != null ? sequence : build();
    }

    private Sequence build() {
        Sequence built = new Sequence(events, nodeCapacity);
        built.rename = properties -> string != null && ChannelDriver.host(string) instanceof UserHost host
                ? AuthorNames.inTags(properties, host.user()) : properties;
        built.hiddenInsertion = () -> {
            if (hiddenInsertion != null) {
                hiddenInsertion.run();
            }
        };
        if (stored != null) {
            stored.addTo(built);
            stored = null;
        }
        sequence = built;
        return built;
    }

    @Override
    public void onHiddenInsertion(Runnable hidden) {
        hiddenInsertion = hidden;
    }

    Intervals intervals() {
        if (intervals == null) {
            intervals = new Intervals(sequence().positions());
        }
        return intervals;
    }

    /** Returns the number of shown units. */
    int length() {
        return stored != null ? stored.length() : sequence().length();
    }

    @Override
    public StringOperation read(JsonValue contents) throws ProtocolException {
        StringOperation operation = decode(contents);
        // Until it is applied, it can be recorded for undo.
        operation.string = string;
        return operation;
    }

    private static StringOperation decode(JsonValue contents) throws ProtocolException {
        JsonObject object = JsonCasts.object(contents, "string operation");
        if (object.get("type") instanceof JsonString type && type.value().equals("act")) {
            return new StringOperation(List.of(), IntervalEdit.read(object));
        }
        if (StringCodec.simple(object)) {
            return new StringOperation(List.of(StringCodec.read(object, id -> -1)), null);
        }
        List<JsonObject> members = new ArrayList<>();
        StringCodec.flatten(object, members);
        StringOperation operation = new StringOperation(new ArrayList<>(members.size()), null);
        for (int i = 0; i < members.size(); i++) {
            operation.edits.add(StringCodec.read(members.get(i), id -> -1));
            if (StringCodec.relative(members.get(i))) {
                operation.relative = members;
            }
        }
        return operation;
    }

    @Override
    public StringOperation restore(JsonValue contents, int reference) throws ProtocolException {
        StringOperation operation = decode(contents);
        operation.reference = reference;
        operation.stored = contents;
        return operation;
    }

    @Override
    public Reconciled<StringEvent> reconcile() {
        boolean changed = Reconciliation.run(sequence());
        var _ = events.end(false);
        return new Reconciled<>(changed, events::take);
    }

    @Override
    public boolean isApart(List<JsonValue> batch, String clientId, int reference) throws ProtocolException {
        List<StringOperation> operations = new ArrayList<>();
        List<SequenceEdit> edits = new ArrayList<>();
        for (JsonValue contents : batch) {
            StringOperation operation = decode(contents);
            operations.add(operation);
            edits.addAll(operation.edits);
        }
        ConcurrentEdits others = new ConcurrentEdits(sequence(), clientId, reference, edits);
        for (StringOperation operation : operations) {
            IntervalEdit interval = operation.interval;
            if (operation.relative != null || others.meets(operation.edits)
                    || interval != null && (isNear(others, interval.start()) || isNear(others, interval.end()))) {
                return false;
            }
        }
        return true;
    }

    private static boolean isNear(ConcurrentEdits others, IntervalEdit.@Nullable Endpoint end) {
        return end != null && others.isNear(end.position());
    }

    @Override
    public void mark() {
        Reordering.mark(sequence());
    }

    @Override
    public @Nullable Translation translationFrom(PositionalKernel original) {
        Reordering order = Reordering.of(((StringKernel) original).sequence(), sequence());
        return order == null ? null : contents -> {
            StringOperation operation = read(contents);
            IntervalEdit interval = operation.interval;
            return interval == null ? StringCodec.write(order.apply(operation.edits))
                    : interval.in(order).toJson(reference.getAsInt());
        };
    }

    @Override
    public List<StringEvent> detached(StringOperation operation) {
        int now = sequence().positions().sequenceNumber();
        apply(operation);
        acknowledge(operation, "", now, now);
        sequence().advance(now);
        return events.end(true);
    }

    @Override
    public List<StringEvent> local(StringOperation operation) {
        apply(operation);
        if (string != null && ChannelDriver.currentEdit(string).context().undoes() > 0) {
            operation.stamps.forEach(stamp -> stamp.undoes = true);
        }
        if (operation.revertible != null && operation.reverts != null) {
            operation.revertible.undoable().reverts(operation.reverts.undoable());
        }
        return events.end(true);
    }

    private void apply(StringOperation operation) {
        IntervalEdit interval = operation.interval;
        if (interval != null) {
            SequenceInterval before = shown(interval);
            operation.stamps = List.of(sequence().local(null, operation.reference, null));
            intervals().local(interval, operation.stamps.get(0));
            SequenceInterval after = shown(interval);
            events.intervalChanged(interval.label(), before, after, true);
            if (operation.revertible != null) {
                operation.revertible.interval = new IntervalUndo(sequence().positions(), interval, before, after);
            }
        } else if (operation.stamps.isEmpty()) {
            operation.stamps = new ArrayList<>(operation.edits.size());
            for (int i = 0; i < operation.edits.size(); i++) {
                apply(operation, operation.edits.get(i));
            }
        }
    }

    private Stamp apply(StringOperation operation, SequenceEdit edit) {
        Tracked tracked = null;
        if (operation.revertible != null) {
            tracked = new Tracked(sequence(), edit);
            operation.revertible.edits.add(tracked);
        }
        Stamp stamp = sequence().local(edit, operation.reference, tracked);
        operation.stamps.add(stamp);
        return stamp;
    }

    /**
     * Applies the edits that revert others, and adds them to an empty operation. They cannot be computed in advance,
     * because each depends on the result of the previous one. {@link #local} then only reports the changes.
     */
    void revert(List<Tracked> edits, StringOperation operation) {
        operation.stamps = new ArrayList<>();
        for (int i = edits.size() - 1; i >= 0; i--) {
            edits.get(i).revert(edit -> {
                operation.edits.add(edit);
                return apply(operation, edit);
            });
        }
    }

    @Override
    public List<StringEvent> sequenced(StringOperation operation, OperationContext context, boolean own) {
        if (own) {
            acknowledge(operation, context.clientId(), context.referenceSequenceNumber(), context.sequenceNumber());
            if (operation.revertible != null) {
                operation.revertible.undoable().sequenced(context.sequenceNumber());
            }
        } else {
            receiving(operation, context.clientId());
            try {
                remote(operation, context.clientId(), context.referenceSequenceNumber(), context.sequenceNumber());
            } finally {
                sequence().effects = null;
            }
            lastRemote = operation.edits.isEmpty() ? lastRemote : context.sequenceNumber();
        }
        if (string != null) {
            sequence().copies.report(ChannelDriver.restores(string), context.clientId(), operation.edits);
        }
        sequence().advance(context.minimumSequenceNumber());
        return events.end(false);
    }

    private void receiving(StringOperation operation, String clientId) {
        if (string != null) {
            Restores restores = ChannelDriver.restores(string);
            Restore restore = restores.by(clientId);
            sequence().copies.restoring = restore != null;
            if (restore != null) {
                string.restoring(restore, operation);
            }
            if (!operation.movesAnchor()) {
                restores.received(clientId, operation.revertible == null ? null : operation.revertible.undoable());
            }
        }
        operation.string = null;
    }

    private void acknowledge(StringOperation operation, String clientId, int reference, int sequenceNumber) {
        for (int i = 0; i < operation.stamps.size(); i++) {
            sequence().acknowledge(operation.stamps.get(i), clientId, reference, sequenceNumber);
        }
        IntervalEdit interval = operation.interval;
        if (interval != null) {
            intervals().removePending(interval);
            intervals().sequenced(interval, sequence().view(clientId, reference));
        }
    }

    /** Applies an operation of another client, or one that a summary contains. */
    void remote(StringOperation operation, String clientId, int reference, int sequenceNumber) {
        IntervalEdit interval = operation.interval;
        if (interval != null) {
            SequenceInterval before = shown(interval);
            intervals().sequenced(interval, sequence().view(clientId, reference));
            SequenceInterval after = shown(interval);
            events.intervalChanged(interval.label(), before, after, false);
            if (operation.revertible != null && (before != null || after != null)) {
                operation.revertible.interval = new IntervalUndo(sequence().positions(), interval, before, after);
            }
        }
        for (int i = 0; i < operation.edits.size(); i++) {
            SequenceEdit edit = operation.relative == null ? operation.edits.get(i)
                    : resolve(operation.relative.get(i), sequence().view(clientId, reference));
            if (!(edit instanceof SequenceEdit.Insert insert && insert.length() == 0)) {
                Tracked tracked = null;
                if (operation.revertible != null) {
                    tracked = new Tracked(sequence(), edit);
                    operation.revertible.edits.add(tracked);
                }
                sequence().remote(edit, clientId, reference, sequenceNumber, tracked);
            }
        }
    }

    private SequenceEdit resolve(JsonObject edit, View view) {
        try {
            return StringCodec.read(edit, id -> sequence().positions().marker(id, view));
        } catch (ProtocolException e) {
            throw new IllegalStateException("an edit was valid when it was read first", e);
        }
    }

    @Override
    public List<StringEvent> rollback(StringOperation operation) {
        revoke(operation);
        if (operation.revertible != null) {
            operation.revertible.rolledBack = true;
            operation.revertible.undoable().rolledBack();
        }
        return events.end(true);
    }

    @Override
    public Withdrawal<StringOperation, StringEvent> withdrawal() {
        return new SequenceWithdrawal<>(this, events) {
            /* What reverts the pending edits of intervals, newest first. */
            private final List<IntervalUndo> undos = new ArrayList<>();
            /* The redo of a suggestion needs its undo. Otherwise it would suggest accepted words once more. */
            private final Set<JsonValue> suggestions = new HashSet<>();

            @Override
            protected List<StringEvent> setAside(StringOperation operation) {
                if (operation.revertible != null && operation.revertible.interval != null) {
                    undos.add(operation.revertible.interval);
                }
                return super.setAside(operation);
            }

            @Override
            protected void discard(StringOperation operation) {
                IntervalUndo lost = operation.revertible == null ? null : operation.revertible.interval;
                if (lost != null) {
                    int later = undos.indexOf(lost);
                    undos.remove(lost);
                    for (int i = 0; i < later; i++) {
                        undos.get(i).skip(lost);
                    }
                }
                suggestions.addAll(operation.namedSuggestions());
                discarding(operation.stamps);
                super.discard(operation);
            }

            @Override
            protected @Nullable StringOperation again(StringOperation operation) {
                IntervalEdit edit = operation.interval;
                for (int i = 0; edit != null && i < removed.size(); i++) {
                    IntervalEdit lost = removed.get(i).interval;
                    if (lost != null && lost.kind() == IntervalEdit.Kind.ADD && lost.id().equals(edit.id())) {
                        return null;
                    }
                }
                for (JsonValue named : operation.namedSuggestions()) {
                    if (suggestions.contains(named)) {
                        return null;
                    }
                }
                if (operation.reverts != null && operation.reverts.rolledBack || undoWithdrawn(operation.stamps)) {
                    return null;
                }
                operation.stamps.forEach(stamp -> correctUndo(sequence(), stamp));
                return operation;
            }
        };
    }

    /** Removes the effect of a pending operation. */
    void revoke(StringOperation operation) {
        IntervalEdit interval = operation.interval;
        if (interval != null && !operation.stamps.isEmpty()) {
            SequenceInterval before = shown(interval);
            intervals().removePending(interval);
            events.intervalChanged(interval.label(), before, shown(interval), true);
        }
        for (int i = operation.stamps.size() - 1; i >= 0; i--) {
            sequence().rollback(operation.stamps.get(i));
        }
        operation.stamps = List.of();
        if (operation.revertible != null) {
            operation.revertible.discard();
        }
    }

    @Override
    public @Nullable StringOperation resubmit(StringOperation operation) {
        if (operation.deferred) {
            return operation;
        }
        operation.stored = null;
        operation.reference = reference.getAsInt();
        operation.edits = new ArrayList<>();
        for (Stamp stamp : operation.stamps) {
            Renaming.pending(sequence(), stamp);
            operation.edits.addAll(sequence().resubmit(stamp, operation.reference));
        }
        IntervalEdit interval = operation.interval;
        if (interval != null) {
            operation.interval = intervals().resubmit(interval, operation.stamps.get(0));
            if (operation.interval == null) {
                SequenceInterval before = shown(interval);
                if (before != null && interval.kind() == IntervalEdit.Kind.ADD) {
                    // Fluid's clients delete an interval that they cannot add.
                    operation.interval = IntervalEdit.delete(interval.label(), before);
                    intervals().replace(interval, operation.interval, operation.stamps.get(0));
                } else {
                    intervals().removePending(interval);
                    sequence().abandon(operation.stamps.get(0));
                }
                events.intervalChanged(interval.label(), before, shown(interval), false);
                return operation.interval == null ? null : operation;
            }
        }
        return operation;
    }

    private @Nullable SequenceInterval shown(IntervalEdit edit) {
        return intervals().get(edit.label(), edit.id());
    }

    @Override
    public void describe(ChannelOperation operation, Effects effects) {
        for (JsonValue value : NestedValues.erasedBy(((StringOperation) operation).stamps)) {
            effects.replaces(value, value);
        }
    }

    @Override
    public void receiving(ChannelOperation operation, Effects effects) {
        StringOperation received = (StringOperation) operation;
        boolean adds = received.interval != null;
        for (SequenceEdit edit : received.edits) {
            adds |= edit instanceof SequenceEdit.Insert;
            if (edit instanceof SequenceEdit.Annotate annotate) {
                adds = true;
                NestedValues.in(annotate.values(), annotate.values()).forEach(value -> effects.writes(value, value));
            }
        }
        if (adds) {
            effects.adds();
        }
        sequence().effects = effects.isLate() ? effects : null;
    }

    @Override
    public List<Object> targets(ChannelOperation operation) {
        return new ArrayList<>(NestedValues.erasedBy(((StringOperation) operation).stamps));
    }

    @Override
    public EarlierView earlierView(SharedObject<?, ?> object, int sequenceNumber) {
        return new EarlierString(this, sequenceNumber);
    }

    @Override
    public SummaryNode.Tree summarize() {
        return StringSummary.write(this, options.contains(WriteOption.SNAPSHOT_V1));
    }

    @Override
    public boolean forgetEdits(int minimumSequenceNumber) {
        return stored == null && sequence().forgetEdits(minimumSequenceNumber);
    }

    @Override
    public void forgetEditsUntil(int sequenceNumber) {
        sequence().advance(sequenceNumber);
    }

    @Override
    public void restart() {
        new History(sequence()).restart();
        lastRemote = 0;
    }

    /** Returns the shown segments of a valid range. Adjacent text with equal properties is one segment. */
    List<Segment> segments(int start, int end) {
        SegmentJoiner joiner = new SegmentJoiner();
        if (stored != null && end - start == stored.length()) {
            stored.addTo(joiner);
        } else {
            sequence().positions().forEach(start, end, (run, from, to) -> joiner.add(run, from, to, run.properties()));
        }
        return joiner.segments();
    }

    @Override
    public Describer describe(SharedObject<?, ?> object, ChangeSink sink) {
        return new StringChanges(this, (SharedString) object, sink);
    }

    @Override
    public List<Sequence> sequences() {
        return List.of(sequence());
    }

    @Override
    public JsonValue snapshot() {
        List<JsonValue> segments = new ArrayList<>();
        segments(0, length()).forEach(segment -> segments.add(SegmentJoiner.toJson(segment)));
        JsonObject.Builder collections = JsonObject.builder();
        for (String label : stored != null ? List.<String>of() : intervals().labels()) {
            JsonObject.Builder collection = JsonObject.builder();
            List<SequenceInterval> all = intervals().all(label);
            for (SequenceInterval interval : all) {
                collection.put(interval.id(), JsonObject.builder().put("start", interval.start())
                        .put("end", interval.end()).put("properties", interval.properties()).build());
            }
            collections.putIfPresent(label, all.isEmpty() ? null : collection.build());
        }
        return JsonObject.of("segments", new JsonArray(segments), "intervals", collections.build());
    }

    @Override
    public void check() {
        sequence().check();
    }
}
