package dev.thalweg.rules.internal;

import dev.thalweg.container.internal.format.EncodedHandles;
import dev.thalweg.dds.Handle;
import dev.thalweg.dds.SharedObject;
import dev.thalweg.dds.internal.ChangeSink;
import dev.thalweg.dds.internal.ChannelDriver;
import dev.thalweg.dds.internal.ChannelOperation;
import dev.thalweg.dds.internal.Describer;
import dev.thalweg.dds.internal.OperationObserver;
import dev.thalweg.dds.string.SharedString;
import dev.thalweg.dds.tree.internal.EditedTree;
import dev.thalweg.dds.tree.internal.TreeChanges;
import dev.thalweg.json.JsonObject;
import dev.thalweg.json.JsonValue;
import dev.thalweg.platform.Subscription;
import dev.thalweg.protocol.internal.Reasons;
import java.util.List;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** A data structure of a replica, with what the current batch has done to it. */
final class Structure extends HandleIndex.Target implements ChangeSink, OperationObserver<ChannelOperation> {
    final SharedObject<?, ?> object;
    final Handle handle;
    /** Whether the current batch has an operation for it. */
    boolean edited;
    private final ChangeRecorder recorder;
    /* Null for a type whose changes are not described. */
    private final @Nullable Describer describer;
    private @Nullable Findings found;

    Structure(ChangeRecorder recorder, SharedObject<?, ?> object, Handle handle) {
        this.recorder = recorder;
        this.handle = handle;
        this.object = object;
        describer = Describers.of(object, this);
        Subscription _ = ChannelDriver.observe(object, this);
        content(new ChangeSink() {
            @Override
            public void stored(Object place, JsonValue value, int times, Supplier<List<String>> path) {
                Structure.this.stored(place, value, times, path);
            }
        });
    }

    /** Returns the whole content as changes. */
    Findings content() {
        Findings all = new Findings();
        content(all);
        all.tree = describer instanceof TreeChanges tree ? tree.whole() : null;
        return all;
    }

    private void content(ChangeSink to) {
        if (describer != null) {
            describer.content(to);
        } else {
            undescribed(object.snapshot(), to);
        }
    }

    /* Nothing tells when such a structure loses a handle, so it keeps all that it has ever been given. */
    private static void undescribed(JsonValue json, ChangeSink to) {
        to.changed(Kind.OTHER, List.of(), -1, Value.NONE, Value.NONE);
        EncodedHandles.in(json).forEach(found -> to.stored("", found.toJson(), 1, List::of));
    }

    /** Returns the changes of the batch that has ended. */
    Findings finish() {
        if (describer != null) {
            describer.finish();
        }
        Findings all = found();
        all.tree = editedTree();
        found = null;
        return all;
    }

    /** Returns the nodes of a tree, with the changes that {@link #finish} has not returned; null for other structures. */
    @Nullable
    EditedTree editedTree() {
        return describer instanceof TreeChanges tree ? tree.takeEdited() : null;
    }

    /** Called after an operation that a link has computed. */
    void derived() {
        if (describer instanceof TreeChanges tree) {
            tree.markDerived();
        }
    }

    @Override
    List<String> identifiers(Object place) {
        return describer == null ? List.of() : describer.identifiers(place);
    }

    private Findings found() {
        if (found == null) {
            found = new Findings();
            edited = true;
            recorder.edited(this);
        }
        return found;
    }

    @Override
    public void changed(Kind kind, List<String> path, int position, Value before, Value after) {
        found().changed(kind, path, position, before, after);
    }

    @Override
    public void stored(Object place, JsonValue value, int times, Supplier<List<String>> path) {
        recorder.index.stored(this, place, value, times, path);
        // The place of an interval's properties is a list.
        if (object instanceof SharedString && place instanceof String && value instanceof JsonObject attributes) {
            recorder.suggestions.count(attributes, times);
        }
    }

    @Override
    public void changedNode(Kind kind, Position at, Value before, Value after, @Nullable Move move, boolean repeated) {
        found().changedNode(kind, at, before, after, move, repeated);
    }

    @Override
    public void replaced(Object place, List<String> path, @Nullable JsonValue before, @Nullable JsonValue after) {
        if (before != null || after != null) {
            found().entries.add(new Findings.Entry(path, before, after));
        }
        ChangeSink.super.replaced(place, path, before, after);
    }

    @Override
    public void placed(List<String> path, boolean whole) {
        found().placed(path, whole);
    }

    @Override
    public void refused(String reason) {
        recorder.refuse(Reasons.failed(reason));
    }

    @Override
    public void sequenced(ChannelOperation operation, String clientId, boolean own) {
        // An operation without an effect also counts as an edit of this structure.
        Findings all = found();
        all.operations++;
        if (describer == null) {
            undescribed(operation.toJson(), this);
            return;
        }
        String label = describer.intervalLabel(operation);
        String owner = label == null ? null : recorder.intervalOwner(label);
        all.ownIntervals |= label != null && owner == null;
        if (owner != null && !all.intervalOwners.contains(owner)) {
            all.intervalOwners.add(owner);
        }
        if (owner != null || describer.isPlaceholder(operation)) {
            all.exempt++;
        }
    }

    @Override
    public void making(ChannelOperation operation) {}

    @Override
    public void rolledBack(ChannelOperation operation) {}
}
