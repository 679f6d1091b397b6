package dev.thalweg.bench.lattices;

import dev.thalweg.bench.lattices.Side.Changed;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Supplier;

/**
 * The operations that are measured for a type of CRDT, the same for all libraries.
 *
 * @param <S> the type of states
 * @param <D> the type of deltas
 */
final class Trials<S, D> {
    /** The number of elements of a set, or keys of a map. */
    static final int SIZE = 10_000;

    /** The number of replicas of a counter. */
    static final int COUNTERS = 100;

    /** The number of differences between two merged states. */
    static final int DIFFERENCES = 10;

    private static final int REPLICAS = 3;

    private final Side<S, D> side;
    private final S base;
    private final S left;
    private final S right;
    private final List<D> deltas = new ArrayList<>();
    private final int free;

    /**
     * @param taken the number of keys in the initial state
     * @param free  the first key to add or change
     */
    Trials(Side<S, D> side, int taken, int free) {
        this.side = side;
        this.free = free;
        S state = side.empty();
        for (int i = 0; i < taken; i++) {
            state = side.put(state, i % REPLICAS, i).state();
        }
        base = state;
        left = edited(0, 0);
        right = edited(1, DIFFERENCES / 2);
        state = base;
        for (int i = 0; i < Math.min(taken, 10 * DIFFERENCES); i++) {
            Changed<S, D> changed = side.put(state, 0, free + i);
            deltas.add(changed.delta());
            state = changed.state();
        }
    }

    /* Half of the differences: three additions and two removals. */
    private S edited(int replica, int first) {
        S state = base;
        for (int i = first; i < first + DIFFERENCES / 2; i++) {
            state = (i % 5 < 3 ? side.put(state, replica, free + i) : side.remove(state, replica, 7 * i)).state();
        }
        return state;
    }

    /**
     * An operation that is measured.
     *
     * @param what its description
     * @param run  performs it
     * @param end  returns a summary of the result, see {@link Side#end}
     */
    record Trial(String what, Supplier<Object> run, Supplier<String> end) {}

    /** Returns the operations in the order of the table. */
    List<Trial> timed(boolean removes) {
        List<Trial> trials = new ArrayList<>();
        trials.add(trial("change one key, with its delta", () -> side.put(base, 0, free).state()));
        if (removes) {
            trials.add(trial("remove one key, with its delta", () -> side.remove(base, 0, 7).state()));
        }
        trials.add(trial("merge two that grew from one and differ in " + DIFFERENCES, () -> side.join(left, right)));
        S mine = side.read(side.bytes(left));
        S theirs = side.read(side.bytes(right));
        trials.add(trial("merge the same two as read from bytes", () -> side.join(mine, theirs)));
        for (int count = 1; count <= deltas.size(); count *= 10) {
            D delta = joined(count);
            trials.add(trial("merge a delta of " + count, () -> side.take(base, delta)));
        }
        return trials;
    }

    private Trial trial(String what, Supplier<S> run) {
        return new Trial(what, run::get, () -> side.end(run.get()));
    }

    private D joined(int count) {
        D delta = deltas.get(0);
        for (int i = 1; i < count; i++) {
            delta = side.both(delta, deltas.get(i));
        }
        return delta;
    }

    /** Serializes the initial state. */
    byte[] stateBytes() {
        return side.bytes(base);
    }

    /** Serializes the delta of one change. */
    byte[] deltaBytes() {
        return side.bytes(joined(1));
    }

    /** Serializes the delta of ten changes. */
    byte[] tenBytes() {
        return side.bytes(joined(DIFFERENCES));
    }
}
