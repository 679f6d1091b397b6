package dev.thalweg.replication.data;

import dev.thalweg.bytes.internal.Hex;
import dev.thalweg.bytes.internal.Sha256;
import dev.thalweg.crdt.Lattice;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * The entries of a node in hash buckets by name. The digest of a bucket is the XOR of its entries' digests. Digests are
 * updated lazily, so that a change costs nothing until they are needed.
 */
final class Store {
    static final int BUCKETS = 64;

    private final Map<String, Entry<?>> entries = new HashMap<>();
    private final List<Bucket> buckets = new ArrayList<>();

    private static final class Bucket {
        final Map<String, byte[]> counted = new HashMap<>();
        final Set<String> changed = new HashSet<>();
        final byte[] sum = new byte[Entry.DIGEST_BYTES];

        void add(byte[] digest) {
            for (int i = 0; i < sum.length; i++) {
                sum[i] ^= digest[i];
            }
        }
    }

    Store() {
        for (int i = 0; i < BUCKETS; i++) {
            buckets.add(new Bucket());
        }
    }

    @Nullable
    Entry<?> get(String name) {
        return entries.get(name);
    }

    /** Returns the entry of a key. */
    @SuppressWarnings("unchecked") // a name contains the name of its type, which is unique on a node
    <S extends Lattice<S>> @Nullable Entry<S> get(Key<S> key) {
        return (Entry<S>) entries.get(key.name());
    }

    void put(Entry<?> entry) {
        String name = entry.key.name();
        entries.put(name, entry);
        buckets.get(bucket(name)).changed.add(name);
    }

    /** Removes a key. */
    void remove(String name) {
        entries.remove(name);
        buckets.get(bucket(name)).changed.add(name);
    }

    /** Removes all keys. */
    void clear() {
        for (String name : new ArrayList<>(entries.keySet())) {
            remove(name);
        }
    }

    Collection<Entry<?>> all() {
        return entries.values();
    }

    static int bucket(String name) {
        int hash = name.hashCode();
        return (hash ^ hash >>> 16) & BUCKETS - 1;
    }

    /** Returns the digest of a bucket in hexadecimal. */
    String digest(int number) {
        return Hex.encode(upToDate(number).sum);
    }

    /** Returns the digests of a bucket's entries by name. The map must not be changed. */
    Map<String, byte[]> digests(int number) {
        return upToDate(number).counted;
    }

    /** Returns the digest of the whole store. */
    String digest() {
        byte[] all = new byte[BUCKETS * Entry.DIGEST_BYTES];
        for (int i = 0; i < BUCKETS; i++) {
            System.arraycopy(upToDate(i).sum, 0, all, i * Entry.DIGEST_BYTES, Entry.DIGEST_BYTES);
        }
        return Hex.encode(Sha256.digest(all));
    }

    private Bucket upToDate(int number) {
        Bucket bucket = buckets.get(number);
        for (String name : bucket.changed) {
            byte[] before = bucket.counted.get(name);
            if (before != null) {
                bucket.add(before);
            }
            Entry<?> entry = entries.get(name);
            if (entry == null) {
                bucket.counted.remove(name);
            } else {
                byte[] digest = entry.digest();
                bucket.add(digest);
                bucket.counted.put(name, digest);
            }
        }
        bucket.changed.clear();
        return bucket;
    }
}
