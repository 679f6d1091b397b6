package dev.thalweg.dds.map;

import dev.thalweg.dds.ChannelType;
import dev.thalweg.dds.SharedObject;
import dev.thalweg.dds.internal.ChannelDriver;
import dev.thalweg.dds.internal.LazyChannelType;
import dev.thalweg.dds.map.internal.MapKernel;
import dev.thalweg.dds.map.internal.MapOperation;
import dev.thalweg.dds.map.internal.MapSummary;
import dev.thalweg.json.JsonValue;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.function.BiConsumer;
import org.jspecify.annotations.Nullable;

/**
 * A collaborative key-value map. Each key is last-writer-wins in the total order; a clear removes the keys sequenced
 * before it. Local changes apply optimistically, and remote ones do not override them until they are acknowledged.
 *
 * <p>Compatible with Fluid's SharedMap. Iteration is in insertion order. A map that is loaded from a summary has the
 * order of the summary, in which keys that are array indexes come first.
 *
 * <p>As in Fluid, replicas with equal contents can therefore iterate in different orders; {@code snapshot()} does not
 * depend on the order. A key that a JavaScript client has set to {@code undefined} reads as null, and is null in the
 * summaries that Thalweg writes.
 */
public final class SharedMap extends SharedObject<MapOperation, MapEvent> {
    /** The channel type. */
    public static final ChannelType<SharedMap> TYPE = new LazyChannelType<>(ChannelType.of(
            "https://graph.microsoft.com/types/map", "0.2",
            (id, replica) -> new SharedMap(id, new MapKernel(Map.of())),
            (id, replica, summary) -> new SharedMap(id, new MapKernel(MapSummary.read(summary)))));

    private final MapKernel kernel;

    private SharedMap(String id, MapKernel kernel) {
        super(id, kernel);
        this.kernel = kernel;
        kernel.currentEdit = ChannelDriver.currentEdit(this);
    }

    @Override
    public ChannelType<SharedMap> type() {
        return TYPE;
    }

    /** Returns the visible value of a key, or null if there is none. */
    public @Nullable JsonValue get(String key) {
        return kernel.get(key);
    }

    /** Returns whether a key has a value. */
    public boolean has(String key) {
        return kernel.get(key) != null;
    }

    /** Returns the number of keys. */
    public int size() {
        return kernel.size();
    }

    /** Returns a copy of the keys in iteration order. */
    public List<String> keys() {
        List<String> keys = new ArrayList<>(kernel.size());
        kernel.visit((key, value) -> keys.add(key));
        return keys;
    }

    /** Calls a visitor for each entry in iteration order. The visitor must not change the map. */
    public void forEach(BiConsumer<? super String, ? super JsonValue> visitor) {
        kernel.visit(visitor::accept);
    }

    /** Returns whether the result of {@link #get} for a key depends on an unacknowledged operation of this client. */
    public boolean pending(String key) {
        return kernel.pending(key);
    }

    /**
     * Sets the value of a key.
     *
     * @throws IllegalStateException if the channel does not accept edits
     */
    public void set(String key, JsonValue value) {
        submit(new MapOperation.Set(key, value));
    }

    /**
     * Deletes a key. The operation is sent even if the key is not visible, because a concurrent operation may set it.
     *
     * @return whether an operation was applied: false only if the map is detached and does not contain the key
     * @throws IllegalStateException if the channel does not accept edits
     */
    public boolean delete(String key) {
        boolean done = attached() || has(key);
        submit(new MapOperation.Delete(key));
        return done;
    }

    /**
     * Deletes all keys.
     *
     * @throws IllegalStateException if the channel does not accept edits
     */
    public void clear() {
        submit(new MapOperation.Clear());
    }
}
