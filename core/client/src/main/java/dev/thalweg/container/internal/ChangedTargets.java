package dev.thalweg.container.internal;

import dev.thalweg.container.internal.edits.Channel;
import dev.thalweg.container.internal.edits.PendingBatch;
import dev.thalweg.container.internal.edits.PendingOp;
import dev.thalweg.container.internal.edits.ReturnReasons;
import dev.thalweg.container.internal.work.LateCheck;
import dev.thalweg.container.internal.work.LateEdits;
import dev.thalweg.dds.SharedObject;
import dev.thalweg.dds.internal.ChannelDriver;
import dev.thalweg.dds.internal.Effects;
import dev.thalweg.dds.internal.PositionalKernel;
import dev.thalweg.dds.internal.RemovingKernel;
import dev.thalweg.json.JsonValue;
import dev.thalweg.protocol.internal.Rejection;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Finds the {@linkplain LateEdits late} batches of a container that is replaced. The messages that it has missed are gone,
 * so this compares their targets in both containers.
 */
final class ChangedTargets implements LateCheck.Missed {
    private final ContainerRuntime previous;
    /* The sequenced values in both containers, by path and place. */
    private final Map<List<Object>, @Nullable JsonValue> before = new HashMap<>();
    private final Map<List<Object>, @Nullable JsonValue> now = new HashMap<>();
    /* The paths, places and values of the user's writes, some of which the service may have stored. */
    private final Set<List<Object>> own = new HashSet<>();
    private final Map<Channel, Boolean> edited = new HashMap<>();

    ChangedTargets(ContainerRuntime previous) {
        this.previous = previous;
    }

    /** Returns why some batches of the previous container must not be sent in the next one. */
    Map<PendingBatch, Rejection> find(List<PendingBatch> batches, ContainerRuntime next) {
        edited.clear();
        Map<Channel, List<Effects.Of>> earlier = new LinkedHashMap<>();
        List<Runnable> later = new ArrayList<>();
        Map<LateCheck, PendingBatch> checks = new LinkedHashMap<>();
        for (PendingBatch batch : batches) {
            for (PendingOp operation : batch.remaining()) {
                Channel loaded = operation.owner() instanceof Channel channel ? next.stores.resolve(channel.path())
                        : null;
                RemovingKernel kernel = loaded == null ? null : loaded.removing();
                if (loaded == null || kernel == null || !(operation instanceof PendingOp.Edit edit)) {
                    continue;
                }
                LateCheck check;
                Effects effects;
                if (ChannelDriver.positional(loaded.object()) == null) {
                    effects = new Reading(loaded, edit, before);
                    check = new Reading(loaded, edit, now);
                    later.add(() -> kernel.describe(edit.operation(), check));
                } else {
                    // Such an edit is sent only if its whole channel is unchanged.
                    check = new LateCheck(loaded, edit.marks().value, this, edit.owner());
                    effects = check;
                }
                earlier.computeIfAbsent(edit.owner(), absent -> new ArrayList<>())
                        .add(new Effects.Of(edit.operation(), effects));
                checks.put(check, batch);
            }
        }
        earlier.forEach(LateEdits::describe);
        later.forEach(Runnable::run);
        previous.handles.renew();
        Map<PendingBatch, Rejection> reasons = new HashMap<>();
        checks.forEach((check, batch) -> {
            String code = LateEdits.code(batch) != null ? LateEdits.code(batch) : check.code();
            if (code != null) {
                reasons.put(batch, ReturnReasons.late(code));
            }
        });
        return reasons;
    }

    @Override
    public boolean any() {
        return true;
    }

    @Override
    public boolean isChanged(Channel channel, Object place, @Nullable JsonValue value) {
        JsonValue present = now.get(List.of(channel.path(), place));
        return !Objects.equals(present, before.get(List.of(channel.path(), place))) && !Objects.equals(present, value)
                && !own.contains(write(channel, place, present));
    }

    @Override
    public boolean isEdited(Channel channel) {
        return edited.computeIfAbsent(channel, absent -> {
            Channel known = previous.stores.resolve(channel.path());
            SharedObject<?, ?> old = known == null || known.quarantine() != null ? null : known.object();
            SharedObject<?, ?> loaded = channel.quarantine() != null ? null : channel.object();
            return old == null || loaded == null
                    || !PositionalKernel.comparable(loaded).equals(previous.stores.sequencedSnapshot(old));
        });
    }

    private static List<Object> write(Channel channel, Object place, @Nullable JsonValue value) {
        return List.of(channel.path(), place, value == null ? "" : value);
    }

    /** A check that first notes the values which the operation finds. */
    private final class Reading extends LateCheck {
        private final Channel channel;
        private final Map<List<Object>, @Nullable JsonValue> values;

        Reading(Channel channel, PendingOp.Edit edit, Map<List<Object>, @Nullable JsonValue> values) {
            super(channel, edit.marks().value, ChangedTargets.this, edit.owner());
            this.channel = channel;
            this.values = values;
        }

        @Override
        public void writes(Object place, @Nullable JsonValue value) {
            own.add(write(channel, place, value));
            super.writes(place, value);
        }

        @Override
        public void replaces(Object place, @Nullable JsonValue value) {
            values.put(List.of(channel.path(), place), value);
            super.replaces(place, value);
        }

        @Override
        public void removes(Object place, @Nullable JsonValue value) {
            values.put(List.of(channel.path(), place), value);
            super.removes(place, value);
        }
    }
}
