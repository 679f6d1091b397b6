package dev.thalweg.container.internal.edits;

import dev.thalweg.container.internal.connection.DeltaManager;
import dev.thalweg.container.internal.format.EncodedHandles;
import dev.thalweg.dds.Handle;
import dev.thalweg.dds.SharedObject;
import dev.thalweg.dds.internal.RemovingKernel;
import dev.thalweg.json.JsonObject;
import dev.thalweg.json.JsonValue;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** Follows the handles of a document as its user sees it, with the pending edits. */
public final class Reachability {
    private final DeltaManager deltas;
    private final DataStores stores;
    private final InitialObjects initial;
    /* The channels to which the initial objects lead, or null if they have to be found again. */
    private @Nullable Set<Channel> reachable;

    Reachability(DeltaManager deltas, DataStores stores, InitialObjects initial) {
        this.deltas = deltas;
        this.stores = stores;
        this.initial = initial;
    }

    /** Makes {@link #isDetached} look at the present state. */
    public void renew() {
        reachable = null;
    }

    /** Returns whether no handle leads to a channel, as of the last {@link #renew}. */
    public boolean isDetached(Channel channel) {
        if (reachable == null) {
            reachable = new HashSet<>(withTargets(initial.all().values()));
        }
        return !reachable.contains(channel);
    }

    /** Returns the channels to which the handles in a value lead, directly or through others. */
    public List<Channel> behindHandles(JsonValue value) {
        return withTargets(targets(value));
    }

    /** Returns some channels, and all to which their handles lead. */
    public List<Channel> withTargets(Collection<Channel> from) {
        List<Channel> all = new ArrayList<>(from);
        Set<Channel> known = new HashSet<>(all);
        for (int i = 0; i < all.size(); i++) {
            for (Channel target : targets(all.get(i))) {
                if (known.add(target)) {
                    all.add(target);
                }
            }
        }
        return all;
    }

    /* Most channels are texts without handles, as those of a board's cards. A search must not load or copy them all. */
    private Set<Channel> targets(Channel channel) {
        boolean sequenced = channel.pendingCount() == 0 && channel.changedAt() >= 0;
        if (sequenced && channel.changedAt() < channel.withoutHandlesAt) {
            return targets(List.of());
        }
        SharedObject<?, ?> object = channel.isDeferred() && !EncodedHandles.mayBeIn(channel.unread()) ? null
                : channel.object();
        JsonValue content = JsonObject.EMPTY;
        if (object != null && channel.quarantine() == null) {
            RemovingKernel kernel = channel.removing();
            JsonValue expected = kernel == null ? null : kernel.expected();
            content = expected == null ? object.snapshot() : expected;
        }
        List<Handle> handles = EncodedHandles.in(content);
        channel.withoutHandlesAt = sequenced && handles.isEmpty() ? deltas.sequenceNumber() : 0;
        return targets(handles);
    }

    /** Returns the channels to which the handles in a value lead directly. */
    public Set<Channel> targets(JsonValue value) {
        return targets(EncodedHandles.in(value));
    }

    private Set<Channel> targets(List<Handle> handles) {
        Set<Channel> targets = new LinkedHashSet<>();
        for (Handle handle : handles) {
            Channel channel = stores.resolve(handle.path());
            DataStore store = channel != null ? null : stores.all().get(handle.path().substring(1));
            if (channel != null) {
                targets.add(channel);
            } else if (store != null) {
                targets.addAll(store.channels().values());
            }
        }
        return targets;
    }
}
