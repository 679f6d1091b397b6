package dev.thalweg.schema;

import dev.thalweg.dds.cell.CellEvent;
import dev.thalweg.dds.cell.SharedCell;
import dev.thalweg.platform.EventSource;
import dev.thalweg.platform.Subscription;
import dev.thalweg.schema.internal.Updates;
import java.util.function.Consumer;
import java.util.function.UnaryOperator;

/**
 * Typed access to a cell; see {@link TypedMap}.
 *
 * @param <T> the type of the value
 */
public final class TypedCell<T> implements EventSource<CellEvent> {
    private final SharedCell cell;
    private final Codec<T> codec;

    private TypedCell(SharedCell cell, Codec<T> codec) {
        this.cell = cell;
        this.codec = codec;
    }

    /** Returns a typed view of a cell. */
    public static <T> TypedCell<T> over(SharedCell cell, Codec<T> codec) {
        return new TypedCell<>(cell, codec);
    }

    /** Adds a listener, which is notified after each change until the returned subscription is cancelled. */
    public Subscription subscribe(Consumer<? super TypedCell<T>> listener) {
        return cell.subscribe(event -> listener.accept(this));
    }

    @Override
    public Subscription listen(Consumer<? super CellEvent> listener) {
        return cell.listen(listener);
    }

    /** Returns the value. */
    public Reading<T> get() {
        return codec.read(cell.get());
    }

    /**
     * Sets the value.
     *
     * @throws IllegalArgumentException if the codec cannot encode the value
     * @throws IllegalStateException    if the channel does not accept edits
     */
    public void set(T value) {
        cell.set(codec.encode(value));
    }

    /**
     * Replaces the value with the result of a function. Unlike {@link #set}, it keeps the members that the codec does
     * not know; see {@link Codec#encodeUpdate}.
     *
     * @throws IllegalArgumentException if there is no value, it has another type, or the codec cannot encode the new one
     */
    public void update(UnaryOperator<T> change) {
        cell.set(Updates.apply(codec, cell.get(), change, "cell " + cell.id()));
    }

    /** Deletes the value. */
    public void delete() {
        cell.delete();
    }
}
