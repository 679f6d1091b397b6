package dev.thalweg.replication.data;

import dev.thalweg.bytes.internal.Sha256;
import dev.thalweg.crdt.Lattice;
import dev.thalweg.json.CompactJson;
import dev.thalweg.json.JsonArray;
import dev.thalweg.json.JsonCasts;
import dev.thalweg.json.JsonObject;
import dev.thalweg.json.JsonValue;
import dev.thalweg.json.ProtocolException;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * The state of a key, or a delta of it. Immutable.
 *
 * @param <S> the type of the value
 */
final class Entry<S extends Lattice<S>> {
    /*
     * The epoch of a key counts its deletions and re-creations: it is even while the key exists and odd while it is
     * deleted. An entry with a later epoch replaces one with an earlier epoch; within an epoch, values are merged. So a
     * deletion wins over concurrent writes, and a re-created key starts empty. The result is a lattice: the
     * lexicographic product of a chain and a lattice with a bottom element.
     */
    static final int DIGEST_BYTES = 16;
    private static final int MAX_EPOCH = Integer.MAX_VALUE - 1;

    final Key<S> key;
    final int epoch;
    final @Nullable S state;
    private byte @Nullable [] digest;

    private Entry(Key<S> key, int epoch, @Nullable S state) {
        this.key = key;
        this.epoch = epoch;
        this.state = state;
    }

    /**
     * Creates an entry of an existing key.
     *
     * @param epoch even
     */
    static <S extends Lattice<S>> Entry<S> living(Key<S> key, int epoch, S state) {
        return new Entry<>(key, epoch, state);
    }

    /** Returns the deletion of this entry. */
    Entry<S> deletion() {
        return new Entry<>(key, state == null ? epoch : epoch + 1, null);
    }

    /** Returns an entry of the same key with another epoch and value. */
    Entry<S> at(int other, @Nullable S instead) {
        return new Entry<>(key, other, instead);
    }

    /** Returns the epoch of a new write. */
    int epochOfWrites() {
        if (state == null && epoch >= MAX_EPOCH - 1) {
            throw new IllegalStateException("key " + key.name() + " cannot be written again: it was deleted too often");
        }
        return state == null ? epoch + 1 : epoch;
    }

    /** Returns whether this is neither a deletion nor an empty value. */
    boolean hasContent() {
        return state != null && !key.type().bottom().covers(state);
    }

    boolean covers(Entry<S> other) {
        S mine = state;
        S theirs = other.state;
        return epoch != other.epoch ? epoch > other.epoch : mine == null || theirs == null || mine.covers(theirs);
    }

    Entry<S> join(Entry<S> other) {
        S mine = state;
        S theirs = other.state;
        if (epoch != other.epoch || mine == null || theirs == null) {
            return epoch >= other.epoch ? this : other;
        }
        return new Entry<>(key, epoch, mine.join(theirs));
    }

    /** Returns whether both entries have equal values. */
    boolean isAlike(Entry<?> other) {
        Lattice<?> theirs = other.state;
        return state == null || theirs == null ? state == theirs : state.value().equals(theirs.value());
    }

    /** Returns the digest of name, epoch and value. The array must not be changed. */
    byte[] digest() {
        byte[] known = digest;
        if (known == null) {
            JsonArray all = new JsonArray(List.of(JsonValue.of(key.name()), toJson()));
            known = Arrays.copyOf(Sha256.digest(CompactJson.encode(all)), DIGEST_BYTES);
            digest = known;
        }
        return known;
    }

    /** Returns {@code {"key":"<type>/<id>","epoch":…,"state":…}}, without {@code state} for a deleted key. */
    JsonObject toJson() {
        S there = state;
        return JsonObject.builder().put("key", key.name()).put("epoch", epoch)
                .putIfPresent("state", there == null ? null : there.toJson()).build();
    }

    /**
     * Decodes an entry.
     *
     * @param types the known types by name
     */
    static Entry<?> read(JsonValue json, Map<String, DataType<?>> types) throws ProtocolException {
        JsonObject object = JsonCasts.object(json, "entry");
        String name = object.string("key");
        return read(object, name, key(name, types));
    }

    private static <S extends Lattice<S>> Entry<S> read(JsonObject object, String name, Key<S> key)
            throws ProtocolException {
        int epoch = object.integer("epoch", 0, MAX_EPOCH);
        JsonValue state = object.get("state");
        if ((state == null) != (epoch % 2 == 1)) {
            throw new ProtocolException(
                    name + " has epoch " + epoch + (state == null ? " and no state" : " and a state"));
        }
        return new Entry<>(key, epoch, state == null ? null : key.type().reader().read(state, name));
    }

    /**
     * Returns the key with this name.
     *
     * @param types the known types by name
     * @throws ProtocolException if the type is unknown or the id is too long
     */
    static Key<?> key(String name, Map<String, DataType<?>> types) throws ProtocolException {
        int slash = name.indexOf('/');
        DataType<?> type = slash < 0 ? null : types.get(name.substring(0, slash));
        if (type == null) {
            throw new ProtocolException("the key has an unknown type: " + shortened(name));
        }
        String id = name.substring(slash + 1);
        if (id.length() > Key.MAX_ID) {
            throw new ProtocolException(
                    "a key id may have at most " + Key.MAX_ID + " characters, one has " + id.length());
        }
        return type.key(id);
    }

    private static String shortened(String name) {
        return name.length() <= 100 ? name : name.substring(0, 100);
    }
}
