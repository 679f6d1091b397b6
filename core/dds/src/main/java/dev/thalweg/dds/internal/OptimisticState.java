package dev.thalweg.dds.internal;

import dev.thalweg.crdt.Lattice;
import java.util.ArrayDeque;
import org.jspecify.annotations.Nullable;

/**
 * The state of a lattice-based DDS: the sequenced state, and the state a reader sees, which also includes this client's
 * pending deltas. Kernels use it.
 *
 * @param <S> the lattice
 */
public final class OptimisticState<S extends Lattice<S>> {
    /*
     * Both states are maintained incrementally. A sequenced delta is joined to both, so pending deltas are not joined
     * again for every remote operation. While nothing is pending, both fields refer to one object.
     *
     * A join cannot be undone, so each pending delta remembers the visible state before it. A rollback restores that
     * state if nothing else has been joined since then (`version` is unchanged), as in a failed batch. Otherwise the
     * visible state is computed again. An acknowledgement does not change the visible state, and so not `version`
     * either. With an unchanged version, the state before the oldest pending delta is also the sequenced state.
     */
    private final ArrayDeque<Pending<S>> pending = new ArrayDeque<>();
    private S sequenced;
    private S seen;
    private int version;

    /**
     * A delta that has not been acknowledged.
     *
     * @param visible whether readers see it before it is sequenced
     * @param before  the visible state before the delta
     * @param version the version of the visible state at that time
     */
    private record Pending<S>(S delta, boolean visible, S before, int version) {}

    /** Creates a state without pending deltas. */
    public OptimisticState(S state) {
        this.sequenced = state;
        this.seen = state;
    }

    /** Returns the sequenced state. */
    public S sequenced() {
        return sequenced;
    }

    /** Returns the state that readers see. */
    public S seen() {
        return seen;
    }

    /** Returns the number of pending deltas. */
    public int pendingCount() {
        return pending.size();
    }

    /** Applies a delta of another client, or one that was created while the channel was detached. */
    public void take(S delta) {
        sequenced = sequenced.join(delta);
        seen = pending.isEmpty() ? sequenced : seen.join(delta);
        version++;
    }

    /**
     * Adds a pending delta of this client.
     *
     * @param shown whether readers see it before it is sequenced
     */
    public void local(S delta, boolean shown) {
        pending.addLast(new Pending<>(delta, shown, seen, version));
        if (shown) {
            seen = seen.join(delta);
        }
    }

    /**
     * Moves the oldest pending delta to the sequenced state.
     *
     * @throws IllegalStateException if {@code delta} is not the oldest pending delta
     */
    public void acknowledge(S delta) {
        Pending<S> oldest = due(pending.pollFirst(), delta);
        if (!oldest.visible) {
            seen = seen.join(delta);
            version++;
        }
        Pending<S> next = pending.peekFirst();
        sequenced = next == null ? seen : next.version == version ? next.before : sequenced.join(delta);
    }

    /**
     * Discards the oldest pending delta, which the DDS rejected when it was sequenced.
     *
     * @throws IllegalStateException if {@code delta} is not the oldest pending delta
     */
    public void refuse(S delta) {
        due(pending.pollFirst(), delta);
        recompute();
    }

    /**
     * Removes the newest pending delta.
     *
     * @throws IllegalStateException if {@code delta} is not the newest pending delta
     */
    public void rollback(S delta) {
        Pending<S> newest = due(pending.pollLast(), delta);
        if (newest.version == version) {
            seen = newest.before;
        } else {
            recompute();
        }
    }

    /**
     * Throws an {@link IllegalStateException} unless the visible state equals the join of the sequenced state and the
     * visible pending deltas. For tests.
     */
    public void check() {
        S expected = sequenced;
        for (Pending<S> each : pending) {
            expected = each.visible ? expected.join(each.delta) : expected;
        }
        if (!expected.equals(seen)) {
            throw new IllegalStateException("seen is " + seen + " where it should be " + expected);
        }
    }

    private void recompute() {
        version++;
        seen = sequenced;
        for (Pending<S> each : pending) {
            seen = each.visible ? seen.join(each.delta) : seen;
        }
    }

    /* Two deltas may be equal, so they are compared by identity. */
    private static <S> Pending<S> due(@Nullable Pending<S> due, S delta) {
        if (due == null || due.delta != delta) {
            throw new IllegalStateException(due == null ? "no delta is pending" : "a different delta is due");
        }
        return due;
    }
}
