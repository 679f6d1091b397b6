package dev.thalweg.bench.growth;

import dev.thalweg.dds.ChannelType;
import dev.thalweg.dds.SharedObject;
import dev.thalweg.dds.claims.SharedClaims;
import dev.thalweg.dds.directory.SharedDirectory;
import dev.thalweg.dds.map.SharedMap;
import dev.thalweg.dds.ormap.SharedOrMap;
import dev.thalweg.dds.orset.SharedOrSet;
import dev.thalweg.dds.pact.PactMap;
import dev.thalweg.dds.register.ConsensusRegisterCollection;
import dev.thalweg.json.JsonValue;
import dev.thalweg.testkit.workload.Clients;
import java.util.List;
import java.util.function.IntFunction;

/** Two clients with a structure of many keys, one of which overwrites existing keys. */
final class Keys<C extends SharedObject<?, ?>> implements Grown {
    /** Writes a key. */
    private interface Write<C> {
        void on(C channel, String key, int value);
    }

    /** A structure and its name. */
    record Kind(String name, IntFunction<Grown> ofSize) {}

    /** All structures with many keys. */
    static final List<Kind> ALL = List.of(
            kind("SharedMap", SharedMap.TYPE, (map, key, value) -> map.set(key, JsonValue.of(value))),
            kind("SharedDirectory", SharedDirectory.TYPE, (root, key, value) -> root.set(key, JsonValue.of(value))),
            kind("ConsensusRegisterCollection", ConsensusRegisterCollection.TYPE,
                    (registers, key, value) -> registers.write(key, JsonValue.of(value))),
            kind("PactMap", PactMap.TYPE, (pacts, key, value) -> pacts.set(key, JsonValue.of(value))),
            kind("claims", SharedClaims.TYPE, (claims, key, value) -> {
                if (value % 2 == 0) {
                    claims.claim(key, JsonValue.of(value), outcome -> {
                    });
                } else {
                    claims.release(key, outcome -> {
                    });
                }
            }),
            kind("OR-map of registers", SharedOrMap.REGISTER, (map, key, value) -> map.set(key, JsonValue.of(value))),
            kind("OR-map of tallies", SharedOrMap.TALLY, (map, key, value) -> map.increment(key, 1)),
            kind("OR-set", SharedOrSet.TYPE, (set, key, value) -> set.add(key)));

    private final Clients<C> clients;
    private final Write<C> write;
    private final int size;

    private Keys(ChannelType<C> type, Write<C> write, int size) {
        this.clients = new Clients<>(type);
        this.write = write;
        this.size = size;
        for (int i = 0; i < size; i++) {
            once(i);
        }
    }

    private static <C extends SharedObject<?, ?>> Kind kind(String name, ChannelType<C> type, Write<C> write) {
        return new Kind(name, size -> new Keys<>(type, write, size));
    }

    @Override
    public void once(int i) {
        // A step that is coprime to every size visits all keys, but not in the order of their creation.
        write.on(clients.channel(0), "key-" + (int) (i * 7_919L % size), i / size);
        clients.deliver();
    }

    @Override
    public void check(int last) {
        String here = clients.channel(0).snapshot().toJson();
        String there = clients.channel(1).snapshot().toJson();
        if (!here.equals(there)) {
            throw new IllegalStateException("the clients differ after operation " + last);
        }
    }
}
