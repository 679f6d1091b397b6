package dev.thalweg.crdt;

import dev.thalweg.json.JsonLimits;
import dev.thalweg.json.JsonValue;
import dev.thalweg.json.ProtocolException;
import dev.thalweg.lz4.internal.PackedJson;
import java.util.Arrays;

/**
 * Decodes states from untrusted sources, as JSON text or in binary form. Rejects input that is too large, too deeply
 * nested or invalid. A state is decoded completely before it is merged, so rejected input has no effect.
 *
 * <p>The limit for timestamps in the future depends on the type of the state, see {@link LWWRegister#until}.
 *
 * @param reader decodes the states
 * @param limits the maximum depth, and the maximum length in UTF-16 code units of text and in bytes of the binary form
 * @param <S>    the type of the states
 */
public record LatticeCodec<S extends Lattice<S>>(Lattice.Reader<S> reader, JsonLimits limits) {

    /**
     * Decodes a state from JSON text.
     *
     * @param what the name of the value for the error message
     */
    public S fromText(String text, String what) throws ProtocolException {
        try {
            return reader.read(JsonValue.parse(text, limits), what);
        } catch (ProtocolException e) {
            throw named(e, what);
        }
    }

    /**
     * Decodes a state from its {@linkplain Lattice#toBytes binary form}.
     *
     * @param what the name of the value for the error message
     */
    public S fromBytes(byte[] bytes, String what) throws ProtocolException {
        try {
            S state = reader.read(PackedJson.decode(bytes, limits), what);
            if (!Arrays.equals(state.toBytes(), bytes)) {
                throw new ProtocolException(what + " is not canonical");
            }
            return state;
        } catch (ProtocolException e) {
            throw named(e, what);
        }
    }

    private static ProtocolException named(ProtocolException e, String what) {
        return e.getMessage().startsWith(what) ? e : e.in(what);
    }
}
