package dev.thalweg.schema;

import dev.thalweg.dds.ChannelEvent;
import dev.thalweg.dds.directory.Directory;
import dev.thalweg.dds.internal.ChannelDriver;
import dev.thalweg.dds.map.SharedMap;
import dev.thalweg.dds.ormap.OrMapMode;
import dev.thalweg.dds.ormap.SharedOrMap;
import dev.thalweg.json.JsonValue;
import dev.thalweg.platform.EventSource;
import dev.thalweg.platform.Subscription;
import dev.thalweg.schema.internal.Updates;
import java.util.List;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;

/**
 * Typed access to a map, a directory, or an OR-map of registers. It is a view: other clients may write values of other
 * types.
 *
 * @param <T> the type of the values
 */
public final class TypedMap<T> implements EventSource<ChannelEvent> {
    private final EventSource<? extends ChannelEvent> source;
    private final Keyed under;
    private final Codec<T> codec;

    private TypedMap(EventSource<? extends ChannelEvent> source, Keyed under, Codec<T> codec) {
        this.source = source;
        this.under = under;
        this.codec = codec;
    }

    /** The operations of a key-value DDS. */
    private record Keyed(Function<String, @Nullable JsonValue> get, BiConsumer<String, JsonValue> set,
            Predicate<String> delete, Supplier<List<String>> keys) {}

    /** Returns a typed view of a map. */
    public static <T> TypedMap<T> over(SharedMap map, Codec<T> codec) {
        return new TypedMap<>(map, new Keyed(map::get, map::set, map::delete, map::keys), codec);
    }

    /** Returns a typed view of a directory, without its subdirectories. */
    public static <T> TypedMap<T> over(Directory directory, Codec<T> codec) {
        return new TypedMap<>(directory,
                new Keyed(directory::get, directory::set, directory::delete, directory::keys), codec);
    }

    /**
     * Returns a typed view of an OR-map of registers.
     *
     * @throws IllegalArgumentException if it is a map of counters
     */
    public static <T> TypedMap<T> over(SharedOrMap map, Codec<T> codec) {
        if (map.mode() != OrMapMode.REGISTER) {
            throw new IllegalArgumentException(
                    "channel " + ChannelDriver.name(map) + " is a map of counters, not of registers");
        }
        return new TypedMap<>(map, new Keyed(map::register, map::set, map::remove, map::keys), codec);
    }

    /**
     * Adds a listener, which is notified after each change until the returned subscription is cancelled. The events of
     * the DDS name the changes.
     */
    public Subscription subscribe(Consumer<? super TypedMap<T>> listener) {
        return listen(event -> listener.accept(this));
    }

    /** {@inheritDoc} They are those of the map, the directory or the OR-map. */
    @Override
    public Subscription listen(Consumer<? super ChannelEvent> listener) {
        return source.listen(listener);
    }

    /** Returns the value of a key. */
    public Reading<T> get(String key) {
        return codec.read(under.get.apply(key));
    }

    /**
     * Sets the value of a key.
     *
     * @throws IllegalArgumentException if the codec cannot encode the value
     * @throws IllegalStateException    if the channel does not accept edits
     */
    public void set(String key, T value) {
        under.set.accept(key, codec.encode(value));
    }

    /**
     * Replaces the value of a key with the result of a function. Unlike {@link #set}, it keeps the members that the codec does
     * not know; see {@link Codec#encodeUpdate}.
     *
     * @throws IllegalArgumentException if there is no value, it has another type, or the codec cannot encode the new one
     */
    public void update(String key, UnaryOperator<T> change) {
        under.set.accept(key, Updates.apply(codec, under.get.apply(key), change, "key " + key));
    }

    /**
     * Deletes a key.
     *
     * @return the result of the DDS's own method
     */
    public boolean delete(String key) {
        return under.delete.test(key);
    }

    /** Returns a copy of the keys, including those with values of other types. */
    public List<String> keys() {
        return under.keys.get();
    }

    /** Calls a visitor for each entry, including those with values of other types. The visitor may change the DDS. */
    public void forEach(BiConsumer<? super String, ? super Reading<T>> visitor) {
        for (String key : under.keys.get()) {
            visitor.accept(key, get(key));
        }
    }
}
