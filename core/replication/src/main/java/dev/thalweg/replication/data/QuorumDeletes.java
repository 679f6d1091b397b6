package dev.thalweg.replication.data;

import dev.thalweg.crdt.Lattice;
import dev.thalweg.platform.Failure;
import dev.thalweg.platform.Outcome;
import dev.thalweg.platform.Timers;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Deletes keys on several nodes, also if this node lacks the key or knows only an earlier epoch of it. */
final class QuorumDeletes {
    private final Store store;
    private final StoreCalls calls;
    private final Timers timers;
    /* By key: the writes that the application has made after deletions that still wait for answers. */
    private final Map<String, List<KeyWrites<?>>> later = new HashMap<>();

    QuorumDeletes(Store store, StoreCalls calls, Timers timers) {
        this.store = store;
        this.calls = calls;
        this.timers = timers;
    }

    /** Records a write of the application. */
    void add(Entry<?> write) {
        later.getOrDefault(write.key.name(), List.of()).forEach(writes -> writes.add(write));
    }

    /** Ends the present epoch before the first update after a waiting deletion, which would otherwise delete both. */
    <S extends Lattice<S>> void beforeUpdate(Key<S> key) {
        if (later.getOrDefault(key.name(), List.of()).stream().anyMatch(KeyWrites::isEmpty)) {
            Entry<S> entry = store.get(key);
            calls.write((entry == null ? Entry.living(key, 0, key.type().bottom()) : entry).deletion());
        }
    }

    /**
     * Deletes the local entry, and asks the other nodes for the key. If they have a later epoch, that is deleted, too.
     *
     * @param known deletes the local entry on enough nodes, if there is one
     */
    <S extends Lattice<S>> void delete(Key<S> key, Consistency consistency, double timeoutMillis,
            Consumer<Outcome<WriteReply>> known, Outcome<WriteReply> outcome) {
        double deadline = timers.now() + timeoutMillis;
        Entry<S> before = store.get(key);
        int deleted = before == null ? -1 : before.deletion().epoch;
        KeyWrites<S> writes = new KeyWrites<>(key);
        FirstReply first = new FirstReply();
        calls.read(key, consistency, timeoutMillis, Outcome.then(outcome, read -> {
            later.computeIfPresent(key.name(), (name, all) -> all.remove(writes) && all.isEmpty() ? null : all);
            Outcome<WriteReply> checked = Outcome.then(outcome, reply -> outcome
                    .succeeded(read.isEnough() && reply instanceof WriteReply.Written ? reply : timedOut(reply, read)));
            Entry<S> entry = store.get(key);
            double left = Math.max(0, deadline - timers.now());
            if (entry == null || read.latestEpoch <= deleted) {
                if (before == null) {
                    checked.succeeded(new WriteReply.Written(read.answered()));
                } else {
                    first.forward(checked);
                }
            } else if (entry.state == null || entry.epoch <= read.latestEpoch && !writes.cover(entry)) {
                calls.write(entry.deletion(), consistency, left, checked);
            } else {
                // The value was written after the deletion, which its epoch implies.
                calls.write(entry.at(entry.epoch, key.type().bottom()), consistency, left, checked);
            }
        }));
        try {
            if (before != null) {
                known.accept(first);
            }
        } finally {
            later.computeIfAbsent(key.name(), name -> new ArrayList<>()).add(writes);
        }
    }

    /* A node that has not answered the read may still have a value. The members are those at the start of the call. */
    private static WriteReply timedOut(WriteReply reply, PendingCall read) {
        List<String> nodes = reply.nodes().stream().filter(read.answered()::contains).toList();
        return new WriteReply.TimedOut(nodes, Stream.concat(read.answered().stream(), read.missing().stream())
                .filter(node -> !nodes.contains(node)).sorted().toList());
    }

    /** The result of deleting the local entry, which may come before or after that of the read. */
    private static final class FirstReply implements Outcome<WriteReply> {
        private @Nullable Consumer<Outcome<WriteReply>> result;
        private Outcome<WriteReply> receiver = Outcome.ignored();

        void forward(Outcome<WriteReply> to) {
            receiver = to;
            if (result != null) {
                result.accept(to);
            }
        }

        @Override
        public void succeeded(WriteReply reply) {
            result = to -> to.succeeded(reply);
            forward(receiver);
        }

        @Override
        public void failed(Failure failure) {
            result = to -> to.failed(failure);
            forward(receiver);
        }
    }
}
