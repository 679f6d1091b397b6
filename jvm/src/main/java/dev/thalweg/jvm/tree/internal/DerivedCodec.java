package dev.thalweg.jvm.tree.internal;

import dev.thalweg.json.JsonValue;
import dev.thalweg.json.ProtocolException;
import dev.thalweg.schema.Codec;

/** The codec of a class. */
public record DerivedCodec<T>(Class<T> type, ValueShape shape) implements Codec<T> {
    @Override
    public JsonValue encode(T value) {
        return shape.encode(value, type.getSimpleName(), 0);
    }

    @Override
    public JsonValue encodeUpdate(JsonValue stored, T before, T after) {
        return ValueUpdate.merge(shape, stored, before, encode(after), after);
    }

    @Override
    @SuppressWarnings({"unchecked", "NullAway"}) // The shape of a class returns its instances.
    public T decode(JsonValue json, String what) throws ProtocolException {
        return (T) shape.decode(json, what);
    }
}
